//! Checks that a puzzle can be played as the page plays it, and that each fix fares as the lesson says.

use quorum_checker::search_job::SearchResult;
use quorum_kernel::Text;
use quorum_lesson::LessonFault;
use quorum_sim::{History, Label};

use super::{StepCheck, last_event, with_event};
use crate::{
    bound::{BoundMove, BoundPuzzle, BoundStep, Task},
    fix::{Attack, search_job},
    puzzle::PuzzleState,
    script::play,
    trail::Trail,
};

impl StepCheck<'_> {
    /// Checks a puzzle whose solution is known to work, in runs of its own.
    pub(super) fn check_puzzle(&self, rules: &BoundPuzzle) -> Result<(), LessonFault> {
        let (Task::Reach { solution, par, .. } | Task::Break { solution, par, .. }) = &self.step.task else {
            return Ok(());
        };
        for (index, (_, actions)) in rules.buttons.iter().enumerate() {
            if let Some(action) = actions.iter().find(|action| !self.step.allows(action)) {
                let problem = Text::new("check-button").with("act", action.verb());
                return Err(self.fault(&format!("puzzle.buttons[{index}].acts"), problem));
            }
        }
        let mut idle = self.set_up()?;
        let start = idle.index();
        let _may_end_early = play(&[BoundMove::RunFor(3 * rules.patience)], &mut idle);
        if let Some(event) = last_event(&idle, start, |run| self.step.task.is_solved_in(run)) {
            return Err(self.fault("start", with_event(Text::new("check-solves-itself"), &idle, event)));
        }
        let moves = self.play_as_learner(rules, solution)?;
        match par {
            Some(par) if *par != moves => {
                Err(self.fault("par", Text::new("check-puzzle-par").with("par", *par).with("acts", moves)))
            }
            _ => Ok(()),
        }
    }

    fn set_up(&self) -> Result<History, LessonFault> {
        let mut history =
            self.protocol.start(&self.step.scenario).map_err(|error| self.fault("cluster", error.text()))?;
        self.play("start", self.step.start.as_deref().unwrap_or_default(), &mut history)?;
        Ok(history)
    }

    /// Checks that time waits for each action of the solution, and that no miss ends it. Returns the number of actions.
    fn play_as_learner(&self, rules: &BoundPuzzle, solution: &[BoundMove]) -> Result<u32, LessonFault> {
        let (step, mut history) = (self.step, self.set_up()?);
        let (mut trail, start, began) = (Trail::begin(step, &history), history.index(), history.at());
        let (mut previous, mut is_running, mut moves) = (None, false, 0);
        for (index, one) in solution.iter().enumerate() {
            let before = (history.index(), history.at());
            let is_one_button = |pair: [Option<&Label>; 2]| {
                rules
                    .buttons
                    .iter()
                    .flat_map(|(_, actions)| actions.windows(2))
                    .any(|own| pair == [own.first(), own.last()])
            };
            if one.act().is_some() && is_running && !is_one_button([previous, one.act()]) {
                return Err(self.fault(&format!("solution[{index}].act"), Text::new("check-no-wait")));
            }
            self.play("solution", core::slice::from_ref(one), &mut history)?;
            trail.follow(step, &history);
            let state = PuzzleState { rules, step, trail: &trail, history: &history, began };
            if !state.can_afford([]) {
                return Err(self.fault(&format!("solution[{index}].act"), Text::new("check-over-budget")));
            }
            is_running = match one.act() {
                Some(action) => state.continues_after(action),
                None if before == (history.index(), history.at()) => is_running,
                None => !state.is_waiting(),
            };
            (previous, moves) = (one.act(), state.moves());
        }
        let mut missed = None;
        history.replay(start, history.index(), &mut |index, run| {
            let is_won = step.task.is_solved_in(run);
            missed = rules.misses.iter().position(|(_, when)| !is_won && when.holds(run)).map(|miss| (miss, index));
            missed.is_none() && !is_won
        });
        missed.map_or(Ok(moves), |(miss, event)| {
            let problem = with_event(Text::new("check-miss"), &history, event);
            Err(self.fault(&format!("puzzle.misses[{miss}].when"), problem))
        })
    }

    /// Checks each fix. `attacked` is the step whose attack they have to survive.
    pub(super) fn check_fixes(&self, attacked: &BoundStep) -> Result<(), LessonFault> {
        let Task::Fix { fixes, search, .. } = &self.step.task else { return Ok(()) };
        let (attack, takes_apart) = (Attack::of_solution(self.protocol, attacked), attacked.id == self.step.id);
        for (index, fix) in fixes.iter().enumerate() {
            // A combination's index has a bit for each of its switches. The lesson makes no claim about several at once.
            let is_claimed = !takes_apart || index.count_ones() < 2;
            let place = match index {
                _ if !takes_apart => format!("fixes[{index}]"),
                0 => "cluster".to_owned(),
                _ => format!("fixes[{}]", index.ilog2()),
            };
            let fault = |problem: Text| self.fault(&place, problem);
            match fix.stall(self.protocol).map_err(|why| fault(why.text()))? {
                Some((id, _)) if fix.holds && is_claimed => {
                    return Err(fault(Text::new("check-fix-stalls").with("id", id)));
                }
                Some(_) => continue,
                None => {}
            }
            let job = search_job(self.protocol, fix, search).map_err(|why| fault(why.text()))?;
            let (end, states) = self.run_search(&job)?;
            let falls = attack
                .as_ref()
                .map_or(Ok(false), |attack| attack.against(self.protocol, fix)?.0.breaks(self.protocol, fix));
            match (fix.holds, end) {
                _ if !is_claimed => {}
                (true, _) if falls.map_err(|why| fault(why.text()))? => {
                    return Err(fault(Text::new("check-fix-attack")));
                }
                (true, SearchResult::Found(found)) => {
                    return Err(fault(Text::new("check-fix-search").with("actions", found.actions)));
                }
                // A learner's own attack may fail where the solution works, so the search has to find one.
                (false, SearchResult::Complete { .. } | SearchResult::Stopped(_)) => {
                    return Err(fault(Text::new("check-fix-survives").with("states", states)));
                }
                _ => {}
            }
        }
        Ok(())
    }
}
