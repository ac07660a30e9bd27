//! Makes puzzles from attacks: the run plays up to an attack's last moves, and the learner has to find those among others.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use quorum_lesson::{BudgetItem, Lesson};
use quorum_lesson_runner::{AnyProtocol, BoundLesson};
use serde_json::{Value, json};

use super::{
    attacks::{self, Attacks, Dice, LATE_MS, Plan, TAIL_MS, Target, verb},
    tasks::{moves, task},
    template::{Template, in_turn},
};

/// The moves that a puzzle can offer although its solution doesn't need them.
const DECOYS: [&str; 6] = ["drop", "duplicate", "delay", "crash", "pause", "isolate"];
/// A puzzle offers at least this many kinds of moves.
const KINDS: usize = 3;
/// How many puzzles are tried for each bug.
const TRIES: usize = 400;
/// A bug is given up once the solver has rejected this many of its puzzles.
const REJECTS_MAX: usize = 60;
/// The learner has to press Play at most this often between the last move and the win.
const PLAYS_MAX: u64 = 4;

/// A step with puzzles of one size.
pub struct Puzzles<'a> {
    pub template: Template<'a>,
    /// The number of moves in a solution.
    pub par: usize,
    /// Random moves have to win less often than this.
    pub blind_percent: u32,
}

impl Puzzles<'_> {
    /// Up to `count` puzzles. Those with a solution of their own come first, because a classmate can't give them away.
    pub fn make(&self, found: &[Attacks<'_>], needs_fault: bool, count: usize) -> Vec<Value> {
        let taken = Vec::from_iter(found.iter().map(|_| RefCell::default()));
        let pass = |repeats| {
            in_turn(found.iter().zip(&taken).map(move |(found, taken)| self.of(found, taken, needs_fault, repeats)))
        };
        pass(false).chain(pass(true)).take(count).collect()
    }

    /// A bug's puzzles that the solver accepts. They differ from the `taken` ones in their actions, and not just in their
    /// timing. With `repeats`, they can have the same solution.
    fn of<'a>(
        &'a self,
        found: &'a Attacks<'a>,
        taken: &'a RefCell<Vec<Vec<String>>>,
        needs_fault: bool,
        repeats: bool,
    ) -> impl Iterator<Item = Value> + 'a {
        let fits = |plan: &&Plan| {
            let ends_with_request = plan.last().is_some_and(|(_, action)| verb(action) == "invoke");
            let has_fault = attacks::ends_with_fault(plan, self.par);
            if needs_fault { has_fault } else { plan.len() >= self.par && !has_fault && ends_with_request }
        };
        let (plans, mut rejects) = (Vec::from_iter(found.plans.iter().filter(fits)), 0);
        (0..TRIES).filter_map(move |attempt| {
            let round = attempt.checked_div(plans.len()).filter(|_| rejects < REJECTS_MAX)?;
            let dice = &mut Dice::new(attempt as u64);
            let plan = with_traffic(&found.target, plans[attempt % plans.len()], self.par, round.min(2), dice)?;
            let (actions, own) = (attacks::actions(&plan), plan.len() - self.par);
            let is_same = |other: &Vec<String>| *other == actions || !repeats && other.ends_with(&actions[own..]);
            if taken.borrow().iter().any(is_same) {
                return None;
            }
            let mut task = puzzle(&found.target, &plan, self.par)?;
            let (controls, budget) = offered_moves(&plan[own..], &found.unfair_verbs, dice);
            (task["controls"], task["budget"]) = (json!(controls), json!(budget));
            if self.template.checked(&task).is_some_and(|lesson| self.takes_thought(found.target.protocol, lesson)) {
                taken.borrow_mut().push(actions);
                return Some(task);
            }
            rejects += 1;
            None
        })
    }

    /// A quick verdict on the only step of a `lesson`.
    fn takes_thought(&self, protocol: &AnyProtocol, lesson: Lesson) -> bool {
        let Ok(bound) = BoundLesson::new(protocol.clone(), lesson) else { return false };
        let step = &bound.steps[0];
        // A puzzle of one move comes first, and the solver allows a lesson's first puzzle to be easy.
        let is_too_easy = self.par > 1 && step.is_won_by_every_button(protocol);
        !is_too_easy && step.is_good_puzzle(protocol, self.blind_percent)
    }

    /// Whether the whole solver has no objection. The lesson check runs it on a step's first task. It needs the `earlier`
    /// steps, because it only objects to guessing after a lesson's first puzzle.
    pub fn has_no_warning(&self, earlier: &[Value], task: &Value) -> bool {
        let reports = quorum_dispatch::solve(&self.template.lesson_after(earlier, task));
        let own = reports.iter().find(|report| self.template.common["id"] == report.step);
        own.is_some_and(|report| report.warnings.is_empty() && report.blind_percent() < self.blind_percent)
    }
}

