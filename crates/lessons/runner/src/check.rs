//! The lesson check, which plays every step of a lesson.

mod game;

use quorum_checker::search_job::{BadSearchJob, RunningSearch, SearchJob, SearchResult};
use quorum_kernel::Text;
use quorum_lesson::{Lesson, LessonFault, STUDENT_SEEDS, StepSearch};
use quorum_sim::{History, Recording, Run};

use crate::{
    any_protocol::{AnyCondition, AnyProtocol},
    bound::{BoundMove, BoundStep, Task},
    budget::budget_lines,
    script::{ScriptError, begin_in, play, verdict},
    trail::Trail,
    turn::turn_of,
};

/// How many states a search expands before it reports progress.
const SLICE: usize = 65_536;

/// Starts a search of the lesson's protocol. If [`AnyProtocol`] had this function, every engine would contain the search.
pub type BeginSearch = fn(&SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob>;

/// Checks that a lesson works:
///
/// - All scripts can be played.
/// - A goal is false at the start of its step, and true after the solution.
/// - A solution only uses actions that the learner can use.
/// - Exactly one answer to a prediction is true after the run.
/// - A puzzle doesn't solve itself, and time waits for each action of its solution.
/// - Each fix holds or falls as the lesson says.
/// - A turn's event happens, and its answers are different reactions to it.
/// - A level's par is the fewest moves, and its repair and a game's other answers are right.
/// - Searches find what the lesson says.
/// - Every note appears, and no hint appears before the learner has done anything.
/// - A step for any seed works with every seed that a student can get, and so does each variation of a step.
///
/// Returns the first fault of each step. A step that continues the run of a faulty step isn't played.
///
/// # Errors
/// Returns a fault if the lesson can't be played with this protocol at all.
pub fn check(
    protocol: &AnyProtocol,
    begin_search: BeginSearch,
    lesson: &Lesson,
) -> Result<Vec<LessonFault>, LessonFault> {
    if let Some(game) = lesson.game() {
        let (board, check) = (protocol.board()?, protocol.check_game.expect("a board comes with its check"));
        return Ok(check(protocol.info, board, lesson, &game));
    }
    if lesson.student_copy {
        return Err(LessonFault::new("student-copy", Text::new("check-student-copy")));
    }
    let mut faults = vec![None; lesson.steps.len()];
    check_steps(protocol, begin_search, lesson, None, &mut faults)?;
    for seed in (0..STUDENT_SEEDS).filter(|_| lesson.steps.iter().any(|step| step.frame.any_seed)) {
        check_steps(protocol, begin_search, &lesson.clone().with_seed(seed), Some(seed), &mut faults)?;
    }
    for (index, fault) in faults.iter_mut().enumerate().filter(|(_, fault)| fault.is_none()) {
        let mut variations = 0..lesson.steps[index].frame.variations.len();
        *fault = variations.try_for_each(|at| check_variation(protocol, begin_search, lesson, index, at)).err();
    }
    Ok(faults.into_iter().flatten().collect())
}

pub(crate) fn check_variation(
    protocol: &AnyProtocol,
    begin_search: BeginSearch,
    lesson: &Lesson,
    index: usize,
    variation: usize,
) -> Result<(), LessonFault> {
    let (own, lesson) = (lesson.place_of(index), lesson.with_variation(index, variation));
    let checked = BoundStep::new(protocol, &lesson, index).and_then(|step| {
        let mut history = protocol.start(&step.scenario).map_err(|error| LessonFault::new(&own, error.text()))?;
        StepCheck { place: own.clone(), step: &step, protocol, begin_search }.check(&mut history)
    });
    let place = format!("{own}.variations[{variation}]");
    checked.map_err(|fault| LessonFault { place: fault.place.replacen(&own, &place, 1), ..fault })
}

/// Checks the steps that have no fault yet. With a student's seed, it only checks those that use this seed.
fn check_steps(
    protocol: &AnyProtocol,
    begin_search: BeginSearch,
    lesson: &Lesson,
    seed: Option<u64>,
    faults: &mut [Option<LessonFault>],
) -> Result<(), LessonFault> {
    // One history for all steps, because a step without a `start` continues from the solution of the step before.
    let mut history = protocol.start(&lesson.scenario).map_err(|error| LessonFault::new("scenario", error.text()))?;
    let with_seed = |fault: LessonFault| match seed {
        Some(seed) => {
            LessonFault::new(fault.place, Text::new("check-with-seed").with("seed", seed).with("what", fault.problem))
        }
        None => fault,
    };
    let mut is_run_broken = false;
    for (index, (source, fault)) in lesson.steps.iter().zip(faults).enumerate() {
        is_run_broken &= source.frame.start.is_none();
        if fault.is_none() && (seed.is_none() || lesson.start_of(index).is_some_and(|frame| frame.any_seed)) {
            let place = lesson.place_of(index);
            let checked = lesson.check_step_shape(index).and_then(|()| {
                let step = &BoundStep::new(protocol, lesson, index)?;
                let check = StepCheck { place, step, protocol, begin_search };
                match &step.task {
                    _ if is_run_broken => Ok(()),
                    Task::Fix { attack, .. } => check.check_fixes(&BoundStep::new(protocol, lesson, *attack)?),
                    _ => check.check(&mut history),
                }
            });
            *fault = checked.err().map(with_seed);
        }
        is_run_broken |= fault.is_some();
    }
    Ok(())
}

/// The last event up to the cursor after which `is_true` returned true. Skips the first `start` events.
fn last_event(history: &History, start: u32, is_true: impl Fn(&Run) -> bool) -> Option<u32> {
    let mut last = None;
    history.replay(start, history.index(), &mut |index, run| {
        if is_true(run) {
            last = Some(index);
        }
        true
    });
    last
}

/// Adds how close the condition is to being true, if the protocol can tell.
fn with_progress(text: Text, condition: &AnyCondition, history: &History) -> Text {
    match condition.progress(history.run()) {
        Some(progress) => with_instead(text, progress),
        None => text,
    }
}

/// Adds what happened instead.
fn with_instead(text: Text, instead: Text) -> Text {
    Text::new("check-instead").with("what", text).with("instead", instead)
}

/// Adds the event with which the solution ends, if anything has happened.
fn with_end(text: Text, history: &History) -> Text {
    match history.index() {
        0 => text,
        last => with_event(Text::new("check-ends").with("what", text), history, last),
    }
}

/// Adds an event's number, label and time.
fn with_event(text: Text, history: &History, index: u32) -> Text {
    let event = history.event(history.branch(), index).expect("it lies before the cursor");
    text.with("event", index).with("label", history.label(event).as_str()).with("us", event.at)
}

/// Checks one step.
struct StepCheck<'a> {
    place: String,
    step: &'a BoundStep,
    protocol: &'a AnyProtocol,
    begin_search: BeginSearch,
}

