//! Gives code a share of a step's point for each test that it passes.

use std::collections::BTreeMap;

use quorum_kernel::{Arg, Text, text};
use quorum_lesson::StepGrade;

use crate::{Assignment, Failure, Judge};

/// These tests only count if a lesson names them. Otherwise, they'd change the grades of lessons that are older than they are.
/// Later tests aren't here, because a hand-in's format says whether it's older.
const ONLY_IF_NAMED: [&str; 9] = [
    "late-reads",
    "long-run",
    "long-outage",
    "bare-majority",
    "minority",
    "long-partition",
    "larger-clusters",
    "late-snapshot",
    "many-clients",
];

pub struct PartialCredit<'a> {
    assignment: &'a Assignment,
    /// The tests that count, from easy to hard, each with its weight.
    tests: Vec<(&'static str, u64)>,
}

impl<'a> PartialCredit<'a> {
    /// Fails if a weight is for a test that the assignment doesn't have, or if no test counts. `is_listed` says whether the
    /// lesson names all of the assignment's tests.
    pub fn new(assignment: &'a Assignment, weights: &BTreeMap<String, u32>, is_listed: bool) -> Result<Self, Text> {
        let ids = test_ids(assignment)?;
        if let Some(id) = weights.keys().find(|id| !ids.contains(&id.as_str())) {
            let known: Arg = ids.into_iter().collect();
            return Err(text!("credit-no-such-test", id, known));
        }
        let default = |id| u64::from(is_listed || !ONLY_IF_NAMED.contains(&id));
        let weighted = ids.into_iter().map(|id| (id, weights.get(id).copied().map_or(default(id), u64::from)));
        let tests: Vec<_> = weighted.filter(|(_, weight)| *weight > 0).collect();
        if tests.is_empty() { Err(text!("credit-no-weight")) } else { Ok(Self { assignment, tests }) }
    }

    /// Fails if the starting code would earn the whole point.
    pub fn check(&self, starter: &str) -> Result<(), Text> {
        self.failure(starter, self.tests.iter().map(|(id, _)| *id))?.map(drop).ok_or_else(|| text!("credit-no-weight"))
    }

    /// Some tests pass without any work. So code earns nothing unless it passes the contract's easiest test, and a test
    /// that the starter fails.
    pub fn grade(&self, code: &str, starter: Option<&str>) -> Result<StepGrade, Text> {
        let all = test_ids(&Assignment { tests: None, ..self.assignment.clone() })?;
        if let Some(failure) = self.failure(code, all.into_iter().take(1))? {
            return Ok(StepGrade::NotSolved(explain(failure)));
        }
        let (mut passed, mut failed, mut first_failure) = (Vec::new(), Vec::new(), None);
        for &(id, weight) in &self.tests {
            if let Some(failure) = self.failure(code, [id])? {
                failed.push(id.to_owned());
                first_failure.get_or_insert(failure);
            } else {
                passed.push((id, weight));
            }
        }
        let Some(why) = first_failure.map(explain) else { return Ok(StepGrade::Solved) };
        if passed.is_empty() {
            return Ok(StepGrade::NotSolved(why));
        }
        if let Some(starter) = starter
            && self.failure(starter, passed.iter().map(|(id, _)| *id))?.is_none()
        {
            return Ok(StepGrade::NotSolved(text!("credit-like-starter", why)));
        }
        let sum = |tests: &[(&str, u64)]| tests.iter().map(|(_, weight)| weight).sum::<u64>();
        Ok(StepGrade::PartlySolved { hundredths: (100 * sum(&passed) / sum(&self.tests)) as u8, failed, why })
    }

    /// Runs these tests until one fails.
    fn failure(&self, code: &str, ids: impl IntoIterator<Item = &'static str>) -> Result<Option<Failure>, Text> {
        let tests = Some(ids.into_iter().map(str::to_owned).collect());
        Ok(Judge::tests(&Assignment { tests, ..self.assignment.clone() }, code)?.finish().failure)
    }
}

pub fn test_ids(assignment: &Assignment) -> Result<Vec<&'static str>, Text> {
    Ok(Judge::tests(assignment, "")?.report().tests.iter().map(|test| test.id).collect())
}

pub fn explain(Failure { test, why, .. }: Failure) -> Text {
    text!("node-fails", test, why)
}