/// Adds up to `extra` requests before the learner's `par` moves, and one more if the stage would be empty otherwise.
fn with_traffic(target: &Target<'_>, plan: &Plan, par: usize, extra: usize, dice: &mut Dice) -> Option<Plan> {
    let (start, own) = plan.split_at(plan.len() - par);
    let has_request = start.iter().any(|(_, action)| verb(action) == "invoke");
    // A message that has just been sent is still hidden behind its sender.
    let lead = if start.last().map_or(0, |(at, _)| *at) == own[0].0 { 5 } else { 0 };
    let (mut start, began) = (start.to_vec(), own[0].0 + lead);
    for _ in 0..extra.min(1 + dice.below(2)).max(usize::from(!has_request)) {
        start.push((began.saturating_sub(5 + dice.wait()), target.random_request(dice)?));
    }
    start.sort_by_key(|(at, _)| *at);
    start.extend(own.iter().map(|(at, action)| (at + lead, action.clone())));
    Some(start)
}

/// The controls and the budget: the solution's own moves, and decoys.
fn offered_moves<'a>(
    own: &'a [(u64, String)],
    unfair_verbs: &BTreeSet<String>,
    dice: &mut Dice,
) -> (BTreeSet<&'a str>, BTreeMap<&'static str, u32>) {
    let item = |verb: &str| BudgetItem::of_verb(verb).map(BudgetItem::word);
    let (mut controls, mut budget) = (BTreeSet::new(), BTreeMap::new());
    for (_, action) in own {
        controls.insert(verb(action));
        item(verb(action)).into_iter().for_each(|item| *budget.entry(item).or_default() += 1);
    }
    let mut decoys = Vec::from_iter(DECOYS.into_iter().filter(|decoy| !unfair_verbs.contains(*decoy)));
    while budget.len() < KINDS && !decoys.is_empty() {
        let decoy = decoys.swap_remove(dice.below(decoys.len()));
        if let Some(item) = item(decoy).filter(|item| !budget.contains_key(item)) {
            budget.insert(item, 1);
            controls.insert(decoy);
        }
    }
    (controls, budget)
}

/// Leaves the last actions of an attack to the learner. Time only waits at regular intervals, so a second one may be moved.
fn puzzle(target: &Target<'_>, plan: &Plan, par: usize) -> Option<Value> {
    let (start, own) = plan.split_at(plan.len() - par);
    let (began, gap) = (own[0].0, own[par - 1].0 - own[0].0);
    let mut history = target.after(start)?;
    attacks::wait_until(&mut history, began)?;
    if target.is_any_broken(&history) || history.due_at().is_none() {
        return None;
    }
    let is_at_once = par == 1 || gap == 0 && !["invoke", "drop", "duplicate", "delay"].contains(&verb(&own[0].1));
    let with_patience = |patience: u64| {
        let mut history = target.after(&plan[..=start.len()])?;
        attacks::wait_until(&mut history, began + patience)?;
        // Time stops at the last event if nothing else is due.
        let waits_at = if history.due_at().is_some() { began + patience } else { history.run().now().div_ceil(1_000) };
        let own =
            Vec::from_iter([began, if is_at_once { began } else { waits_at }].into_iter().zip(attacks::actions(own)));
        let whole = [start, &own].concat();
        let tail = target.breaks_after(&whole, if is_at_once { LATE_MS } else { PLAYS_MAX * patience })?;
        let is_needless = |index| target.breaks(&attacks::without(&whole, index), own[par - 1].0 + 3 * TAIL_MS);
        if !target.needs_bug(&whole) || (start.len()..whole.len()).any(is_needless) {
            return None;
        }
        let patience = if is_at_once { patience.max((tail + 1).next_multiple_of(100)) } else { patience };
        let mut task = task(target, start, began);
        (task["property"], task["patience-ms"]) = (json!(target.property), patience.into());
        task["solution"] = moves(&own, began, own[par - 1].0 + tail).into();
        Some(task)
    };
    let patiences = if is_at_once { &[300][..] } else { &[400, 800, 200, 100, gap] };
    patiences.iter().filter(|patience| **patience >= 15).find_map(|patience| with_patience(*patience))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_puzzle_that_pressing_every_button_wins_has_a_warning() {
        let set = include_str!("../../../../../lessons/editions/2/problems-one-value.json");
        let lesson: Value = set.parse().expect("it's JSON");
        let mut common = lesson["steps"][2]["break"].clone();
        let others = common.as_object_mut().and_then(|step| step.remove("variations")).expect("it has some");
        let template = Template { lesson: &lesson, kind: "break", common };
        let puzzles = Puzzles { template, par: 2, blind_percent: 15 };
        let first_puzzle = [lesson["steps"][1].clone()];

        let reboot_the_last_server = json!({});
        assert!(puzzles.has_no_warning(&[], &reboot_the_last_server));
        assert!(!puzzles.has_no_warning(&first_puzzle, &reboot_the_last_server));
        assert!(puzzles.has_no_warning(&first_puzzle, &others[0]));
    }
}
