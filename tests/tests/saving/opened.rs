//! Opening all kinds of recordings: old formats, other engine versions, untimed runs and damaged files.

use quorum_scene::Command;
use quorum_tests::Ask;
use quorum_text::say;
use serde_json::{Value, json};

use super::{act, open, reopen};

/// A three-second run with a crash, as JSON.
fn recorded() -> Value {
    let (mut lab, _) = open(42);
    lab.ask(Command::Advance { to_us: 700_000 }).expect("time passes");
    lab.ask(act("crash n1")).expect("it is up");
    lab.ask(Command::Advance { to_us: 3_000_000 }).expect("time passes");
    lab.save().parse().expect("JSON")
}

#[test]
fn every_format_version_opens_in_the_saved_state() {
    for (json, digest, at_us, branch) in [
        (include_str!("../../recordings/format-1.json"), "490714c4fcfc443b", 4_056_732, (688, 688)),
        (include_str!("../../recordings/format-2.json"), "f2e9efd1522acea2", 1_840_000, (300, 512)),
    ] {
        let (_, scene) = reopen(json);
        assert_eq!(scene.departure, None);
        assert_eq!((scene.digest.as_str(), scene.clock.now_us), (digest, at_us));
        assert_eq!((scene.clock.event, scene.clock.events), branch);
    }
}

#[test]
fn a_diverging_run_reports_where_and_keeps_the_matching_part() {
    let recording = recorded();
    let crash = recording["acts"][0]["event"].as_u64().expect("a number");
    let (_, whole) = reopen(&recording.to_string());
    for (act, why) in [
        ("restart n1", "“restart n1” isn’t possible at that point, because n1 isn’t down"),
        ("crash n2", "some events are different"),
    ] {
        let mut other = recording.clone();
        other["acts"][0]["act"] = json!(act);
        let (mut lab, scene) = reopen(&other.to_string());
        let message = say(&scene.departure.expect("it diverges"));
        assert!(message.contains(why) && !message.contains('⟦'), "{message}");
        assert!(message.contains(&format!("The first {} events are the same", crash - 1)), "{message}");
        assert_eq!(u64::from(scene.clock.event), crash - 1, "the cursor is at the last event known to match");
        lab.ask(Command::Advance { to_us: 700_000 }).expect("the run can continue");
        other["engine"] = json!(99);
        let message = say(&reopen(&other.to_string()).1.departure.expect("it diverges"));
        assert!(message.contains("version 99") && message.contains(why), "{message}");
    }
    let mut late = recording.clone();
    late["acts"][0]["at-us"] = json!(900_000);
    let message = say(&reopen(&late.to_string()).1.departure.expect("another event is due first"));
    assert!(message.contains("a different order around “crash n1”"), "{message}");
    let mut short = recording;
    short["marks"] = json!([]);
    assert_eq!(reopen(&short.to_string()).1.digest, whole.digest, "marks are optional");
}

#[test]
fn an_untimed_run_can_be_opened_continued_and_saved_again() {
    let mut recording = recorded();
    recording["acts"] = json!([
        { "event": 1, "at-us": 0, "act": "fire n2 election" },
        { "event": 2, "at-us": 9_000_000, "act": "deliver n2>n3 RequestVote#1" },
        { "event": 3, "at-us": 9_000_000, "act": "fire n4 election" },
    ]);
    recording["events"] = json!(3);
    recording["cursor"] = json!(3);
    recording["at-us"] = json!(9_000_000);
    recording["marks"] = json!([]);
    assert!(reopen(&recording.to_string()).1.departure.is_some(), "many events were due before 9 s");
    recording["automatic"] = json!(false);
    let (mut lab, scene) = reopen(&recording.to_string());
    assert_eq!((scene.departure, scene.clock.event, scene.clock.now_us), (None, 3, 9_000_000));
    let again = lab.save();
    assert_eq!(again.parse::<Value>().expect("JSON")["automatic"], json!(false));
    assert_eq!(reopen(&again).1.digest, scene.digest);
    lab.ask(Command::Forward).expect("an overdue event happens");
    lab.ask(Command::Advance { to_us: 9_700_000 }).expect("time passes");
    let on = lab.ask(act("crash n5")).expect("it is up");
    let on_again = reopen(&lab.save()).1;
    assert_eq!((on_again.departure, on_again.digest, on_again.events), (None, on.digest, on.events));
}

/// Returns the error for a recording that can't be opened, and checks that the open run is unchanged.
fn open_error(json: &str) -> String {
    let (mut lab, before) = open(1);
    let open = Command::OpenRecording { json: json.to_owned(), lesson: None };
    let message = say(&lab.ask(open).expect_err("it is damaged").text);
    let after = lab.ask(Command::Seek { event: 0 }).expect("the run is still there");
    assert_eq!(after.digest, before.digest);
    assert!(!message.contains('⟦'), "{message}");
    message
}

/// `tests/malformed/recordings` has the other errors.
#[test]
fn an_invalid_recording_gets_a_specific_error_and_leaves_the_run_unchanged() {
    let good = recorded();
    let with = |change: &dyn Fn(&mut Value)| {
        let mut bad = good.clone();
        change(&mut bad);
        open_error(&bad.to_string())
    };
    for (message, part) in [
        (with(&|bad| bad["acts"][0]["act"] = json!("explode n1")), "“acts[0].act”: “explode n1” isn’t a valid action"),
        (with(&|bad| bad["acts"][0]["act"] = json!("x".repeat(500))), "“acts[0].act” is over the limit of 400"),
        (with(&|bad| bad["acts"][0]["event"] = json!(0)), "“acts[0]” refers to an event"),
        (with(&|bad| bad["marks"][0][0] = json!(4_000_000)), "“marks[0]” refers to an event"),
        (with(&|bad| bad["scenario"]["servers"] = json!(100)), "this protocol allows 1 to 9 servers"),
        (with(&|bad| bad["scenario"]["seed"] = json!("-1")), "seed"),
        (with(&|bad| bad["lesson"] = json!("x".repeat(200))), "“lesson” is over the limit of 100"),
    ] {
        assert!(message.contains(part), "{part}: {message}");
    }
    let nothing = quorum_tests::engine().handle(Command::Save).expect_err("nothing is open");
    assert_eq!(say(&nothing.text), "No lesson or cluster is open. Open one first.");
}
