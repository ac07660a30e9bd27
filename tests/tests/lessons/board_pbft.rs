//! PBFT's board: the votes that each honest server has counted, and the tickets that people hold.

use quorum_kernel::inspect::Item;

use super::board_parts::*;

const GAME: &str = "one-liar";

/// The votes in a column. One that was counted twice has a `?`.
fn votes(frame: &Frame, column: usize) -> Vec<String> {
    let vote = |item: &Item| {
        let mark = if item.state == ItemState::Wrong { "?" } else { "" };
        format!("{} for {}{mark}", item.value, item.owner.expect("a vote is for a person"))
    };
    shelf(&frame.table.columns[column].exhibits[0]).items.iter().map(vote).collect()
}

#[test]
fn a_seat_that_is_sold_twice_shows_the_vote_that_was_counted_twice() {
    let end = frame_after(GAME, "two-faces", &["deliver n1>n2 propose", "deliver c3>n3 propose"]);
    assert_eq!(votes(&end, 1), ["n1 for c1?", "n2 for c1"]);
    assert_eq!(votes(&end, 2), ["n1 for c2?", "n3 for c2"]);
    assert_eq!(end.table.alarm.as_ref().map(say).as_deref(), Some("One seat, sold twice!"));
    assert!(end.table.people[..2].iter().all(|person| person.mood == Mood::Hurt && person.prize.is_some()));
}

#[test]
fn an_honest_server_refuses_a_second_proposal_and_keeps_its_vote() {
    let end = frame_after(GAME, "on-your-own", &["deliver n1>n2 propose", "deliver c3>n2 propose"]);
    assert_refuses(&end, "No, I’ve already chosen c1.");
    assert_eq!(votes(&end, 1), ["n1 for c1", "n2 for c1"]);
    assert_eq!(end.table.alarm, None);
}

#[test]
fn five_servers_take_four_columns_and_a_repeated_vote_is_marked() {
    let moves = ["deliver n1>n3 propose", "timeout n3"];
    let end = frame_after("fifth-server", "echo", &moves);
    assert_eq!(end.table.columns.len(), 4);
    assert_eq!(votes(&end, 0), ["n1 for c1", "n2 for c1", "n3 for c1", "n3 for c1?"]);
}

#[test]
fn only_a_prepared_server_counts_commits() {
    let moves = ["deliver n1>n3 propose", "deliver n1>n4 propose", "deliver n3>n4 vote"];
    let end = frame_after("pbft-view-change", "only-prepared", &moves);
    let commits = |column: usize| end.table.columns[column].cells[0].token.as_ref()?.words.as_ref().map(say);
    assert_eq!((commits(2), commits(3).as_deref()), (None, Some("1 of 3")));
}
