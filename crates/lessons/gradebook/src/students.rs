//! Finds out which files belong to one student, and which of them counts.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{Arg, CompactCollect, Text};
use quorum_lesson::Grade;

use super::{
    graded_file::GradedFile,
    names::words,
    roster::plain_id,
    uploaders::{canvas_ids, moodle_folder},
};
use quorum_text::say;

/// How many of a student's other files a note names.
const NAMED_MAX: usize = 5;

/// One student's result, or a file that can't be traced to a student.
pub struct Student<'a> {
    /// The file that counts: the last one of an assignment, and otherwise the one with the most points.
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

/// One entry per student. Its notes are only those that depend on other files.
pub(super) fn students<'a>(files: &'a [GradedFile]) -> Vec<Student<'a>> {
    let groups = groups(files);
    let best = |files: &[&'a GradedFile]| *files.iter().max_by_key(|graded| graded.rank()).expect("it has a file");
    let grades = || groups.iter().flat_map(|(_, files)| &best(files).grade);
    let names = count(grades().map(|grade| words(&grade.name)));
    let ids = count(grades().map(|grade| plain_id(&grade.student)));
    let code = count(grades().flat_map(|grade| &grade.code));
    let runs = count(grades().flat_map(|grade| &grade.long_runs));
    let student = |(canvas_id, files): &Group<'a>| {
        let best = best(files);
        let mut notes = about_others(best, files);
        if let Ok(grade) = &best.grade {
            notes.extend((names[&words(&grade.name)] > 1).then(|| Text::new("grades-same-name")));
            if !grade.student.is_empty() && ids[&plain_id(&grade.student)] > 1 {
                notes.push(Text::new("grades-same-id").with("id", grade.student.as_str()));
            }
            for shared in grade.code.iter().filter(|own| code[own] > 1) {
                notes.push(Text::new("grades-same-code").with("step", shared.0.as_str()).with("n", code[&shared]));
            }
            for shared in grade.long_runs.iter().filter(|own| runs[own] > 1) {
                notes.push(Text::new("grades-same-run").with("step", shared.0.as_str()).with("n", runs[&shared]));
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
    let id = if best.is_assigned() { "grades-earlier-files" } else { "grades-other-files" };
    let mut notes = Vec::from_iter((files.len() > 1).then(|| Text::new(id).with("files", paths)));
    for other in others() {
        let Err(why) = &other.grade else { continue };
        notes.push(Text::new("grades-unreadable").with("file", other.file.as_str()).with("why", why.clone()));
    }
    let names: BTreeMap<_, _> =
        files.iter().flat_map(|graded| &graded.grade).map(|it| (words(&it.name), &*it.name)).compact_collect();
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
        _ if grade.handed_in_ms.is_some() => Some(plain_id(&grade.student)),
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
