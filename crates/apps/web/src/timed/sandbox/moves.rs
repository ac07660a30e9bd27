//! The sandbox's usual moves. Each is on the node or the letter that it changes.

use quorum_kernel::{NodeId, inspect::Icon};
use quorum_scene::{Fate, FlightView, LinkView, NodeStatus, NodeView, Scene};

use super::super::screen::Place;
use crate::timed::run::{Selection, in_hand, is_isolated, is_routine};

/// A move that takes one press.
#[derive(Debug, PartialEq)]
pub struct QuickMove {
    /// It stays the same when a fault's button turns into the repair.
    pub id: &'static str,
    pub place: Place,
    pub icon: &'static str,
    pub words: String,
    /// The labels of its actions. Empty if it isn't possible now.
    pub labels: Vec<String>,
}

/// `writes` is how many requests the reader has sent with these buttons.
pub fn list(scene: &Scene, writes: u32) -> Vec<QuickMove> {
    // Without servers, the clients are the cluster.
    let has_servers = scene.nodes.iter().any(|node| !node.id.is_client());
    let members: Vec<&NodeView> = scene.nodes.iter().filter(|node| node.id.is_client() != has_servers).collect();
    let leader = members.iter().find(|node| node.icon == Some(Icon::Leader) && node.status == NodeStatus::Up);
    let Some(target) = leader.or(members.first()) else { return Vec::new() };
    // Under load, the dials make the requests.
    let clients = scene.nodes.iter().filter(|node| node.id.is_client() && scene.load.is_none());
    let requests = clients.filter_map(|client| request(scene, client, writes));
    // By hand, dropping its letters isolates a node, and its timers need a button.
    let is_manual = scene.actions.is_some();
    let faults = members.iter().flat_map(|node| [crash(node), if is_manual { time_out(node) } else { isolate(node) }]);
    let waiting =
        scene.nodes.iter().filter(|node| is_manual && has_servers && node.id.is_client() && !node.timers.is_empty());
    let faults = faults.chain(waiting.map(time_out));
    requests.chain(faults).chain(split(scene, &Vec::from_iter(members.iter().map(|node| node.id)), target.id)).collect()
}

pub fn drop_letter(flight: &FlightView) -> QuickMove {
    let labels = vec![format!("drop {}", flight.id)];
    QuickMove { id: "drop", place: Place::Letter, icon: "drop", words: t!("button-drop"), labels }
}

/// The letter that the moves apply to: the selected one, or else the next to arrive. Routine ones come last.
pub fn next_letter<'a>(scene: &'a Scene, selected: Option<&Selection>) -> Option<&'a FlightView> {
    let flying = scene.flights.iter().map(|flight| &**flight).filter(|flight| flight.fate == Fate::Flying);
    let arriving = flying.filter(|flight| flight.expected_loss.is_none());
    in_hand(scene, selected).or_else(|| arriving.min_by_key(|flight| (is_routine(scene, flight), flight.due_us)))
}

fn request(scene: &Scene, client: &NodeView, writes: u32) -> Option<QuickMove> {
    let (words, request) = next_request(scene.sample_requests.first()?, writes);
    let labels = Vec::from_iter((client.status == NodeStatus::Up).then(|| format!("invoke {} {request}", client.id)));
    Some(QuickMove { id: "request", place: Place::Node(client.id), icon: "send", words, labels })
}

/// A sample request in words, and as it's sent.
fn next_request(sample: &str, writes: u32) -> (String, String) {
    match sample.split(' ').collect::<Vec<_>>()[..] {
        // Each write has a value of its own, so that the reader can tell which one was lost.
        ["put", key, "1"] => (t!("sandbox-write", key = key, value = writes + 1), format!("put {key} {}", writes + 1)),
        _ => (t!("sandbox-send", request = sample), sample.to_owned()),
    }
}

/// The requests that can be handed straight to a server, in words and as actions. The nearest client sends each.
pub fn handovers(scene: &Scene, server: NodeId, writes: u32) -> Vec<(String, Vec<String>)> {
    // For a moment after a choice, the scene still has those of the server before.
    let is_current = scene.inspector.as_ref().is_some_and(|inspector| inspector.node == server);
    let all = scene.cards.as_ref().filter(|_| is_current).map_or(&[][..], |cards| &cards.handovers);
    let way = |sample: &String| {
        let is_own = |labels: &&Vec<String>| labels[0].splitn(3, ' ').nth(2) == Some(sample);
        let mut labels = all.iter().filter(is_own).min_by_key(|labels| labels.len())?.clone();
        let (words, request) = next_request(sample, writes);
        labels[0] = format!("{}{request}", labels[0].strip_suffix(sample)?);
        Some((words, labels))
    };
    scene.sample_requests.iter().filter_map(way).collect()
}

fn on_node(id: &'static str, icon: &'static str, verb: &str, words: String, node: NodeId) -> QuickMove {
    QuickMove { id, place: Place::Node(node), icon, words, labels: vec![format!("{verb} {node}")] }
}

