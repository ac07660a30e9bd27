//! Draws a sequence diagram. It's a grid with two columns per lane, so that a lane's line is between them.

use quorum_diagrams::{Held, Holdings, Sequence, SequenceRow, formal_name};
use quorum_game::{
    frame::{Place, Verb},
    table::{Mood, Table, Token},
    trace::{SentLetter, Trace},
};
use quorum_kernel::{NodeId, Text};
use quorum_lanes::Expression;
use quorum_text::{name, say};
use yew::{Html, classes, html};

use super::exhibits::exhibit;
use crate::{board::art, widgets::draw_picture};

pub fn each_world(traces: &[Trace], draw: &dyn Fn(&Trace) -> Html) -> Html {
    let world = |(number, trace): (u32, &Trace)| {
        html! { <>if traces.len() > 1 { <h4>{ t!("board-world", number = number) }</h4> }{ draw(trace) }</> }
    };
    (1..).zip(traces).map(world).collect()
}

/// The mark of the fatal moment. A win without damage has its `goal` there.
pub fn damage(end: &Table, goal: &Html) -> Html {
    match &end.alarm {
        Some(alarm) => html! { <mark>{ say(alarm) }</mark> },
        None => html! { <mark class="harmless">{ goal.clone() }</mark> },
    }
}

pub fn draw(sequence: &Sequence, goal: &Html) -> Html {
    let Sequence { lanes, rows, is_abridged, before, after, .. } = sequence;
    let settled = &Holdings::settled_rows(before, after);
    let has_waited = rows.iter().any(|row| row.waits_since.is_some());
    let line = |lane: usize| html! { <i class="lifeline" style={format!("grid-column:{}", 2 * lane + 2)} /> };
    html! {
        <figure class="sequence" style={format!("--lanes:{};--rows:{}", lanes.len(), 2 * rows.len().max(1))}>
            <div class="holdings">{ for lanes.iter().map(|node| holder(*node, before, settled, true)) }</div>
            <div class="events" role="list">
                <>{ for (0..lanes.len()).map(line) }</>
                <>{ for (0..rows.len()).map(|index| event(sequence, index, goal)) }</>
            </div>
            <div class="holdings">{ for lanes.iter().map(|node| holder(*node, after, settled, false)) }</div>
            <figcaption>{ for has_waited.then(|| t!("revision-waits")) }{ " " }{ for is_abridged.then(|| t!("revision-abridged")) }</figcaption>
        </figure>
    }
}

/// A node at one end of its lane.
fn holder(node: NodeId, table: &Table, settled: &[u32], is_first: bool) -> Html {
    let mood = table.people.iter().find(|person| person.node == node).map_or(Mood::Calm, |person| person.mood);
    html! {
        <div>if is_first { { portrait(node, mood) } }<b>{ name(&node) }</b>{ holdings(&Holdings::of(table, node, settled)) }</div>
    }
}

pub fn portrait(node: NodeId, mood: Mood) -> Html {
    if node.is_client() { art::person(node, mood) } else { art::server(node, Expression::Calm, false) }
}

pub fn holdings(Holdings { is_leader, badge, exhibits, values }: &Holdings<'_>) -> Html {
    html! {
        <div class="holds">
            <span class="rank">if *is_leader { { draw_picture("crown") } }{ for badge.map(art::token) }</span>
            <>{ for exhibits.iter().copied().map(exhibit) }</>
            <>{ for values.iter().map(held) }</>
        </div>
    }
}

fn held(Held { token, round, is_final }: &Held<'_>) -> Html {
    let Some(token) = token else {
        return html! { <span class="rank">{ t!("revision-refuses", round = round.unwrap_or(0)) }</span> };
    };
    html! { <span class={classes!("held", is_final.then_some("final"))}>{ art::token(&Token { era: round.or(token.era), ..(*token).clone() }) }</span> }
}

