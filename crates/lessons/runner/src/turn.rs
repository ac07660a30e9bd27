//! A `turn` step, in which the learner is a node. The right answer is what the node's handler does. Wrong ones are what
//! buggy variants do in its place, and what it does in similar moments.

mod reaction;

use quorum_kernel::{CompactSort, Text, digest, text};
use quorum_lesson::{Turn, TurnAnswer, TurnLine};
use quorum_sim::{History, LabeledAction, Run, Scenario};

use crate::{
    any_protocol::AnyProtocol,
    bound::{BoundMove, BoundStep, Task},
    script::{ScriptError, play},
};
use reaction::{Detail, Reaction};

/// How many events a turn can come after the step's start, and how many are searched for similar moments.
const EVENTS_MAX: u32 = 2_000;
/// How many answers are offered if the step doesn't list them.
const ANSWERS: usize = 4;

/// The names of the answers that aren't a variant's.
const RIGHT: &str = "right";
const SENDS_FIRST: &str = "sends-first";
const NOTHING: &str = "nothing";

impl BoundStep {
    /// In a `turn` step, lets the run continue until the step's event comes next.
    ///
    /// # Errors
    /// If it never does.
    pub fn run_to_turn(&self, history: &mut History) -> Result<(), ScriptError> {
        let Task::Turn { on, .. } = &self.task else { return Ok(()) };
        for _ in 0..EVENTS_MAX {
            let (index, now) = (history.index(), history.at());
            if history.forward_due() != Ok(true) {
                break;
            }
            let event = history.event(history.branch(), history.index()).expect("it has just happened");
            if let (due, true) = (event.at, on.matches(&history.label(event))) {
                history.seek(index);
                // The message is then on its way, where the learner can see it.
                history.set_time(now.midpoint(due));
                return Ok(());
            }
        }
        Err(ScriptError::NoTurn(Text::new("check-turn-never")))
    }
}

/// How nodes react to the same kind of input elsewhere in the run, as if they were in the learner's place. If the answers
/// show data, other inputs would give themselves away by theirs, so only the very same input counts.
fn similar(history: &mut History, moves: &[BoundMove], right: &Reaction, detail: Detail) -> Vec<Reaction> {
    let _may_end_early = play(moves, history);
    let (end, mut found) = (history.index().min(EVENTS_MAX), Vec::new());
    history.seek(0);
    for index in 1..=end {
        let event = history.event(history.branch(), index).expect("it has happened");
        let is_input = matches!(event.action, LabeledAction::Deliver(_) | LabeledAction::Fire { .. });
        let reaction = is_input.then(|| Reaction::to(history.run(), event.at, &event.action)).flatten();
        let is_similar = |own: &Reaction| {
            own.kind == right.kind && (detail == Detail::Names || own.input.fields == right.input.fields)
        };
        found.extend(reaction.filter(is_similar).map(|own| own.in_place_of(right)));
        let _it_has_happened_before = history.forward();
    }
    found
}

/// Plays a `turn` step up to its moment, with the correct protocol and with each variant.
///
/// # Errors
/// If the moment never comes, or if an answer isn't a different reaction to it.
///
/// # Panics
/// If it's another kind of step.
pub fn turn_of(protocol: &AnyProtocol, step: &BoundStep) -> Result<Turn, Text> {
    let Task::Turn { answers: listed, .. } = &step.task else { panic!("only a `turn` step has a turn") };
    let set_up = |mutant: Option<&str>| {
        let scenario = Scenario { mutant: mutant.map(str::to_owned), ..step.scenario.clone() };
        let mut history = History::of(protocol.info, scenario).map_err(|why| why.text())?;
        play(step.start.as_deref().unwrap_or_default(), &mut history).map_err(|why| why.text())?;
        step.run_to_turn(&mut history).map(|()| history).map_err(|why| why.text())
    };
    let mut history = set_up(None)?;
    let before = history.run().clone();
    let right = Reaction::next(&before).ok_or_else(|| Text::new("check-turn-event"))?;

    let of_variant = |id: &'static str| {
        let run = set_up(Some(id)).ok()?.run().clone();
        let reaction = Reaction::next(&run).filter(|own| own.input == right.input && own.node == right.node)?;
        // Unless the author vouches for it, a variant has to react to the state that the learner sees.
        let differences = run.world().differences(before.world(), right.node);
        (!listed.is_empty() || !differences.memory && !differences.disk).then_some((id, reaction))
    };
    let variants = (protocol.info.mutants)().into_iter().map(|mutant| mutant.id);
    let variants = variants.filter(|id| listed.is_empty() || listed.iter().any(|name| name == id));
    let mut reactions = vec![(RIGHT, right.clone())];
    reactions.extend(variants.filter_map(of_variant));
    let (detail, of_variants) = (Detail::to_tell_apart(reactions.iter().map(|(_, own)| own)), reactions.len());
    reactions.push((SENDS_FIRST, right.sending_first()));
    if listed.is_empty() {
        reactions.extend(similar(&mut history, &step.task.script(), &right, detail).into_iter().map(|own| ("", own)));
    }
    reactions.push((NOTHING, right.without_effects()));

    let mut answers: Vec<TurnAnswer> = Vec::new();
    for (index, (name, reaction)) in reactions.iter().enumerate() {
        let lines = reaction.lines(detail);
        let is_wanted = listed.is_empty() || listed.iter().any(|own| own == name);
        if is_wanted && answers.iter().all(|other| other.lines != lines) {
            let variant = (1..of_variants).contains(&index).then(|| (*name).to_owned());
            // With the scenario in it, the ID only counts for one student.
            let unnamed = || format!("a{:08x}", digest(&(&lines, step.scenario.network.settles_at_us)) >> 32);
            let id = if listed.is_empty() { unnamed() } else { (*name).to_owned() };
            answers.push(TurnAnswer { id, lines, is_right: index == 0, variant });
        }
    }
    if let Some(name) = listed.iter().find(|name| answers.iter().all(|answer| answer.id != **name)) {
        return Err(text!("check-turn-answer", answer = name.as_str()));
    }
    if answers.len() < 2 {
        return Err(Text::new("check-turn-choice"));
    }
    if listed.is_empty() {
        answers.truncate(ANSWERS);
    }
    answers.compact_sort_by_key(|answer| digest(&(&answer.lines, &step.id)));
    Ok(turn_at(&before, right, answers))
}

fn turn_at(run: &Run, Reaction { node, input, .. }: Reaction, answers: Vec<TurnAnswer>) -> Turn {
    let world = run.world();
    let state = [("turn-disk", world.durable(node)), ("turn-memory", world.memory(node).unwrap_or_default())];
    let state = state.into_iter().filter(|(_, fields)| !fields.is_empty());
    let state = state.map(|(id, fields)| TurnLine { words: Text::new(id), fields }).collect();
    Turn { node, input, role: world.face(node).expect("it's running").caption, state, answers }
}
