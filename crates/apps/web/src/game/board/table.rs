//! The people and the servers. The servers are columns, and their rows line up.

use quorum_game::{
    frame::{Frame, Place},
    table::{Cell, CellState, Column, Person, Remark, Row, Token},
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};
use yew::{Html, classes, html};

use super::{exhibits::exhibit, letters::inbox, moves::Moves, ring::owner_class};
use crate::{
    board::{
        Fault, Seat,
        art::{self, Expression},
    },
    widgets::{draw_icon, draw_picture},
};

/// How many servers get a bubble at once. They are the last ones that have said different things.
const SPEAKERS_MAX: usize = 2;

fn remarks_of(frame: &Frame, node: NodeId) -> impl Iterator<Item = &Remark> + Clone {
    frame.remarks.iter().filter(move |remark| remark.node == node)
}

/// What a node has just said. Each remark gets a line, because other things can have happened in between.
fn said(frame: &Frame, node: NodeId) -> Option<String> {
    let words = remarks_of(frame, node).map(|remark| say(&remark.words)).collect::<Vec<_>>().join("\n");
    (!words.is_empty()).then_some(words)
}

/// The key starts a bubble's animation again when its server says something else.
fn bubble(frame: &Frame, node: NodeId, style: String) -> Option<Html> {
    let words = said(frame, node)?;
    let class = classes!("bubble", remarks_of(frame, node).any(|remark| remark.is_refusal).then_some("refusal"));
    let (key, speaker) = (format!("{node} {words}"), node.to_string());
    Some(
        html! { <p {key} {class} {style} data-speaker={speaker} aria-hidden="true"><span>{ with_breaks(&words) }</span></p> },
    )
}

/// Lets a line break between Chinese and a Latin word, so that a narrow bubble doesn't have to break inside a name.
fn with_breaks(words: &str) -> String {
    let is_chinese = |letter: char| ('\u{4E00}'..='\u{9FFF}').contains(&letter);
    let mut text = String::new();
    for letter in words.chars() {
        let meets = |(a, b): (char, char)| is_chinese(a) && b.is_ascii_alphabetic();
        if text.chars().next_back().is_some_and(|last| meets((last, letter)) || meets((letter, last))) {
            text.push('\u{200B}');
        }
        text.push(letter);
    }
    text
}

/// A node's fault, and the word for it.
fn fault(frame: &Frame, node: NodeId) -> Option<(Fault, String)> {
    let down = frame.down.contains(&node).then(|| (Fault::Down, t!("board-crashed")));
    down.or_else(|| frame.frozen.contains(&node).then(|| (Fault::Frozen, t!("board-frozen"))))
}

pub fn person(person: &Person, moves: &Moves<'_>, is_formal: bool) -> Html {
    let (Person { node, status, mood, heard, prize, exhibits }, frame) = (person, moves.frame);
    let answer = |(from, token): &(NodeId, _)| html! { <li><small>{ name(from) }</small>{ art::token(token) }</li> };
    let (fault, word) = fault(frame, *node).unzip();
    // A person speaks inside their card, where no letter can be covered.
    let line = match said(frame, *node) {
        Some(words) => {
            html! { <span key={words.clone()} class="says" data-speaker={node.to_string()}>{ words }</span> }
        }
        // A frozen person still believes the same.
        None if fault == Some(Fault::Frozen) => html! { <span>{ word }{ " · " }{ say(status) }</span> },
        None => html! { <span>{ word.unwrap_or_else(|| say(status)) }</span> },
    };
    let seat = Seat {
        mood: *mood,
        fault,
        line,
        badge: html! { <span class="prize">{ for prize.iter().map(art::token) }</span> },
        verbs: moves.node_buttons(*node),
        body: html! {
            <>
                <ul class="heard">{ for heard.iter().map(answer) }</ul>
                if !exhibits.is_empty() { <div class="exhibits">{ for exhibits.iter().map(exhibit) }</div> }
            </>
        },
        ..Seat::new(*node)
    };
    html! { <div class="corner" key={node.to_string()}><>{ seat.draw() }</>{ inbox(*node, moves, is_formal) }</div> }
}

