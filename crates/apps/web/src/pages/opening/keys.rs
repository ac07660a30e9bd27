//! Finds the keys of assignments among the files that are opened.

use quorum_gradebook::is_upload;
use quorum_kernel::Text;
use quorum_lesson::Lesson;

use crate::{
    files::{LessonFiles, read_key},
    platform::browser::GivenFile,
};

/// Removes the keys from the files, and reads them. A key only grades the hand-ins that name its digest, so one from a
/// student can't replace the instructor's.
pub fn take_keys(files: &mut Vec<GivenFile>) -> Result<Vec<LessonFiles>, Text> {
    let read = |file: GivenFile| {
        let refused = |why: Text| Text::new("file-refused").with("file", file.path.as_str()).with("why", why);
        file.text.clone().and_then(read_key).map_err(refused)
    };
    files.extract_if(.., |file| is_key(file)).map(read).collect()
}

fn is_key(file: &GivenFile) -> bool {
    let has_key =
        |text: &String| text.contains("\"published\"") && Lesson::parse_outline(text).is_ok_and(|it| it.is_key());
    !file.path.contains('/') && !is_upload(&file.path) && file.text.as_ref().is_ok_and(has_key)
}
