//! Where the events of a branch are drawn, and from where to where its messages go.
//!
//! This is computed once per event and kept, because positions depend on everything before them.

use litemap::LiteMap;
use quorum_kernel::{LossReason, NodeId, inspect::Look};
use quorum_sim::{FlightName, MessageChange, MessageStatus, Micros};

/// The smallest distance between two events, so that neither covers the other.
const DISTANCE_MIN: u64 = 15;
/// The largest distance between two events. Longer waits are folded.
const DISTANCE_MAX: u64 = 88;
/// The distance for the time that a message usually takes.
const DISTANCE_OF_HOP: u64 = 60;
/// A wait is labeled if it was this many times as long as it's drawn.
const FOLDED_FROM: u64 = 2;
/// What the diagram has to know about an event, whatever the protocol.
#[derive(Clone, Copy, Debug)]
pub struct EventFacts<'a> {
    pub at: Micros,
    pub messages: &'a [MessageChange],
    pub kind: EventKind,
}

/// How an event matters for the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// It's left out if the reader hides all its messages.
    Routine,
    /// A node went down or came back.
    Outage { node: NodeId, down: bool },
    /// A link was cut (`true`) or healed. If several change at the same time, they're drawn as one event.
    Link { cut: bool },
    /// It's always there.
    Other,
}

/// An event's place.
#[derive(Clone, Copy, Debug)]
struct Spot {
    at: Micros,
    x: u32,
    kind: EventKind,
    is_drawn: bool,
}

/// A message's way from the event that sent it to the event that ended it.
#[derive(Clone, Debug)]
pub struct Journey {
    pub name: FlightName,
    pub look: Look,
    pub tag: Option<String>,
    pub sent: u32,
    /// The event, and the reason if it was lost. `None` if it's still in transit.
    pub ended: Option<(u32, Option<LossReason>)>,
}

/// The events and messages of one branch, from the start of the run.
#[derive(Debug)]
pub struct Track {
    /// The time that a message usually takes.
    hop: Micros,
    hidden: Vec<Look>,
    /// The place of each event. The first one is the start of the run.
    spots: Vec<Spot>,
    /// The numbers of the events that are drawn.
    drawn: Vec<u32>,
    /// All messages, in the order in which they were sent.
    journeys: Vec<Journey>,
    /// The messages in transit, with their index in `journeys`.
    in_transit: LiteMap<FlightName, usize>,
    /// The events at which nodes went down (`true`) or came back.
    outages: Vec<(u32, NodeId, bool)>,
}

impl Track {
    /// A track without events. `sent_at_start` is what nodes sent when the run started.
    pub fn new(hop: Micros, hidden: Vec<Look>, sent_at_start: &[MessageChange]) -> Self {
        let start = Spot { at: 0, x: 0, kind: EventKind::Other, is_drawn: false };
        let mut track = Self {
            hop: hop.max(1),
            hidden,
            spots: vec![start],
            drawn: Vec::new(),
            journeys: Vec::new(),
            in_transit: LiteMap::new_vec(),
            outages: Vec::new(),
        };
        track.follow_messages(0, sent_at_start);
        track
    }

    /// The number of events.
    pub fn len(&self) -> u32 {
        number(self.spots.len() - 1)
    }

    /// The looks of the messages that are left out.
    pub fn hidden(&self) -> &[Look] {
        &self.hidden
    }

    /// Adds the next event.
    pub fn push(&mut self, event: EventFacts<'_>) {
        let index = number(self.spots.len());
        self.follow_messages(index, event.messages);
        let EventFacts { at, messages, kind } = event;
        if let EventKind::Outage { node, down } = kind {
            self.outages.push((index, node, down));
        }
        let last = self.spots[self.last_drawn() as usize];
        if self.is_hidden(kind, messages) {
            self.spots.push(Spot { at, x: last.x, kind, is_drawn: false });
            return;
        }
        let mut x = last.x + self.distance(at - last.at);
        if self.spots.last().is_some_and(|before| joins(before, at, kind)) {
            // Only the last one of the group is drawn.
            self.drawn.pop();
            self.spots[index as usize - 1].is_drawn = false;
            x = last.x;
        }
        self.drawn.push(index);
        self.spots.push(Spot { at, x, kind, is_drawn: true });
    }

    fn is_hidden(&self, kind: EventKind, messages: &[MessageChange]) -> bool {
        let hides = |message: &MessageChange| self.hidden.contains(&message.look);
        kind == EventKind::Routine && !messages.is_empty() && messages.iter().all(hides)
    }

