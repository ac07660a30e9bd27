//! The open run: its history, the lesson if there is one, and what the page is looking at.

use quorum_kernel::{Arg, NodeId, Text};
use quorum_lesson::{SavedProgress, views};
use quorum_lesson_runner::{BoundLesson, Player, ScriptError, Task};
use quorum_sim::{AnyWorld, History, LabeledAction, Micros, ProtocolInfo, Scenario};

use crate::{
    CallCost, Command, ManualAction, Problem,
    diagram::Diagram,
    explanations::Explanations,
    manual_action::is_manual,
    operations::Operations,
    problem::{bad_scenario, refused, script},
    timeline::Marks,
};

/// The maximum number of events in one command, so that the page stays responsive. It then sends the command again.
const EVENTS_MAX: u32 = 4_000;

/// An event that made a property false.
pub(crate) struct BrokenProperty {
    /// The ID of the property.
    pub property: &'static str,
    /// The digest of the run up to the event. The same event number in another run has a different one.
    pub chain: u64,
}

/// The actions of the other run that were repeated here. Each has the number of events before it in this run.
pub(crate) type FollowedActions = Vec<(ManualAction, u32)>;

/// When the last black box was made: the branch, the number of manual actions, and the lesson's step.
pub(crate) type BlackBoxVersion = (usize, u32, Option<usize>);

/// An open run of any protocol.
pub(crate) struct OpenRun {
    pub history: History,
    pub player: Option<Player>,
    pub inspected: Option<NodeId>,
    /// The ID of the view that's open instead of the cluster. Ignored if the run doesn't have this view.
    pub view: Option<String>,
    pub diagram: Diagram,
    pub operations: Operations,
    /// The world before the last event, to find what it changed. `None` at the start of the run.
    pub before: Option<Box<dyn AnyWorld>>,
    /// The number of the last manual action before the cursor, and the world before it. 0 and the first world if there
    /// is none.
    pub since: (u32, Box<dyn AnyWorld>),
    pub marks: Marks,
    /// The answers to the learner's questions about the run.
    pub explanations: Explanations,
    /// The cost of the last client request, with the branch and the number of client events for which it was computed.
    pub call_cost: (Option<(usize, usize)>, Option<CallCost>),
    /// The event that made a property false, if the learner asked for it.
    pub broke: Option<BrokenProperty>,
    /// Whether manual mode is on.
    pub manual: bool,
    /// Whether scenes have the rule sheet.
    pub shows_rules: bool,
    /// Whether scenes have the content of the nodes' cards.
    pub shows_cards: bool,
    /// A message about the recording that was opened. See [`Scene::departure`](crate::Scene::departure).
    pub departure: Option<Text>,
    /// The version of the last [`Scene::black_box`](crate::Scene::black_box) that was sent.
    pub last_black_box: Option<BlackBoxVersion>,
    /// The manual actions repeated from another run, if this one follows another.
    pub followed: Option<FollowedActions>,
    /// The event of the recap that scenes show instead of the cursor.
    pub recalled: Option<u32>,
}

impl OpenRun {
    pub fn new(
        protocol: &'static ProtocolInfo,
        scenario: Scenario,
        lesson: Option<BoundLesson>,
        saved: &SavedProgress,
    ) -> Result<Self, Problem> {
        let history = History::of(protocol, scenario).map_err(bad_scenario)?;
        let mut open_run = Self::of(history, lesson, saved);
        open_run.open_step(0)?;
        Ok(open_run)
    }

    /// Creates an open run. The lesson's first step isn't opened yet.
    pub(crate) fn of(history: History, lesson: Option<BoundLesson>, saved: &SavedProgress) -> Self {
        let since = (0, history.run().world().boxed());
        Self {
            history,
            player: lesson.map(|lesson| Player::new(lesson, saved)),
            inspected: None,
            view: None,
            diagram: Diagram::default(),
            // The engine replaces this, because it knows the protocol's types.
            operations: Operations::new(|_| None),
            before: None,
            since,
            marks: Marks::default(),
            explanations: Explanations::default(),
            call_cost: (None, None),
            broke: None,
            manual: false,
            shows_rules: false,
            shows_cards: false,
            departure: None,
            last_black_box: None,
            followed: None,
            recalled: None,
        }
    }

