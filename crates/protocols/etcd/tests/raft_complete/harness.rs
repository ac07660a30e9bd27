//! A cluster that runs scripts, and how its transcripts look.

use quorum_etcd::raft_complete::{Answer, Note, RaftComplete, Write, describe};
use quorum_kernel::{NodeId, World};
use quorum_raft::{complete, raft::generic};
use quorum_testing::scripted::{self, Format};

pub type Harness = scripted::Harness<RaftFormat>;

pub struct RaftFormat;

impl Format for RaftFormat {
    type Protocol = RaftComplete;

    fn written(write: &Write) -> String {
        let Write::Log(write) = write else { return "its boot count".to_owned() };
        match write {
            complete::Write::Raft(generic::Write::Log { keep, entries }) => format!("{} after {keep}", entries.len()),
            complete::Write::Raft(write) => format!("{write:?}"),
            complete::Write::Snapshot(snapshot) => format!("a snapshot up to {}", snapshot.index),
            complete::Write::Compact(index) => format!("the log from {index}"),
            complete::Write::Install(snapshot) => format!("the leader's snapshot up to {}", snapshot.index),
        }
    }

    fn noted(node: NodeId, note: &Note) -> String {
        format!("{node} {}", describe::note(note).to_string().replace("raft-complete-", ""))
    }

    fn replied(reply: &Answer) -> String {
        reply.to_string()
    }

    fn logs(world: &World<RaftComplete>) -> String {
        let line = |id, disk: &complete::Disk<_>| {
            let (term, log) = (disk.raft.term, &disk.raft.log);
            format!(
                "{id} term {term}, snapshot {}, log {}..={}\n",
                disk.snapshot_index(),
                log.compacted() + 1,
                log.last_index()
            )
        };
        world.servers().map(|node| line(node.id, &node.disk.log)).collect()
    }
}

/// A cluster with two clients, in which n1 leads term 1 and every follower knows that its no-op is committed.
pub fn led(args: &str) -> Harness {
    Harness::with(&format!("clients=2 {args}")).after("fire n1 election; settle; fire n1 heartbeat; settle")
}
