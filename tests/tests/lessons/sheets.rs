//! A final sheet is a whole protocol. `QUORUM_LESSON` limits these tests to some games.

use quorum_game::{AnyBoard, Game};
use quorum_kernel::joined_ids;

use super::{
    games::{all_games, game},
    is_wanted,
};

/// The buggy variants whose rule the sheet neither states nor lists as left out. A variant that's a wrong option of a
/// blank is ruled out by that blank's sentence.
fn unclaimed(game: &Game, board: AnyBoard) -> Vec<String> {
    let claimed = Vec::from_iter(game.rules().iter().map(|rule| &rule.id).chain(game.left_out()));
    let right = game.options_at(game.steps.len());
    let wrong = game.rules().iter().flat_map(|rule| &rule.options).filter(|option| !right.contains(&option.id));
    let offered = Vec::from_iter(wrong.flat_map(|option| joined_ids(option.mutant.as_deref())));
    let mut missing = Vec::new();
    for (rule, variants) in board.needed_rules.iter().filter(|(rule, _)| claimed.iter().all(|id| id != rule)) {
        missing.extend(variants.iter().filter(|id| !offered.contains(id)).map(|id| format!("{rule} ({id})")));
    }
    missing
}

#[test]
fn each_buggy_variant_of_a_game_names_one_rule() {
    for id in all_games().iter().filter(|id| is_wanted(id)) {
        let board = game(id).1;
        let protocol = quorum_dispatch::protocol(board.id).expect("a protocol");
        let mut variants = Vec::from_iter(protocol.mutants.iter().map(|(id, _)| id.as_str()));
        let mut named = Vec::from_iter(board.needed_rules.iter().flat_map(|(_, variants)| *variants).copied());
        variants.sort_unstable();
        named.sort_unstable();
        assert_eq!(named, variants, "correct `NEEDED_RULES` in the board of {}", board.id);
        assert!(board.needed_rules.iter().all(|(_, variants)| !variants.is_empty()), "{}", board.id);
    }
}

#[test]
fn each_needed_rule_is_on_the_sheet_or_listed_as_left_out() {
    let missing = |id: String| {
        let (game, board) = game(&id);
        Some(unclaimed(&game, board)).filter(|rules| !rules.is_empty()).map(|rules| format!("{id} lacks {rules:?}"))
    };
    let missing = Vec::from_iter(all_games().into_iter().filter(|id| is_wanted(id)).filter_map(missing));
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}
