//! Turns the families' `protocols.json` into constants for `src/lib.rs`.

use std::{env, error::Error, fs, path::Path};

use serde_json::Value;

fn main() -> Result<(), Box<dyn Error>> {
    let (mut ids, mut families, mut listings) = (Vec::new(), Vec::new(), Vec::new());
    for family in quorum_families::ids() {
        let file = quorum_families::folder(Path::new("../../.."), family).join("protocols.json");
        println!("cargo::rerun-if-changed={}", file.display());
        let hint = format!("Write it with: UPDATE_GOLDENFILES=1 cargo xtask test --family {family}");
        let json = fs::read_to_string(&file).map_err(|why| format!("{}: {why}. {hint}", file.display()))?;
        let listing: Value = serde_json::from_str(&json)?;
        for protocol in listing["protocols"].as_array().into_iter().flatten() {
            ids.push(protocol["view"]["id"].as_str().ok_or("a protocol has no ID")?.to_owned());
            families.push(family);
        }
        listings.push(listing.to_string());
    }
    let code = format!(
        "const ALL_IDS: &[&str] = &{ids:?}; const FAMILIES: &[&str] = &{families:?}; const LISTINGS: &[&str] = &{listings:?};"
    );
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("list.rs"), code)?)
}
