//! The messages in flight, each with a name, the time it was sent and the time it's due.

use quorum_kernel::{Kind, LossReason, Members, NodeId};

use crate::{FlightName, Micros};

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight<M> {
    /// The name that labels use for it.
    pub name: FlightName,
    /// Its content.
    pub message: M,
    /// When it was sent.
    pub sent: Micros,
    /// When it's due at the receiver.
    pub due: Micros,
    /// When the network loses or duplicates it, if it does.
    pub(crate) halfway: Micros,
    pub(crate) fate: Fate,
}

/// What the network does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Delivered,
    /// It's delivered, and so is a copy.
    Duplicated,
    Lost,
}

/// A message that was delivered or lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FinishedFlight<M> {
    /// The message as it was in flight.
    pub flight: Flight<M>,
    /// When it was delivered or lost.
    pub at: Micros,
    /// Why it was lost, or `None` if it was delivered.
    pub why: Option<LossReason>,
}

/// The messages in flight on each link, and how many of each kind have been sent.
#[derive(Clone, Debug)]
pub(crate) struct MessagesInTransit<M> {
    members: Members,
    flights: Vec<Vec<Flight<M>>>,
    /// The number of messages in flight on all links.
    count: usize,
    /// How many messages of each kind have been sent on each link.
    sent: Vec<Vec<(Kind, u32)>>,
    /// The latest due time on each FIFO link. Later messages can't be due earlier.
    pub last_due: Vec<Micros>,
    /// How often the connection on each link has closed.
    pub closes: Vec<u32>,
}

impl<M: Clone + PartialEq> MessagesInTransit<M> {
    pub fn new(members: Members) -> Self {
        let links = members.count() * members.count();
        Self {
            members,
            flights: vec![Vec::new(); links],
            count: 0,
            sent: vec![Vec::new(); links],
            last_due: vec![0; links],
            closes: vec![0; links],
        }
    }

    /// The index of the link between two members, or `None` if one of them isn't a member.
    pub fn link_index(&self, from: NodeId, to: NodeId) -> Option<usize> {
        Some(self.members.index(from)? * self.members.count() + self.members.index(to)?)
    }

    /// Counts another message of a kind on a link. Returns its number, from 1.
    pub fn next_ordinal(&mut self, link_index: usize, kind: Kind) -> u32 {
        let sent = &mut self.sent[link_index];
        let Some((_, count)) = sent.iter_mut().find(|(other, _)| *other == kind) else {
            sent.push((kind, 1));
            return 1;
        };
        *count += 1;
        *count
    }

    pub fn push(&mut self, link_index: usize, flight: Flight<M>) {
        self.count += 1;
        self.flights[link_index].push(flight);
    }

    /// The number of messages in flight on all links.
    pub fn count(&self) -> usize {
        self.count
    }

    /// The message that a full buffer would lose.
    pub fn last_on_fullest_link(&self) -> Option<FlightName> {
        Some(self.flights.iter().max_by_key(|flights| flights.len())?.last()?.name)
    }

    pub fn get(&self, name: FlightName) -> Option<&Flight<M>> {
        let link_index = self.link_index(name.from, name.to)?;
        self.flights[link_index].iter().find(|flight| flight.name == name)
    }

    pub fn get_mut(&mut self, name: FlightName) -> Option<&mut Flight<M>> {
        let link_index = self.link_index(name.from, name.to)?;
        self.flights[link_index].iter_mut().find(|flight| flight.name == name)
    }

    /// Removes a message from its link: the one with this name if its content matches, otherwise the first one with
    /// this content. To the kernel, equal messages are the same. Only their names tell them apart.
    pub fn take(&mut self, from: NodeId, to: NodeId, message: &M, name: Option<FlightName>) -> Option<Flight<M>> {
        let link_index = self.link_index(from, to)?;
        let flights = &mut self.flights[link_index];
        let named = name.and_then(|name| flights.iter().position(|flight| flight.name == name));
        let named = named.filter(|at| flights[*at].message == *message);
        let at = named.or_else(|| flights.iter().position(|flight| flight.message == *message))?;
        self.count -= 1;
        Some(flights.remove(at))
    }

    /// The next free copy number of a message.
    pub fn next_copy(&self, name: FlightName) -> u8 {
        let Some(link_index) = self.link_index(name.from, name.to) else { return 1 };
        let same = |other: &FlightName| (other.kind, other.ordinal) == (name.kind, name.ordinal);
        let last =
            self.flights[link_index].iter().filter(|flight| same(&flight.name)).map(|flight| flight.name.copy).max();
        last.unwrap_or(0).saturating_add(1)
    }

    pub fn iter(&self) -> impl Iterator<Item = &Flight<M>> {
        self.flights.iter().flatten()
    }
}