pub fn servers(moves: &Moves<'_>, is_formal: bool) -> Html {
    let (frame, table) = (moves.frame, &moves.frame.table);
    let has_verbs = !moves.suspects.is_empty()
        || table.columns.iter().any(|column| moves.at(&Place::Node(column.node)).next().is_some());
    let has_verbs = has_verbs && !moves.is_twin;
    html! {
        <>
            <div class="sky">
                { for table.columns.iter().map(|column| inbox(column.node, moves, is_formal)) }
                { links(moves) }
            </div>
            <div class="servers" data-has-verbs={has_verbs.then_some("")}>
                <div class="row-heads" aria-hidden="true">{ for table.rows.iter().map(row_head) }</div>
                <>{ for table.columns.iter().map(|column| server(column, moves)) }</>
            </div>
            <div class="speech">{ speech(frame) }</div>
        </>
    }
}

/// The links that can be cut, or are.
fn links(moves: &Moves<'_>) -> Html {
    let columns = &moves.frame.table.columns;
    let pairs = (0..columns.len()).flat_map(|a| (a + 1..columns.len()).map(move |b| (a, b)));
    let link = |(a, b): (usize, usize)| {
        let (from, to) = (columns[a].node, columns[b].node);
        let (place, is_cut) = (Place::Link(from, to), moves.frame.cuts.contains(&(from, to)));
        let thing = t!("board-link", from = from, to = to);
        (is_cut || moves.at(&place).next().is_some()).then(|| html! {
            <div class={classes!("wire", is_cut.then_some("cut"))} style={format!("--first:{a};--span:{}", b - a)}>
                if is_cut { <span class="gap" role="img" aria-label={t!("board-did-cut", from = from, to = to)}>{ draw_icon("cut") }</span> }
                <>if !moves.is_twin { { moves.buttons(&place, &thing) } }</>
            </div>
        })
    };
    html! { <>{ for pairs.filter_map(link) }</> }
}

fn row_head(row: &Row) -> Html {
    html! {
        <div class={classes!("row-head", art::era_class(row.title.era))}>
            <>{ for row.title.thing.as_deref().map(art::thing) }</>
            <>{ for row.title.words.as_ref().map(|words| html! { <small>{ say(words) }</small> }) }</>
            <>{ for row.number.map(|number| html! { <span class="era">{ number }</span> }) }</>
            <>{ for row.verdict.as_ref().map(|words| html! { <b class="verdict">{ say(words) }</b> }) }</>
        </div>
    }
}

fn server(column: &Column, moves: &Moves<'_>) -> Html {
    let (Column { node, is_leader, badge, status, exhibits, cells }, frame) = (column, moves.frame);
    let node = *node;
    let expression = match remarks_of(frame, node).last() {
        _ if frame.table.alarm.is_some() => Expression::Shocked,
        Some(_) if remarks_of(frame, node).any(|remark| remark.is_refusal) => Expression::Refusing,
        Some(_) => Expression::Pleased,
        None if moves.blocker == Some(node) => Expression::Pleased,
        None => Expression::Calm,
    };
    let (fault, word) = fault(frame, node).unzip();
    let class = classes!(
        frame.table.ring.as_ref().and_then(|ring| owner_class(ring, node)),
        (moves.blocker == Some(node)).then_some("blocker"),
        (expression == Expression::Refusing && fault != Some(Fault::Down)).then_some("refusing"),
    );
    let details = frame.details.iter().filter(|(own, _)| moves.has_details && *own == node);
    let clock = frame.clocks.iter().find(|(own, _)| *own == node).map(|(_, ticks)| {
        let offset = format!("{ticks:+}").replace('-', "−");
        html! { <span class="clock-offset">{ draw_picture("clock") }{ t!("board-clock-offset", offset = offset.as_str()) }</span> }
    });
    let seat = Seat {
        is_person: false,
        expression,
        is_leader: *is_leader,
        fault,
        class,
        line: html! { <span>{ for word.or(status.as_ref().map(say)) }</span> },
        badge: html! { <><span class="badge">{ for badge.iter().map(art::token) }</span>{ for clock }</> },
        verbs: moves.node_buttons(node),
        body: html! {
            <>
                <div class="exhibits">
                    <>{ for exhibits.iter().map(exhibit) }</>
                    <>{ for details.map(|(_, words)| html! { <code>{ say(words) }</code> }) }</>
                </div>
                <>{ for cells.iter().zip(&frame.table.rows).map(|(content, row)| cell(content, row)) }</>
            </>
        },
        ..Seat::new(node)
    };
    seat.draw()
}

