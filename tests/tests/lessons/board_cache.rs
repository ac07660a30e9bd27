//! The cache's board: an old price only raises the alarm once it does harm, and the cache says why it rejects a Set.

use super::board_parts::*;

const GAME: &str = "stale-cache";
const LOOK: &str = "request c1 get pizza";
const RAISE: &str = "request c2 put pizza 12";
const DELETE: &str = "deliver n2>n1 delete";
const SET: &str = "deliver c1>n1 set";

fn copies(frame: &Frame) -> &Shelf {
    shelf(&frame.table.columns[0].exhibits[0])
}

#[test]
fn an_old_copy_only_hurts_if_no_delete_is_coming() {
    let passing = frame_after(GAME, "late-set", &[LOOK, RAISE, SET]);
    assert_eq!((&passing.table.alarm, copies(&passing).items[0].state), (&None, ItemState::Open));

    let stuck = frame_after(GAME, "late-set", &[LOOK, RAISE, DELETE, SET]);
    assert_eq!(stuck.table.alarm.as_ref().map(say).as_deref(), Some("10 is stuck in the cache!"));
    assert_eq!(copies(&stuck).items[0].state, ItemState::Wrong);
    assert!(stuck.table.people.iter().all(|person| person.mood == Mood::Hurt));
}

#[test]
fn the_cache_rejects_a_set_whose_lease_was_canceled() {
    let end = frame_after(GAME, "past-the-lease", &[LOOK, "deliver n2>c1 row", RAISE, DELETE, SET]);
    assert_refuses(&end, "Lease 1 is no longer valid. I reject 10.");
    assert_eq!((copies(&end).items.len(), copies(&end).lost.len()), (0, 1));
}
