//! Writes the steps that have a search. A search is limited, so it starts as early in the attack as still finds the bug.

use quorum_checker::search_job::{SearchJob, SearchResult};
use quorum_kernel::Text;
use quorum_lesson::{BudgetItem, StepSearch};
use quorum_sim::Recording;
use serde_json::{Value, json};

use super::{Author, no_attack, tape::Tape};
use crate::{
    bound::{BoundStep, Task},
    fix::{Attack, search_job},
    move_writer::Moment,
};

/// The most states for trying whether a search finds a bug.
const PROBE_STATES: u32 = 10_000;
/// The most timeouts that a search allows.
const FIRES_MAX: usize = 3;

impl Author<'_> {
    pub(super) fn hunt(&self, tape: &Tape) -> Result<Value, Text> {
        let property = *tape.broken().first().ok_or_else(no_attack)?;
        let attempt = |(from, mut search): (Moment, Value)| {
            let mut step = tape.frame(self.lesson, from);
            let start = Recording::upto(&tape.history, tape.history.branch(), from.0);
            let job =
                crate::search::job(&serde_json::from_value::<StepSearch>(search.clone()).ok()?, Some(property), start);
            search["finds"] = self.finds(job, PROBE_STATES).filter(|actions| *actions > 0)?.into();
            (step["property"], step["search"]) = (property.into(), search);
            self.checked(json!({ "hunt": step })).ok()
        };
        searches(tape).into_iter().find_map(attempt).ok_or_else(|| Text::new("author-no-search"))
    }

    /// Offers the correct protocol, the bug with another setting, and another bug that breaks the same property.
    pub(super) fn new_fix(&self, attack: &Value) -> Result<Value, Text> {
        let attacked = self.bind(&[attack])?;
        let Task::Break { property, .. } = attacked.task else { return Err(no_attack()) };
        let (info, scenario) = (self.protocol.info, &attacked.scenario);
        let mut clusters = Vec::from_iter(scenario.mutant.is_some().then(|| json!({ "mutant": null })));
        let other_bugs = (info.mutants)().into_iter().filter(|it| Some(it.id) != scenario.mutant.as_deref());
        clusters.extend(other_bugs.filter(|it| it.breaks == property).take(1).map(|it| json!({ "mutant": it.id })));
        for setting in info.settings.iter().take(if scenario.mutant.is_some() { 1 } else { 4 }) {
            let now = scenario.options.get(setting.id).copied().unwrap_or(setting.default);
            let tripled = now.saturating_mul(3).max(now + 1).min(setting.max);
            let other = [setting.default, tripled, setting.min].into_iter().find(|value| *value != now);
            clusters.extend(other.map(|value| json!({ "options": { setting.id: value } })));
        }
        let settle = |clusters: &[Value]| {
            let fixes = (1..).zip(clusters).map(|(n, it)| json!({ "id": format!("fix-{n}"), "cluster": it }));
            self.settle_fix(attack, &json!({ "fix": { "id": "fix", "fixes": Vec::from_iter(fixes) } }))
        };
        // One fix has to hold, and it's only a choice if another one falls. Changing nothing always falls.
        let is_choice = |step: &Value| {
            let fixes = step["fix"]["fixes"].as_array().into_iter().flatten();
            let holding = Vec::from_iter(fixes.filter(|fix| fix["holds"] == true));
            holding.len() == 1 && holding[0]["cluster"]["mutant"].is_null()
        };
        let mut offers = Vec::from_iter((clusters.len() > 1).then(|| clusters.clone()));
        if let [first, _, last] = &clusters[..] {
            offers.push(vec![first.clone(), last.clone()]);
        }
        offers.extend(clusters.iter().map(|cluster| vec![json!({}), cluster.clone()]));
        let mut steps = offers.iter().map(|offer| settle(offer));
        steps.find(|step| step.as_ref().is_ok_and(is_choice)).unwrap_or(Err(Text::new("author-no-fix")))
    }

    /// Finds a search that breaks every fix which the attack breaks, and marks the fixes that survive it.
    pub(super) fn settle_fix(&self, attack: &Value, fix: &Value) -> Result<Value, Text> {
        let (attacked, tape) = (self.bind(&[attack])?, Tape::of_step(self.protocol, &self.lesson_of(&[attack])?, 0)?);
        let with_search = |(from, search): (Moment, Value)| {
            let mut step = fix.clone();
            (step["fix"]["search"], step["fix"]["search-from"]) = (search, tape.moves(tape.start, from).into());
            step
        };
        let own = fix["fix"]["search"].is_object().then(|| (fix.clone(), u32::MAX));
        let mut steps = own.into_iter().chain(searches(&tape).into_iter().map(|it| (with_search(it), PROBE_STATES)));
        let judged = steps.find_map(|(step, states)| self.judge_fixes((attack, &attacked), step, states));
        judged.ok_or_else(|| Text::new("author-no-fix"))
    }

    /// `None` if the search misses a fix that the attack breaks within `states`, or if no fix holds.
    fn judge_fixes(&self, (json, attacked): (&Value, &BoundStep), mut step: Value, states: u32) -> Option<Value> {
        // The format demands a fix that holds.
        let mut readable = step.clone();
        readable["fix"]["fixes"].get_mut(0)?["holds"] = true.into();
        let Task::Fix { fixes, search, .. } = self.bind(&[json, &readable]).ok()?.task else { return None };
        let (attack, mut untested) = (Attack::of_solution(self.protocol, attacked)?, Vec::new());
        for (index, fix) in fixes.iter().enumerate() {
            let job = search_job(self.protocol, fix, &search).ok()?;
            step["fix"]["fixes"][index].as_object_mut()?.remove("holds");
            if fix.stall(self.protocol).ok()?.is_some() {
                continue;
            } else if attack.against(self.protocol, fix).ok()?.0.breaks(self.protocol, fix).ok()? {
                self.finds(job, states)?;
            } else {
                untested.push((index, job));
            }
        }
        untested.retain(|(_, job)| self.finds(job.clone(), u32::MAX).is_none());
        untested.iter().for_each(|(index, _)| step["fix"]["fixes"][index]["holds"] = true.into());
        (!untested.is_empty()).then_some(step)
    }

    /// The number of actions in the run that a search finds within this many states.
    fn finds(&self, mut job: SearchJob, states: u32) -> Option<u32> {
        job.limits.states = job.limits.states.min(states);
        let mut search = (self.begin_search)(&job).ok()?;
        loop {
            match search.advance(PROBE_STATES as usize, 1).ok()? {
                Some(SearchResult::Found(found)) => return Some(found.actions),
                Some(_) => return None,
                None => {}
            }
        }
    }
}

