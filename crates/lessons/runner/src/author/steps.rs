//! Writes a step of each kind from a run.

use quorum_kernel::Text;
use quorum_sim::Recording;
use serde_json::{Value, json};

use super::{Author, Goal, fields, no_run, tape::Tape};

/// The fields of a step that don't depend on its start and its goal.
const KEPT: [&str; 10] =
    ["id", "views", "real-time", "dials", "hints", "notes", "stakes", "incident", "graded", "any-seed"];

impl Author<'_> {
    pub(super) fn step_from_run(&self, json: &str) -> Result<Value, Text> {
        let recording = Recording::parse(json).map_err(|bad| bad.text())?;
        let mut tape = Tape::of_recording(self.protocol, &recording)?;
        if !recording.automatic {
            return self.puzzle_from_search(&tape);
        }
        let actions = tape.actions();
        let requests = actions.iter().take_while(|action| action.label.verb() == "invoke").count();
        // The first requests set the scene, unless they already do the harm.
        if recording.step_from.is_none() && requests > 0 && requests < actions.len() {
            tape = tape.starting_after(requests);
            if let Ok(puzzle) = self.write(&tape, "reach", None, &json!({})) {
                return Ok(puzzle);
            }
            tape = tape.starting_after(0);
        }
        self.write(&tape, "reach", None, &json!({})).or_else(|_| self.write(&tape, "do", None, &json!({})))
    }

    /// Writes a step again. It keeps its goal if it gets no other, and if that still works.
    pub(super) fn rewrite(&self, tape: &Tape, kind: &str, goal: Option<&Goal>, old: &Value) -> Result<Value, Text> {
        let mut step = match goal {
            Some(_) => self.write(tape, kind, goal, old),
            None => self.write(tape, kind, Goal::of(old).as_ref(), old).or_else(|_| self.write(tape, kind, None, old)),
        }?;
        for name in KEPT.into_iter().filter(|name| !old[name].is_null()) {
            fields(&mut step)[name] = old[name].clone();
        }
        Ok(step)
    }

    /// Without a goal, the step gets the first one that works.
    pub(super) fn write(&self, tape: &Tape, kind: &str, goal: Option<&Goal>, old: &Value) -> Result<Value, Text> {
        if kind == "hunt" {
            return self.hunt(tape);
        }
        let mut result = Err(Text::new(if kind == "turn" { "author-no-turn" } else { "author-no-goal" }));
        for goal in goal.map_or_else(|| self.goals(tape, kind), |goal| vec![goal.clone()]).iter().take(3) {
            result = match (kind, goal) {
                ("reach" | "break", Goal::Break(_) | Goal::Reach(_)) => self.puzzle(tape, goal, old),
                ("watch" | "do" | "predict", Goal::Reach(when)) => self.demonstration(tape, kind, Some(when), old),
                ("turn", Goal::Turn(label)) => self.turn(tape, label),
                _ => Err(no_run()),
            };
            if result.is_ok() {
                return result;
            }
        }
        if kind == "do" && goal.is_none() { self.demonstration(tape, kind, None, old) } else { result }
    }

    fn demonstration(&self, tape: &Tape, kind: &str, when: Option<&Value>, old: &Value) -> Result<Value, Text> {
        let mut step = tape.frame(self.lesson, tape.start);
        step["controls"] = json!([]);
        if kind != "watch" {
            step["moves"] = tape.moves(tape.start, tape.end()).into();
        }
        match when {
            Some(when) if kind == "predict" => {
                let id =
                    |index: usize, default: &str| old["answers"][index].get("id").cloned().unwrap_or(default.into());
                step["answers"] =
                    json!([{ "id": id(0, "yes"), "when": when }, { "id": id(1, "no"), "when": { "not": when } }]);
            }
            Some(when) => step["until"] = when.clone(),
            None => {}
        }
        self.checked(json!({ kind: step }))
    }

    /// The turn at the first event with this label. The right answer comes from the protocol without its bug.
    pub(super) fn turn(&self, tape: &Tape, label: &str) -> Result<Value, Text> {
        let event = tape.events().find(|(event, _)| event.label.as_str().split('#').next() == Some(label));
        let index = event.ok_or_else(no_run)?.0.index;
        let last_action = tape.actions().into_iter().rfind(|action| action.index < index);
        let mut step = tape.frame(self.lesson, last_action.map_or((0, 0), |it| (it.index, it.at)));
        (step["cluster"]["mutant"], step["on"]) = (Value::Null, label.into());
        step["moves"] = json!([{ "run-for-ms": 50 }]);
        self.checked(json!({ "turn": step }))
    }
}
