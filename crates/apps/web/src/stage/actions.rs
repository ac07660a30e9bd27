//! The actions that a card offers for a node, a message or a link.

use quorum_lesson_core::CLOCK_BACK_MS;
use quorum_scene_core::{Fate, FlightView, LinkView, NodeStatus, NodeView, i18n::say};

use crate::t;

/// An action on a node, a message or a link, as a button with a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageAction {
    /// The key that performs it while the card is open or the item has the focus.
    pub key: char,
    /// The ID of its icon in the page's SVG sprite.
    pub icon: &'static str,
    /// The button's text.
    pub words: String,
    /// The labels of what it does, such as `crash n1`.
    pub labels: Vec<String>,
    /// Whether it's a fault. Its button is styled as a warning.
    pub is_fault: bool,
}

/// How much one press of the button delays a message.
const DELAY_MS: u32 = 50;

fn action(key: char, icon: &'static str, words: String, label: String) -> StageAction {
    StageAction { key, icon, words, labels: vec![label], is_fault: false }
}

fn fault(key: char, icon: &'static str, words: String, label: String) -> StageAction {
    StageAction { key, icon, words, labels: vec![label], is_fault: true }
}

/// The actions on a message.
pub fn of_message(flight: &FlightView) -> Vec<StageAction> {
    let id = &flight.id;
    let drop = fault('x', "drop", t!("button-drop"), format!("drop {id}"));
    let duplicate = action('c', "duplicate", t!("button-duplicate"), format!("duplicate {id}"));
    match flight.fate {
        Fate::Flying => vec![
            action('d', "send", t!("button-deliver"), format!("deliver {id}")),
            drop,
            duplicate,
            action('l', "timer", t!("button-delay", ms = DELAY_MS), format!("delay {id} {DELAY_MS}ms")),
        ],
        // The receiver is paused, so the message can't be delivered now.
        Fate::Held => vec![drop, duplicate],
        Fate::Delivered | Fate::Lost { .. } => Vec::new(),
    }
}

/// The actions on a node.
pub fn of_node(node: &NodeView) -> Vec<StageAction> {
    let id = node.id;
    let mut actions = Vec::new();
    actions.extend(node.request.iter().map(|(words, label)| action('a', "client", say(words), label.clone())));
    match node.status {
        NodeStatus::Down => actions.push(action('r', "power", t!("button-restart"), format!("restart {id}"))),
        status => {
            actions.push(fault('x', "power", t!("button-crash"), format!("crash {id}")));
            actions.push(fault('w', "wipe", t!("button-wipe"), format!("wipe {id}")));
            actions.push(if status == NodeStatus::Paused {
                action('p', "play", t!("button-resume"), format!("resume {id}"))
            } else {
                action('p', "pause", t!("button-pause"), format!("pause {id}"))
            });
        }
    }
    actions.push(if node.isolated {
        action('i', "heal", t!("button-rejoin"), format!("rejoin {id}"))
    } else {
        fault('i', "cut", t!("button-isolate"), format!("isolate {id}"))
    });
    if node.status == NodeStatus::Up {
        for (key, timer) in ('1'..='9').zip(&node.timers) {
            // A single timer has the key T, several timers have the keys 1 to 9.
            let key = if node.timers.len() == 1 { 't' } else { key };
            actions.push(action(key, "timer", t!("button-fire", timer = timer.name.clone()), timer.fire.clone()));
        }
    }
    actions
}

/// The action that sets a node's clock back.
pub fn set_clock_back(node: &NodeView) -> StageAction {
    fault('b', "clock", t!("button-clock-back", ms = CLOCK_BACK_MS), format!("clock {} -{CLOCK_BACK_MS}ms", node.id))
}

/// The action that moves a node to the other side of a partition, by cutting and healing these links.
pub fn cross(labels: Vec<String>) -> StageAction {
    StageAction { key: 's', icon: "cut", words: t!("button-cross"), labels, is_fault: false }
}

/// The actions on a link.
pub fn of_link(link: &LinkView) -> Vec<StageAction> {
    let (a, b) = (link.a, link.b);
    let mut actions = Vec::new();
    if !(link.cut_ab && link.cut_ba) {
        actions.push(fault('x', "cut", t!("button-cut"), format!("cut {a}|{b}")));
    }
    if !link.cut_ab {
        actions.push(fault('1', "cut", t!("button-cut-from", from = a, to = b), format!("cut {a}>{b}")));
    }
    if !link.cut_ba {
        actions.push(fault('2', "cut", t!("button-cut-from", from = b, to = a), format!("cut {b}>{a}")));
    }
    if link.cut_ab || link.cut_ba {
        actions.push(action('h', "heal", t!("button-heal"), format!("heal {a}|{b}")));
    }
    actions
}

/// The labels of the action with this key.
pub fn labels_of_key(actions: &[StageAction], key: &str) -> Option<Vec<String>> {
    let mut chars = key.chars();
    let (Some(key), None) = (chars.next(), chars.next()) else { return None };
    actions.iter().find(|action| action.key == key.to_ascii_lowercase()).map(|action| action.labels.clone())
}

#[cfg(test)]
mod tests {
    use quorum_kernel::NodeId;

    use super::*;

    #[test]
    fn no_two_actions_on_a_link_share_a_key() {
        for (cut_ab, cut_ba) in [(false, false), (true, false), (false, true), (true, true)] {
            let link = LinkView { a: NodeId::server(1), b: NodeId::server(2), cut_ab, cut_ba };
            let mut keys: Vec<_> = of_link(&link).iter().map(|action| action.key).collect();
            let count = keys.len();
            keys.sort_unstable();
            keys.dedup();
            assert_eq!(keys.len(), count);
            assert_eq!(keys.contains(&'h'), cut_ab || cut_ba, "a cut link can be healed");
        }
    }

    #[test]
    fn keys_work_in_upper_and_lower_case() {
        let actions = of_link(&LinkView { a: NodeId::server(1), b: NodeId::server(2), cut_ab: false, cut_ba: false });
        assert_eq!(labels_of_key(&actions, "X"), Some(vec!["cut n1|n2".to_owned()]));
        assert_eq!(labels_of_key(&actions, "2"), Some(vec!["cut n2>n1".to_owned()]));
        assert_eq!(labels_of_key(&actions, "Home"), None);
    }
}
