//! A long chapter has every rule in its pseudocode, and for each safety rule a run that fails without it.

use regex::Regex;
use serde_json::Value;

use super::{check_each, ensure, figure::Script, read};

/// The protocols of the six main systems.
pub const CHAPTERS: [&str; 9] =
    ["paxos", "multi-paxos", "raft", "raft-complete", "zab", "two-phase-commit", "redis-lock", "redlock", "hash-ring"];

/// In two columns, that fills a laptop's screen.
const PSEUDOCODE_LINES_MAX: usize = 80;
const PSEUDOCODE_COLUMNS_MAX: usize = 52;

/// The IDs of the rules on a protocol's sheet.
pub fn rules(protocol: &str) -> Result<Vec<String>, String> {
    let figures: Value = serde_json::from_str(&read(protocol, "figure.json")?).map_err(|why| why.to_string())?;
    serde_json::from_value(figures["rules"].clone()).map_err(|why| why.to_string())
}

fn section<'a>(text: &'a str, heading: &str) -> Result<&'a str, String> {
    text.split("\n## ").find(|section| section.starts_with(heading)).ok_or(format!("there's no section “{heading}”"))
}

fn check_each_long(check: impl Fn(&str) -> Result<(), String>) {
    check_each(|protocol| if CHAPTERS.contains(&protocol) { check(protocol) } else { Ok(()) });
}

#[test]
fn the_pseudocode_has_every_rule_and_fits_on_one_screen() {
    check_each_long(|protocol| {
        let mut rules = rules(protocol)?;
        rules.sort_unstable();
        for file in ["en.md", "zh.md"] {
            let text = read(protocol, file)?;
            let block = text.split("```pseudocode ").nth(1).ok_or(format!("{file} has no pseudocode"))?;
            let lines: Vec<&str> = block.lines().skip(1).take_while(|line| *line != "```").collect();
            let tags = lines.iter().filter_map(|line| line.strip_prefix('[')?.strip_suffix(']'));
            let mut named: Vec<&str> = tags.flat_map(str::split_whitespace).collect();
            named.sort_unstable();
            named.dedup();
            ensure(named == rules, format!("{file}: the pseudocode names {named:?}, and the rules are {rules:?}"))?;
            let count = lines.iter().filter(|line| !line.is_empty()).count();
            ensure(count <= PSEUDOCODE_LINES_MAX, format!("{file}: the pseudocode has {count} lines"))?;
            let columns = |line: &str| line.chars().map(|letter| if letter >= '⺀' { 2 } else { 1 }).sum::<usize>();
            let wide: Vec<_> = lines.iter().filter(|line| columns(line) > PSEUDOCODE_COLUMNS_MAX).collect();
            ensure(
                wide.is_empty(),
                format!("{file}: these have more than {PSEUDOCODE_COLUMNS_MAX} columns: {wide:?}"),
            )?;
        }
        Ok(())
    });
}

#[test]
fn each_rule_says_what_it_protects_and_a_safety_rule_leads_to_a_run_that_breaks() {
    let row = r"(?m)^\| \[[^\]]+\]\(#rule-([a-z0-9-]+)\) \| (safety|progress|both) \|(?:.*\]\(#figure-([a-z0-9-]+)\))?";
    let row = Regex::new(row).expect("it's valid");
    check_each_long(|protocol| {
        let text = read(protocol, "en.md")?;
        let rows: Vec<_> = row.captures_iter(section(&text, "Without each rule")?).collect();
        let missing: Vec<String> =
            rules(protocol)?.into_iter().filter(|id| rows.iter().all(|row| row[1] != **id)).collect();
        ensure(missing.is_empty(), format!("the table has no row for {missing:?}"))?;
        let scripts = Script::read_all(protocol)?;
        for row in rows.iter().filter(|row| &row[2] != "progress") {
            let last_run = row.get(3).and_then(|name| scripts.get(name.as_str()));
            ensure(
                last_run.is_some_and(Script::ends_broken),
                format!("“{}” protects safety, so its row's last run has to end with `broken`", &row[1]),
            )?;
        }
        Ok(())
    });
}

#[test]
fn each_odd_state_is_reached_by_the_correct_protocol() {
    let figure = Regex::new(r"\]\(runs/(.+)\.json\)").expect("it's valid");
    check_each_long(|protocol| {
        let (text, scripts) = (read(protocol, "en.md")?, Script::read_all(protocol)?);
        let states: Vec<&str> = section(&text, "Odd but legal")?.split("\n### ").skip(1).collect();
        ensure(states.len() >= 3, "“Odd but legal” needs at least three states, each with a “###” heading")?;
        for state in states {
            let script = figure.captures(state).and_then(|found| scripts.get(&found[1]));
            let is_legal = script.is_some_and(|script| !script.is_of_variant() && !script.ends_broken());
            let title = state.lines().next().unwrap_or_default();
            ensure(is_legal, format!("“{title}” needs a run of the correct protocol"))?;
        }
        Ok(())
    });
}
