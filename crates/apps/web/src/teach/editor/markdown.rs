//! Reads and changes single texts in a lesson's Markdown file. Everything else in the file stays as it is.

use quorum_lesson::prose::{END_SECTION, ExpectedSection};

/// The place of a text. The first field is the ID of a step, or empty for the lesson's own text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Spot {
    Title(String),
    /// What follows the title.
    Intro(String),
    /// The part with this heading: `Goal`.
    Part(String, String),
    Question(String),
    /// The answer with this ID.
    Answer(String, String),
    /// Why that answer is right or wrong.
    Why(String, String),
    /// The name for this ID.
    Name(String, String),
}

/// A file, cut before each heading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Markdown(Vec<Chunk>);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Chunk {
    /// The ID of its section.
    step: String,
    /// The whole line, which is empty before the first heading.
    heading: String,
    body: String,
}

impl Chunk {
    fn new(step: &str, level: usize, title: &str) -> Self {
        Self { step: step.to_owned(), heading: format!("{} {title}\n", "#".repeat(level)), body: String::new() }
    }

    fn level(&self) -> usize {
        level(&self.heading)
    }

    fn title(&self) -> &str {
        self.heading.trim_start_matches(['\u{feff}', '#']).trim()
    }
}

/// The level of a heading that structures a lesson, or else 0.
fn level(line: &str) -> usize {
    let line = line.trim_start_matches('\u{feff}');
    let text = line.trim_start_matches('#');
    let marks = line.len() - text.len();
    if marks <= 4 && text.chars().next().is_none_or(char::is_whitespace) { marks } else { 0 }
}

fn is_fence(line: &str) -> bool {
    line.trim_start().starts_with("```")
}

/// Makes sure that typed text can't start another part, or hide the following ones in a block of code.
fn contained(text: &str) -> String {
    let (mut lines, mut is_fenced) = (Vec::new(), false);
    for line in text.trim().lines() {
        is_fenced ^= is_fence(line);
        lines.push(if level(line) > 0 && !is_fenced { format!("\\{line}") } else { line.to_owned() });
    }
    lines.extend(is_fenced.then(|| "```".to_owned()));
    lines.join("\n")
}

/// Reads a line such as `- (id) text`, which starts with one of these marks.
fn entry<'a>(line: &'a str, marks: &[char]) -> Option<(&'a str, &'a str)> {
    let (id, text) = line.strip_prefix(marks)?.trim_start().strip_prefix('(')?.split_once(')')?;
    Some((id, text.trim()))
}

const BULLETS: [char; 3] = ['-', '*', '+'];

impl Markdown {
    pub fn parse(text: &str) -> Self {
        let (mut chunks, mut chunk, mut is_fenced) = (Vec::new(), Chunk::default(), false);
        for line in text.split_inclusive('\n') {
            is_fenced ^= is_fence(line);
            if is_fenced || level(line) == 0 {
                chunk.body.push_str(line);
                continue;
            }
            let step = if level(line) == 2 { line[2..].trim().to_owned() } else { chunk.step.clone() };
            chunks.push(std::mem::replace(&mut chunk, Chunk { step, heading: line.to_owned(), body: String::new() }));
        }
        chunks.push(chunk);
        Self(chunks)
    }

    pub fn text(&self) -> String {
        let mut text = String::new();
        for chunk in &self.0 {
            // The file's last line may have moved.
            if !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text.push_str(&chunk.heading);
            if !chunk.body.is_empty() && !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text.push_str(&chunk.body);
        }
        text
    }

    /// The index of a step's part, or of its title.
    fn find(&self, step: &str, part: Option<&str>) -> Option<usize> {
        let is_it = |chunk: &Chunk| match part {
            Some(name) => chunk.level() == 4 && chunk.title() == name,
            None => chunk.level() == if step.is_empty() { 1 } else { 3 },
        };
        self.0.iter().position(|chunk| chunk.step == step && is_it(chunk))
    }

