//! Which programs of a built site are in parts, and the names of their files.

/// The programs that a first visit waits for.
pub const PROGRAMS: [&str; 2] = ["quorum-web", "engine-raft"];

/// The files with a program's parts. Its core is the usual `NAME_bg.wasm`.
pub fn files(program: &str) -> [String; 3] {
    ["home", "lesson", "rest"].map(|part| format!("{program}_{part}.wasm"))
}
