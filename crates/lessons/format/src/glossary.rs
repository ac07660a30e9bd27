//! The glossary: the field's terms, each defined in one sentence, and the first use of each in a lesson's text.
//!
//! `lessons/glossary/en.json` has all terms. A file in another language, such as `de.json`, can translate some of them,
//! and the others stay in English.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{CompactSort, Text};
use serde::Deserialize;

use crate::{
    format::{FORMAT, LessonFault, check_count, check_id, quoted, unreadable},
    prose::{Block, Inline, Prose, Section},
};

/// The maximum size of a glossary file, in bytes.
pub const GLOSSARY_BYTES_MAX: usize = 256 * 1024;
const TERMS_MAX: usize = 500;
/// The maximum number of forms, and of lessons, that a term can list.
const LIST_MAX: usize = 40;
/// The maximum length of a term, a form, a definition or a source, in characters.
const TEXT_MAX: usize = 300;

/// The terms of one language, in the order of the file.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Glossary {
    /// The version of the format: 1.
    pub format: u32,
    /// The papers and documents that define the terms, by ID.
    #[serde(default)]
    pub sources: BTreeMap<String, Source>,
    /// The terms.
    pub terms: Vec<Term>,
}

/// A paper or a document.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    /// Authors, title and year.
    pub name: String,
    /// Its address: `https://…`.
    pub url: String,
}

/// A term and its definition.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Term {
    /// The term's ID, which is also its address: `#/glossary/ID`.
    pub id: String,
    /// The term, such as “election timeout”.
    pub term: String,
    /// Other forms that count as a use of the term: plurals, verb forms, abbreviations.
    #[serde(default)]
    pub forms: Vec<String>,
    /// Phrases that contain one of the forms but aren't a use of the term, such as “lock in”.
    #[serde(default)]
    pub except: Vec<String>,
    /// The definition, in one sentence.
    pub definition: String,
    /// The ID of the source that defines the term. Only English needs one.
    #[serde(default)]
    pub source: String,
    /// Where in the source: “section 5.2”.
    #[serde(default, rename = "where")]
    pub place: String,
    /// The lessons that teach the term.
    #[serde(default)]
    pub lessons: Vec<String>,
    /// The only lessons in which the word has this meaning. Empty: it has this meaning everywhere.
    #[serde(default)]
    pub only_in: Vec<String>,
    /// Why the term is here although no lesson uses it.
    #[serde(default)]
    pub unused: Option<String>,
    /// The English term, if this one is translated. Readers need it for the papers.
    #[serde(skip)]
    pub english: Option<String>,
}

impl Glossary {
    /// Reads the English glossary.
    ///
    /// # Errors
    /// Returns the first fault, with its place and how to fix it.
    pub fn parse(json: &str) -> Result<Self, LessonFault> {
        let glossary = Self::read(json)?;
        glossary.check_sources().map_err(|fault| fault.in_text(json))?;
        Ok(glossary)
    }

    /// Translates the terms that a file in another language contains.
    ///
    /// # Errors
    /// Returns the first fault in that file. The glossary is then unchanged.
    pub fn translate(&mut self, json: &str) -> Result<(), LessonFault> {
        for new in Self::read(json)?.terms {
            if let Some(term) = self.terms.iter_mut().find(|term| term.id == new.id) {
                term.english = Some(core::mem::replace(&mut term.term, new.term));
                (term.forms, term.except, term.definition) = (new.forms, new.except, new.definition);
            }
        }
        Ok(())
    }

    fn read(json: &str) -> Result<Self, LessonFault> {
        if json.len() > GLOSSARY_BYTES_MAX {
            let problem = Text::new("index-bytes").with("bytes", json.len()).with("max", GLOSSARY_BYTES_MAX);
            return Err(LessonFault::new("the file", problem));
        }
        let glossary: Self = serde_json::from_str(json).map_err(unreadable)?;
        glossary.check_terms().map_err(|fault| fault.in_text(json))?;
        Ok(glossary)
    }

