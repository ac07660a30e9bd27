//! Reports on runs, as text and as JSON.

use quorum_kernel::{Mode, NodeId, Verdict, hex, inspect};
use quorum_sim::{Event, History, Origin, ProtocolInfo, REQUESTS_ANSWERED, Run};
use quorum_text::say;
use serde::Serialize;

use crate::contents::{Contents, contents, delivered};

/// The events of a run and its final state.
#[derive(Serialize)]
pub struct Report {
    protocol: &'static str,
    mutant: Option<String>,
    /// A string, because JavaScript's numbers can't hold every seed.
    seed: String,
    /// What nodes sent and wrote when they started, before the first event.
    #[serde(skip_serializing_if = "Option::is_none")]
    start: Option<Contents>,
    events: Vec<EventLine>,
    nodes: Vec<NodeLine>,
    properties: Vec<PropertyLine>,
    /// The digest of the final state, as 16 hexadecimal digits.
    digest: String,
    /// The digest of all events, in the same format.
    trail: String,
}

#[derive(Serialize)]
struct EventLine {
    index: u32,
    time_us: u64,
    label: String,
    by_hand: bool,
    /// What the event meant, in the protocol's own sentences.
    #[serde(skip)]
    notes: Vec<String>,
    #[serde(flatten)]
    contents: Option<Contents>,
}

#[derive(Serialize)]
struct NodeLine {
    id: String,
    status: String,
    memory: serde_json::Value,
    disk: serde_json::Value,
}

#[derive(Serialize)]
struct PropertyLine {
    id: &'static str,
    mode: &'static str,
    holds: bool,
    detail: String,
}

impl Report {
    pub fn of(history: &History) -> Self {
        let (protocol, run) = (history.protocol(), history.run());
        let event = |index| history.event(history.branch(), index).map(|event| line(protocol, index, event));
        let mut events: Vec<_> = (1..=history.index()).filter_map(event).collect();
        if protocol.runs_programs {
            events.iter_mut().zip(delivered(history)).for_each(|(line, fields)| drop(line.notes.splice(..0, fields)));
        }
        Self {
            protocol: protocol.id,
            mutant: run.scenario().mutant.clone(),
            seed: run.scenario().seed.to_string(),
            start: None,
            events,
            nodes: nodes(run),
            properties: properties(run),
            digest: hex(run.world_digest()),
            trail: hex(run.chain()),
        }
    }

    /// Adds the content of messages and disk writes, which takes as long as the run itself.
    pub fn with_contents(mut self, history: &History) -> Self {
        let mut contents = contents(history).into_iter();
        self.start = contents.next();
        self.events.iter_mut().zip(contents).for_each(|(event, contents)| event.contents = Some(contents));
        self
    }

    pub fn print(&self) {
        // Printing each line by itself would take a system call for each.
        let mut lines = String::new();
        for event in &self.events {
            let manual = if event.by_hand { " (manual)" } else { "" };
            lines += &format!("{:>6}  {:>10.6}  {}{manual}\n", event.index, seconds(event.time_us), event.label);
            lines.extend(event.notes.iter().map(|note| format!("{:22}{note}\n", "")));
        }
        println!("{lines}");
        for node in &self.nodes {
            println!("{} {}", node.id, node.status);
            println!("  memory  {}", node.memory);
            println!("  disk    {}", node.disk);
        }
        println!();
        for property in &self.properties {
            let mark = if property.holds { "true " } else { "FALSE" };
            println!("{mark}  {} ({}): {}", property.id, property.mode, property.detail);
        }
        println!("\nevents {}  digest {}  trail {}", self.events.len(), self.digest, self.trail);
    }
}

pub fn seconds(us: u64) -> f64 {
    us as f64 / 1e6
}

fn line(protocol: &ProtocolInfo, index: u32, event: &Event) -> EventLine {
    let note = |(node, note): &(NodeId, _)| say(&(protocol.describe_note)(note).with("node", *node));
    EventLine {
        index,
        time_us: event.at,
        label: protocol.label(&event.action),
        by_hand: event.origin == Origin::Manual,
        notes: event.notes.iter().map(note).collect(),
        contents: None,
    }
}

fn nodes(run: &Run) -> Vec<NodeLine> {
    let world = run.world();
    let line = |id| {
        let caption = world.face(id).map_or_else(|| world.keeps(id), |face| face.caption);
        NodeLine {
            id: id.to_string(),
            status: format!("{} · {}", status(world.status(id)), say(&caption)),
            memory: world.memory(id).map_or(serde_json::Value::Null, |memory| tree(&memory)),
            disk: tree(&world.durable(id)),
        }
    };
    world.members().iter().map(line).collect()
}

fn status(status: quorum_kernel::Status) -> &'static str {
    match status {
        quorum_kernel::Status::Up => "up",
        quorum_kernel::Status::Paused { .. } => "paused",
        quorum_kernel::Status::Down => "down",
    }
}

fn tree(fields: &[inspect::Field]) -> serde_json::Value {
    let value = |shown: &inspect::FieldValue| match shown {
        inspect::FieldValue::One(one) => serde_json::Value::from(one.as_str()),
        inspect::FieldValue::Many(many) => serde_json::Value::from(many.clone()),
        inspect::FieldValue::Fields(fields) => tree(fields),
    };
    fields.iter().map(|field| (field.name.clone(), value(&field.value))).collect::<serde_json::Map<_, _>>().into()
}

fn properties(run: &Run) -> Vec<PropertyLine> {
    let line = |id, mode, Verdict { holds, detail }| PropertyLine { id, mode, holds, detail: say(&detail) };
    let word = |mode| match mode {
        Mode::Always => "always",
        Mode::Eventually => "eventually",
        Mode::Sometimes => "sometimes",
    };
    let own = run.verdicts().into_iter().map(|(property, verdict)| line(property.id, word(property.mode), verdict));
    own.chain(run.requests_answered().map(|verdict| line(REQUESTS_ANSWERED, "eventually", verdict))).collect()
}
