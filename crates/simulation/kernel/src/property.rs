//! A protocol's specification: its properties, each with the fault model under which it holds, and its symmetry.

use core::fmt::Debug;

use crate::{NodeId, Protocol, Rename, Shared, Text, TraceEvent, Value, World};

/// When a property must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// In every state.
    Always,
    /// At some point, once all faults are healed and time goes on. See also [`Spec::WHILE_FAULTS_LAST`].
    Eventually,
    /// In at least one state of some run. This shows that something is possible at all. Once true, it stays true in that run.
    Sometimes,
}

/// The faults under which a property is guaranteed. Tests show that other faults can break it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultModel {
    /// Messages can be lost, delayed or reordered, and links can be cut.
    pub loss: bool,
    /// Messages can be duplicated.
    pub duplication: bool,
    /// Nodes can crash and restart from their disks.
    pub crash: bool,
    /// Nodes can lose their disks.
    pub wipe: bool,
    /// Nodes can pause, and clocks can be wrong.
    pub timing: bool,
}

impl FaultModel {
    /// All faults except a lost disk. Asynchronous consensus guarantees safety under these.
    pub const ALL_BUT_WIPE: Self = Self { loss: true, duplication: true, crash: true, wipe: false, timing: true };

    /// Whether this model includes all faults of another one.
    pub fn covers(self, other: Self) -> bool {
        let faults = |fault_model: Self| {
            [fault_model.loss, fault_model.duplication, fault_model.crash, fault_model.wipe, fault_model.timing]
        };
        faults(self).into_iter().zip(faults(other)).all(|(ours, theirs)| ours || !theirs)
    }
}

/// Whether a property holds in a state, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether it holds.
    pub holds: bool,
    /// The reason, as text for people.
    pub detail: Text,
}

/// A protocol with properties.
pub trait Spec: Protocol {
    /// What properties remember about a run beyond its state, such as chosen values or earlier leaders. Each property
    /// updates its own copy. In a search, it's only part of the state if that property is checked.
    type Ghost: Value + Default;

    /// The IDs of the [`Mode::Eventually`] properties that don't wait for repairs: they have to become true while links
    /// stay cut and nodes stay down. Such a property has to be true if the faults leave too little of the cluster.
    const WHILE_FAULTS_LAST: &'static [&'static str] = &[];

    /// The properties.
    fn properties() -> &'static [Property<Self>];

    /// The properties that are checked and shown in a cluster with this configuration. They have to be the first ones
    /// of [`Spec::properties`]. Use this to leave out properties about a feature that's switched off.
    fn properties_in(_config: &Self::Config) -> &'static [Property<Self>] {
        Self::properties()
    }

    /// Whether the property with this ghost state is only true because it has let something pass: the faults
    /// went beyond its assumptions, or the check gave up. Sweeps count such runs.
    fn is_excused(_ghost: &Self::Ghost) -> bool {
        false
    }

    /// Whether the property's assumptions allow this node to lose its unforced writes now. If they don't, most sweeps
    /// let the crash keep them, so that the property isn't excused.
    fn can_lose_writes(_ghost: &Self::Ghost, _config: &Self::Config, _id: NodeId) -> bool {
        true
    }

    /// Which members are interchangeable, so that a search can treat states that only differ in their names as one. By
    /// default, none are. A correct symmetry makes a search several times smaller, and a wrong one hides bugs.
    fn symmetry() -> Option<Symmetry<Self>> {
        None
    }
}

/// Which members are interchangeable, and how to rename members in each kind of value.
///
/// Only declare a symmetry if renaming a state and then taking a step has the same result as taking the step and then
/// renaming. That's not the case if the protocol compares node IDs, or visits members in the order of their numbers.
pub struct Symmetry<P: Spec> {
    /// The sets of interchangeable members in a cluster with this configuration. They must not overlap.
    pub sets: fn(&P::Config) -> Vec<Vec<NodeId>>,
    /// Whether they are interchangeable even if a crash can happen between two effects of a step. They aren't if a step
    /// sends messages to them in the order of their numbers.
    pub within_steps: bool,
    /// Renames members in a state.
    pub state: Rename<P::State>,
    /// Renames members on a disk.
    pub disk: Rename<P::Disk>,
    /// Renames members in a write.
    pub write: Rename<P::Write>,
    /// Renames members in a message.
    pub message: Rename<P::Message>,
    /// Renames members in a timer.
    pub timer: Rename<P::Timer>,
    /// Renames members in what a property remembers.
    pub ghost: Rename<P::Ghost>,
}

impl<P: Spec> Debug for Symmetry<P> {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("Symmetry")
    }
}

