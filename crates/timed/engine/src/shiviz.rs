//! Writes a run as a log for [ShiViz](https://bestchai.bitbucket.io/shiviz/), which draws it from vector clocks.
//!
//! Each event has two lines: `n3 {"n1":2, "n3":5}` with its node and that node's clock, and the event's label. Cut links and
//! lost messages belong to an extra node called `network`. It hears from senders, but no node hears from it.

use litemap::LiteMap;
use quorum_kernel::{Members, NodeId, Status, Text};
use quorum_sim::{Event, FlightName, History, LabeledAction, MessageChange, MessageStatus};

use crate::Problem;

/// The most events in a log. ShiViz gets slow long before.
const EVENTS_MAX: u32 = 100_000;

/// ShiViz reads a file's first line as the expression for an event, and its second as the delimiter between runs.
const HEADER: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

/// Writes the current branch.
pub fn log(history: &History) -> Result<String, Problem> {
    if history.len() > EVENTS_MAX {
        let text = Text::new("problem-long-log").with("events", history.len()).with("max", EVENTS_MAX);
        return Err(Problem { text });
    }
    let start = history.run_at(0);
    let mut log = Log::new(start.world().members());
    let up = start.world().members().iter().filter(|id| start.world().status(*id) != Status::Down);
    for node in up {
        let host = log.index(Some(node));
        log.write(host, None, &format!("start {node}"));
    }
    log.follow_messages(None, history.sent_at_start());
    for event in history.events_of(history.branch()) {
        log.add(event, &history.protocol().label(&event.action));
    }
    Ok(log.text)
}

/// For each node, how many of its events are known. The last entry is for the network.
type Clock = Vec<u32>;

struct Log {
    members: Members,
    /// The names of the nodes and of the network.
    names: Vec<String>,
    /// The clocks of the nodes and of the network.
    clocks: Vec<Clock>,
    /// The sender's clock for each message in transit.
    in_transit: LiteMap<FlightName, Clock>,
    text: String,
}

impl Log {
    fn new(members: Members) -> Self {
        let names: Vec<String> = members.iter().map(|node| node.to_string()).chain(["network".to_owned()]).collect();
        let clocks = vec![vec![0; names.len()]; names.len()];
        Self { members, names, clocks, in_transit: LiteMap::new_vec(), text: HEADER.to_owned() }
    }

    /// The index of a node, or of the network.
    fn index(&self, node: Option<NodeId>) -> usize {
        node.and_then(|node| self.members.index(node)).unwrap_or(self.members.count())
    }

    fn add(&mut self, event: &Event, label: &str) {
        let node = match &event.action {
            LabeledAction::Lose(_)
            | LabeledAction::Drop(_)
            | LabeledAction::Duplicate(_)
            | LabeledAction::Delay(..)
            | LabeledAction::Isolate(_)
            | LabeledAction::Rejoin(_) => None,
            action => action.happens_to(),
        };
        let (host, message) = (self.index(node), event.action.flight());
        self.write(host, message, label);
        self.follow_messages(message, &event.messages);
    }

    /// Writes an event. `message` is the one that it's about, if any.
    fn write(&mut self, host: usize, message: Option<FlightName>, label: &str) {
        let clock = &mut self.clocks[host];
        if let Some(sent) = message.and_then(|name| self.in_transit.get(&name)) {
            clock.iter_mut().zip(sent).for_each(|(known, sent)| *known = (*known).max(*sent));
        }
        clock[host] += 1;
        let known = self.names.iter().zip(clock.iter()).filter(|(_, events)| **events > 0);
        let known: Vec<String> = known.map(|(name, events)| format!("\"{name}\":{events}")).collect();
        // Requests can contain any character, but an event has only one line.
        let label = label.replace(char::is_control, " ");
        self.text += &format!("{} {{{}}}\n{label}\n", self.names[host], known.join(", "));
    }

    /// Remembers the clocks of new messages. Copies have the clock of the message that was duplicated.
    fn follow_messages(&mut self, original: Option<FlightName>, messages: &[MessageChange]) {
        let copied = original.and_then(|name| self.in_transit.get(&name).cloned());
        for MessageChange { name, status, .. } in messages {
            if *status != MessageStatus::Sent {
                self.in_transit.remove(name);
                continue;
            }
            let sender = || self.clocks[self.index(Some(name.from))].clone();
            let clock = copied.clone().filter(|_| name.copy > 0).unwrap_or_else(sender);
            self.in_transit.insert(*name, clock);
        }
    }
}
