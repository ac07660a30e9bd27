//! Everything that can be wrong with a lesson's Markdown file.

use core::fmt;

use quorum_kernel::{Arg, Members, NodeId, Text};

/// Something wrong with a Markdown file, and its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProseProblem {
    /// The line, from 1.
    pub line: u32,
    /// What is wrong.
    pub fault: ProseFault,
}

/// What is wrong with a Markdown file. [`ProseFault::text`] also says how to fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProseFault {
    /// The file is larger than allowed. Contains its size in bytes.
    TooLong(usize),
    /// No line starts with `# `.
    NoTitle,
    /// A second line starts with `# `.
    SecondTitle,
    /// The heading of a section isn't a valid step ID.
    BadStepId(String),
    /// Two sections have the same name.
    SecondSection(String),
    /// A section has no `### ` title.
    NoSectionTitle(String),
    /// A section has a second `### ` title.
    SecondSectionTitle(String),
    /// There is a `### ` or `#### ` heading before the first section.
    OutsideSection(String),
    /// A `#### ` heading isn't the name of a part.
    UnknownPart(String),
    /// A section has two parts with the same name.
    SecondPart(String),
    /// A part has no text.
    EmptyPart(String),
    /// Two answers, or two explanations, have the same ID.
    SecondAnswer(String),
    /// There is an explanation for an answer that doesn't exist.
    ExplanationWithoutAnswer(String),
    /// A question has no answers.
    NoAnswers,
    /// Lists, quotes or emphasis are nested too deeply.
    TooDeep,
    /// A link leads to a forbidden address.
    BadLink(String),
    /// `[[…]]` doesn't contain the name of a node.
    BadNode(String),
    /// The text mentions a node that the step's cluster doesn't have. Contains the nodes that it has.
    UnknownNode(NodeId, Members),
    /// The text mentions a message kind that the lesson's protocols don't have. Contains the kinds that they have.
    UnknownKind(String, Vec<String>),
    /// A link leads to a term that the glossary doesn't have.
    UnknownTerm(String),
    /// A step from `lesson.json` has no section.
    MissingSection(String),
    /// A section isn't a step in `lesson.json`.
    UnknownSection(String),
    /// A step has a question in `lesson.json`, but not in its section.
    MissingQuestion(String),
    /// An answer from `lesson.json` is missing in the section of its step. Contains the step and the answer.
    MissingAnswer(String, String),
    /// An answer isn't in `lesson.json`. Contains the step and the answer.
    UnknownAnswer(String, String),
    /// A hint or note from `lesson.json` is missing in the section of its step. Contains `Hint` or `Note`, the step,
    /// and the ID.
    MissingAside(&'static str, String, String),
    /// A hint or note isn't in `lesson.json`. Contains `Hint` or `Note`, the step, and the ID.
    UnknownAside(&'static str, String, String),
    /// A translation lacks a part, node, message, number, code or link that the English section has.
    NotTranslated(String),
    /// A translation has one that the English section lacks.
    NotInEnglish(String),
    /// A line below `#### Names` is invalid. Contains the longest length of a name, and of a node's name.
    BadName(usize, usize),
    /// A line below `#### Moments` is invalid. Contains the longest length of a caption.
    BadMoment(usize),
    /// A button, a stake or a case with this ID has no name.
    MissingName(String),
    /// Only one of the two files has an incident for this section.
    UnmatchedIncident,
    /// A line looks like an answer or an explanation, but has no ID. Contains the line.
    AnswerWithoutId(String),
    /// There is an image, which isn't shown.
    Image,
    /// There is a table, which is shown as one line.
    Table,
    /// There is HTML, which isn't shown. Contains it.
    Html(String),
    /// Stars in the middle of a word or a formula would be taken for emphasis.
    StarsInWord,
}

impl ProseFault {
    pub(super) fn is_only_shown_badly(&self) -> bool {
        matches!(self, Self::AnswerWithoutId(_) | Self::Image | Self::Table | Self::Html(_) | Self::StarsInWord)
    }

    pub(super) fn at(self, line: u32) -> ProseProblem {
        ProseProblem { line, fault: self }
    }
}

impl ProseProblem {
    /// The line and the problem in one sentence.
    pub fn text(&self) -> Text {
        Text::new("prose-problem").with("line", self.line).with("why", self.fault.text())
    }
}

impl fmt::Display for ProseProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.text())
    }
}