/// Updates what a property remembers with the events of one action.
pub type Fold<P> = fn(&mut Shared<<P as Spec>::Ghost>, &World<P>, &[TraceEvent<P>]);

/// One named property.
pub struct Property<P: Spec> {
    /// Its ID, such as `election-safety`. The text catalog has its name, with the protocol's ID in front:
    /// `raft-election-safety`.
    pub id: &'static str,
    /// When it must hold.
    pub mode: Mode,
    /// The faults under which a cluster with this configuration guarantees it, or `None` if it never does.
    pub fault_model: fn(&P::Config) -> Option<FaultModel>,
    /// Updates the ghost state with the events of one action. The world is the one after the whole action. Only change
    /// the ghost state if necessary, because searches then have to copy it.
    pub fold: Fold<P>,
    /// Whether it holds now. This is called after every event of a sweep or search, so it has to be fast.
    pub holds: fn(&P::Ghost, &World<P>) -> bool,
    /// The reason why its verdict will never change again, if the ghost state remembers one.
    pub broken: fn(&P::Ghost) -> Option<&Text>,
    /// Why it holds or doesn't hold, as text for people. Only used if there's no such reason.
    pub detail: fn(&P::Ghost, &World<P>) -> Text,
}

impl<P: Spec> Property<P> {
    /// Whether it holds in this world, and why.
    pub fn verdict(&self, ghost: &P::Ghost, world: &World<P>) -> Verdict {
        let detail = (self.broken)(ghost).cloned().unwrap_or_else(|| (self.detail)(ghost, world));
        Verdict { holds: (self.holds)(ghost, world), detail }
    }
}

impl<P: Spec> Debug for Property<P> {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_tuple("Property").field(&self.id).finish()
    }
}

/// The ghost state of all of a protocol's properties during one run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Monitor<P: Spec> {
    ghosts: Vec<Shared<P::Ghost>>,
}

impl<P: Spec> Default for Monitor<P> {
    fn default() -> Self {
        Self { ghosts: P::properties().iter().map(|_| Shared::default()).collect() }
    }
}

impl<P: Spec> Monitor<P> {
    /// A monitor with these ghost states for the first of [`Spec::properties`]. The others remember nothing.
    pub fn with_ghosts(first: &[Shared<P::Ghost>]) -> Self {
        let ghost = |index| first.get(index).cloned().unwrap_or_default();
        Self { ghosts: (0..P::properties().len()).map(ghost).collect() }
    }

    /// Updates all properties with the events of one action. `world` is the state after it.
    pub fn observe(&mut self, world: &World<P>, happened: &[TraceEvent<P>]) {
        for (property, ghost) in P::properties_in(world.config()).iter().zip(&mut self.ghosts) {
            (property.fold)(ghost, world, happened);
        }
    }

    /// All properties with their verdicts in this world.
    pub fn verdicts(&self, world: &World<P>) -> Vec<(&'static Property<P>, Verdict)> {
        let properties = P::properties_in(world.config()).iter().zip(&self.ghosts);
        properties.map(|(property, ghost)| (property, property.verdict(ghost, world))).collect()
    }

    /// The first property that doesn't hold, although this configuration guarantees that it always does, and the
    /// reason.
    pub fn violation(&self, world: &World<P>) -> Option<(&'static Property<P>, Text)> {
        let config = world.config();
        self.broken(world, |property| property.mode == Mode::Always && (property.fault_model)(config).is_some())
    }

    /// The first property that doesn't hold, of those for which `include` returns true, and the reason.
    pub fn broken(
        &self,
        world: &World<P>,
        include: impl Fn(&Property<P>) -> bool,
    ) -> Option<(&'static Property<P>, Text)> {
        P::properties_in(world.config())
            .iter()
            .zip(&self.ghosts)
            .filter(|(property, _)| include(property))
            .find(|(property, ghost)| !(property.holds)(ghost, world))
            .map(|(property, ghost)| (property, property.verdict(ghost, world).detail))
    }

    /// The ghost state of a property.
    pub fn memory(&self, property: &Property<P>) -> Shared<P::Ghost> {
        let index = P::properties().iter().position(|other| other.id == property.id);
        index.map(|index| self.ghosts[index].clone()).unwrap_or_default()
    }

    /// The ghost state of the property with this index in [`Spec::properties`].
    pub fn ghost_at(&self, index: usize) -> &P::Ghost {
        &self.ghosts[index]
    }

    /// The ghost state of the property with this ID, if there is one.
    pub fn ghost(&self, id: &str) -> Option<&P::Ghost> {
        P::properties().iter().zip(&self.ghosts).find(|(property, _)| property.id == id).map(|(_, ghost)| &**ghost)
    }
}
