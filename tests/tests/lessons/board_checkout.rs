//! The checkout's board: the databases' tables, and what a bug costs Ada.

use quorum_game::table::Column;

use super::board_parts::*;

const GAME: &str = "unheard-order";

/// The rows on all of a server's shelves.
fn rows(column: &Column) -> Vec<String> {
    let mut rows = Vec::new();
    for shelf in column.exhibits.iter().map(shelf) {
        rows.extend(shelf.items.iter().map(|item| say(&item.words)));
        rows.extend(shelf.lost.iter().map(|item| format!("lost {}", say(&item.words))));
    }
    rows
}

#[test]
fn an_order_is_only_stuck_once_both_copies_of_its_message_are_gone() {
    let moves = ["request c1 buy", "crash n2", "restart n2", "drop n2>n1 publish"];
    assert!(frame_after(GAME, "save-first", &moves[..3]).table.alarm.is_none(), "the letter can still arrive");

    let Frame { table, remarks, .. } = frame_after(GAME, "save-first", &moves);
    assert!(table.alarm.is_some() && table.people[0].mood == Mood::Hurt);
    assert_eq!(rows(&table.columns[0]), ["Order", "lost Reserve"]);
    assert_eq!(say(&remarks[0].words), "“Reserve” didn’t reach me.");
}

#[test]
fn a_key_that_the_bank_has_deleted_costs_ada_a_second_payment() {
    let moves =
        ["deliver n1>n4 charge", "deliver n4>n5 call", "crash n4", "timeout n5", "restart n4", "deliver n4>n5 call"];
    let running = frame_after(GAME, "expired-key", &moves[..2]);
    assert!(running.moves.iter().all(|offer| offer.label != "timeout n5"), "a running service retries in time");

    let Frame { table, remarks, .. } = frame_after(GAME, "expired-key", &moves);
    assert_eq!(rows(&table.columns[2]), ["Charge", "Charge", "Key 1", "lost Key 1"]);
    assert!(matches!(table.people[0].exhibits[0], Exhibit::Coins { balance: 30, .. }));
    assert_eq!(say(&remarks[0].words), "Key 1 is new to me, so I charge c1.");
}

#[test]
fn the_statement_shows_the_refund_that_came_before_its_charge() {
    let moves = ["timeout n2", "deliver n4>n5 call#2", "deliver n4>n5 call#1"];
    let early = frame_after("refund-first", "undo-overtakes", &moves[..2]);
    assert!(early.table.alarm.is_none(), "the charge can still get lost");
    assert_eq!(say(&early.remarks[0].words), "I haven’t charged c1, so I refund nothing.");

    let table = frame_after("refund-first", "undo-overtakes", &moves).table;
    let Exhibit::Shelf(statement) = &table.columns[2].exhibits[0] else { panic!("{table:?}") };
    let rows: Vec<_> = statement.items.iter().map(|item| say(&item.words)).collect();
    assert_eq!(rows, ["Refund", "Charge"]);
    assert!(table.alarm.is_some() && table.people[0].mood == Mood::Hurt);
}

#[test]
fn bob_is_only_hurt_once_the_ticket_is_for_sale_again() {
    let moves = ["request c1 buy", "request c2 buy", "timeout n2"];
    let mood_after =
        |count: usize| frame_after("refund-first", "sold-out-for-nothing", &moves[..count]).table.people[1].mood;
    assert_eq!([mood_after(2), mood_after(3)], [Mood::Calm, Mood::Hurt]);
}
