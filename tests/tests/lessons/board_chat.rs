//! The chat's board: who is confused by which post, and the numbers on letters.

use super::board_parts::*;

const GAME: &str = "happened-before";
const OVERTAKE: [&str; 3] = ["deliver c1>c2 post#1", "request c2 post Yes!", "deliver c2>c3 post#1"];

#[test]
fn an_early_answer_hurts_its_reader_unless_the_phone_holds_it_back() {
    let confused = frame_after(GAME, "yes-to-what", &OVERTAKE).table;
    assert_eq!(confused.people.iter().map(|it| it.mood).collect::<Vec<_>>(), [Mood::Calm, Mood::Calm, Mood::Hurt]);
    let [Exhibit::Shelf(chat)] = &confused.people[2].exhibits[..] else { panic!("Cy has one shelf") };
    assert_eq!((&*chat.items[0].value, chat.items[0].state), ("Yes!", ItemState::Wrong));
    assert_eq!(chat.lost[0].value, "Lunch?");
    assert!(confused.alarm.is_some());

    let patient = frame_after(GAME, "try-again", &OVERTAKE);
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
        assert_eq!(say(&frame_after(GAME, level, &[]).letters[0].wording.words), words, "{level}");
    }
}

#[test]
fn early_receipts_give_everybody_the_slice_unless_phones_wait_for_earlier_posts() {
    let moves = [
        "request c1 post Mine!",
        "request c2 post Dibs!",
        "request c3 post Me!",
        "deliver c3>c1 post#1",
        "deliver c3>c2 post#1",
    ];
    for (level, alarm, mood) in
        [("three-winners", Some("3 winners, one slice!"), Mood::Hurt), ("one-slice", None, Mood::Waiting)]
    {
        let table = frame_after("vector-clocks", level, &moves).table;
        assert_eq!(table.alarm.as_ref().map(say).as_deref(), alarm);
        for person in &table.people {
            assert_eq!((person.mood, person.prize.is_some()), (mood, alarm.is_some()), "{level}");
        }
    }
}

#[test]
fn two_orders_do_no_harm_unless_the_posts_are_claims() {
    let moves = ["request c3 post Hi", "deliver c3>c1 post#1", "deliver c1>c3 post#1"];
    assert!(frame_after(GAME, "try-again", &moves).table.alarm.is_none());
}
