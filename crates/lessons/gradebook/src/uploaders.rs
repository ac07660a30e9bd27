//! Finds out from a file's path who has uploaded it, and refuses a classmate's file.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{CompactCollect, Text};

use super::{
    graded_file::GradedFile,
    names::{Name, NameIndex, is_other_script},
    roster::RosterIndex,
};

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
pub(super) fn canvas_ids(files: &[GradedFile]) -> Vec<Option<&str>> {
    let found: Vec<_> = files
        .iter()
        .map(|graded| {
            // Each link in a file after the first has a number: `a.txt (2)`.
            graded.file.split('/').find_map(|name| Some((name.split(" (").next()?, canvas_name(name)?)))
        })
        .collect();
    // A name inside Moodle's folder has no vote. In a class from Canvas, such a folder is the student's own invention.
    let votes =
        || found.iter().zip(files).filter(|(_, it)| moodle_folder(&it.file).is_none()).flat_map(|(found, _)| found);
    let (mut students, mut uploads) = (BTreeMap::new(), BTreeMap::new());
    let agree = votes().all(|(name, [student, id, upload])| {
        *students.entry(id).or_insert(student) == student
            && (upload.is_empty() || *uploads.entry(upload).or_insert(name) == name)
    });
    let is_canvas = agree && 2 * votes().count() > files.len();
    found.iter().map(|found| found.filter(|_| is_canvas).map(|(_, [_, id, _])| id)).collect()
}

/// Moodle puts a student's files into a folder such as `Ada Lovelace_1815_assignsubmission_file`.
pub(super) fn moodle_folder(file: &str) -> Option<&str> {
    file.split('/').find_map(|name| Some(name.split_once("_assignsubmission_")?.0))
}

/// Whether a path is one that Canvas or Moodle gives to a student's upload.
pub fn is_upload(path: &str) -> bool {
    moodle_folder(path).is_some() || path.split('/').any(|name| canvas_name(name).is_some())
}

/// The uploader's name in a path. `canvas_id` is the file's entry in [`canvas_ids`].
pub(super) fn uploader_name<'a>(file: &'a str, canvas_id: Option<&str>) -> Option<&'a str> {
    match canvas_id {
        Some(_) => file.split('/').find_map(canvas_name).map(|[name, ..]| name),
        None => moodle_folder(file).map(|folder| folder.rsplit_once('_').map_or(folder, |(name, _)| name)),
    }
}

/// The index of each file that isn't its uploader's, with the reason. `None` if that's true of all files from several
/// uploaders, because the paths then name groups, or the grading is anonymous.
pub(super) fn refusals(files: &[GradedFile], roster: Option<&RosterIndex<'_>>) -> Option<Vec<(usize, Text)>> {
    let canvas_ids = canvas_ids(files);
    let name_at = |index: usize| uploader_name(&files[index].file, canvas_ids[index]);
    let names: BTreeSet<_> = (0..files.len()).filter_map(name_at).compact_collect();
    let uploaders = NameIndex::new(&mut names.into_iter());
    let (mut refused, mut suspects, mut has_own) = (Vec::new(), BTreeSet::new(), false);
    for (index, graded) in files.iter().enumerate() {
        let (Some(uploader), Ok(grade)) = (name_at(index), &graded.grade) else { continue };
        let member = roster.and_then(|it| Some((it, it.uploader(canvas_ids[index], uploader, &grade.student)?)));
        let (uploader, class) = member.map_or((uploader, &uploaders), |(it, at)| (&it.members[at].name, &it.names));
        let typed = Name::new(&grade.name);
        let is_own = class.allows(&typed, &Name::new(uploader))
            || member.is_some_and(|(roster, at)| {
                let has_id = |id: &str| roster.with_id(id) == [at];
                let is_translated = is_other_script(&grade.name, uploader) && class.find(&typed).is_empty();
                has_id(&grade.name) || (is_translated || graded.is_assigned()) && has_id(&grade.student)
            });
        has_own |= is_own;
        if !is_own {
            let why = Text::new("grades-other-uploader").with("name", grade.name.as_str()).with("uploader", uploader);
            refused.push((index, why.with("points", graded.score())));
            suspects.insert(canvas_ids[index].or(moodle_folder(&graded.file)));
        }
    }
    (has_own || suspects.len() < 2).then_some(refused)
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
            ("ada_1_7_a.json, bo_2_8_a.json, cy_3_9_a.zip/Ada_1_assignsubmission_file/a.json", "1, 2, 3"),
            ("bo_2024_10_hw.json, ada.json", "-, -"),
            ("Bo_3_assignsubmission_file/bo_2024_10_hw.json", "-"),
        ] {
            let files: Vec<_> =
                names.split(", ").map(|file| GradedFile { file: file.into(), grade: Err(Text::new("")) }).collect();
            assert_eq!(canvas_ids(&files).iter().map(|id| id.unwrap_or("-")).collect::<Vec<_>>().join(", "), expected);
        }
    }
}