    fn check_terms(&self) -> Result<(), LessonFault> {
        if self.format != FORMAT {
            let problem = Text::new("json-format").with("format", self.format).with("reads", FORMAT);
            return Err(LessonFault::new("format", problem));
        }
        check_count("terms", 1, TERMS_MAX, self.terms.len())?;
        let mut seen = BTreeSet::new();
        for (index, term) in self.terms.iter().enumerate() {
            let at = |name: &str| format!("terms[{index}].{name}");
            check_id(&at("id"), &term.id)?;
            if !seen.insert(term.id.clone()) {
                return Err(LessonFault::new(at("id"), Text::new("json-twice").with("id", term.id.as_str())));
            }
            check_length(&at("term"), &term.term)?;
            check_length(&at("definition"), &term.definition)?;
            for (name, list) in [("forms", &term.forms), ("except", &term.except)] {
                check_count(&at(name), 1, LIST_MAX, list.len().max(1))?;
                for (n, form) in list.iter().enumerate() {
                    check_length(&at(&format!("{name}[{n}]")), form)?;
                }
            }
            for (name, list) in [("lessons", &term.lessons), ("only-in", &term.only_in)] {
                check_count(&at(name), 1, LIST_MAX, list.len().max(1))?;
                for (n, lesson) in list.iter().enumerate() {
                    check_id(&at(&format!("{name}[{n}]")), lesson)?;
                }
            }
        }
        Ok(())
    }

    fn check_sources(&self) -> Result<(), LessonFault> {
        for (id, source) in &self.sources {
            check_length(&format!("sources.{id}.name"), &source.name)?;
            if !source.url.starts_with("https://") {
                let problem = Text::new("prose-link").with("name", quoted(&source.url));
                return Err(LessonFault::new(format!("sources.{id}.url"), problem));
            }
        }
        for (index, term) in self.terms.iter().enumerate() {
            if !self.sources.contains_key(&term.source) {
                let problem = Text::new("glossary-no-source").with("id", quoted(&term.source));
                return Err(LessonFault::new(format!("terms[{index}].source"), problem));
            }
        }
        Ok(())
    }

    /// Marks the first use of each term in a lesson's text, and returns the terms that were marked.
    ///
    /// Explanations, hints and notes only appear for some learners. So a term that is first used there is marked there,
    /// and again where every learner sees it.
    pub fn mark(&self, lesson: &str, prose: &mut Prose) -> Vec<Term> {
        let mut marker = Marker::new(self, lesson);
        let mut seen = vec![false; self.terms.len()];
        for section in prose.sections.iter_mut().chain(&mut prose.end) {
            marker.section(section, &mut seen);
        }
        self.terms.iter().zip(marker.marked).filter(|(_, is_marked)| *is_marked).map(|(term, _)| term.clone()).collect()
    }
}

fn check_length(place: &str, text: &str) -> Result<(), LessonFault> {
    let length = text.trim().chars().count();
    let problem = || Text::new("glossary-length").with("n", length).with("max", TEXT_MAX);
    if (1..=TEXT_MAX).contains(&length) { Ok(()) } else { Err(LessonFault::new(place, problem())) }
}

impl Term {
    /// Whether a search for this text finds the term: in one of its names or forms, or in its definition.
    pub fn is_found_by(&self, text: &str) -> bool {
        let text = text.trim().to_lowercase();
        let mut places = [&self.term, &self.definition].into_iter().chain(&self.forms).chain(&self.english);
        places.any(|place| place.to_lowercase().contains(&text))
    }
}

/// Looks for terms in text.
struct Marker<'a> {
    /// Every form to look for, longest first, with the index of its term. Phrases that aren't a use of any term have
    /// none.
    forms: Vec<(&'a str, Option<usize>)>,
    terms: &'a [Term],
    marked: SeenTerms,
}

/// For each term, whether it has been seen.
type SeenTerms = Vec<bool>;

impl<'a> Marker<'a> {
    fn new(glossary: &'a Glossary, lesson: &str) -> Self {
        let mut forms = Vec::new();
        for (index, term) in glossary.terms.iter().enumerate() {
            if term.only_in.is_empty() || term.only_in.iter().any(|id| id == lesson) {
                forms.push((term.term.as_str(), Some(index)));
                forms.extend(term.forms.iter().map(|form| (form.as_str(), Some(index))));
                forms.extend(term.except.iter().map(|phrase| (phrase.as_str(), None)));
            }
        }
        forms.compact_sort_by_key(|(form, _)| core::cmp::Reverse(form.len()));
        Self { forms, terms: &glossary.terms, marked: vec![false; glossary.terms.len()] }
    }

