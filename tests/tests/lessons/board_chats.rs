//! The chat website's board: each person's screen has the chat that the website has given them.

use super::board_parts::*;

const GAME: &str = "somebody-elses-page";
const ADA_OPENS: &str = "request c3 get c1";
const BOB_OPENS: &str = "request c3 get c2";
const GIVE_UP: &str = "timeout c3";
const ANSWER: &str = "deliver n1>c3 hit";

fn screen(frame: &Frame, person: usize) -> Vec<(&str, ItemState)> {
    items(&frame.table.people[person].exhibits[0])
}

#[test]
fn a_leak_is_on_the_readers_screen_and_hurts_both_people() {
    let end = frame_after(GAME, "closed-tab", &[GIVE_UP, BOB_OPENS, ANSWER]);
    assert!(screen(&end, 0).is_empty());
    assert_eq!(screen(&end, 1), [("quit", ItemState::Wrong)]);
    assert_eq!(end.table.alarm.as_ref().map(say).as_deref(), Some("c2 sees c1’s chat!"));
    assert!(end.table.people.iter().all(|person| person.mood == Mood::Hurt));
}

#[test]
fn a_website_with_request_ids_drops_a_late_answer() {
    let end = frame_after(GAME, "numbered", &[ADA_OPENS, GIVE_UP, BOB_OPENS, ANSWER]);
    assert_refuses(&end, "I’m not waiting for number 1, so I drop it.");
    assert!(screen(&end, 1).is_empty());
    assert_eq!(end.table.people[1].mood, Mood::Waiting);
}
