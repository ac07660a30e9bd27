//! The list for manual mode: everything that can happen at the cursor. Events that are due come first, soonest first.
//! Below them are the other possible actions, grouped by node. Rare ones are hidden until the reader asks for them.

use quorum_kernel::{CompactSort, NodeId};
use quorum_scene::{ActionView, Availability};
use quorum_text::say;
use yew::{Callback, Html, component, html, use_node_ref, use_state_eq};

use super::events::{filter_field, tab_index};
use crate::{
    platform::{arrow_keys, edit_state, set_state},
    timed::run::{RunProps, Session},
    widgets::draw_event,
};

/// A list longer than this can be filtered.
const FILTER_FROM: usize = 12;

#[component]
pub fn Actions(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let filter = use_state_eq(String::new);
    let entry = use_state_eq(|| (String::new(), 0));
    let list = use_node_ref();
    let (actions, on_action) = (scene.actions.as_deref().unwrap_or_default(), session.callback(Session::act));
    let (hidden, clock_faults) = (scene.actions_hidden, scene.clock.clock_faults);
    let needle = filter.trim().to_lowercase();
    let unfolded = use_state_eq(|| false);
    let is_shown = |action: &&ActionView| {
        if needle.is_empty() { *unfolded || !action.rare } else { words(action).to_lowercase().contains(&needle) }
    };
    let shown: Vec<&ActionView> = actions.iter().filter(is_shown).collect();
    let rare = actions.iter().filter(|action| action.rare).count();
    let toggle = edit_state(&unfolded, |unfolded, _| *unfolded = !*unfolded);
    let groups = groups(&shown);
    let rows: Vec<&ActionView> = groups.iter().flat_map(|(_, members)| members.iter().copied()).collect();
    let place = |label: &str| rows.iter().position(|action| action.label == label);
    // Tab enters the list at the row that last had the focus. If that row is gone, it enters at the same place.
    let entry_place = place(&entry.0).unwrap_or(entry.1).min(rows.len().saturating_sub(1));
    let row = |action: &&ActionView| {
        let (place, label) = (place(&action.label).unwrap_or_default(), action.label.clone());
        let enter = set_state(&entry).reform(move |()| (label.clone(), place));
        row(action, place == entry_place, enter, on_action.clone())
    };
    let possible = shown.iter().filter(|action| !matches!(action.availability, Availability::No(_))).count();
    html! {
        <section class="actions" aria-labelledby="actions-title">
            <h2>
                <span id="actions-title">{ t!("actions-title") }</span>
                <span class="note">{ t!("actions-count", n = possible) }</span>
                if clock_faults > 0 {
                    <span class="note lost-ink" data-clock-faults={clock_faults.to_string()}>{ t!("clock-faults", n = clock_faults) }</span>
                }
                if actions.len() > FILTER_FROM { { filter_field(&filter, t!("filter-actions")) } }
            </h2>
            <div class="action-groups" ref={&list} onkeydown={arrow_keys(&list, "button")}>
                { for groups.iter().map(|(group, members)| html! {
                    <div class="action-group" key={group.key()} role="group" aria-label={group.words()} data-group={group.key()}>
                        <h3>{ group.words() }</h3>
                        { for members.iter().map(row) }
                    </div>
                }) }
                if rare > 0 && needle.is_empty() {
                    <button class="btn small" data-action="rare" aria-expanded={unfolded.to_string()} onclick={toggle}>
                        { if *unfolded { t!("actions-fold") } else { t!("actions-unfold", n = rare) } }
                    </button>
                }
                if hidden > 0 && (*unfolded || !needle.is_empty()) { <p class="cap">{ t!("actions-hidden", n = hidden) }</p> }
                if shown.is_empty() {
                    <p class="cap">{ if actions.is_empty() { t!("actions-none") } else { t!("actions-no-match") } }</p>
                }
            </div>
        </section>
    }
}

/// A group in the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Group {
    /// Events that are due.
    Due,
    /// Actions on this node.
    Node(NodeId),
    /// Actions on the network.
    Network,
}

