//! `quorum why` prints the causes of an event. `quorum without` prints what changes without a manual action.

use anyhow::{Result, anyhow, bail};
use quorum_kernel::Text;
use quorum_scene::i18n::say;
use quorum_sim::{Causes, History, Moment, Origin, Side};

use crate::{Outcome, replay};

/// The maximum number of causes that are printed.
const ROWS: usize = 200;

/// What to explain.
pub enum Target {
    /// The event with this number.
    Event(u32),
    /// Why the property with this ID became false.
    Property(String),
    /// Why a safety property became false. If several did, the last one counts.
    Violation,
}

/// Prints the causal past of an event, or of the event at which a property became false.
pub fn why(source: &str, target: Target) -> Result<Outcome> {
    let history = replay_to_end(source)?;
    let (event, property) = match target {
        Target::Event(event) => (event, None),
        Target::Property(id) => (became_false(&history, &id)?, Some(id)),
        Target::Violation => violation(&history)?,
    };
    if history.event(history.branch(), event).is_none() {
        bail!("there’s no event {event}. The last event of the recording is {}", history.len());
    }
    print_event(&history, event, "");
    if let Some(id) = property {
        println!("{} became false here", say(&Text::new(format!("{}-{id}", history.protocol().id))));
    }
    let mut causes = Causes::default();
    let past = causes.past(&history, event);
    println!("depends on {} events, newest first (* marks direct causes)", past.events.len());
    for explained in causes.explain(&history, &past, ROWS) {
        print_event(&history, explained.event, if explained.direct { "*" } else { "" });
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
    Ok(Outcome::Good)
}

/// Prints what changes, and what doesn't, without a manual action.
pub fn without(source: &str, event: u32) -> Result<Outcome> {
    let mut history = replay_to_end(source)?;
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
    println!(
        "{} at {:.6}{short}",
        if found.same() { "same outcome" } else { "different outcome" },
        seconds(found.until)
    );
    Ok(Outcome::Good)
}

/// Replays a recording to its end.
fn replay_to_end(source: &str) -> Result<History> {
    let (_, replay) = replay::replayed(source)?;
    if let Some(departure) = &replay.departure {
        eprintln!("{}", say(&departure.text()));
    }
    let mut history = replay.history;
    history.seek(history.len());
    Ok(history)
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

/// The last event at which a safety property became false, and the property's ID.
fn violation(history: &History) -> Result<(u32, Option<String>)> {
    let safety = history.protocol().safety_properties().into_iter();
    let broken = safety.filter_map(|id| Some((history.broke_at(id, history.len())?, id)));
    match broken.max_by_key(|(event, _)| *event) {
        Some((event, id)) if event > 0 => Ok((event, Some(id.to_owned()))),
        _ => bail!("no safety property is violated in this recording. Choose an event with --event"),
    }
}

fn print_event(history: &History, index: u32, mark: &str) {
    let event = history.event(history.branch(), index).expect("it's on the branch");
    let manual = if event.origin == Origin::Manual { " (manual)" } else { "" };
    println!("{mark:>1}{index:>6}  {:>10.6}  {}{manual}", seconds(event.at), history.protocol().label(&event.action));
}

fn seconds(us: u64) -> f64 {
    us as f64 / 1e6
}
