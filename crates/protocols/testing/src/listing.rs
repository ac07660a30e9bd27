//! Keeps a family's `protocols.json` current. The page is built from these files, so it doesn't depend on any family.

use quorum_kernel::Family;
use quorum_sim::{FamilyListing, Listing};

/// The message with this ID, including its indented lines.
fn message(english: &str, id: &str) -> String {
    let mut lines = english.lines().skip_while(|line| !line.starts_with(&format!("{id} =")));
    let first = lines.next().unwrap_or_else(|| panic!("{id} has no English text"));
    [first].into_iter().chain(lines.take_while(|line| line.starts_with([' ', '}']))).collect::<Vec<_>>().join("\n")
}

/// Compares the file with what the protocols declare.
pub fn check<F: Family>(boards: impl Iterator<Item = &'static str>) {
    let protocols: Vec<Listing> = F::IDS.iter().filter_map(|id| Listing::of::<F>(id)).collect();
    for view in protocols.iter().flat_map(|listing| &listing.view.settings).filter(|view| !view.values.is_empty()) {
        let values = view.setting.min..=view.setting.max;
        assert_eq!(view.values.len(), values.count(), "{}: name all values or none", view.setting.id);
    }
    let all = F::english().concat();
    let mut english: Vec<String> =
        protocols.iter().flat_map(Listing::texts).map(|text| message(&all, &text.id)).collect();
    english.sort();
    english.dedup();
    let boards = boards.map(str::to_owned).collect();
    let json = serde_json::to_string_pretty(&FamilyListing { boards, protocols, english }).expect("plain data");
    crate::files::check_golden("protocols.json", &(json + "\n"), "UPDATE_GOLDENFILES");
}
