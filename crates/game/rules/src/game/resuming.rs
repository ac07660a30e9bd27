//! Turns the open step into a [`Saved`], and back. A reload and a look at another step both take this way.
//!
//! Saved work can have been edited, and the lesson can have changed. So it has what the learner did, and the session finds
//! the results again.

use std::rc::Rc;

use super::Session;
use crate::{
    arena::MOVES_MAX,
    format::BoardStep,
    screen::{Advice, Press, Saved, Told},
};

impl Session {
    /// The work in the open step, whose screen shows this advice.
    pub(super) fn saved(&self, advice: Option<&Advice>) -> Saved {
        let open = &self.open;
        let told = advice.and_then(|advice| match advice {
            Advice::Winnable { next: Some(_), .. } | Advice::Hopeless { is_said: true } => Some(Told::SecondHint),
            Advice::Winnable { .. } | Advice::Hopeless { .. } | Advice::Lost { .. } | Advice::Unknown => {
                Some(Told::Hint)
            }
            Advice::WrongCall => Some(Told::WrongCall),
            Advice::NothingGenerated => None,
        });
        Saved {
            first_answer: self.first_answers.get(&open.saved.step).copied(),
            told,
            shown_at: open.shown.as_ref().map(|(_, at)| *at),
            has_written: self.game.table(open.index).is_some() && open.has_held(),
            has_seen_last_option: self.last_option().is_some_and(|last| open.tried.iter().any(|(id, _)| id == last)),
            ..open.saved.clone()
        }
    }

    /// On the whole sheet: the wrong option that no level has offered.
    fn last_option(&self) -> Option<&String> {
        matches!(self.step(), BoardStep::Sheet(_)).then(|| self.game.never_broken(self.open.index)).flatten()
    }

    /// Puts the open step's work aside, and continues with another step's.
    pub(super) fn switch_to(&mut self, index: usize) {
        if index == self.open.index {
            return;
        }
        let (left, id) = (self.screen().saved, self.game.steps[index].id());
        let others = Rc::make_mut(&mut self.others);
        others.retain(|other| other.step != left.step);
        others.push(left);
        let kept = others.iter().find(|other| other.step == id && other.order.is_none()).cloned();
        self.open_step(index);
        if let Some(saved) = kept {
            self.resume(saved);
        }
    }

    /// Starts the open step again, and repeats this work in it.
    pub(super) fn resume(&mut self, saved: Saved) {
        self.open_step(self.open.index);
        (self.open.saved.order, self.open.saved.is_helped) = (saved.order, saved.is_helped);
        if let Some(is_right) = saved.first_answer {
            self.note_answer(is_right);
        }
        if self.step().level().is_some() && !saved.moves.is_empty() {
            // An attempt ends at an impossible move, but the later ones may still be possible.
            let (arena, mut moves) = (&self.open.arena, Vec::new());
            for label in saved.moves.into_iter().take(MOVES_MAX) {
                moves.push(label);
                moves = arena.attempt(&moves).moves;
            }
            self.set_moves(arena.attempt(&moves));
        }
        if let Some(id) = self.last_option().filter(|_| saved.has_seen_last_option).cloned() {
            self.note_try(&id, false);
        }
        if saved.has_gone_on {
            self.handle(Press::GoOn);
        }
        self.keep_rule(&saved.tables);
        let mut presses = Vec::new();
        for (level, table) in saved.tables.into_iter().enumerate() {
            let decided = table.into_iter().enumerate().filter_map(|(case, choice)| Some((case, choice?)));
            presses.extend(decided.map(|(case, choice)| Press::Decide { level, case, choice }));
        }
        let is_answer =
            |press: &Press| matches!(press, Press::GiveUp | Press::Point(_) | Press::Choose(_) | Press::Attack);
        presses.extend(saved.answers.into_iter().filter(is_answer));
        presses.into_iter().take(2 * MOVES_MAX).for_each(|press| self.handle(press));
        if self.game.table(self.open.index).is_some() {
            self.resume_writing(saved.writing);
        }
        if saved.has_written && self.is_writing() {
            self.note_try("", true);
        }
        self.resume_view(saved.told, saved.shown_at);
    }

    /// Shows the same advice, and the same moment of the same run.
    fn resume_view(&mut self, told: Option<Told>, shown_at: Option<usize>) {
        match told {
            Some(Told::Hint) => self.handle(Press::Hint),
            Some(Told::SecondHint) => (0..2).for_each(|_| self.handle(Press::Hint)),
            Some(Told::WrongCall) if self.assigned.is_none() => self.open.advice = Some(Advice::WrongCall),
            Some(Told::WrongCall) | None => {}
        }
        let Some(at) = shown_at else { return };
        // That run is what happens without the server that stops the learner.
        if let Some(blocker) = self.open.blocker {
            self.handle(Press::Point(blocker));
        }
        self.handle(Press::Seek(at));
    }
}
