//! The text of a lesson: one Markdown file per language, with a section for every step.
//!
//! `docs/teaching/format.md` explains the format. This module turns a file into plain data, which the page draws
//! and the lesson check compares with `lesson.json`. An author's HTML never reaches the page.

mod comments;
mod excerpt;
mod fault;
mod markup;
mod names;
mod plain;
mod sections;
mod translation;

pub use comments::without_comments;
pub(crate) use excerpt::{EXPLANATION, excerpt};
pub use fault::{ProseFault, ProseProblem};
pub use markup::{Block, Inline, Reference, Target};
pub use names::Names;
pub use plain::plain;

use quorum_kernel::{CompactSort, Members};
use serde::{Deserialize, Serialize};

/// The maximum size of a Markdown file, in bytes. Lessons can come from strangers.
pub const PROSE_BYTES_MAX: usize = 256 * 1024;

/// The name of the section that ends the lesson. It doesn't belong to a step.
pub const END_SECTION: &str = "end";
/// The name of the section with the text of a game's [`Revision`](crate::Revision).
pub const REVISION_SECTION: &str = "revision";

/// The text of a lesson in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Prose {
    /// The lesson's title, from the line that starts with `# `.
    pub title: String,
    /// The text between the title and the first section. The list of lessons shows it.
    pub summary: Vec<Block>,
    /// The names for all steps, from `#### Names` before the first section.
    pub names: Names,
    /// The sections of the steps and of a problem set's bugs, in the order of the file. [`END_SECTION`] isn't one of
    /// them.
    pub sections: Vec<Section>,
    /// The text that appears once every step is done.
    pub end: Option<Section>,
    /// The nodes, message kinds and terms that the text mentions, in the order of the file.
    pub references: Vec<Reference>,
}

/// The text of one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    /// The step's ID.
    pub id: String,
    /// The line of the section's heading, from 1.
    pub line: u32,
    /// The step's title, from the line that starts with `### `.
    pub title: String,
    /// The introduction, which comes before the task.
    pub body: Vec<Block>,
    /// The goal, from `#### Goal`.
    pub goal: Vec<Block>,
    /// The question and its answers, from `#### Question`.
    pub question: Option<Question>,
    /// The label of the step's button, from `#### Button`: “Crash n1”.
    pub button: Option<String>,
    /// Help that the learner can open at any time, from `#### Hint`.
    pub hint: Vec<Block>,
    /// Hints that appear when their condition becomes true, from `#### Hint (id)`.
    pub hints: Vec<Aside>,
    /// Notes that appear on the stage when something happens, from `#### Note (id)`.
    pub notes: Vec<Aside>,
    /// What the learner reads after a failed attempt, from `#### Miss (id)`.
    pub misses: Vec<Aside>,
    /// The names that only this step has, from `#### Names`.
    pub names: Names,
    /// The captions of a win, each under its move, from `#### Moments`.
    pub moments: Names,
    /// The incident's name in one paragraph, and then its damage, from `#### Incident`.
    pub incident: Vec<Block>,
    /// The text that appears once the step is done, from `#### Then`.
    pub then: Vec<Block>,
    /// What the step adds to the learner's protocol, from `#### Rule`: the rule, the failure that it prevents, and its
    /// usual name, each in one paragraph.
    pub rule: Vec<Block>,
}

/// The text of a hint or a note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Aside {
    /// The ID from `lesson.json`.
    pub id: String,
    /// The line of its heading, from 1.
    pub line: u32,
    /// The text below the heading.
    pub text: Vec<Block>,
}

/// What the section of one step has to contain, according to `lesson.json`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExpectedSection {
    /// The step's ID.
    pub step: String,
    /// The IDs of the answers. Empty if the step has no question.
    pub answers: Vec<String>,
    /// The IDs of the hints that appear when a condition becomes true.
    pub hints: Vec<String>,
    /// The IDs of the notes.
    pub notes: Vec<String>,
    /// The IDs of a puzzle's misses.
    pub misses: Vec<String>,
    /// The IDs of the buttons, stakes and cases, which need a name.
    pub names: Vec<String>,
    /// The buggy variants in the step's variations, and its planted bugs. Each can have a section of its own.
    pub bugs: Vec<String>,
    /// Whether the step has an incident.
    pub has_incident: bool,
    /// The nodes of the step's cluster, which the text can mention. `None` if they aren't known.
    pub members: Option<Members>,
}

