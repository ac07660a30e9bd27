//! Plays a `turn` step: time waits for the learner's answer, and the run then shows what follows from it.

use quorum_kernel::Text;
use quorum_lesson::Turn;
use quorum_sim::{History, Scenario};

use super::Player;
use crate::{
    bound::Task,
    script::{ScriptError, begin, play, verdict},
    turn::turn_of,
};

impl Player {
    /// The moment of the open step, if it's a `turn`.
    pub fn turn(&self) -> Option<&Turn> {
        self.turn.as_ref()
    }

    /// Whether time has to wait, because the next event would give the answer away.
    pub fn awaits_answer(&self) -> bool {
        self.turn.is_some() && !self.shown && !self.marks[self.step].started
    }

    /// The cluster in which nodes give this answer. If none does, it's the correct protocol.
    pub fn scenario_for(&self, answer: &str) -> Option<Scenario> {
        let mutant = self.turn()?.answer(answer)?.variant.clone();
        Some(Scenario { mutant, ..self.lesson.steps[self.step].scenario.clone() })
    }

    /// Grades an answer, and starts the run that follows from it. `history` has to be a run of [`Self::scenario_for`].
    ///
    /// # Errors
    /// Returns an error if the step's start can't be played. The lesson check prevents this.
    pub fn answer_turn(&mut self, id: &str, history: &mut History) -> Result<(), ScriptError> {
        let Some(answer) = self.turn().and_then(|turn| turn.answer(id)).cloned() else { return Ok(()) };
        begin(history);
        play(self.lesson.steps[self.step].start.as_deref().unwrap_or_default(), history)?;
        self.lesson.steps[self.step].run_to_turn(history)?;
        self.interrupt(history);
        self.opened = Some((history.branch(), history.index()));
        let mark = &mut self.marks[self.step];
        (mark.chosen, mark.settled) = (Some(answer.id), answer.is_right);
        mark.done |= answer.is_right;
        mark.right.get_or_insert(answer.is_right);
        if answer.is_right || answer.variant.is_some() {
            self.start_moves(self.task().script(), history)
        } else {
            Ok(())
        }
    }

    /// Whether only the grader judges the answer to the open turn. A lecturer can still show the right one.
    pub fn keeps_turn_secret(&self) -> bool {
        self.turn.is_some() && self.lesson.lesson.steps[self.step].is_graded() && !self.marks[self.step].started
    }

    /// Notes an answer for the grader. Time keeps waiting, and a later answer replaces it.
    pub fn submit_turn(&mut self, id: &str) {
        if self.turn().is_some_and(|turn| turn.answer(id).is_some()) {
            let mark = &mut self.marks[self.step];
            (mark.chosen, mark.done) = (Some(id.to_owned()), true);
        }
    }

    /// Why a safety property is false, if one is.
    pub fn harm(&self, history: &History) -> Option<Text> {
        let properties = self.lesson.protocol.info.safety_properties().into_iter();
        properties.map(|property| verdict(property, history.run())).find(|(holds, _)| !holds).map(|(_, why)| why)
    }

    /// Finds the open step's moment and answers, if it's a `turn`.
    pub(super) fn find_turn(&mut self) -> Result<(), ScriptError> {
        let step = &self.lesson.steps[self.step];
        self.turn = None;
        if let Task::Turn { .. } = step.task {
            self.turn = Some(turn_of(&self.lesson.protocol, step).map_err(ScriptError::NoTurn)?);
        }
        Ok(())
    }
}
