//! Finds out which files belong to one student, and which of them counts.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{Arg, Text};
use quorum_lesson_core::Grade;

use super::graded_file::GradedFile;
use crate::i18n::say;

/// How many of a student's other files a note names.
const NAMED_MAX: usize = 5;

/// One student's result, or a file that can't be traced to a student.
pub struct Student<'a> {
    /// The file with the most points.
    pub best: &'a GradedFile,
    /// What the instructor should know about it.
    pub notes: Vec<String>,
    /// The student's number in Canvas, if the files are from there.
    pub canvas_id: Option<&'a str>,
}

/// What identifies a student, from the most to the least reliable.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Identity<'a> {
    Uploader(&'a str),
    Id(String),
    Name(String),
    File(usize),
}

/// The student's name and ID, and the file's ID, in a name from Canvas: `lovelaceada_LATE_1815_93211_my-lesson.json`.
fn canvas_name(name: &str) -> Option<[&str; 3]> {
    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let mut parts = name.split('_');
    let (student, id, next) = (parts.next()?, parts.find(|part| is_number(part))?, parts.next()?);
    let is_typed = next.starts_with("text.html") || next.starts_with("link.html");
    (is_typed || is_number(next) && parts.next().is_some()).then_some([student, id, if is_typed { "" } else { next }])
}

/// Each file's student ID in Canvas. People choose similar names too, so they only count if most files have one, and
/// if they don't contradict each other.
fn canvas_ids(files: &[GradedFile]) -> Vec<Option<&str>> {
    let found: Vec<_> = files
        .iter()
        .map(|graded| {
            let mut names = graded.file.split('/').filter(|_| moodle_folder(&graded.file).is_none());
            // Each link in a file after the first has a number: `a.txt (2)`.
            names.find_map(|name| Some((name.split(" (").next()?, canvas_name(name)?)))
        })
        .collect();
    let (mut students, mut uploads) = (BTreeMap::new(), BTreeMap::new());
    let agree = found.iter().flatten().all(|(name, [student, id, upload])| {
        *students.entry(id).or_insert(student) == student
            && (upload.is_empty() || *uploads.entry(upload).or_insert(name) == name)
    });
    let is_canvas = agree && 2 * found.iter().flatten().count() > files.len();
    found.iter().map(|found| found.filter(|_| is_canvas).map(|(_, [_, id, _])| id)).collect()
}

/// Moodle puts a student's files into a folder such as `Ada Lovelace_1815_assignsubmission_file`.
fn moodle_folder(file: &str) -> Option<&str> {
    file.split('/').find_map(|name| Some(name.split_once("_assignsubmission_")?.0))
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

/// One entry per student. Its notes are only those that depend on other files.
pub(super) fn students<'a>(files: &'a [GradedFile]) -> Vec<Student<'a>> {
    let groups = groups(files);
    let best = |files: &[&'a GradedFile]| {
        *files.iter().max_by_key(|graded| (graded.hundredths(), graded.grade.is_ok())).expect("it has a file")
    };
    let grades = || groups.iter().flat_map(|(_, files)| &best(files).grade);
    let names = count(grades().map(|grade| words(&grade.name)));
    let code = count(grades().flat_map(|grade| &grade.code));
    let student = |(canvas_id, files): &Group<'a>| {
        let best = best(files);
        let mut notes = about_others(best, files);
        if let Ok(grade) = &best.grade {
            notes.extend((names[&words(&grade.name)] > 1).then(|| Text::new("grades-same-name")));
            for shared in grade.code.iter().filter(|own| code[own] > 1) {
                notes.push(Text::new("grades-same-code").with("step", shared.0.as_str()).with("n", code[&shared]));
            }
        }
        Student { best, notes: notes.iter().map(say).collect(), canvas_id: *canvas_id }
    };
    groups.iter().map(student).collect()
}

/// The notes about a student's files that don't count.
fn about_others(best: &GradedFile, files: &[&GradedFile]) -> Vec<Text> {
    let others = || files.iter().filter(|other| !std::ptr::eq(**other, best)).take(NAMED_MAX);
    let paths: Arg = others().map(|other| other.file.as_str()).collect();
    let mut notes = Vec::from_iter((files.len() > 1).then(|| Text::new("grades-other-files").with("files", paths)));
    for other in others() {
        let Err(why) = &other.grade else { continue };
        notes.push(Text::new("grades-unreadable").with("file", other.file.as_str()).with("why", why.clone()));
    }
    let names: BTreeMap<_, _> =
        files.iter().flat_map(|graded| &graded.grade).map(|it| (words(&it.name), &*it.name)).collect();
    if names.len() > 1 {
        notes.push(Text::new("grades-other-names").with("names", names.into_values().take(NAMED_MAX).collect::<Arg>()));
    }
    notes
}

/// A student's ID in Canvas, and their files.
type Group<'a> = (Option<&'a str>, Vec<&'a GradedFile>);

fn groups(files: &[GradedFile]) -> Vec<Group<'_>> {
    // A student may have entered their ID in only one of their files.
    let mut ids = BTreeMap::<_, BTreeSet<_>>::new();
    for grade in files.iter().flat_map(|graded| &graded.grade).filter(|grade| !grade.student.is_empty()) {
        ids.entry(words(&grade.name)).or_default().insert(grade.student.to_lowercase());
    }
    let id_of = |grade: &Grade| match ids.get(&words(&grade.name)) {
        _ if !grade.student.is_empty() => Some(grade.student.to_lowercase()),
        only => only.filter(|ids| ids.len() == 1)?.first().cloned(),
    };
    let (mut places, mut groups) = (BTreeMap::new(), Vec::<Group<'_>>::new());
    for (index, (graded, canvas_id)) in files.iter().zip(canvas_ids(files)).enumerate() {
        let identity = match (canvas_id.or(moodle_folder(&graded.file)), &graded.grade) {
            (Some(uploader), _) => Identity::Uploader(uploader),
            (_, Ok(grade)) if let Some(id) = id_of(grade) => Identity::Id(id),
            (_, Ok(grade)) if !words(&grade.name).is_empty() => Identity::Name(words(&grade.name).join(" ")),
            _ => Identity::File(index),
        };
        let place = *places.entry(identity).or_insert(groups.len());
        groups.resize(groups.len().max(place + 1), (canvas_id, Vec::new()));
        groups[place].1.push(graded);
    }
    groups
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
    fn only_a_class_from_canvas_has_its_ids() {
        for (names, expected) in [
            ("all.zip/van_berg_LATE_15_932_work.zip/b_1_2_c.json, bob_7_text.html (2), mail.txt", "15, 7, -"),
            ("ada_15_932_a.txt, ada_15_932_a.txt (2), ada_15_933_a.txt", "15, 15, 15"),
            ("hw_1_2026_ada.json, hw_1_2026_bob.json", "-, -"),
            ("ada_20261012_1530_hw.json, bob_20261012_1611_hw.json", "-, -"),
            ("bo_2024_10_hw.json, ada.json", "-, -"),
            ("Bo_3_assignsubmission_file/bo_2024_10_hw.json", "-"),
        ] {
            let files: Vec<_> =
                names.split(", ").map(|file| GradedFile { file: file.into(), grade: Err(Text::new("")) }).collect();
            assert_eq!(canvas_ids(&files).iter().map(|id| id.unwrap_or("-")).collect::<Vec<_>>().join(", "), expected);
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
