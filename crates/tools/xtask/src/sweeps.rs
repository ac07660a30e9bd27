//! The long sweeps of `cargo xtask test --release`: all protocols and the labs' solutions, with the optimized command line.

use crate::project::Project;
use crate::shell;
use anyhow::{Context, Result, bail};
use serde_json::Value;
use std::path::PathBuf;

/// How many seeds of each correct protocol have to be free of violations. Each lab's solution gets a tenth as many.
/// The nightly workflow runs far more, in shards.
const SEEDS: u64 = 6_000;
/// The labs' solutions: the lesson, the step and the file. `tests/labs/right` has others, named after their steps.
const LAB_SOLUTIONS: [[&str; 3]; 7] = [
    ["lab-raft", "log", "solution.js"],
    ["lab-paxos", "paxos", "solution.js"],
    ["lab-raft", "election", "election.js"],
    ["lab-lock", "lock", "solution.js"],
    ["lab-map-reduce", "coordinator", "solution.js"],
    ["lab-checkout", "outbox", "solution.js"],
    ["lab-at-most-once", "store", "solution.js"],
];

/// The servers of the repair tasks are other designs for these labs' first steps.
const REPAIRED: [&str; 4] = ["at-most-once", "lock", "map-reduce", "paxos"];

/// `QUORUM_SEEDS` replaces the usual number.
pub fn seeds() -> Result<u64> {
    let Ok(text) = std::env::var("QUORUM_SEEDS") else { return Ok(SEEDS) };
    let seeds = text.parse().ok().filter(|seeds| *seeds >= 3);
    seeds.with_context(|| format!("QUORUM_SEEDS is `{text}`. Set it to a whole number of at least 3, such as 30000"))
}

/// Builds the command line as `cargo install` does, and returns its path.
fn command_line(project: &Project) -> Result<PathBuf> {
    shell::run(&mut project.cargo(&["build", "--release", "--package", "quorum-cli"]))?;
    Ok(project.target.join("release").join("quorum").with_extension(std::env::consts::EXE_EXTENSION))
}

/// Sweeps each correct protocol, and then attacks the labs' solutions. The quick tier sweeps the buggy variants.
pub fn sweeps(project: &Project) -> Result<()> {
    let (seeds, lab_seeds) = seeds().map(|seeds| (seeds.to_string(), seeds.div_ceil(10).to_string()))?;
    let quorum = command_line(project)?;
    let protocols = shell::stdout(project.command(&quorum).args(["protocols", "--json"]));
    let protocols = parse_protocols(&protocols.context("`quorum protocols --json` fails")?)?;
    let mut broken = Vec::new();
    for protocol in &protocols {
        if !shell::status(project.command(&quorum).args(["sweep", protocol, "--seeds", &seeds]))?.success() {
            broken.push(protocol.as_str());
        }
    }
    if !broken.is_empty() {
        bail!("these protocols have a violation: {}", broken.join(", "));
    }
    println!("no violation in {} protocols ({seeds} seeds each)", protocols.len());
    shell::side_by_side(&lab_solutions(project)?, |[lab, step, file]| {
        let mut attack = project.command(&quorum);
        shell::run(attack.args(["node", "attack", "--seeds", &lab_seeds, "--step", step, "--lesson", lab, file]))
    })
}

/// Every solution of a lab: the lesson's folder, the step and the file. The paths start at the root.
pub fn lab_solutions(project: &Project) -> Result<Vec<[String; 3]>> {
    const OTHERS: &str = "tests/labs/right";
    let mut solutions = Vec::new();
    for [lab, step, file] in LAB_SOLUTIONS {
        let mut files = vec![format!("lessons/{lab}/{file}")];
        for other in std::fs::read_dir(project.root.join(OTHERS))? {
            let name = other?.file_name().to_string_lossy().into_owned();
            files.extend(name.starts_with(step).then(|| format!("{OTHERS}/{name}")));
        }
        if let Some(name) = lab.strip_prefix("lab-").filter(|name| REPAIRED.contains(name)) {
            for server in std::fs::read_dir(project.root.join(format!("lessons/repair-{name}")))? {
                let file = format!("lessons/repair-{name}/{}", server?.file_name().display());
                files.extend(file.ends_with(".js").then_some(file));
            }
        }
        solutions.extend(files.into_iter().map(|file| [format!("lessons/{lab}"), step.to_owned(), file]));
    }
    Ok(solutions)
}

fn parse_protocols(json: &str) -> Result<Vec<String>> {
    let protocols: Value = serde_json::from_str(json).context("`quorum protocols --json` does not print JSON")?;
    let protocols = protocols.as_array().context("`quorum protocols --json` does not print an array")?;
    let protocols: Option<Vec<_>> =
        protocols.iter().map(|protocol| protocol["id"].as_str().map(str::to_owned)).collect();
    let protocols = protocols.context("`quorum protocols --json` lacks `id`")?;
    if protocols.is_empty() {
        bail!("`quorum protocols --json` lists nothing");
    }
    Ok(protocols)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn protocols_are_read() {
        let json = r#"[{"id":"raft","title":"Raft","properties":[]},{"id":"zab"}]"#;
        assert_eq!(parse_protocols(json).expect("the JSON has the expected format"), ["raft", "zab"]);
    }

    #[test]
    fn every_solution_of_a_lab_is_listed() {
        let project = Project::read().expect("the workspace can be read");
        let solutions = lab_solutions(&project).expect("their folder can be read");
        let others = std::fs::read_dir(project.root.join("tests/labs/right")).expect("it was just read").count();
        assert_eq!(solutions.len(), LAB_SOLUTIONS.len() + others + 2 * REPAIRED.len());
        assert!(solutions.iter().all(|[.., file]| project.root.join(file).is_file()), "{solutions:?}");
    }

    #[test]
    fn output_that_would_check_nothing_is_rejected() {
        for json in ["", "{}", "[]", r#"[{"title":"Raft"}]"#, r#"[{"id":1}]"#] {
            assert!(parse_protocols(json).is_err(), "{json}");
        }
    }
}
