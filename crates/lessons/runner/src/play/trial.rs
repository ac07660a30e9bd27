//! A `fix` step: the learner's attack is repeated against the chosen fix, and then the search attacks it.

use quorum_checker::search_job::SearchJob;
use quorum_lesson::FixStatus;
use quorum_sim::{History, Recording};

use super::{Player, StepProgress};
use crate::{
    attempt::ATTEMPT_EVENTS_MAX,
    bound::{BoundFix, BoundMove, Task},
    fix::{Attack, search_job},
    script::{ScriptError, play},
};

impl Player {
    /// The open step's fix with this ID.
    pub fn fix(&self, id: &str) -> Option<&BoundFix> {
        let Task::Fix { fixes, .. } = self.task() else { return None };
        fixes.iter().find(|fix| fix.id == id)
    }

    /// Whether the open `fix` step repeats the learner's own attack. If not, it uses the lesson's solution.
    pub fn has_own_attack(&self) -> bool {
        matches!(self.task(), Task::Fix { attack, .. } if self.attacks[*attack].is_some())
    }

    /// Chooses a fix, and starts the attack. `history` has to be a new run of the fix's scenario.
    ///
    /// # Errors
    /// Returns an error if the fix's start can't be played. The lesson check prevents this.
    pub fn try_fix(&mut self, id: &str, history: &mut History) -> Result<(), ScriptError> {
        let (Some(fix), Task::Fix { attack, .. }) = (self.fix(id), self.task()) else { return Ok(()) };
        let protocol = &self.lesson.protocol;
        let attack = self.attack_in(*attack);
        let (attack, is_complete) = attack.map(|attack| attack.against(protocol, fix)).transpose()?.unzip();
        let is_broken = attack.as_ref().map_or(Ok(false), |attack| attack.breaks(protocol, fix))?;
        let (stalled, mut stall_moves) = if is_broken { None } else { fix.stall(protocol)? }.unzip();
        match &mut stall_moves {
            // The time before the first action only sets the run up, for example with an election.
            Some(moves) if matches!(moves[..], [BoundMove::RunFor(_), _, ..]) => play(&[moves.remove(0)], history)?,
            Some(_) => {}
            None => play(&fix.start, history)?,
        }
        self.interrupt(history);
        let StepProgress { done, right, .. } = self.marks[self.step];
        self.marks[self.step] = StepProgress {
            done,
            right,
            fix_falls: is_broken || stalled.is_some(),
            stalled,
            skips_moves: is_complete == Some(false),
            chosen: Some(id.to_owned()),
            ..Default::default()
        };
        self.start_moves(stall_moves.or_else(|| Some(attack?.script(is_broken))).unwrap_or_default(), history)
    }

    /// The learner's attack in a step, or else the lesson's.
    fn attack_in(&self, step: usize) -> Option<Attack> {
        self.attacks[step].clone().or_else(|| Attack::of_solution(&self.lesson.protocol, &self.lesson.steps[step]))
    }

    /// Plays the attack of the open step once more, which has just been opened. It doesn't count as a solution.
    ///
    /// # Errors
    /// Same as [`Player::go`].
    pub fn replay_attack(&mut self, history: &mut History) -> Result<(), ScriptError> {
        let Some(attack) = self.attack_in(self.step) else { return Ok(()) };
        self.shown = true;
        self.start_moves(attack.up_to_goal(), history)
    }

    /// How the chosen fix has fared. `None` if the open step has none.
    pub fn fix_status(&self) -> Option<FixStatus> {
        let mark = &self.marks[self.step];
        self.fix(mark.chosen.as_ref()?)?;
        Some(match mark.search_result {
            _ if self.running() => FixStatus::Replaying,
            _ if mark.fix_falls => FixStatus::FellToAttack,
            None => FixStatus::Searching,
            Some(result) if result.found.is_some() => FixStatus::FellToSearch,
            Some(result) => FixStatus::Holds { states: result.states, complete: result.complete },
        })
    }

    /// The ID of the check of progress that the chosen fix fails. `None` once that run has broken a property instead.
    pub fn stalled(&self, history: &History) -> Option<String> {
        let mark = &self.marks[self.step];
        let fix = self.fix(mark.chosen.as_ref()?)?;
        mark.stalled.clone().filter(|_| !fix.is_broken_in(history.run()))
    }

    /// Takes the attack for the open `fix` step from a recording, such as the learner's run from an earlier visit. Does
    /// nothing if there is one already, or if the recording doesn't solve the `break` step.
    pub fn restore_attack(&mut self, json: &str) {
        let &Task::Fix { attack, .. } = self.task() else { return };
        let scenario = &self.lesson.steps[attack].scenario;
        let fits = |recording: &Recording| recording.scenario == *scenario && recording.events <= ATTEMPT_EVENTS_MAX;
        if let Some(recording) = Recording::parse(json).ok().filter(fits).filter(|_| !self.has_own_attack())
            && let Ok(mut history) = self.lesson.protocol.start(scenario)
            && let Ok(None) = recording.replay_in(&mut history)
        {
            self.remember_attack(attack, &history);
        }
    }

    pub(super) fn remember_attack(&mut self, step: usize, history: &History) {
        let steps = &self.lesson.steps;
        if steps.iter().any(|later| matches!(later.task, Task::Fix { attack, .. } if attack == step)) {
            self.attacks[step] = Attack::in_run(&self.lesson.protocol, &steps[step], history);
        }
    }

    /// Whether the moves that are left would show nothing new: they've broken a fix or done harm, or nothing is left to happen.
    pub(super) fn is_trial_over(&self, history: &History) -> bool {
        let is_broken = match self.task() {
            Task::Fix { fixes, .. } => fixes[0].is_broken_in(history.run()),
            Task::Turn { .. } => self.harm(history).is_some(),
            _ => return false,
        };
        is_broken || self.pending.len() == 1 && history.due_at().is_none()
    }

    pub(super) fn fix_search_job(&self) -> Option<SearchJob> {
        let Task::Fix { search, .. } = self.task() else { return None };
        let fix = self.fix(self.marks[self.step].chosen.as_ref()?)?;
        let mut job = search_job(&self.lesson.protocol, fix, search).ok()?;
        job.start.lesson = Some(self.lesson.lesson.id.clone());
        job.start.step = Some(self.lesson.steps[self.step].id.clone());
        Some(job)
    }

    pub(super) fn grade_fix(&mut self) {
        let holds = match self.fix_status() {
            None | Some(FixStatus::Replaying | FixStatus::Searching) => return,
            Some(status) => matches!(status, FixStatus::Holds { .. }),
        };
        let (mark, takes_apart) = (&mut self.marks[self.step], self.lesson.lesson.steps[self.step].takes_apart());
        if !takes_apart {
            mark.right.get_or_insert(holds);
        }
        mark.settled = holds;
        mark.done |= holds || takes_apart;
    }
}
