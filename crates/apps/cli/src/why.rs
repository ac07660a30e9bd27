//! `quorum why` prints the causes of an event. `quorum without` prints what changes without a manual action.

use anyhow::{Result, anyhow, bail};
use quorum_kernel::{LabProtocol, Mode, Text};
use quorum_protocols::Visitor;
use quorum_scene::i18n::say;
use quorum_sim::{Causes, Event, History, Moment, Origin, Recording, Side};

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

struct WhyQuestion {
    recording: Recording,
    target: Target,
}

/// Prints the causal past of an event, or of the event at which a property became false.
pub fn why(source: &str, target: Target) -> Result<Outcome> {
    replay::visit_recording(source, |recording| WhyQuestion { recording, target })
}

impl Visitor for WhyQuestion {
    type Output = Result<Outcome>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        let history = replay_to_end::<P>(&self.recording)?;
        let (event, property) = match self.target {
            Target::Event(event) => (event, None),
            Target::Property(id) => (became_false(&history, &id)?, Some(id)),
            Target::Violation => violation(&history)?,
        };
        let Some(effect) = history.event(history.branch(), event) else {
            bail!("there’s no event {event}. The last event of the recording is {}", history.len());
        };
        print_event(event, effect, "");
        if let Some(id) = property {
            println!("{} became false here", say(&Text::new(format!("{}-{id}", P::ID))));
        }
        let mut causes = Causes::default();
        let past = causes.past(&history, event);
        println!("depends on {} events, newest first (* marks direct causes)", past.events.len());
        for explained in causes.explain(&history, &past, ROWS) {
            let cause = history.event(history.branch(), explained.event).expect("a past lies on its branch");
            print_event(explained.event, cause, if explained.direct { "*" } else { "" });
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
}

struct WithoutQuestion {
    recording: Recording,
    event: u32,
}

/// Prints what changes, and what doesn't, without a manual action.
pub fn without(source: &str, event: u32) -> Result<Outcome> {
    replay::visit_recording(source, |recording| WithoutQuestion { recording, event })
}

impl Visitor for WithoutQuestion {
    type Output = Result<Outcome>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        let mut history = replay_to_end::<P>(&self.recording)?;
        let found = history.without(self.event).map_err(|error| anyhow!("{}", say(&error.text())))?;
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
}

/// Replays a recording to its end.
fn replay_to_end<P: LabProtocol>(recording: &Recording) -> Result<History<P>> {
    let replay = recording.replay::<P>().map_err(|error| anyhow!("{}", say(&error.text())))?;
    if let Some(departure) = &replay.departure {
        eprintln!("{}", say(&departure.text()));
    }
    let mut history = replay.history;
    history.seek(history.len());
    Ok(history)
}

fn became_false<P: LabProtocol>(history: &History<P>, id: &str) -> Result<u32> {
    if !P::properties().iter().any(|property| property.id == id) {
        let known: Vec<&str> = P::properties().iter().map(|property| property.id).collect();
        bail!("{} has no property `{id}`. Available properties: {}", P::ID, known.join(", "));
    }
    match history.broke_at(id, history.len()) {
        None => bail!("`{id}` is always true in this recording"),
        Some(0) => bail!("`{id}` is false from the start, so no event caused it"),
        Some(event) => Ok(event),
    }
}

/// The last event at which a safety property became false, and the property's ID.
fn violation<P: LabProtocol>(history: &History<P>) -> Result<(u32, Option<String>)> {
    let safety = P::properties().iter().filter(|property| property.mode == Mode::Always);
    let broken = safety.filter_map(|property| Some((history.broke_at(property.id, history.len())?, property.id)));
    match broken.max_by_key(|(event, _)| *event) {
        Some((event, id)) if event > 0 => Ok((event, Some(id.to_owned()))),
        _ => bail!("no safety property is violated in this recording. Choose an event with --event"),
    }
}

fn print_event<P: LabProtocol>(index: u32, event: &Event<P>, mark: &str) {
    let manual = if event.origin == Origin::Manual { " (manual)" } else { "" };
    println!("{mark:>1}{index:>6}  {:>10.6}  {}{manual}", seconds(event.at), event.action);
}

fn seconds(us: u64) -> f64 {
    us as f64 / 1e6
}
