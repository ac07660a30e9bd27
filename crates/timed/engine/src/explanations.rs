//! Answers two questions about a run: why something happened, and whether a fault mattered.

use std::sync::Arc;

use quorum_kernel::{Text, text};
use quorum_sim::{CausalPast, Causes, Counterfactual, Event, History, LabeledAction, ProtocolInfo};

use crate::{
    CausalPastView, CausalRole, CauseView, CounterfactualView, DifferenceView, MomentView, Problem, PropertyDifference,
    SideView,
    events::{self, headline, icon},
    manual_action::is_manual,
    timeline::{letter, mark_view},
};

/// The maximum number of causes that a scene lists.
const ROWS: usize = 60;
/// About how many marks a causal past has on the timeline.
const MARKS: usize = 400;
/// The maximum number of impossible actions that an answer lists.
const PASSED_OVER: usize = 8;

/// The answers that the page shows to “why?” and “did it matter?”.
#[derive(Default)]
pub(crate) struct Explanations {
    causes: Causes,
    count: u32,
    why: Option<ShownPast>,
    without: Option<Arc<CounterfactualView>>,
}

/// The causal past that the page shows.
struct ShownPast {
    /// The digest of the run up to the event. The same event number in another run has a different one.
    chain: u64,
    past: CausalPast,
    view: Arc<CausalPastView>,
}

impl Explanations {
    /// The causal past that's shown, if its event is on the current branch.
    pub fn why(&self, history: &History) -> Option<&Arc<CausalPastView>> {
        self.shown_past(history).map(|why| &why.view)
    }

    /// The result of leaving out a manual action.
    pub fn without(&self) -> Option<&Arc<CounterfactualView>> {
        self.without.as_ref()
    }

    /// Returns the role that each event of the current branch has in the causal past that's shown.
    pub fn causal_roles(&self, history: &History) -> impl Fn(u32) -> Option<CausalRole> + '_ {
        let why = self.shown_past(history);
        move |event| {
            let CausalPast { effect, direct, events, .. } = &why?.past;
            let past = events.binary_search(&event).ok().map(|_| CausalRole::Past);
            let direct = direct.binary_search(&event).ok().map(|_| CausalRole::Direct);
            (event == *effect).then_some(CausalRole::Effect).or(direct).or(past)
        }
    }

    fn shown_past(&self, history: &History) -> Option<&ShownPast> {
        let same = |why: &&ShownPast| {
            history.event(history.branch(), why.past.effect).is_some_and(|event| event.chain == why.chain)
        };
        self.why.as_ref().filter(same)
    }

    /// Closes all answers.
    pub fn dismiss(&mut self) {
        (self.why, self.without) = (None, None);
    }

    /// Forgets everything about the previous run. The questions are still counted, so that the page can tell a new
    /// answer from an old one.
    pub fn forget(&mut self) {
        *self = Self { count: self.count, ..Self::default() };
    }

    /// Finds the causal past of an event on the current branch. `property` is the name of the property that the event
    /// made false, if the question was about that.
    pub fn ask_why(&mut self, history: &History, event: u32, property: Option<Text>) -> Result<(), Problem> {
        let Some(effect) = history.event(history.branch(), event).cloned() else {
            return Err(Problem {
                text: Text::new("problem-no-event").with("event", event).with("events", history.len()),
            });
        };
        let past = self.causes.past(history, event);
        self.count += 1;
        let view = Arc::new(self.why_view(history, &past, &effect, property));
        // Only one answer is shown at a time, so that it's clear what is highlighted.
        (self.why, self.without) = (Some(ShownPast { chain: effect.chain, past, view }), None);
        Ok(())
    }

    /// Shows the result of leaving out a manual action.
    pub fn show_without(&mut self, protocol: &ProtocolInfo, without: Counterfactual) {
        self.count += 1;
        let view = Arc::new(without_view(protocol, without, self.count));
        (self.why, self.without) = (None, Some(view));
    }

    fn why_view(
        &mut self,
        history: &History,
        past: &CausalPast,
        effect: &Event,
        property: Option<Text>,
    ) -> CausalPastView {
        let protocol = history.protocol();
        let event = |index: u32| history.event(history.branch(), index).expect("a past lies on its branch");
        let row = |explained: quorum_sim::ExplainedCause| {
            let cause = event(explained.event);
            CauseView {
                event: explained.event,
                time_us: cause.at,
                headline: headline(protocol, cause),
                icon: icon(&cause.action),
                look: cause.look,
                is_manual: is_manual(cause),
                direct: explained.direct,
                because: explained.because,
            }
        };
        let rows: Vec<CauseView> = self.causes.explain(history, past, ROWS).into_iter().rev().map(row).collect();
        let stride = past.events.len().div_ceil(MARKS).max(1);
        let shown = past.events.iter().enumerate();
        let shown = shown.filter(|(at, index)| at % stride == 0 || is_manual(event(**index))).map(|(_, index)| *index);
        let marks = shown.chain([past.effect]).map(|index| mark_view(index, event(index))).collect();
        let words = match &property {
            _ if past.events.is_empty() => Text::new("why-nothing"),
            None => main_cause(protocol, effect, &rows)
                .unwrap_or_else(|| Text::new("why-event").with("n", past.events.len())),
            Some(property) => Text::new("why-property").with("property", property.clone()).with("n", past.events.len()),
        };
        let words = words.with("event", past.effect);
        let [before, after] = [past.effect - 1, past.effect].map(|event| history.run_at(event));
        let votes = events::count(effect, &after.world().tallies(), before.world());
        let words = match votes.filter(|_| property.is_none()) {
            Some(count) => text!("why-count", trigger = words, count),
            None => words,
        };
        CausalPastView {
            question: self.count,
            event: past.effect,
            time_us: effect.at,
            headline: headline(protocol, effect),
            words,
            hidden: count(past.events.len() - rows.len()),
            rows,
            older: past.older,
            marks,
        }
    }
}