impl Group {
    fn of(action: &ActionView) -> Self {
        match (action.due_us, action.node) {
            (Some(_), _) => Group::Due,
            (None, Some(node)) => Group::Node(node),
            (None, None) => Group::Network,
        }
    }

    fn key(self) -> String {
        match self {
            Group::Due => "due".to_owned(),
            Group::Node(node) => node.to_string(),
            Group::Network => "network".to_owned(),
        }
    }

    fn words(self) -> String {
        match self {
            Group::Due => t!("actions-due"),
            Group::Node(node) => node.to_string(),
            Group::Network => t!("network"),
        }
    }
}

/// Groups the actions. Events that are due come first, soonest first. All others stay in their order.
fn groups<'a>(actions: &[&'a ActionView]) -> Vec<(Group, Vec<&'a ActionView>)> {
    let mut groups: Vec<(Group, Vec<&ActionView>)> = vec![(Group::Due, Vec::new())];
    for action in actions {
        let group = Group::of(action);
        match groups.iter_mut().find(|(other, _)| *other == group) {
            Some((_, members)) => members.push(action),
            None => groups.push((group, vec![action])),
        }
    }
    groups[0].1.compact_sort_by_key(|action| action.due_us);
    groups.retain(|(_, members)| !members.is_empty());
    groups
}

fn row(action: &ActionView, entry: bool, enter: Callback<()>, on_action: Callback<String>) -> Html {
    let (class, why) = match &action.availability {
        Availability::Yes => ("action", None),
        Availability::ClockFault => ("action early", Some(t!("action-early"))),
        Availability::No(why) => ("action no", Some(say(why))),
    };
    let forbidden = matches!(action.availability, Availability::No(_));
    let label = action.label.clone();
    let onclick = (!forbidden).then(|| on_action.reform(move |_| label.clone()));
    html! {
        <button key={action.label.clone()} {class} tabindex={tab_index(entry)} data-choice={action.label.clone()}
            aria-disabled={forbidden.then_some("true")} {onclick} onfocus={enter.reform(|_| ())}>
            { draw_event(action.icon, action.look) }
            <span class="label">{ words(action) }</span>
            if let Some(due) = action.due_us.filter(|_| !forbidden) { <time>{ t!("elapsed-s", us = due) }</time> }
            if let Some(why) = why { <small>{ why }</small> }
        </button>
    }
}

/// The text of an action in the list.
fn words(action: &ActionView) -> String {
    action.words.as_ref().map_or_else(|| action.label.clone(), say)
}

#[cfg(test)]
mod tests {
    use quorum_scene::EventIcon;

    use super::*;

    fn action(label: &str, node: Option<NodeId>) -> ActionView {
        ActionView {
            label: label.to_owned(),
            words: None,
            node,
            icon: EventIcon::Deliver,
            look: None,
            due_us: None,
            availability: Availability::Yes,
            rare: false,
        }
    }

    #[test]
    fn due_events_come_first_and_other_actions_are_grouped_by_node() {
        let (n1, n2) = (NodeId::server(1), NodeId::server(2));
        let due = |label, us| ActionView { due_us: Some(us), ..action(label, Some(n1)) };
        let all = [
            action("crash n2", Some(n2)),
            due("fire n1 election", 90),
            action("crash n1", Some(n1)),
            due("deliver n2>n1 Vote#1", 20),
            action("wipe n2", Some(n2)),
            action("cut n1|n2", None),
        ];
        let grouped = groups(&all.iter().collect::<Vec<_>>());
        let line = |(group, members): &(Group, Vec<&ActionView>)| {
            format!("{}: {}", group.key(), Vec::from_iter(members.iter().map(|it| it.label.as_str())).join(", "))
        };
        let due = "due: deliver n2>n1 Vote#1, fire n1 election";
        let expected = [due, "n2: crash n2, wipe n2", "n1: crash n1", "network: cut n1|n2"];
        assert_eq!(Vec::from_iter(grouped.iter().map(line)), expected);
        assert!(groups(&[&all[0]]).iter().all(|(group, _)| *group != Group::Due));
    }
}
