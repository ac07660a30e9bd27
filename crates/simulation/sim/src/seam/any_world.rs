//! A world of any protocol, as runs and views read it.

use core::any::Any;

use quorum_kernel::{
    Channel, FaultModel, LabProtocol, LastingFault, Members, Mode, NodeId, Status, Text, World, digest,
    inspect::{Arrangement, Cargo, Dial, Face, Field, Picture, PictureSource, Ring, Slot, StateTable, Tally},
};

use crate::erased::{ErasedLabel, ErasedValue, downcast};

/// A property in a cluster with a certain configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyInfo {
    /// Its ID, such as `election-safety`.
    pub id: &'static str,
    /// When it must hold.
    pub mode: Mode,
    /// The faults under which the cluster guarantees it, or `None` if it never does.
    pub fault_model: Option<FaultModel>,
    /// Whether the cluster checks and shows it. See [`Spec::properties_in`](quorum_kernel::Spec::properties_in).
    pub is_checked: bool,
}

/// How a node differs between two worlds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Differences {
    /// Whether its memory differs.
    pub memory: bool,
    /// Whether its disk differs.
    pub disk: bool,
}

/// The parts of a [`PictureSource`] that aren't in the world.
#[expect(missing_docs, reason = "they're documented there")]
pub struct Surroundings<'a> {
    pub now: u32,
    pub notes: Vec<(u32, NodeId, &'a ErasedValue)>,
    pub clock: &'a dyn Fn(NodeId) -> u32,
    pub timers: Vec<(NodeId, ErasedLabel, u32, u32)>,
}

/// A [`World`] of any protocol. Most methods call the one with the same name in [`World`],
/// [`Inspect`](quorum_kernel::Inspect) or [`LabProtocol`], and panic if a node isn't a member.
#[expect(missing_docs, reason = "they're documented where they lead")]
pub trait AnyWorld: Any {
    /// A clone, which is cheap.
    fn boxed(&self) -> Box<dyn AnyWorld>;
    fn members(&self) -> Members;
    fn status(&self, id: NodeId) -> Status;
    fn unforced_writes(&self, id: NodeId) -> usize;
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;
    fn channel(&self, from: NodeId, to: NodeId) -> Channel;
    fn digest(&self) -> u64;
    /// Compares a node with the same one in another world of this protocol.
    fn differences(&self, other: &dyn AnyWorld, id: NodeId) -> Differences;

    fn properties(&self) -> Vec<PropertyInfo>;
    fn starts_down(&self, id: NodeId) -> bool;
    fn uses_link(&self, a: NodeId, b: NodeId) -> bool;
    fn sample_requests(&self) -> &'static [&'static str];
    fn has_local_reads(&self) -> bool;
    fn max_drift_ppm(&self) -> u32;
    fn sweep_percent(&self) -> u64;
    /// The ID of the first [`Limit`](quorum_kernel::Limit) that covers a fault.
    fn limit(&self, fault: LastingFault) -> Option<&'static str>;
    fn logical_time(&self, note: &ErasedValue) -> Option<String>;

    /// `None` while the node is down.
    fn face(&self, id: NodeId) -> Option<Face>;
    fn badge_down(&self, id: NodeId) -> Option<Text>;
    fn keeps(&self, id: NodeId) -> Text;
    /// `None` while the node is down.
    fn memory(&self, id: NodeId) -> Option<Vec<Field>>;
    fn durable(&self, id: NodeId) -> Vec<Field>;
    fn slots(&self, id: NodeId) -> Vec<Slot>;
    fn fact(&self, id: NodeId, name: &str, key: &str) -> Vec<String>;
    fn request_about(&self, id: NodeId) -> Option<(Text, ErasedLabel)>;

    fn arrangement(&self) -> Arrangement;
    fn tallies(&self) -> Vec<Tally>;
    fn state_tables(&self) -> Vec<StateTable>;
    fn ring(&self) -> Option<Ring>;
    fn dials(&self) -> Vec<Dial>;
    fn picture(&self, around: &Surroundings<'_>) -> Option<Picture>;
    fn cargo(&self, message: &ErasedValue) -> Cargo;
}

impl<P: LabProtocol> AnyWorld for World<P> {
    fn boxed(&self) -> Box<dyn AnyWorld> {
        Box::new(self.clone())
    }

    fn members(&self) -> Members {
        Self::members(self)
    }

    fn status(&self, id: NodeId) -> Status {
        self.node(id).status
    }

