//! Clusters that run scripts, and how their transcripts look.

use std::marker::PhantomData;

use quorum_kernel::{LabProtocol, NodeRef, World};
use quorum_testing::scripted::{self, Format};

pub type Harness<P> = scripted::Harness<Plain<P>>;

pub struct Plain<P>(PhantomData<P>);

impl<P: LabProtocol> Format for Plain<P> {
    type Protocol = P;

    fn logs(world: &World<P>) -> String {
        let face = |node: NodeRef<'_, P>| match node.state {
            Some(state) => format!("{} {}\n", node.id, P::face(world.config(), node.id, state, node.disk).caption),
            None => format!("{} is down\n", node.id),
        };
        world.nodes().map(face).collect()
    }
}
