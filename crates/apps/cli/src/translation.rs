//! `quorum words`: for translators.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use anyhow::Result;
use quorum_dispatch::english;
use quorum_text::{Entry, entries, languages, say};

use crate::{Outcome, sources};

const UNKNOWN_MESSAGE: &str = "English has no such message, so the page doesn’t use it. Correct its ID, or remove it";

/// Prints all English texts as one file, as the start of a translation.
pub fn print() -> Outcome {
    english().iter().for_each(|words| println!("{words}"));
    Outcome::Good
}

/// Checks a translation against the English text, or checks the list of languages. Prints problems as
/// `FILE:LINE: PROBLEM`.
pub fn check(file: &Path) -> Result<Outcome> {
    let text = sources::text(file)?;
    let name = file.display();
    // The site serves the file as it is.
    let Ok(saved) = String::from_utf8(std::fs::read(file)?) else {
        println!("{name}: this file is in another encoding, and the site needs UTF-8. Save it as UTF-8");
        return Ok(Outcome::Wrong);
    };
    if saved.trim_start_matches('\u{feff}') != text.trim_start_matches('\u{feff}') {
        println!("{name}: its lines end with CR alone, and the site needs LF or CR LF. Save it with one of those");
        return Ok(Outcome::Wrong);
    }
    if file.extension().is_some_and(|end| end == "json") {
        let languages = match languages(&text) {
            Ok(languages) => languages,
            Err(why) => {
                println!("{name}: {}", say(&why));
                return Ok(Outcome::Wrong);
            }
        };
        let missing = languages.iter().map(|language| format!("{}.ftl", language.code));
        let missing: Vec<String> =
            missing.filter(|words| words != "en.ftl" && !file.with_file_name(words).is_file()).collect();
        missing.iter().for_each(|words| println!("{name}: {words} isn’t in the same folder"));
        return Ok(if missing.is_empty() { Outcome::Good } else { Outcome::Wrong });
    }
    let (translated, problems) = problems(&text);
    problems.iter().for_each(|(line, problem)| println!("{name}:{line}: {problem}"));
    println!("{translated} of {} messages are translated, {} problems", english_entries().len(), problems.len());
    Ok(if problems.is_empty() { Outcome::Good } else { Outcome::Wrong })
}

/// The English messages, by ID.
fn english_entries() -> BTreeMap<String, Entry> {
    let all = english().into_iter().flat_map(|words| entries(words).0);
    all.map(|entry| (entry.id.clone(), entry)).collect()
}

/// Returns how many English messages `text` translates, and its problems with their line numbers, in order.
fn problems(text: &str) -> (usize, Vec<(u32, String)>) {
    let english = english_entries();
    let (translated, broken) = entries(text);
    let mut problems: Vec<(u32, String)> = broken.iter().map(|broken| (broken.line, say(&broken.why))).collect();
    let mut seen = BTreeSet::new();
    for Entry { id, line, args, wrong } in &translated {
        let mut note = |problem: String| problems.push((*line, format!("{id}: {problem}")));
        if let Some(why) = wrong {
            note(say(why));
        }
        if !seen.insert(id) {
            note("appears twice. Keep one".to_owned());
        }
        let Some(original) = english.get(id) else {
            note(UNKNOWN_MESSAGE.to_owned());
            continue;
        };
        for arg in args.difference(&original.args) {
            note(format!("{{ ${arg} }} can’t be used here. Available: {}", names(&original.args)));
        }
        for arg in original.args.difference(args) {
            note(format!("is missing {{ ${arg} }}"));
        }
    }
    let last = text.lines().count().try_into().unwrap_or(u32::MAX);
    let missing: Vec<&String> = english.keys().filter(|id| !seen.contains(id)).collect();
    problems.sort();
    problems
        .extend(missing.iter().map(|id| (last, format!("{id}: isn’t translated, so the page shows it in English"))));
    (english.len() - missing.len(), problems)
}

fn names(args: &BTreeSet<String>) -> String {
    let names: Vec<String> = args.iter().map(|arg| format!("{{ ${arg} }}")).collect();
    if names.is_empty() { "nothing".to_owned() } else { names.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_translates_itself_without_a_problem() {
        let (translated, problems) = problems(&english().join("\n"));
        assert_eq!(problems, []);
        assert_eq!(translated, english_entries().len());
    }

    /// A new message doesn't have to be translated right away, but an existing translation has to stay valid.
    #[test]
    fn the_chinese_text_fits_the_english_text() {
        let (_, mut problems) = problems(&quorum_families::catalog(Path::new("../../.."), "zh").expect("it exists"));
        problems.retain(|(_, problem)| !problem.contains("isn’t translated"));
        assert_eq!(problems, []);
    }

    #[test]
    fn each_mistake_is_named_with_its_line() {
        let english = english().join("\n");
        let broken = english
            .replacen("play = Play\n", "plai = Play\n", 1)
            .replacen("screen-choose-node = Choose { $node }\n", "screen-choose-node = Choose { $nod }\n", 1)
            .replacen("pause = Pause\n", "pause = { DATE($x) }\n", 1)
            .replacen("speed = Speed\n", "speed = Speed\nspeed = Speed\n", 1)
            .replacen("seed = seed\n", "seed = { \n", 1);
        let line = |start: &str| broken.lines().position(|line| line.starts_with(start)).map_or(0, |at| at + 1);
        let (_, problems) = problems(&broken);
        let found: Vec<String> = problems.iter().map(|(line, problem)| format!("{line}: {problem}")).collect();
        let last = broken.lines().count();
        for expected in [
            format!("{}: plai: English has no such message", line("plai =")),
            format!(
                "{}: screen-choose-node: {{ $nod }} can’t be used here. Available: {{ $node }}",
                line("screen-choose-node =")
            ),
            format!("{}: screen-choose-node: is missing {{ $node }}", line("screen-choose-node =")),
            format!("{}: pause: there’s no function called DATE", line("pause =")),
            format!("{}: speed: appears twice", line("speed =") + 1),
            format!("{}: this isn’t valid Fluent: ", line("seed = {")),
            format!("{last}: play: isn’t translated"),
            format!("{last}: seed: isn’t translated"),
        ] {
            assert!(found.iter().any(|found| found.starts_with(&expected)), "no “{expected}” in {found:#?}");
        }
    }
}
