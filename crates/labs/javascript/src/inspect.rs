//! How the lab shows a learner's servers. A few common names of fields have a meaning: `role`, `term` and `log`.

use std::ops::RangeInclusive;

use quorum_common::client::face as client_face;
use quorum_kernel::{
    BadChoice, Choice, Contract, Inspect, LabProtocol, NodeId, Program, SearchPlan, Text, World,
    inspect::{self, Arrangement, Face, Field, FieldValue, Icon, Slot, TimerPurpose, Tone},
    operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning},
    text,
};
use serde_json::{Map, Value};

use crate::{
    Answer, Client, Config, Disk, JavaScript, Json, Message, Request, Server, State, Timer,
    client::{Stage, is_refusal},
    client_name::CLIENTS_MAX,
    message::Purpose,
    required_servers,
    shop::{catalog::is_order_name, service::ORDER_SERVICE},
    word,
};

/// The most fields or items of one value that the inspector shows.
const ITEMS_MAX: usize = 40;
/// The most characters in a message's label, a caption and a value.
const LABEL_MAX: usize = 11;
const CAPTION_MAX: usize = 40;
const VALUE_MAX: usize = 160;

impl LabProtocol for JavaScript {
    const ID: &'static str = Program::PROTOCOL;
    const RUNS_PROGRAMS: bool = true;
    const CLIENTS: RangeInclusive<u8> = 1..=CLIENTS_MAX;
    /// Outside of the page, `quorum_dispatch::FOR_PROGRAMS` has the text.
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    /// The search depends on the contract, see `judge/attack.rs`.
    const SEARCH: SearchPlan = SearchPlan { clients: 1, ..SearchPlan::NEW };

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        let Program { contract, code } = choice.program.clone().unwrap_or_default();
        if let Some(servers) = required_servers(contract).filter(|servers| *servers != choice.servers) {
            return Err(BadChoice::Servers { min: servers, max: servers });
        }
        Ok(Config { members: choice.members(), contract, code })
    }

    /// Once a value is chosen or a job is done, not much can go wrong, and a shop's orders are short. Everything else needs
    /// time for a few changes of leader.
    fn sweep_percent(config: &Config) -> u64 {
        match (config.contract, config.members.servers) {
            (Contract::Consensus | Contract::MapReduce | Contract::Checkout, _) => 12,
            (_, 1) => 25,
            _ => 35,
        }
    }

    /// Any design is allowed, so any server might answer from stale data.
    fn has_local_reads(config: &Config) -> bool {
        config.members.servers > 1 && matches!(config.contract, Contract::Register | Contract::Kv)
    }

    fn answers(state: &State) -> Option<u32> {
        if let State::Client(client) = state { Some(client.answers) } else { None }
    }

    fn meaning(_: NodeId, request: &Request, reply: Option<&Answer>) -> Option<Meaning> {
        // A client can't tell an empty value from a missing one.
        let put = |value| match word::text(value) {
            value if value.is_empty() => KeyValueVerb::Delete,
            value => KeyValueVerb::Put(value),
        };
        let (key, verb) = match request {
            Request::Read => ("register".into(), KeyValueVerb::Get),
            Request::Write { value } => ("register".into(), put(value)),
            Request::Get { key } => (word::text(key), KeyValueVerb::Get),
            Request::Put { key, value } => (word::text(key), put(value)),
            Request::Append { key, value } => {
                (word::text(key), KeyValueVerb::Append(Some(word::text(value)).filter(|value| !value.is_empty())?))
            }
            Request::Lock
            | Request::Propose { .. }
            | Request::FindLeader
            | Request::Work
            | Request::Order { .. }
            | Request::Become { .. } => return None,
        };
        let answer = match reply {
            None | Some(Answer::Paused) => None,
            Some(Answer::Done) => Some(KeyValueAnswer::Done),
            Some(Answer::Value(value)) => Some(KeyValueAnswer::Value(value.clone())),
            Some(Answer::Leader(..) | Answer::Ignored) => return None,
        };
        Some(Meaning::KeyValue(KeyValueCall { key, verb }, answer))
    }
}

impl Inspect for JavaScript {
    const TEXTS: &'static str = "node";

    fn arrangement(world: &World<Self>) -> Arrangement {
        if world.config().contract != Contract::Checkout {
            return Arrangement::Equals;
        }
        Arrangement::Groups(world.members().server_ids().map(|service| vec![service]).collect())
    }

