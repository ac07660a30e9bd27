//! Checks a language's library with the probe server of `docs/node-protocol.md`.

use serde_json::{Value, json};

use crate::{Fault, Launch, process::Process};

/// Each call's own fields, and the answer that it has to get. `null` is an error.
fn cases() -> [(Value, Value); 7] {
    let (odd, long) = ("a \"b\" \\ <c>\n\u{2028}é 值 🙂", "x".repeat(60_000));
    let echo = |value: &str| {
        let call = json!({ "handler": "request", "from": "c1", "body": { "id": 4, "kind": "put", "key": "x", "value": value } });
        (
            call,
            json!({ "memory": { "seen": ["n3"] }, "effects": [{ "log": value }, { "reply": "c1", "body": { "value": value } }] }),
        )
    };
    let ping = |to: &str| json!({ "send": to, "body": { "kind": "Ping", "n": 3 } });
    let pong = json!([
        { "write": "count", "value": 7 }, { "send": "n1", "body": { "kind": "Pong", "n": 7 } },
        { "write": "last", "value": "n1" }, { "cancel": "tick" },
    ]);
    [
        (
            json!({ "handler": "start", "memory": {}, "disk": {} }),
            json!({ "memory": { "seen": [] }, "effects": [{ "set": "tick", "ms": [10, 20] }] }),
        ),
        (
            json!({ "handler": "timer", "name": "tick", "new-field": 1 }),
            json!({ "memory": { "seen": ["n3"] }, "effects": [ping("n1"), ping("n3"), { "set": "tick", "ms": [30, 30] }] }),
        ),
        (json!({ "handler": "timer", "name": "fail" }), Value::Null),
        (
            json!({ "handler": "message", "from": "n1", "body": { "kind": "Ping", "n": 2 }, "disk": { "count": 5, "last": long } }),
            json!({ "memory": { "seen": ["n3", "n1"] }, "effects": pong }),
        ),
        (
            json!({ "handler": "message", "from": "n1", "body": { "kind": "Pong", "n": 9 }, "memory": { "seen": [long] }, "disk": { "last": long } }),
            json!({ "memory": { "seen": [long, "n1"] }, "effects": [{ "reply": "c2", "body": { "id": 9, "value": "n2" } }] }),
        ),
        echo(odd),
        echo("a"),
    ]
}

/// Returns the number of calls that got the right answer.
///
/// # Errors
/// With the first call that didn't.
pub fn check_library(launch: &Launch) -> Result<usize, Fault> {
    let mut process = Process::start(launch)?;
    for (lines, (own, expected)) in [false, true].into_iter().flat_map(|lines| cases().map(|case| (lines, case))) {
        let mut call = json!({ "id": "n2", "servers": ["n1", "n2", "n3"], "lines": lines, "memory": { "seen": ["n3"] }, "disk": {} });
        own.as_object().into_iter().flatten().for_each(|(field, value)| call[field] = value.clone());
        let line = process.ask(&call.to_string())?;
        let mut answer: Value = line.parse().unwrap_or_default();
        let is_place = |at: &Value| {
            at.as_str().and_then(|at| at.rsplit_once(':')).is_some_and(|(_, line)| line.parse::<u32>().is_ok())
        };
        let mut has_places = !expected.is_null() || is_place(&answer["at"]);
        let effects = answer.get_mut("effects").and_then(Value::as_array_mut).into_iter().flatten();
        for effect in effects.filter_map(Value::as_object_mut) {
            let needs_place = lines && ["write", "send", "reply"].iter().any(|what| effect.contains_key(*what));
            has_places &= effect.remove("at").is_some_and(|at| is_place(&at)) || !needs_place;
            // A library can add the request's ID itself.
            if let Some(Value::Object(body)) = effect.get_mut("body")
                && body.get("id") == Some(&call["body"]["id"])
            {
                body.remove("id");
            }
        }
        let wanted = match answer["error"].as_str() {
            error if expected.is_null() && !error.is_some_and(|error| error.contains("on purpose")) => {
                json!({ "error": "on purpose" })
            }
            _ if !expected.is_null() && answer != expected => expected,
            _ if !has_places => json!({ "at": "FILE:LINE" }),
            _ => continue,
        };
        let fault = Fault::from(quorum_kernel::text!("node-program-probe")).with("call     ", &own.to_string());
        return Err(fault.with("answer   ", &line).with("expected ", &wanted.to_string()));
    }
    Ok(2 * cases().len())
}
