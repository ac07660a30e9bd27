//! The lines of JSON that a server in another language reads and writes. `docs/node-protocol.md` describes them.

use std::collections::BTreeMap;

use quorum_kernel::{NodeId, Text, text};
use serde::Deserialize;
use serde_json::{Value, value::RawValue};

use super::{
    call::{Call, Handler},
    mistake::printable,
};
use crate::{ClientName, message::is_name};

// The same limits as in `harness`.
const JSON_BYTES_MAX: usize = 64 << 10;
const OUTPUT_BYTES_MAX: usize = 512 << 10;
const EFFECTS_MAX: usize = 200;
const FIELDS_MAX: usize = 100;
const TIMER_MS_MAX: i64 = 60_000;
/// In characters. A library lists all unsupported types in one error.
const ERROR_MAX: usize = 2_000;

/// Whether an output of this size can have passed the checks. It also has log lines and the memory.
pub fn is_within_limits(effects: usize, bytes: usize) -> bool {
    effects <= 2 * EFFECTS_MAX && bytes <= 2 * OUTPUT_BYTES_MAX
}

/// A call as one line. With `lines`, the answer says where each effect was made. Python's library is faster if the
/// disk comes last.
pub fn write(call: &Call, lines: bool) -> String {
    let servers = Vec::from_iter(call.members.server_ids().map(|id| format!("\"{id}\""))).join(",");
    let handler = match &call.handler {
        Handler::Start => r#""start""#.to_owned(),
        Handler::Request(from, body) => format!(r#""request","from":"{from}","body":{}"#, body.0),
        Handler::Message(from, body) => format!(r#""message","from":"{from}","body":{}"#, body.0),
        Handler::Timer(name) => format!(r#""timer","name":"{name}""#),
    };
    let (id, memory) = (call.id, &call.memory.0);
    let head = format!(r#"{{"id":"{id}","servers":[{servers}],"lines":{lines},"handler":{handler},"memory":"#);
    let names = Vec::from_iter(call.disk.keys().map(|field| Value::from(&**field).to_string()));
    let disk = names.iter().zip(call.disk.values()).flat_map(|(name, json)| [",", name, ":", &json.0]).skip(1);
    Vec::from_iter([&head, &**memory, r#","disk":{"#].into_iter().chain(disk).chain(["}}"])).concat()
}

#[derive(Deserialize)]
struct Answer<'a> {
    #[serde(borrow)]
    memory: Option<&'a RawValue>,
    #[serde(borrow)]
    effects: Option<Vec<Effect<'a>>>,
    error: Option<String>,
    at: Option<String>,
}

#[derive(Deserialize)]
struct Effect<'a> {
    write: Option<String>,
    send: Option<String>,
    reply: Option<String>,
    set: Option<String>,
    cancel: Option<String>,
    log: Option<String>,
    #[serde(borrow, default, alias = "value", deserialize_with = "raw")]
    body: &'a str,
    #[serde(default)]
    ms: [i64; 2],
    at: Option<String>,
}

/// Keeps `null` apart from a missing value.
fn raw<'de, D: serde::Deserializer<'de>>(reader: D) -> Result<&'de str, D::Error> {
    <&RawValue>::deserialize(reader).map(RawValue::get)
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Head {
    kind: Value,
    id: Value,
}

fn head(json: &str) -> Option<Head> {
    serde_json::from_str(json).ok().filter(|_| json.starts_with('{'))
}

/// Checks an answer, and returns it in the form that [`super::call::read`] takes.
pub fn read(call: &Call, line: &str) -> Result<Vec<String>, Text> {
    let unreadable = |why: &str| text!("node-program-answer", why = printable(why));
    let answer: Answer<'_> = serde_json::from_str(line).map_err(|why| unreadable(&why.to_string()))?;
    if let Some(error) = answer.error {
        let error: String = error.chars().take(ERROR_MAX).map(|c| if c.is_control() { ' ' } else { c }).collect();
        return Err(placed(text!("node-mistake-exception", error), answer.at.as_deref()));
    }
    let memory = answer.memory.map(RawValue::get).filter(|memory| memory.starts_with('{'));
    let memory = memory.ok_or_else(|| text!("node-mistake-not-object", what = "memory"))?;
    check_size(memory, "memory")?;
    let effects = answer.effects.unwrap_or_default();
    let disk = call.disk.iter().map(|(field, json)| (&**field, &*json.0)).collect();
    let mut output = Output { call, disk, unsaved: None, strings: Vec::new(), effects: 0, bytes: 0, logs: 0 };
    for effect in &effects {
        output.add(effect).map_err(|why| placed(why, effect.at.as_deref()))?;
    }
    output.save()?;
    output.strings.push(memory.to_owned());
    Ok(output.strings)
}

fn placed(problem: Text, at: Option<&str>) -> Text {
    match at.and_then(|places| places.split(',').next()).filter(|place| !place.is_empty()) {
        Some(place) => text!("node-program-at", place = printable(place), problem),
        None => problem,
    }
}

fn check_size(json: &str, what: &str) -> Result<(), Text> {
    if json.len() > JSON_BYTES_MAX { Err(text!("node-mistake-too-large", what = printable(what))) } else { Ok(()) }
}

struct Output<'a> {
    call: &'a Call,
    disk: BTreeMap<&'a str, &'a str>,
    /// The last write, which the next one can still replace.
    unsaved: Option<&'a Effect<'a>>,
    strings: Vec<String>,
    effects: usize,
    bytes: usize,
    logs: usize,
}

impl<'a> Output<'a> {
    fn add(&mut self, effect: &'a Effect<'a>) -> Result<(), Text> {
        let (members, body) = (self.call.members, effect.body);
        let member = |name: &str| name.parse::<NodeId>().ok().filter(|id| members.index(*id).is_some());
        let quoted = |name: &str| printable(&format!("\"{name}\""));
        match effect {
            Effect { write: Some(field), .. } => {
                check_size(body, field)?;
                if self.unsaved.is_some_and(|last| last.write != effect.write) {
                    self.save()?;
                }
                self.unsaved = Some(effect);
                Ok(())
            }
            Effect { send: Some(to), .. } => {
                member(to)
                    .filter(|id| !id.is_client())
                    .ok_or_else(|| text!("node-program-receiver", what = quoted(to)))?;
                let kind = head(body).unwrap_or_default().kind;
                let name = kind.as_str().filter(|name| is_name(name));
                let name = name.ok_or_else(|| text!("node-mistake-kind", what = printable(&kind.to_string())))?;
                check_size(body, name)?;
                self.save()?;
                self.push(effect, ["send", to, name, body])
            }
            Effect { reply: Some(to), .. } => {
                let client = to.parse().ok().filter(|client: &ClientName| client.is_in(members));
                let (id, body) =
                    self.reply(client.ok_or_else(|| text!("node-program-client", what = quoted(to)))?, body)?;
                self.save()?;
                self.push(effect, ["reply", to, &id.to_string(), &body])
            }
            Effect { set: Some(name), .. } | Effect { cancel: Some(name), .. } if !is_name(name) => {
                Err(text!("node-mistake-timer-name", what = quoted(name)))
            }
            Effect { set: Some(name), ms: [min, max], .. } if 1 <= *min && min <= max && *max <= TIMER_MS_MAX => {
                self.push(effect, ["set", name, &min.to_string(), &max.to_string()])
            }
            Effect { set: Some(_), ms: [min, max], .. } => Err(text!("node-program-timer", min, max)),
            Effect { cancel: Some(name), .. } => self.push(effect, ["cancel", name, "", ""]),
            Effect { log: Some(line), .. } => {
                self.logs += 1;
                if self.logs <= EFFECTS_MAX {
                    self.strings.extend(["log", &printable(line), "", ""].map(str::to_owned));
                }
                Ok(())
            }
            _ => Err(text!("node-program-answer", why = "write, send, reply, set, cancel, log")),
        }
    }

    /// A reply's ID, and the reply with that ID in it.
    fn reply(&self, client: ClientName, body: &str) -> Result<(u64, String), Text> {
        check_size(body, "reply")?;
        let own = head(body).ok_or_else(|| text!("node-mistake-reply", what = printable(body)))?.id;
        let (id, body) = match &self.call.handler {
            Handler::Request(from, op) if own.is_null() && *from == client => {
                let (id, rest) = (head(&op.0).unwrap_or_default().id, body[1..].trim_start());
                let body = format!(r#"{{"id":{id}{}{rest}"#, if rest.starts_with('}') { "" } else { "," });
                (id, body)
            }
            _ => (own, body.to_owned()),
        };
        let number = id.as_u64().filter(|id| *id <= 1_000_000_000);
        Ok((number.ok_or_else(|| text!("node-mistake-reply-id", what = printable(&id.to_string())))?, body))
    }

    fn save(&mut self) -> Result<(), Text> {
        let Some(effect @ Effect { write: Some(field), body, .. }) = self.unsaved.take() else { return Ok(()) };
        let before = if body.is_empty() { self.disk.remove(&**field) } else { self.disk.insert(field, body) };
        if self.disk.len() > FIELDS_MAX || field.len() > FIELDS_MAX {
            return Err(text!("node-mistake-too-large", what = "disk"));
        }
        if before.unwrap_or_default() == *body { Ok(()) } else { self.push(effect, ["write", field, body, ""]) }
    }

    fn push(&mut self, effect: &Effect<'_>, strings: [&str; 4]) -> Result<(), Text> {
        let place = effect.at.iter().flat_map(|at| ["at", at, "", ""]);
        self.strings.extend(place.chain(strings).map(str::to_owned));
        (self.effects, self.bytes) = (self.effects + 1, self.bytes + effect.body.len());
        match () {
            () if self.effects > EFFECTS_MAX => Err(text!("node-mistake-too-many", what = EFFECTS_MAX)),
            () if self.bytes > OUTPUT_BYTES_MAX => Err(text!("node-mistake-too-much")),
            () => Ok(()),
        }
    }
}