    fn uses_link(config: &Config, a: NodeId, b: NodeId) -> bool {
        config.contract != Contract::Checkout || a == ORDER_SERVICE || b == ORDER_SERVICE
    }

    fn face(_: &Config, id: NodeId, state: &State, disk: &Disk) -> Face {
        match state {
            State::Client(client) => {
                let badge = (!client.alias.is_own()).then(|| text!("node-plays", name = client.name(id).to_string()));
                Face { badge, ..client.face() }
            }
            State::Server(server) => server.face(disk),
            State::Service(service) => {
                Face { icon: Icon::Store, tone: Tone::Report, caption: service.summary(disk), badge: None }
            }
        }
    }

    fn badge_down(disk: &Disk) -> Option<Text> {
        Some(text!("node-term", term = disk.get("term")?.parse().as_u64()?))
    }

    fn memory(_: &Config, _: NodeId, state: &State) -> Vec<Field> {
        match state {
            State::Client(client) => inspect::fields(client),
            State::Server(server) => fields(&server.memory.parse()),
            State::Service(_) => Vec::new(),
        }
    }

    fn durable(_: &Config, _: NodeId, disk: &Disk) -> Vec<Field> {
        disk.iter().map(|(name, value)| field(name, &value.parse())).collect()
    }

    fn fields(message: &Message) -> Vec<Field> {
        fields(&message.body.parse())
    }

    /// What tells a message from others of its kind: a request's ID, an order, or a ballot or term, and the value
    /// if there is one.
    fn tag(config: &Config, message: &Message) -> Option<String> {
        let body = message.body.parse();
        let [number, content] = match message.purpose {
            Purpose::Reply(id) if is_refusal(&body) => return Some(format!("{id} ✕")),
            Purpose::Request => [body.get("id"), body.get("kind")],
            Purpose::Reply(_) => [body.get("id"), body.get("value")],
            _ if config.contract == Contract::Checkout => [body.get("order"), None],
            Purpose::Message(_) | Purpose::Response(_) => [body.get("ballot").or(body.get("term")), body.get("value")],
        };
        let parts: Vec<_> = number.into_iter().chain(content).map(|part| cut(&brief(part), LABEL_MAX)).collect();
        (!parts.is_empty()).then(|| parts.join(": "))
    }

    /// Requests and replies have notes of their own.
    fn contents(message: &Message) -> Option<String> {
        let (Purpose::Message(_) | Purpose::Response(_)) = message.purpose else { return None };
        let Value::Object(mut fields) = message.body.parse() else { return None };
        fields.remove("kind");
        // Lists can be long, so they come last and are the ones to be cut.
        let mut fields: Vec<_> = fields.iter().collect();
        fields.sort_by_key(|(_, value)| value.is_array() || value.is_object());
        let fields: Vec<_> = fields.into_iter().map(|(name, value)| format!("{name}: {}", brief(value))).collect();
        (!fields.is_empty()).then(|| format!("{{{}}}", cut(&fields.join(", "), VALUE_MAX)))
    }

    fn slots(state: Option<&State>, disk: &Disk) -> Vec<Slot> {
        let Some(Value::Array(log)) = disk.get("log").map(Json::parse) else { return Vec::new() };
        let memory = if let Some(State::Server(server)) = state { server.memory.parse() } else { Value::Null };
        let term = |position: u64| log[position as usize - 1]["term"].as_u64().map(|term| (term % 1000).to_string());
        Slot::last_of(
            log.len() as u64,
            memory["commitIndex"].as_u64().or(memory["commit_index"].as_u64()).unwrap_or(0),
            term,
        )
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    /// An order's name keeps its number.
    fn describe_timer(Timer(name): &Timer) -> TimerPurpose {
        if is_order_name(name) { TimerPurpose::Named(name.to_string()) } else { TimerPurpose::of_label(name) }
    }

    fn sample_requests() -> &'static [&'static str] {
        &["append x a", "get x", "append x b", "put x c", "append y d", "get y"]
    }

