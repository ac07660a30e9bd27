//! Finds short attacks on a buggy variant: a few actions that a learner could make, on a network without other faults.

use std::collections::BTreeSet;

use quorum_kernel::{digest, shrink};
use quorum_lesson_runner::{AnyProtocol, BoundMove, play};
use quorum_sim::{History, ProtocolInfo, Run, Scenario};

/// How long a run continues after its last action, in milliseconds.
pub const TAIL_MS: u64 = 1_000;
/// How long the harm can take at most, once an attack is as short as possible.
pub const LATE_MS: u64 = 2_500;
/// How long a delay holds a message back, in milliseconds.
pub const DELAY_MS: u64 = 200;
const WAITS_MS: [u64; 14] = [0, 0, 5, 5, 5, 10, 10, 15, 25, 35, 55, 105, 205, 405];
const VERBS: [&str; 11] =
    ["crash", "restart", "reboot", "isolate", "rejoin", "cut", "drop", "duplicate", "delay", "pause", "resume"];
/// Once a variant has this many attacks, only those that make a puzzle are added.
const ANY_ATTACKS: usize = 10;
/// This many attacks are enough for each size of puzzle.
const PUZZLE_ATTACKS: usize = 16;
/// Shrinking takes most of the time, so a variant only gets it this often.
const SHRINKS_MAX: usize = 120;

/// Actions, each with its time in milliseconds.
pub type Plan = Vec<(u64, String)>;

/// A plan in which `None` is a fault or a repair that's chosen later, when it's due.
type Draft = Vec<(u64, Option<String>)>;

pub fn verb(action: &str) -> &str {
    action.split(' ').next().unwrap_or_default()
}

/// Whether an action does harm, unlike a request or a repair.
fn is_fault(action: &str) -> bool {
    !["invoke", "restart", "resume", "rejoin"].contains(&verb(action))
}

/// Whether a plan's last `count` actions include a fault, so that a learner has something to choose.
pub fn ends_with_fault(plan: &[(u64, String)], count: usize) -> bool {
    plan.len() >= count && plan.iter().rev().take(count).any(|(_, action)| is_fault(action))
}

pub fn without(plan: &[(u64, String)], index: usize) -> Plan {
    [&plan[..index], &plan[index + 1..]].concat()
}

pub fn actions(plan: &[(u64, String)]) -> Vec<String> {
    plan.iter().map(|(_, action)| action.clone()).collect()
}

/// Random choices that only depend on a seed.
pub struct Dice {
    seed: u64,
    rolls: u64,
}

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self { seed, rolls: 0 }
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.rolls += 1;
        (digest(&(self.seed, self.rolls)) >> 32) as usize % bound.max(1)
    }

    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        items.get(self.below(items.len()))
    }

    /// A span between two actions, in milliseconds.
    pub fn wait(&mut self) -> u64 {
        WAITS_MS[self.below(WAITS_MS.len())]
    }
}

/// A protocol's buggy variants that break a safety property, each with that property.
pub fn bugs(protocol: &ProtocolInfo) -> Vec<(&'static str, &'static str)> {
    let (safety, mutants) = (protocol.safety_properties(), (protocol.mutants)());
    mutants.iter().filter(|mutant| safety.contains(&mutant.breaks)).map(|mutant| (mutant.id, mutant.breaks)).collect()
}

/// A protocol's sample requests in this scenario.
pub fn requests(protocol: &'static ProtocolInfo, scenario: &Scenario) -> &'static [&'static str] {
    Run::of(protocol, scenario.clone()).map_or(&[], |run| run.world().sample_requests())
}

/// A cluster, and the property to break in it.
#[derive(Clone)]
pub struct Target<'a> {
    pub protocol: &'a AnyProtocol,
    pub scenario: Scenario,
    pub property: &'static str,
    /// The requests that its clients can send.
    pub requests: &'static [&'static str],
}

