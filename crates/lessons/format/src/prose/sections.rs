//! Splits a Markdown file into sections, parts and answers. This works line by line and only looks at headings. The
//! text between them is read as Markdown afterwards.

use quorum_kernel::CompactSort;

use super::{
    Aside, Choice, END_SECTION, Names, PROSE_BYTES_MAX, Prose, Question, Section,
    fault::{ProseFault, ProseProblem},
    markup::{self, Block, Findings},
    without_comments,
};

/// The parts that a section can have after its introduction.
const PARTS: [&str; 9] = ["Goal", "Question", "Button", "Hint", "Then", "Rule", "Names", "Moments", "Incident"];
/// The parts that a section can have several of, each with an ID in parentheses.
const ASIDES: [&str; 3] = ["Hint", "Note", "Miss"];

/// Consecutive lines of the file, and the number of the first.
#[derive(Default)]
struct Chunk {
    line: u32,
    text: String,
}

impl Chunk {
    fn push(&mut self, number: u32, line: &str) {
        if self.text.is_empty() {
            self.line = number;
        }
        self.text.push_str(line);
        self.text.push('\n');
    }

    fn blocks(&self, findings: &mut Findings) -> Vec<Block> {
        markup::blocks(&self.text, self.line, findings)
    }
}

/// A section whose Markdown hasn't been read yet.
struct RawSection {
    id: String,
    line: u32,
    title: Option<String>,
    body: Chunk,
    /// The name of each part, the line of its heading, and its text.
    parts: Vec<(String, u32, Chunk)>,
}

pub(super) fn read(markdown: &str) -> Result<(Prose, Vec<ProseProblem>), Vec<ProseProblem>> {
    if markdown.len() > PROSE_BYTES_MAX {
        return Err(vec![ProseFault::TooLong(markdown.len()).at(1)]);
    }
    let mut splitter = Splitter::default();
    for (number, line) in (1..).zip(without_comments(markdown.trim_start_matches('\u{feff}')).lines()) {
        splitter.line(number, line);
    }
    let Splitter { title, summary, names, raw, problems, .. } = splitter;
    let mut findings = Findings { problems, ..Findings::default() };
    if title.is_none() {
        findings.push(ProseFault::NoTitle.at(1));
    }
    let summary = summary.blocks(&mut findings);
    let names = names.map(|chunk| Names::read(&chunk.text, chunk.line, &mut findings)).unwrap_or_default();
    let mut sections: Vec<Section> = Vec::new();
    for raw in raw {
        if sections.iter().any(|section| section.id == raw.id) {
            findings.push(ProseFault::SecondSection(raw.id.clone()).at(raw.line));
        }
        sections.push(raw.read(&mut findings));
    }
    let end = sections.iter().position(|section| section.id == END_SECTION).map(|place| sections.remove(place));
    let Findings { mut problems, mut references } = findings;
    problems.compact_sort_by_key(|problem| problem.line);
    references.compact_sort_by_key(|reference| reference.line);
    match title {
        Some(title) => Ok((Prose { title, summary, names, sections, end, references }, problems)),
        None => Err(problems),
    }
}

#[derive(Default)]
struct Splitter {
    title: Option<String>,
    summary: Chunk,
    names: Option<Chunk>,
    raw: Vec<RawSection>,
    fenced: bool,
    problems: Vec<ProseProblem>,
}

impl Splitter {
    fn line(&mut self, number: u32, line: &str) {
        if line.trim_start().starts_with("```") {
            self.fenced = !self.fenced;
        }
        if !self.fenced && is_table_rule(line) {
            self.problems.push(ProseFault::Table.at(number));
        }
        match heading(line).filter(|_| !self.fenced) {
            Some((1, text)) => self.title(number, text),
            Some((2, text)) => self.section(number, text),
            Some((3, text)) => self.section_title(number, line, text),
            Some((4, "Names")) if self.raw.is_empty() => {
                self.names.get_or_insert_default();
            }
            Some((4, text)) => self.part(number, line, text),
            _ => self.chunk().push(number, line),
        }
    }

