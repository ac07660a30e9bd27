//! What a protocol draws in its lanes and measures for its charts during a run.

use quorum_kernel::{
    LabProtocol, SharedVec, TraceEvent, World,
    inspect::{Sample, Stroke},
};

use crate::Micros;

/// A run's strokes and samples, each with its time.
#[derive(Clone, Debug, Default)]
pub struct Drawings {
    pub(crate) strokes: SharedVec<(Micros, Stroke)>,
    pub(crate) samples: SharedVec<(Micros, Sample)>,
    /// The last [`Sample::Waiting`].
    waiting: u32,
    /// How many of the current action's last notes aren't true, because of a crash.
    pub(crate) untold_notes: usize,
}

impl Drawings {
    /// Adds what one action draws and measures. `world` is the state after it.
    pub(super) fn record<P: LabProtocol>(&mut self, at: Micros, world: &World<P>, happened: &[TraceEvent<P>]) {
        let is_note = |event: &TraceEvent<P>| matches!(event, TraceEvent::Noted { .. });
        let mut notes_left = happened.iter().filter(|event| is_note(event)).count();
        for event in happened {
            notes_left -= usize::from(is_note(event));
            if is_note(event) && notes_left < self.untold_notes {
                continue;
            }
            self.draw(at, P::strokes(world, event));
            if let (Some(load), TraceEvent::Noted { note, .. }) = (P::LOAD, event) {
                self.measure(at, (load.sample)(note));
            }
        }
        if let Some(load) = P::LOAD {
            let waiting = world.servers().filter_map(|node| node.state).map(load.waiting).sum();
            let has_changed = core::mem::replace(&mut self.waiting, waiting) != waiting;
            self.measure(at, has_changed.then_some(Sample::Waiting(waiting)));
        }
    }

    fn draw(&mut self, at: Micros, strokes: Vec<Stroke>) {
        strokes.into_iter().for_each(|stroke| self.strokes.push((at, stroke)));
    }

    fn measure(&mut self, at: Micros, sample: Option<Sample>) {
        sample.into_iter().for_each(|sample| self.samples.push((at, sample)));
    }
}
