//! The run that a step is made from.

use quorum_kernel::Text;
use quorum_lesson::Lesson;
use quorum_sim::{History, Label, Micros, Origin, Recording, Scenario};
use serde_json::{Value, json};

use super::{no_run, problem};
use crate::{
    any_protocol::AnyProtocol,
    bound::{BoundMove, BoundStep, Task},
    move_writer::{Moment, MoveWriter},
    script::play,
};

/// How long a run without moves plays on, so that something happens in it.
const PLAYS_ON: Micros = 500_000;

/// The kind of message that an action is about.
pub fn kind(label: &Label) -> Option<String> {
    Some(label.message()?.split([' ', '#']).nth(1)?.to_owned())
}

/// A manual action in a run.
pub struct Action {
    /// The number of its event.
    pub index: u32,
    pub at: Micros,
    pub label: Label,
}

/// A run, and the moment at which the step starts. It ends at the history's cursor.
pub struct Tape {
    pub history: History,
    pub start: Moment,
}

impl Tape {
    /// The run up to the end of a step. If the step has no moves, the tape starts with the last step that has some.
    pub fn of_step(protocol: &AnyProtocol, lesson: &Lesson, index: usize) -> Result<Self, Text> {
        let first = lesson.steps[..=index].iter().rposition(|step| step.frame.start.is_some()).unwrap_or(0);
        let mut tape = Self::new(protocol, lesson.scenario_of(index))?;
        for index in first..=index {
            let step = BoundStep::new(protocol, lesson, index).map_err(problem)?;
            tape.play(step.start.as_deref().unwrap_or_default())?;
            let script = step.task.script();
            if index == first || !script.is_empty() {
                tape.start = tape.end();
            }
            if let Task::Turn { .. } = step.task {
                step.run_to_turn(&mut tape.history).map_err(|why| why.text())?;
            }
            tape.play(&script)?;
        }
        if tape.start == tape.end() || matches!(lesson.steps[index].kind(), "turn" | "watch") {
            tape.play(&[BoundMove::RunFor(PLAYS_ON)])?;
        }
        Ok(tape)
    }

    /// The run up to the recording's cursor. If it only breaks a property later, as one from a search does, it ends there.
    pub fn of_recording(protocol: &AnyProtocol, recording: &Recording) -> Result<Self, Text> {
        let mut tape = Self::new(protocol, recording.scenario.clone())?;
        recording.replay_in(&mut tape.history).map_err(|bad| bad.text())?;
        let (cursor, at) = tape.end();
        while tape.broken().is_empty() && tape.history.index() < tape.history.len() {
            tape.history.seek(tape.history.index() + 1);
        }
        if tape.broken().is_empty() {
            tape.history.seek(cursor);
            tape.history.set_time(at);
        }
        if tape.end().0 == 0 {
            return Err(no_run());
        }
        Ok(match recording.step_from {
            Some(index) if index < tape.end().0 => Self { start: tape.after_event(index), ..tape },
            _ => tape.starting_after(0),
        })
    }

    fn new(protocol: &AnyProtocol, scenario: Scenario) -> Result<Self, Text> {
        Ok(Self { history: History::of(protocol.info, scenario).map_err(|bad| bad.text())?, start: (0, 0) })
    }

    fn play(&mut self, moves: &[BoundMove]) -> Result<(), Text> {
        play(moves, &mut self.history).map_err(|why| why.text())
    }

    /// Starts the step right before the action that follows the first `setup` ones, or else right after the last one.
    pub fn starting_after(self, setup: usize) -> Self {
        let actions = self.actions();
        let start = match (actions.get(setup), actions.last()) {
            (Some(next), _) => (next.index - 1, next.at),
            (None, last) => last.map_or((0, 0), |last| (last.index, last.at)),
        };
        Self { start, ..self }
    }

    pub fn end(&self) -> Moment {
        (self.history.index(), self.history.at())
    }

    /// The number, time and label of each event, and whether it's a manual action.
    pub fn events(&self) -> impl Iterator<Item = (Action, bool)> {
        let events = (1..=self.history.index()).zip(self.history.events_of(self.history.branch()));
        events.map(|(index, event)| {
            (Action { index, at: event.at, label: self.history.label(event) }, event.origin == Origin::Manual)
        })
    }

    pub fn actions(&self) -> Vec<Action> {
        self.events().filter_map(|(action, is_manual)| is_manual.then_some(action)).collect()
    }

    /// The actions after a moment.
    pub fn actions_after(&self, (index, _): Moment) -> Vec<Action> {
        self.actions().into_iter().filter(|action| action.index > index).collect()
    }

    pub fn after_event(&self, index: u32) -> Moment {
        (index, self.history.event(self.history.branch(), index).map_or(0, |event| event.at))
    }

    /// The moment `span` before the start, unless an action is in between.
    pub fn before_start(&self, span: Micros) -> Moment {
        let (index, at) = (self.start.0, self.start.1.saturating_sub(span));
        let earlier = self.events().take(index as usize).filter(|(event, is_manual)| *is_manual || event.at <= at);
        earlier.last().map_or((0, at), |(event, _)| (event.index, event.at.max(at)))
    }

    /// The safety properties that are false at the end, but not at the start.
    pub fn broken(&self) -> Vec<&'static str> {
        let is_false = |run: &quorum_sim::Run, id| run.verdict(id).is_some_and(|verdict| !verdict.holds);
        let mut broken = self.history.protocol().safety_properties();
        broken.retain(|id| is_false(self.history.run(), id) && !is_false(&self.history.run_at(self.start.0), id));
        broken
    }

    pub fn moves(&self, from: Moment, to: Moment) -> Vec<Value> {
        MoveWriter::new(&self.history, from).up_to(to)
    }

    /// The fields of a step that starts at this moment. Its `cluster` has whatever differs from the lesson's scenario.
    pub fn frame(&self, lesson: &Value, start: Moment) -> Value {
        let scenario: &Scenario = self.history.run().scenario();
        let base =
            serde_json::from_value::<Scenario>(lesson["scenario"].clone()).ok().map_or(json!({}), |it| json!(it));
        let (own, mut cluster) = (json!(scenario), json!({}));
        for name in ["servers", "clients", "seed", "mutant"].into_iter().filter(|name| own[name] != base[name]) {
            cluster[name] = if name == "clients" { scenario.clients.into() } else { own[name].clone() };
        }
        if own["network"] != base["network"] {
            cluster["network"] = json!(scenario.network);
        }
        for setting in self.history.protocol().settings {
            let value = |of: &Value| of["options"][setting.id].as_u64().unwrap_or(setting.default.into());
            if value(&own) != value(&base) {
                cluster["options"][setting.id] = value(&own).into();
            }
        }
        json!({ "id": "step", "cluster": cluster, "start": self.moves((0, 0), start) })
    }
}