fn cell(Cell { state, token, was, is_final }: &Cell, row: &Row) -> Html {
    let title = row.title.words.as_ref().map(say).or(row.title.thing.as_ref().map(name)).unwrap_or_default();
    let mut spoken = vec![title];
    spoken.extend(row.number.map(|number| number.to_string()));
    spoken.extend(is_final.then(|| t!("board-cell-final")));
    spoken.extend((*state == CellState::Empty).then(|| t!("board-cell-empty")));
    let class =
        classes!("cell", is_final.then_some("final"), art::era_class(token.as_ref().and_then(|token| token.era)));
    // With a new key, new content pops up.
    let content = |it: &Token| html! { <span key={format!("{:?} {:?}", it.thing, it.era)} class="content">{ art::token(it) }</span> };
    html! {
        <div {class} data-state={format!("{state:?}")}>
            <span class="sr">{ spoken.join(" ") }</span>
            <>{ for was.iter().map(|old| html! { <span class="was"><span class="sr">{ t!("board-was") }</span>{ art::token(old) }</span> }) }</>
            <>{ for token.iter().map(content) }</>
            <>if *state == CellState::Faded { <small>{ t!("board-cell-faded") }</small> }</>
            <>if *state == CellState::Unsaved { <small>{ t!("board-cell-unsaved") }</small> }</>
            <>if *state == CellState::Shut { <span class="content">{ draw_picture("lock") }</span><small>{ t!("board-shut") }</small> }</>
        </div>
    }
}

/// The servers' bubbles. Each has the room up to the next speaker, and its tail points at its own column.
fn speech(frame: &Frame) -> Html {
    let columns = &frame.table.columns;
    let mut speakers = Vec::new();
    for column in frame.remarks.iter().rev().filter_map(|remark| columns.iter().position(|it| it.node == remark.node)) {
        let says_the_same = |other: &usize| said(frame, columns[*other].node) == said(frame, columns[column].node);
        if !speakers.iter().any(says_the_same) && speakers.len() < SPEAKERS_MAX {
            speakers.push(column);
        }
    }
    quorum_kernel::CompactSort::compact_sort_by_key(&mut speakers[..], |column| *column);
    // These are counted in half columns.
    let border = |after: usize| match (after.checked_sub(1), speakers.get(after)) {
        (None, _) => 0,
        (Some(before), Some(next)) => speakers[before] + next + 1,
        (Some(_), None) => 2 * columns.len(),
    };
    let place = |(nth, column): (usize, &usize)| {
        let (first, end) = (border(nth), border(nth + 1));
        let style =
            format!("grid-column:{}/{};--tail:{};--room:{}", first + 1, end + 1, 2 * column + 1 - first, end - first);
        bubble(frame, columns[*column].node, style)
    };
    html! { <>{ for speakers.iter().enumerate().filter_map(place) }</> }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_line_can_break_around_a_name_but_not_inside_it() {
        assert_eq!(super::with_breaks("我保存了Bob写的 1。").replace('\u{200B}', "|"), "我保存了|Bob|写的 1。");
    }
}
