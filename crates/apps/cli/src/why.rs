//! `quorum why` prints the causes of an event. `quorum without` prints what changes without a manual action.

use std::collections::BTreeSet;

use anyhow::{Result, anyhow, bail};
use quorum_kernel::Text;
use quorum_sim::{Causes, History, Moment, Origin, RecordedAction, Recording, Replay, Side};
use quorum_text::say;

use crate::{
    Outcome,
    replay::{self, RunArgs},
    report::seconds,
};

/// The maximum number of causes that are printed.
const ROWS: usize = 200;

/// What to explain.
pub enum Target {
    /// The event with this number.
    Event(u32),
    /// Why the property with this ID became false.
    Property(String),
    /// Why a safety property became false. If several did, the last event counts.
    Violation,
}

/// Prints the causal past of an event, or of the events that made a property false.
pub fn why(run: &RunArgs, target: Target) -> Result<Outcome> {
    let (history, outcome) = at_end(run.replayed()?);
    let (event, properties) = match target {
        Target::Event(event) => (event, Vec::new()),
        Target::Property(id) => (became_false(&history, &id)?, vec![id]),
        Target::Violation => violation(&history)?,
    };
    if history.event(history.branch(), event).is_none() {
        bail!("there’s no event {event}. The last event of the recording is {}", history.len());
    }
    print_event(&history, event, "");
    let then = history.run_at(event);
    for (index, id) in properties.iter().enumerate() {
        let title = say(&Text::new(format!("{}-{id}", history.protocol().id)));
        let detail = then.verdict(id).map(|verdict| say(&verdict.detail)).unwrap_or_default();
        println!("{title} {}became false here ({id}): {detail}", if index == 0 { "" } else { "also " });
    }
    let mut told = print_past(&history, event, &[]);
    let witnesses = properties.iter().flat_map(|id| history.witnesses(id, event));
    for witness in BTreeSet::from_iter(witnesses).into_iter().rev() {
        if !told.contains(&witness) {
            println!("\nthis event isn’t a cause of that one, but the violation needs it too");
            print_event(&history, witness, "");
            told.extend(print_past(&history, witness, &told));
        }
    }
    Ok(outcome)
}

/// Prints an event's causes, except those that were `told` before. Returns all of them.
fn print_past(history: &History, event: u32, told: &[u32]) -> Vec<u32> {
    let mut causes = Causes::default();
    let mut past = causes.past(history, event);
    let all = past.events.clone();
    let told = BTreeSet::from_iter(told);
    past.events.retain(|event| !told.contains(event));
    past.direct.retain(|event| !told.contains(event));
    let more = if past.events.len() < all.len() { " more" } else { "" };
    println!("depends on {}{more} events, newest first (* marks direct causes)", past.events.len());
    for explained in causes.explain(history, &past, ROWS) {
        print_event(history, explained.event, if explained.direct { "*" } else { "" });
        let effects: Vec<String> = explained.leads_to.iter().map(ToString::to_string).collect();
        let because: Vec<String> = explained.because.iter().map(say).collect();
        println!("          {} -> {}", because.join(" "), effects.join(", "));
    }
    if past.events.len() > ROWS {
        println!("and {} earlier events", past.events.len() - ROWS);
    }
    if past.older {
        println!("and earlier events that weren’t searched");
    }
    all
}