/// What the search has found for one buggy variant.
pub struct Attacks<'a> {
    pub target: Target<'a>,
    /// Each has different actions, and needs all of them.
    pub plans: Vec<Plan>,
    /// The verbs of the attacks that work without the bug too.
    pub unfair_verbs: BTreeSet<String>,
}

impl Target<'_> {
    pub fn with_bug(&self, bug: Option<&str>) -> Self {
        Self { scenario: Scenario { mutant: bug.map(str::to_owned), ..self.scenario.clone() }, ..self.clone() }
    }

    fn is_broken(&self, history: &History) -> bool {
        history.run().verdict(self.property).is_some_and(|verdict| !verdict.holds)
    }

    /// Whether this property or another safety property is false.
    pub fn is_any_broken(&self, history: &History) -> bool {
        let is_false = |property: &&str| history.run().verdict(property).is_some_and(|verdict| !verdict.holds);
        self.protocol.info.safety_properties().iter().any(is_false)
    }

    /// The run right after a plan's last action. `None` if an action isn't possible.
    pub fn after(&self, plan: &[(u64, String)]) -> Option<History> {
        let mut history = self.protocol.start(&self.scenario).ok()?;
        plan.iter()
            .try_for_each(|(at, action)| wait_until(&mut history, *at).and_then(|()| act(&mut history, action)))?;
        Some(history)
    }

    /// How many milliseconds after a plan's last action the property is false, if that's within `tail_ms`.
    pub fn breaks_after(&self, plan: &[(u64, String)], tail_ms: u64) -> Option<u64> {
        let (mut history, last) = (self.after(plan)?, plan.last()?.0);
        (0..=tail_ms).step_by(10).find(|ms| wait_until(&mut history, last + ms).is_some() && self.is_broken(&history))
    }

    /// Whether the property is false within `tail_ms` of a plan's last action.
    pub fn breaks(&self, plan: &[(u64, String)], tail_ms: u64) -> bool {
        self.after(plan).is_some_and(|mut history| self.breaks_later(&mut history, tail_ms))
    }

    fn breaks_later(&self, history: &mut History, tail_ms: u64) -> bool {
        let now = history.at() / 1_000;
        (0..=tail_ms).step_by(100).any(|ms| wait_until(history, now + ms).is_some() && self.is_broken(history))
    }

    /// Whether the correct cluster checks the property too. Some only exist with the settings that a variant brings along.
    fn is_comparable(&self) -> bool {
        let run = Run::of(self.protocol.info, self.with_bug(None).scenario);
        run.is_ok_and(|run| run.properties().iter().any(|property| property.id == self.property && property.is_checked))
    }

    /// Whether the bug is the reason why an attack works, and not just the faults.
    pub fn needs_bug(&self, plan: &[(u64, String)]) -> bool {
        // A long pause breaks correct leases too, so it only counts if the correct cluster can show that it survives one.
        let has_pause = plan.iter().any(|(_, action)| verb(action) == "pause");
        (!has_pause || self.is_comparable()) && !self.with_bug(None).breaks(plan, 3 * TAIL_MS)
    }

    pub fn random_request(&self, dice: &mut Dice) -> Option<String> {
        Some(format!("invoke c{} {}", 1 + dice.below(self.scenario.clients.into()), dice.pick(self.requests)?))
    }

    fn random_draft(&self, dice: &mut Dice) -> Draft {
        let mut now = [0, 400][dice.below(2)];
        let count = 3 + dice.below(9);
        let action = |index| {
            now += dice.wait();
            (now, if index == 0 || dice.below(5) < 2 { self.random_request(dice) } else { None })
        };
        (0..count).map(action).collect()
    }

    /// Changes a known attack a little. That finds others much sooner than new random runs do.
    fn similar_draft(&self, plan: &Plan, dice: &mut Dice) -> Draft {
        let mut draft: Draft = plan.iter().map(|(at, action)| (*at, Some(action.clone()))).collect();
        for _ in 0..=dice.below(3) {
            let (index, last) = (dice.below(draft.len()), draft.len() - 1);
            let anchor = draft[dice.below(draft.len())].0;
            let nearby = if dice.below(2) == 0 { anchor + dice.wait() } else { anchor.saturating_sub(dice.wait()) };
            match dice.below(7) {
                0 => draft.push((nearby, self.random_request(dice))),
                1 => draft.push((nearby, None)),
                2 => draft[index].0 = nearby,
                3 if draft[index].1.as_deref().is_some_and(|action| verb(action) == "invoke") => {
                    draft[index].1 = self.random_request(dice);
                }
                3 => draft[index].1 = None,
                4 => draft[last] = (draft[last].0 + dice.wait(), None),
                // The requests come first, and a new fault comes last.
                _ => {
                    draft[last].0 = draft[last].0.min(nearby);
                    draft.sort_by_key(|(at, _)| *at);
                    draft.push((draft[last].0 + 5 + 10 * dice.below(6) as u64, None));
                    if dice.below(2) == 0 {
                        draft.remove(index);
                    }
                }
            }
            draft.sort_by_key(|(at, _)| *at);
        }
        draft
    }

    /// Plays a draft. If that breaks the property, it returns the actions that were possible.
    fn play_draft(&self, draft: Draft, tail_ms: u64, dice: &mut Dice) -> Option<Plan> {
        let (mut history, mut plan) = (self.protocol.start(&self.scenario).ok()?, Plan::new());
        // A few kinds of faults per run find more bugs than all at once.
        let verbs = [(); 3].map(|()| VERBS[dice.below(VERBS.len())]);
        for (now, action) in draft {
            wait_until(&mut history, now)?;
            if self.is_broken(&history) {
                break;
            }
            let actions = action.map_or_else(|| random_fault(&history, &verbs, dice), |action| Some(vec![action]))?;
            plan.extend(actions.into_iter().filter(|action| act(&mut history, action).is_some()).map(|it| (now, it)));
        }
        (!plan.is_empty() && self.breaks_later(&mut history, tail_ms)).then_some(plan)
    }

    /// The attack with one more fault before its last action, if it still works, and only because of the bug.
    pub fn with_extra_fault(&self, plan: &Plan, seed: u64) -> Option<Plan> {
        let dice = &mut Dice::new(seed);
        let (index, shift) = (dice.below(plan.len().checked_sub(1)?), [0, 0, 105, 205][dice.below(4)]);
        let shifted = |(place, (at, action)): (usize, &(u64, String))| {
            (at + if place > index { shift } else { 0 }, Some(action.clone()))
        };
        let mut draft: Draft = plan.iter().enumerate().map(shifted).collect();
        draft.push(((plan[index].0 + dice.wait()).min(draft.last()?.0), None));
        draft.sort_by_key(|(at, _)| *at);
        self.play_draft(draft, TAIL_MS, dice).filter(|plan| self.needs_bug(plan))
    }

    fn shrunk(&self, plan: Plan) -> Plan {
        // The end stays where it is. Otherwise, a late action would seem to matter just because it makes the run longer.
        let end = plan.last().map_or(0, |(at, _)| at + LATE_MS);
        let breaks = |fewer: &[(u64, String)]| fewer.last().is_some_and(|(at, _)| self.breaks(fewer, end - at));
        let mut plan = shrink(plan, |fewer| breaks(fewer).then(|| fewer.to_vec()));
        // A fault and its repair can only be left out together.
        while let Some(fewer) = without_two(&plan).find(|fewer| breaks(fewer)) {
            plan = fewer;
        }
        plan
    }

    /// Whether an attack needs a fault among its last two actions, and is more than a known one with extra actions.
    fn promises_puzzle(&self, plan: &Plan, known: &[Plan]) -> bool {
        let is_part = |known: &Plan| {
            let mut actions = plan.iter().map(|(_, action)| action);
            ends_with_fault(known, 2)
                && known.last().map(|(_, action)| action) == actions.clone().next_back()
                && known.iter().all(|(_, wanted)| actions.any(|action| action == wanted))
        };
        let is_needed = |index: usize| is_fault(&plan[index].1) && !self.breaks(&without(plan, index), LATE_MS);
        !known.iter().any(is_part) && (plan.len().saturating_sub(2)..plan.len()).any(is_needed)
    }
}

