//! A ring of keys in their owners' colors. When it's drawn large, the servers are around it.

use js_sys::Math;
use quorum_game::{
    frame::Place,
    table::{Ring, RingServer},
};
use quorum_kernel::{CompactSort, NodeId};
use quorum_text::name;
use yew::{Html, classes, html};

use super::moves::Moves;
use crate::board::art;

/// The places on a ring.
const TURN: i32 = 1 << 16;
/// The keys lie between these two distances from the center.
const BAND: (i32, i32) = (660, 970);
/// How far apart two servers' labels have to be.
const LABEL_ROOM: i32 = TURN / 9;
/// An arrow inside the ring, in the direction in which a key looks for its server.
const CLOCKWISE: &str = "M-200-535A571 571 0 0 1 200-535m-45-62 45 62-75 18";
/// How many colors the style sheet has for owners.
const COLORS: usize = 8;

/// The class that gives a server its keys' color.
pub fn owner_class(ring: &Ring, node: NodeId) -> Option<String> {
    ring.servers.iter().position(|server| server.node == node).map(|index| format!("owner-{}", index % COLORS + 1))
}

pub fn small(ring: &Ring) -> Html {
    let mark = |(place, thing): &(u16, String)| html! { <span class="key-mark" style={angle((*place).into())}>{ art::thing(thing) }</span> };
    html! { <div class="key-ring small">{ keys(ring, &[]) }<>{ for ring.marks.iter().map(mark) }</></div> }
}

pub fn large(ring: &Ring, moves: &Moves<'_>) -> Html {
    let places = label_places(ring);
    let fullest = ring.servers.iter().map(load).max().unwrap_or(0);
    let label = |(server, place): (&RingServer, &i32)| {
        let (node, spot) = (server.node, Place::Node(server.node));
        let amount = if server.is_member { load(server).to_string() } else { t!("board-ring-spare") };
        let (thing, offer) = (format!("{} ({amount})", name(&node)), moves.at(&spot).next());
        let content = html! {
            <>
                <b>{ name(&node) }</b><span class="load">{ amount }</span>
                <>{ for offer.map(|offer| html! { <small>{ quorum_text::say(&offer.words) }</small> }) }</>
            </>
        };
        let class = classes!(
            "ring-label",
            owner_class(ring, node),
            server.is_member.then_some("member"),
            (server.is_member && load(server) == fullest).then_some("fullest")
        );
        html! {
            <div key={node.to_string()} {class} style={angle(*place)}>
                { offer.map_or_else(|| html! { <div>{ content.clone() }</div> }, |offer| moves.button(offer, &thing, Some(content.clone()))) }
            </div>
        }
    };
    let figure = |number: usize, words: String| html! { <p><b key={number}>{ number }</b>{ words }</p> };
    html! {
        <div class="key-ring large">
            { keys(ring, &places) }
            <div class="ring-counts" role="status">
                { figure(fullest, t!("board-ring-fullest")) }
                { figure(ring.moved as usize, t!("board-ring-moved")) }
                if ring.needless > 0 { <small>{ t!("board-ring-needless", count = ring.needless) }</small> }
            </div>
            <>{ for ring.servers.iter().zip(&places).map(label) }</>
        </div>
    }
}

fn load(server: &RingServer) -> usize {
    server.kept.len() + server.gained.len()
}

fn angle(place: i32) -> String {
    format!("--angle:{}deg", place * 360 / TURN)
}

fn point(place: i32, distance: i32) -> String {
    let angle = f64::from(place) * core::f64::consts::TAU / f64::from(TURN);
    format!("{} {}", (Math::sin(angle) * f64::from(distance)) as i32, (Math::cos(angle) * f64::from(-distance)) as i32)
}

/// The keys and the points. A server with one point gets a line from there to its label's place.
fn keys(ring: &Ring, labels: &[i32]) -> Html {
    // Keys are scattered across the band, so that they don't cover each other.
    let dot = |place: &u16| {
        let scatter = (u32::from(*place).wrapping_mul(0x9E37_79B9) >> 16) as i32;
        format!("M{}h0", point((*place).into(), BAND.0 + scatter * (BAND.1 - BAND.0) / TURN))
    };
    let part = |(index, server): (usize, &RingServer)| {
        let points: String = match (&server.points[..], labels.get(index)) {
            ([only], Some(label)) => {
                let place = (*only).into();
                format!("M{}L{}L{}", point(place, BAND.0 - 40), point(place, BAND.1 + 70), point(*label, 1_250))
            }
            _ if !server.is_member => String::new(),
            (all, _) => {
                all.iter().map(|it| format!("M{}L{}", point((*it).into(), 1_000), point((*it).into(), 1_050))).collect()
            }
        };
        let gained: String = server.gained.iter().map(dot).collect();
        html! {
            <g class={classes!(owner_class(ring, server.node), server.is_member.then_some("member"))}>
                <path class="kept" d={server.kept.iter().map(dot).collect::<String>()} />
                <path key={gained.clone()} class="gained" d={gained} />
                <path class="points" d={points} />
            </g>
        }
    };
    let has_points = ring.servers.iter().any(|server| !server.points.is_empty());
    html! {
        <svg viewBox="-1050 -1050 2100 2100" role="img" aria-label={t!("board-ring")}>
            <>{ for ring.servers.iter().enumerate().map(part) }</>
            <>if has_points { <path class="points clockwise" d={CLOCKWISE} /> }</>
        </svg>
    }
}

/// Where each server's label is: as close to its point as the others allow, or evenly spaced if it hasn't exactly one.
fn label_places(ring: &Ring) -> Vec<i32> {
    let count = ring.servers.len();
    let wish = |(index, server): (usize, &RingServer)| match server.points[..] {
        [only] if ring.servers.iter().all(|other| other.points.len() == 1) => only.into(),
        _ => TURN * (2 * index as i32 + 1) / (2 * count as i32),
    };
    let mut places: Vec<i32> = ring.servers.iter().enumerate().map(wish).collect();
    let mut order: Vec<usize> = (0..count).collect();
    order.compact_sort_by_key(|index| places[*index]);
    for rank in (0..count).cycle().take(count * count * count) {
        let (this, next) = (order[rank], order[(rank + 1) % count]);
        let room = places[next] - places[this] + if rank + 1 == count { TURN } else { 0 };
        let push = (LABEL_ROOM - room).max(0) / 2;
        places[this] -= push;
        places[next] += push;
    }
    places
}
