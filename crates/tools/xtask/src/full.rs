//! The slow checks of `cargo xtask test --full`: long sweeps of all protocols and buggy variants, and a build with
//! trunk.

use crate::project::Project;
use crate::{shell, tools};
use anyhow::{Context, Result, bail};
use serde_json::Value;

/// How many seeds of each correct protocol have to be free of violations.
const SEEDS: &str = "300000";
/// How many seeds each lab's solution has to survive.
const LAB_SEEDS: &str = "100000";
/// The labs' solutions: the lesson, the step and the file. `tests/labs/right` has others, named after their steps.
const LAB_SOLUTIONS: [[&str; 3]; 5] = [
    ["lab-raft", "log", "solution.js"],
    ["lab-paxos", "paxos", "solution.js"],
    ["lab-raft", "election", "election.js"],
    ["lab-lock", "lock", "solution.js"],
    ["lab-at-most-once", "store", "solution.js"],
];
/// Within how many seeds a buggy variant has to be caught.
const VARIANT_SEEDS: &str = "2000";
/// The exit code of `quorum sweep` if it found a violation. 2 would mean wrong usage.
const VIOLATION: i32 = 1;

/// A protocol and its buggy variants, as listed by `quorum protocols --json`.
#[derive(Debug, PartialEq)]
struct ProtocolInfo {
    id: String,
    mutants: Vec<String>,
}

/// Builds the site with trunk, to check that `trunk serve` still works.
pub fn trunk(project: &Project) -> Result<()> {
    tools::trunk(project)?;
    let mut command = project.command("trunk");
    // Trunk rejects `NO_COLOR=1`, which many terminals set.
    command.env("TRUNK_SKIP_VERSION_CHECK", "true").env_remove("NO_COLOR");
    command.args(["build", "--offline", "--dist"]).arg(project.target.join("trunk"));
    shell::run(&mut command)
}

/// Sweeps each correct protocol and each buggy variant. Fails if a protocol has a violation, or if a variant isn't
/// caught. Then attacks the labs' solutions.
pub fn sweeps(project: &Project) -> Result<()> {
    shell::run(&mut project.cargo(&["build", "--profile", "fast", "--package", "quorum-cli"]))?;
    let quorum = project.target.join("fast").join("quorum").with_extension(std::env::consts::EXE_EXTENSION);
    let protocols = shell::stdout(project.command(&quorum).args(["protocols", "--json"]));
    let protocols = parse_protocols(&protocols.context("`quorum protocols --json` fails")?)?;
    let mut problems = Vec::new();
    for protocol in &protocols {
        let sweep = ["sweep", &protocol.id, "--seeds", SEEDS];
        if !shell::status(project.command(&quorum).args(sweep))?.success() {
            problems.push(format!("{} has a violation", protocol.id));
        }
        for mutant in &protocol.mutants {
            let sweep = ["sweep", &protocol.id, "--seeds", VARIANT_SEEDS, "--mutant", mutant];
            let status = shell::status(project.command(&quorum).args(sweep))?;
            if status.code() != Some(VIOLATION) {
                problems.push(format!("{}’s variant {mutant} isn’t caught ({status})", protocol.id));
            }
        }
    }
    if !problems.is_empty() {
        bail!("{}", problems.join("; "));
    }
    let mutants: usize = protocols.iter().map(|protocol| protocol.mutants.len()).sum();
    println!("no violation in {} protocols ({SEEDS} seeds each), and all {mutants} variants caught", protocols.len());
    shell::side_by_side(&LAB_SOLUTIONS, |[lab, step, file]| {
        let folder = project.root.join("lessons").join(lab);
        let mut files = vec![folder.join(file)];
        for other in std::fs::read_dir(project.root.join("tests/labs/right"))? {
            let other = other?;
            files.extend(other.file_name().to_string_lossy().starts_with(step).then(|| other.path()));
        }
        files.iter().try_for_each(|file| {
            let mut attack = project.command(&quorum);
            attack.args(["node", "attack", "--seeds", LAB_SEEDS, "--step", step, "--lesson"]);
            shell::run(attack.arg(&folder).arg(file))
        })
    })
}

fn parse_protocols(json: &str) -> Result<Vec<ProtocolInfo>> {
    let protocols: Value = serde_json::from_str(json).context("`quorum protocols --json` does not print JSON")?;
    let protocols = protocols.as_array().context("`quorum protocols --json` does not print an array")?;
    // A variant is either an ID or an object with an `id`.
    let id = |value: &Value| value.as_str().or_else(|| value["id"].as_str()).map(str::to_string);
    let read = |protocol: &Value| {
        let mutants = protocol["mutants"].as_array()?.iter().map(id).collect::<Option<_>>()?;
        Some(ProtocolInfo { id: id(protocol)?, mutants })
    };
    let protocols: Option<Vec<_>> = protocols.iter().map(read).collect();
    let protocols = protocols.context("`quorum protocols --json` lacks `id` or `mutants`")?;
    if protocols.is_empty() {
        bail!("`quorum protocols --json` lists nothing");
    }
    Ok(protocols)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn protocols_and_mutants_are_read() {
        let json = r#"[{"id":"raft","title":"Raft","properties":[],"mutants":["forgets-vote",{"id":"early-send"}]}]"#;
        let expected = ProtocolInfo { id: "raft".into(), mutants: vec!["forgets-vote".into(), "early-send".into()] };
        assert_eq!(parse_protocols(json).expect("the JSON has the expected format"), [expected]);
    }

    #[test]
    fn output_that_would_check_nothing_is_rejected() {
        for json in ["", "{}", "[]", r#"[{"id":"raft"}]"#, r#"[{"mutants":[]}]"#, r#"[{"id":"raft","mutants":[1]}]"#] {
            assert!(parse_protocols(json).is_err(), "{json}");
        }
    }
}
