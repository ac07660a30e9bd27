//! The checkout's board with one ticket: a canceled order, and who pays for it.

use super::board_parts::*;

const GAME: &str = "refund-first";

#[test]
fn the_statement_shows_the_refund_that_came_before_its_charge() {
    let moves = ["timeout n2", "deliver n4>n5 call#2", "deliver n4>n5 call#1"];
    let early = frame_after(GAME, "undo-overtakes", &moves[..2]);
    assert!(early.table.alarm.is_none(), "the charge can still get lost");
    assert_eq!(say(&early.remarks[0].words), "I haven’t charged c1, so I refund nothing.");

    let table = frame_after(GAME, "undo-overtakes", &moves).table;
    let Exhibit::Shelf(statement) = &table.columns[2].exhibits[0] else { panic!("{table:?}") };
    let rows: Vec<_> = statement.items.iter().map(|item| say(&item.words)).collect();
    assert_eq!(rows, ["Refund", "Charge"]);
    assert!(table.alarm.is_some() && table.people[0].mood == Mood::Hurt);
}

#[test]
fn bob_is_only_hurt_once_the_ticket_is_for_sale_again() {
    let moves = ["request c1 buy", "request c2 buy", "timeout n2"];
    let mood_after = |count: usize| frame_after(GAME, "sold-out-for-nothing", &moves[..count]).table.people[1].mood;
    assert_eq!([mood_after(2), mood_after(3)], [Mood::Calm, Mood::Hurt]);
}
