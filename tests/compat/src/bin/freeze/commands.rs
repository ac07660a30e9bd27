//! Freezes the command line's flags, exit codes and JSON.

use quorum_compat::Check;

use crate::freezer::Freezer;

/// Commands to run, besides those for each protocol and lesson.
const COMMANDS: &[&str] = &[
    "protocols --json",
    "run lessons/what-can-go-wrong --seed 7 --mutant forgets-calls --until 300ms --json",
    "record consensus-compared --seed 7 --until 1s --out OUT/run.json > run.json",
    "sweep rpc --seeds 20 --from 5 --servers 1 --set timeout=50",
    "explore rpc --mutant forgets-calls --threads 2 --out OUT/run.json",
    "explore rpc --depth-first 4 --out OUT/run.json",
    r#"explore rpc --until {"sold":1} --out OUT/run.json"#,
    r#"explore rpc --until {"sold":2} --out OUT/run.json"#,
    "why runs/kafka-faults.json --event 30",
    "without runs/abd-faults.json --event 1",
    "link runs/in-lesson.json --site https://example.org/ --alone",
    "linearizable histories/stale-read.edn --json",
    "linearizable histories/timeout-took-effect.edn --json",
    "linearizable histories/two-holders-events.json --json",
    "consistency histories/stale-read.edn --json --require sequential",
    "serializable histories/write-skew.edn --json",
    "serializable histories/stale-transaction.edn --json",
    "serializable histories/stale-transaction.edn --json --strict",
    "node test lessons/lab-at-most-once/starter.js --lesson lab-at-most-once --step store --time-limit 600 --out OUT/run.json",
    "node check -- python3 -B python/probe.py",
    "node test --lesson lessons/partial-credit --step store --time-limit 600 -- python3 -B python/solution.py",
    "lesson check lessons/packed.json",
    "lesson pack lessons/what-can-go-wrong --for-students",
    "lesson grade hand-ins/problems-remote-calls --out OUT > gradescope/ada.json/results.json",
    "lesson grade hand-ins/partial-credit --lesson lessons/partial-credit --gradescope --out OUT > results.json",
];

const WRITE_SKEW: &str = "\
{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:w :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:w :x 1]]}
";

/// Serializable, but not strictly.
const STALE_TRANSACTION: &str = "\
{:process 0, :type :invoke, :f :txn, :value [[:append :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x []]]}
";

pub fn freeze(freezer: &mut Freezer) {
    for file in ["stale-read.edn", "timeout-took-effect.edn", "two-holders-events.json"] {
        freezer.copy(&format!("tests/histories/{file}"), &format!("histories/{file}"));
    }
    // A learner's project has its own copy of the library, which speaks the line protocol of its release.
    for file in ["quorum.py", "probe.py", "at-most-once/solution.py"] {
        let name = file.trim_start_matches("at-most-once/");
        freezer.copy(&format!("crates/labs/processes/languages/python/{file}"), &format!("python/{name}"));
    }
    freezer.write("histories/write-skew.edn", WRITE_SKEW);
    freezer.write("histories/stale-transaction.edn", STALE_TRANSACTION);
    let variants = ["--mutant", "forgets-vote", "--mutant", "longest-log"];
    freezer.print(&[&["record", "raft", "--until", "1s", "--out", "runs/two-variants.json"], &variants[..]].concat());
    freezer.run("two-variants");
    flags(freezer, "");
    COMMANDS.iter().for_each(|command| freezer.command(command));
}

/// The flags of a command and of all commands below it.
fn flags(freezer: &mut Freezer, command: &str) {
    let help = freezer.print(&command.split_whitespace().chain(["-h"]).collect::<Vec<_>>());
    let section =
        |title| help.lines().skip_while(move |line| *line != title).skip(1).take_while(|line| !line.is_empty());
    let options = section("Options:").map(str::trim).filter(|line| line.starts_with('-'));
    let names = options.flat_map(|line| {
        let aliases = line.split_once("[alias").into_iter().flat_map(|(_, rest)| rest.split([' ', ',', ']']));
        line.split([' ', ',']).take(3).chain(aliases).filter(|word| word.starts_with('-'))
    });
    freezer.checks.push(Check::Flags { command: command.to_owned(), flags: names.map(str::to_owned).collect() });
    for name in section("Commands:").filter_map(|line| line.split_whitespace().next()).filter(|name| *name != "help") {
        flags(freezer, format!("{command} {name}").trim());
    }
}
