//! A cluster that runs scripts, and how its transcripts look.

use quorum_kernel::World;
use quorum_raft::rpc::{Reply, Rpc, Write};
use quorum_testing::scripted::{self, Format};

pub type Harness = scripted::Harness<RpcFormat>;

pub struct RpcFormat;

impl Format for RpcFormat {
    type Protocol = Rpc;

    fn written(write: &Write) -> String {
        format!("{write:?}")
    }

    fn replied(reply: &Reply) -> String {
        format!("{reply:?}")
    }

    fn logs(world: &World<Rpc>) -> String {
        world.nodes().map(|node| format!("{} {:?}\n", node.id, node.disk)).collect()
    }
}
