//! Which programs of a built site are in parts, and the names of their files.

use std::path::Path;

/// The page's package, and its program for learners.
pub const PAGE: &str = "quorum-web";
/// The folder with each lesson's first screens, next to the compiled programs.
pub const FIRST_SCREENS: &str = "first-screens";

/// Whether a first visit to a lesson waits for this program. The engine for learners' code has C in it, and stays whole.
pub fn is_for_first_visit(program: &str) -> bool {
    program == PAGE || quorum_families::ids().any(|id| program.strip_prefix("engine-") == Some(id))
}

/// The files with a program's parts. Its core is the usual `NAME_bg.wasm`.
pub fn files(program: &str) -> [String; 3] {
    ["home", "lesson", "rest"].map(|part| format!("{program}_{part}.wasm"))
}

/// Whether a folder has the program in parts.
pub fn is_split(program: &str, compiled: &Path) -> bool {
    files(program).iter().all(|file| compiled.join(file).is_file())
}
