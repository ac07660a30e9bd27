//! Makes sure that each file is its own student's. In an assignment, the ID decides which positions it's graded in.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::Text;

use super::{
    graded_file::GradedFile,
    roster::{Roster, RosterIndex, plain_id},
    uploaders::{canvas_ids, moodle_folder, refusals, uploader_name},
};

/// Takes the grade from each file that has another name in it than that of its uploader in Canvas or Moodle, or an ID that
/// isn't its student's.
pub fn refuse_classmates_files(files: &mut [GradedFile], roster: Option<&Roster>) {
    let roster = roster.map(RosterIndex::new);
    let by_name = refusals(files, roster.as_ref());
    let knows_uploaders = by_name.is_some();
    for (index, why) in by_name.unwrap_or_default() {
        files[index].grade = Err(why);
    }
    let by_id = roster.map_or_else(|| shared_ids(files), |roster| other_ids(files, &roster, knows_uploaders));
    for (index, why) in by_id {
        let GradedFile { grade: Ok(grade), .. } = &files[index] else { continue };
        files[index].grade = Err(why.with("id", grade.student.as_str()).with("points", files[index].score()));
    }
}

/// The index and the ID of each file whose ID has picked its tasks.
fn ids(files: &[GradedFile]) -> impl Iterator<Item = (usize, &str)> {
    let grades = files.iter().enumerate().filter_map(|(index, graded)| Some((index, graded.grade.as_ref().ok()?)));
    grades.filter(|(_, grade)| grade.is_by_id).map(|(index, grade)| (index, grade.student.as_str()))
}

/// The files whose ID isn't in the roster, or belongs to somebody else than their uploader.
fn other_ids(files: &[GradedFile], roster: &RosterIndex<'_>, knows_uploaders: bool) -> Vec<(usize, Text)> {
    let canvas_ids = canvas_ids(files);
    let refusal = |(index, id): (usize, &str)| {
        let name = uploader_name(&files[index].file, canvas_ids[index]).filter(|_| knows_uploaders);
        let (owners, uploader) = (roster.with_id(id), name.and_then(|it| roster.uploader(canvas_ids[index], it, id)));
        match uploader {
            _ if owners.is_empty() => Some((index, Text::new("grades-unknown-id"))),
            Some(member) if !owners.contains(&member) => {
                Some((index, Text::new("grades-other-id").with("uploader", roster.members[member].name.as_str())))
            }
            _ => None,
        }
    };
    ids(files).filter_map(refusal).collect()
}

/// The files whose ID several uploaders have used. Only a roster could say whose it is.
fn shared_ids(files: &[GradedFile]) -> Vec<(usize, Text)> {
    let (canvas_ids, mut uploaders) = (canvas_ids(files), BTreeMap::<_, BTreeSet<_>>::new());
    for (index, id) in ids(files) {
        uploaders.entry(plain_id(id)).or_default().extend(canvas_ids[index].or(moodle_folder(&files[index].file)));
    }
    let shared = ids(files).filter(|(_, id)| uploaders[&plain_id(id)].len() > 1);
    shared.map(|(index, _)| (index, Text::new("grades-shared-id"))).collect()
}
