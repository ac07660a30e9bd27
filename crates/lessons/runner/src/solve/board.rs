//! A puzzle that a program plays: it lists the moves that the page offers, makes one, and takes it back.

use quorum_kernel::NodeId;
use quorum_lesson::controls::{self, Control, NodeControls};
use quorum_sim::{Bookmark, History, Label, MESSAGE_VERBS, Micros};

use super::TimedMove;
use crate::{
    any_protocol::AnyProtocol,
    bound::{BoundMove, BoundPuzzle, BoundStep},
    puzzle::{MadeMove, PuzzleState, starts_time},
    script::play,
    trail::Trail,
};

/// A move that the page offers.
#[derive(Clone, Debug)]
pub struct Offer {
    /// The ID of its button, or the label of its action.
    pub name: String,
    pub actions: Vec<Label>,
}

/// How an attempt stands while time waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Open,
    Won,
    /// It has failed, or waiting any longer is pointless.
    Over,
}

/// A moment to come back to.
#[derive(Clone)]
pub struct Position {
    bookmark: Bookmark,
    trail: Trail,
    last_move_at: Micros,
}

pub struct Board {
    step: BoundStep,
    rules: BoundPuzzle,
    dials: Vec<String>,
    history: History,
    trail: Trail,
    began: Micros,
    last_move_at: Micros,
    /// An attempt is given up after this long without a move.
    idle_max: Micros,
    /// Once an attempt has a move, it also waits at least this long for the effect.
    pub effect_wait: Micros,
    /// The moves of the step's own solution.
    pub solution: Vec<TimedMove>,
    /// The number of events so far, in all attempts. It limits the work in the same way on every machine.
    pub events: u64,
}

impl Board {
    /// Plays the start of a puzzle. `None` if the step isn't one, or doesn't pass the lesson check.
    pub fn new(protocol: &AnyProtocol, mut step: BoundStep, dials: &[String]) -> Option<Self> {
        step.hints.clear();
        // The page stops at every note, and a learner can make a move there.
        step.notes.iter_mut().for_each(|note| note.pause = true);
        let mut history = History::of(protocol.info, step.scenario.clone()).ok()?;
        play(step.start.as_deref()?, &mut history).ok()?;
        let (rules, began, trail) = (step.puzzle.clone()?, history.at(), Trail::begin(&step, &history));
        let mut board = Self {
            idle_max: 3 * rules.patience,
            step,
            rules,
            dials: dials.to_vec(),
            history,
            trail,
            began,
            last_move_at: began,
            effect_wait: 0,
            solution: Vec::new(),
            events: 0,
        };
        board.measure_solution()?;
        Some(board)
    }

