//! The same information as in the picture of the ring, as tables.

use quorum_kernel::{
    NodeId,
    inspect::{Ring, RingArc, RingKey},
};
use quorum_text::say;
use yew::{Html, html};

use super::places::{arc_len, color, hex, share};
use crate::widgets::tone_class;

/// The largest number of rows in a table. The picture shows everything.
const ROWS_MAX: usize = 200;

/// One row per node: its color, its share of the ring, its number of points, and how many keys it stores.
pub fn owners(ring: &Ring, nodes: &[NodeId]) -> Html {
    let columns = [t!("board-node"), t!("ring-owns"), t!("ring-points"), t!("ring-answers"), t!("ring-copies")];
    let rows = nodes.iter().map(|node| owner(ring, *node)).collect();
    table("board ring-owners", "owners", say(&ring.title), &columns, rows)
}

fn table(class: &'static str, name: &'static str, title: String, columns: &[String], rows: Html) -> Html {
    html! {
        <table {class} data-ring={name}>
            <caption class="sr">{ title }</caption>
            <thead><tr>{ for columns.iter().map(|words| html! { <th scope="col">{ words }</th> }) }</tr></thead>
            <tbody>{ rows }</tbody>
        </table>
    }
}

/// A table of the first of `count` rows, which can be collapsed. Without rows, there's none.
fn long_table(name: &'static str, title: String, columns: &[String], rows: Html, count: usize, open: bool) -> Html {
    html! {
        if count > 0 {
            <details {open}>
                <summary>{ &title }</summary>
                { table("board", name, title, columns, rows) }
                if count > ROWS_MAX { <p>{ t!("ring-more", n = count - ROWS_MAX) }</p> }
            </details>
        }
    }
}

fn owner(ring: &Ring, node: NodeId) -> Html {
    let owned: u64 = ring.arcs.iter().filter(|arc| arc.owner == node).map(arc_len).sum();
    let points = ring.points.iter().filter(|point| point.node == node).count();
    let answers = ring.keys.iter().filter(|key| key.holders.first() == Some(&node)).count();
    let copies = ring.keys.iter().filter(|key| key.holders.iter().skip(1).any(|holder| *holder == node)).count();
    html! {
        <tr key={node.to_string()}>
            <th scope="row"><i class={color(node)} />{ node.to_string() }</th>
            <td>{ share(owned) }</td>
            <td>{ points }</td>
            <td>{ answers }</td>
            <td>{ copies }</td>
        </tr>
    }
}

/// One row per key.
pub fn keys(ring: &Ring) -> Html {
    let columns = [t!("ring-key"), t!("ring-place"), t!("ring-holders"), t!("ring-note")];
    let (rows, count) = (ring.keys.iter().take(ROWS_MAX).map(key).collect(), ring.keys.len());
    long_table("keys", t!("ring-keys", n = count), &columns, rows, count, true)
}

fn key(key: &RingKey) -> Html {
    let holders: Vec<String> = key.holders.iter().map(ToString::to_string).collect();
    html! {
        <tr key={key.key.clone()} class={key.tone.map(tone_class)}>
            <th scope="row">{ &key.key }</th>
            <td>{ hex(key.at) }</td>
            <td>{ holders.join(" ") }</td>
            <td>{ for key.note.as_ref().map(say) }</td>
        </tr>
    }
}

/// One row per range.
pub fn arcs(ring: &Ring) -> Html {
    let columns = [t!("ring-from"), t!("ring-to"), t!("ring-owner"), t!("ring-moving-to")];
    let (rows, count) = (ring.arcs.iter().take(ROWS_MAX).map(arc).collect(), ring.arcs.len());
    long_table("arcs", t!("ring-arcs", n = count), &columns, rows, count, false)
}

fn arc(arc: &RingArc) -> Html {
    html! {
        <tr key={arc.to.to_string()}>
            <td>{ hex(arc.from) }</td>
            <th scope="row">{ hex(arc.to) }</th>
            <td>{ arc.owner.to_string() }</td>
            <td>{ for arc.moving_to.map(|to| to.to_string()) }</td>
        </tr>
    }
}