impl<'a> Attacks<'a> {
    /// Tries up to `runs` runs: random ones, and changed copies of the attacks so far.
    pub fn on(target: Target<'a>, runs: u64) -> Self {
        let (mut plans, mut unfair_verbs, mut shrinks) = (Vec::<Plan>::new(), BTreeSet::new(), 0);
        let mut tail_ms = TAIL_MS;
        unfair_verbs.extend((!target.is_comparable()).then(|| "pause".to_owned()));
        for seed in 0..runs {
            let dice = &mut Dice::new(seed);
            let draft = match dice.pick(&plans).filter(|_| seed % 4 > 0) {
                Some(plan) => target.similar_draft(plan, dice),
                None => target.random_draft(dice),
            };
            let is_wanted = |plan: &Plan| {
                plans.len() < ANY_ATTACKS && shrinks < SHRINKS_MAX / 3 || target.promises_puzzle(plan, &plans)
            };
            let Some(plan) = target.play_draft(draft, tail_ms, dice).filter(is_wanted) else { continue };
            let plan = target.shrunk(plan);
            shrinks += 1;
            if !target.needs_bug(&plan) {
                let verbs = plan.iter().map(|(_, action)| verb(action).to_owned());
                unfair_verbs.extend(verbs.filter(|_| target.is_comparable()));
            } else if plans.iter().all(|known| actions(known) != actions(&plan))
                && let Some(tail) = target.breaks_after(&plan, LATE_MS)
            {
                tail_ms = tail_ms.max(tail.next_multiple_of(100));
                plans.push(plan);
            }
            let count = |moves| plans.iter().filter(|plan| plan.len() > moves && ends_with_fault(plan, moves)).count();
            if shrinks == SHRINKS_MAX || count(1).min(count(2)) >= PUZZLE_ATTACKS {
                break;
            }
        }
        // Short attacks are easier to understand.
        plans.sort_by_key(Vec::len);
        Self { target, plans, unfair_verbs }
    }
}

