//! The ring as a textbook draws it: servers inside, keys outside, and each key in its server's color.

use quorum_kernel::{
    NodeId,
    inspect::{Arrangement, Ring, RingArc, RingKey, RingPoint},
};
use quorum_scene::Scene;
use quorum_text::{name, own_name};
use yew::{Callback, Classes, Html, classes, html};

use super::places::{Angle, angle, arc_len, color, nodes, point_at, share, span, wedge};
use crate::timed::run::answer_nodes;

/// With more points or keys than this, there's no room for their names. Points can do without them.
const ITEMS_MAX: usize = 24;
/// The longest name of a key that fits next to the ring.
const NAME_CHARS_MAX: usize = 4;
const RADIUS: f64 = 128.0;
/// The distance between the centers of two neighboring labels.
const PITCH: f64 = 25.0;
/// The smallest angle between the labels of a key and a server.
const KEY_MARGIN: Angle = 0.12;

/// Whether the keys have room for their names. Otherwise, they're dots.
pub fn has_names(ring: &Ring) -> bool {
    ring.keys.len() <= ITEMS_MAX && ring.keys.iter().all(|key| key.key.chars().count() <= NAME_CHARS_MAX)
}

/// Screen readers get each key's owner.
pub fn draw(scene: &Scene, ring: &Ring, moved: &[String], on_answer: &Callback<NodeId>) -> Html {
    let is_named = has_names(ring);
    let answers = answer_nodes(scene);
    let arc = |arc: &RingArc| {
        let (from, to) = span(arc);
        let class = classes!("ring-strip", color(arc.moving_to.unwrap_or(arc.owner)), arc.moving_to.map(|_| "next"));
        html! { <path {class} data-moving={arc.moving_to.map(|to| format!("{}>{to}", arc.owner))} d={wedge(from, to, RADIUS - 4.0, RADIUS + 4.0)} /> }
    };
    let (inside, outside) = (RADIUS - 26.0, RADIUS + 24.0);
    let server = |(point, at): (&RingPoint, Angle)| {
        let (node, id, answer) =
            (point.node, point.node.to_string(), answers.contains(&point.node).then_some("answer"));
        let onclick = answer.map(|_| on_answer.reform(move |_| node));
        let initial = own_name(&id).and_then(|own| own.chars().next()).map_or_else(|| id.clone(), String::from);
        html! { <g class={classes!("server", color(node), answer)} {onclick} data-point={id}>{ label(&initial, point.at, at, inside) }</g> }
    };
    let key = |(key, at): (&RingKey, Angle)| {
        let owner = owner(scene, key);
        let class =
            classes!(owner.map_or_else(|| "unplaced".to_owned(), color), moved.contains(&key.key).then_some("moved"));
        // Each further holder is a dot behind the key.
        let (at, first) = if is_named { (at, outside + 16.0) } else { (angle(key.at), outside) };
        let copy = |(nth, node): (u8, &NodeId)| dot(classes!("copy", color(*node)), at, first + 7.0 * f64::from(nth));
        html! {
            <g {class} data-key={key.key.clone()}>
                { if is_named { label(&key.key, key.at, at, outside) } else { dot(classes!("dot"), at, outside - 9.0) } }
                <>{ for (0..).zip(key.holders.iter().filter(|node| Some(**node) != owner)).map(copy) }</>
            </g>
        }
    };
    let named_points = if ring.points.len() <= ITEMS_MAX { &ring.points[..] } else { &[] };
    let servers = spread(named_points.iter().map(|point| angle(point.at)).collect(), PITCH / inside);
    // Crowded labels of servers have moved, so a key's label moves too if it would be on the wrong side of one.
    let between_servers = |key: &RingKey| {
        let next = named_points.partition_point(|point| point.at < key.at);
        let at = next.checked_sub(1).map_or(angle(key.at), |before| angle(key.at).max(servers[before] + KEY_MARGIN));
        servers.get(next).map_or(at, |next| at.min(next - KEY_MARGIN))
    };
    let keys = ring.keys.iter().map(between_servers).collect();
    let keys = if is_named { spread(keys, PITCH / outside) } else { keys };
    let spoken =
        |key: &RingKey| format!("{}: {}", key.key, owner(scene, key).as_ref().map_or_else(|| "–".to_owned(), name));
    let owners =
        Vec::from_iter([t!("board-ring")].into_iter().chain(ring.keys.iter().filter(|_| is_named).map(spoken)));
    html! {
        <svg viewBox="-180 -180 360 360" role="img" aria-label={owners.join(", ")}>
            if ring.arcs.is_empty() { <path d={wedge(0.0, std::f64::consts::TAU, RADIUS, RADIUS)} /> }
            <g class={classes!(named_points.is_empty().then_some("dense"))}>{ for ring.arcs.iter().map(arc) }</g>
            <g>{ for named_points.iter().zip(servers).map(server) }</g>
            <g>{ for ring.keys.iter().zip(keys).map(key) }</g>
            <path class="clockwise" d="M-42-42A60 60 0 0 1 42-42m-9-1 9 1-1-9" />
            if !moved.is_empty() { <text y="4">{ t!("ring-moved", n = moved.len()) }</text> }
        </svg>
    }
}