    fn unforced_writes(&self, id: NodeId) -> usize {
        self.node(id).unforced_writes
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        Self::is_cut(self, from, to)
    }

    fn channel(&self, from: NodeId, to: NodeId) -> Channel {
        Self::channel(self, from, to)
    }

    fn digest(&self) -> u64 {
        digest(self)
    }

    fn differences(&self, other: &dyn AnyWorld, id: NodeId) -> Differences {
        let (ours, theirs) = (self.node(id), downcast::<Self>(other).node(id));
        Differences { memory: ours.state != theirs.state, disk: ours.disk != theirs.disk }
    }

    fn properties(&self) -> Vec<PropertyInfo> {
        let (checked, mut all) = (P::properties_in(self.config()).len(), Vec::new());
        for property in P::properties() {
            let fault_model = (property.fault_model)(self.config());
            let is_checked = all.len() < checked;
            all.push(PropertyInfo { id: property.id, mode: property.mode, fault_model, is_checked });
        }
        all
    }

    fn starts_down(&self, id: NodeId) -> bool {
        P::starts_down(self.config(), id)
    }

    fn uses_link(&self, a: NodeId, b: NodeId) -> bool {
        P::uses_link(self.config(), a, b)
    }

    fn sample_requests(&self) -> &'static [&'static str] {
        P::sample_requests_in(self.config())
    }

    fn has_local_reads(&self) -> bool {
        P::has_local_reads(self.config())
    }

    fn max_drift_ppm(&self) -> u32 {
        P::max_drift_ppm(self.config())
    }

    fn sweep_percent(&self) -> u64 {
        P::sweep_percent(self.config())
    }

    fn limit(&self, fault: LastingFault) -> Option<&'static str> {
        Some(P::ENDURANCE?.limits.iter().find(|limit| (limit.covers)(self.config(), fault))?.id)
    }

    fn logical_time(&self, note: &ErasedValue) -> Option<String> {
        P::logical_time(self.config(), note.get())
    }

    fn face(&self, id: NodeId) -> Option<Face> {
        let node = self.node(id);
        Some(P::face(self.config(), id, node.state?, node.disk))
    }

    fn badge_down(&self, id: NodeId) -> Option<Text> {
        P::badge_down(self.node(id).disk)
    }

    fn keeps(&self, id: NodeId) -> Text {
        P::keeps(self.node(id).disk)
    }

    fn memory(&self, id: NodeId) -> Option<Vec<Field>> {
        Some(P::memory(self.config(), id, self.node(id).state?))
    }

    fn durable(&self, id: NodeId) -> Vec<Field> {
        P::durable(self.config(), id, self.node(id).disk)
    }

    fn slots(&self, id: NodeId) -> Vec<Slot> {
        let node = self.node(id);
        P::slots(node.state, node.disk)
    }

    fn fact(&self, id: NodeId, name: &str, key: &str) -> Vec<String> {
        P::fact(&self.node(id), name, key)
    }

    fn request_about(&self, id: NodeId) -> Option<(Text, ErasedLabel)> {
        let (words, request) = P::request_about(self, id)?;
        Some((words, ErasedLabel::new(request)))
    }

    fn arrangement(&self) -> Arrangement {
        P::arrangement(self)
    }

    fn tallies(&self) -> Vec<Tally> {
        P::tallies(self)
    }

    fn state_tables(&self) -> Vec<StateTable> {
        P::state_tables(self)
    }

    fn ring(&self) -> Option<Ring> {
        if P::RING { P::ring(self) } else { None }
    }

    fn dials(&self) -> Vec<Dial> {
        let Some(load) = P::LOAD else { return Vec::new() };
        (load.dials)(self)
    }

    fn picture(&self, around: &Surroundings<'_>) -> Option<Picture> {
        let draw = P::PICTURE?.draw;
        let notes: Vec<_> = around.notes.iter().map(|(at, node, note)| (*at, *node, note.get())).collect();
        let timers: Vec<_> =
            around.timers.iter().map(|(node, timer, set, due)| (*node, timer.get(), *set, *due)).collect();
        Some(draw(&PictureSource { world: self, now: around.now, notes: &notes, clock: around.clock, timers: &timers }))
    }

    fn cargo(&self, message: &ErasedValue) -> Cargo {
        P::PICTURE.map_or(Cargo::Hidden, |picture| (picture.cargo)(message.get()))
    }
}
