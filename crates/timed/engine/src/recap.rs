//! Picks the few events that explain how an attempt at a puzzle has ended.

use litemap::LiteMap;
use quorum_kernel::{CompactSort, Text};
use quorum_lesson_runner::{MadeMove, PuzzleState};
use quorum_sim::{Causes, History, LabeledAction};

use crate::{
    RecapEvent,
    events::{headline, short_sentence},
    manual_action::is_manual,
};

const EVENTS_MIN: usize = 3;
const EVENTS_MAX: usize = 5;
/// More moves would leave no room for their results.
const MOVES_MAX: usize = 3;
/// How far before the cursor a recap can begin, apart from the moves.
const REACH: u32 = 20_000;
/// If something happens more often than this, an earlier case of it explains nothing.
const RARE_MAX: usize = 8;
/// Something that has happened this often before the first move isn't a result of the moves.
const EVERYDAY: usize = 50;

/// An event about which the protocol has something to say.
struct Notable {
    event: u32,
    /// The rarest of its sentences.
    sentence: Text,
    /// How often that sentence has occurred, with any names and numbers.
    count: usize,
}

impl Notable {
    fn is_like(&self, other: &Self) -> bool {
        self.sentence.id == other.sentence.id
    }
}

/// The recap of the attempt that began after the event `start`, and ends at the cursor. If the protocol has no words for
/// the deciding event, it gets those of the `violation`.
///
/// In this order, it takes the deciding event, the moves, the damage after the win, and the last earlier event like the
/// deciding one. Most violations have such a counterpart (the other leader, the first charge), and it's rarely a cause.
/// The remaining places go to the deciding event's causes, rare kinds first.
pub(crate) fn recap(
    history: &History,
    puzzle: &PuzzleState<'_>,
    start: u32,
    violation: Option<Text>,
) -> Vec<RecapEvent> {
    let mut notable = notable_events(history);
    let won_at = puzzle.won_at().filter(|event| *event > 0);
    if let Some((event, sentence)) = won_at.zip(violation)
        && let Err(place) = notable.binary_search_by_key(&event, |one| one.event)
    {
        notable.insert(place, Notable { event, sentence, count: 1 });
    }
    let (before, after) = notable.split_at(notable.partition_point(|one| won_at.is_none_or(|won| one.event <= won)));
    let deciding = before.last().filter(|last| last.event > start && won_at.is_none_or(|won| won == last.event));

    let mut moves = puzzle.made_moves();
    moves.drain(..moves.len().saturating_sub(MOVES_MAX));
    let mut events: Vec<u32> = deciding.map(|one| one.event).or(won_at).into_iter().collect();
    events.extend(moves.iter().map(|one| one.last));
    let is_new = |one: &&Notable| before.iter().all(|other| other.event <= start || !other.is_like(one));
    events.extend(after.iter().filter(is_new).min_by_key(|one| one.count).map(|one| one.event));
    let rare = deciding.filter(|deciding| deciding.count <= RARE_MAX);
    let counterpart = rare.and_then(|rare| before.iter().rev().skip(1).find(|other| other.is_like(rare)));
    events.extend(counterpart.map(|one| one.event));

    // If the attempt has failed, there's no single event whose causes would say why.
    let past = won_at.map(|won| Causes::default().past(history, won).events);
    // Nor does a winning move have any causes.
    let ends_with_move = moves.last().is_some_and(|last| Some(last.last) == won_at);
    let is_cause =
        |one: &&Notable| ends_with_move || past.as_ref().is_none_or(|past| past.binary_search(&one.event).is_ok());
    let since = moves.first().map_or(start, |first| first.first);
    let mut causes: Vec<&Notable> = Vec::new();
    let (setup, attempt) = before.split_at(before.partition_point(|one| one.event <= since));
    for one in attempt.iter().filter(is_cause) {
        if deciding.into_iter().chain(causes.iter().copied()).all(|other| !other.is_like(one)) {
            causes.push(one);
        }
    }
    causes.retain(|one| setup.iter().filter(|other| other.is_like(one)).count() < EVERYDAY);
    causes.compact_sort_by_key(|one| one.count);
    events.extend(causes.iter().map(|one| one.event));

    let mut chosen = Vec::new();
    add_new(&mut chosen, events, EVENTS_MAX);
    add_new(&mut chosen, before.iter().rev().filter(is_cause).map(|one| one.event), EVENTS_MIN);
    add_new(&mut chosen, past.iter().flatten().rev().copied().chain((1..=won_at.unwrap_or(0)).rev()), EVENTS_MIN);
    chosen.compact_sort();
    chosen.into_iter().filter_map(|event| describe(history, event, &notable, &moves)).collect()
}

fn add_new(chosen: &mut Vec<u32>, events: impl IntoIterator<Item = u32>, most: usize) {
    for event in events {
        if chosen.len() < most && !chosen.contains(&event) {
            chosen.push(event);
        }
    }
}

fn notable_events(history: &History) -> Vec<Notable> {
    let (protocol, mut said) = (history.protocol(), Vec::new());
    for index in history.index().saturating_sub(REACH) + 1..=history.index() {
        let notes = history.event(history.branch(), index).filter(|event| !is_manual(event)).map(|event| &event.notes);
        let notes = notes.into_iter().flatten().filter(|(_, note)| !(protocol.is_routine)(note));
        said.extend(notes.map(|(node, note)| (index, (protocol.describe_note)(note).with("node", *node))));
    }
    let mut counts = LiteMap::<&str, usize>::new_vec();
    said.iter().for_each(|(_, sentence)| *counts.entry(&sentence.id).or_default() += 1);
    let rarest = |of_event: &[(u32, Text)]| {
        let (event, sentence) = of_event.iter().min_by_key(|(_, sentence)| counts[&sentence.id.as_str()])?;
        Some(Notable { event: *event, sentence: sentence.clone(), count: counts[&sentence.id.as_str()] })
    };
    said.chunk_by(|one, other| one.0 == other.0).filter_map(rarest).collect()
}

fn describe(history: &History, event: u32, notable: &[Notable], moves: &[MadeMove<'_>]) -> Option<RecapEvent> {
    let happened = history.event(history.branch(), event)?;
    // A fault or a repair is clearer as an action than by what its node has done next.
    let is_ordinary = matches!(
        happened.action,
        LabeledAction::Invoke { .. } | LabeledAction::Fire { .. } | LabeledAction::Deliver(_)
    );
    let own_move = moves.iter().find(|one| one.last == event);
    let headline = match (own_move.and_then(|one| one.button), notable.iter().find(|one| one.event == event)) {
        // The page replaces the button's ID by its name.
        (Some(button), _) => vec![Text::new("picture-value").with("value", button)],
        (None, Some(one)) if own_move.is_none() => vec![one.sentence.clone()],
        _ if is_ordinary => headline(history.protocol(), happened),
        _ => vec![short_sentence(history.protocol(), happened)],
    };
    Some(RecapEvent { event, headline, is_move: own_move.is_some() })
}
