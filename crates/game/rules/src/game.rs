//! A learner's way through a game: what each press does, and what the screen shows then.

mod assigned;
mod blame;
mod demonstration;
pub(crate) mod gremlin;
mod hint;
mod resuming;
mod view;
pub(crate) mod writing;

use std::{collections::BTreeMap, rc::Rc};

use litemap::LiteMap;
use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

pub use self::assigned::Assigned;
use self::gremlin::{Gremlin, Run};
use crate::{
    AnyBoard, Appraisal, Arena, Attempt, Order, Solution,
    format::{Blocker, BoardStep, Fault, Game, Level},
    screen::{Advice, Press, Report, Saved, Screen, Verdict},
    trace::Trace,
};

/// How many presses can be taken back.
const PAST_MAX: usize = 2_000;

/// The longest win from which detours are removed. That repeats it once per move.
const SHORTENED_MAX: usize = 40;

/// A game, and what the browser has stored about it. All of that can have been edited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opening {
    /// The game.
    pub game: Game,
    /// The step to open, with the work in it.
    pub saved: Saved,
    /// The work in other steps.
    pub others: Vec<Saved>,
    /// The moves with which the learner has won levels, by the level's ID.
    pub attacks: BTreeMap<String, Vec<String>>,
    /// Whether the first answer in each step was right, by the step's ID.
    pub first_answers: Vec<(String, bool)>,
    /// Whether it's graded work, in which the checker makes no moves, and doesn't judge a call.
    pub is_graded: bool,
    /// The terms of an assignment, which is graded too.
    pub assigned: Option<Assigned>,
}

impl Opening {
    /// A game that isn't graded, and that has no work but `saved`.
    pub fn new(game: Game, saved: Saved) -> Self {
        let (others, attacks, first_answers) = Default::default();
        Self { game, saved, others, attacks, first_answers, is_graded: false, assigned: None }
    }
}

/// What the page sends to a board's program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Starts a [`Session`].
    Open(Box<Opening>),
    /// Goes to that session.
    Press(Press),
    /// See [`Game::sandbox`].
    Show(Box<(Game, Level)>),
    /// See [`Game::appraise`].
    Appraise(Box<(Game, Level)>),
    /// See [`Game::script`].
    Script(Box<(Game, Level)>),
    /// See [`Session::traces`].
    Traces(usize, Vec<String>),
}

/// What a board's program sends: first that it's ready, then one answer per request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// It's ready. Contains its protocol's English text in Fluent syntax.
    Ready(String),
    /// The screen after the request.
    Screen(Box<Screen>),
    /// A step can't be set up. See [`Fault`].
    #[expect(missing_docs, reason = "they're documented there")]
    Fault { step: usize, field: String, problem: Text },
    /// The request makes no sense, for this reason.
    Refused(Text),
    /// The answer to [`Request::Appraise`].
    Appraisal(Appraisal),
    /// The answer to [`Request::Script`].
    Script(crate::Script),
    /// The answer to [`Request::Traces`].
    Traces(Vec<Trace>),
}

/// An open game.
pub struct Session {
    board: AnyBoard,
    game: Game,
    attacks: BTreeMap<String, Vec<String>>,
    first_answers: LiteMap<String, bool>,
    is_graded: bool,
    assigned: Option<Assigned>,
    open: OpenStep,
    /// The work in the steps that aren't open.
    others: Rc<Vec<Saved>>,
    past: Vec<BeforePress>,
}

/// Everything that [`Press::Back`] restores.
struct BeforePress {
    open: OpenStep,
    others: Rc<Vec<Saved>>,
    first_answers: LiteMap<String, bool>,
}

