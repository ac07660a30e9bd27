//! The few moments that explain a win. They're found from the run's causes and rules, so any route gets its own.

use quorum_game::{
    frame::{Place, Verb},
    trace::Trace,
};
use quorum_kernel::{CompactSort, Text};
use quorum_text::{own_name, say};

use crate::{
    events::{Change, Event, Weight},
    subject::first_sentence,
};

/// The most moments that a win has.
pub const MOMENTS_MAX: usize = 4;

/// A step that a win circles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// Its index in the trace.
    pub step: usize,
    /// Its number among the moments, from 1.
    pub number: i32,
    /// What happens there, in one sentence.
    pub caption: String,
    /// Whether it's the mistake, and not one of its conditions or results.
    pub is_mistake: bool,
}

/// Up to `count` moments, in order. The last one does the damage. `rule` is the ID of the rule that has failed.
pub fn moments(trace: &Trace, events: &[Event<'_>], rule: Option<&str>, count: usize) -> Vec<Moment> {
    let Some(fatal) = fatal_step(trace, events) else { return Vec::new() };
    let causes = causes_of(trace, events, fatal);
    let authors = authors_captions(trace, &events[..=fatal]);
    let interest = |step: usize| interest(trace, events, step, rule) + 100 * i32::from(authors[step].is_some());
    let score = |step: &usize| interest(*step) + 2 * i32::from(causes[*step]);
    let mut candidates = Vec::from_iter((0..fatal).filter(|step| interest(*step) > 0));
    candidates[..].compact_sort_by_key(score);
    let mut chosen = vec![fatal];
    for step in candidates.into_iter().rev() {
        // A moment has to tell something new. Only the damage itself can be a repetition, such as a second charge.
        let topic = |step: usize| events[step].remark(rule).map_or(events[step].step.verb.word(), |it| &it.words.id);
        let is_new = authors[step].is_some() || chosen[1..].iter().all(|other| topic(*other) != topic(step));
        if is_new && chosen.len() < count && (chosen.len() < 3 || score(&step) >= 6) {
            chosen.push(step);
        }
    }
    chosen[..].compact_sort_by_key(|step| *step);
    let uses_rule = |step: &&usize| events[**step].remark(rule).is_some_and(|remark| Some(&*remark.rule) == rule);
    let mut mistakes = Vec::from_iter(chosen.iter().filter(uses_rule).copied());
    // Some levels are won against a protocol that has no bug.
    if mistakes.is_empty() && (rule.is_some() || events[fatal..].iter().any(|event| event.after.alarm.is_some())) {
        mistakes.push(chosen.iter().copied().find(|step| overrules(events, *step)).unwrap_or(fatal));
    }
    let is_mistake = |step: usize| mistakes.contains(&step);
    let caption = |step: usize| authors[step].clone().unwrap_or_else(|| caption(&events[step], rule));
    let moment = |(number, &step)| Moment { step, number, caption: caption(step), is_mistake: is_mistake(step) };
    (1..).zip(&chosen).map(moment).collect()
}

/// For each step, the caption that the lesson has for its move. If a move is repeated, only the last one gets it.
fn authors_captions(trace: &Trace, events: &[Event<'_>]) -> Vec<Option<String>> {
    let label = |event: &Event<'_>| {
        let (verb, node) = (event.step.verb.word(), event.node.filter(|_| event.weight > Weight::None)?);
        Some(match event.step.letter.map(|letter| &trace.letters[letter]) {
            Some(letter) => format!("{verb} {}>{node} {}", letter.from, letter.kind),
            None => format!("{verb} {node}"),
        })
    };
    let labels = Vec::from_iter(events.iter().map(label));
    let caption =
        |step: usize| own_name(labels[step].as_ref().filter(|_| !labels[step + 1..].contains(&labels[step]))?);
    (0..labels.len()).map(caption).collect()
}

/// The step that sets off the alarm, or else the last one that matters. If it only brings the news, it's the step that has
/// sent that.
fn fatal_step(trace: &Trace, events: &[Event<'_>]) -> Option<usize> {
    let alarm = events.last()?.after.alarm.as_ref();
    let has_alarm = |event: &Event<'_>| alarm.is_some() && event.after.alarm.as_ref() == alarm;
    let first = events.iter().skip(trace.start).position(has_alarm).map(|at| trace.start + at);
    let last =
        first.or_else(|| events.iter().rposition(|event| event.node.is_some() && event.weight >= Weight::Remark))?;
    let sender = |step: &usize| trace.letters[events[*step].step.letter?].cause.filter(|cause| *cause >= trace.start);
    let is_told = |step: &usize| {
        events[*step].node.is_some() && (!events[*step].step.remarks.is_empty() || is_fault(&events[*step]))
    };
    let told = core::iter::successors(Some(last), sender).take(3).find(is_told);
    told.or_else(|| (0..=last).rfind(|step| events[*step].node.is_some() && events[*step].weight >= Weight::Remark))
}

/// For each step, whether it has happened before the last one in Lamport's sense: at its node, or by way of letters.
fn causes_of(trace: &Trace, events: &[Event<'_>], last: usize) -> Vec<bool> {
    let mut causes = vec![false; events.len()];
    causes[last] = true;
    for index in (0..=last).rev() {
        let step = events[index].step;
        let earlier = events[..index].iter().rposition(|other| other.step.place == step.place);
        let sender = step.letter.and_then(|letter| trace.letters[letter].cause);
        for cause in earlier.into_iter().chain(sender) {
            causes[cause] |= causes[index];
        }
    }
    causes
}

fn is_fault(event: &Event<'_>) -> bool {
    use Verb::{Crash, Cut, Drop, Freeze, Interrupt, SetAhead, SetBack, Wipe};
    event.step.is_move && matches!(event.step.verb, Drop | Interrupt | Crash | Wipe | Freeze | Cut | SetBack | SetAhead)
}

/// How much a step explains. It's 0 if there's nothing to say about it.
fn interest(trace: &Trace, events: &[Event<'_>], index: usize, rule: Option<&str>) -> i32 {
    let event = &events[index];
    let remark = event.remark(rule);
    if event.weight == Weight::None || remark.is_none() && !is_fault(event) && event.weight != Weight::Move {
        return 0;
    }
    let later = || events[index + 1..].iter();
    // A promise to a person is what the damage later breaks.
    let promises = |later: &Event<'_>| {
        let is_answer = later.step.is_answer || matches!(later.change, Some(Change::Prize(_)));
        is_answer && later.step.letter.is_some_and(|letter| trace.letters[letter].cause == Some(index))
    };
    let change = match event.change {
        Some(Change::Cell(_, true) | Change::Decision | Change::Prize(_)) => 4,
        Some(Change::Crown | Change::Other) => 3,
        Some(Change::Cell(_, false)) => 2,
        None => 0,
    };
    let breaks_order = overruling(events, index).is_some() || overrules(events, index);
    let crowns = |later: &Event<'_>| {
        later.change == Some(Change::Crown) && later.letter.is_some_and(|it| it.cause == Some(index))
    };
    let has_reasons = remark.is_some_and(|remark| remark.words.args.len() >= 3);
    let score = 1
        + i32::from(has_reasons)
        + 3 * i32::from(undoing(events, index).is_some())
        + 4 * i32::from(breaks_order)
        + i32::from(event.step.is_move && event.letter.is_some() && remark.is_some())
        + i32::from(remark.is_some())
        + 5 * i32::from(remark.is_some_and(|remark| Some(&*remark.rule) == rule))
        + 5 * i32::from(is_fault(event))
        + change.max(4 * i32::from(later().any(promises))).max(3 * i32::from(later().any(crowns)));
    if index < trace.start { (score - 4).max(1) } else { score }
}

/// The step that makes a node's answer untrue, if that's its next change and somebody else's doing. Many races are about that.
fn undoing(events: &[Event<'_>], index: usize) -> Option<usize> {
    let event = &events[index];
    let is_answer = event.change.is_none() && event.remark(None).is_some_and(|remark| !remark.is_refusal);
    let asker = event.letter.filter(|_| is_answer)?.from;
    let next =
        (index + 1..events.len()).find(|later| events[*later].node == event.node && events[*later].change.is_some())?;
    (events[next].letter?.from != asker).then_some(next)
}

/// The same if that step belongs to an older round than the answer, which should have shut it out.
fn overruling(events: &[Event<'_>], index: usize) -> Option<usize> {
    let era = |step: usize| events[step].letter.and_then(|letter| letter.wording.era);
    undoing(events, index).filter(|later| era(*later).is_some() && era(*later) < era(index))
}

fn overrules(events: &[Event<'_>], index: usize) -> bool {
    (0..index).any(|earlier| overruling(events, earlier) == Some(index))
}

fn caption(event: &Event<'_>, rule: Option<&str>) -> String {
    let did = Text::new(format!("board-did-{}", event.step.verb.word()));
    match (event.remark(rule), event.letter, &event.step.place) {
        (Some(remark), ..) if event.step.verb == Verb::Interrupt => {
            t!("board-says-and-crashes", node = remark.node, words = remark.words.clone())
        }
        (Some(remark), ..) if !is_fault(event) => t!("board-says", node = remark.node, words = remark.words.clone()),
        (_, Some(letter), _) if event.step.verb != Verb::Interrupt => {
            let id = if event.step.verb == Verb::Drop { "board-moment-lost" } else { "board-moment-arrives" };
            say(&Text::new(id).with("words", first_sentence(&say(&letter.wording.words))).with("to", letter.to))
        }
        (_, Some(letter), _) => say(&did.with("from", letter.from).with("to", letter.to)),
        _ if let Some(request) = &event.step.request => say(request),
        (.., Place::Node(node))
            if matches!(event.step.verb, Verb::Deliver | Verb::Drop | Verb::Interrupt | Verb::Request) =>
        {
            t!("board-moment-changes", node = *node)
        }
        (.., Place::Node(node)) => say(&did.with("node", *node)),
        (.., Place::Link(from, to)) => say(&did.with("from", *from).with("to", *to)),
        (.., Place::Letter(_) | Place::Network) => say(&did),
    }
}
