//! A node's state as a tree, with the latest changes.

use quorum_scene::{Change, Mark, Row};
use yew::{Html, html};

/// A part of a node's state, which can be collapsed. Its title is, for example, “In memory, lost on a crash”.
pub fn state_tree(title: &str, rows: &[Row]) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    html! {
        <details class="tree" open=true>
            <summary class="grp">{ crate::widgets::draw_icon("chevron-down") }{ title }</summary>
            <dl>{ for rows.iter().enumerate().map(|(i, line)| row(i, line, has_children(rows, i))) }</dl>
        </details>
    }
}

/// Whether the next row is nested in this one. Then this row needs no value of its own.
fn has_children(rows: &[Row], index: usize) -> bool {
    rows.get(index + 1).is_some_and(|next| next.depth > rows[index].depth)
}

fn row(index: usize, row: &Row, has_children: bool) -> Html {
    let (class, description) = match row.change {
        Change::None => ("row", None),
        Change::Step => ("row step", Some(t!("changed-step"))),
        Change::Since => ("row since", Some(t!("changed-since"))),
    };
    let style = format!("--depth:{}", row.depth);
    html! {
        <div key={format!("{index}-{}", row.name)} {class} {style} data-field={row.name.clone()}>
            <dt>{ &row.name }</dt>
            <dd>
                if row.value.is_empty() && !row.many && !has_children { { "–" } } else { { value(row) } }
                if let Some(description) = description { <span class="sr">{ description }</span> }
            </dd>
        </div>
    }
}

/// The value with its changes: `{n3, + n4}` for a set, or else the old value crossed out next to the new one.
fn value(row: &Row) -> Html {
    let mut shown = Vec::new();
    for (i, piece) in row.value.iter().enumerate() {
        if row.many && i > 0 {
            shown.push(html! { { ", " } });
        }
        let text = &piece.text;
        shown.push(match piece.mark {
            Mark::Same => html! { { text } },
            Mark::Gone => html! { <del>{ text }</del> },
            Mark::New if row.many => html! { <ins>{ format!("+ {text}") }</ins> },
            Mark::New => html! { <ins>{ text }</ins> },
        });
    }
    html! { <>{ row.many.then_some("{") }{ for shown }{ row.many.then_some("}") }</> }
}
