//! What led to an event, and what it led to: along the lane of each node, and along delivered messages.

use quorum_scene::{CausalPastView, DiagramBranch, DiagramMessage, DiagramPlace};

/// How an event is related to the one that the reader points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It's that event.
    Same,
    /// It happened before, and can have led to that event.
    Cause,
    /// It happened later, and can have been caused by that event.
    Effect,
    /// Neither event can have influenced the other.
    None,
}

/// The relation of each event of a branch to one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Relations {
    relations: Vec<Relation>,
    /// Each event's number and index, in order.
    places: Vec<(u32, usize)>,
}

impl Relations {
    /// Finds everything that's related to the event at this index. Only looks at events that are shown.
    pub fn new(branch: &DiagramBranch, at: usize) -> Self {
        let events = &branch.events;
        let places = places(branch);
        let mut causes: Vec<Vec<usize>> = vec![Vec::new(); events.len()];
        for (index, event) in events.iter().enumerate().filter(|(_, it)| matches!(it.place, DiagramPlace::Node(_))) {
            causes[index].extend(events[..index].iter().rposition(|earlier| earlier.place == event.place));
        }
        for message in &branch.messages {
            let ends = (index_of(&places, message.sent), message.ended.and_then(|event| index_of(&places, event)));
            if let (Some(sent), Some(ended)) = ends {
                causes[ended].push(sent);
            }
        }
        let mut relations = vec![Relation::None; events.len()];
        relations[at] = Relation::Same;
        // Causes always come first, so one pass in each direction finds them all.
        for index in (0..=at).rev() {
            if relations[index] != Relation::None {
                for cause in &causes[index] {
                    relations[*cause] = Relation::Cause;
                }
            }
        }
        for index in at + 1..events.len() {
            let follows = |cause: &usize| matches!(relations[*cause], Relation::Same | Relation::Effect);
            if causes[index].iter().any(follows) {
                relations[index] = Relation::Effect;
            }
        }
        Self { relations, places }
    }

    /// Marks the causes that “Why?” has found.
    pub fn of_past(branch: &DiagramBranch, past: &CausalPastView) -> Self {
        let (places, mut relations) = (places(branch), vec![Relation::None; branch.events.len()]);
        for event in past.marks.iter().map(|mark| mark.event).chain(past.rows.iter().map(|row| row.event)) {
            if let Some(index) = index_of(&places, event) {
                relations[index] = if event == past.event { Relation::Same } else { Relation::Cause };
            }
        }
        Self { relations, places }
    }

    /// The relation of the event at this index.
    pub fn of(&self, index: usize) -> Relation {
        self.relations[index]
    }

    /// Whether a message connects two related events.
    pub fn connects(&self, message: &DiagramMessage) -> bool {
        let relation = |event: u32| index_of(&self.places, event).map(|index| self.relations[index]);
        let (sent, ended) = (relation(message.sent), message.ended.and_then(relation));
        matches!(
            (sent, ended),
            (Some(Relation::Cause), Some(Relation::Cause | Relation::Same))
                | (Some(Relation::Same | Relation::Effect), Some(Relation::Effect) | None)
        )
    }

    /// How many events have this relation.
    pub fn count(&self, relation: Relation) -> usize {
        self.relations.iter().filter(|other| **other == relation).count()
    }
}

fn places(branch: &DiagramBranch) -> Vec<(u32, usize)> {
    branch.events.iter().enumerate().filter_map(|(index, event)| Some((event.event?, index))).collect()
}

fn index_of(places: &[(u32, usize)], event: u32) -> Option<usize> {
    Some(places[places.binary_search_by_key(&event, |(number, _)| *number).ok()?].1)
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{
        NodeId, Text,
        inspect::{Glyph, Look, Tone},
    };
    use quorum_scene::{DiagramEvent, DiagramFate, EventIcon};

    use super::*;

    fn event(number: u32, node: u8) -> DiagramEvent {
        DiagramEvent {
            logical_time: None,
            cut: None,
            event: Some(number),
            x: number,
            time_us: 0,
            place: DiagramPlace::Node(NodeId::server(node)),
            icon: EventIcon::Deliver,
            look: None,
            label: String::new(),
            words: Text::new("x").into(),
            is_manual: false,
            folded_us: None,
        }
    }

    fn message(sent: u32, ended: Option<u32>) -> DiagramMessage {
        DiagramMessage {
            tag: None,
            id: String::new(),
            from: NodeId::server(1),
            to: NodeId::server(2),
            look: Look { glyph: Glyph::DiscCheck, tone: Tone::Grant },
            sent,
            sent_x: 0,
            copy_of: None,
            ended,
            end_x: None,
            fate: DiagramFate::Delivered,
        }
    }

    #[test]
    fn causes_and_effects_follow_lanes_and_messages() {
        use Relation::{Cause, Effect, None as Unrelated, Same};
        // n1: 10, 13. n2: 11, 14. n3: 12, 15. Messages: 10 → 11, 11 → 15, 12 → 13.
        let events = [(10, 1), (11, 2), (12, 3), (13, 1), (14, 2), (15, 3)].map(|(number, node)| event(number, node));
        let messages = vec![message(10, Some(11)), message(11, Some(15)), message(12, Some(13)), message(11, None)];
        let branch = DiagramBranch { events: events.into(), messages, ..DiagramBranch::default() };
        let relations = Relations::new(&branch, 1);
        let all: Vec<Relation> = (0..6).map(|index| relations.of(index)).collect();
        assert_eq!(all, [Cause, Same, Unrelated, Unrelated, Effect, Effect]);
        let connected: Vec<bool> = branch.messages.iter().map(|message| relations.connects(message)).collect();
        assert_eq!(connected, [true, true, false, true]);
        assert_eq!((relations.count(Cause), relations.count(Effect)), (1, 2));
    }
}