impl ProseFault {
    /// What is wrong and how to fix it.
    pub fn text(&self) -> Text {
        let with_name = |text: Text, name: &str| text.with("name", name);
        let with_step = |text: Text, step: &str, name: &str| text.with("step", step).with("name", name);
        let text = match self {
            Self::TooLong(bytes) => Text::new("words-long").with("bytes", *bytes).with("max", super::PROSE_BYTES_MAX),
            Self::NoTitle => Text::new("prose-no-title"),
            Self::SecondTitle => Text::new("prose-second-title"),
            Self::BadStepId(id) => with_name(Text::new("prose-bad-step"), id),
            Self::SecondSection(id) => with_name(Text::new("prose-second-section"), id),
            Self::NoSectionTitle(id) => with_name(Text::new("prose-no-section-title"), id),
            Self::SecondSectionTitle(id) => with_name(Text::new("prose-second-section-title"), id),
            Self::OutsideSection(heading) => with_name(Text::new("prose-outside"), heading),
            Self::UnknownPart(name) => with_name(Text::new("prose-unknown-part"), name),
            Self::SecondPart(name) => with_name(Text::new("prose-second-part"), name),
            Self::EmptyPart(name) => with_name(Text::new("prose-empty-part"), name),
            Self::SecondAnswer(id) => with_name(Text::new("prose-second-answer"), id),
            Self::ExplanationWithoutAnswer(id) => with_name(Text::new("prose-explanation-without-answer"), id),
            Self::NoAnswers => Text::new("prose-no-answers"),
            Self::TooDeep => Text::new("prose-deep"),
            Self::BadLink(href) => with_name(Text::new("prose-link"), href),
            Self::BadNode(name) => with_name(Text::new("prose-node"), name),
            Self::UnknownNode(node, members) => {
                let range = |letter: char, count: u8| match count {
                    0 => None,
                    1 => Some(format!("{letter}1")),
                    _ => Some(format!("{letter}1–{letter}{count}")),
                };
                let known = [range('n', members.servers), range('c', members.clients)];
                Text::new("prose-unknown-node")
                    .with("node", *node)
                    .with("known", known.into_iter().flatten().collect::<Arg>())
            }
            Self::UnknownKind(kind, known) => with_name(Text::new("prose-unknown-kind"), kind)
                .with("known", known.iter().map(String::as_str).collect::<Arg>()),
            Self::UnknownTerm(id) => with_name(Text::new("prose-unknown-term"), id),
            Self::NotTranslated(fact) => with_name(Text::new("prose-not-translated"), fact),
            Self::NotInEnglish(fact) => with_name(Text::new("prose-not-in-english"), fact),
            Self::MissingSection(step) => with_name(Text::new("prose-missing-section"), step),
            Self::UnknownSection(step) => with_name(Text::new("prose-unknown-section"), step),
            Self::MissingQuestion(step) => with_name(Text::new("prose-missing-question"), step),
            Self::MissingAnswer(step, answer) => with_step(Text::new("prose-missing-answer"), step, answer),
            Self::UnknownAnswer(step, answer) => with_step(Text::new("prose-unknown-answer"), step, answer),
            Self::MissingAside(part, step, id) => {
                with_step(Text::new("prose-missing-aside"), step, id).with("part", *part)
            }
            Self::UnknownAside("Hint", step, id) => with_step(Text::new("prose-unknown-hint"), step, id),
            Self::UnknownAside("Miss", step, id) => with_step(Text::new("prose-unknown-miss"), step, id),
            Self::BadName(max, node) => Text::new("prose-bad-name").with("max", *max).with("node", *node),
            Self::BadMoment(max) => Text::new("prose-bad-moment").with("max", *max),
            Self::MissingName(id) => with_name(Text::new("prose-missing-name"), id),
            Self::UnmatchedIncident => Text::new("prose-incident"),
            Self::AnswerWithoutId(line) => with_name(Text::new("prose-answer-without-id"), line),
            Self::Image => Text::new("prose-image"),
            Self::Table => Text::new("prose-table"),
            Self::Html(html) => with_name(Text::new("prose-html"), html),
            Self::StarsInWord => Text::new("prose-stars"),
            Self::UnknownAside(_, step, id) => with_step(Text::new("prose-unknown-note"), step, id),
        };
        text.shortened()
    }
}
