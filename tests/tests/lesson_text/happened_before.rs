//! Checks the claims that only the text of `happened-before` makes.

use quorum_protocols::causal_broadcast::CausalBroadcast;
use serde_json::{Value, json};

use super::{StepText, act, check, two_phase_commit::all, until};

pub fn chat(node: &str, posts: &[&str]) -> Value {
    json!({"chat": {"node": node, "posts": posts}})
}

pub fn chat_everywhere(posts: &[&str]) -> Value {
    all(["c1", "c2", "c3"].map(|node| chat(node, posts)))
}

fn stamped(post: &str, lamport: u32) -> Value {
    json!({"posted": {"post": post, "lamport": lamport}})
}

fn clock(node: &str, lamport: u32) -> Value {
    json!({"clock": {"node": node, "lamport": lamport}})
}

#[test]
fn text_of_happened_before_matches_its_runs() {
    let before = || json!({"happened-before": {"first": "Lunch?", "second": "Yes!"}});
    let concurrent = || json!({"concurrent": {"first": "Hi", "second": "Yes!"}});
    let first_two = || all([stamped("Lunch?", 1), stamped("Yes!", 3)]);
    let steps: [StepText<CausalBroadcast>; 6] = [
        StepText::of("a-chat", chat_everywhere(&[]), chat_everywhere(&["Lunch?", "Yes!"])),
        StepText::of(
            "answer-first",
            all([chat("c2", &["Lunch?"]), chat("c3", &[])]),
            all([chat("c3", &["Yes!"]), before()]),
        )
        .or_else([act("invoke c2 post Yes!"), until(&chat("c3", &["Lunch?", "Yes!"]))], before()),
        StepText::of("concurrent", all([chat("c2", &["Lunch?", "Yes!"]), chat("c3", &["Hi"])]), concurrent()),
        StepText::of("lamport-clocks", clock("c1", 0), first_two()).passing_through([clock("c2", 2), clock("c2", 3)]),
        StepText::of("late-post", all([first_two(), clock("c1", 4), clock("c3", 0)]), stamped("Hi", 1)),
        StepText::of("only-numbers", all([first_two(), stamped("Hi", 1)]), all([before(), concurrent()])),
    ];
    check("happened-before", &steps);
}