    /// Where the next ordinary line belongs.
    fn chunk(&mut self) -> &mut Chunk {
        match self.raw.last_mut() {
            None => self.names.as_mut().unwrap_or(&mut self.summary),
            Some(raw) => match raw.parts.last_mut() {
                Some((_, _, chunk)) => chunk,
                None => &mut raw.body,
            },
        }
    }

    fn title(&mut self, number: u32, text: &str) {
        if self.title.is_some() || !self.raw.is_empty() {
            self.problems.push(ProseFault::SecondTitle.at(number));
        }
        self.title.get_or_insert_with(|| text.to_owned());
    }

    fn section(&mut self, line: u32, id: &str) {
        if !is_id(id) {
            self.problems.push(ProseFault::BadStepId(id.to_owned()).at(line));
        }
        self.raw.push(RawSection { id: id.to_owned(), line, title: None, body: Chunk::default(), parts: Vec::new() });
    }

    fn section_title(&mut self, number: u32, line: &str, text: &str) {
        let fault = match self.raw.last_mut() {
            None => ProseFault::OutsideSection(line.to_owned()),
            Some(raw) if raw.title.is_some() => ProseFault::SecondSectionTitle(raw.id.clone()),
            Some(raw) => {
                raw.title = Some(text.to_owned());
                return;
            }
        };
        self.problems.push(fault.at(number));
    }

    fn part(&mut self, number: u32, line: &str, name: &str) {
        let Some(raw) = self.raw.last_mut() else {
            self.problems.push(ProseFault::OutsideSection(line.to_owned()).at(number));
            return;
        };
        if !PARTS.contains(&name) && aside(name).is_none() {
            self.problems.push(ProseFault::UnknownPart(name.to_owned()).at(number));
        } else if raw.parts.iter().any(|(other, ..)| other == name) {
            self.problems.push(ProseFault::SecondPart(name.to_owned()).at(number));
        }
        raw.parts.push((name.to_owned(), number, Chunk::default()));
    }
}

/// The level and the text, if the line is a heading. Only a title needs the space, because `#1` can begin a sentence.
pub(super) fn heading(line: &str) -> Option<(usize, &str)> {
    let line = if line.starts_with("    ") { line } else { line.trim_start_matches(' ') };
    let text = line.trim_start_matches('#');
    let level = line.len() - text.len();
    (level > 1 || level == 1 && (text.is_empty() || text.starts_with(char::is_whitespace)))
        .then(|| (level, text.trim()))
}

/// Whether this is the line below a table's titles, such as `|---|---|`.
fn is_table_rule(line: &str) -> bool {
    line.contains('|') && line.contains('-') && !line.starts_with("    ") && line.chars().all(|c| "|-: ".contains(c))
}

impl RawSection {
    fn read(self, findings: &mut Findings) -> Section {
        let mut section = Section {
            body: self.body.blocks(findings),
            title: self.title.unwrap_or_else(|| {
                findings.push(ProseFault::NoSectionTitle(self.id.clone()).at(self.line));
                String::new()
            }),
            id: self.id,
            line: self.line,
            ..Section::default()
        };
        for (name, line, chunk) in self.parts {
            if chunk.text.trim().is_empty() {
                findings.push(ProseFault::EmptyPart(name.clone()).at(line));
            }
            match name.as_str() {
                "Goal" => section.goal = chunk.blocks(findings),
                "Question" => section.question = Some(question(&chunk, line, findings)),
                "Button" => section.button = Some(chunk.text.trim().to_owned()),
                "Hint" => section.hint = chunk.blocks(findings),
                "Then" => section.then = chunk.blocks(findings),
                "Rule" => section.rule = chunk.blocks(findings),
                "Names" => section.names = Names::read(&chunk.text, chunk.line, findings),
                "Moments" => section.moments = Names::read_moments(&chunk.text, chunk.line, findings),
                "Incident" => section.incident = chunk.blocks(findings),
                name => {
                    // An unknown part was already reported when the file was split.
                    let Some((part, id)) = aside(name) else { continue };
                    let asides = match part {
                        "Hint" => &mut section.hints,
                        "Miss" => &mut section.misses,
                        _ => &mut section.notes,
                    };
                    asides.push(Aside { id: id.to_owned(), line, text: chunk.blocks(findings) });
                }
            }
        }
        section
    }
}

