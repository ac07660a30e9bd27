//! What an open run keeps for its space-time diagram from scene to scene.

pub(crate) mod track;

use quorum_sim::{Event, History, LabeledAction, Origin};

use crate::DiagramOptions;
use track::{EventFacts, EventKind, Track};

/// The diagram of an open run: what the reader wants to see, and what's kept from scene to scene.
#[derive(Debug, Default)]
pub struct Diagram {
    pub options: DiagramOptions,
    /// The cursor's branch and event when the reader scrolled. Once the cursor moves, the diagram follows it again.
    pub scrolled_at: (usize, u32),
    pub current: Option<BranchTrack>,
    pub compared: Option<BranchTrack>,
}

/// The track of one branch.
#[derive(Debug)]
pub struct BranchTrack {
    pub branch: usize,
    /// The branch that shares its axis.
    aligned_with: Option<usize>,
    /// The digest of the run at the last event of the track. Another run has a different one.
    chain: Option<u64>,
    pub track: Track,
}

impl Diagram {
    /// Sets what the reader wants to see. Ignores looks that the protocol doesn't have, and branches that don't exist.
    pub fn set(&mut self, options: DiagramOptions, history: &History) {
        let mut hidden: Vec<_> = (history.protocol().legend)().into_iter().map(|(look, _)| look).collect();
        hidden.retain(|look| options.hidden.contains(look));
        hidden.dedup();
        let compared = options.compared.filter(|branch| (*branch as usize) < history.branches().len());
        self.options = DiagramOptions { around: options.around, hidden, compared };
        self.scrolled_at = (history.branch(), history.index());
    }

    /// Forgets the previous run, but not which messages the reader has hidden.
    pub fn forget_run(&mut self) {
        let hidden = core::mem::take(&mut self.options.hidden);
        *self = Self { options: DiagramOptions { hidden, ..DiagramOptions::default() }, ..Self::default() };
    }

    /// Takes in the events that are new since the last scene.
    pub fn update(&mut self, history: &History) {
        let current = history.branch();
        let other = self.compared_branch(history);
        let known = (self.current.take(), self.compared.take());
        let mut track = self.track(known.0, history, current, other);
        self.compared = other.map(|other| {
            let mut compared = self.track(known.1, history, other, Some(current));
            track.track.align(&mut compared.track, history.shared(current, other));
            compared
        });
        self.current = Some(track);
    }

    /// The branch to compare with, unless it's the current one.
    fn compared_branch(&self, history: &History) -> Option<usize> {
        let other = self.options.compared.map(|branch| branch as usize);
        other.filter(|other| *other != history.branch() && *other < history.branches().len())
    }

    /// Continues a track, or starts again if it belongs to something else.
    fn track(
        &self,
        known: Option<BranchTrack>,
        history: &History,
        branch: usize,
        aligned_with: Option<usize>,
    ) -> BranchTrack {
        let is_usable = |known: &BranchTrack| {
            let last = history.event(branch, known.track.len()).map(|event| event.chain);
            (known.branch, known.aligned_with, known.chain) == (branch, aligned_with, last)
                && known.track.hidden() == self.options.hidden
        };
        let mut known = known.filter(is_usable).unwrap_or_else(|| {
            let network = &history.run().scenario().network.default;
            let hop = network.latency_us + network.jitter_us / 2;
            let track = Track::new(hop, self.options.hidden.clone(), history.sent_at_start());
            BranchTrack { branch, aligned_with, chain: None, track }
        });
        for index in known.track.len() + 1..=history.branches()[branch].len() {
            let event = history.event(branch, index).expect("within the branch");
            known.track.push(facts(event));
            known.chain = Some(event.chain);
        }
        known
    }
}

/// What matters about an event, whatever the protocol.
fn facts(event: &Event) -> EventFacts<'_> {
    let kind = match &event.action {
        LabeledAction::Crash { node, .. } | LabeledAction::Wipe(node) => EventKind::Outage { node: *node, down: true },
        LabeledAction::CrashDuring { step, .. } => {
            step.happens_to().map_or(EventKind::Other, |node| EventKind::Outage { node, down: true })
        }
        LabeledAction::Restart(node) => EventKind::Outage { node: *node, down: false },
        LabeledAction::Cut(_) => EventKind::Link { cut: true },
        LabeledAction::Heal(_) => EventKind::Link { cut: false },
        LabeledAction::Deliver(_)
        | LabeledAction::Lose(_)
        | LabeledAction::Duplicate(_)
        | LabeledAction::Fire { .. }
            if event.origin == Origin::Due =>
        {
            EventKind::Routine
        }
        _ => EventKind::Other,
    };
    EventFacts { at: event.at, messages: &event.messages, kind }
}