/// The open step. `resuming.rs` turns it into a [`Saved`] and back, so a new field has to survive that.
#[derive(Clone)]
struct OpenStep {
    index: usize,
    arena: Rc<dyn Arena>,
    saved: Saved,
    advice: Option<Advice>,
    /// The server that stops the learner, once they have pointed at it.
    blocker: Option<NodeId>,
    /// The options that were tried, each with whether it has held. A whole sheet that has held has an empty ID.
    tried: Vec<(String, bool)>,
    /// The options in the blanks of the whole sheet.
    picks: Vec<String>,
    report: Option<Report>,
    /// The run that's on the board instead of the learner's, and how many of its moves are made.
    shown: Option<(Run, usize)>,
    /// The gremlin's attack on the level's table, with the index of its position.
    trial: Option<(usize, Run)>,
}

impl OpenStep {
    fn new(board: AnyBoard, game: &Game, index: usize) -> Result<Self, Fault> {
        let arena = Rc::<dyn Arena>::from(game.arena(board, index)?);
        let mut shown = None;
        if let BoardStep::Tour(tour) = &game.steps[index] {
            let moves = tour.stops.iter().flat_map(|stop| stop.moves.iter().cloned()).collect();
            shown = Some((Run { arena: arena.clone(), options: game.options_at(index), moves }, 0));
        }
        let saved = Saved { step: game.steps[index].id().to_owned(), ..Saved::default() };
        let (tried, picks) = (Vec::new(), Vec::new());
        let (advice, blocker, report, trial) = (None, None, None, None);
        Ok(Self { index, arena, saved, advice, blocker, tried, picks, report, shown, trial })
    }

    fn looks_like(&self, other: &Self) -> bool {
        let at = |open: &Self| open.shown.as_ref().map(|(_, at)| *at);
        (&self.saved, &self.advice, &self.tried, &self.picks, at(self))
            == (&other.saved, &other.advice, &other.tried, &other.picks, at(other))
    }

    fn has_held(&self) -> bool {
        self.tried.iter().any(|(_, holds)| *holds)
    }
}

impl Session {
    /// Opens a game. Stored moves that are no longer possible are left out.
    ///
    /// # Errors
    /// Returns the index of a step that can't be set up, and why.
    pub fn open(board: AnyBoard, opening: Opening) -> Result<Self, (usize, Fault)> {
        let Opening { game, saved, others, attacks, first_answers, is_graded, assigned } = opening;
        for index in 0..game.steps.len() {
            game.arena(board, index).map_err(|fault| (index, fault))?;
        }
        let index = game.steps.iter().position(|step| step.id() == saved.step).unwrap_or(0);
        let open = OpenStep::new(board, &game, index).map_err(|fault| (index, fault))?;
        let (others, past, is_graded) = (Rc::new(others), Vec::new(), is_graded || assigned.is_some());
        let mut session =
            Self { board, game, attacks, first_answers: LiteMap::new(), is_graded, assigned, open, others, past };
        for (id, is_right) in first_answers {
            session.first_answers.insert(id, is_right);
        }
        if let Some(order) = saved.order {
            session.generate(order);
        }
        if saved.step == session.open.saved.step && saved.order == session.open.saved.order {
            session.resume(saved);
        }
        Ok(session)
    }

    /// What the page shows now.
    pub fn screen(&self) -> Screen {
        view::screen(self)
    }

    /// The [traces](Arena::traces) of moves in the step with this index. A win leaves out each move that it doesn't need, as
    /// long as everything else still happens as it did, and in the same order.
    pub fn traces(&self, index: usize, mut moves: Vec<String>) -> Vec<Trace> {
        let arena = self.game.steps.get(index).and_then(|_| self.game.arena(self.board, index).ok());
        let Some(arena) = arena else { return Vec::new() };
        let mut traces = arena.traces(&moves);
        let mut untried = if moves.len() <= SHORTENED_MAX && !traces.is_empty() { moves.len() } else { 0 };
        while untried > 0 {
            untried -= 1;
            let attempt = arena.repeat(&[&moves[..untried], &moves[untried + 1..]].concat());
            let shorter = attempt.is_won.then(|| arena.traces(&attempt.moves));
            if let Some(shorter) =
                shorter.filter(|it| it.iter().zip(&traces).all(|(part, whole)| part.is_part_of(whole)))
            {
                (moves, traces) = (attempt.moves, shorter);
                untried = untried.min(moves.len());
            }
        }
        traces
    }

