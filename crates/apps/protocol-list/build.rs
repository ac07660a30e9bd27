//! Turns the families' `protocols.json` into constants for `src/lib.rs`.

use std::{env, error::Error, fs, path::Path};

use serde_json::Value;

/// Whether a message's ID is like `raft-try-1`.
fn is_thing_to_try(message: &str) -> bool {
    let id = message.split(' ').next().unwrap_or_default();
    id.rsplit_once("-try-").is_some_and(|(_, number)| number.parse::<u8>().is_ok())
}

fn main() -> Result<(), Box<dyn Error>> {
    let (mut ids, mut families, mut listings) = (Vec::new(), Vec::new(), Vec::new());
    for family in quorum_families::ids() {
        let file = quorum_families::folder(Path::new("../../.."), family).join("protocols.json");
        println!("cargo::rerun-if-changed={}", file.display());
        let hint = format!("Write it with: UPDATE_GOLDENFILES=1 cargo xtask test --family {family}");
        let json = fs::read_to_string(&file).map_err(|why| format!("{}: {why}. {hint}", file.display()))?;
        let mut listing: Value = serde_json::from_str(&json)?;
        for protocol in listing["protocols"].as_array().into_iter().flatten() {
            ids.push(protocol["view"]["id"].as_str().ok_or("a protocol has no ID")?.to_owned());
            families.push(family);
        }
        // The things to try are only shown for the open cluster, whose engine has brought their text.
        if let Some(english) = listing["english"].as_array_mut() {
            english.retain(|message| !is_thing_to_try(message.as_str().unwrap_or_default()));
        }
        listings.push(listing.to_string());
    }
    let boards = Vec::from_iter(
        quorum_families::boards(Path::new("../../.."))?
            .into_iter()
            .map(|board| (board.id.clone(), format!("board-{}", board.id))),
    );
    let code = format!(
        "const BOARDS: &[(&str, &str)] = &{boards:?}; const ALL_IDS: &[&str] = &{ids:?}; const FAMILIES: &[&str] = &{families:?}; const LISTINGS: &[&str] = &{listings:?};"
    );
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("list.rs"), code)?)
}
