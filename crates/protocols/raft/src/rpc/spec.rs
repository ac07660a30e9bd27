//! What the protocol guarantees.

use std::collections::BTreeSet;

use quorum_common::property::{self, always};
use quorum_kernel::{NodeId, Property, Shared, Spec, TraceEvent, World, text};

use super::{Rpc, Write};

/// What the property remembers about a run: the calls that were executed, by client and ID.
type Ghost = property::Ghost<BTreeSet<(NodeId, u32)>>;

impl Spec for Rpc {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const { &[always("at-most-once", fold, |ghost, _| text!("rpc-executed-once", calls = ghost.len()))] }
    }
}

fn fold(ghost: &mut Shared<Ghost>, _: &World<Rpc>, happened: &[TraceEvent<Rpc>]) {
    for event in happened {
        if let TraceEvent::Wrote { write: Write::Sell(client, id), .. } = event
            && !ghost.insert((*client, *id))
        {
            ghost.break_with(text!("rpc-executed-twice", client, id));
        }
    }
}