/// Reads `Note (id)`. Returns which of [`ASIDES`] it is, and the ID.
fn aside(name: &str) -> Option<(&str, &str)> {
    let (part, id) = name.strip_suffix(')')?.split_once(" (")?;
    (ASIDES.contains(&part) && is_id(id)).then_some((part, id))
}

fn is_id(id: &str) -> bool {
    !id.is_empty() && id.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-')
}

/// What the lines after a question belong to.
enum Entry {
    Answer,
    Why,
}

fn question(chunk: &Chunk, heading_line: u32, findings: &mut Findings) -> Question {
    let mut ask = Chunk::default();
    let mut entries: Vec<(Entry, String, Chunk)> = Vec::new();
    // If the answers have hyphens, a list with other bullets is part of the text.
    let has_hyphens = chunk.text.lines().any(|line| matches!(entry(line, &["-"]), Some((Entry::Answer, ..))));
    let bullets: &[&str] = if has_hyphens { &["-"] } else { &["* ", "+ "] };
    let mut lines = (chunk.line..).zip(chunk.text.lines()).peekable();
    while let Some((number, line)) = lines.next() {
        let is_before_answer =
            lines.peek().is_some_and(|(_, next)| matches!(entry(next, bullets), Some((Entry::Answer, ..))));
        let is_item = bullets.iter().any(|bullet| line.starts_with(&format!("{} ", bullet.trim())));
        let lacks_id = match entries.last() {
            None => is_item && is_before_answer,
            Some((Entry::Answer, ..)) => is_item || line.starts_with('>'),
            Some((Entry::Why, ..)) => is_item,
        };
        if lacks_id && entry(line, bullets).is_none() {
            findings.push(ProseFault::AnswerWithoutId(line.to_owned()).at(number));
        }
        let text = match (entry(line, bullets), entries.last()) {
            (Some((entry, id, text)), _) => {
                let mut chunk = Chunk::default();
                chunk.push(number, text);
                entries.push((entry, id.to_owned(), chunk));
                continue;
            }
            // Continues the entry above. Removes the quote mark or the indentation of the list.
            (None, Some((Entry::Why, ..))) => line.strip_prefix('>').unwrap_or(line).trim_start(),
            (None, Some((Entry::Answer, ..))) => line.strip_prefix("  ").unwrap_or(line),
            (None, None) => line,
        };
        match entries.last_mut() {
            Some((_, _, chunk)) => chunk.push(number, text),
            None => ask.push(number, text),
        }
    }
    let mut question = Question { ask: ask.blocks(findings), answers: Vec::new() };
    for (entry, id, chunk) in entries {
        let text = chunk.blocks(findings);
        let place = question.answers.iter_mut().find(|choice| choice.id == id);
        let fault = match (entry, place) {
            (Entry::Answer, None) => {
                question.answers.push(Choice { id, line: chunk.line, text, why: Vec::new() });
                continue;
            }
            (Entry::Why, Some(choice)) if choice.why.is_empty() => {
                choice.why = text;
                continue;
            }
            (Entry::Why, None) => ProseFault::ExplanationWithoutAnswer(id),
            _ => ProseFault::SecondAnswer(id),
        };
        findings.push(fault.at(chunk.line));
    }
    if question.answers.is_empty() {
        findings.push(ProseFault::NoAnswers.at(heading_line));
    }
    question
}

/// Reads `- (id) text`, which begins an answer, or `> (id) text`, which begins an explanation.
fn entry<'a>(line: &'a str, bullets: &[&str]) -> Option<(Entry, &'a str, &'a str)> {
    let (entry, rest) = match (bullets.iter().find_map(|bullet| line.strip_prefix(bullet)), line.strip_prefix('>')) {
        (Some(rest), _) => (Entry::Answer, rest),
        (_, Some(rest)) => (Entry::Why, rest),
        _ => return None,
    };
    let (id, text) = rest.trim_start().strip_prefix('(')?.split_once(')')?;
    is_id(id).then(|| (entry, id, text.trim_start()))
}
