//! The scripts in `src/rpc/testscripts/`.

use quorum_kernel::{Choice, LabProtocol, NodeId, Text, World};
use quorum_raft::rpc::{Reply, Rpc, Write};

use crate::scripted::{
    golden,
    harness::{Harness, Result, Tested},
};

/// Formats this protocol's writes, notes and replies for transcripts.
impl Tested for Rpc {
    fn written(write: &Write) -> String {
        format!("{write:?}")
    }

    fn noted(node: NodeId, note: &Text) -> String {
        format!("{node} notes {note}")
    }

    fn replied(reply: &Reply) -> String {
        format!("{reply:?}")
    }

    fn logs(world: &World<Rpc>) -> String {
        world.nodes().map(|node| format!("{} {:?}\n", node.id, node.disk)).collect()
    }
}

/// Builds the cluster for the command `cluster`, or `cluster forgets-calls` for the buggy variant.
fn cluster(mutant: &str) -> Result<Harness<Rpc>> {
    let mutant = Some(mutant.trim().to_owned()).filter(|id| !id.is_empty());
    Ok(Harness::new(Rpc::configure(&Choice { mutant, clients: 2, ..Rpc::default_choice() })?))
}

#[test]
fn scripts() {
    golden::check::<Rpc>("rpc/testscripts", 7, cluster);
}