    /// Handles a press.
    pub fn press(&mut self, press: Press) {
        if press == Press::Back {
            if let Some(BeforePress { open, others, first_answers }) = self.past.pop() {
                (self.open, self.others, self.first_answers) = (open, others, first_answers);
            }
            return;
        }
        let before = BeforePress {
            open: self.open.clone(),
            others: self.others.clone(),
            first_answers: self.first_answers.clone(),
        };
        self.handle(press);
        if before.open.saved.order != self.open.saved.order {
            // The generator has replaced the level that those presses were made in.
            self.past.clear();
        } else if !before.open.looks_like(&self.open) {
            self.past.drain(..self.past.len().saturating_sub(PAST_MAX - 1));
            self.past.push(before);
        }
    }

    fn handle(&mut self, press: Press) {
        match press {
            Press::Open(index) if index < self.game.steps.len() => self.switch_to(index),
            Press::Demonstrate if self.is_graded => {}
            Press::Hint if self.assigned.is_some_and(|terms| !terms.has_hints) => {}
            Press::Decide { .. } | Press::Choose(_) if self.is_asked_for_rule() => drop(self.answer_rule(&press)),
            Press::Move(_)
            | Press::Rewind(_)
            | Press::Hint
            | Press::Attack
            | Press::Watch
            | Press::Blame(_)
            | Press::Rewrite
                if self.is_writing() =>
            {
                self.write(press);
            }
            Press::Open(_) | Press::Back | Press::Rewrite | Press::Watch | Press::Blame(_) => {}
            Press::Decide { level, case, choice } => drop(self.decide(level, case, choice)),
            Press::Move(label) => self.make(label),
            Press::Rewind(count) => self.rewind(count),
            Press::Hint => self.hint(),
            Press::GoOn => self.open.saved.has_gone_on = self.is_won(),
            Press::Demonstrate => self.demonstrate(),
            Press::Seek(to) => self.open.shown.iter_mut().for_each(|(run, at)| *at = to.min(run.moves.len())),
            Press::Generate(order) => self.generate(order),
            Press::GiveUp | Press::Point(_) | Press::Choose(_) | Press::Attack => {
                if self.answer(&press).is_some() {
                    self.open.saved.answers.retain(|earlier| *earlier != press);
                    self.open.saved.answers.push(press);
                }
            }
        }
    }

    fn step(&self) -> &BoardStep {
        &self.game.steps[self.open.index]
    }

    fn is_won(&self) -> bool {
        self.open.arena.attempt(&self.open.saved.moves).is_won
    }

    fn is_pointing(&self) -> bool {
        self.open.saved.answers.contains(&Press::GiveUp)
    }

    /// The open level, while the learner is making moves in it.
    fn playing(&self) -> Option<&Level> {
        self.step().level().filter(|_| !self.is_pointing() && !self.is_won())
    }

