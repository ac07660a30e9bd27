//! Assigns messages on the same link to parallel tracks, so that they don't cover each other.

use std::sync::Arc;

use quorum_scene_core::{Fate, FlightView};

/// Two messages on one track have to be at least this far apart, in pixels.
const MIN_DISTANCE: f64 = 21.0;
/// The last track, which is still within the width of a node. Messages share it if all tracks are taken.
const LAST_TRACK: u8 = 1;

/// Each message with its track, counted from 0. A message keeps its track as long as it's on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tracks(Vec<(Arc<FlightView>, u8)>);

impl Tracks {
    /// The track of the message with this index. Without tracks, all messages share the first one.
    pub fn of(&self, index: usize) -> u8 {
        self.0.get(index).map_or(0, |(_, track)| *track)
    }

    /// The tracks for these messages. Messages that already have a track keep it. `length` returns the approximate
    /// length of a message's path in pixels.
    pub fn next(&self, flights: &[Arc<FlightView>], length: impl Fn(&FlightView) -> f64) -> Self {
        let mut tracks = self.known(flights);
        for (index, flight) in flights.iter().enumerate() {
            if tracks[index].is_some() {
                continue;
            }
            let length = length(flight);
            let is_near = |other: &FlightView| {
                (other.from, other.to) == (flight.from, flight.to)
                    && min_distance(flight, other) * length < MIN_DISTANCE
            };
            let is_taken =
                |track| flights.iter().zip(&tracks).any(|(other, taken)| *taken == Some(track) && is_near(other));
            tracks[index] = Some((0..LAST_TRACK).find(|track| !is_taken(*track)).unwrap_or(LAST_TRACK));
        }
        Self(flights.iter().cloned().zip(tracks.into_iter().flatten()).collect())
    }

    /// The track that each of these messages already has.
    fn known(&self, flights: &[Arc<FlightView>]) -> Vec<Option<u8>> {
        // Most messages keep their order, so each search starts where the last one ended.
        let mut start = 0;
        let find = |flight: &Arc<FlightView>| {
            let is_same = |old: &FlightView| old.sent_us == flight.sent_us && old.id == flight.id;
            start = (start..self.0.len()).chain(0..start).find(|index| is_same(&self.0[*index].0))?;
            Some(self.0[start].1)
        };
        flights.iter().map(find).collect()
    }
}

/// The smallest distance between two messages in the same direction, as a fraction of the path.
fn min_distance(a: &FlightView, b: &FlightView) -> f64 {
    let (a_from, a_to) = visible_span(a);
    let (b_from, b_to) = visible_span(b);
    let (from, to) = (a_from.max(b_from), a_to.min(b_to));
    if to < from {
        // They are never on the stage at the same time.
        return 1.0;
    }
    let gap = |time: f64| progress(a, time) - progress(b, time);
    let (first, last) = (gap(from), gap(to));
    if first.signum() == last.signum() { first.abs().min(last.abs()) } else { 0.0 }
}

/// When a message appears on the stage and when it leaves, in microseconds. A lost message stays where it was lost.
fn visible_span(flight: &FlightView) -> (f64, f64) {
    match flight.fate {
        Fate::Lost { at_us, .. } => (at_us as f64, f64::MAX),
        _ => (flight.sent_us as f64, flight.due_us as f64),
    }
}

/// How far a message has come at a time, from 0 at the sender to 1 at the receiver.
pub fn progress(flight: &FlightView, now_us: f64) -> f64 {
    let now = match &flight.fate {
        Fate::Flying => now_us,
        Fate::Lost { at_us, .. } => *at_us as f64,
        Fate::Held | Fate::Delivered => return 1.0,
    };
    let (sent, due) = (flight.sent_us as f64, flight.due_us as f64);
    if due > sent { ((now - sent) / (due - sent)).clamp(0.0, 1.0) } else { 1.0 }
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{
        NodeId,
        inspect::{Glyph, Look, Tone},
    };

    use super::*;

    fn flight(number: u32, sent_us: u64, due_us: u64) -> Arc<FlightView> {
        Arc::new(FlightView {
            tag: None,
            title: None,
            id: format!("n1>n2 Vote#{number}"),
            from: NodeId::server(1),
            to: NodeId::server(2),
            name: format!("Vote#{number}"),
            kind: "Vote".to_owned(),
            look: Look { glyph: Glyph::DiscCheck, tone: Tone::Grant },
            sent_us,
            due_us,
            fate: Fate::Flying,
            expected_loss: None,
            fields: Vec::new().into(),
        })
    }

    fn tracks(flights: &[Arc<FlightView>]) -> Vec<u8> {
        let tracks = Tracks::default().next(flights, |_| 200.0);
        (0..flights.len()).map(|index| tracks.of(index)).collect()
    }

    #[test]
    fn messages_that_keep_their_distance_share_a_track() {
        assert_eq!(tracks(&[flight(1, 0, 100), flight(2, 50, 150)]), [0, 0]);
    }

    #[test]
    fn a_message_that_overtakes_another_takes_the_next_track() {
        assert_eq!(tracks(&[flight(1, 0, 100), flight(2, 20, 60)]), [0, 1]);
        assert_eq!(tracks(&[flight(1, 0, 100), flight(2, 0, 100), flight(3, 1, 101)]), [0, 1, 1]);
    }

    #[test]
    fn a_message_keeps_its_track_when_others_go() {
        let (first, second) = (flight(1, 0, 100), flight(2, 0, 100));
        let before = Tracks::default().next(&[first, second.clone()], |_| 200.0);
        let after = before.next(std::slice::from_ref(&second), |_| 200.0);
        assert_eq!(after.0, [(second, 1)]);
    }

    #[test]
    fn a_message_moves_at_constant_speed_and_stops_where_it_was_lost() {
        let mut message = flight(1, 100, 200);
        assert_eq!(progress(&message, 150.0), 0.5);
        assert_eq!(progress(&message, 500.0), 1.0);
        Arc::make_mut(&mut message).fate = Fate::Lost { at_us: 125, why: quorum_kernel::Text::new("x") };
        assert_eq!(progress(&message, 500.0), 0.25);
    }
}
