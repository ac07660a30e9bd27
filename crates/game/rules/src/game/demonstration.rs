//! What a lecturer's forward button does.

use super::{Session, writing::decisions};
use crate::{
    Solution,
    format::BoardStep,
    screen::{Press, Task},
};

impl Session {
    pub(super) fn demonstrate(&mut self) {
        for press in self.next_presses() {
            self.open.saved.is_helped = true;
            self.handle(press);
        }
    }

    /// It's one press, unless it fills in a table.
    fn next_presses(&self) -> Vec<Press> {
        let press = match self.screen().task {
            Task::Play { .. } => match self.open.arena.solve(&self.open.saved.moves) {
                Solution::Moves(way) => way.into_iter().next().map(Press::Move),
                _ if self.playing().is_some_and(|level| level.par.is_none()) => Some(Press::GiveUp),
                _ => self.open.saved.moves.len().checked_sub(1).map(Press::Rewind),
            },
            Task::Point { harmless } => {
                self.open.arena.servers().into_iter().find(|it| !harmless.contains(it)).map(Press::Point)
            }
            Task::Reason { options } => {
                options.into_iter().find(|(_, is_wrong)| !is_wrong).map(|(id, _)| Press::Choose(id))
            }
            // The wrong options come first, so a class sees each of them fail.
            Task::Repair { options, .. } => {
                options.into_iter().find(|(_, result)| result.is_none()).map(|(id, _)| Press::Choose(id))
            }
            Task::Write { .. } => return self.next_in_writing(),
            Task::Sheet { unseen: Some(id), .. } => Some(Press::Choose(id)),
            Task::Sheet { .. } => return self.next_on_sheet(),
            Task::Tour { .. } => self.open.shown.as_ref().map(|(_, at)| Press::Seek(at + 1)),
            Task::Exam { .. } | Task::Won { .. } | Task::Called { .. } | Task::Rule { .. } => match self.step() {
                BoardStep::Exam(exam) => Some(Press::Choose(exam.right.clone())),
                _ => None,
            },
        };
        Vec::from_iter(press)
    }

    fn next_on_sheet(&self) -> Vec<Press> {
        let is_missing = |id: &&String| match self.game.right_table(id).filter(|_| !self.open.has_held()) {
            Some((level, cases)) => self.decided(level) != Some(cases),
            None => !self.open.picks.contains(id),
        };
        match self.game.options_at(self.open.index).iter().find(is_missing) {
            Some(id) if let Some((level, cases)) = self.game.right_table(id).filter(|_| !self.open.has_held()) => {
                decisions(level, &cases)
            }
            Some(id) => vec![Press::Choose(id.clone())],
            None => vec![Press::Attack],
        }
    }
}
