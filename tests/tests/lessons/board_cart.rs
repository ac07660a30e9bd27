//! The cart's board: which item is wrong, and what a phone says about a dot.

use super::board_parts::*;

const GAME: &str = "returning-item";

#[test]
fn only_the_item_that_came_back_is_wrong() {
    let table = frame_after(GAME, "back-again", &["request c1 remove book", "request c2 sync c1"]).table;
    assert_eq!(table.alarm.as_ref().map(say).as_deref(), Some("The book is back!"));
    assert_eq!(table.people.iter().map(|it| it.mood).collect::<Vec<_>>(), [Mood::Hurt, Mood::Calm]);
    let [Exhibit::Shelf(cart)] = &table.people[0].exhibits[..] else { panic!("a merge by union has no dots") };
    let items: Vec<_> = cart.items.iter().map(|item| (&*item.value, item.state)).collect();
    assert_eq!(items, [("book", ItemState::Wrong), ("pen", ItemState::Open)]);
}

#[test]
fn a_phone_only_takes_a_removed_dot_back_with_the_shortcut() {
    let moves = ["request c1 sync c3", "request c1 remove book", "request c2 sync c1", "request c3 sync c1"];
    for (level, words, removed) in
        [("shortcut", "Both have the book: “c1 1” stays.", 0), ("no-shortcut", "I know that “c1 1” was removed.", 1)]
    {
        let frame = frame_after(GAME, level, &moves);
        assert_eq!(say(&frame.remarks.last().expect("Ada says why").words), words);
        assert_eq!(shelf(&frame.table.people[0].exhibits[1]).lost.len(), removed, "{level}");
    }
}

#[test]
fn a_sign_shows_the_last_write_as_lost() {
    let moves = ["request c1 set lunch", "request c1 set open", "request c2 set closed", "request c1 sync c2"];
    assert!(frame_after(GAME, "last-word", &moves[..3]).table.alarm.is_none());
    let table = frame_after(GAME, "last-word", &moves).table;
    assert_eq!(table.people.iter().map(|it| it.mood).collect::<Vec<_>>(), [Mood::Calm, Mood::Hurt]);
    let [Exhibit::Shelf(sign)] = &table.people[1].exhibits[..] else { panic!("Bob only has a sign") };
    assert_eq!((&*sign.items[0].value, &*sign.lost[0].value), ("open", "closed"));
}
