//! Tells a failing run in terms of the learner's code: which line made each message and each write.

mod turning_point;

use quorum_kernel::{Effect, Text, TraceEvent, text};
use quorum_sim::{Erased, History, Recording};
use serde::Serialize;

use crate::{
    External, Failure, JavaScript, Place,
    inspect::cut,
    judge::replay,
    server::{Call, LoadedProgram, observe},
};

/// How many of a run's last events are told.
const EVENTS_MAX: u32 = 300;
/// The most characters of a message or a value.
const DATA_MAX: usize = 100;

/// A failing run, event by event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Recap {
    /// The event after which the run failed even without further faults, in every schedule that was tried. 0 is the start.
    pub turning_point: Option<u32>,
    /// That event, and the last ones.
    pub events: Vec<RecapEvent>,
}

/// One event, and what the servers did in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RecapEvent {
    /// Its number. 0 is the start.
    pub event: u32,
    /// Its label, such as `deliver n1>n2 Vote#3`.
    pub label: String,
    /// The messages, writes and log lines, each with the line that made it.
    pub effects: Vec<(Text, Option<Place>)>,
}

impl Failure {
    fn code(&self) -> &str {
        self.recording.scenario.program.as_ref().map_or("", |program| &program.code)
    }

    /// Plays the run again, and asks the code for its lines.
    pub fn recap(&self) -> Recap {
        let (mut history, mut program) = (replay(&self.recording), LoadedProgram::with_lines(self.code()));
        let (last, turning_point) = (history.len(), turning_point::find(&history, self.property));
        let first = last.saturating_sub(EVENTS_MAX);
        let tell = |event: u32| {
            let (mut label, mut performed) = ("start".to_owned(), usize::MAX);
            let calls = if event == 0 {
                observe(|| drop(History::of(history.protocol(), self.recording.scenario.clone())))
            } else {
                history.seek(event - 1);
                let calls = observe(|| drop(history.forward()));
                label =
                    history.protocol().label(&history.event(history.branch(), event).expect("it's in the run").action);
                // A crash inside of a handler leaves out its later effects.
                let is_told = |event: &&TraceEvent<Erased>| match event {
                    TraceEvent::Noted { note, .. } => note.downcast().is_some_and(is_log_line),
                    _ => matches!(event, TraceEvent::Sent { .. } | TraceEvent::Wrote { .. }),
                };
                performed = history.trace().happened.iter().filter(is_told).count();
                calls
            };
            let effects = calls.iter().flat_map(|call| effects(&mut program, call)).take(performed).collect();
            RecapEvent { event, label, effects }
        };
        Recap {
            turning_point,
            events: turning_point.filter(|event| *event < first).into_iter().chain(first..=last).map(tell).collect(),
        }
    }

    /// The program with all of its answers in this run. `None` for JavaScript.
    pub fn recorded_program(&self) -> Option<External> {
        let mut program = External::parse(self.code())?;
        for call in observe(|| drop(replay(&self.recording))) {
            let _kept = program.record(&call);
        }
        Some(program)
    }

    /// The run, with this program in place of its code.
    pub fn recording_with(&self, program: &External) -> Recording {
        let mut recording = self.recording.clone();
        recording.scenario.program.iter_mut().for_each(|own| own.code = program.code().into());
        recording
    }
}

fn is_log_line(note: &Text) -> bool {
    note.id == "node-log"
}

fn effects(program: &mut LoadedProgram, call: &Call) -> Vec<(Text, Option<Place>)> {
    let (server, Ok(outcome)) = (call.id, program.run(call)) else { return Vec::new() };
    let tell = |(index, effect): (usize, &Effect<JavaScript>)| {
        let places = outcome.places.iter().find(|(at, _)| *at == index).map_or(&[][..], |(_, places)| places);
        let (words, place) = match effect {
            Effect::Send { to, message } if *to != server => {
                // If all messages go through one helper, its line says little. The line that names the kind says more.
                let names_kind = |place: &&Place| {
                    program
                        .lines_around(place)
                        .split(|c: char| !c.is_alphanumeric())
                        .any(|word| word == message.kind_name())
                };
                (
                    text!("node-recap-sends", server, to, data = cut(&message.body.0, DATA_MAX)),
                    places.iter().take(2).find(names_kind),
                )
            }
            Effect::Write { write, .. } => {
                let data = write.value.as_ref().map_or("undefined", |json| &json.0);
                // A list grows at its end.
                let start = data.floor_char_boundary(data.len().saturating_sub(DATA_MAX));
                let data = if start > 0 && data.starts_with('[') {
                    format!("[…{}", &data[start..])
                } else {
                    cut(data, DATA_MAX)
                };
                (text!("node-recap-writes", server, field = *write.field, data), None)
            }
            Effect::Note(note) if is_log_line(note) => (note.clone().with("node", server), None),
            _ => return None,
        };
        Some((words, place.or(places.first()).cloned()))
    };
    outcome.effects.iter().enumerate().filter_map(tell).collect()
}
