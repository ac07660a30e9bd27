//! The rules of a puzzle: which moves are left, where time waits for the learner, and when an attempt has failed.

use quorum_lesson::BudgetItem;
use quorum_sim::{History, Label, MESSAGE_VERBS, Micros, Midway};

use crate::{
    bound::{BoundPuzzle, BoundStep},
    budget::{BudgetLine, budget_lines},
    pattern::Pattern,
    trail::Trail,
};

/// The one rule for time in a puzzle: a move starts it if it sends a message or decides about one. After a move on a node
/// or a link, it keeps waiting, because another may have to follow at once.
pub fn starts_time(action: &Label) -> bool {
    action.verb() == "invoke" || MESSAGE_VERBS.contains(&action.verb())
}

/// A puzzle at the cursor.
#[derive(Clone, Copy)]
pub struct PuzzleState<'a> {
    /// How the puzzle is played.
    pub rules: &'a BoundPuzzle,
    pub(crate) step: &'a BoundStep,
    pub(crate) trail: &'a Trail,
    pub(crate) history: &'a History,
    /// The time at which the step began.
    pub(crate) began: Micros,
}

/// Why an attempt has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Miss<'a> {
    /// The condition of the lesson's miss with this ID is true.
    Named(&'a str),
    /// Nothing is left to do, and waiting hasn't helped.
    OutOfMoves,
}

/// One of the learner's moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MadeMove<'a> {
    /// The number of its first event.
    pub first: u32,
    /// The number of its last event.
    pub last: u32,
    /// The ID of the button that has these actions.
    pub button: Option<&'a str>,
}

impl<'a> PuzzleState<'a> {
    /// The number of moves before the cursor. A button's actions are one move.
    pub fn moves(&self) -> u32 {
        u32::try_from(self.made_moves().len()).unwrap_or(u32::MAX)
    }

