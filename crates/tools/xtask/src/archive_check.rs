//! Tries an archive as its users would: unpacked outside the checkout.

use crate::{project::Project, shell};
use anyhow::{Context, Result, ensure};
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::Path;
use std::process::Command;

/// Hand-ins for a built-in lesson. They're frozen, so every release has to grade them.
const HAND_INS: &str = "tests/compat/releases/546e71d8/hand-ins/raft-election";
/// A lab's solution, which needs the JavaScript interpreter.
const SOLUTION: &str = "lessons/lab-at-most-once/solution.js";

/// Each command's arguments, its exit code, and the files that it has to write. Finding a violation gives the code 1.
const COMMANDS: [(&str, i32, &[&str]); 8] = [
    ("sweep raft --seeds 200", 0, &[]),
    ("sweep rpc --mutant forgets-calls --out swept.json", 1, &["swept.json"]),
    ("explore raft --mutant counts-half --out found.json", 1, &["found.json"]),
    ("lesson grade hand-ins --out grades", 0, &["grades/gradescope/ada.json/results.json"]),
    ("node test solution.js --lesson lab-at-most-once", 0, &[]),
    ("lesson new my-lesson", 0, &["my-lesson/lesson.json"]),
    ("lesson check my-lesson", 0, &[]),
    ("site public --class --lessons my-lesson", 0, &["public/index.html", "public/lessons/my-lesson/lesson.json"]),
];

/// Unpacks the archive with `tar`, and runs the program in its folder `name`. If that fails, the files are kept.
pub fn check(project: &Project, mut tar: Command, archive: &Path, name: &str) -> Result<()> {
    let folder = std::env::temp_dir().join(format!("quorum-archive-{}", std::process::id()));
    fs::create_dir(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    shell::run(tar.current_dir(&folder).args(["-x", "-f"]).arg(archive))?;
    let mut inputs = crate::site::Files::default();
    inputs.copy_into("hand-ins", &project.root.join(HAND_INS))?;
    inputs.copy(&project.root.join(SOLUTION))?;
    inputs.write(&folder)?;
    let program = folder.join(name).join(format!("quorum{EXE_SUFFIX}"));
    for (arguments, code, files) in COMMANDS {
        run(Command::new(&program).args(arguments.split(' ')), &folder, code, files)
            .with_context(|| format!("{} doesn’t work. It’s unpacked in {}", archive.display(), folder.display()))?;
    }
    Ok(fs::remove_dir_all(&folder)?)
}

fn run(command: &mut Command, folder: &Path, code: i32, files: &[&str]) -> Result<()> {
    let status = shell::status(command.current_dir(folder))?;
    let line = shell::command_line(command);
    ensure!(status.code() == Some(code), "`{line}` should exit with {code}, but ended with {status}");
    for file in files {
        ensure!(folder.join(file).is_file(), "`{line}` didn’t write {file}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_exit_code_or_a_missing_file_fails() {
        let root = Project::read().expect("the workspace can be read").root;
        let version = |code, files| run(Command::new("cargo").arg("--version"), &root, code, files);
        assert!(version(0, &[SOLUTION]).is_ok() && root.join(HAND_INS).is_dir());
        assert!(version(1, &[]).is_err());
        assert!(version(0, &["no-such-file"]).is_err());
    }
}
