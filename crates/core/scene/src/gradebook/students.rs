//! Finds out which files belong to one student, and which of them counts.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{Arg, Text};
use quorum_lesson_core::Grade;

use super::{Gradebook, GradedFile};
use crate::i18n::say;

/// How many of a student's other files a note names.
const NAMED_MAX: usize = 5;

/// One student's result, or a file that can't be traced to a student.
pub struct Student<'a> {
    /// The file with the most points.
    pub best: &'a GradedFile,
    /// What the instructor should know about it.
    pub notes: Vec<String>,
}

/// What identifies a student, from the most to the least reliable.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Identity<'a> {
    Uploader(&'a str),
    Id(String),
    Name(String),
    File(usize),
}

/// The ID in a file from Canvas's zip: `lovelaceada_LATE_1815_93211_my-lesson.json`.
pub(super) fn canvas_id(file: &str) -> Option<&str> {
    let is_number = |part: &&str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    file.split('/').filter(|name| !name.contains("_assignsubmission_")).find_map(|name| {
        let mut parts = name.split('_').skip(1).skip_while(|part| part.eq_ignore_ascii_case("late"));
        let (id, next) = (parts.next().filter(is_number)?, parts.next()?);
        (["text.html", "link.html"].contains(&next) || is_number(&next) && parts.next().is_some()).then_some(id)
    })
}

/// Who has uploaded a file, according to the course system. Moodle writes `Ada Lovelace_1815_assignsubmission_file`.
fn uploader(file: &str) -> Option<&str> {
    let moodle = file.split('/').find_map(|name| Some(name.split_once("_assignsubmission_")?.0));
    moodle.or_else(|| canvas_id(file))
}

fn words(name: &str) -> Vec<String> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// Whether two names are the same, except for case, punctuation, order, and a middle name that only one has.
pub fn is_same_person(one: &str, other: &str) -> bool {
    let contains = |long: &[String], short: &[String]| {
        // Chinese names have no space.
        let is_joined = [long.concat(), long.iter().rev().cloned().collect()].contains(&short.concat());
        !short.is_empty() && is_joined || short.len() > 1 && short.iter().all(|word| long.contains(word))
    };
    let (one, other) = (words(one), words(other));
    contains(&one, &other) || contains(&other, &one)
}

impl<'a> Gradebook<'a> {
    /// One entry per student, in the order of their first files.
    pub fn students(&self) -> Vec<Student<'a>> {
        let groups = self.groups();
        let best = |files: &Vec<&'a GradedFile>| {
            *files.iter().max_by_key(|graded| (graded.hundredths(), graded.grade.is_ok())).expect("it has a file")
        };
        let grades = || groups.iter().flat_map(|files| &best(files).grade);
        let names = count(grades().map(|grade| words(&grade.name)));
        let code = count(grades().flat_map(|grade| &grade.code));
        let student = |files: &Vec<&'a GradedFile>| {
            let (best, mut notes) = (best(files), Vec::new());
            if files.len() > 1 {
                let others = files.iter().filter(|other| !std::ptr::eq(**other, best)).take(NAMED_MAX);
                let others: Arg = others.map(|other| other.file.as_str()).collect();
                notes.push(Text::new("grades-other-files").with("files", others));
            }
            if let Ok(grade) = &best.grade {
                notes.extend((names[&words(&grade.name)] > 1).then(|| Text::new("grades-same-name")));
                for shared in grade.code.iter().filter(|own| code[own] > 1) {
                    notes.push(Text::new("grades-same-code").with("step", shared.0.as_str()).with("n", code[&shared]));
                }
            }
            Student { best, notes: self.own_notes(best).into_iter().chain(notes.iter().map(say)).collect() }
        };
        groups.iter().map(student).collect()
    }

    fn groups(&self) -> Vec<Vec<&'a GradedFile>> {
        // A student may have entered their ID in only one of their files.
        let mut ids = BTreeMap::<_, BTreeSet<_>>::new();
        for grade in self.files.iter().flat_map(|graded| &graded.grade).filter(|grade| !grade.student.is_empty()) {
            ids.entry(words(&grade.name)).or_default().insert(grade.student.to_lowercase());
        }
        let id_of = |grade: &Grade| match ids.get(&words(&grade.name)) {
            _ if !grade.student.is_empty() => Some(grade.student.to_lowercase()),
            only => only.filter(|ids| ids.len() == 1)?.first().cloned(),
        };
        let (mut places, mut groups) = (BTreeMap::new(), Vec::<Vec<_>>::new());
        for (index, graded) in self.files.iter().enumerate() {
            let identity = match (uploader(&graded.file), &graded.grade) {
                (Some(uploader), _) => Identity::Uploader(uploader),
                (_, Ok(grade)) if let Some(id) = id_of(grade) => Identity::Id(id),
                (_, Ok(grade)) if !words(&grade.name).is_empty() => Identity::Name(words(&grade.name).join(" ")),
                _ => Identity::File(index),
            };
            let place = *places.entry(identity).or_insert(groups.len());
            groups.resize_with(groups.len().max(place + 1), Vec::new);
            groups[place].push(graded);
        }
        groups
    }
}

pub(super) fn count<T: Ord>(items: impl Iterator<Item = T>) -> BTreeMap<T, usize> {
    let mut counts = BTreeMap::new();
    items.for_each(|item| *counts.entry(item).or_default() += 1);
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_uploader_is_in_the_path() {
        for (file, expected) in [
            ("Ada Lovelace_1815_assignsubmission_file_/a.json", Some("Ada Lovelace_1815")),
            ("Group 1/Ada Lovelace_1815_assignsubmission_onlinetext/onlinetext.html", Some("Ada Lovelace_1815")),
            ("lovelaceada_1815_93211_my-lesson.json", Some("1815")),
            ("all.zip/lovelaceada_LATE_1815_93211_work.zip/b_1_2_c.json", Some("1815")),
            ("lovelaceada_1815_text.html", Some("1815")),
            ("lesson_2_ada.json", None),
        ] {
            assert_eq!(uploader(file), expected, "{file}");
        }
    }

    #[test]
    fn a_name_has_several_spellings() {
        for (one, other) in
            [("ada  lovelace", "Lovelace, Ada"), ("Ada Lovelace", "Ada King Lovelace"), ("王芳", "芳 王")]
        {
            assert!(is_same_person(one, other), "{one}");
        }
        for (one, other) in [("Ada", "Ada Lovelace"), ("Ada Byron", "Ada Lovelace"), ("", "Ada"), ("-", "")] {
            assert!(!is_same_person(one, other), "{one}");
        }
    }
}
