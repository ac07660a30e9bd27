//! The files of the package whose tests are running.

use std::{env, fs, path::PathBuf};

/// A path in the package.
pub fn path(relative: &str) -> PathBuf {
    PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo runs the tests")).join(relative)
}

/// Whether the environment variable asks to write golden files instead of comparing them.
pub fn is_updating(variable: &str) -> bool {
    env::var_os(variable).is_some_and(|value| value == "1")
}

/// Checks that a file has this content. If `variable` is 1, writes it instead.
#[track_caller]
pub fn check_golden(relative: &str, content: &str, variable: &str) {
    let file = path(relative);
    if is_updating(variable) {
        return fs::write(&file, content).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    }
    let committed = fs::read_to_string(&file).unwrap_or_default();
    let hint = format!("{relative} differs. If that's intended, run the test with {variable}=1");
    for (line, committed) in content.lines().zip(committed.lines()) {
        assert_eq!(line, committed, "{hint}");
    }
    assert_eq!(content.lines().count(), committed.lines().count(), "{hint}");
}
