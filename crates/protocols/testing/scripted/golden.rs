//! Golden scripts: each file in a protocol's `testscripts/` holds one scenario and its full transcript.
//!
//! A script consists of blocks separated by blank lines. Each block has comments and commands, `---`, and the commands'
//! output. After an intended change, `UPDATE_GOLDENFILES=1 cargo xtask test --family NAME` regenerates the transcripts.

use std::fs;

use super::harness::{Harness, Result, Tested};
use quorum_testing::files;

/// Builds a cluster from the arguments of the `cluster` command.
type Cluster<P> = fn(args: &str) -> Result<Harness<P>>;

/// Runs a script and returns it with up-to-date transcripts.
fn transcribe<P: Tested>(script: &str, cluster: Cluster<P>) -> String {
    let mut lab = None;
    let mut blocks = Vec::new();
    for block in script.split("\n\n").map(str::trim).filter(|block| !block.is_empty()) {
        let commands: Vec<_> = block.lines().take_while(|line| *line != "---").collect();
        let mut output = String::new();
        for line in commands.iter().filter(|line| !line.starts_with('#')) {
            let outcome = match (line.strip_prefix("cluster"), &mut lab) {
                (Some(args), _) => cluster(args).map(|new| {
                    lab = Some(new);
                    String::new()
                }),
                (None, Some(lab)) => lab.command(line),
                (None, None) => Err("a script must start with `cluster`".into()),
            };
            output += &outcome.unwrap_or_else(|error| format!("error: {error}\n"));
        }
        blocks.push(format!("{}\n---\n{}", commands.join("\n"), if output.is_empty() { "ok\n" } else { &output }));
    }
    blocks.join("\n")
}

/// Runs all scripts in `src/<folder>`. Fails if there are fewer than `at_least`.
pub fn check<P: Tested>(folder: &str, at_least: usize, cluster: Cluster<P>) {
    let folder = files::path("src").join(folder);
    let files = fs::read_dir(folder).expect("the script folder exists");
    let mut paths: Vec<_> = files.map(|file| file.expect("the directory entry is readable").path()).collect();
    paths.sort();
    assert!(paths.len() >= at_least, "only {} scripts were found", paths.len());
    let mut differences = Vec::new();
    for path in paths {
        let script = fs::read_to_string(&path).expect("the script is readable");
        let transcript = transcribe::<P>(&script, cluster);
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