    /// The moves before the cursor.
    pub fn made_moves(&self) -> Vec<MadeMove<'a>> {
        let label = |index| self.history.event(self.history.branch(), index).map(|event| self.history.label(event));
        let (manual, mut moves, mut next) = (self.trail.moves(self.history).collect::<Vec<_>>(), Vec::new(), 0);
        while let Some(&first) = manual.get(next) {
            let begins_here = |(_, actions): &&(String, Vec<Label>)| {
                (first..)
                    .zip(actions)
                    .all(|(index, action)| manual.contains(&index) && label(index).as_ref() == Some(action))
            };
            let button = self.rules.buttons.iter().filter(begins_here).max_by_key(|(_, actions)| actions.len());
            next += button.map_or(1, |(_, actions)| actions.len().max(1));
            moves.push(MadeMove { first, last: manual[next - 1], button: button.map(|(id, _)| id.as_str()) });
        }
        moves
    }

    /// How much of the budget was used. Empty if there's no limit.
    pub fn budget(&self) -> Vec<BudgetLine> {
        self.budget_after([])
    }

    fn budget_after(&self, more: impl IntoIterator<Item = BudgetItem>) -> Vec<BudgetLine> {
        let spent = self.trail.manual_actions(self.history).flatten().chain(more);
        self.step.task.budget().map(|budget| budget_lines(budget, spent)).unwrap_or_default()
    }

    /// Whether the budget has room for actions with these verbs.
    pub fn can_afford<'v>(&self, verbs: impl IntoIterator<Item = &'v str>) -> bool {
        self.budget_after(verbs.into_iter().filter_map(BudgetItem::of_verb)).iter().all(|line| line.used <= line.of)
    }

    /// The verbs of the moves that are left.
    pub fn verbs(self) -> impl Iterator<Item = &'a str> {
        self.step.controls.iter().flatten().map(String::as_str).filter(move |verb| self.can_afford([*verb]))
    }

    /// Those of them that are on the stage. Buttons and dials take the place of the stage's own controls.
    pub fn stage_verbs(self, has_dials: bool) -> impl Iterator<Item = &'a str> {
        let on_buttons = self.rules.buttons.iter().flat_map(|(_, actions)| actions).map(Label::verb);
        self.verbs().filter(move |verb| !(has_dials && *verb == "invoke" || on_buttons.clone().any(|own| own == *verb)))
    }

    /// Those of a button's actions that a press would perform. Empty if the budget has no room for them.
    pub fn button_actions(&self, actions: &[Label], is_possible: &dyn Fn(&Label) -> bool) -> Vec<Label> {
        let mut possible: Vec<Label> = Vec::new();
        for action in actions {
            // An action can make the next one on the same node possible, as a crash does for a restart.
            let enables = |last: &Label| {
                last.as_str().split(' ').nth(1) == action.as_str().split(' ').nth(1)
                    || last.interrupted_step().is_some() && action.verb() == "restart"
            };
            if is_possible(action) || possible.last().is_some_and(enables) {
                possible.push(action.clone());
            }
        }
        if self.can_afford(possible.iter().map(Label::verb)) { possible } else { Vec::new() }
    }

    /// Whether the run is at the goal, within the budget.
    pub fn is_won(&self) -> bool {
        self.won_at().is_some()
    }

    /// The event that has won the puzzle. Only a puzzle with an aftermath remembers that, so otherwise it's the last one.
    pub fn won_at(&self) -> Option<u32> {
        let now = || self.step.task.is_solved_in(self.history.run()).then(|| self.history.index());
        self.trail.solved_at(self.history).or_else(now).filter(|_| self.can_afford([]))
    }

    /// When the run stops playing on after the win.
    fn aftermath_end(&self) -> Option<Micros> {
        let won = self.history.event(self.history.branch(), self.trail.solved_at(self.history)?)?;
        Some(won.at + self.rules.aftermath)
    }

    /// Whether the puzzle is won, and the run plays on to show the damage.
    pub fn plays_on(&self) -> bool {
        self.aftermath_end().is_some_and(|end| self.history.at() < end) && self.history.due_at().is_some()
    }

    /// The message that waits for a decision, such as `n1>c1 Reply#1`.
    pub fn held(&self) -> Option<String> {
        let now = self.history.at();
        self.next_hold(now).filter(|midway| midway.at == now && !self.is_won())?.delivery.message()
    }

    /// Time only waits as long as the learner can do something.
    fn has_moves(&self) -> bool {
        self.verbs().next().is_some()
    }

    fn next_hold(&self, from: Micros) -> Option<Midway> {
        if self.rules.hold.is_empty() || !self.has_moves() {
            return None;
        }
        self.holds(from).min_by_key(|midway| midway.at)
    }

    /// The messages in flight that wait at `from` or later. One that the learner has delayed doesn't wait again.
    pub(crate) fn holds(&self, from: Micros) -> impl Iterator<Item = Midway> {
        let moves = self.trail.moves(self.history).filter_map(|index| self.history.event(self.history.branch(), index));
        let delays = moves.map(|event| self.history.label(event)).filter(|label| label.verb() == "delay");
        let delayed: Vec<_> = delays.map(|label| label.message()).collect();
        let midways = Pattern::midways(&self.rules.hold, self.history.run(), from);
        midways.filter(move |midway| !delayed.contains(&midway.delivery.message()))
    }

    /// The first time from `from` on at which the learner has waited long enough for something to happen.
    fn next_rest(&self, from: Micros) -> Micros {
        let last =
            self.trail.last_move(self.history).and_then(|index| self.history.event(self.history.branch(), index));
        let since = last.map_or(self.began, |event| event.at);
        since + from.saturating_sub(since).div_ceil(self.rules.patience).max(1) * self.rules.patience
    }

    /// The next time after the cursor at which time waits, unless an event comes first.
    pub fn next_wait(&self) -> Option<Micros> {
        if self.plays_on() {
            return self.aftermath_end();
        }
        let from = self.history.at() + 1;
        let rest = self.history.due_at().map(|_| self.next_rest(from));
        self.next_hold(from).map(|midway| midway.at).into_iter().chain(rest).min().filter(|_| !self.is_won())
    }

    fn is_resting(&self) -> bool {
        let now = self.history.at();
        self.history.due_at().is_none_or(|due| due > now && self.next_rest(now) == now)
    }

    /// Whether time waits for the learner at the cursor.
    pub fn is_waiting(&self) -> bool {
        if let Some(end) = self.aftermath_end() {
            return self.history.at() == end;
        }
        let has_paused = self.trail.pauses(self.step, self.history) && self.history.at() == self.history.run().now();
        has_paused && self.has_moves()
            || self.held().is_some()
            || self.miss().is_some()
            || !self.is_won() && self.is_resting()
    }

    /// Why the attempt has failed, if it has.
    pub fn miss(&self) -> Option<Miss<'a>> {
        if self.is_won() {
            return None;
        }
        let named = self.rules.misses.iter().find(|(_, when)| when.holds(self.history.run()));
        let has_messages = self.history.due_at().is_some();
        let has_moves = self.verbs().any(|verb| has_messages || !MESSAGE_VERBS.contains(&verb));
        named.map(|(id, _)| Miss::Named(id)).or((!has_moves && self.is_resting()).then_some(Miss::OutOfMoves))
    }

    /// Whether time continues by itself after this move.
    pub fn continues_after(&self, action: &Label) -> bool {
        starts_time(action) && !self.is_waiting() && !self.is_won()
    }

    /// Whether the event at the cursor is a move after which time continues by itself.
    pub fn continues(&self) -> bool {
        let last = self.trail.last_move(self.history).filter(|index| *index == self.history.index());
        let last = last.and_then(|index| self.history.event(self.history.branch(), index));
        last.is_some_and(|event| self.plays_on() || self.continues_after(&self.history.label(event)))
    }

    /// The number of events before the last move, and its time.
    pub fn before_last_move(&self) -> Option<(u32, Micros)> {
        let first = self.made_moves().pop()?.first;
        Some((first - 1, self.history.event(self.history.branch(), first)?.at))
    }
}
