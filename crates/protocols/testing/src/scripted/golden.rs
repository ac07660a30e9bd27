//! Golden scripts: each file in a protocol's `testscripts/` holds one scenario and its full transcript.
//!
//! A script consists of blocks separated by blank lines. Each block has comments and commands, `---`, and the commands'
//! output. After an intended change, `UPDATE_GOLDENFILES=1 cargo xtask test --family NAME` regenerates the transcripts.
//!
//! The first command is `cluster`, with [its arguments](super::choice). Regenerating also adds the number to each message
//! that has none, so you can paste any action into a lesson or a recording.

use std::fs;

use quorum_kernel::LabProtocol;

use super::{
    StandardFormat,
    harness::{Format, Harness},
};
use crate::files;

/// Runs a script and returns it with up-to-date transcripts.
fn transcribe<F: Format>(script: &str, defaults: &str) -> String {
    let mut cluster: Option<Harness<F>> = None;
    let mut blocks = Vec::new();
    for block in script.split("\n\n").map(str::trim).filter(|block| !block.is_empty()) {
        let (mut commands, mut output) = (Vec::new(), String::new());
        for line in block.lines().take_while(|line| *line != "---") {
            let mut line = line.to_owned();
            if let Some(args) = line.strip_prefix("cluster") {
                cluster = Some(Harness::with(&format!("{defaults} {args}")));
            } else if !line.starts_with('#') {
                let cluster = cluster.as_mut().expect("a script starts with `cluster`");
                line = cluster.with_number(&line);
                output += &cluster.command(&line).unwrap_or_else(|error| format!("error: {error}\n"));
            }
            commands.push(line);
        }
        blocks.push(format!("{}\n---\n{}", commands.join("\n"), if output.is_empty() { "ok\n" } else { &output }));
    }
    blocks.join("\n")
}

/// Runs a protocol's scripts in `src/<module>/testscripts`, in the [`StandardFormat`].
pub fn check_standard<P: LabProtocol>(module: &str, at_least: usize, defaults: &str) {
    check::<StandardFormat<P>>(&format!("{module}/testscripts"), at_least, defaults);
}

/// Runs all scripts in `src/<folder>`. Fails if there are fewer than `at_least`. Each `cluster` command starts with the
/// arguments in `defaults`.
pub fn check<F: Format>(folder: &str, at_least: usize, defaults: &str) {
    let folder = files::path("src").join(folder);
    let files = fs::read_dir(folder).expect("the script folder exists");
    let mut paths: Vec<_> = files.map(|file| file.expect("the directory entry is readable").path()).collect();
    paths.sort();
    assert!(paths.len() >= at_least, "only {} scripts were found", paths.len());
    let mut differences = Vec::new();
    for path in paths {
        let script = fs::read_to_string(&path).expect("the script is readable");
        // If the script panics, the test's output ends with its name.
        println!("{}", path.display());
        let transcript = transcribe::<F>(&script, defaults);
        if script == transcript {
            continue;
        }
        if files::is_updating("UPDATE_GOLDENFILES") {
            fs::write(&path, transcript).expect("the script is writable");
        } else {
            let line = script.lines().zip(transcript.lines()).position(|(old, new)| old != new);
            let line = line.unwrap_or_else(|| script.lines().count().min(transcript.lines().count()));
            let at = |text: &str| text.lines().nth(line).unwrap_or("(end)").to_owned();
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            differences.push(format!(
                "{name}:{}\n  expected: {}\n  actual:   {}",
                line + 1,
                at(&script),
                at(&transcript)
            ));
        }
    }
    assert!(differences.is_empty(), "transcripts changed:\n{}", differences.join("\n"));
}