    fn open_step(&mut self, step: usize) -> Result<(), Problem> {
        self.prepare_run(step)?;
        if let Some(player) = &mut self.player {
            let result = player.open(step, &mut self.history);
            // A quiz is about what's on the screen. Every other step begins with its first view, or the cluster.
            if !matches!(player.lesson().steps[player.step()].task, Task::Quiz { .. }) {
                let own = &player.lesson().lesson.steps[player.step()].frame.views;
                self.view = own.first().filter(|id| *id != views::CLUSTER).cloned();
            }
            result.map_err(|why| self.start_failed(step, &why))?;
        }
        self.explanations.dismiss();
        self.after_jump();
        Ok(())
    }

    pub(crate) fn start_at(&mut self, step: usize) -> Result<(), Problem> {
        if let Some(player) = &self.player
            && let Some(own) = player.lesson().steps.get(step)
            && let Ok(mut history) = History::of(self.history.protocol(), own.scenario.clone())
        {
            // A copy for students has no solutions, so this may only get part of the way.
            let _incomplete = player.catch_up(step, &mut history);
            self.replace_history(history);
        }
        // A quiz keeps the open view, but here there's none yet.
        let frame = self.player.as_ref().and_then(|player| Some(&player.lesson().lesson.steps.get(step)?.frame));
        if frame.and_then(|frame| frame.views.first()).is_some_and(|id| id == views::PICTURE) {
            self.view = Some(views::PICTURE.to_owned());
        }
        self.open_step(step)
    }

    /// Explains that the start of a step can't be played, which is a fault in the lesson.
    fn start_failed(&self, step: usize, why: &ScriptError) -> Problem {
        let Some(lesson) = self.player.as_ref().map(|player| &player.lesson().lesson) else {
            return Problem::because("problem-script", why.text());
        };
        let step = step.min(lesson.steps.len() - 1);
        let place = format!("steps[{step}].{}.start", lesson.steps[step].kind());
        let text = Text::new("problem-start").with("lesson", lesson.id.as_str()).with("place", place);
        Problem { text: text.with("why", why.text()) }
    }

    /// Opens a new run if the step needs one. A step with a `start` always uses its own scenario, even if the learner
    /// has changed the seed. Any other step keeps the learner's run unless the cluster differs, and a quiz keeps it
    /// even then. Restarting a step keeps the learner's code.
    fn prepare_run(&mut self, step: usize) -> Result<(), Problem> {
        let Some(player) = &self.player else { return Ok(()) };
        let (steps, is_open) = (&player.lesson().steps, step == player.step());
        let step = &steps[step.min(steps.len() - 1)];
        if matches!(step.task, Task::Fix { .. }) && step.start.is_none() {
            return Ok(());
        }
        let mut own = step.scenario.clone();
        let run = &**self.history.run().scenario();
        if step.start.is_none() {
            own.seed = run.seed;
        }
        if let (Some(own), Some(open), true) = (&mut own.program, &run.program, is_open) {
            own.code = open.code.clone();
        }
        let keeps = step.start.is_none() && matches!(step.task, Task::Quiz { .. });
        // Earlier attempts at a puzzle or a turn would get in the way of the next one.
        if keeps || own == *run && step.puzzle.is_none() && !matches!(step.task, Task::Turn { .. }) {
            Ok(())
        } else {
            self.replace(own)
        }
    }

    fn replace(&mut self, scenario: Scenario) -> Result<(), Problem> {
        self.replace_history(History::of(self.history.protocol(), scenario).map_err(bad_scenario)?);
        Ok(())
    }

    /// Replaces the history, and forgets everything that was computed from the old one.
    pub(crate) fn replace_history(&mut self, history: History) {
        self.since = (0, history.run_at(0).world().boxed());
        (self.history, self.before, self.marks) = (history, None, Marks::default());
        (self.departure, self.last_black_box, self.call_cost, self.broke) = (None, None, (None, None), None);
        self.explanations.forget();
        self.diagram.forget_run();
    }

