//! Draws a win as a table, with a column for each server and a row for each moment. A row has all values, but a
//! term or an exhibit only where it changes.

use quorum_diagrams::{Holdings, Moment, SequenceRow};
use quorum_game::{
    frame::Verb,
    table::{Mood, Remark, Table},
    trace::Trace,
};
use quorum_kernel::{Arg, NodeId, Text};
use quorum_text::{name, say};
use yew::{Html, classes, html};

use super::diagram::{damage, each_world, event_words, holdings, letter_name, portrait};

pub fn attack(traces: &[Trace], goal: &Html, rule: &str) -> Html {
    each_world(traces, &|trace| draw(trace.table_after(trace.start), &Moment::of_attack(trace, Some(rule)), goal))
}

fn draw(opening: &Table, moments: &[Moment<'_>], goal: &Html) -> Html {
    let end = moments.last().map_or(opening, |moment| moment.after);
    let settled = &Holdings::settled_rows(opening, end);
    let over_time = |node: NodeId| Vec::from_iter(moments.iter().map(|it| Holdings::of(it.after, node, settled)));
    let changes = |node: &NodeId| over_time(*node).iter().any(|it| *it != Holdings::of(opening, *node, settled));
    let people = end.people.iter().map(|person| person.node).filter(changes);
    let lanes = Vec::from_iter(end.columns.iter().map(|column| column.node).chain(people));
    let colspan = lanes.len().max(1).to_string();
    let first =
        Vec::from_iter(lanes.iter().map(|it| Holdings::of(opening, *it, settled).without_same(&over_time(*it))));
    let moment = |(number, moment): (u32, &Moment<'_>)| {
        let says = |(speakers, remark): (Vec<NodeId>, &Remark)| {
            let words = t!("board-says", node = Arg::from_iter(speakers), words = remark.words.clone());
            html! { <>{ " " }<q class={classes!(remark.is_refusal.then_some("refusal"))}>{ words }</q></> }
        };
        let both = |node: NodeId| [moment.before, moment.after].map(|table| Holdings::of(table, node, settled));
        let is_changed = |node: &NodeId| both(*node)[0] != both(*node)[1];
        let cell = |node: &NodeId| {
            let class =
                classes!(is_changed(node).then_some("changed"), moment.stopped.contains(node).then_some("stopped"));
            let [before, after] = both(*node);
            let badge = after.badge.filter(|_| before.badge != after.badge);
            html! { <td {class}>{ holdings(&Holdings { badge, ..after.without_same(&[before]) }) }</td> }
        };
        html! {
            <tbody>
                <tr><td class="told" colspan={colspan.clone()}>
                    <i>{ number }</i><>{ for moment.events.chunk_by(SequenceRow::is_sibling_of).map(events) }</>
                    <>{ for moment.captions().into_iter().map(says) }</>
                </td></tr>
                if lanes.iter().any(is_changed) { <tr>{ for lanes.iter().map(cell) }</tr> }
                if moment.is_fatal { <tr><td colspan={colspan.clone()}>{ damage(end, goal) }</td></tr> }
            </tbody>
        }
    };
    let head = |node: &NodeId| html! { <th scope="col">{ portrait(*node, Mood::Calm) }{ name(node) }</th> };
    html! {
        <table class="storyboard">
            if !lanes.is_empty() { <thead><tr>{ for lanes.iter().map(head) }</tr></thead> }
            if first.iter().any(|it| *it != Holdings::default()) {
                <tbody><tr>{ for first.iter().map(|it| html! { <td>{ holdings(it) }</td> }) }</tr></tbody>
            }
            <>{ for (1..).zip(moments).map(moment) }</>
        </table>
    }
}

/// One event, or the letters of one broadcast.
fn events(rows: &[SequenceRow]) -> Html {
    let (row, receivers) = (&rows[0], rows.iter().filter_map(|row| row.letter.as_ref()));
    let words = match &row.letter {
        Some(letter) => {
            let to: Arg = receivers.map(|letter| Arg::from(letter.to)).collect();
            let words = Text::new(match row.verb {
                Verb::Drop => "revision-told-drop",
                Verb::Interrupt => "revision-told-interrupt",
                _ => "revision-told-deliver",
            });
            say(&words.with("name", letter_name(row, letter).as_str()).with("from", letter.from).with("to", to))
        }
        None => event_words(row),
    };
    html! { <b data-verb={row.verb.word()}>{ " " }{ words }</b> }
}

pub fn legend() -> Html {
    html! {
        <p class="legend">
            <span class="changed">{ t!("revision-changed") }</span><span class="held final">{ t!("board-cell-final") }</span>
            <span class="stopped">{ t!("revision-stopped") }</span>
        </p>
    }
}
