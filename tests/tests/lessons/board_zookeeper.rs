//! What *ZooKeeper at work* says about costs and sessions.

use quorum_board::Solution;
use quorum_scene::i18n::say;

use super::games::{frame_after, game};

const GAME: &str = "zookeeper-at-work";
const GET: &str = "request c2 get /price";

#[test]
fn a_read_costs_one_call_sync_adds_one_and_a_write_adds_disk_writes() {
    let cost = |step, moves: &[&str]| say(&frame_after(GAME, step, moves).table.people[1].status);
    assert_eq!(cost("old-price", &[GET]), "1 call, 0 disk writes");
    assert_eq!(cost("old-leader", &[GET]), "2 calls, 0 disk writes");
    assert_eq!(cost("write-first", &["heal n2|n3", "heal n1|n3", "timeout c2", GET]), "2 calls, 3 disk writes");
}

#[test]
fn only_a_silent_session_runs_out() {
    let frame = frame_after(GAME, "frozen", &["request c1 increment", "request c2 increment", "freeze c1", "wait"]);
    let left = frame.table.columns[2].cells.iter().map(|cell| Some(cell.token.as_ref()?.lease?.left));
    assert_eq!(Vec::from_iter(left), [Some(2), Some(3)]);
}

#[test]
fn each_win_raises_its_own_alarm() {
    let (game, board) = game(GAME);
    let alarms = (0..game.steps.len()).filter(|index| game.steps[*index].level().is_some()).filter_map(|index| {
        let arena = game.arena(board, index).expect("a level");
        let Solution::Moves(way) = arena.solve(&[]) else { return None };
        Some(arena.frames(&way)?.pop()?.table.alarm?.id.replace("zookeeper-board-alarm-", ""))
    });
    assert_eq!(Vec::from_iter(alarms), ["stale", "stale", "outdated", "outdated", "herd", "twice", "holders", "lost"]);
}
