//! The actions that the page has a control for. This follows `crates/apps/web/src/pages/screen/moves.rs`, and has to change with it.

use quorum_kernel::NodeId;
use quorum_scene::{Availability, Fate, FlightView, LinkView, NodeStatus, NodeView, PuzzleView, Scene};
use quorum_sim::parse_span;

/// The longest request that you can type.
const REQUEST_CHARS_MAX: usize = 80;
/// The longest delay that the tests type.
const DELAY_US_MAX: u64 = 60_000_000;
/// How many of a node's timers have a button.
const TIMERS_MAX: usize = 9;

/// Whether the list of manual mode, a dial or the stage offers this action at the cursor.
pub fn is_offered(scene: &Scene, label: &str) -> bool {
    let mut rows = scene.actions.iter().flatten();
    let mut stops = scene.load.iter().flat_map(|load| &load.dials).flat_map(|dial| &dial.stops);
    rows.any(|row| row.label == label && !row.rare && !matches!(row.availability, Availability::No(_)))
        || stops.any(|(_, action)| action == label)
        || is_on_stage(scene, label)
}

fn puzzle(scene: &Scene) -> Option<&PuzzleView> {
    scene.lesson.as_ref()?.puzzle.as_ref()
}

/// Whether the stage shows the buttons for a verb. A puzzle hides those that are used up, or that have a button below.
fn allows(scene: &Scene, verb: &str) -> bool {
    let verbs = puzzle(scene).map(|puzzle| &puzzle.verbs).or(scene.lesson.as_ref().and_then(|it| it.controls.as_ref()));
    verbs.is_none_or(|verbs| verbs.iter().any(|allowed| allowed == verb))
}

fn is_on_stage(scene: &Scene, label: &str) -> bool {
    let (verb, subject) = label.split_once(' ').unwrap_or((label, ""));
    let after = |name: &str| subject.strip_prefix(name).filter(|rest| rest.is_empty() || rest.starts_with(' '));
    let on_node = |node: &NodeView| {
        let on_card = after(&node.id.to_string()).is_some_and(|rest| node_offers(scene, node, verb, rest.trim()));
        let is_request = node.request.as_ref().is_some_and(|(_, request)| request == label);
        on_card || is_request
    };
    let on_message =
        |flight: &FlightView| after(&flight.id).is_some_and(|rest| message_offers(scene, flight, verb, rest.trim()));
    allows(scene, verb)
        && (scene.nodes.iter().any(on_node)
            || scene.flights.iter().any(|flight| on_message(flight))
            || scene.links.iter().any(|link| link_offers(link, verb, subject)))
}

/// A client can only be crashed in a step that has other moves on clients.
fn can_crash(scene: &Scene, node: &NodeView) -> bool {
    !node.id.is_client() || ["invoke", "fire", "pause", "isolate"].iter().any(|verb| allows(scene, verb))
}

/// `rest` is what follows the node's name in the label.
fn node_offers(scene: &Scene, node: &NodeView, verb: &str, rest: &str) -> bool {
    match (verb, rest) {
        ("crash" | "wipe", "") => node.status != NodeStatus::Down && can_crash(scene, node),
        ("restart", "") => node.status == NodeStatus::Down,
        ("pause", "") => node.status == NodeStatus::Up,
        ("resume", "") => node.status == NodeStatus::Paused,
        ("isolate", "") => !node.isolated,
        ("rejoin", "") => node.isolated,
        // A step has to name this control.
        ("clock", "-300ms") => !node.id.is_client() && scene.lesson.as_ref().is_some_and(|it| it.controls.is_some()),
        ("fire", name) => {
            node.status == NodeStatus::Up && node.timers.iter().take(TIMERS_MAX).any(|timer| timer.name == name)
        }
        ("invoke", request) => {
            node.id.is_client()
                && node.status != NodeStatus::Down
                && !scene.sample_requests.is_empty()
                && request.chars().count() <= REQUEST_CHARS_MAX
        }
        _ => false,
    }
}

fn message_offers(scene: &Scene, flight: &FlightView, verb: &str, rest: &str) -> bool {
    match (verb, rest, &flight.fate) {
        ("drop" | "duplicate", "", Fate::Flying | Fate::Held) | ("deliver", "", Fate::Flying) => true,
        ("delay", span, Fate::Flying) => parse_span(span).is_some_and(|us| match puzzle(scene) {
            Some(puzzle) => us == u64::from(puzzle.delay_ms) * 1_000,
            None => us % 1_000 == 0 && us <= DELAY_US_MAX,
        }),
        _ => false,
    }
}

/// `ends` is written as `n1|n3`, or as `n3>n1` for one direction.
fn link_offers(link: &LinkView, verb: &str, ends: &str) -> bool {
    let offers = |from: NodeId, to: NodeId, is_cut: bool, is_cut_back: bool| {
        let (is_both, is_one_way) = (ends == format!("{from}|{to}"), ends == format!("{from}>{to}"));
        match verb {
            "cut" => is_both && !(is_cut && is_cut_back) || is_one_way && !is_cut,
            // The only button heals both directions.
            "heal" => is_cut && (is_both || is_one_way && !is_cut_back) || is_both && is_cut_back,
            _ => false,
        }
    };
    offers(link.a, link.b, link.cut_ab, link.cut_ba) || offers(link.b, link.a, link.cut_ba, link.cut_ab)
}