impl StepCheck<'_> {
    fn fault(&self, name: &str, problem: Text) -> LessonFault {
        LessonFault::new(format!("{}.{name}", self.place), problem)
    }

    fn play(&self, name: &str, moves: &[BoundMove], history: &mut History) -> Result<(), LessonFault> {
        let Err(error) = play(moves, history) else { return Ok(()) };
        let waits = if let ScriptError::NeverTrue { at } = error { moves.get(at) } else { None };
        let text = match waits {
            Some(BoundMove::RunUntil(condition)) => with_progress(error.text(), condition, history),
            _ => error.text(),
        };
        Err(self.fault(name, text))
    }

    fn check(&self, history: &mut History) -> Result<(), LessonFault> {
        let step = self.step;
        if let Some(start) = &step.start {
            begin_in(&step.scenario, history).map_err(|error| self.fault("cluster", error.text()))?;
            self.play("start", start, history)?;
        }
        let mut trail = Trail::begin(step, history);
        if let Some(hint) = (0..step.hints.len()).find(|hint| trail.has_met(*hint)) {
            return Err(self.fault(&format!("hints[{hint}].when"), Text::new("check-hint-early")));
        }
        self.check_task(&mut trail, history)?;
        trail.follow(step, history);
        match (0..step.notes.len()).find(|note| !trail.has_fired(*note)) {
            None => step.puzzle.iter().try_for_each(|rules| self.check_puzzle(rules)),
            Some(note) => Err(self.fault(&format!("notes[{note}]"), Text::new("check-note-never"))),
        }
    }

    fn check_task(&self, trail: &mut Trail, history: &mut History) -> Result<(), LessonFault> {
        match &self.step.task {
            Task::Watch { until } => self.check_goal(until, &[], "until", history),
            Task::Do { moves, until: None } => self.play("moves", moves, history),
            Task::Do { moves, until: Some(until) } => self.check_goal(until, moves, "moves", history),
            Task::Reach { until, solution, .. } => {
                self.check_controls(solution)?;
                self.check_not_reached(until, history)?;
                let start = history.index();
                self.play("solution", solution, history)?;
                if until.holds(history.run()) {
                    return Ok(());
                }
                let text = match last_event(history, start, |run| until.holds(run)) {
                    Some(event) => with_event(Text::new("check-solved-before"), history, event),
                    None => with_end(with_progress(Text::new("check-not-solved"), until, history), history),
                };
                Err(self.fault("until", text))
            }
            Task::Predict { moves, answers } => {
                self.play("moves", moves, history)?;
                let proved: Vec<_> =
                    answers.iter().filter(|(_, when)| when.holds(history.run())).map(|(id, _)| id).collect();
                if proved.len() == 1 {
                    return Ok(());
                }
                let problem = Text::new("check-answers").with("answers", format!("{proved:?}"));
                Err(self.fault("answers", problem))
            }
            Task::Break { property, search, .. } => {
                if let Some(search) = search {
                    self.check_search(Some(property), search, history)?;
                }
                self.check_break(trail, history)
            }
            Task::Search { property, search } => self.check_search(*property, search, history),
            Task::Turn { .. } => {
                turn_of(self.protocol, self.step).map_err(|why| self.fault("on", why))?;
                self.step.run_to_turn(history).map_err(|why| self.fault("on", why.text()))?;
                self.play("moves", &self.step.task.script(), history)
            }
            Task::Quiz { .. } | Task::Write { .. } | Task::Fix { .. } => Ok(()),
        }
    }

    /// Checks that the condition is false now, and becomes true some time after the moves.
    fn check_goal(
        &self,
        until: &AnyCondition,
        moves: &[BoundMove],
        name: &str,
        history: &mut History,
    ) -> Result<(), LessonFault> {
        self.check_not_reached(until, history)?;
        let mut moves = moves.to_vec();
        moves.push(BoundMove::RunUntil(until.clone()));
        self.play(name, &moves, history)
    }

    fn check_not_reached(&self, until: &AnyCondition, history: &History) -> Result<(), LessonFault> {
        if until.holds(history.run()) {
            return Err(self.fault("until", Text::new("check-already")));
        }
        Ok(())
    }

    fn check_break(&self, trail: &mut Trail, history: &mut History) -> Result<(), LessonFault> {
        let Task::Break { property, budget, solution, par, .. } = &self.step.task else { return Ok(()) };
        self.check_controls(solution)?;
        if !verdict(property, history.run()).0 {
            return Err(self.fault("property", Text::new("check-violated-already")));
        }
        let start = history.index();
        self.play("solution", solution, history)?;
        if let (true, detail) = verdict(property, history.run()) {
            let text = match last_event(history, start, |run| !verdict(property, run).0) {
                Some(event) => with_event(Text::new("check-broken-before").with("property", *property), history, event),
                None => {
                    with_end(with_instead(Text::new("check-still-holds").with("property", *property), detail), history)
                }
            };
            return Err(self.fault("solution", text));
        }
        trail.follow(self.step, history);
        let actions = trail.manual_actions(history).len();
        if let Some(line) =
            budget_lines(budget, trail.manual_actions(history).flatten()).iter().find(|line| line.used > line.of)
        {
            let word = line.item.word();
            let problem = Text::new("check-budget").with("used", line.used).with("what", word).with("of", line.of);
            return Err(self.fault("solution", problem));
        }
        match par {
            Some(par) if *par as usize > actions => {
                let problem = Text::new("check-par").with("par", *par).with("acts", actions);
                Err(self.fault("par", problem))
            }
            _ => Ok(()),
        }
    }

    /// Runs a step's search from the cursor, and compares the result with what the lesson says.
    fn check_search(&self, property: Option<&str>, search: &StepSearch, history: &History) -> Result<(), LessonFault> {
        let start = Recording::upto(history, history.branch(), history.index());
        let (end, states) = self.run_search(&crate::search::job(search, property, start))?;
        let found = match end {
            SearchResult::Stopped(_) => {
                return Err(self.fault("search", Text::new("check-search-limit").with("states", states)));
            }
            SearchResult::Complete { .. } => None,
            SearchResult::Found(found) => Some(found.actions),
        };
        if found != search.finds {
            let problem = found.map_or(Text::new("check-search-nothing").with("states", states), |actions| {
                Text::new("check-search-finds").with("actions", actions)
            });
            return Err(self.fault("search.finds", problem));
        }
        match search.states {
            Some(expected) if expected != states => {
                Err(self.fault("search.states", Text::new("check-search-states").with("states", states)))
            }
            _ => Ok(()),
        }
    }

    /// Runs a search to its end. Also returns the number of states.
    fn run_search(&self, job: &SearchJob) -> Result<(SearchResult, u32), LessonFault> {
        let search_fault = |bad: BadSearchJob| self.fault("search", bad.text());
        let mut running = (self.begin_search)(job).map_err(search_fault)?;
        let threads = std::thread::available_parallelism().map_or(1, usize::from);
        let end = loop {
            if let Some(end) = running.advance(SLICE, threads).map_err(search_fault)? {
                break end;
            }
        };
        let states = u32::try_from(running.progress().states).unwrap_or(u32::MAX);
        Ok((end, states))
    }

    /// Checks that the solution only uses actions that the learner can use too.
    fn check_controls(&self, solution: &[BoundMove]) -> Result<(), LessonFault> {
        let actions = solution.iter().enumerate().filter_map(|(index, one)| Some((index, one.act()?)));
        match actions.into_iter().find(|(_, action)| !self.step.allows(action)) {
            None => Ok(()),
            Some((index, action)) => {
                let problem = Text::new("check-controls").with("act", action.verb());
                Err(self.fault(&format!("solution[{index}].act"), problem))
            }
        }
    }
}