/// Prints what changes, and what doesn't, without a manual action.
pub fn without(run: &RunArgs, event: u32) -> Result<Outcome> {
    let (mut history, outcome) = at_end(run.replayed()?);
    if history.event(history.branch(), event).is_some_and(|event| event.origin == Origin::Script) {
        history = at_end(replay::replayed(with_manual_script(&history))?).0;
    }
    let found = history.without(event).map_err(|error| anyhow!("{}", say(&error.text())))?;
    let moment = |moment: &Option<Moment>| match moment {
        Some(moment) => format!("{:>6}  {:>10.6}  {}", moment.event, seconds(moment.at), moment.label),
        None => "nothing else happens".to_owned(),
    };
    let side = |side: Side| format!("{} messages, {} lost, {} answers", side.messages, side.lost, side.answered);
    println!("without event {}: {}", found.event, found.label);
    match &found.first {
        None => println!("every event is the same"),
        Some(first) => {
            println!("first difference");
            println!("  with     {}", moment(&first.with));
            println!("  without  {}", moment(&first.without));
        }
    }
    for (event, label) in &found.passed_over {
        println!("no longer possible without it: {event} {label}");
    }
    println!("with     {}", side(found.with));
    println!("without  {}", side(found.without));
    for (id, with, without) in &found.properties {
        let word = |holds: &bool| if *holds { "true" } else { "FALSE" };
        println!("{id}: {} with it, {} without", word(with), word(without));
    }
    let nodes: Vec<String> = found.nodes.iter().map(ToString::to_string).collect();
    if !nodes.is_empty() {
        println!("different state or disk: {}", nodes.join(", "));
    }
    let short = if found.cut_short { ", because there are too many later events" } else { "" };
    println!("{} outcome at {:.6}{short}", if found.same() { "same" } else { "different" }, seconds(found.until));
    Ok(outcome)
}

/// Moves to the end of a replay. If that differs from its recording, any explanation is about another run.
fn at_end((recording, Replay { mut history, departure }): (Recording, Replay)) -> (History, Outcome) {
    if departure.is_some() || history.is_outdated() {
        recording.remark(&history, departure.as_ref()).iter().for_each(|remark| eprintln!("{}", say(remark)));
    }
    history.seek(history.len());
    (history, if departure.is_some() { Outcome::Wrong } else { Outcome::Good })
}

/// The same run, in which a person does what the script did. Only their actions can be left out.
fn with_manual_script(history: &History) -> Recording {
    let mut recording = Recording::of(history);
    let done = (1..).zip(history.events_of(history.branch())).filter(|(_, event)| event.origin != Origin::Due);
    recording.actions = done
        .map(|(event, done)| RecordedAction { event, at_us: done.at, action: history.protocol().label(&done.action) })
        .collect();
    recording.scenario.script.clear();
    recording
}

fn became_false(history: &History, id: &str) -> Result<u32> {
    let known: Vec<&str> = history.run().properties().iter().map(|property| property.id).collect();
    if !known.contains(&id) {
        bail!("{} has no property `{id}`. Available properties: {}", history.protocol().id, known.join(", "));
    }
    match history.broke_at(id, history.len()) {
        None => bail!("`{id}` is always true in this recording"),
        Some(0) => bail!("`{id}` is false from the start, so no event caused it"),
        Some(event) => Ok(event),
    }
}

/// The last event at which a safety property became false, and all that did there. A variant's own property comes first,
/// because that's the one that its search checks.
fn violation(history: &History) -> Result<(u32, Vec<String>)> {
    let safety = history.protocol().safety_properties().into_iter();
    let mut broken: Vec<_> = safety.filter_map(|id| Some((history.broke_at(id, history.len())?, id))).collect();
    let Some(event) = broken.iter().map(|(event, _)| *event).max().filter(|event| *event > 0) else {
        bail!("no safety property is violated in this recording. Choose an event with --event");
    };
    let variant = quorum_kernel::joined_ids(history.run().scenario().mutant.as_deref()).next();
    let own = (history.protocol().mutants)().into_iter().find(|it| Some(it.id) == variant).map(|it| it.breaks);
    broken.retain(|(other, _)| *other == event);
    broken.sort_by_key(|(_, id)| Some(*id) != own);
    Ok((event, broken.into_iter().map(|(_, id)| id.to_owned()).collect()))
}

fn print_event(history: &History, index: u32, mark: &str) {
    let event = history.event(history.branch(), index).expect("it's on the branch");
    let manual = if event.origin == Origin::Manual { " (manual)" } else { "" };
    println!("{mark:>1}{index:>6}  {:>10.6}  {}{manual}", seconds(event.at), history.protocol().label(&event.action));
}