/// Searches that could find what the run has found, each with the moment at which it starts. The earliest comes first.
fn searches(tape: &Tape) -> Vec<(Moment, Value)> {
    let (actions, end) = (tape.actions_after(tape.start), tape.end().0);
    let last = actions.last().map_or(tape.start.0, |action| action.index);
    let mut starts = vec![tape.start];
    starts.extend(actions.last().into_iter().flat_map(|it| [(it.index - 1, it.at), (it.index, it.at)]));
    starts.extend(
        [12, 4]
            .map(|events| end.saturating_sub(events))
            .iter()
            .filter(|it| **it > last)
            .map(|it| tape.after_event(*it)),
    );
    starts.dedup();
    let of = |from: Moment| {
        let (mut budget, mut requests) = (json!({}), Vec::new());
        for action in tape.actions_after(from) {
            requests.extend(action.label.as_str().strip_prefix("invoke ").map(str::to_owned));
            // A search can hold any message back, so it needs no cuts, pauses or delays.
            let is_needed = |item: &BudgetItem| {
                [BudgetItem::Crashes, BudgetItem::Wipes, BudgetItem::Drops, BudgetItem::Duplicates].contains(item)
            };
            if let Some(item) = BudgetItem::of(&action.label).filter(is_needed) {
                budget[item.word()] = (budget[item.word()].as_u64().unwrap_or(0) + 1).into();
            }
        }
        let fires = tape.events().skip(from.0 as usize).filter(|(event, _)| event.label.verb() == "fire").count();
        let mut counts = vec![fires.min(FIRES_MAX), fires.min(1), 0];
        counts.dedup();
        counts.into_iter().map(move |fires| {
            budget["fires"] = fires.into();
            (from, json!({ "budget": budget, "requests": requests }))
        })
    };
    starts.into_iter().flat_map(of).collect()
}