    /// Goes forward by one event, and continues the lesson's pending moves.
    pub(crate) fn forward(&mut self) -> Result<bool, Problem> {
        let before = self.history.run().world().boxed();
        if let Some(deadline) = self.deadline()
            && self.next_at().is_none_or(|next| next > deadline)
        {
            self.history.set_time(deadline);
            self.observe()?;
            return Ok(true);
        }
        let moved = if self.scripted() { self.history.forward_due() } else { self.history.forward() };
        if !moved.map_err(refused)? {
            return Ok(false);
        }
        self.before = Some(before);
        self.after_event();
        self.observe()?;
        Ok(true)
    }

    /// Whether a lesson's moves or another run decide what happens next. Manual actions that are recorded after the
    /// cursor are then ignored.
    fn scripted(&self) -> bool {
        self.followed.is_some() || self.player.as_ref().is_some_and(Player::running)
    }

    /// When the next event will happen.
    fn next_at(&self) -> Option<Micros> {
        if self.scripted() { self.history.due_at() } else { self.history.next_at() }
    }

    /// The time of the next event, or the lesson's deadline if that's earlier.
    pub fn next_stop(&self) -> Option<Micros> {
        self.next_at().into_iter().chain(self.deadline()).min()
    }

    /// When the lesson's current move ends, or when a puzzle waits for the learner.
    fn deadline(&self) -> Option<Micros> {
        let player = self.player.as_ref()?;
        if player.is_learners_turn() { player.puzzle(&self.history)?.next_wait() } else { player.deadline() }
    }

    /// If the event at the cursor is a manual action, [`Change::Since`](crate::Change::Since) counts from it.
    fn after_event(&mut self) {
        let index = self.history.index();
        let is_manual = self.history.event(self.history.branch(), index).is_some_and(is_manual);
        if is_manual && let Some(before) = &self.before {
            self.since = (index, before.boxed());
        }
    }

    pub(crate) fn observe(&mut self) -> Result<(), Problem> {
        let Some(player) = &mut self.player else { return Ok(()) };
        let index = self.history.index();
        let before = self.history.run().world().boxed();
        player.observe(&mut self.history).map_err(script)?;
        if self.history.index() == index + 1 {
            self.before = Some(before);
            self.after_event();
        } else if self.history.index() != index {
            self.after_jump();
        }
        Ok(())
    }

    pub(crate) fn advance(&mut self, to: Micros) -> Result<(), Problem> {
        for _ in 0..EVENTS_MAX {
            let stop = self.deadline().map_or(to, |deadline| deadline.min(to));
            match self.next_at() {
                Some(next) if next <= stop => {
                    let was_broken = self.is_broken();
                    // A violation can be over a moment later, so the run stops at it.
                    if !self.forward()? || self.is_broken() != was_broken || self.pauses() {
                        break;
                    }
                }
                _ if stop < to => {
                    let is_waiting = self.player.as_ref().is_some_and(Player::is_learners_turn);
                    self.history.set_time(stop);
                    self.observe()?;
                    if is_waiting {
                        break;
                    }
                }
                _ => {
                    self.history.set_time(to);
                    return self.observe();
                }
            }
        }
        Ok(())
    }