fn crash(node: &NodeView) -> QuickMove {
    match node.status {
        NodeStatus::Down => on_node("crash", "heal", "restart", t!("act-restart"), node.id),
        _ => on_node("crash", "power", "crash", t!("act-crash"), node.id),
    }
}

/// Lets the timer expire that's due first.
fn time_out(node: &NodeView) -> QuickMove {
    let timer = node.timers.iter().filter(|_| node.status == NodeStatus::Up).min_by_key(|timer| timer.due_us);
    let labels = Vec::from_iter(timer.map(|timer| timer.fire.clone()));
    QuickMove { id: "timeout", place: Place::Node(node.id), icon: "timer", words: t!("runs-verb-timeout"), labels }
}

fn isolate(node: &NodeView) -> QuickMove {
    match node.isolated {
        true => on_node("isolate", "heal", "rejoin", t!("act-rejoin"), node.id),
        false => on_node("isolate", "cut", "isolate", t!("act-isolate"), node.id),
    }
}

/// Cuts a minority off from the other members, or heals all cut links. Clients still reach both sides.
fn split(scene: &Scene, members: &[NodeId], target: NodeId) -> Option<QuickMove> {
    let side = minority(members, target);
    let is_member = |node| members.contains(&node);
    let crosses =
        |link: &&LinkView| is_member(link.a) && is_member(link.b) && side.contains(&link.a) != side.contains(&link.b);
    let crossing: Vec<&LinkView> = scene.links.iter().filter(crosses).collect();
    let cut: Vec<&LinkView> = scene.links.iter().filter(|link| link.cut_ab || link.cut_ba).collect();
    if crossing.is_empty() {
        return None;
    }
    let (verb, words, links) = if cut.iter().any(|link| !is_isolated(scene, link.a) && !is_isolated(scene, link.b)) {
        ("heal", t!("sandbox-heal"), cut)
    } else {
        let open = crossing.into_iter().filter(|link| !cut.contains(link)).collect();
        ("cut", t!("sandbox-split", few = side.len(), many = members.len() - side.len()), open)
    };
    let labels = links.iter().map(|link| format!("{verb} {}|{}", link.a, link.b)).collect();
    Some(QuickMove { id: "split", place: Place::Nowhere, icon: verb, words, labels })
}

/// The largest minority at the end of the row that's nearer to `target`, so that one wall separates it.
fn minority(members: &[NodeId], target: NodeId) -> &[NodeId] {
    let count = (members.len().saturating_sub(1) / 2).max(1).min(members.len());
    match members.iter().position(|member| *member == target) {
        Some(index) if 2 * index >= members.len() => &members[members.len() - count..],
        _ => &members[..count],
    }
}

#[cfg(test)]
mod tests {
    use quorum_scene::Command;

    use super::*;

    /// Opens Raft with an elected leader, presses these buttons, and returns the words of those on n2 and below the board.
    fn after(presses: &[(&str, Place)]) -> Vec<String> {
        let mut engine = crate::timed::run::engine::RaftEngine::new();
        let mut ask = |command| engine.ask(command).expect("it's possible");
        ask(Command::Open(Box::new(crate::timed::setup::default_scenario(None))));
        let mut scene = ask(Command::Advance { to_us: 400_000 });
        for press in presses {
            let pressed =
                list(&scene, 0).into_iter().find(|own| (own.id, own.place) == *press).expect("it has a button");
            pressed.labels.into_iter().for_each(|label| scene = ask(Command::Act { label }));
        }
        let shown = list(&scene, 0).into_iter().filter(|own| [on(2), Place::Nowhere].contains(&own.place));
        shown.map(|own| own.words).collect()
    }

    fn on(server: u8) -> Place {
        Place::Node(NodeId::server(server))
    }

    #[test]
    fn a_button_turns_into_the_repair_of_its_own_node() {
        let (isolate, split) = (("isolate", on(2)), ("split", Place::Nowhere));
        assert_eq!(after(&[]), ["Crash", "Isolate", "Split 2 | 3"]);
        assert_eq!(after(&[("crash", on(1))])[0], "Crash");
        assert_eq!(after(&[("crash", on(1)), ("crash", on(2))])[0], "Restart");
        assert_eq!(after(&[isolate])[1..], ["Reconnect", "Split 2 | 3"]);
        assert_eq!(after(&[split])[2], "Heal the network");
        assert_eq!(after(&[split, split, isolate, isolate]), after(&[]));
    }

    #[test]
    fn the_minority_is_at_the_targets_end_of_the_row() {
        let row = [1, 2, 3, 4, 5].map(NodeId::server);
        assert_eq!([minority(&row, row[1]), minority(&row, row[3])], [&row[..2], &row[3..]]);
        assert_eq!(minority(&row[..2], row[1]), &row[1..2]);
    }
}