/// How many keys and how much of the ring a server has. Empty if it has no place there.
pub fn summary(scene: &Scene, ring: &Ring, node: NodeId) -> String {
    if !nodes(ring).contains(&node) {
        return String::new();
    }
    let keys = ring.keys.iter().filter(|key| owner(scene, key) == Some(node)).count();
    t!("ring-holds", n = keys, share = share(ring.arcs.iter().filter(|arc| arc.owner == node).map(arc_len).sum()))
}

/// A name in a disc, with a line to its exact position on the ring.
fn label(name: &str, position: u32, at: Angle, radius: f64) -> Html {
    let ([ax, ay], [x, y]) = (point_at(angle(position), RADIUS), point_at(at, radius));
    let size = if name.chars().count() > 2 { "16" } else { "11" };
    html! {
        <>
            <path d={format!("M{ax:.1} {ay:.1}L{x:.1} {y:.1}")} />
            <g transform={format!("translate({x:.1} {y:.1})")}><circle r={size} /><text y="4">{ name }</text></g>
        </>
    }
}

fn dot(class: Classes, at: Angle, radius: f64) -> Html {
    let [x, y] = point_at(at, radius);
    html! { <circle {class} cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="3" /> }
}

/// The server that a key is at. During a handover, that's the new owner as soon as it has a copy.
fn owner(scene: &Scene, key: &RingKey) -> Option<NodeId> {
    let owners = match &scene.arrangement {
        Arrangement::Ring(owners) | Arrangement::Buckets(owners) => &owners[..],
        _ => &[],
    };
    match Vec::from_iter(owners.iter().filter(|owner| owner.keys.contains(&key.key)))[..] {
        [only] => Some(only.node),
        _ => key.holders.first().copied(),
    }
}

/// Pushes sorted angles apart until neighbors have about this gap. Their order stays the same.
fn spread(mut angles: Vec<Angle>, gap: f64) -> Vec<Angle> {
    const ROUNDS: usize = 200;
    let count = angles.len();
    for index in (0..count).cycle().take(ROUNDS * count) {
        let (next, turn) = if index + 1 < count { (index + 1, 0.0) } else { (0, std::f64::consts::TAU) };
        let missing = (gap - (angles[next] + turn - angles[index])).max(0.0);
        angles[index] -= missing / 2.0;
        angles[next] += missing / 2.0;
    }
    angles
}

#[cfg(test)]
mod tests {
    use super::spread;

    #[test]
    fn only_crowded_labels_move() {
        let angles = spread(vec![0.0, 0.01, 3.0, 6.25], 0.2);
        assert!(angles[1] - angles[0] > 0.19 && angles[0] + std::f64::consts::TAU - angles[3] > 0.19, "{angles:?}");
        assert_eq!(angles[2], 3.0);
    }
}
