//! What the events of a run sent and wrote, for `quorum run --json`. Other tools can check a run with it.

use quorum_kernel::{Trace, TraceEvent};
use quorum_sim::{Erased, History, MessageChange, MessageStatus, ProtocolInfo};
use serde::Serialize;
use serde_json::Value;

/// The messages and disk writes of one event.
#[derive(Default, Serialize)]
pub struct Contents {
    /// The messages that nodes sent, in order.
    sent: Vec<SentMessage>,
    /// The changes to disks, in order.
    written: Vec<DiskWrite>,
}

#[derive(Serialize)]
struct SentMessage {
    /// The message's name, as in the labels of later events: `n1>n3 RequestVote#2`.
    message: String,
    /// Its content, as the protocol's code has it.
    content: Value,
}

#[derive(Serialize)]
struct DiskWrite {
    node: String,
    /// Whether the node waited until the write was on disk. If not, a crash can undo it.
    forced: bool,
    /// The change, as the protocol's code has it.
    change: Value,
}

/// What happened when the nodes started, followed by the same for each event up to the cursor.
pub fn contents(history: &History) -> Vec<Contents> {
    let mut run = history.run_at(0);
    let mut trace = run.trace_of_start();
    let mut all = vec![Contents::of(history.protocol(), &trace, history.sent_at_start())];
    for event in history.events_of(history.branch()).take(history.index() as usize) {
        run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
        all.push(Contents::of(history.protocol(), &trace, &event.messages));
    }
    all
}

/// For each event up to the cursor, the fields of the message that it delivered, if its protocol wants them told.
pub fn delivered(history: &History) -> impl Iterator<Item = Option<String>> {
    let (mut run, mut trace) = (history.run_at(0), Trace::default());
    history.events_of(history.branch()).take(history.index() as usize).map(move |event| {
        run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
        let TraceEvent::Delivered { message, .. } = trace.happened.first()? else { return None };
        // This text comes from a learner's code.
        Some((history.protocol().contents)(message)?.replace(char::is_control, " "))
    })
}

impl Contents {
    fn of(protocol: &ProtocolInfo, trace: &Trace<Erased>, changes: &[MessageChange]) -> Self {
        // A copy isn't sent by its node.
        let sent = changes.iter().filter(|change| change.status == MessageStatus::Sent && change.name.copy == 0);
        let mut names = sent.map(|change| protocol.message_label(change.name));
        let mut contents = Self::default();
        for trace_event in &trace.happened {
            match trace_event {
                TraceEvent::Sent { message, .. } => {
                    let name = names.next().expect("each message that's sent has a name");
                    contents.sent.push(SentMessage { message: name, content: json(&(protocol.message_json)(message)) });
                }
                TraceEvent::Wrote { node, write, forced } => {
                    let change = json(&(protocol.write_json)(write));
                    contents.written.push(DiskWrite { node: node.to_string(), forced: *forced, change });
                }
                _ => {}
            }
        }
        contents
    }
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("messages and writes are plain data")
}
