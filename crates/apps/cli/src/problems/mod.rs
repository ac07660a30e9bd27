//! `quorum lesson problems`: turns attacks on a protocol's buggy variants into steps with variations.

mod attacks;
mod levels;
mod puzzles;
mod swaps;
mod tasks;
mod template;
mod turns;

use std::{collections::BTreeSet, path::Path};

use anyhow::{Context, Result, bail, ensure};
use quorum_kernel::{Members, NodeId, digest};
use quorum_sim::saved::strict_json;
use serde_json::{Value, json};

use crate::{Outcome, output, progress, sources};
use attacks::{Attacks, DELAY_MS, Dice, LATE_MS, Plan, TAIL_MS, Target};
use puzzles::Puzzles;
use tasks::{moves, task};
use template::{Template, in_turn};

/// How many tasks a puzzle has at most. In a class of 30, about 3 % of students then share both puzzles with somebody.
const PUZZLES: usize = 30;
/// How many tasks another step has at most.
const TASKS: usize = 20;
/// How many bugs the last step offers at most.
const ANSWERS: usize = 5;
/// How many attacks with an extra fault the last step tries for each bug.
const LONGER_RUNS: usize = 400;
/// The longest run that the learner has to watch for a prediction.
const WATCHED_EVENTS: u32 = 60;

pub fn write(folder: &Path, runs: u64, with_turns: bool, swap: &[NodeId]) -> Result<Outcome> {
    let file = folder.join("lesson.json");
    let mut lesson: Value = serde_json::from_str(&strict_json(&sources::text(&file)?))
        .with_context(|| format!("{} isn't valid JSON", file.display()))?;
    let scenario: quorum_sim::Scenario = serde_json::from_value(lesson["scenario"].clone())
        .with_context(|| format!("{} needs a valid “scenario”", file.display()))?;
    let members = Members { servers: scenario.servers, clients: scenario.clients };
    if let Some(node) = swap.iter().find(|node| members.iter().all(|member| member != **node)) {
        bail!("--swap names {node}, which isn't in the scenario of {}", file.display());
    }
    let steps = || lesson["steps"].as_array().into_iter().flatten();
    let is_game = steps().any(|step| ["level", "sheet", "tour", "exam"].iter().any(|kind| step.get(kind).is_some()));
    ensure!(
        !is_game || steps().any(|step| step["level"]["generator"].is_object()),
        "{} is a game, and none of its levels has a “generator”. Add one, or start from `quorum lesson new --clock`",
        file.display()
    );
    let steps = if is_game {
        levels::steps(&lesson, runs)?
    } else if swap.is_empty() {
        from_attacks(&lesson, &scenario, runs, with_turns)?
    } else {
        progress::during("Swapping the nodes", || swaps::steps(&lesson, swap))?
    };
    lesson["steps"] = steps.into();
    output::rewrite(&file, lines(&lesson, 0) + "\n")?;
    println!("Wrote {}. To see which text it needs, run: quorum lesson check {}", file.display(), folder.display());
    Ok(Outcome::Good)
}