    /// The same, but adds what's missing.
    fn chunk(&mut self, step: &str, part: Option<&str>) -> &mut Chunk {
        if !step.is_empty() && !self.0.iter().any(|chunk| chunk.step == step) {
            self.0.extend([Chunk::new(step, 2, step), Chunk { body: "\n".to_owned(), ..Chunk::new(step, 3, "") }]);
        }
        let index = self.find(step, part).unwrap_or_else(|| {
            let index = self.0.iter().rposition(|chunk| chunk.step == step).map_or(0, |last| last + 1);
            let level = if part.is_some() { 4 } else { 1 + 2 * usize::from(!step.is_empty()) };
            self.0.insert(index, Chunk::new(step, level, part.unwrap_or_default()));
            index
        });
        &mut self.0[index]
    }

    fn body(&self, step: &str, part: Option<&str>) -> &str {
        self.find(step, part).map_or("", |index| self.0[index].body.trim())
    }

    /// A part without text is removed.
    fn set_body(&mut self, step: &str, part: Option<&str>, text: &str) {
        match (text.trim().is_empty(), part) {
            (true, Some(_)) => drop(self.find(step, part).map(|index| self.0.remove(index))),
            _ => self.chunk(step, part).body = contained(text) + "\n\n",
        }
    }

    /// The headings of a step's parts.
    pub fn parts(&self, step: &str) -> Vec<String> {
        let parts = self.0.iter().filter(|chunk| chunk.step == step && chunk.level() == 4);
        parts.map(|chunk| chunk.title().to_owned()).collect()
    }

    /// The IDs and names in a step's list.
    pub fn names(&self, step: &str) -> Vec<(String, String)> {
        let entries = self.body(step, Some("Names")).lines().filter_map(|line| entry(line, &BULLETS));
        entries.map(|(id, name)| (id.to_owned(), name.to_owned())).collect()
    }

    pub fn get(&self, spot: &Spot) -> String {
        let answer = |step: &str, id: &str| self.question(step).answers.into_iter().find(|answer| answer.id == id);
        match spot {
            Spot::Title(step) => self.find(step, None).map_or("", |index| self.0[index].title()).to_owned(),
            Spot::Intro(step) => self.body(step, None).to_owned(),
            Spot::Part(step, name) => self.body(step, Some(name)).to_owned(),
            Spot::Question(step) => self.question(step).ask.trim().to_owned(),
            Spot::Answer(step, id) => answer(step, id).unwrap_or_default().text.trim().to_owned(),
            Spot::Why(step, id) => answer(step, id).unwrap_or_default().why.trim().to_owned(),
            Spot::Name(step, id) => self.names(step).into_iter().find(|(it, _)| it == id).unwrap_or_default().1,
        }
    }

    pub fn set(&mut self, spot: &Spot, text: &str) {
        let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
        match spot {
            Spot::Title(step) => {
                let chunk = self.chunk(step, None);
                chunk.heading = Chunk::new(step, chunk.level(), &line).heading;
            }
            Spot::Intro(step) => self.set_body(step, None, text),
            Spot::Part(step, name) => self.set_body(step, Some(name), text),
            Spot::Question(step) => self.change_question(step, |question| question.ask = contained(text)),
            Spot::Answer(step, id) => self.change_question(step, |question| question.answer(id).text = text.to_owned()),
            Spot::Why(step, id) => self.change_question(step, |question| question.answer(id).why = text.to_owned()),
            Spot::Name(step, id) => {
                let mut names = self.names(step);
                match names.iter_mut().find(|(it, _)| it == id) {
                    Some((_, name)) => *name = line,
                    None => names.push((id.clone(), line)),
                }
                let lines =
                    names.iter().filter(|(_, name)| !name.is_empty()).map(|(id, name)| format!("- ({id}) {name}"));
                self.set_body(step, Some("Names"), &lines.collect::<Vec<_>>().join("\n"));
            }
        }
        let is_blank = |chunk: &Chunk| chunk.level() == 2 || chunk.title().is_empty() && chunk.body.trim().is_empty();
        if self.0.iter().filter(|chunk| chunk.step == END_SECTION).all(is_blank) {
            self.0.retain(|chunk| chunk.step != END_SECTION);
        }
    }

    fn question(&self, step: &str) -> Question {
        Question::parse(self.body(step, Some("Question")))
    }

