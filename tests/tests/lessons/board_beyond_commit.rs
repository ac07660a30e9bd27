//! What the board of *Beyond two-phase commit* shows. The family's tests count what each setting costs.

use quorum_board::{Solution, table::Exhibit};
use quorum_scene::i18n::say;

use super::games::game;

#[test]
fn a_win_shows_its_damage_and_its_costs() {
    let (game, board) = game("beyond-two-phase-commit");
    for (step, alarm, costs) in [
        ("halfway", "Counted $230, but there’s $200!", &[][..]),
        ("circle", "Deadlock! No money moves.", &[]),
        ("cheap-commit", "$150 from nowhere!", &[8, 2]),
        ("only-silent", "$30 has vanished!", &[13, 7]),
    ] {
        let index = game.steps.iter().position(|it| it.id() == step).expect(step);
        let arena = game.arena(board, index).expect(step);
        let Solution::Moves(way) = arena.solve(&[]) else { panic!("{step} can be won") };
        let table = arena.frames(&way).and_then(|mut frames| frames.pop()).expect("a frame").table;
        let number = |exhibit: &Exhibit| if let Exhibit::Era { number, .. } = exhibit { Some(*number) } else { None };
        assert_eq!(table.alarm.as_ref().map(say).as_deref(), Some(alarm));
        assert_eq!(Vec::from_iter(table.people[0].exhibits.iter().filter_map(number)), costs, "{step}");
    }
}
