//! Saves runs, opens recordings, and keeps a black box in case the engine breaks.

use quorum_kernel::Text;
use quorum_lesson::SavedProgress;
use quorum_lesson_runner::BoundLesson;
use quorum_sim::{ACTIONS_MAX, ProtocolInfo, RECORDING_BYTES_MAX, Recording, Replay};

use crate::{
    Problem, bad_recording,
    open_run::{BlackBoxVersion, OpenRun},
};

impl OpenRun {
    /// Replays a recording. If it comes with a lesson, the step that was open is opened again.
    pub fn of_recording(
        protocol: &'static ProtocolInfo,
        recording: &Recording,
        lesson: Option<BoundLesson>,
        saved: &SavedProgress,
    ) -> Result<Self, Problem> {
        let Replay { history, departure } = recording.replay_with(protocol).map_err(|error| bad_recording(&error))?;
        let mut message = recording.remark(&history, departure.as_ref());
        let mut open_run = Self::of(history, lesson, saved);
        if let Some(player) = &mut open_run.player {
            let step_index = |id: &String| player.lesson().steps.iter().position(|step| step.id == *id);
            let step = recording.step.as_ref().and_then(step_index);
            if let (None, Some(missing)) = (step, &recording.step) {
                message = message.or_else(|| Some(Text::new("departure-step").with("step", missing.as_str())));
            }
            // If the run differs from the recording, it can end before the step began.
            let from = recording.step_from.filter(|index| step.is_some() && *index <= open_run.history.len());
            player.resume(step.unwrap_or(0), from.map(|index| (0, index)), &open_run.history);
        }
        open_run.departure = message;
        open_run.replay_last_event();
        open_run.observe()?;
        Ok(open_run)
    }

    /// Replaces the open run with a recording. If `property` is a safety property, the cursor goes to the event that
    /// makes it false.
    pub fn show(&mut self, json: &str, property: Option<&str>) -> Result<(), Problem> {
        let protocol = self.history.protocol();
        let recording = Recording::parse(json).map_err(|error| bad_recording(&error))?;
        let Replay { history, departure } = recording.replay_with(protocol).map_err(|error| bad_recording(&error))?;
        let remark = recording.remark(&history, departure.as_ref());
        self.replace_history(history);
        self.departure = remark;
        if let Some(player) = &mut self.player {
            player.show(&self.history);
        }
        let always = |id: &&str| protocol.safety_properties().contains(id);
        let broke = property.filter(always).and_then(|property| {
            let event = self.history.broke_at(property, self.history.len()).filter(|event| *event > 0)?;
            Some((property, event))
        });
        match broke {
            Some((property, event)) => {
                self.seek(event);
                self.remember_broken(property);
            }
            // A liveness property has no such event. Only the whole run shows that it never becomes true.
            None => self.replay_last_event(),
        }
        self.observe()
    }

    /// The current branch as a recording in JSON.
    pub fn saved(&self) -> Result<String, Problem> {
        let recording = self.with_lesson(Recording::of(&self.history));
        let actions = recording.actions.len();
        if actions > ACTIONS_MAX {
            return Err(Problem { text: Text::new("problem-too-long").with("acts", actions).with("max", ACTIONS_MAX) });
        }
        let json = json(&recording);
        if json.len() > RECORDING_BYTES_MAX {
            let text = Text::new("problem-too-large").with("bytes", json.len()).with("max", RECORDING_BYTES_MAX);
            return Err(Problem { text });
        }
        Ok(json)
    }

    /// A recording with which the page can save the run if the engine breaks. `None` if nothing has changed since the
    /// last one.
    pub fn black_box(&mut self) -> Option<String> {
        let now: BlackBoxVersion = (
            self.history.branch(),
            self.history.manual_actions(),
            self.player.as_ref().map(quorum_lesson_runner::Player::step),
        );
        if self.last_black_box.replace(now) == Some(now) {
            return None;
        }
        Some(json(&self.with_lesson(Recording::brief(&self.history))))
    }

    fn with_lesson(&self, recording: Recording) -> Recording {
        let Some(player) = &self.player else { return recording };
        let lesson = player.lesson();
        let opened = player.opened().filter(|(branch, index)| self.history.shares(*branch, *index));
        Recording {
            lesson: Some(lesson.lesson.id.clone()),
            step: Some(lesson.steps[player.step()].id.clone()),
            step_from: opened.map(|(_, index)| index),
            ..recording
        }
    }
}

fn json(recording: &Recording) -> String {
    serde_json::to_string(recording).expect("a recording is plain data")
}
