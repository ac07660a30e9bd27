//! Makes every small change of a few kinds to a solution. It relies on the solutions' layout: one statement per line.

use std::collections::BTreeSet;

pub struct Mutant {
    /// The method, and what was changed in it.
    pub name: String,
    pub code: String,
}

/// Saves a field when the handler ends, from the moment at which `late()` names it.
const SAVES_LATE: &str = "
export default class extends Node {
  get store() { return this.memory.late ?? this.disk; }
  late(field) { this.memory.late ??= { [field]: structuredClone(this.disk[field]) }; }
  save() { Object.assign(this.disk, this.memory.late); delete this.memory.late; }
  request(client, op) { super.request(client, op); this.save(); }
  message(from, m) { super.message(from, m); this.save(); }
  timer(name) { super.timer(name); this.save(); }
}";

pub fn mutants(code: &str) -> Vec<Mutant> {
    let lines: Vec<_> = code.lines().collect();
    let (mut mutants, mut method) = (Vec::new(), "");
    for (at, line) in lines.iter().enumerate().filter(|(_, line)| !line.is_empty() && !line.trim().starts_with("//")) {
        if !line.starts_with("    ") {
            method = line.trim().split('(').next().unwrap_or_default();
            continue;
        }
        let with = |new: &str| [&lines[..at], &[new], &lines[at + 1..]].concat().join("\n");
        let mut add = |change: String, code| mutants.push(Mutant { name: format!("{method}: {change}"), code });
        for (old, new) in conditions(line).chain(bounds(line)).chain(limits(line)) {
            add(format!("{old} → {new}"), with(&line.replacen(old, &new, 1)));
        }
        if method == "start" {
            continue;
        }
        if let Some(write) = write(line) {
            add(format!("without {write}"), with(&line.replacen(write, "{}", 1)));
        }
        let takes_apart = line.split_once("} = ").map(|(_, whole)| whole).filter(|whole| !whole.contains('['));
        if let Some(field) =
            write(line).or(takes_apart).filter(|it| it.starts_with("this.disk.")).and_then(|it| fields(it).next())
        {
            let code = with(&format!("this.late(\"{field}\"); {line}"))
                .replace("export default ", "")
                .replace(&format!("this.disk.{field}"), &format!("this.store.{field}"));
            add(format!("{field} is saved last"), code + SAVES_LATE);
        }
    }
    mutants.extend(fields(code).collect::<BTreeSet<_>>().into_iter().map(|field| {
        let code = code.replace("this.memory = { ", "this.memory = { ...this.memory, ");
        let code = code.replace(&format!("this.disk.{field}"), &format!("this.memory.{field}"));
        Mutant { name: format!("{field} is only in memory"), code }
    }));
    mutants
}

/// Replaces each part of a condition with true, and with false.
fn conditions(line: &str) -> impl Iterator<Item = (&str, String)> {
    let joined = line.split_once(" = ").filter(|_| line.contains(" || ")).map(|(_, value)| value.trim_end_matches(';'));
    let parts = inside(line, "if (").or(joined).into_iter().flat_map(|all| all.split(" && "));
    parts.flat_map(|part| part.split(" || ")).flat_map(|part| ["true", "false"].map(|value| (part, value.to_owned())))
}

/// Each comparison gains or loses its equal case.
fn bounds(line: &str) -> impl Iterator<Item = (&str, String)> {
    let swaps = [(" < ", " <= "), (" <= ", " < "), (" > ", " >= "), (" >= ", " > ")];
    let part = inside(line, "if (").or_else(|| inside(line, "while (")).unwrap_or(line.trim());
    swaps.into_iter().filter(move |(old, _)| part.contains(old)).map(move |(old, new)| (part, part.replace(old, new)))
}

/// Replaces a minimum or a maximum with each of its two arguments.
fn limits(line: &str) -> impl Iterator<Item = (&str, String)> {
    ["Math.min(", "Math.max("].into_iter().flat_map(move |function| {
        let both = inside(line, function).unwrap_or_default();
        both.split(", ").filter(|one| !one.is_empty()).map(move |one| (both, one.to_owned()))
    })
}

/// The statement in a line that changes the disk or the memory.
fn write(line: &str) -> Option<&str> {
    let line = line.trim().trim_start_matches("else ");
    let statement = inside(line, "if (").map_or(line, |condition| line[condition.len() + 5..].trim());
    let changes = [" = ", " += ", ".push(", ".splice(", ".shift("].iter().any(|sign| statement.contains(sign));
    (changes && statement.ends_with(';') && !statement.starts_with("const ") && !statement.starts_with("let "))
        .then_some(statement)
}

fn fields(code: &str) -> impl Iterator<Item = &str> {
    code.split("this.disk.").skip(1).filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric()).next())
}

/// The text between an opening, such as `if (`, and its closing parenthesis.
fn inside<'a>(line: &'a str, opening: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(opening)?;
    let mut depth = 1;
    let end = rest.find(|c| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0
    })?;
    Some(&rest[..end])
}
