//! Gives an assignment positions of its own.

use std::collections::BTreeSet;

use quorum_game::{AnyBoard, Game, format::LevelVariation, generator::pick};
use quorum_kernel::{Members, Text, digest};
use quorum_lesson::{Lesson, LessonFault, assignment::Making};
use serde_json::{Value, json};

use crate::{
    any_protocol::AnyProtocol,
    check::{BeginSearch, check_variation},
    homework::{self, Wanted},
    published::Published,
    swaps::{essence, swapped},
};

/// How many positions a step gets at most. With three such steps, there are 1,728 different assignments.
const POSITIONS: usize = 12;
/// A step for which fewer are found stays as it is.
const POSITIONS_MIN: usize = 3;
/// How many starts are drawn for a step.
const TRIES: u64 = 120;
/// The same for a level, because copied attacks win many of its positions.
const LEVEL_TRIES: u64 = 300;
/// An instructor waits for these searches and games, so they're smaller than those for a lesson's own positions.
const STATES_MAX: usize = 1_000;
const RANDOM_GAMES: u32 = 200;
/// The fields of a step with the clock that its variations can replace, besides `patience-ms`.
const TASK_FIELDS: [&str; 8] = ["cluster", "start", "controls", "moves", "property", "budget", "solution", "on"];

/// Generates the positions, and returns the key.
///
/// # Errors
/// If the lesson can't be played, or if the assignment is too large.
pub fn assign(protocol: &AnyProtocol, begin_search: BeginSearch, mut making: Making<'_>) -> Result<String, Text> {
    let (lesson, seed) = (making.lesson.clone(), making.order.seed);
    let graded = lesson.steps.iter().enumerate().filter(|(_, step)| step.is_graded());
    if let Some(game) = lesson.game() {
        let board = protocol.board().map_err(LessonFault::into_problem)?;
        let clients = (0..lesson.steps.len()).map(|index| lesson.scenario_of(index).clients).max().unwrap_or_default();
        let members = Members { servers: lesson.scenario.servers, clients };
        let published = Published::in_keys_of(&making.public_games(), board, members);
        for (index, _) in graded {
            let positions = positions(&game, board, index, seed, &published);
            if positions.len() >= POSITIONS_MIN {
                homework::set_positions(making.step(index), &positions);
                making.mark_generated(index);
            }
        }
    } else if making.order.is_public {
        for (index, _) in graded.filter(|(_, step)| step.has_variations()) {
            let tasks = swapped_tasks(protocol, begin_search, &lesson, index, making.step(index), seed);
            if tasks.len() >= POSITIONS_MIN {
                // The public solutions still work with other names, so these tasks don't count as generated.
                set_tasks(making.step(index), &tasks);
            }
        }
    }
    making.finish()
}

/// A quick search is enough for most levels, and the others get a larger one.
fn positions(game: &Game, board: AnyBoard, index: usize, seed: u64, published: &Published) -> Vec<LevelVariation> {
    let (count, tries, states_max, random_games) = (POSITIONS, LEVEL_TRIES, STATES_MAX, RANDOM_GAMES);
    let wanted = Wanted { count, tries, states_max, random_games, seed, are_new: true, published };
    let found = homework::positions(game, board, index, wanted);
    if found.len() >= POSITIONS_MIN {
        return found;
    }
    homework::positions(game, board, index, Wanted { states_max: 3 * states_max, ..wanted })
}

/// New tasks for a step with the clock: its own ones, after some nodes have traded places. They pass the check.
fn swapped_tasks(
    protocol: &AnyProtocol,
    begin_search: BeginSearch,
    lesson: &Lesson,
    index: usize,
    step: &Value,
    seed: u64,
) -> Vec<Value> {
    let (known, scenario, mut trial) = (tasks_of(step), lesson.scenario_of(index), lesson.clone());
    let members = Members { servers: scenario.servers, clients: scenario.clients };
    let nodes = Vec::from_iter(members.iter());
    let mut seen = BTreeSet::from_iter(known.iter().map(essence));
    let draw = |turn: u64| {
        let seed = digest(&(seed, index as u64, turn));
        let mut task = pick(&known, seed)?.clone();
        for swap in 0..=seed % 2 {
            let one = pick(&nodes, digest(&(seed, swap)))?;
            let others = Vec::from_iter(nodes.iter().filter(|it| *it != one && it.is_client() == one.is_client()));
            let pair = [one, pick(&others, digest(&(seed, swap, "other")))?].map(ToString::to_string);
            task = swapped(&task, &pair, &[&pair[1], &pair[0]]);
        }
        Some(task)
    };
    let works = |task: &Value| {
        trial.steps[index].frame.variations = Vec::from_iter(serde_json::from_value(task.clone()));
        seen.insert(essence(task)) && check_variation(protocol, begin_search, &trial, index, 0).is_ok()
    };
    (0..TRIES).filter_map(draw).filter(works).take(POSITIONS).collect()
}

/// A step's own task and its variations, each with all of the step's fields.
fn tasks_of(step: &Value) -> Vec<Value> {
    let fields = TASK_FIELDS.into_iter().filter_map(|name| Some((name, step.get(name)?.clone())));
    let own = Value::from_iter(fields.chain(step["puzzle"].get("patience-ms").map(|it| ("patience-ms", it.clone()))));
    let complete = |variation: &Value| {
        let mut task = own.clone();
        for (name, value) in variation.as_object()? {
            // Any task can become the step's own, so each needs the same fields.
            *task.get_mut(name)? = value.clone();
        }
        Some(task)
    };
    step["variations"].as_array().into_iter().flatten().filter_map(complete).chain([own.clone()]).collect()
}

/// The first task becomes the step's own.
fn set_tasks(step: &mut Value, tasks: &[Value]) {
    for (name, value) in tasks[0].as_object().into_iter().flatten() {
        let place = if name == "patience-ms" { &mut step["puzzle"] } else { &mut *step };
        place[name] = value.clone();
    }
    step["variations"] = json!(tasks[1..]);
}