fn from_attacks(lesson: &Value, scenario: &quorum_sim::Scenario, runs: u64, with_turns: bool) -> Result<Vec<Value>> {
    let protocol = crate::any_protocol::listed(&scenario.protocol)?;
    let (bugs, requests) = (attacks::bugs(protocol.info), attacks::requests(protocol.info, scenario));

    let attack = |&(bug, property): &(&str, &'static str)| {
        let target = Target { protocol: &protocol, scenario: scenario.clone(), property, requests };
        let found = progress::during(&format!("Attacking {bug}"), || Attacks::on(target.with_bug(Some(bug)), runs));
        println!("{bug}: {} attacks", found.plans.len());
        found
    };
    let found = Vec::from_iter(bugs.iter().map(attack).filter(|found| !found.plans.is_empty()));

    let _line = progress::line("Choosing the tasks");
    let mut steps = Vec::new();
    if with_turns {
        let template = Template { lesson, kind: "turn", common: json!({ "id": "your-turn", "graded": true }) };
        let in_attacks = found.iter().map(|it| it.plans.iter().filter_map(|plan| turns::in_attack(&it.target, plan)));
        let others = (0..10 * TASKS as u64).filter_map(|seed| turns::from_seed(&protocol, scenario, seed));
        let mut seen = BTreeSet::new();
        let is_new = |task: &Value| seen.insert(task.to_string()) && template.checked(task).is_some();
        steps.extend(template.step(&Vec::from_iter(in_turn(in_attacks).chain(others).filter(is_new).take(TASKS))));
    }
    steps.extend(prediction_step(lesson, &found));
    for (id, par, blind_percent) in [("choose-one", 1, 25), ("choose-two", 2, 15)] {
        let common = json!({ "id": id, "par": par, "puzzle": { "delay-ms": DELAY_MS } });
        let puzzles = Puzzles { template: Template { lesson, kind: "break", common }, par, blind_percent };
        steps.extend(puzzle_step(&puzzles, &found, &steps));
    }
    steps.extend(quiz_step(lesson, &found));
    ensure!(!steps.is_empty(), "no short attack was found. Try more --runs, or a smaller cluster with two clients");
    Ok(steps)
}

fn prediction_step(lesson: &Value, found: &[Attacks<'_>]) -> Option<Value> {
    let broken = json!({ "broken": {} });
    let answers = json!([{ "id": "breaks", "when": broken }, { "id": "survives", "when": { "not": broken } }]);
    let common =
        json!({ "id": "will-it-break", "controls": [], "views": ["space-time", "cluster"], "answers": answers });
    let (template, mut seen) = (Template { lesson, kind: "predict", common }, BTreeSet::new());
    let pairs = in_turn(found.iter().map(|it| it.plans.iter().filter_map(|plan| predictions(&it.target, plan))));
    let mut works = |task: &Value| seen.insert(task.to_string()) && template.checked(task).is_some();
    template.step(&Vec::from_iter(pairs.filter(|pair| pair.iter().all(&mut works)).flatten().take(TASKS)))
}

fn puzzle_step(puzzles: &Puzzles<'_>, found: &[Attacks<'_>], earlier: &[Value]) -> Option<Value> {
    let mut tasks = puzzles.make(found, true, PUZZLES);
    // A fault can only hide some bugs, such as a wrong merge. The learner then has to choose among the requests.
    if tasks.len() < 2 {
        tasks = puzzles.make(found, false, PUZZLES);
    }
    let first = tasks.iter().position(|task| puzzles.has_no_warning(earlier, task));
    tasks.rotate_left(first.unwrap_or(0));
    puzzles.template.step(&tasks)
}