    fn change_question(&mut self, step: &str, change: impl FnOnce(&mut Question)) {
        let mut question = self.question(step);
        change(&mut question);
        if question != self.question(step) {
            self.set_body(step, Some("Question"), &question.text());
        }
    }

    /// Adds a step's text once more, under another ID.
    pub fn copy_section(&mut self, from: &str, to: &str) {
        let copy = |chunk: &Chunk| match chunk.level() {
            2 => Chunk::new(to, 2, to),
            _ => Chunk { step: to.to_owned(), ..chunk.clone() },
        };
        self.0.extend(Vec::from_iter(self.0.iter().filter(|chunk| chunk.step == from).map(copy)));
    }

    /// Removes all sections but the one with this ID.
    pub fn keep_section(&mut self, id: &str) {
        self.0.retain(|chunk| chunk.step.is_empty() || chunk.step == id);
    }

    /// Puts the sections into the order of the steps, and removes the text of what no longer exists.
    pub fn follow(&mut self, steps: &[ExpectedSection]) {
        for step in steps {
            self.change_question(&step.step, |question| {
                question.answers.retain(|answer| step.answers.contains(&answer.id));
                step.answers.iter().for_each(|id| _ = question.answer(id));
            });
            let is_used = |title: &str| match title.strip_suffix(')').and_then(|title| title.split_once(" (")) {
                Some(("Hint", id)) => step.hints.iter().any(|it| it == id),
                Some(("Miss", id)) => step.misses.iter().any(|it| it == id),
                _ => true,
            };
            self.0.retain(|chunk| chunk.step != step.step || chunk.level() != 4 || is_used(chunk.title()));
        }
        let ids = steps.iter().map(|step| &step.step).chain(steps.iter().flat_map(|step| &step.bugs));
        let mut rest = std::mem::take(&mut self.0);
        for id in [""].into_iter().chain(ids.map(String::as_str)).chain([END_SECTION]) {
            self.0.extend(rest.extract_if(.., |chunk| chunk.step == id));
        }
    }
}

#[derive(Default, PartialEq)]
struct Question {
    ask: String,
    answers: Vec<Answer>,
}

#[derive(Default, PartialEq)]
struct Answer {
    id: String,
    text: String,
    why: String,
}

impl Question {
    fn parse(text: &str) -> Self {
        let (mut question, mut open) = (Self::default(), None::<(&str, bool)>);
        let has_hyphens = text.lines().any(|line| entry(line, &['-']).is_some());
        for line in text.lines() {
            let bullets = if has_hyphens { &BULLETS[..1] } else { &BULLETS };
            let begun = entry(line, bullets).map(|it| (it, false)).or(entry(line, &['>']).map(|it| (it, true)));
            let begun = begun.filter(|((id, _), _)| quorum_lesson::is_id(id));
            open = begun.map(|((id, _), is_why)| (id, is_why)).or(open);
            let (field, rest) = match open {
                None => (&mut question.ask, line),
                Some((id, false)) => (&mut question.answer(id).text, line.strip_prefix("  ").unwrap_or(line)),
                Some((id, true)) => (&mut question.answer(id).why, line.trim_start_matches('>').trim_start()),
            };
            *field += begun.map_or(rest, |((_, text), _)| text);
            field.push('\n');
        }
        question
    }

    fn answer(&mut self, id: &str) -> &mut Answer {
        let index = self.answers.iter().position(|answer| answer.id == id).unwrap_or_else(|| {
            self.answers.push(Answer { id: id.to_owned(), ..Answer::default() });
            self.answers.len() - 1
        });
        &mut self.answers[index]
    }

    fn text(&self) -> String {
        let line = |mark, id: &str, text: &str, next| format!("{mark} ({id}) {}\n", text.trim().replace('\n', next));
        let answers: String = self.answers.iter().map(|it| line('-', &it.id, &it.text, "\n  ")).collect();
        let explained = self.answers.iter().filter(|it| !it.why.trim().is_empty());
        let whys: String = explained.map(|it| line('>', &it.id, &it.why, "\n> ")).collect();
        format!("{}\n\n{answers}\n{whys}", self.ask.trim())
    }
}
