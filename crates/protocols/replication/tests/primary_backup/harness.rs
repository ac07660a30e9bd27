//! Clusters for the tests, and how transcripts show them.

use quorum_kernel::World;
use quorum_replication::primary_backup::{Answered, Entry, PrimaryBackup, Write};
use quorum_testing::scripted::{self, Format};

fn commands<'a>(entries: impl Iterator<Item = &'a Entry>) -> String {
    entries.map(|call| call.command.to_string()).collect::<Vec<_>>().join(", ")
}

pub type Harness = scripted::Harness<PrimaryBackupFormat>;

pub struct PrimaryBackupFormat;

impl Format for PrimaryBackupFormat {
    type Protocol = PrimaryBackup;

    fn written(write: &Write) -> String {
        match write {
            Write::Log { keep, entries } => format!("[{}] after {keep}", commands(entries.iter())),
            Write::View(view) => format!("{view:?}"),
            Write::Start => "Start".to_owned(),
        }
    }

    fn replied(reply: &Answered) -> String {
        reply.answer.to_string()
    }

    fn logs(world: &World<PrimaryBackup>) -> String {
        let line = |id| {
            let disk = world.node(id).disk;
            format!("{id} view {} {:?} [{}]\n", disk.view.number, disk.view.servers, commands(disk.log.iter()))
        };
        world.members().server_ids().map(line).collect()
    }
}

/// Runs a script in a cluster with two clients that's described in words: `4 chain`, `2 no-service`, `3 reads-locally`.
/// The number counts the view service too.
#[track_caller]
pub fn run(words: &str, script: &str) -> Harness {
    let args = words.split_whitespace().map(|word| match word {
        "asynchronous" => "replication=1",
        "chain" => "replication=2",
        "no-service" => "view-service=0",
        arg => arg,
    });
    Harness::with(&format!("clients=2 {}", args.collect::<Vec<_>>().join(" "))).after(script)
}
