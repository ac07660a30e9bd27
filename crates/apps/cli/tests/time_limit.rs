//! The time limit of `quorum node`.

use std::{
    io::{BufRead, BufReader},
    process::{Command, Stdio},
    thread,
    time::Duration,
};

use crate::folder::Folder;

const SOLUTION: &str = include_str!("../../../../lessons/lab-lock/solution.js");

/// `quorum node` for a lock server, and the folder that it runs in.
fn command(code: &str, args: &[&str]) -> (Command, Folder) {
    let folder = Folder::empty();
    folder.write("lock.js", code);
    (crate::command(&folder.0, [&["node"], args, &["lock.js", "--contract", "lock"]].concat()), folder)
}

/// Runs `quorum node` to its end. Returns the exit code and the output.
fn node(code: &str, args: &[&str], exit: i32) -> String {
    let (command, _folder) = command(code, args);
    crate::printed(command, exit)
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
        crate::assert_says(&node(&slow_solution(), &[command, "--time-limit", "1"], 3), &["TOO SLOW", expected]);
    }
}

/// Whether an endless attack passes the first test, and is still running when this time limit has passed after that.
fn attack_outlasts(seconds: u64) -> bool {
    let args = ["attack", "--time-limit", &seconds.to_string(), "--seeds", "1000000000"];
    let (mut command, _folder) = command(SOLUTION, &args);
    let mut attack = command.stdout(Stdio::piped()).spawn().expect("it starts");
    let mut lines = BufReader::new(attack.stdout.take().expect("it's piped")).lines().map_while(Result::ok);
    let outlasts = lines.any(|line| line.starts_with("passed   one-client")) && {
        thread::sleep(Duration::from_secs(seconds + 1));
        attack.try_wait().expect("it has started").is_none()
    };
    let _ended = (attack.kill(), attack.wait());
    outlasts
}

/// On a busy machine, one seed can take longer than a short limit. A limit for the whole attack would end all of these.
#[test]
fn an_attack_continues_while_it_makes_progress() {
    assert!([2, 10, 60].into_iter().any(attack_outlasts));
}

#[test]
fn the_limit_has_to_be_between_a_second_and_a_day() {
    for limit in ["0", "86401", "soon"] {
        node(SOLUTION, &["test", "--time-limit", limit], 2);
    }
}
