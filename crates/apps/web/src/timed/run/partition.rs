//! Which parts of the cluster can't reach each other.

use quorum_kernel::{CompactSort, NodeId, inspect::Arrangement};
use quorum_scene::{LinkView, Scene};

/// Whether messages in this direction are lost.
pub fn is_cut(links: &[LinkView], from: NodeId, to: NodeId) -> bool {
    links
        .iter()
        .any(|link| (from, to) == (link.a, link.b) && link.cut_ab || (to, from) == (link.a, link.b) && link.cut_ba)
}

/// The labels of the actions that move a node to the other side of a partition. `None` if there is none.
pub fn crossing(scene: &Scene, id: NodeId) -> Option<Vec<String>> {
    let ids: Vec<NodeId> = scene.nodes.iter().map(|node| node.id).collect();
    let labels = crossing_labels(&sides_of(&ids, &scene.links), id, &scene.links)?;
    let has_walls = !matches!(scene.arrangement, Arrangement::Ring(_) | Arrangement::Buckets(_));
    has_walls.then_some(labels)
}

/// The sides of a network partition, each with its nodes in order. A cluster that isn't partitioned has one side.
///
/// Groups the servers that can still reach each other, and adds each client to the servers that it reaches. Clients that
/// reach servers on several sides aren't on any side.
fn sides_of(nodes: &[NodeId], links: &[LinkView]) -> Vec<Vec<NodeId>> {
    let (mut clients, mut servers): (Vec<NodeId>, Vec<NodeId>) = nodes.iter().partition(|id| id.is_client());
    // If there are only clients, they talk to each other as servers do.
    if servers.is_empty() {
        core::mem::swap(&mut clients, &mut servers);
    }
    if !links.iter().any(|link| link.cut_ab && link.cut_ba) {
        return vec![nodes.to_vec()];
    }
    // A server that only talks to clients, while the others talk to each other, belongs to its clients' side.
    let between_servers = || links.iter().filter(|link| !link.a.is_client() && !link.b.is_client());
    if between_servers().next().is_some() {
        servers.retain(|id| {
            let has_peer = between_servers().any(|link| link.a == *id || link.b == *id);
            clients.extend((!has_peer).then_some(*id));
            has_peer
        });
    }
    let mut sides: Vec<Vec<NodeId>> = servers.into_iter().map(|id| vec![id]).collect();
    let open = || links.iter().filter(|link| !(link.cut_ab && link.cut_ba));
    for link in open() {
        let side = |id| sides.iter().position(|side| side.contains(&id));
        if let (Some(one), Some(other)) = (side(link.a), side(link.b))
            && one != other
        {
            let moved = sides.remove(one.max(other));
            sides[one.min(other)].extend(moved);
        }
    }
    for client in clients {
        let reaches = |side: &Vec<NodeId>| {
            let other_end = |link: &LinkView| if link.a == client { link.b } else { link.a };
            open().any(|link| (link.a == client || link.b == client) && side.contains(&other_end(link)))
        };
        let mut reached = sides.iter().enumerate().filter(|(_, side)| reaches(side)).map(|(index, _)| index);
        match (reached.next(), reached.next()) {
            (Some(only), None) => sides[only].push(client),
            (None, _) => sides.push(vec![client]),
            (Some(_), Some(_)) => {}
        }
    }
    sides.iter_mut().for_each(|side| side.compact_sort());
    sides.compact_sort();
    sides
}