    /// Lists the solution's moves, and makes sure that attempts wait longer than it ever does.
    fn measure_solution(&mut self) -> Option<()> {
        let start = self.position();
        for one in self.step.task.script() {
            play(core::slice::from_ref(&one), &mut self.history).ok()?;
            self.idle_max = self.idle_max.max(self.at() - self.last_move_at + self.rules.patience);
            if let BoundMove::Act(_) = one {
                self.last_move_at = self.at();
            }
        }
        self.trail.follow(&self.step, &self.history);
        let timed = |made: MadeMove<'_>| {
            let event = self.history.event(0, made.first)?;
            Some(TimedMove {
                name: made.button.map_or_else(|| self.history.label(event).to_string(), str::to_owned),
                at: event.at,
            })
        };
        self.solution = self.state().made_moves().into_iter().filter_map(timed).collect();
        self.return_to(&start);
        Some(())
    }

    fn state(&self) -> PuzzleState<'_> {
        let Self { rules, step, trail, history, began, .. } = self;
        PuzzleState { rules, step, trail, history, began: *began }
    }

    pub fn at(&self) -> Micros {
        self.history.at()
    }

    pub fn history(&self) -> &History {
        &self.history
    }

    /// Lets attempts wait at least this long without a move.
    pub fn wait_at_least(&mut self, span: Micros) {
        self.idle_max = self.idle_max.max(span + self.rules.patience);
    }

    /// The number of moves so far, as the page counts them.
    pub fn moves(&self) -> u32 {
        self.state().moves()
    }

    pub fn position(&self) -> Position {
        Position { bookmark: self.history.bookmark(), trail: self.trail.clone(), last_move_at: self.last_move_at }
    }

    /// Goes back to an earlier moment of this attempt.
    pub fn return_to(&mut self, position: &Position) {
        self.history.rewind(&position.bookmark);
        self.trail.clone_from(&position.trail);
        self.last_move_at = position.last_move_at;
    }

    /// Makes a move, and lets time run if the move starts it.
    pub fn make(&mut self, offer: &Offer) -> Standing {
        self.last_move_at = self.at();
        for action in &offer.actions {
            self.events += 1;
            if self.act(action) && self.state().is_won() {
                return Standing::Won;
            }
        }
        let continues = offer.actions.last().is_some_and(starts_time) && !self.state().is_waiting();
        if continues { self.let_run() } else { self.standing() }
    }

    fn act(&mut self, action: &Label) -> bool {
        let at = self.at();
        let is_done = self.history.act_labeled(at, action).is_ok();
        self.trail.follow(&self.step, &self.history);
        is_done
    }

    /// Lets time run until it waits again.
    pub fn let_run(&mut self) -> Standing {
        loop {
            self.events += 1;
            match (self.history.due_at(), self.state().next_wait()) {
                (Some(due), wait) if wait.is_none_or(|wait| due <= wait) => {
                    if self.history.forward() != Ok(true) {
                        return Standing::Over;
                    }
                    self.trail.follow(&self.step, &self.history);
                    if self.state().is_won() || self.state().is_waiting() {
                        return self.standing();
                    }
                }
                (_, Some(wait)) => {
                    self.history.set_time(wait);
                    return self.standing();
                }
                (_, None) => return Standing::Over,
            }
        }
    }

    fn standing(&self) -> Standing {
        let idle = self.at() - self.last_move_at;
        if self.state().is_won() {
            Standing::Won
        } else if self.state().miss().is_some()
            || idle >= self.idle_max && (idle >= self.effect_wait || self.moves() == 0)
        {
            Standing::Over
        } else {
            Standing::Open
        }
    }

    /// The moves that are in plain sight: buttons, dials, nodes, links, and the message that waits.
    pub fn offers(&self) -> Vec<Offer> {
        let (state, run) = (self.state(), self.history.run());
        let is_possible = |action: &Label| self.is_possible(action);
        let buttons = self.rules.buttons.iter().filter_map(|(id, actions)| {
            let actions = state.button_actions(actions, &is_possible);
            (!actions.is_empty()).then(|| Offer { name: id.clone(), actions })
        });
        let mut moves: Vec<Control> = Vec::new();
        if !self.dials.is_empty() && state.can_afford(["invoke"]) {
            for dial in run.world().dials().into_iter().filter(|dial| self.dials.contains(&dial.id)) {
                let others = (0..).zip(dial.stops).filter(|(index, _)| *index != dial.position);
                moves.extend(others.map(|(_, (_, label))| Control { label, is_typed: false }));
            }
        }
        let (verbs, held) = (self.verbs(), state.held());
        for verb in &verbs {
            let on_node = |node| NodeControls::of(run, node).list(verb, &|other| verbs.contains(&other));
            match *verb {
                "cut" | "heal" => moves.extend(self.on_links(verb)),
                _ if MESSAGE_VERBS.contains(verb) => moves.extend(held.iter().flat_map(|id| self.on_message(verb, id))),
                _ => moves.extend(run.members().iter().flat_map(on_node)),
            }
        }
        buttons.chain(self.possible(moves)).collect()
    }

    /// The moves on messages that won't wait, which a learner has to click first.
    pub fn offers_on_other_messages(&self) -> Vec<Offer> {
        let verbs: Vec<_> = self.verbs().into_iter().filter(|verb| MESSAGE_VERBS.contains(verb)).collect();
        if verbs.is_empty() {
            return Vec::new();
        }
        let state = self.state();
        let will_wait: Vec<_> = state.holds(self.at()).map(|midway| midway.delivery).collect();
        let others = self.history.run().midways().into_iter().filter(|midway| !will_wait.contains(&midway.delivery));
        let ids = others.filter_map(|midway| midway.delivery.message());
        self.possible(ids.flat_map(|id| verbs.iter().flat_map(move |verb| self.on_message(verb, &id)))).collect()
    }

    /// Whether any kind of message waits for a decision in this puzzle.
    pub fn holds_messages(&self) -> bool {
        !self.rules.hold.is_empty()
    }

    /// Whether a message waits for a decision at this moment.
    pub fn holds_message_now(&self) -> bool {
        self.state().held().is_some()
    }

    fn verbs(&self) -> Vec<&str> {
        self.state().stage_verbs(!self.dials.is_empty()).collect()
    }

    fn on_message(&self, verb: &str, id: &str) -> Vec<Control> {
        controls::on_message(verb, id, Some(self.rules.delay_ms))
    }

    fn on_links(&self, verb: &str) -> Vec<Control> {
        let (world, members) = (self.history.run().world(), self.history.run().members());
        let is_drawn =
            |[a, b]: &[NodeId; 2]| a != b && members.are_linked(*a, *b) && world.uses_link(*a.min(b), *a.max(b));
        let links = members.iter().flat_map(|a| members.iter().map(move |b| [a, b])).filter(is_drawn);
        links.flat_map(|[a, b]| controls::on_link(verb, [a, b], world.is_cut(a, b), world.is_cut(b, a))).collect()
    }

    fn is_possible(&self, action: &Label) -> bool {
        let parsed = self.history.protocol().parse(action.as_str());
        parsed.is_ok_and(|action| self.history.run().refusal(self.at(), &action).is_none())
    }

    fn possible(&self, moves: impl IntoIterator<Item = Control>) -> impl Iterator<Item = Offer> {
        let actions = moves.into_iter().filter(|it| !it.is_typed).filter_map(|it| self.history.parse(&it.label).ok());
        let offer = |action: Label| Offer { name: action.to_string(), actions: vec![action] };
        actions.filter(|action| self.is_possible(action)).map(offer)
    }
}
