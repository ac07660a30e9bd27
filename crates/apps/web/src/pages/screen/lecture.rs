//! Lets a lecturer take back each press of the main button.

use quorum_scene_core::{Command, Scene};

use crate::hooks::Session;

/// A moment at which the lecture has waited.
struct Stop {
    step: u32,
    /// Whether anything had happened in the step.
    tried: bool,
    event: u32,
}

/// The way back.
#[derive(Default)]
pub struct Trail {
    stops: Vec<Stop>,
    /// Whether the last press went back, so that the narrator continues with its last thought.
    pub is_returning: bool,
}

impl Trail {
    pub fn is_empty(&self) -> bool {
        self.stops.is_empty()
    }

    /// Remembers the moment that the lecture leaves.
    pub fn leave(&mut self, scene: &Scene) {
        let stop = scene.lesson.as_ref().map(|it| Stop { step: it.step, tried: it.tried, event: scene.clock.event });
        self.stops.extend(stop);
        self.is_returning = false;
    }

    pub fn go_back(&mut self, session: &Session) {
        let Some(Stop { step, tried, event }) = self.stops.pop() else { return };
        self.is_returning = true;
        let is_open = session.scene().is_some_and(|scene| scene.lesson.as_ref().is_some_and(|it| it.step == step));
        if !is_open || !tried {
            session.jump(Command::StartAt { index: step });
        }
        if tried {
            if !is_open {
                session.ask(Command::Demonstrate);
                session.ask(Command::Solve);
            }
            session.jump(Command::Seek { event });
        }
    }
}