/// The quiz only offers bugs that are the right answer for some student.
fn quiz_step(lesson: &Value, found: &[Attacks<'_>]) -> Option<Value> {
    let mut suspects: Vec<&Attacks<'_>> = Vec::new();
    for next in found {
        let more = [&suspects[..], &[next]].concat();
        if more.len() <= ANSWERS && more.iter().all(|suspect| diagnoses(suspect, &more).next().is_some()) {
            suspects = more;
        }
    }
    let answers = Vec::from_iter(suspects.iter().map(|suspect| &suspect.target.scenario.mutant));
    let common = json!({ "id": "name-the-bug", "views": ["cluster", "space-time"], "answers": answers });
    let template = Template { lesson, kind: "quiz", common };
    let tasks = in_turn(suspects.iter().map(|suspect| diagnoses(suspect, &suspects)));
    template.step(&Vec::from_iter(tasks.filter(|task| template.checked(task).is_some()).take(TASKS)))
}

/// The attack, and a harmless run that looks like it because it only lacks one action.
fn predictions(target: &Target<'_>, plan: &Plan) -> Option<[Value; 2]> {
    // Without one of two actions, there would be almost nothing to look at.
    let dice = &mut Dice::new(digest(plan));
    let extra = target.random_request(dice).filter(|_| plan.len() < 3);
    let earlier = plan.first()?.0.saturating_sub(dice.wait());
    let plan = &Plan::from_iter(extra.map(|request| (earlier, request)).into_iter().chain(plan.iter().cloned()));
    // The messages of the last action have set out when the learner looks. Most of a long wait has passed too.
    let (last, tail) = (plan.last()?.0, target.breaks_after(plan, LATE_MS)?);
    let (now, end) = (last + if tail > 500 { tail - 100 } else { 5 }, last + tail);
    let stays_safe = |plan: &Plan| {
        let mut history = target.after(plan)?;
        attacks::wait_until(&mut history, last + 3 * TAIL_MS).filter(|()| !target.is_any_broken(&history))
    };
    let has_request = |plan: &Plan| plan.iter().any(|(_, action)| attacks::verb(action) == "invoke");
    // The two runs are harder to tell apart if they end with the same action.
    let left_out = (0..plan.len() - 1).rev().chain([plan.len() - 1]);
    let near_misses = left_out.map(|index| attacks::without(plan, index));
    let mut harmless = near_misses.filter(|fewer| has_request(fewer) && stays_safe(fewer).is_some());
    let prediction = |plan: &Plan| {
        let mut history = target.after(plan)?;
        attacks::wait_until(&mut history, now).filter(|()| !target.is_any_broken(&history))?;
        let before = history.index();
        attacks::wait_until(&mut history, end)
            .filter(|()| (1..=WATCHED_EVENTS).contains(&(history.index() - before)))?;
        let mut task = task(target, plan, now);
        task["moves"] = moves(&[], now, end).into();
        Some(task)
    };
    Some([prediction(plan)?, harmless.find_map(|plan| prediction(&plan))?])
}

/// A bug's broken runs that none of the other suspects explains, because it does no harm there, or does it earlier.
fn diagnoses<'a>(found: &'a Attacks<'a>, suspects: &'a [&'a Attacks<'a>]) -> impl Iterator<Item = Value> + 'a {
    let (target, bug, mut seen) = (&found.target, &found.target.scenario.mutant, BTreeSet::new());
    // Two bugs can have the same short attacks. An extra fault can then tell them apart.
    let longer = (0..).zip(found.plans.iter().cycle().take(LONGER_RUNS));
    let longer = longer.filter_map(|(seed, plan)| target.with_extra_fault(plan, seed));
    found.plans.iter().cloned().chain(longer).filter_map(move |plan| {
        let tail = target.breaks_after(&plan, LATE_MS).filter(|_| seen.insert(attacks::actions(&plan)))?;
        let fits = |other: &&Attacks<'_>| {
            let other = target.with_bug(other.target.scenario.mutant.as_deref());
            other.scenario.mutant != *bug && other.breaks_after(&plan, LATE_MS).is_some_and(|ms| ms > 0 || tail == 0)
        };
        let mut task = task(target, &plan, plan.last()?.0 + tail);
        task["right"] = json!(bug);
        (!suspects.iter().any(fits)).then_some(task)
    })
}

/// JSON with one line for each field of a step, and for each variation.
fn lines(value: &Value, depth: usize) -> String {
    let (indent, inner) = ("  ".repeat(depth), |value| lines(value, depth + 1));
    let has_tasks = |value: &Value| value.to_string().contains("\"start\"");
    let (open, items, close): (_, Vec<String>, _) = match value {
        Value::Array(items) if has_tasks(value) => ('[', items.iter().map(inner).collect(), ']'),
        Value::Object(fields) if has_tasks(value) && depth < 4 => {
            ('{', fields.iter().map(|(name, value)| format!("{}: {}", json!(name), inner(value))).collect(), '}')
        }
        _ => return value.to_string(),
    };
    format!("{open}\n{indent}  {}\n{indent}{close}", items.join(&format!(",\n{indent}  ")))
}
