//! The moves on the things of a scene. [`quorum_lesson::controls`] has their rules.

use quorum_kernel::Status;
use quorum_lesson::controls::{self, Control, NodeControls};

use super::{Fate, FlightView, LinkView, NodeStatus, NodeView, Scene};

impl Scene {
    /// The verbs of the actions that the learner can use, or `None` if all are allowed.
    pub fn allowed_verbs(&self) -> Option<&[String]> {
        let lesson = self.lesson.as_ref()?;
        lesson.puzzle.as_ref().map(|puzzle| &puzzle.verbs[..]).or(lesson.controls.as_deref())
    }

    /// The moves with one verb on a node.
    pub fn on_node(&self, verb: &str, node: &NodeView) -> Vec<Control> {
        let controls = NodeControls {
            id: node.id,
            status: match node.status {
                NodeStatus::Up => Status::Up,
                NodeStatus::Paused => Status::Paused { left: None },
                NodeStatus::Down => Status::Down,
            },
            is_isolated: node.isolated,
            timers: node.timers.iter().map(|timer| timer.fire.clone()).collect(),
            request: node.request.as_ref().map(|(_, label)| label.clone()),
            samples: self.sample_requests.iter().map(String::as_str).collect(),
        };
        controls.list(verb, &|other| self.allowed_verbs().is_none_or(|verbs| verbs.iter().any(|it| it == other)))
    }

    /// The moves with one verb on a message. One that waits for a paused receiver can't arrive sooner or later.
    pub fn on_message(&self, verb: &str, flight: &FlightView) -> Vec<Control> {
        let delay_ms = self.lesson.as_ref().and_then(|lesson| Some(lesson.puzzle.as_ref()?.delay_ms));
        match (verb, &flight.fate) {
            (_, Fate::Flying) | ("drop" | "duplicate", Fate::Held) => controls::on_message(verb, &flight.id, delay_ms),
            _ => Vec::new(),
        }
    }
}

impl LinkView {
    /// The moves with one verb on this link.
    pub fn controls(&self, verb: &str) -> Vec<Control> {
        let Self { a, b, cut_ab, cut_ba } = *self;
        [controls::on_link(verb, [a, b], cut_ab, cut_ba), controls::on_link(verb, [b, a], cut_ba, cut_ab)].concat()
    }
}
