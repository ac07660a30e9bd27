//! The legend says that a gold cell is final. `QUORUM_LESSON` limits this test to some games.

use quorum_game::{Arena, Solution, format::BoardStep, frame::Frame, table::Table};
use quorum_testing::random::Random;

use super::{
    games::{all_games, game, last_frame, levels},
    is_wanted,
};

/// How many games of random moves each level gets, and how long they are.
const RANDOM_GAMES: u64 = 6;
const RANDOM_MOVES: usize = 10;

/// A cell that has lost its gold, although it still has its content.
fn faded(before: &Table, after: &Table) -> Option<String> {
    let columns = before.columns.iter().zip(&after.columns).filter(|(old, new)| old.node == new.node);
    for (old, new) in columns {
        for (row, was) in before.rows.iter().zip(&old.cells).filter(|(_, cell)| cell.is_final) {
            // Some boards only show their last rows.
            let mut cells = after.rows.iter().zip(&new.cells);
            let now = cells.find(|(other, _)| (&other.title, other.number) == (&row.title, row.number));
            if now.is_some_and(|(_, now)| now.token == was.token && !now.is_final) {
                return Some(format!("{}'s cell in row {:?}", old.node, row.number));
            }
        }
    }
    None
}

/// Makes the moves that `next` chooses, from each frame and the number of moves so far, until a cell loses its gold.
fn first_loss(arena: &dyn Arena, mut next: impl FnMut(&Frame, usize) -> Option<String>) -> Option<String> {
    let (mut moves, mut before) = (Vec::new(), last_frame(arena, &[]));
    loop {
        moves.push(next(&before, moves.len())?);
        for frame in arena.frames(&moves).expect("the move is possible") {
            if let Some(cell) = faded(&before.table, &frame.table) {
                return Some(format!("{cell} after {moves:?}"));
            }
            before = frame;
        }
    }
}

fn loss_in_solution(arena: &dyn Arena) -> Option<String> {
    let Solution::Moves(moves) = arena.solve(&[]) else { panic!("the level has a par") };
    first_loss(arena, |_, made| moves.get(made).cloned())
}

fn loss_in_random_game(arena: &dyn Arena, seed: u64) -> Option<String> {
    let mut random = Random(seed);
    first_loss(arena, |frame, made| {
        let possible = Vec::from_iter(frame.moves.iter().filter(|offer| offer.is_possible));
        (made < RANDOM_MOVES && !possible.is_empty()).then(|| possible[random.below(possible.len())].label.clone())
    })
}

#[test]
fn a_cell_keeps_its_gold_for_as_long_as_it_keeps_its_content() {
    let mut losses = Vec::new();
    for id in all_games().iter().filter(|id| is_wanted(id)) {
        let (game, board) = game(id);
        if board.id == "quorum-store" {
            // Its gold marks the servers that the latest write and the latest read share, and it shows no legend.
            continue;
        }
        for (index, level) in levels(&game) {
            let arena = game.arena(board, index).expect("it opens");
            let loss = level.par.and_then(|_| loss_in_solution(&*arena));
            // The sandbox allows crashes in every position.
            let mut wider = game.clone();
            let BoardStep::Level(own) = &mut wider.steps[index] else { unreachable!("it's a level") };
            own.verbs.extend([("crash".to_owned(), Some(2)), ("restart".to_owned(), None)]);
            let arena = wider.arena(board, index).expect("it opens");
            let loss = loss.or_else(|| (1..=RANDOM_GAMES).find_map(|seed| loss_in_random_game(&*arena, seed)));
            losses.extend(loss.map(|loss| format!("{id}, {}: {loss}", level.id)));
        }
    }
    assert!(losses.is_empty(), "{}", losses.join("\n"));
}