    fn sample_requests_in(config: &Config) -> &'static [&'static str] {
        match config.contract {
            Contract::Register => &["write a", "read", "write b", "write c"],
            Contract::Kv => Self::sample_requests(),
            Contract::Lock => &["lock"],
            Contract::Consensus => &["propose a", "propose b", "propose c"],
            Contract::Election => &["find-leader"],
            Contract::MapReduce => &["work"],
            Contract::Checkout => &["order book", "order lamp", "order ticket", "order yacht", "order piano"],
        }
    }
}

impl Client {
    fn face(&self) -> Face {
        let waiting = |request: String| client_face(Some((request, self.server)));
        match (self.stage, self.requests.front()) {
            (Stage::Holding, _) => {
                Face { icon: Icon::Holder, tone: Tone::Grant, caption: text!("node-holds"), badge: None }
            }
            (Stage::Working(task), _) => Face {
                icon: Icon::Holder,
                tone: Tone::Grant,
                caption: text!("node-works-on", task = task.to_string()),
                badge: None,
            },
            (Stage::Reporting(_), _) => waiting("finished".to_owned()),
            (_, Some(Request::Work)) => waiting("get-task".to_owned()),
            (Stage::Releasing, _) => waiting("release".to_owned()),
            (_, Some(Request::Lock)) => waiting("acquire".to_owned()),
            (_, Some(Request::FindLeader)) => Face { caption: text!("node-looking"), ..client_face(None) },
            (_, Some(request)) => waiting(request.to_string()),
            (_, None) => client_face(None),
        }
    }
}

impl Server {
    fn face(&self, disk: &Disk) -> Face {
        let memory = self.memory.parse();
        let role = memory["role"].as_str();
        let (icon, tone) = match role {
            _ if self.mistake.is_some() => (Icon::Store, Tone::Refuse),
            Some("leader") => (Icon::Leader, Tone::Lead),
            Some("candidate") => (Icon::Candidate, Tone::Ask),
            Some("follower") => (Icon::Follower, Tone::Calm),
            _ => (Icon::Store, Tone::Calm),
        };
        let caption = match role {
            _ if self.mistake.is_some() => text!("node-has-stopped"),
            Some(role) => text!("node-data", data = cut(role, CAPTION_MAX)),
            None => summary(disk, &memory).map_or(text!("node-server"), |data| text!("node-data", data)),
        };
        let term = memory["term"].as_u64().map(|term| text!("node-term", term));
        Face { icon, tone, caption, badge: JavaScript::badge_down(disk).or(term) }
    }
}

/// The start of what's on the disk, or else in memory. If one field holds everything, its name is left out.
fn summary(disk: &Disk, memory: &Value) -> Option<String> {
    let stored: Value = disk.iter().map(|(name, value)| (name.to_string(), value.parse())).collect();
    let all = [&stored, memory].into_iter().filter_map(Value::as_object).find(|fields| !fields.is_empty())?;
    let only = all.values().next().filter(|_| all.len() == 1 && !disk.is_empty()).and_then(Value::as_object);
    Some(cut(&brief_fields(only.unwrap_or(all)), CAPTION_MAX)).filter(|text| !text.is_empty())
}

fn fields(value: &Value) -> Vec<Field> {
    value.as_object().into_iter().flatten().take(ITEMS_MAX).map(|(name, value)| field(name, value)).collect()
}

fn field(name: &str, value: &Value) -> Field {
    let value = match value {
        Value::Object(object) if !object.is_empty() => FieldValue::Fields(fields(value)),
        Value::Array(items) => {
            FieldValue::Many(items[items.len().saturating_sub(ITEMS_MAX)..].iter().map(brief).collect())
        }
        _ => FieldValue::One(brief(value)),
    };
    Field { name: cut(name, VALUE_MAX), value }
}

/// Writes a value on one line, without quotes around names and words.
fn brief(value: &Value) -> String {
    let text = match value {
        Value::String(text) if !text.is_empty() => text.clone(),
        Value::Object(object) => format!("{{{}}}", brief_fields(object)),
        Value::Array(items) => format!("[{}]", items.iter().map(brief).collect::<Vec<_>>().join(", ")),
        _ => value.to_string(),
    };
    cut(&text, VALUE_MAX)
}

fn brief_fields(object: &Map<String, Value>) -> String {
    object.iter().map(|(name, value)| format!("{name}: {}", brief(value))).collect::<Vec<_>>().join(", ")
}

pub fn cut(text: &str, max: usize) -> String {
    text.char_indices().nth(max).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
