//! Checks the claims that only the text of `quorums` makes.

use quorum_protocols::quorum_store::QuorumStore;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms};

/// The values of x on n1, n2 and so on. 0 means no value.
pub fn stored(values: &[u8]) -> Value {
    let has = |(number, value): (u8, &u8)| {
        let value = (*value > 0).then(|| value.to_string());
        json!({"value": {"node": format!("n{number}"), "key": "x", "value": value}})
    };
    json!({"all": (1..).zip(values).map(has).collect::<Vec<_>>()})
}

pub fn c2_read(value: &str) -> Value {
    json!({"read": {"client": "c2", "value": value}})
}

/// c1 has finished this many writes, and the last one succeeded.
pub fn c1_wrote(times: u32) -> Value {
    json!({"all": [{"answered": {"client": "c1", "times": times}}, {"not": {"failed": {"client": "c1"}}}]})
}

#[test]
fn text_of_quorums_matches_its_runs() {
    let n3_is_down = json!({"down": {"node": "n3"}});
    let unfinished = json!({"not": {"answered": {"client": "c1", "times": 2}}});
    let texts: [StepText<QuorumStore>; 6] = [
        StepText::of("a-write", n3_is_down.clone(), json!({"all": [stored(&[1, 1, 0]), c1_wrote(1)]}))
            .passing_through([stored(&[1, 0, 0])]),
        StepText::of("missed-write", json!({"all": [stored(&[2, 2, 1]), c1_wrote(2)]}), c2_read("2")),
        StepText::of("stale-read", stored(&[1, 1, 1]), json!({"all": [stored(&[2, 2, 1]), c1_wrote(2), c2_read("1")]})),
        StepText::of("five-replicas", stored(&[1, 1, 0, 0, 0]), c1_wrote(1))
            .and_then([act("crash n1"), act("invoke c2 get x via n5"), run_for_ms(100)], c2_read("1")),
        StepText::of("the-price", n3_is_down, stored(&[2, 2, 1])),
        StepText::of(
            "back-in-time",
            json!({"all": [stored(&[2, 1, 1]), c2_read("2"), unfinished]}),
            json!({"all": [c2_read("1"), unfinished]}),
        ),
    ];
    check("quorums", &texts);
}
