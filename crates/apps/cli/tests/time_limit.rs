//! The time limit of `quorum node`.

use std::time::Duration;

use assert_cmd::Command;

const SOLUTION: &str = include_str!("../../../../lessons/lab-lock/solution.js");

/// Runs `quorum node` on a lock server for at most `seconds`. Returns the exit code, if it ended by itself, and the output.
fn node(code: &str, args: &[&str], seconds: u64) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("a folder");
    std::fs::write(folder.path().join("lock.js"), code).expect("written");
    let mut command = Command::cargo_bin("quorum").expect("built with the tests");
    command.current_dir(&folder).arg("node").args(args).args(["lock.js", "--contract", "lock"]);
    let output = command.timeout(Duration::from_secs(seconds)).output().expect("it starts");
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

/// The solution, with a loop in each request that stays within a handler's limits.
fn slow_solution() -> String {
    let handler = "request(client, op) {";
    assert!(SOLUTION.contains(handler));
    SOLUTION.replace(handler, &format!("{handler} for (let i = 0; i < 200000; i++) `${{i}}`.repeat(50);"))
}

#[test]
fn slow_code_stops_the_tests_and_an_attack() {
    for (command, expected) in [("test", "the tests didn’t finish"), ("attack", "the attack made no progress")] {
        let (code, printed) = node(&slow_solution(), &[command, "--time-limit", "1"], 60);
        assert_eq!(code, Some(3), "{printed}");
        assert!(printed.contains("TOO SLOW") && printed.contains(expected), "{printed}");
    }
}

#[test]
fn an_attack_continues_while_it_makes_progress() {
    let (_, printed) = node(SOLUTION, &["attack", "--time-limit", "3", "--seeds", "1000000000"], 5);
    assert!(printed.contains("passed   one-client") && !printed.contains("TOO SLOW"), "{printed}");
}

#[test]
fn the_limit_has_to_be_between_a_second_and_a_day() {
    for limit in ["0", "86401", "soon"] {
        assert_eq!(node(SOLUTION, &["test", "--time-limit", limit], 60).0, Some(2));
    }
}
