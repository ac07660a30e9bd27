//! Every protocol has the same layout, so a reader who knows one can find their way in the others.

use std::path::Path;

use super::{assert_none, name, sources};

fn implements_playable(source: &str) -> bool {
    source.lines().map(str::trim_start).any(|line| line.starts_with("impl") && line.contains("Playable for "))
}

/// Whether the path is `crates/protocols/FAMILY/src/PROTOCOL/game/mod.rs`.
fn is_game_module(path: &Path) -> bool {
    let parts = Vec::from_iter(path.iter().filter_map(|part| part.to_str()));
    matches!(parts[..], ["crates", "protocols", _, "src", _, "game", "mod.rs"])
}

#[test]
fn every_playable_is_in_its_protocols_game_module() {
    let is_in_family =
        |path: &Path| quorum_families::ids().any(|id| path.starts_with(format!("crates/protocols/{id}/src")));
    let mut playables = sources(&[".rs"]);
    playables.retain(|(path, source)| is_in_family(path) && implements_playable(source));
    assert!(!playables.is_empty(), "no protocol implements Playable: this rule looks for the wrong name");
    let misplaced = playables.iter().filter(|(path, _)| !is_game_module(path));
    assert_none(
        misplaced.map(|(path, _)| name(path)).collect(),
        "move `impl Playable` to crates/protocols/FAMILY/src/PROTOCOL/game/mod.rs, and the board's other files beside it",
    );
}