/// The actions of a fault or a repair with one of these verbs. They don't have to be possible.
fn random_fault(history: &History, verbs: &[&str], dice: &mut Dice) -> Option<Vec<String>> {
    let nodes = Vec::from_iter(history.run().members().iter().map(|id| id.to_string()));
    let messages = Vec::from_iter(history.run().midways().into_iter().filter_map(|it| it.delivery.message()));
    let message = dice.pick(&messages).cloned().unwrap_or_default();
    // Faults matter most where something is happening.
    let busy = message.split(['>', ' ']).nth(dice.below(2)).filter(|node| !node.is_empty() && dice.below(3) > 0);
    let (node, other) = (busy.unwrap_or(dice.pick(&nodes)?), dice.pick(&nodes)?);
    Some(match *dice.pick(verbs)? {
        "reboot" => vec![format!("crash {node}"), format!("restart {node}")],
        "cut" => vec![format!("cut {node}|{other}")],
        "delay" => vec![format!("delay {message} {DELAY_MS}ms")],
        verb @ ("drop" | "duplicate") => vec![format!("{verb} {message}")],
        verb => vec![format!("{verb} {node}")],
    })
}

fn without_two(plan: &[(u64, String)]) -> impl Iterator<Item = Plan> + use<> {
    let plan = plan.to_vec();
    let pairs = (0..plan.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
    pairs.map(move |(first, second)| [&plan[..first], &plan[first + 1..second], &plan[second + 1..]].concat())
}

pub fn wait_until(history: &mut History, ms: u64) -> Option<()> {
    play(&[BoundMove::RunFor((ms * 1_000).saturating_sub(history.at()))], history).ok()
}

pub fn act(history: &mut History, action: &str) -> Option<()> {
    let action = history.parse(action).ok()?;
    history.act_labeled(history.at(), &action).ok()
}
