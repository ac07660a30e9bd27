//! Transcripts for any protocol, made of what the lab shows about it.

use std::marker::PhantomData;

use quorum_kernel::{LabProtocol, NodeRef, World};

use super::Format;

/// Notes are their texts' IDs, and `logs` lists each node's [facts](quorum_kernel::Inspect::FACTS).
pub struct StandardFormat<P>(PhantomData<P>);

impl<P: LabProtocol> Format for StandardFormat<P> {
    type Protocol = P;

    /// A fact that needs a key gets `x`.
    fn logs(world: &World<P>) -> String {
        let line = |node: NodeRef<'_, P>| {
            let facts = P::FACTS.iter().filter_map(|(form, _)| {
                let (name, key) = form.split_once(' ').map_or((*form, ""), |(name, _)| (name, "x"));
                let values = P::fact(&node, name, key);
                (!values.is_empty()).then(|| format!(" {name}=[{}]", values.join(", ")))
            });
            let facts: String = facts.collect();
            (!facts.is_empty()).then(|| format!("{}{facts}\n", node.id))
        };
        world.nodes().filter_map(line).collect()
    }
}
