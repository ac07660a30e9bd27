//! The parts of a world, for searches that store many worlds. Two worlds that differ by one action share most of their
//! parts.

use std::sync::Arc;

use crate::{
    CompactSort, Protocol, Renaming, Spec, Symmetry, World,
    network::{Flight, Packet},
    world::{Drive, UnforcedWrites},
};

pub use crate::{network::Link as LinkPart, world::Node as NodePart};

/// The members of a world.
pub type Nodes<P> = [Arc<NodePart<P>>];
/// The links of a world.
pub type Links<P> = [Arc<LinkPart<<P as Protocol>::Message>>];

impl<P: Protocol> World<P> {
    /// All members, in the order of [`crate::Members::iter`].
    pub fn node_parts(&self) -> &Nodes<P> {
        &self.nodes
    }

    /// Both directions of all links, sorted by sender and then receiver. The list includes unused links from each
    /// member to itself.
    pub fn link_parts(&self) -> &Links<P> {
        self.network.links()
    }

    /// All members and links, so that the caller can replace some of them.
    pub fn parts_mut(&mut self) -> (&mut Nodes<P>, &mut Links<P>) {
        (&mut self.nodes, self.network.links_shared_mut())
    }

    /// Creates a world of the same cluster from these parts.
    ///
    /// # Panics
    /// If the number of nodes or links differs from this world's.
    pub fn with_parts(
        &self,
        nodes: impl Iterator<Item = Arc<NodePart<P>>>,
        links: impl Iterator<Item = Arc<LinkPart<P::Message>>>,
    ) -> Self {
        let nodes: Vec<_> = nodes.collect();
        assert_eq!(nodes.len(), self.nodes.len(), "a world has as many nodes as its cluster");
        Self {
            cluster: self.cluster.clone(),
            nodes,
            network: self.network.with_links(links.collect()),
            timing: self.timing,
        }
    }
}

impl<P: Protocol> NodePart<P> {
    /// Returns a copy that shares neither its memory nor its disk with this one.
    #[must_use]
    pub fn unshared(&self) -> Self {
        let mut copy = self.clone();
        copy.state.as_mut().map(Arc::make_mut);
        Arc::make_mut(&mut copy.drive.disk);
        copy
    }

    /// Returns a copy with renamed members in its state, disk and timers. The caller has to move it to its new index.
    pub fn renamed(&self, symmetry: &Symmetry<P>, renaming: &Renaming) -> Self
    where
        P: Spec,
    {
        let disk = |disk: &Arc<P::Disk>| Arc::new((symmetry.disk)(disk, renaming));
        let unforced = self.drive.unforced.as_ref().map(|unforced| UnforcedWrites {
            durable: disk(&unforced.durable),
            writes: unforced.writes.iter().map(|write| (symmetry.write)(write, renaming)).collect(),
        });
        let timers =
            self.timers.iter().map(|(timer, countdown)| ((symmetry.timer)(timer, renaming), countdown.clone()));
        let mut timers: Vec<_> = timers.collect();
        timers.compact_sort();
        Self {
            status: self.status,
            state: self.state.as_ref().map(|state| Arc::new((symmetry.state)(state, renaming))),
            drive: Drive { disk: disk(&self.drive.disk), unforced },
            timers,
            ticks_since_slip: self.ticks_since_slip,
            just_resumed: self.just_resumed,
        }
    }
}

impl<M: Clone + Ord> LinkPart<M> {
    /// Returns a copy with renamed members in its messages. `ordered` is true for FIFO links.
    pub fn renamed<P: Spec<Message = M>>(&self, ordered: bool, symmetry: &Symmetry<P>, renaming: &Renaming) -> Self {
        let renamed = |flight: &Flight<M>| Flight {
            packet: match &flight.packet {
                Packet::Message(message) => Packet::Message((symmetry.message)(message, renaming)),
                Packet::Closed => Packet::Closed,
            },
            left: flight.left,
        };
        let mut flights: Vec<_> = self.flights.iter().map(renamed).collect();
        if !ordered {
            flights.compact_sort();
        }
        Self { flights, cut: self.cut }
    }
}
