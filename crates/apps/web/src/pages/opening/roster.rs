//! Finds the roster among the files that are opened for grading.

use std::rc::Rc;

use quorum_gradebook::is_upload;
use quorum_kernel::{Arg, Text};

use super::file_content::{is_hand_in, is_zip};
use crate::{
    files::RosterFile,
    platform::{browser::GivenFile, read_roster},
};

/// Removes the roster from the files and reads it. Outside of the grading page, it has to come with hand-ins.
pub async fn take_roster(files: &mut Vec<GivenFile>, is_grading: bool) -> Result<Option<RosterFile>, Text> {
    if !is_grading && !files.iter().any(|file| is_hand_in(file) || is_zip(file)) {
        return Ok(None);
    }
    match &files.extract_if(.., |file| is_roster(file)).collect::<Vec<_>>()[..] {
        [] => Ok(None),
        [file] => match read_roster(file).await {
            Ok(roster) => Ok(Some((file.path.clone(), Rc::new(roster)))),
            Err(why) => Err(Text::new("grades-unreadable").with("file", file.path.as_str()).with("why", why)),
        },
        several => Err(Text::new("roster-several").with("files", several.iter().map(|it| &*it.path).collect::<Arg>())),
    }
}

/// A file in a folder, or with a name from a course system, could be a student's. So it's never the roster.
fn is_roster(file: &GivenFile) -> bool {
    let is_table = match file.path.to_lowercase().rsplit('.').next() {
        Some("csv" | "tsv" | "xlsx" | "xls" | "ods") => true,
        // Excel's “Unicode Text”.
        Some("txt") => file.text.as_deref().is_ok_and(|text| text.lines().next().is_some_and(|it| it.contains('\t'))),
        _ => false,
    };
    is_table && !file.path.contains('/') && !is_upload(&file.path) && !is_hand_in(file)
}
