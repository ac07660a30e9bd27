//! Finds the parts of a handler that only buggy variants run. Like `lib.rs`, this relies on rustfmt's layout.

use std::ops::Range;

use crate::indent;

/// What a variant's declaration can begin with, up to its ID.
const DECLARATIONS: [&str; 3] = ["Mutant::new(\"", "stalling(\"", "targeted(\""];
/// What comes before a flag's name wherever it's set or read.
const FLAG: &str = "bugs.";

/// The flags that other variants set, and the `running` ones don't, possibly more than once. `sources` are the files that declare the variants.
pub fn flags_off<'a>(sources: impl Iterator<Item = &'a str>, running: &[&str]) -> Vec<&'a str> {
    let mut off = Vec::new();
    let mut on = Vec::new();
    let mut known = Vec::new();
    for (id, declaration) in sources.flat_map(declarations) {
        let flags = reads(declaration).map(|(_, name)| name);
        if !running.contains(&id) {
            off.extend(flags);
        } else if declaration.split_once("|config|").is_some_and(|(_, body)| !has_call(body)) {
            on.extend(flags);
            known.push(id);
        }
    }
    // A variant that calls a function can set any flag.
    let knows_all = running.iter().all(|id| known.contains(id));
    off.retain(|flag| knows_all && !on.contains(flag));
    off
}

fn has_call(code: &str) -> bool {
    code.match_indices('(').any(|(at, _)| code[..at].ends_with(char::is_alphanumeric) && !code[..at].ends_with("Some"))
}

/// Each variant's ID, and the rest of its declaration.
fn declarations(source: &str) -> impl Iterator<Item = (&str, &str)> {
    let starts = move || DECLARATIONS.into_iter().flat_map(|start| source.match_indices(start));
    starts().filter_map(move |(at, start)| {
        let end = starts().map(|(next, _)| next).filter(|next| *next > at).min().unwrap_or(source.len());
        let text = &source[at + start.len()..end];
        let (id, rest) = text.split_once('"')?;
        Some((id, rest.split_once(";\n\n").map_or(rest, |(declaration, _)| declaration)))
    })
}

/// Each flag in the text: the bytes of its whole path, such as `self.config.bugs.no_locks`, and its name.
fn reads(text: &str) -> impl Iterator<Item = (Range<usize>, &str)> {
    let is_in_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    text.match_indices(FLAG).map(move |(at, _)| {
        let start = text[..at].trim_end_matches(|letter| is_in_name(letter) || letter == '.').len();
        let name = text[at + FLAG.len()..].split(|letter| !is_in_name(letter)).next().unwrap_or_default();
        (start..at + FLAG.len() + name.len(), name)
    })
}

/// Whether the line reads or sets a flag.
pub fn has_flag(line: &str) -> bool {
    line.contains(FLAG)
}

/// The bytes of each line that don't matter while these flags are off: the flags themselves, and the blocks that need them.
pub fn idle_parts(lines: &[&str], off: &[&str]) -> Vec<Vec<Range<usize>>> {
    let mut open_block = None;
    let of_line = |line: &&str| {
        let text = line.trim();
        let closes = open_block.is_some_and(|depth| indent(line) == depth && text.starts_with('}'));
        if closes {
            open_block = None;
        }
        if open_block.is_none() && condition(text).is_some_and(|condition| is_false(condition, off)) {
            open_block = Some(indent(line));
        }
        if open_block.is_some() || closes && text == "}" {
            return Vec::from_iter(Some(0..line.len()));
        }
        reads(line).filter(|(_, name)| off.contains(name)).map(|(bytes, _)| bytes).collect()
    };
    lines.iter().map(of_line).collect()
}

/// The condition of a line that opens the block of an `if`.
fn condition(line: &str) -> Option<&str> {
    line.strip_prefix("} else ").unwrap_or(line).strip_prefix("if ")?.strip_suffix(" {")
}

/// Whether each alternative of the condition needs a flag that's off. If parentheses make that hard to say, it's a no.
fn is_false(condition: &str, off: &[&str]) -> bool {
    let is_whole = |term: &str| term.matches('(').count() == term.matches(')').count();
    let is_off = |term: &str| reads(term).any(|(bytes, name)| bytes == (0..term.len()) && off.contains(&name));
    condition.split(" || ").all(|all| all.split(" && ").all(is_whole) && all.split(" && ").any(is_off))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flag_is_off_unless_a_running_variant_can_set_it() {
        let source = "[\n    Mutant::new(\"a\", P, |config| config.bugs.one = true),\n    Mutant::new(\"b\", P, |config| {\n        \
                      (config.bugs.one, config.bugs.two) = (true, true);\n    }),\n    Mutant::new(\"c\", P, helper),\n    Mutant::new(\"d\", P, |config| helper(config)),\n];\n\n\
                      fn helper(config: &mut Config) {\n    config.bugs.three = true;\n}";
        let off = |running: &[&str]| flags_off([source].into_iter(), running);
        assert_eq!(off(&[]), ["one", "one", "two"]);
        assert_eq!(off(&["a"]), ["two"]);
        for running in [&["b"][..], &["a", "b"], &["c"], &["d"], &["a", "unknown"]] {
            assert!(off(running).is_empty(), "{running:?}");
        }
    }

    #[test]
    fn a_block_is_idle_if_it_needs_a_flag_that_is_off() {
        let idle = |source: &str| {
            let lines = Vec::from_iter(source.lines());
            let parts = idle_parts(&lines, &["a", "b"]);
            let of_line =
                |(line, parts): (&&str, Vec<_>)| Vec::from_iter(parts.into_iter().map(|it| &line[it])).join(",");
            Vec::from_iter(lines.iter().zip(parts).map(of_line)).join("|")
        };
        assert_eq!(idle("if x && self.bugs.a {\n    if y {\n    }\n}\nz"), "if x && self.bugs.a {|    if y {|    }|}|");
        assert_eq!(idle("if bugs.a || bugs.b {\n    x\n} else {\n    y\n}"), "if bugs.a || bugs.b {|    x|||");
        assert_eq!(idle("if x {\n    y\n} else if bugs.b {\n    z\n}"), "||} else if bugs.b {|    z|}");
        for condition in ["!bugs.a", "x || bugs.a", "bugs.a || bugs.on", "!(x && bugs.a && y)"] {
            assert_eq!(idle(&format!("if {condition} {{\n    x\n}}")), "bugs.a||", "{condition}");
        }
    }
}
