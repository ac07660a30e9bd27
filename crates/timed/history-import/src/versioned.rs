//! A register whose version grows by one with each write, as in Jepsen's etcd test (`jepsen.etcd.register`).

use std::collections::BTreeMap;

use quorum_checker::linear::{self, BadHistory, History, KeyValue, KeyValueStep, MachineCall, Model, Operation, Part};
use quorum_kernel::operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning};

#[derive(Default)]
struct Versioned {
    register: KeyValue,
    /// The version and the register's state, for each state from 1 on.
    states: Vec<(u64, u32)>,
    numbers: BTreeMap<(u64, u32), u32>,
}

impl Model for Versioned {
    type Call = KeyValueCall;
    type Answer = (KeyValueAnswer, Option<u64>);
    type Step = (KeyValueStep, Option<u64>);

    fn part(call: &KeyValueCall) -> &str {
        &call.key
    }

    fn read(&mut self, call: &KeyValueCall, answer: Option<&Self::Answer>) -> Self::Step {
        // A cas without an answer has either swapped, or is as good as one that never happened.
        let swapped = matches!(call.verb, KeyValueVerb::Cas { .. }).then_some(&KeyValueAnswer::Swapped(true));
        (self.register.read(call, answer.map(|answer| &answer.0).or(swapped)), answer.and_then(|answer| answer.1))
    }

    fn is_quiet((step, _): &Self::Step) -> bool {
        KeyValue::is_quiet(step)
    }

    fn step(&mut self, state: u32, (step, told): &Self::Step) -> Option<u32> {
        let (version, value) = state.checked_sub(1).map_or((0, 0), |index| self.states[index as usize]);
        let after = (version + u64::from(!KeyValue::is_quiet(step)), self.register.step(value, step)?);
        match told {
            Some(told) if *told != after.0 => None,
            _ if after.0 == version => Some(state),
            _ => Some(*self.numbers.entry(after).or_insert_with(|| {
                self.states.push(after);
                self.states.len() as u32
            })),
        }
    }
}

/// Checks calls on registers, each with the version that it has read or created. `start` creates version 1.
pub fn check(
    start: Option<&Meaning>,
    calls: &[MachineCall],
    versions: &[Option<u64>],
    steps: u64,
) -> Result<Vec<Part>, BadHistory> {
    let operations = calls.iter().zip(versions).filter_map(|(called, version)| {
        let Meaning::KeyValue(request, answer) = called.meaning.clone() else { return None };
        let reply = called.returned.zip(answer.map(|answer| (answer, *version)));
        Some(Operation { client: called.client.clone(), call: called.call, request, reply })
    });
    let start = if let Some(Meaning::KeyValue(request, _)) = start { Some(request.clone()) } else { None };
    Ok(linear::check::<Versioned>(&History::new(operations.collect())?.after(start), steps))
}
