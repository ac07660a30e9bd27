//! Finds the function around a line of a handler, for the page and for the chapters.

pub mod flags;

use std::ops::Range;

/// How many spaces a line begins with.
pub fn indent(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

/// The indexes of the lines of the function that contains this one, with its comment. This relies on rustfmt's layout.
pub fn function_around(lines: &[&str], at: usize) -> Range<usize> {
    let begins = |line: &&str| line.split_whitespace().take(2).any(|word| word == "fn") && !line.contains("//");
    let Some(head) = lines.get(..=at).and_then(|before| before.iter().rposition(begins)) else { return 0..0 };
    let is_end = |line: &&str| line.trim() == "}" && indent(line) == indent(lines[head]);
    let end = lines[head..].iter().position(is_end).map_or(lines.len(), |length| head + length + 1);
    let belongs = |line: &&&str| ["///", "#["].iter().any(|start| line.trim_start().starts_with(start));
    head - lines[..head].iter().rev().take_while(belongs).count()..end
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_reaches_from_its_comment_to_its_own_closing_brace() {
        let source = "impl A {\n    fn one() {}\n\n    /// Two.\n    pub(super) fn two() {\n        if a {\n            // fn b\n            send();\n        }\n    }\n}";
        let lines: Vec<_> = source.lines().collect();
        assert_eq!([4, 7, 9].map(|at| function_around(&lines, at)), [3..10, 3..10, 3..10]);
        assert_eq!([0, 11].map(|at| function_around(&lines, at)), [0..0, 0..0]);
    }
}