    fn follow_messages(&mut self, index: u32, messages: &[MessageChange]) {
        for MessageChange { name, look, tag, status } in messages {
            let why = match status {
                MessageStatus::Sent => {
                    self.in_transit.insert(*name, self.journeys.len());
                    let tag = tag.clone();
                    self.journeys.push(Journey { name: *name, look: *look, tag, sent: index, ended: None });
                    continue;
                }
                MessageStatus::Delivered => None,
                MessageStatus::Lost(why) => Some(*why),
            };
            if let Some(journey) = self.in_transit.remove(name) {
                self.journeys[journey].ended = Some((index, why));
            }
        }
    }

    /// The distance between two events with this much time between them.
    pub fn distance(&self, gap: Micros) -> u32 {
        let natural = gap.saturating_mul(DISTANCE_OF_HOP) / self.hop;
        u32::try_from(natural.clamp(DISTANCE_MIN, DISTANCE_MAX)).unwrap_or(u32::MAX)
    }

    /// Whether the diagram folds a wait of this length, and should say so.
    pub fn folds(&self, gap: Micros) -> bool {
        gap.saturating_mul(DISTANCE_OF_HOP) / self.hop >= DISTANCE_MAX * FOLDED_FROM
    }

    /// The position of an event. 0 is the start of the run.
    pub fn x(&self, event: u32) -> u32 {
        self.spots.get(event as usize).map_or(0, |spot| spot.x)
    }

    /// When an event happened.
    pub fn at(&self, event: u32) -> Micros {
        self.spots.get(event as usize).map_or(0, |spot| spot.at)
    }

    /// The position of the last event up to this time.
    pub fn x_at(&self, at: Micros) -> u32 {
        let after = self.spots.partition_point(|spot| spot.at <= at);
        self.spots[after.saturating_sub(1)].x
    }

    /// The number of the last event that's drawn, or 0.
    pub fn last_drawn(&self) -> u32 {
        self.drawn.last().copied().unwrap_or(0)
    }

    /// The numbers of the events that are drawn.
    pub fn drawn(&self) -> &[u32] {
        &self.drawn
    }

    /// The event before this one, if it changed another link at the same time and isn't drawn on its own.
    pub fn joined(&self, event: u32) -> Option<u32> {
        let this = self.spots.get(event as usize)?;
        let before = event.checked_sub(1)?;
        joins(&self.spots[before as usize], this.at, this.kind).then_some(before)
    }

    /// The messages that were in transit between two positions, and aren't hidden.
    pub fn journeys(&self, from: u32, to: u32) -> impl Iterator<Item = &Journey> {
        let sent = self.journeys.partition_point(|journey| self.x(journey.sent) <= to);
        self.journeys[..sent].iter().filter(move |journey| {
            journey.ended.is_none_or(|(event, _)| self.x(event) >= from) && !self.hidden.contains(&journey.look)
        })
    }

    /// The periods when nodes were down, with their positions. `down` lists the nodes that don't start with the run.
    pub fn outages(&self, down: Vec<NodeId>) -> Vec<(NodeId, u32, Option<u32>)> {
        let mut periods: Vec<(NodeId, u32, Option<u32>)> = down.into_iter().map(|node| (node, 0, None)).collect();
        for (event, node, down) in &self.outages {
            let open = periods.iter_mut().rev().find(|(other, _, to)| other == node && to.is_none());
            match (open, down) {
                (Some((.., to)), false) => *to = Some(self.x(*event)),
                (None, true) => periods.push((*node, self.x(*event), None)),
                // A node that was already down lost its disk, or crashed again while it started.
                _ => {}
            }
        }
        periods
    }

    /// Puts two branches on the same axis. `shared` is the number of events that they have in common. Events that
    /// happen at the same time on both get the same position.
    pub fn align(&mut self, other: &mut Self, shared: u32) {
        let last = self.drawn[..self.drawn.partition_point(|event| *event <= shared)].last().copied().unwrap_or(0);
        let Spot { mut at, mut x, .. } = self.spots[last as usize];
        let tracks = [self, other];
        let mut next = [shared as usize + 1; 2];
        // Whether each branch already has an event at this position.
        let mut taken = [true; 2];
        loop {
            let times = [0, 1].map(|side| tracks[side].spots.get(next[side]).map(|spot| spot.at));
            let side = match times {
                [None, None] => break,
                [Some(_), None] => 0,
                [None, Some(_)] => 1,
                [Some(one), Some(two)] if one == two => usize::from(taken[0] && !taken[1]),
                [Some(one), Some(two)] => usize::from(two < one),
            };
            let event = next[side];
            next[side] += 1;
            let spot = tracks[side].spots[event];
            if spot.is_drawn {
                if spot.at > at || taken[side] {
                    x += tracks[side].distance(spot.at - at);
                    (at, taken) = (spot.at, [false; 2]);
                }
                taken[side] = true;
            }
            tracks[side].spots[event].x = x;
        }
    }
}

