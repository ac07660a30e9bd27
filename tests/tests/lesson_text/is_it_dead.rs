//! Checks the claims that only the text of `is-it-dead` makes.

use quorum_protocols::gossip::Gossip;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms};

fn lists(node: &str, health: &str, incarnation: u32) -> Value {
    json!({"lists": {"node": node, "member": "n3", "health": health, "incarnation": incarnation}})
}

/// n2 and n1 list n3 like this, with incarnation 1.
fn n2_and_n1(n2: &str, n1: &str) -> Value {
    json!({"all": [lists("n2", n2, 1), lists("n1", n1, 1)]})
}

#[test]
fn text_of_is_it_dead_matches_its_runs() {
    let correct = || json!({"lists-correct": {}});
    let false_alarm = || json!({"false-alarms-at-least": 1});
    let no_false_alarm = || json!({"not": false_alarm()});
    let is_back = || json!({"all": [lists("n1", "alive", 2), lists("n2", "alive", 2), correct()]});
    let paused_suspect = json!({"all": [{"paused": {"node": "n3"}}, n2_and_n1("suspected", "suspected")]});
    let cut_off = || [act("cut n1|n3"), act("cut n2|n3"), run_for_ms(1_000)];
    let healed = cut_off().into_iter().chain([act("heal n1|n3"), act("heal n2|n3"), run_for_ms(1_000)]);
    let steps: [StepText<Gossip>; 5] = [
        StepText::of("a-crash", correct(), n2_and_n1("dead", "dead")).passing_through([n2_and_n1("dead", "alive")]),
        StepText::of("a-cut", correct(), false_alarm()).passing_through([n2_and_n1("dead", "alive")]),
        StepText::of("ask-others", correct(), correct()).and_then([run_for_ms(5_000)], no_false_alarm()),
        StepText::of("suspect-first", paused_suspect, is_back())
            .and_then([run_for_ms(2_000)], no_false_alarm())
            // n2 has suspected n3 for 19 ms when the step starts, and waits 400 ms in all.
            .or_else([run_for_ms(375)], lists("n2", "suspected", 1))
            .or_else([run_for_ms(385)], lists("n2", "dead", 1)),
        StepText::of("false-alarm", correct(), false_alarm())
            .and_then([act("resume n3"), run_for_ms(1_000)], is_back())
            .or_else([act("pause n1"), run_for_ms(1_000)], false_alarm())
            .or_else([act("pause n2"), run_for_ms(1_000)], false_alarm())
            .or_else([act("cut n2|n3"), run_for_ms(5_000)], no_false_alarm())
            .or_else(cut_off(), false_alarm())
            .or_else(healed.collect::<Vec<_>>(), is_back()),
    ];
    check("is-it-dead", &steps);
}
