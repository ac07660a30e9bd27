//! The part of a translation that a first visit starts with: the screen's own text, and that of one family or one game.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
};

use anyhow::Result;
use quorum_protocol_list::{IDS, board_of, family_of};
use quorum_text::{FIRST_ENGLISH, SHORT_TRANSLATION, TIMED_ENGLISH};

use crate::course::{read, translations};

/// The path and the content of a file for each family and language. `www/built/start.js` knows the paths.
pub fn files() -> Result<BTreeMap<String, String>> {
    let root = Path::new(".");
    let mut files = BTreeMap::new();
    for language in translations()? {
        let whole = quorum_families::catalog(root, &language)?;
        for family in quorum_families::ids() {
            let folders = english_of(family)?;
            let for_others = TIMED_ENGLISH.join("\n") + &String::from_iter(folders.values().cloned());
            // A game's program only has the text in its protocol's folder. One of those messages is the protocol's name.
            let for_game = |id: &str| folders.values().find(|text| text.contains(&format!("\n{id} = ")));
            let protocols = IDS.iter().filter(|id| family_of(id) == Some(family));
            let games = protocols.filter_map(|id| Some((board_of(id)?, for_game(id).unwrap_or(&for_others))));
            for (program, own) in games.chain([(family, &for_others)]) {
                let english = FIRST_ENGLISH.join("\n") + "\n" + own;
                let short = SHORT_TRANSLATION.to_owned() + &with_ids_of(&english, &whole);
                files.insert(format!("locales/first/{program}.{language}.txt"), short);
            }
        }
    }
    Ok(files)
}

/// The English text of a family, and of those that it builds on, by folder.
fn english_of(family: &str) -> Result<BTreeMap<PathBuf, String>> {
    let folder = |family| quorum_families::folder(Path::new("."), family);
    let manifest = read(&folder(family).join("Cargo.toml").to_string_lossy())?;
    let used = quorum_families::ids().filter(|other| *other == family || manifest.contains(&format!("\"../{other}\"")));
    let mut folders = BTreeMap::<_, String>::new();
    for file in used.flat_map(|family| quorum_families::texts(&folder(family), "en")) {
        folders.entry(file.with_file_name("")).or_default().extend(["\n", &read(&file.to_string_lossy())?]);
    }
    Ok(folders)
}

/// The messages of a translation that `english` has too, without comments.
fn with_ids_of(english: &str, translation: &str) -> String {
    let wanted: BTreeSet<&str> = english.lines().filter_map(message_id).collect();
    let mut is_wanted = false;
    let lines = translation.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).filter(|line| {
        is_wanted = message_id(line).map_or(is_wanted, |id| wanted.contains(id));
        is_wanted
    });
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// The ID of the message that begins in this line, if one does.
fn message_id(line: &str) -> Option<&str> {
    let id = line.split_once('=')?.0.trim_end_matches(' ');
    (!id.is_empty() && id.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c))).then_some(id)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_message_stays_or_goes_with_all_of_its_lines() {
        let translation = "# a = comment\na = { $n ->\n  *[other] x = y\n}\n\nb =\n  two\n  lines\nc=short";
        assert_eq!(super::with_ids_of("a = 1\nc = 3", translation), "a = { $n ->\n  *[other] x = y\n}\nc=short\n");
        assert_eq!(super::with_ids_of("# a = 1\nb = 2", translation), "b =\n  two\n  lines\n");
    }
}
