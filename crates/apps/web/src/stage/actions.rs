//! The actions on a node or a link.

use quorum_lesson_core::CLOCK_BACK_MS;
use quorum_scene_core::{LinkView, NodeStatus, NodeView, i18n::say};

use crate::t;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageAction {
    /// The button's text.
    pub words: String,
    /// What it does, such as `crash n1`.
    pub label: String,
}

fn action(words: String, label: String) -> StageAction {
    StageAction { words, label }
}

pub fn of_node(node: &NodeView) -> Vec<StageAction> {
    let id = node.id;
    let mut actions = Vec::from_iter(node.request.iter().map(|(words, label)| action(say(words), label.clone())));
    match node.status {
        NodeStatus::Down => actions.push(action(t!("button-restart"), format!("restart {id}"))),
        status => {
            actions.push(action(t!("button-crash"), format!("crash {id}")));
            actions.push(action(t!("button-wipe"), format!("wipe {id}")));
            actions.push(if status == NodeStatus::Paused {
                action(t!("button-resume"), format!("resume {id}"))
            } else {
                action(t!("button-pause"), format!("pause {id}"))
            });
        }
    }
    actions.push(if node.isolated {
        action(t!("button-rejoin"), format!("rejoin {id}"))
    } else {
        action(t!("button-isolate"), format!("isolate {id}"))
    });
    let timers = node.timers.iter().filter(|_| node.status == NodeStatus::Up);
    actions.extend(timers.map(|timer| action(t!("button-fire", timer = timer.name.clone()), timer.fire.clone())));
    actions
}

pub fn set_clock_back(node: &NodeView) -> StageAction {
    action(t!("button-clock-back", ms = CLOCK_BACK_MS), format!("clock {} -{CLOCK_BACK_MS}ms", node.id))
}

pub fn of_link(&LinkView { a, b, cut_ab, cut_ba }: &LinkView) -> Vec<StageAction> {
    [
        (!(cut_ab && cut_ba)).then(|| action(t!("button-cut"), format!("cut {a}|{b}"))),
        (!cut_ab).then(|| action(t!("button-cut-from", from = a, to = b), format!("cut {a}>{b}"))),
        (!cut_ba).then(|| action(t!("button-cut-from", from = b, to = a), format!("cut {b}>{a}"))),
        (cut_ab || cut_ba).then(|| action(t!("button-heal"), format!("heal {a}|{b}"))),
    ]
    .into_iter()
    .flatten()
    .collect()
}