    fn section(&mut self, section: &mut Section, seen: &mut SeenTerms) {
        self.blocks(&mut section.body, seen);
        self.blocks(&mut section.goal, seen);
        if let Some(question) = &mut section.question {
            self.blocks(&mut question.ask, seen);
            for answer in &mut question.answers {
                self.blocks(&mut answer.why, &mut seen.clone());
            }
        }
        self.blocks(&mut section.hint, &mut seen.clone());
        for aside in section.hints.iter_mut().chain(&mut section.notes).chain(&mut section.misses) {
            self.blocks(&mut aside.text, &mut seen.clone());
        }
        self.blocks(&mut section.then, seen);
    }

    fn blocks(&mut self, blocks: &mut [Block], seen: &mut SeenTerms) {
        for block in blocks {
            match block {
                Block::Paragraph(text) => self.inlines(text, seen),
                Block::Quote(blocks) => self.blocks(blocks, seen),
                Block::List { items, .. } => items.iter_mut().for_each(|item| self.blocks(item, seen)),
                Block::Code(_) => {}
            }
        }
    }

    fn inlines(&mut self, inlines: &mut Vec<Inline>, seen: &mut SeenTerms) {
        let mut marked = Vec::with_capacity(inlines.len());
        // A term can continue on the next line of the file, which is another piece of text.
        let mut text = String::new();
        for mut inline in core::mem::take(inlines) {
            match &mut inline {
                Inline::Text(more) => {
                    text.push_str(more);
                    continue;
                }
                Inline::Emphasis(inner) | Inline::Strong(inner) => {
                    self.text(&core::mem::take(&mut text), seen, &mut marked);
                    self.inlines(inner, seen);
                }
                _ => self.text(&core::mem::take(&mut text), seen, &mut marked),
            }
            marked.push(inline);
        }
        self.text(&text, seen, &mut marked);
        *inlines = marked;
    }

    /// Splits a text into terms that weren't seen before and the text around them.
    fn text(&mut self, text: &str, seen: &mut SeenTerms, marked: &mut Vec<Inline>) {
        // `done`: the text before this index is already in `marked`. `at`: the index to look at next.
        let (mut done, mut at) = (0, 0);
        while let Some(next) = text[at..].chars().next() {
            let inside_word = text[..at].chars().next_back().is_some_and(|before| are_joined(before, next));
            let Some((length, term)) = (!inside_word).then(|| self.find(&text[at..])).flatten() else {
                at += next.len_utf8();
                continue;
            };
            if let Some(term) = term
                && !core::mem::replace(&mut seen[term], true)
            {
                self.marked[term] = true;
                if done < at {
                    marked.push(Inline::Text(text[done..at].to_owned()));
                }
                done = at + length;
                marked.push(Inline::Term { id: self.terms[term].id.clone(), text: text[at..done].to_owned() });
            }
            at += length;
        }
        if done < text.len() {
            marked.push(Inline::Text(text[done..].to_owned()));
        }
    }

    /// The longest form that a text starts with: its length in the text, in bytes, and its term.
    fn find(&self, text: &str) -> Option<(usize, Option<usize>)> {
        // Comparing the first bytes rules out most forms quickly.
        let initial = |text: &str| text.bytes().next().filter(u8::is_ascii).map(|byte| byte.to_ascii_lowercase());
        let first = initial(text);
        self.forms
            .iter()
            .filter(|(form, _)| initial(form) == first)
            .find_map(|(form, term)| Some((length_of(form, text)?, *term)))
    }
}

/// The length of `form` at the start of `text`, in bytes, if it's there as a whole word. Uppercase and lowercase are
/// the same.
fn length_of(form: &str, text: &str) -> Option<usize> {
    let mut rest = text.chars();
    let mut last = None;
    for expected in form.chars() {
        last = rest.next().filter(|found| *found == expected || found.to_lowercase().eq(expected.to_lowercase()));
        last?;
    }
    let length = text.len() - rest.as_str().len();
    let word_ends = !last.zip(rest.next()).is_some_and(|(last, next)| are_joined(last, next));
    word_ends.then_some(length)
}

/// Whether two characters next to each other are in the same word. Chinese and Japanese, which start at U+2E80, don't
/// separate words.
fn are_joined(a: char, b: char) -> bool {
    [a, b].iter().all(|c| c.is_alphanumeric() && *c < '\u{2E80}')
}

#[cfg(test)]
mod tests;