/// A sentence about the message or the timer that triggered an event. `None` for other events.
fn main_cause(protocol: &ProtocolInfo, effect: &Event, rows: &[CauseView]) -> Option<Text> {
    let (cause, sentence) = match &effect.action {
        LabeledAction::Deliver(name) => {
            let message = protocol.kind_name(name.kind);
            ("cause-sent", text!("why-message", from = name.from, message))
        }
        LabeledAction::Fire { node, .. } if !is_manual(effect) => ("cause-armed", text!("why-timer", node)),
        _ => return None,
    };
    let row = rows.iter().rfind(|row| row.direct && row.because.iter().any(|because| because.id == cause))?;
    Some(sentence.with("us", effect.at - row.time_us))
}

fn without_view(protocol: &ProtocolInfo, without: Counterfactual, question: u32) -> CounterfactualView {
    let moment = |moment: quorum_sim::Moment| MomentView { time_us: moment.at, label: moment.label };
    let side = |side: quorum_sim::Side| SideView { messages: side.messages, lost: side.lost, answered: side.answered };
    let same = without.same();
    let difference = |first: quorum_sim::Difference| DifferenceView {
        with: first.with.map(moment),
        without: first.without.map(moment),
    };
    let words = match (same, without.first.is_some()) {
        (true, false) => Text::new("without-same-way"),
        (true, true) => Text::new("without-same-end"),
        (false, _) => Text::new("without-other-end"),
    };
    let property = |(id, with, without): (&'static str, bool, bool)| PropertyDifference {
        title: property_title(protocol, id),
        with,
        without,
    };
    let hidden = without.passed_over.len().saturating_sub(PASSED_OVER);
    CounterfactualView {
        question,
        event: without.event,
        words: words.with("label", without.label.as_str()),
        label: without.label,
        branch: u32::try_from(without.branch).unwrap_or(u32::MAX),
        letter: letter(without.branch),
        until_us: without.until,
        cut_short: without.cut_short,
        same,
        first: without.first.map(difference),
        with: side(without.with),
        without: side(without.without),
        nodes: without.nodes,
        properties: without.properties.into_iter().map(property).collect(),
        passed_over: without.passed_over.into_iter().take(PASSED_OVER).map(|(_, label)| label).collect(),
        passed_over_hidden: count(hidden),
    }
}

/// The name of the property with this ID.
pub(crate) fn property_title(protocol: &ProtocolInfo, property: &str) -> Text {
    Text::new(format!("{}-{property}", protocol.id))
}

fn count(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}
