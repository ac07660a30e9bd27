//! Whether the page has a control for an action.

use quorum_lesson::controls::Control;
use quorum_scene::{Availability, Scene};
use quorum_sim::{MESSAGE_VERBS, parse_span};

/// The longest request that you can type.
const TYPED_CHARS_MAX: usize = 80;

/// Whether the list of manual mode, a dial or the stage offers this action at the cursor.
pub fn is_offered(scene: &Scene, label: &str) -> bool {
    let mut rows = scene.actions.iter().flatten();
    let mut stops = scene.load.iter().flat_map(|load| &load.dials).flat_map(|dial| &dial.stops);
    rows.any(|row| row.label == label && !row.rare && !matches!(row.availability, Availability::No(_)))
        || stops.any(|(_, action)| action == label)
        || on_stage(scene, label.split(' ').next().unwrap_or_default()).iter().any(|control| makes(control, label))
}

fn on_stage(scene: &Scene, verb: &str) -> Vec<Control> {
    // A step has to name the clock.
    if !scene.allowed_verbs().map_or(verb != "clock", |verbs| verbs.iter().any(|allowed| allowed == verb)) {
        return Vec::new();
    }
    if MESSAGE_VERBS.contains(&verb) {
        return scene.flights.iter().flat_map(|flight| scene.on_message(verb, flight)).collect();
    }
    let on_links = scene.links.iter().flat_map(|link| link.controls(verb));
    scene.nodes.iter().flat_map(|node| scene.on_node(verb, node)).chain(on_links).collect()
}

fn makes(control: &Control, label: &str) -> bool {
    let label = &in_whole_ms(label).unwrap_or_else(|| label.to_owned());
    let Some((before, after)) = control.label.split_once('*').filter(|_| control.is_typed) else {
        return control.label == *label;
    };
    let typed = label.strip_prefix(before).and_then(|rest| rest.strip_suffix(after));
    typed.is_some_and(|typed| typed.chars().count() <= TYPED_CHARS_MAX)
}

/// A delay's label as the page writes it.
fn in_whole_ms(label: &str) -> Option<String> {
    let (start, span) = label.rsplit_once(' ').filter(|_| label.starts_with("delay "))?;
    parse_span(span).filter(|us| us % 1_000 == 0).map(|us| format!("{start} {}ms", us / 1_000))
}