/// A question with its answers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The question itself.
    pub ask: Vec<Block>,
    /// The answers, in the order of the file. The page shows them in the order of `lesson.json`.
    pub answers: Vec<Choice>,
}

/// One answer of a [`Question`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The ID from `lesson.json`.
    pub id: String,
    /// The line where the answer begins, from 1.
    pub line: u32,
    /// The text of the answer.
    pub text: Vec<Block>,
    /// Why the answer is right or wrong, shown after the learner has answered. Empty if the author wrote nothing.
    pub why: Vec<Block>,
}

impl Prose {
    /// Reads a Markdown file.
    ///
    /// # Errors
    /// Returns everything that's wrong with the file, in the order of the lines. Markup that's only shown badly isn't an
    /// error here, but [`Prose::read`] reports it.
    pub fn parse(markdown: &str) -> Result<Self, Vec<ProseProblem>> {
        let (prose, mut problems) = Self::read(markdown)?;
        problems.retain(|problem| !problem.fault.is_only_shown_badly());
        if problems.is_empty() { Ok(prose) } else { Err(problems) }
    }

    /// Reads a Markdown file as far as possible, and also returns its problems. Faulty parts are left out. A link to a
    /// forbidden address becomes plain text.
    ///
    /// # Errors
    /// Returns the problems if the file is too long or has no title.
    pub fn read(markdown: &str) -> Result<(Self, Vec<ProseProblem>), Vec<ProseProblem>> {
        sections::read(markdown)
    }

    /// The section of a step, by the step's ID.
    pub fn section(&self, step: &str) -> Option<&Section> {
        self.sections.iter().find(|section| section.id == step)
    }

    /// The names in a step: its own and its captions, and then the lesson's.
    pub fn names_in(&self, step: &str) -> Names {
        let own = self.section(step).into_iter().flat_map(|section| section.names.0.iter().chain(&section.moments.0));
        Names(own.chain(&self.names.0).cloned().collect())
    }

    /// Compares the file with a lesson. Returns what is missing or left over.
    pub fn check_for(&self, steps: &[ExpectedSection], has_incident: bool) -> Vec<ProseProblem> {
        let mut problems = self.check(steps);
        if has_incident != self.end.as_ref().is_some_and(|end| !end.incident.is_empty()) {
            problems.push(ProseFault::UnmatchedIncident.at(self.end.as_ref().map_or(1, |end| end.line)));
        }
        problems
    }

    /// Compares the file with the steps of `lesson.json`. Returns what is missing or left over.
    pub fn check(&self, steps: &[ExpectedSection]) -> Vec<ProseProblem> {
        let mut problems = Vec::new();
        for expected in steps {
            match self.section(&expected.step) {
                Some(section) => {
                    section.check(expected, &mut problems);
                    let is_missing = |id: &&String| section.names.get(id).or(self.names.get(id)).is_none();
                    let missing = expected.names.iter().filter(is_missing);
                    problems.extend(missing.map(|id| ProseFault::MissingName(id.clone()).at(section.line)));
                    if expected.has_incident == section.incident.is_empty() {
                        problems.push(ProseFault::UnmatchedIncident.at(section.line));
                    }
                }
                None => problems.push(ProseFault::MissingSection(expected.step.clone()).at(1)),
            }
        }
        if let Some(end) = &self.end {
            // No answers, hints or notes can appear after the last step.
            end.check(&ExpectedSection::default(), &mut problems);
        }
        for section in &self.sections {
            // A copy for students only has a part of its revision, and still has all of that text.
            if section.id == REVISION_SECTION || steps.iter().any(|expected| expected.step == section.id) {
                continue;
            }
            if steps.iter().any(|expected| expected.bugs.contains(&section.id)) {
                section.check(&ExpectedSection::default(), &mut problems);
            } else {
                problems.push(ProseFault::UnknownSection(section.id.clone()).at(section.line));
            }
        }
        self.check_nodes(steps, &mut problems);
        problems.compact_sort_by_key(|problem| problem.line);
        problems
    }

