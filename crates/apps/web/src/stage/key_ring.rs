//! Draws keys and their ring, and highlights the keys that have moved to another server.

use std::{collections::BTreeMap, rc::Rc};

use quorum_kernel::{NodeId, inspect::Arrangement};
use quorum_scene_core::Scene;
use yew::{Html, classes, hook, html, use_mut_ref};

use super::{
    geometry::Point,
    painter::translate,
    picture::{KeyMark, Picture},
};

/// The width and height of a key that shows its name.
const NAMED_SIZE: f64 = 14.0;

/// The keys whose owner has changed since the run or the lesson's step was opened.
#[hook]
pub fn use_moved_keys(scene: Option<Rc<Scene>>) -> Vec<String> {
    let state = use_mut_ref(|| (None, BTreeMap::<String, NodeId>::new()));
    let (since, first_owners) = &mut *state.borrow_mut();
    let Some(scene) = scene else { return Vec::new() };
    let (Arrangement::Ring(owners) | Arrangement::Buckets(owners)) = &scene.arrangement else { return Vec::new() };
    let run = Some((scene.scenario.clone(), scene.lesson.as_ref().map(|lesson| lesson.step)));
    if *since != run {
        *since = run;
        first_owners.clear();
    }
    let keys = owners.iter().flat_map(|owner| owner.keys.iter().map(|key| (key, owner.node)));
    keys.filter(|(key, node)| first_owners.entry((*key).clone()).or_insert(*node) != node)
        .map(|(key, _)| key.clone())
        .collect()
}

/// Draws the ring, if there is one.
pub fn ring_mark(picture: &Picture) -> Html {
    let Some(ring) = &picture.layout.ring else { return Html::default() };
    let (Point { x, y }, Point { x: rx, y: ry }) = (ring.circle.center, ring.circle.radius);
    let band = |points: &Vec<Point>| {
        let points: String = points.iter().map(|Point { x, y }| format!("{x:.1},{y:.1} ")).collect();
        html! { <polyline class="key-band" {points} /> }
    };
    html! {
        <g>
            { for ring.bands.iter().map(band) }
            <ellipse class="key-ring" cx={format!("{x:.1}")} cy={format!("{y:.1}")} rx={format!("{rx:.1}")} ry={format!("{ry:.1}")} />
        </g>
    }
}

pub fn key_marks(picture: &Picture, moved: &[String]) -> Html {
    let key = |KeyMark { name, at, is_named }: &KeyMark| {
        let size = if *is_named { NAMED_SIZE } else { 9.0 };
        let (corner, size) = ((-size / 2.0).to_string(), size.to_string());
        let class = classes!("ring-key-mark", moved.contains(name).then_some("moved"));
        html! {
            <g key={name.clone()} {class} transform={translate(*at)} data-key={name.clone()}>
                <title>{ name }</title>
                <rect x={corner.clone()} y={corner} width={size.clone()} height={size} rx="2" />
                if *is_named { <text y="3.5">{ name }</text> }
            </g>
        }
    };
    html! { <g>{ for picture.keys.iter().map(key) }</g> }
}
