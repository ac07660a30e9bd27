//! Counts what a sweep's runs have checked. A sweep that finds nothing is only worth as much as that.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{Kind, Mode, TraceEvent};

use crate::{PropertyInfo, Run, Runnable, seam::Machine};

/// What some runs have checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// How many runs there were. Some seeds have a second one, with a fault that lasts.
    pub runs: u64,
    /// How many of them had a fault that lasts.
    pub lasting_runs: u64,
    /// How many ended early, because they had too many events.
    pub cut_short: u64,
    /// The properties, by ID.
    pub properties: BTreeMap<&'static str, PropertyCoverage>,
    /// The kinds of messages that were delivered.
    pub kinds: BTreeSet<String>,
    /// The first words of the requests that were sent.
    pub requests: BTreeSet<String>,
}

/// In how many runs something was true of a property.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PropertyCoverage {
    /// The run's faults were within the property's fault model.
    pub checked: u64,
    /// It was also [excused](quorum_kernel::Spec::is_excused) at some point.
    pub excused: u64,
    /// It's a [`Mode::Sometimes`] property, and became true.
    pub met: u64,
}

impl Coverage {
    /// Adds other runs.
    pub fn add(&mut self, other: Self) {
        self.runs += other.runs;
        self.lasting_runs += other.lasting_runs;
        self.cut_short += other.cut_short;
        for (id, PropertyCoverage { checked, excused, met }) in other.properties {
            let own = self.properties.entry(id).or_default();
            *own =
                PropertyCoverage { checked: own.checked + checked, excused: own.excused + excused, met: own.met + met };
        }
        self.kinds.extend(other.kinds);
        self.requests.extend(other.requests);
    }
}

/// What one run has covered so far.
#[derive(Default)]
pub(super) struct RunCoverage {
    /// By the property's index.
    excused: BTreeSet<usize>,
    met: BTreeSet<usize>,
    kinds: BTreeSet<Kind>,
    requests: BTreeSet<String>,
}

impl RunCoverage {
    /// Takes in one action. `checked` has the run's properties, with their indexes.
    pub fn observe<P: Runnable>(
        &mut self,
        run: &Run<P>,
        checked: &[(usize, PropertyInfo)],
        happened: &[TraceEvent<P>],
    ) {
        match happened.first() {
            Some(TraceEvent::Delivered { message, .. }) => self.kinds.extend([(run.protocol().kind)(message)]),
            Some(TraceEvent::Invoked { request, .. }) => {
                self.requests.extend(request.to_string().split(' ').next().map(str::to_owned));
            }
            _ => {}
        }
        for &(index, property) in checked {
            if run.machine.is_excused(index) {
                self.excused.insert(index);
            }
            if property.mode == Mode::Sometimes && !self.met.contains(&index) && run.machine.holds(index) {
                self.met.insert(index);
            }
        }
    }

    pub fn finish<P: Runnable>(self, run: &Run<P>, checked: &[(usize, PropertyInfo)]) -> Coverage {
        let counts = |(index, property): &(usize, PropertyInfo)| {
            let (excused, met) = (self.excused.contains(index).into(), self.met.contains(index).into());
            (property.id, PropertyCoverage { checked: 1, excused, met })
        };
        Coverage {
            runs: 1,
            properties: checked.iter().map(counts).collect(),
            kinds: self.kinds.iter().map(|kind| run.protocol().kind_name(*kind)).collect(),
            requests: self.requests,
            ..Coverage::default()
        }
    }
}