    fn pauses(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.pauses(&self.history))
    }

    /// Whether the learner has broken the open step's property or won its puzzle, or the run after a fix or a turn is over.
    fn is_broken(&self) -> bool {
        let Some(player) = &self.player else { return false };
        let step = &player.lesson().steps[player.step()];
        match step.task {
            Task::Fix { .. } | Task::Turn { .. } => !player.running(),
            Task::Break { .. } => player.marks()[player.step()].settled,
            _ => step.puzzle.is_some() && player.marks()[player.step()].settled,
        }
    }

    /// Finds the earlier worlds to compare with, after the cursor has jumped.
    fn after_jump(&mut self) {
        let (branch, index) = (self.history.branch(), self.history.index());
        self.before = index.checked_sub(1).map(|before| self.history.run_at(before).world().boxed());
        let event = |index: &u32| self.history.event(branch, *index).is_some_and(is_manual);
        let last = (1..=index).rev().find(event).unwrap_or(0);
        if self.since.0 != last || last == 0 {
            self.since = (last, self.history.run_at(last.saturating_sub(1)).world().boxed());
        }
    }

    /// Puts the cursor right after an event. Replays that event, so that the scene can say what it did.
    pub(crate) fn seek(&mut self, event: u32) {
        let event = event.min(self.history.len());
        self.history.seek(event.saturating_sub(1));
        if event > 0 && self.history.forward().is_err() {
            // Replaying a recorded event can't fail, and `event` is on this branch, so this is only a fallback.
            self.history.seek(event);
        }
        self.after_jump();
    }

    /// Remembers that the event at the cursor made this property false, if it's a safety property.
    pub(crate) fn remember_broken(&mut self, property: &str) {
        let property = self.history.protocol().safety_properties().into_iter().find(|known| *known == property);
        let event = self.history.event(self.history.branch(), self.history.index());
        self.broke = property.zip(event).map(|(property, event)| BrokenProperty { property, chain: event.chain });
    }

    /// Replays the last event after a jump to a time, so that the scene can say what it did.
    pub(crate) fn replay_last_event(&mut self) {
        let at = self.history.at();
        self.seek(self.history.index());
        self.history.set_time(at);
    }

    pub(crate) fn act(&mut self, label: &str) -> Result<(), Problem> {
        let action =
            self.history.protocol().parse(label).map_err(|error| Problem::because("problem-label", error.text()))?;
        if let Some(text) = self.why_not_allowed(&action) {
            return Err(Problem { text });
        }
        let due = if self.manual { self.due_with(&action) } else { None };
        let before = self.history.run().world().boxed();
        if let Some(due) = due {
            if self.deadline().is_some_and(|deadline| deadline < due) {
                // The lesson's pending moves come first, and can change what is scheduled.
                return self.forward().map(|_| ());
            }
            self.perform_due(due, action)?;
        } else if self.player.is_some() {
            // An earlier step or attempt may have begun with the same action.
            self.history.act_without_replay(action).map_err(refused)?;
        } else {
            self.history.act(action).map_err(refused)?;
        }
        self.before = Some(before);
        self.after_event();
        self.observe()
    }

    pub(crate) fn is_button_action(&self, label: &str) -> bool {
        let (Some(player), Ok(action)) = (&self.player, self.history.parse(label)) else { return false };
        player.is_button_action(&action)
    }

    /// Why the lesson's open step doesn't allow an action, or `None` if it does. In manual mode, the next scheduled
    /// event is always allowed, because it would happen anyway.
    pub fn why_not_allowed(&self, action: &LabeledAction) -> Option<Text> {
        let player = self.player.as_ref()?;
        let Err(allowed) = player.check_allowed(&self.history.protocol().label_of(action)) else {
            let is_affordable = player.puzzle(&self.history)?.can_afford([action.verb()]);
            return (!is_affordable).then(|| Text::new("problem-no-moves"));
        };
        let happens_anyway =
            self.manual && self.due_with(action).is_some() && !matches!(action, LabeledAction::CrashDuring { .. });
        let text = match allowed {
            _ if happens_anyway => return None,
            [] => Text::new("problem-nothing-left"),
            verbs => Text::new("problem-not-left").with("left", verbs.iter().map(String::as_str).collect::<Arg>()),
        };
        Some(text.with("act", action.verb()))
    }

    /// Lets time pass until the next scheduled event. Then performs it, or crashes its node in the middle of it.
    fn perform_due(&mut self, due: Micros, action: LabeledAction) -> Result<(), Problem> {
        let LabeledAction::CrashDuring { .. } = action else {
            return self.history.forward_due().map(|_| ()).map_err(refused);
        };
        if let Some(why) = self.history.run().refusal(due, &action) {
            return Err(refused(why));
        }
        self.history.avoid_manual_action().map_err(refused)?;
        self.history.set_time(due);
        self.history.act(action).map_err(refused)
    }

    /// The time of the next scheduled event, if the action is that event or a crash in the middle of it.
    fn due_with(&self, action: &LabeledAction) -> Option<Micros> {
        let (at, due, _) = self.history.run().next_due()?;
        match action {
            action if *action == due => Some(at),
            LabeledAction::CrashDuring { step, .. } if **step == due => Some(at),
            _ => None,
        }
    }

    pub(crate) fn reset(&mut self, seed: &str) -> Result<(), Problem> {
        let seed = parse_seed(seed)?;
        self.replace(Scenario { seed, ..Scenario::clone(self.history.run().scenario()) })?;
        if let Some(player) = &mut self.player {
            player.interrupt(&self.history);
        }
        self.observe()
    }

    pub(crate) fn lesson(&mut self, command: Command) -> Result<(), Problem> {
        let Some(player) = &mut self.player else { return Ok(()) };
        match command {
            Command::Step { index } => return self.open_step(index as usize),
            Command::Choose { answer } if player.fix(&answer).is_some() => self.try_fix(&answer)?,
            Command::Choose { answer } if player.keeps_turn_secret() => player.submit_turn(&answer),
            Command::Choose { answer } if player.turn().is_some() => self.answer_turn(&answer)?,
            Command::Choose { answer } => player.choose(&answer),
            Command::RestoreAttack(json) => player.restore_attack(&json),
            Command::ReplayAttack { step } => {
                self.open_step(step as usize)?;
                if let Some(player) = &mut self.player {
                    player.replay_attack(&mut self.history).map_err(script)?;
                }
                self.after_jump();
            }
            Command::Undo => self.undo()?,
            Command::Go => {
                if player.is_recorded() {
                    // The step was already played in this recording, so it has to start again.
                    let chosen = player.marks()[player.step()].chosen.clone();
                    self.restart_step()?;
                    if let (Some(player), Some(answer)) = (&mut self.player, &chosen) {
                        player.choose(answer);
                    }
                }
                let Some(player) = &mut self.player else { return Ok(()) };
                let before = self.history.run().world().boxed();
                let index = self.history.index();
                player.go(&mut self.history).map_err(script)?;
                if self.history.index() == index + 1 {
                    self.before = Some(before);
                    self.after_event();
                } else {
                    self.after_jump();
                }
            }
            Command::Demonstrate if let Task::Fix { fixes, .. } = &player.lesson().steps[player.step()].task => {
                let right = fixes.iter().find(|fix| fix.holds).map(|fix| fix.id.clone());
                self.try_fix(&right.unwrap_or_default())?;
            }
            Command::Demonstrate if let Some(right) = player.turn().map(|turn| turn.right().id.clone()) => {
                self.answer_turn(&right)?;
            }
            Command::Demonstrate => {
                player.demonstrate(&mut self.history).map_err(script)?;
                self.after_jump();
            }
            Command::Solve => {
                player.solve(&mut self.history).map_err(script)?;
                self.after_jump();
            }
            Command::Retry => self.restart_step()?,
            _ => {}
        }
        Ok(())
    }

    /// Opens a new run with a fix, and starts the attack on it.
    fn try_fix(&mut self, id: &str) -> Result<(), Problem> {
        let Some(fix) = self.player.as_ref().and_then(|player| player.fix(id)) else { return Ok(()) };
        self.replace(fix.scenario.clone())?;
        if let Some(player) = &mut self.player {
            player.try_fix(id, &mut self.history).map_err(script)?;
        }
        self.after_jump();
        Ok(())
    }

    /// Opens a new run in which nodes give this answer.
    fn answer_turn(&mut self, id: &str) -> Result<(), Problem> {
        let Some(scenario) = self.player.as_ref().and_then(|player| player.scenario_for(id)) else { return Ok(()) };
        self.replace(scenario)?;
        if let Some(player) = &mut self.player {
            player.answer_turn(id, &mut self.history).map_err(script)?;
        }
        self.after_jump();
        Ok(())
    }

    fn undo(&mut self) -> Result<(), Problem> {
        let decision = self.player.as_ref().and_then(|player| player.last_decision(&self.history));
        let Some((index, at)) = decision else { return self.restart_step() };
        self.seek(index);
        if self.history.leave_manual_actions().is_err() {
            return self.restart_step();
        }
        self.history.set_time(at);
        self.player.iter_mut().for_each(Player::unsettle);
        self.observe()
    }

    fn restart_step(&mut self) -> Result<(), Problem> {
        let Some(step) = self.player.as_ref().map(Player::step) else { return Ok(()) };
        self.prepare_run(step)?;
        if let Some(player) = &mut self.player {
            let result = player.retry(&mut self.history);
            result.map_err(|why| self.start_failed(step, &why))?;
        }
        self.after_jump();
        Ok(())
    }
}

fn parse_seed(text: &str) -> Result<u64, Problem> {
    text.parse().map_err(|_| Problem::detail("problem-seed", text.chars().take(40).collect::<String>()))
}
