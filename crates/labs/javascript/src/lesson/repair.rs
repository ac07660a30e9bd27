//! Checks repair tasks, and measures how much of a server a learner has changed.

use std::collections::BTreeSet;

use quorum_kernel::{Text, text};
use quorum_lesson::{Lesson, PlantedBug, Repair};

use super::{check_wrong, explain, file};
use crate::{Assignment, Judge, server::Tokens};

/// A longer line counts as several, so that a whole server can't pass for one line.
const LINE_BYTES_MAX: usize = 120;

/// Checks that each file passes the tests, and that each bug fails its test and can be fixed within the limit.
/// An error has the bug's index.
pub fn check(lesson: &Lesson, assignment: &Assignment, repair: &Repair) -> Result<(), (usize, Text)> {
    let mut tested = BTreeSet::new();
    let mut check_bug = |bug: &PlantedBug| {
        let (right, wrong) = (file(lesson, "file", bug.file.as_ref())?, bug.code(lesson).unwrap_or_default());
        if right.matches(&bug.replace).count() != 1 {
            return Err(text!("repair-check-once"));
        }
        check_changes(repair, &wrong, &right).map_err(|_| text!("repair-check-lines"))?;
        if tested.insert(bug.file.clone())
            && let Some(failure) = Judge::tests(assignment, &right)?.finish().failure
        {
            return Err(text!("repair-check-file", why = explain(failure)));
        }
        check_wrong(assignment, &wrong, &bug.fails)
    };
    repair.bugs.iter().enumerate().try_for_each(|(index, bug)| check_bug(bug).map_err(|why| (index, why)))
}

/// Compares a learner's code with the server that they were given. Comments, spaces and empty lines don't count.
///
/// # Errors
/// If more lines were added, removed or changed than the task allows.
pub fn check_changes(repair: &Repair, given: &str, code: &str) -> Result<(), Text> {
    let (changed, max) = (edit_distance(&lines(given), &lines(code)), usize::from(repair.lines));
    if changed > max { Err(text!("repair-too-many-lines", changed, max)) } else { Ok(()) }
}

/// The tokens of each line. A semicolon also ends a line, except in the head of a `for` loop.
fn lines(code: &str) -> Vec<Vec<u8>> {
    let (tokens, mut text, mut head) = (Tokens::new(code), String::new(), None);
    for (index, token) in tokens.all.iter().enumerate() {
        let before = tokens.before(index);
        if before.is("for") {
            head = Some(*token);
        }
        let is_in_head = head.is_some_and(|head| index <= head.partner && before.depth == head.depth + 1);
        if token.line != before.line || before.is(";") && !is_in_head && !token.is("}") {
            text.push('\n');
        }
        text += token.text;
    }
    text.lines().flat_map(|line| line.as_bytes().chunks(LINE_BYTES_MAX)).map(Vec::from).collect()
}

fn edit_distance(old: &[Vec<u8>], new: &[Vec<u8>]) -> usize {
    let mut row = Vec::from_iter(0..=old.len());
    for line in new {
        let mut diagonal = row[0];
        row[0] += 1;
        for (index, other) in old.iter().enumerate() {
            let replaced = diagonal + usize::from(line != other);
            diagonal = row[index + 1];
            row[index + 1] = replaced.min(diagonal + 1).min(row[index] + 1);
        }
    }
    row[old.len()]
}
