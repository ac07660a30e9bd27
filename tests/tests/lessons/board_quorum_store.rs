//! The quorum store's board shows which servers a write and a read have reached.

use quorum_game::table::CellState;

use super::board_parts::*;

fn after(step: &str, moves: &[&str]) -> Frame {
    let saved = ["request c1 put price 25", "deliver n1>n2 write"];
    frame_after("quorums", step, &[&saved[..], moves].concat())
}

/// One letter per server: `g` if its cell is gold, `x` if it's filled, and `-` if it's empty.
fn row(frame: &Frame, index: usize) -> String {
    let cells = frame.table.columns.iter().map(|column| &column.cells[index]);
    let letters = cells.map(|cell| match (cell.is_final, cell.state) {
        (true, _) => 'g',
        (false, CellState::Filled) => 'x',
        (false, _) => '-',
    });
    letters.collect()
}

#[test]
fn quorums_that_miss_each_other_hurt_the_reader_and_the_writer() {
    let frame = after("fourth-server", &["request c2 get price via n3", "deliver n3>n4 read"]);
    assert_eq!([row(&frame, 0), row(&frame, 1)], ["xx--", "--xx"]);
    assert_eq!(frame.table.alarm.as_ref().map(say).as_deref(), Some("c2 sees an old value!"));
    assert!(frame.table.people.iter().all(|person| person.mood == Mood::Hurt));
}

#[test]
fn the_server_in_both_quorums_is_gold_and_its_version_wins() {
    let frame = after("fourth-server", &["request c2 get price via n3", "deliver n3>n2 read"]);
    assert_eq!([row(&frame, 0), row(&frame, 1)], ["xg--", "-gx-"]);
    assert_eq!(say(&frame.remarks.last().expect("a remark").words), "Of 2 answers, the newest is 25.");
    assert!(frame.table.alarm.is_none());
}

#[test]
fn the_last_write_is_crossed_out_next_to_the_higher_timestamp_that_erased_it() {
    let moves =
        ["request c2 put party Sun", "request c2 put party Mon", "request c1 put party Sat", "deliver n2>n1 write"];
    let frame = frame_after("eventual-consistency", "last-one-loses", &moves);
    let Exhibit::Shelf(shelf) = &frame.table.columns[0].exhibits[0] else { panic!("a server has a shelf") };
    let stamps = shelf.items.iter().chain(&shelf.lost).filter_map(|item| item.detail.as_ref().map(say));
    assert_eq!(stamps.collect::<Vec<_>>(), ["stamp 3", "stamp 2"]);
    assert_eq!(frame.table.alarm.as_ref().map(say).as_deref(), Some("c1’s Sat is erased!"));
    assert_eq!(frame.table.people.iter().map(|person| person.mood).collect::<Vec<_>>(), [Mood::Hurt, Mood::Happy]);
}

#[test]
fn read_repair_only_helps_the_next_reader() {
    let moves = ["heal n1|n2", "request c1 get party", "deliver n1>n2 read", "request c2 get party via n2"];
    let frame = frame_after("eventual-consistency", "only-when-asked", &moves);
    assert_eq!(frame.table.alarm.as_ref().map(say).as_deref(), Some("c1 doesn’t see Sun!"));
    assert_eq!(frame.table.people.iter().map(|person| person.mood).collect::<Vec<_>>(), [Mood::Hurt, Mood::Happy]);
}
