//! A Zab cluster that runs scripts: transcript formatting, and queries for tests.

use std::fmt::Write as _;

use quorum_common::machine::Answer;
use quorum_kernel::{Action, ActionKind, NodeId, World};
use quorum_zab::zab::{AbandonReason, Disk, Note, Server, State, Txn, Write, Zab};

use crate::scripted::{
    harness::{self, Result, Tested},
    transcript::variant,
};

pub type Harness = harness::Harness<Zab>;

fn zxids<'a>(txns: impl IntoIterator<Item = &'a Txn>) -> String {
    txns.into_iter().map(|txn| txn.zxid.to_string()).collect::<Vec<_>>().join(" ")
}

impl Tested for Zab {
    fn written(write: &Write) -> String {
        match write {
            Write::AcceptedEpoch(epoch) => format!("accepted epoch {epoch}"),
            Write::CurrentEpoch(epoch) => format!("current epoch {epoch}"),
            Write::History { keep, txns } => format!("history: keeps {keep}, adds [{}]", zxids(txns.iter())),
            Write::Snapshot { snapshot, txns } => {
                format!("history: a snapshot up to {}, adds [{}]", snapshot.upto, zxids(txns.iter()))
            }
            Write::Boot => "the boot count".to_owned(),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        match note {
            Note::Looks { round } => format!("{node} looks for a leader, round {round}"),
            Note::Votes { leader } => format!("{node} votes for {leader}"),
            Note::Elected => format!("{node} is elected"),
            Note::Follows { leader } => format!("{node} follows {leader}"),
            Note::NewEpoch { epoch } => format!("{node} proposes epoch {epoch}"),
            Note::Synchronizes { epoch } => format!("{node} hands out its history in epoch {epoch}"),
            Note::TookOver { epoch } => format!("{node} takes over the history of epoch {epoch}"),
            Note::Established { epoch } => format!("{node} is primary of epoch {epoch}"),
            Note::Serves { epoch } => format!("{node} serves in epoch {epoch}"),
            Note::Truncated { keep } => format!("{node} cuts its history to {keep}"),
            Note::Broadcast { txn, .. } => format!("{node} broadcasts {}: {}", txn.zxid, txn.call.command),
            Note::Delivered { index, txn, .. } => {
                format!("{node} delivers {} as number {index}: {}", txn.zxid, txn.call.command)
            }
            Note::Abandons { why } => {
                let why = match why {
                    AbandonReason::Silence => "silence",
                    AbandonReason::NoQuorum => "no quorum",
                    AbandonReason::Behind => "a follower is ahead",
                    AbandonReason::Disconnected => "disconnected",
                    AbandonReason::LeaderFollows => "its leader follows",
                    AbandonReason::OldEpoch => "an old epoch",
                };
                format!("{node} gives up: {why}")
            }
        }
    }

    fn replied(reply: &Answer) -> String {
        reply.to_string()
    }

    /// One line per server: role, phase, epochs, history, and last delivered zxid.
    fn logs(world: &World<Zab>) -> String {
        let mut output = String::new();
        for node in world.servers() {
            let (role, delivered) = match node.state {
                Some(State::Server(server)) => {
                    let phase = variant(&server.role.phase()).to_lowercase();
                    (format!("{} {phase}", variant(&server.role).to_lowercase()), server.last_delivered.to_string())
                }
                _ => ("down".to_owned(), "-".to_owned()),
            };
            let Disk { accepted_epoch, current_epoch, history, .. } = node.disk;
            let snapshot = history.snapshot().map_or(String::new(), |snapshot| format!("..{} ", snapshot.upto));
            let (id, txns) = (node.id, zxids(history.iter()));
            let _ = writeln!(
                output,
                "{id} {role} accepted={accepted_epoch} current={current_epoch} history=[{snapshot}{txns}] delivered={delivered}"
            );
        }
        output
    }

    fn command(lab: &mut Harness, name: &str, words: &[&str]) -> Option<Result<String>> {
        match (name, words) {
            // Settles, fires each listed server's `decide` timer to end its election, and settles again.
            ("elect", nodes) => Some(
                nodes
                    .iter()
                    .try_fold(lab.command("settle").ok()?, |output, node| {
                        Ok(output + &lab.command(&format!("fire {node} decide"))?)
                    })
                    .and_then(|output| Ok(output + &lab.command("settle")?)),
            ),
            _ => None,
        }
    }
}

// Queries for tests.
impl Harness {
    /// The next action on a reliable network: a pending disconnect if there is one, or else delivering the oldest
    /// message.
    pub fn next_action(&self) -> Option<Action<Zab>> {
        let disconnects = self.world.enabled_of(|kind| kind == ActionKind::Disconnect);
        disconnects.into_iter().next().or_else(|| {
            let oldest = self.deliver_oldest_command()?;
            Some(Action::Step(self.step(&oldest).expect("the message is in flight")))
        })
    }

    fn deliver_oldest_command(&self) -> Option<String> {
        let first = self.flights_listed().lines().next().map(str::to_owned)?;
        Some(format!("deliver {first}"))
    }

    pub fn server(&self, number: u8) -> &Server {
        match self.world.node(NodeId::server(number)).state {
            Some(State::Server(server)) => server,
            _ => panic!("n{number} is down"),
        }
    }

    pub fn disk(&self, number: u8) -> &Disk {
        self.world.node(NodeId::server(number)).disk
    }

    /// Whether a server considers itself the primary.
    pub fn is_primary(&self, number: u8) -> bool {
        self.server(number).leader(NodeId::server(number)) == Some(NodeId::server(number))
    }

    /// A server's role and phase, such as `Following Broadcast`.
    pub fn role_and_phase(&self, number: u8) -> String {
        let role = &self.server(number).role;
        format!("{} {:?}", variant(role), role.phase())
    }

    /// The zxids in a server's history.
    pub fn history(&self, number: u8) -> String {
        zxids(self.disk(number).history.iter())
    }

    /// The last zxid that a server has delivered.
    pub fn delivered(&self, number: u8) -> String {
        self.server(number).last_delivered.to_string()
    }

    pub fn value(&self, number: u8, key: &str) -> Option<String> {
        self.server(number).machine.machine().get(key).map(|value| value.to_string())
    }
}
