//! A win as a few moments, each with what everybody holds by then. The Raft paper draws its Figure 8 like this.

use quorum_game::{
    frame::Verb,
    table::{Remark, Table},
    trace::Trace,
};
use quorum_kernel::{CompactSort, NodeId};

use crate::{Holdings, Sequence, SequenceRow};

/// The most remarks in one moment's caption.
const REMARKS_MAX: usize = 2;
/// After this many moves, what follows by itself gets a moment of its own.
const EVENTS_MAX: usize = 4;

/// Whether a remark is a refusal or about the rule under attack, and whether its step changes the board.
type Weight = (bool, bool);

/// Some events that belong together, and what they lead to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment<'a> {
    /// The learner's moves, or else the event that has followed from an earlier one.
    pub events: Vec<SequenceRow>,
    /// Everything that nodes say about them, in order.
    remarks: Vec<(Weight, &'a Remark)>,
    /// The board before the events.
    pub before: &'a Table,
    /// The board after them.
    pub after: &'a Table,
    /// The nodes that are down or frozen by then.
    pub stopped: Vec<NodeId>,
    /// Whether the damage is done here. In a win without damage, that's the last moment.
    pub is_fatal: bool,
}

impl<'a> Moment<'a> {
    /// The moments of a win. What a node says about `rule` comes before its other remarks.
    pub fn of_attack(trace: &'a Trace, rule: Option<&str>) -> Vec<Self> {
        let Sequence { rows, fatal, lanes, .. } = Sequence::of_attack(trace, rule, 0);
        let ends = Vec::from_iter(rows.iter().skip(1).map(|row| row.step).chain([trace.steps.len()]));
        let (mut moments, mut stopped, mut before) = (Vec::<Self>::new(), Vec::new(), trace.table_after(trace.start));
        for (index, (row, end)) in rows.into_iter().zip(ends).enumerate() {
            // A fault that lasts from before the level's start has a row too.
            let steps = &trace.steps[row.step.max(trace.start).min(end)..end];
            let after = steps.iter().rev().find_map(|step| step.table.as_ref()).unwrap_or(before);
            if let Some(node) = row.node() {
                stopped.retain(|other| *other != node || ![Verb::Restart, Verb::Thaw].contains(&row.verb));
                stopped.extend([Verb::Crash, Verb::Interrupt, Verb::Freeze].contains(&row.verb).then_some(node));
            }
            let is_move = trace.steps[row.step].is_move || row.step < trace.start;
            let goes_on = moments.last().is_some_and(|last| {
                let differs = |a, b, node| Holdings::of(a, node, &[]).has_other_values(&Holdings::of(b, node, &[]));
                let hides_a_value =
                    lanes.iter().any(|it| differs(last.before, before, *it) && differs(before, after, *it));
                let belongs = if is_move { last.remarks.is_empty() } else { last.events.len() < EVENTS_MAX };
                let is_sibling = last.events.last().is_some_and(|event| row.is_sibling_of(event));
                !hides_a_value && !last.is_fatal && (belongs || is_sibling)
            });
            if !goes_on {
                let (events, remarks, stopped) = Default::default();
                moments.push(Self { events, remarks, before, after, stopped, is_fatal: false });
            }
            let moment = moments.last_mut().expect("there is one by now");
            moment.events.extend((is_move || !goes_on).then_some(row));
            for step in steps {
                let weight = |it: &Remark| (it.is_refusal || Some(&*it.rule) == rule, step.table.is_some());
                moment.remarks.extend(step.remarks.iter().map(|remark| (weight(remark), remark)));
            }
            (moment.after, moment.stopped, moment.is_fatal) = (after, stopped.clone(), fatal == Some(index));
            before = after;
        }
        moments
    }

    /// The most telling remarks, in order, each with everybody who says it. A node has at most one.
    pub fn captions(&self) -> Vec<(Vec<NodeId>, &'a Remark)> {
        let mut ranked = Vec::from_iter(0..self.remarks.len());
        ranked[..].compact_sort_by_key(|at| self.remarks[*at].0);
        let mut captions = Vec::<(usize, Vec<NodeId>, &Remark)>::new();
        for at in ranked.into_iter().rev() {
            let remark = self.remarks[at].1;
            if captions.iter().any(|(_, speakers, _)| speakers.contains(&remark.node)) {
                continue;
            }
            match captions.iter_mut().find(|(.., other)| other.words == remark.words) {
                Some((_, speakers, _)) => speakers.insert(0, remark.node),
                None => captions.push((at, vec![remark.node], remark)),
            }
        }
        captions.truncate(REMARKS_MAX);
        captions[..].compact_sort_by_key(|(at, ..)| *at);
        captions.into_iter().map(|(_, speakers, remark)| (speakers, remark)).collect()
    }
}
