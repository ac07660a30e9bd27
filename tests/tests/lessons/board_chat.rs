//! The chat's board: who is confused by which post, and the numbers on letters.

use quorum_board::{
    frame::Frame,
    table::{Exhibit, Mood},
};
use quorum_kernel::inspect::ItemState;
use quorum_scene::i18n::say;

use super::games::{open, play};

const OVERTAKE: [&str; 3] = ["deliver c1>c2 post#1", "request c2 post Yes!", "deliver c2>c3 post#1"];

fn frame(level: &str, moves: &[&str]) -> Frame {
    play(&mut open("happened-before", level), moves).frames.pop().expect("a frame")
}

#[test]
fn an_early_answer_hurts_its_reader_unless_the_phone_holds_it_back() {
    let confused = frame("yes-to-what", &OVERTAKE).table;
    assert_eq!(confused.people.iter().map(|it| it.mood).collect::<Vec<_>>(), [Mood::Calm, Mood::Calm, Mood::Hurt]);
    let [Exhibit::Shelf(chat)] = &confused.people[2].exhibits[..] else { panic!("Cy has one shelf") };
    assert_eq!((&*chat.items[0].value, chat.items[0].state), ("Yes!", ItemState::Wrong));
    assert_eq!(chat.lost[0].value, "Lunch?");
    assert!(confused.alarm.is_some());

    let patient = frame("try-again", &OVERTAKE);
    let [Exhibit::Shelf(chat), Exhibit::Shelf(queue)] = &patient.table.people[2].exhibits[..] else {
        panic!("Cy has two shelves")
    };
    assert!(patient.table.alarm.is_none() && chat.items.is_empty());
    assert_eq!(queue.items[0].value, "Yes!");
    assert_eq!(say(&patient.remarks[0].words), "First I need c1’s post 1.");
}

#[test]
fn a_letter_shows_the_number_that_the_rule_uses() {
    for (level, words) in [
        ("yes-to-what", "“Lunch?”"),
        ("no-cause", "“Lunch?” stamp 1"),
        ("no-gap", "“Lunch?” #1"),
        ("try-again", "“Lunch?” [1,0,0]"),
    ] {
        assert_eq!(say(&frame(level, &[]).letters[0].wording.words), words, "{level}");
    }
}