/// An event has two rows: its label on its arrow, and below that what its node says.
fn event(sequence: &Sequence, index: usize, goal: &Html) -> Html {
    let (row, columns) = (&sequence.rows[index], 2 * sequence.lanes.len());
    let line_of = |node: NodeId| sequence.lanes.iter().position(|own| *own == node).map_or(0, |lane| 2 * lane + 1);
    let (from, to) = match (&row.letter, &row.place) {
        (Some(letter), _) => (line_of(letter.from), line_of(letter.to)),
        (_, Place::Node(node)) => (line_of(*node), line_of(*node)),
        (_, Place::Link(a, b)) => (line_of(*a), line_of(*b)),
        _ => (0, columns),
    };
    // Text is centered on its place, as far as the diagram's edges allow.
    let at = |row: usize, place: usize| format!("grid-row:{row};--at:{}", (50 * place / columns).clamp(1, 99));
    let (left, right) = (from.min(to) + 1, from.max(to) + 1);
    let arrow = format!("grid-area:{}/{left}/auto/{right}", 2 * index + 1);
    let wait =
        row.waits_since.map(|since| format!("grid-area:{}/{left}/{}/{right}", (2 * since).max(1), 2 * index + 2));
    let class = classes!("arrow", (to < from).then_some("back"), row.waits_since.map(|_| "waits"));
    let is_fatal = sequence.fatal == Some(index);
    let remark = row.remark.as_ref().map(|remark| {
        let is_elsewhere = line_of(remark.node) != to;
        let says = t!("board-says", node = remark.node, words = remark.words.clone());
        html! { <q class={classes!(remark.is_refusal.then_some("refusal"))}>{ if is_elsewhere { says } else { say(&remark.words) } }</q> }
    });
    html! {
        <div role="listitem" class={classes!(is_fatal.then_some("fatal"), row.is_refusal.then_some("refused"))} data-verb={row.verb.word()}>
            if let Some(style) = wait { <i class={classes!("wait", (to < from).then_some("back"))} {style} /> }
            if from != to && row.place != Place::Network { <i {class} style={arrow} /> }
            <p class="label" style={at(2 * index + 1, from + to)}><span>{ label(row) }</span></p>
            <p class="said" style={at(2 * index + 2, if row.letter.is_some() { 2 * to } else { from + to })}><span>
                { for remark }
                if let Some(node) = row.node().filter(|_| row.verb == Verb::Interrupt) { <em>{ t!("board-did-crash", node = node) }</em> }
                if is_fatal { { damage(&sequence.after, goal) } }
            </span></p>
        </div>
    }
}

fn label(row: &SequenceRow) -> Html {
    let Some(letter) = &row.letter else { return html! { <em>{ event_words(row) }</em> } };
    let route = Text::new(if row.verb == Verb::Drop { "board-did-drop" } else { "board-did-deliver" });
    let route = say(&route.with("from", letter.from).with("to", letter.to));
    html! { <>{ letter_name(row, letter) }<span class="sr">{ " " }{ route }</span></> }
}

pub fn letter_name(row: &SequenceRow, letter: &SentLetter) -> String {
    let name = if row.is_refusal { t!("revision-refusal", name = formal_name(letter)) } else { formal_name(letter) };
    name + &times(row)
}

/// The sentence for an event without a letter.
pub fn event_words(row: &SequenceRow) -> String {
    let did = Text::new(format!("board-did-{}", row.verb.word()));
    let words = match (&row.request, &row.place) {
        (Some(request), _) => request.clone(),
        (_, Place::Node(node)) => did.with("node", *node),
        (_, Place::Link(from, to)) => did.with("from", *from).with("to", *to),
        _ => Text::new("revision-seconds").with("count", row.count),
    };
    say(&words) + &times(row)
}

fn times(row: &SequenceRow) -> String {
    if row.count > 1 && row.verb != Verb::Wait { format!(" ×{}", row.count) } else { String::new() }
}