/// Whether an event changes another link at the same time as the one before it.
fn joins(before: &Spot, at: Micros, kind: EventKind) -> bool {
    matches!(kind, EventKind::Link { .. }) && (before.at, before.kind) == (at, kind)
}

fn number(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use quorum_kernel::inspect::{Glyph, Tone};

    use super::*;

    const HOP: Micros = 15_000;
    const VOTE: Look = Look { glyph: Glyph::DiscCheck, tone: Tone::Grant };
    const HEARTBEAT: Look = Look { glyph: Glyph::SquareEmpty, tone: Tone::Lead };

    fn message(ordinal: u32, look: Look, status: MessageStatus) -> MessageChange {
        let [from, to] = [1, 2].map(NodeId::server);
        let name = FlightName { from, to, kind: quorum_kernel::Kind(0), copy: 0, ordinal };
        MessageChange { name, look, tag: None, status }
    }

    fn add(track: &mut Track, at: Micros, kind: EventKind, messages: &[MessageChange]) {
        track.push(EventFacts { at, messages, kind });
    }

    fn track(hidden: &[Look], times: &[Micros]) -> Track {
        let mut track = Track::new(HOP, hidden.to_vec(), &[]);
        times.iter().for_each(|at| add(&mut track, *at, EventKind::Other, &[]));
        track
    }

    fn positions(track: &Track) -> Vec<u32> {
        (1..=track.len()).map(|event| track.x(event)).collect()
    }

    #[test]
    fn distances_grow_with_time_between_two_limits() {
        let track = track(&[], &[0, HOP, HOP + 1, 100 * HOP]);
        assert_eq!(positions(&track), [15, 75, 90, 178]);
        assert!(track.folds(99 * HOP) && !track.folds(HOP));
        assert_eq!(track.x_at(HOP), 75, "the last event up to then");
        assert_eq!(track.x_at(50 * HOP), 90);
    }

    #[test]
    fn links_that_change_at_the_same_time_are_one_event() {
        let mut track = track(&[], &[10]);
        for cut in [true, true, false] {
            add(&mut track, 20, EventKind::Link { cut }, &[]);
        }
        assert_eq!(track.drawn(), [1, 3, 4]);
        assert_eq!((track.joined(3), track.joined(2), track.joined(4)), (Some(2), None, None));
        assert_eq!(track.x(2), track.x(3));
    }

    #[test]
    fn hidden_messages_take_no_space_with_the_events_that_only_move_them() {
        let mut track = Track::new(HOP, vec![HEARTBEAT], &[]);
        add(&mut track, 0, EventKind::Routine, &[message(1, HEARTBEAT, MessageStatus::Sent)]);
        let answered = [message(1, HEARTBEAT, MessageStatus::Delivered), message(2, VOTE, MessageStatus::Sent)];
        add(&mut track, HOP, EventKind::Routine, &answered);
        add(&mut track, 2 * HOP, EventKind::Routine, &[message(2, VOTE, MessageStatus::Lost(LossReason::Cut))]);
        add(&mut track, 3 * HOP, EventKind::Routine, &[]);
        assert_eq!(track.drawn(), [2, 3, 4], "an event that sends something visible stays");
        let shown: Vec<_> = track.journeys(0, u32::MAX).map(|journey| (journey.sent, journey.ended)).collect();
        assert_eq!(shown, [(2, Some((3, Some(LossReason::Cut))))]);
        assert_eq!(track.journeys(track.x(4), u32::MAX).count(), 0, "the message ended earlier");
    }

    #[test]
    fn branches_share_an_axis_on_which_equal_times_have_equal_places() {
        let mut one = track(&[], &[HOP, 2 * HOP, 3 * HOP, 3 * HOP, 5 * HOP]);
        let mut other = track(&[], &[HOP, 3 * HOP, 3 * HOP, 4 * HOP]);
        let shared = one.x(1);
        one.align(&mut other, 1);
        assert_eq!((one.x(1), other.x(1)), (shared, shared));
        assert_eq!([one.x(3), one.x(4)], [other.x(2), other.x(3)]);
        assert!(one.x(2) < other.x(2) && one.x(4) < other.x(4) && other.x(4) < one.x(5));
    }

    #[test]
    fn a_node_is_down_from_its_crash_to_its_restart() {
        let [one, two] = [1, 2].map(NodeId::server);
        let mut track = track(&[], &[]);
        for (node, down) in [(one, true), (one, true), (one, false), (two, false), (one, true)] {
            add(&mut track, 0, EventKind::Outage { node, down }, &[]);
        }
        let x = |event| track.x(event);
        let expected = [(two, 0, Some(x(4))), (one, x(1), Some(x(3))), (one, x(5), None)];
        assert_eq!(track.outages(vec![two]), expected);
    }
}