    /// Finds kinds of message that aren't among `known`, the names in the legends of the lesson's protocols.
    /// It also accepts the `earlier` names of messages, but doesn't suggest them.
    pub fn check_kinds(&self, known: &[String], earlier: &[String]) -> Vec<ProseProblem> {
        let unknown = |reference: &Reference| match &reference.to {
            Target::Kind(kind) if !known.iter().chain(earlier).any(|name| names_kind(kind, name)) => {
                Some(ProseFault::UnknownKind(kind.clone(), known.to_vec()).at(reference.line))
            }
            Target::Kind(_) | Target::Node(_) | Target::Term(_) => None,
        };
        self.references.iter().filter_map(unknown).collect()
    }

    /// Finds links to terms whose IDs aren't among `known`.
    pub fn check_terms(&self, known: &[&str]) -> Vec<ProseProblem> {
        let unknown = |reference: &Reference| match &reference.to {
            Target::Term(id) if !known.contains(&id.as_str()) => {
                Some(ProseFault::UnknownTerm(id.clone()).at(reference.line))
            }
            _ => None,
        };
        self.references.iter().filter_map(unknown).collect()
    }

    /// Finds nodes that aren't in the cluster of their step. The summary and the end can name any node of the lesson.
    fn check_nodes(&self, steps: &[ExpectedSection], problems: &mut Vec<ProseProblem>) {
        let all = steps
            .iter()
            .filter_map(|step| step.members)
            .reduce(|a, b| Members { servers: a.servers.max(b.servers), clients: a.clients.max(b.clients) });
        for Reference { line, to } in &self.references {
            let Target::Node(node) = to else { continue };
            let before = self.sections.partition_point(|section| section.line <= *line);
            let section = before.checked_sub(1).map(|place| &self.sections[place]);
            let at_end = self
                .end
                .as_ref()
                .is_some_and(|end| end.line <= *line && section.is_none_or(|section| section.line < end.line));
            let step =
                section.filter(|_| !at_end).and_then(|section| steps.iter().find(|step| step.step == section.id));
            if let Some(members) = step.map_or(all, |step| step.members)
                && members.index(*node).is_none()
            {
                problems.push(ProseFault::UnknownNode(*node, members).at(*line));
            }
        }
    }
}

/// Whether `{{kind}}` refers to the message that the legend calls `name`. The first words of the name are enough:
/// `Vote` refers to “Vote, granted”.
pub fn names_kind(kind: &str, name: &str) -> bool {
    name.strip_prefix(kind).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
}

impl Section {
    /// The hint with this ID.
    pub fn hint(&self, id: &str) -> Option<&Aside> {
        self.hints.iter().find(|hint| hint.id == id)
    }

    /// The note with this ID.
    pub fn note(&self, id: &str) -> Option<&Aside> {
        self.notes.iter().find(|note| note.id == id)
    }

    fn check(&self, expected: &ExpectedSection, problems: &mut Vec<ProseProblem>) {
        self.check_asides("Hint", &self.hints, &expected.hints, problems);
        self.check_asides("Note", &self.notes, &expected.notes, problems);
        self.check_asides("Miss", &self.misses, &expected.misses, problems);
        let Some(question) = &self.question else {
            if !expected.answers.is_empty() {
                problems.push(ProseFault::MissingQuestion(self.id.clone()).at(self.line));
            }
            return;
        };
        for answer in &expected.answers {
            if question.choice(answer).is_none() {
                problems.push(ProseFault::MissingAnswer(self.id.clone(), answer.clone()).at(self.line));
            }
        }
        for choice in &question.answers {
            if !expected.answers.contains(&choice.id) {
                problems.push(ProseFault::UnknownAnswer(self.id.clone(), choice.id.clone()).at(choice.line));
            }
        }
    }

    fn check_asides(
        &self,
        part: &'static str,
        asides: &[Aside],
        expected: &[String],
        problems: &mut Vec<ProseProblem>,
    ) {
        for id in expected {
            if !asides.iter().any(|aside| aside.id == *id) {
                problems.push(ProseFault::MissingAside(part, self.id.clone(), id.clone()).at(self.line));
            }
        }
        for aside in asides {
            if !expected.contains(&aside.id) {
                problems.push(ProseFault::UnknownAside(part, self.id.clone(), aside.id.clone()).at(aside.line));
            }
        }
    }
}

impl Question {
    /// The answer with this ID.
    pub fn choice(&self, id: &str) -> Option<&Choice> {
        self.answers.iter().find(|choice| choice.id == id)
    }
}

#[cfg(test)]
mod tests;