/// The labels of the actions that move a node to the other side. `None` unless there are exactly two sides.
fn crossing_labels(sides: &[Vec<NodeId>], id: NodeId, links: &[LinkView]) -> Option<Vec<String>> {
    let side_of = |id| sides.iter().position(|side| side.contains(&id));
    let own = side_of(id).filter(|_| sides.len() == 2)?;
    let label = |link: &LinkView| {
        let (_, other) = [(link.a, link.b), (link.b, link.a)].into_iter().find(|(end, _)| *end == id)?;
        let verb = match side_of(other)? == own {
            true if link.cut_ab && link.cut_ba => return None,
            true => "cut",
            false => "heal",
        };
        Some(format!("{verb} {}|{}", link.a, link.b))
    };
    Some(links.iter().filter_map(label).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A cluster with five servers and a client. The links in `cuts`, such as `n1|n2`, are cut both ways.
    fn cluster(cuts: &[&str]) -> (Vec<Vec<NodeId>>, Vec<LinkView>) {
        let nodes: Vec<NodeId> = (1..=5).map(NodeId::server).chain([NodeId::client(1)]).collect();
        let pairs = nodes.iter().enumerate().flat_map(|(index, a)| nodes[index + 1..].iter().map(|b| (*a, *b)));
        let link = |(a, b): (NodeId, NodeId)| {
            let cut = cuts.contains(&format!("{a}|{b}").as_str());
            LinkView { a, b, cut_ab: cut, cut_ba: cut }
        };
        let links: Vec<LinkView> = pairs.map(link).collect();
        (sides_of(&nodes, &links), links)
    }

    fn names(sides: &[Vec<NodeId>]) -> Vec<String> {
        let names = |side: &Vec<NodeId>| side.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
        sides.iter().map(names).collect()
    }

    fn partition(cuts: &[&str]) -> Vec<String> {
        names(&cluster(cuts).0)
    }

    const THREE_AND_TWO: [&str; 6] = ["n1|n4", "n1|n5", "n2|n4", "n2|n5", "n3|n4", "n3|n5"];

    #[test]
    fn crossing_only_changes_links_that_have_to_change() {
        let (sides, links) = cluster(&[&THREE_AND_TWO[..], &["n1|n2"]].concat());
        let labels = crossing_labels(&sides, NodeId::server(1), &links).expect("there are two sides");
        assert_eq!(labels, ["cut n1|n3", "heal n1|n4", "heal n1|n5"]);
        assert_eq!(crossing_labels(&sides, NodeId::client(1), &links), None, "it reaches both sides");
        let (whole, links) = cluster(&[]);
        assert_eq!(crossing_labels(&whole, NodeId::server(1), &links), None);
    }

    #[test]
    fn a_few_cut_links_are_not_a_partition() {
        assert_eq!(partition(&[]), ["n1 n2 n3 n4 n5 c1"]);
        assert_eq!(partition(&["n1|n2", "n1|n3", "n4|n5"]), ["n1 n2 n3 n4 n5 c1"]);
    }

    #[test]
    fn a_client_is_only_on_a_side_if_it_reaches_no_other() {
        let cuts = ["n1|n2", "n1|n3", "n1|n4", "n2|n5", "n3|n5", "n4|n5"];
        assert_eq!(partition(&cuts), ["n1 n5", "n2 n3 n4"]);
        let with_client = [&cuts[..], &["n1|c1", "n5|c1"]].concat();
        assert_eq!(partition(&with_client), ["n1 n5", "n2 n3 n4 c1"]);
    }

    #[test]
    fn a_server_that_only_talks_to_clients_is_on_their_side() {
        let sides = |cuts: &[&str]| {
            let (n5, (_, mut links)) = (NodeId::server(5), cluster(cuts));
            links.retain(|link| link.b != n5);
            let nodes: Vec<NodeId> = (1..=5).map(NodeId::server).chain([NodeId::client(1)]).collect();
            names(&sides_of(&nodes, &links))
        };
        assert_eq!(sides(&[]), ["n1 n2 n3 n4 n5 c1"]);
        assert_eq!(sides(&["n1|n2", "n1|n3", "n1|n4", "n1|c1"]), ["n1", "n2 n3 n4 n5 c1"]);
    }

    #[test]
    fn an_isolated_node_has_its_own_side() {
        assert_eq!(partition(&["n1|n3", "n2|n3", "n3|n4", "n3|n5", "n3|c1"]), ["n1 n2 n4 n5 c1", "n3"]);
        assert_eq!(partition(&["n1|c1", "n2|c1", "n3|c1", "n4|c1", "n5|c1"]), ["n1 n2 n3 n4 n5", "c1"]);
    }
}
