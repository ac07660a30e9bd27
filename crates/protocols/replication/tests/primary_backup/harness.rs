//! Clusters for the tests, and how transcripts show them.

use quorum_kernel::{Choice, Condition, LabProtocol, NodeId, Text, World};
use quorum_replication::primary_backup::{Answered, Entry, PrimaryBackup, Write};

use crate::scripted::harness::{self, Result, Tested};

pub type Harness = harness::Harness<PrimaryBackup>;

fn commands<'a>(entries: impl Iterator<Item = &'a Entry>) -> String {
    entries.map(|call| call.command.to_string()).collect::<Vec<_>>().join(", ")
}

impl Tested for PrimaryBackup {
    fn written(write: &Write) -> String {
        match write {
            Write::Log { keep, entries } => format!("[{}] after {keep}", commands(entries.iter())),
            Write::View(view) => format!("{view:?}"),
            Write::Start => "Start".to_owned(),
        }
    }

    fn noted(node: NodeId, note: &Text) -> String {
        format!("{node} notes {note}")
    }

    fn replied(reply: &Answered) -> String {
        reply.answer.to_string()
    }

    fn logs(world: &World<Self>) -> String {
        let line = |id| {
            let disk = world.node(id).disk;
            format!("{id} view {} {:?} [{}]\n", disk.view.number, disk.view.servers, commands(disk.log.iter()))
        };
        world.members().server_ids().map(line).collect()
    }
}

/// A cluster with two clients, described in words: `4 chain`, `2 no-service`, `3 reads-locally`. The number counts the
/// view service too.
pub fn cluster(words: &str) -> Result<Harness> {
    let mut choice = Choice { clients: 2, ..PrimaryBackup::default_choice() };
    for word in words.split_whitespace() {
        match (word, word.parse()) {
            (_, Ok(servers)) => choice.servers = servers,
            ("asynchronous", _) => choice.options.extend([("replication".to_owned(), 1)]),
            ("chain", _) => choice.options.extend([("replication".to_owned(), 2)]),
            ("no-service", _) => choice.options.extend([("view-service".to_owned(), 0)]),
            _ => choice.mutant = Some(word.to_owned()),
        }
    }
    Ok(Harness::new(PrimaryBackup::configure(&choice)?))
}

/// Runs a script whose commands are separated by semicolons or lines.
#[track_caller]
pub fn run(words: &str, script: &str) -> Harness {
    let mut lab = cluster(words).expect("a valid cluster");
    lab.run(&script.replace(';', "\n"));
    lab
}

/// The properties that are false, whether the cluster guarantees them or not.
pub fn broken(lab: &Harness) -> Vec<&'static str> {
    let verdicts = lab.monitor.verdicts(&lab.world).into_iter();
    verdicts.filter(|(_, verdict)| !verdict.holds).map(|(property, _)| property.id).collect()
}

pub fn holds(lab: &Harness, json: &str) -> bool {
    let condition: Condition<PrimaryBackup> = serde_json::from_str(json).expect("a valid condition");
    condition.holds(&lab.world, &lab.monitor)
}