    fn gremlin(&self) -> Gremlin<'_> {
        Gremlin { board: self.board, game: &self.game, attacks: &self.attacks }
    }

    fn open_step(&mut self, index: usize) {
        self.open =
            OpenStep::new(self.board, &self.game, index).expect("every step was set up when the game was opened");
    }

    fn generate(&mut self, order: Order) {
        let Some((index, level)) = self.game.practice(self.board, order) else {
            self.open.advice = Some(Advice::NothingGenerated);
            return;
        };
        self.first_answers.remove(&level.id);
        self.game.steps[index] = BoardStep::Level(Box::new(level));
        self.open_step(index);
        self.open.saved.order = Some(order);
    }

    fn make(&mut self, label: String) {
        if self.playing().is_none() {
            return;
        }
        let moves = [&self.open.saved.moves[..], &[label]].concat();
        self.set_moves(self.open.arena.attempt(&moves));
    }

    fn set_moves(&mut self, attempt: Attempt) {
        let has_reasons = self.step().level().is_some_and(|level| !level.reasons.is_empty());
        let saved = &mut self.open.saved;
        if attempt.is_won {
            self.attacks.insert(saved.step.clone(), attempt.moves.clone());
        }
        saved.moves = attempt.moves;
        self.open.advice = None;
        // A call after the win mustn't count as the first answer.
        if attempt.is_won && has_reasons && !self.is_graded {
            self.note_answer(true);
        }
    }

    fn rewind(&mut self, count: usize) {
        let Saved { mut moves, is_helped, order, writing, tables, .. } = self.open.saved.clone();
        moves.truncate(count);
        let arena = self.open.arena.clone();
        self.open_step(self.open.index);
        // It has already found its peaks.
        self.open.arena = arena;
        self.open.saved.is_helped = is_helped && count > 0;
        self.open.saved.moves = moves;
        self.open.saved.order = order;
        self.open.saved.writing.failures = writing.failures;
        self.keep_rule(&tables);
    }

    fn hint(&mut self) {
        let Some(level) = self.playing() else { return };
        let OpenStep { arena, saved, advice, .. } = &self.open;
        let is_second = matches!(advice, Some(Advice::Winnable { .. } | Advice::Hopeless { .. }));
        let advice = if level.can_be_won(&**arena) {
            Advice::on(&**arena, &saved.moves, is_second)
        } else {
            Advice::Hopeless { is_said: is_second }
        };
        self.open.saved.is_helped |= is_second;
        self.open.advice = Some(advice);
    }

    /// Handles a press that answers a question. Returns `None` unless it has to be added to the saved answers.
    fn answer(&mut self, press: &Press) -> Option<()> {
        match (press, self.step().clone()) {
            (Press::GiveUp, BoardStep::Level(_)) => self.give_up(),
            (Press::Point(node), BoardStep::Level(level)) => self.point(&level, *node),
            (Press::Choose(id), BoardStep::Level(level)) if self.is_pointing() => self.give_reason(&level, id),
            (Press::Choose(id), BoardStep::Level(level)) => self.repair(&level, id),
            // Until the sheet has held, a rule that has a table has to be written there.
            (Press::Choose(id), BoardStep::Sheet(_)) if self.open.has_held() || self.game.table_of(id).is_none() => {
                self.fill_in(id)
            }
            (Press::Attack, BoardStep::Sheet(_)) if self.open.has_held() => {
                self.forget_what_if();
                self.resume(self.screen().saved);
                None
            }
            (Press::Attack, BoardStep::Sheet(_)) => self.attack_sheet(),
            (Press::Choose(id), BoardStep::Exam(exam)) => {
                let answer = exam.answers.iter().find(|answer| answer.id == *id)?;
                let options = self.game.options_at(self.open.index);
                let run = self.gremlin().search(&exam.challenge(answer), &options).ok()?.ok();
                self.note_answer(*id == exam.right);
                self.note_try(id, *id == exam.right);
                self.open.shown = run.map(|run| (run, 0));
                Some(())
            }
            _ => None,
        }
    }

    fn note_answer(&mut self, is_right: bool) {
        self.first_answers.entry(self.open.saved.step.clone()).or_insert(is_right);
    }

    fn note_try(&mut self, id: &str, holds: bool) {
        self.open.tried.retain(|(other, _)| other != id);
        self.open.tried.push((id.to_owned(), holds));
    }

    fn fill_in(&mut self, id: &str) -> Option<()> {
        self.game.option(id).filter(|(_, option)| !option.early)?;
        (self.open.report, self.open.shown) = (None, None);
        if self.open.has_held() {
            let right = self.game.options_at(self.open.index);
            self.open.picks = self.game.with_option(right.clone(), id);
            if right.iter().all(|other| other != id) {
                self.attack_sheet();
            }
            // The same option can be one of the answers that have filled in the sheet, and those have to stay.
            self.forget_what_if();
            self.open.saved.answers.push(Press::Choose(id.to_owned()));
            return None;
        }
        self.open.picks = self.game.with_option(self.open.picks.clone(), id);
        self.open.saved.answers.retain(|earlier| *earlier != Press::Attack);
        Some(())
    }

    /// Removes the option that the learner has tried on a sheet that has held.
    fn forget_what_if(&mut self) {
        let answers = &mut self.open.saved.answers;
        answers.truncate(answers.iter().position(|press| *press == Press::Attack).map_or(0, |attack| attack + 1));
    }

    fn attack_sheet(&mut self) -> Option<()> {
        (self.open.picks.len() == self.game.options_at(self.open.index).len()).then_some(())?;
        let (report, run) = self.gremlin().attack_sheet(self.open.index, &self.open.picks).ok()?;
        let holds = matches!(report.verdict, Verdict::Holds(_));
        self.note_answer(holds);
        self.note_try(report.option.as_deref().unwrap_or_default(), holds);
        self.open.report = Some(report);
        // The gremlin's run could win a level for the student.
        let is_open = |level: &Level| level.repair.is_some() && !self.attacks.contains_key(&level.id);
        let is_secret = self.is_graded && self.game.steps.iter().filter_map(BoardStep::level).any(is_open);
        self.open.shown = run.filter(|_| !is_secret).map(|run| (run, 0));
        Some(())
    }

    fn give_up(&mut self) -> Option<()> {
        let level = self.playing()?;
        // The call is only judged together with its reason, or it would be a free look at the answer.
        if !level.reasons.is_empty() || self.is_graded {
            return Some(());
        }
        let is_whole_answer = level.blocker == Blocker::NoServer;
        // The call is about the level, and not about the position that the learner has reached.
        match self.open.arena.solve(&[]) {
            Solution::Impossible(_) => {
                if is_whole_answer {
                    self.note_answer(true);
                }
                return Some(());
            }
            Solution::Unknown => self.open.advice = Some(Advice::Unknown),
            Solution::Moves(_) => {
                self.note_answer(false);
                self.open.advice = Some(Advice::WrongCall);
            }
        }
        None
    }

    fn give_reason(&mut self, level: &Level, id: &str) -> Option<()> {
        (level.reasons.iter().any(|reason| reason == id) && !self.open.has_held()).then_some(())?;
        if self.is_graded {
            return Some(());
        }
        if level.par.is_some() {
            self.note_answer(false);
            self.open.advice = Some(Advice::WrongCall);
            self.open.saved.answers.clear();
            return None;
        }
        let run = self.gremlin().what_if_rule(level, self.open.index, id).ok()?.ok();
        self.note_answer(run.is_some());
        self.note_try(id, run.is_some());
        self.open.shown = run.map(|run| (run, 0));
        Some(())
    }

    fn point(&mut self, level: &Level, node: NodeId) -> Option<()> {
        let OpenStep { arena, blocker, index, .. } = &self.open;
        let is_asked = self.is_pointing() && level.blocker != Blocker::NoServer && level.reasons.is_empty();
        (is_asked && !self.is_graded && blocker.is_none_or(|it| it == node) && arena.servers().contains(&node))
            .then_some(())?;
        let run = self.gremlin().what_if(level, *index, node).ok()?.ok();
        if blocker.is_some() {
            self.open.shown = run.map(|run| (run, 0));
            return None;
        }
        self.note_answer(run.is_some());
        self.open.blocker = run.map(|_| node);
        Some(())
    }

    fn repair(&mut self, level: &Level, id: &str) -> Option<()> {
        level
            .repair
            .as_ref()
            .filter(|it| it.table.is_none())
            .filter(|it| it.right == id || it.wrong.iter().any(|wrong| wrong == id))?;
        self.is_won().then_some(())?;
        let (report, run) = self.gremlin().attack_option(self.open.index, id).ok()?;
        let run = run.or_else(|| self.gremlin().failed_attack(level, self.open.index, id));
        self.note_try(id, matches!(report.verdict, Verdict::Holds(_)));
        self.open.report = Some(report);
        self.open.shown = run.map(|run| (run, 0));
        Some(())
    }
}
