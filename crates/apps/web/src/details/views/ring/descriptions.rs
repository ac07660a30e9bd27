//! The keys and ranges on the ring in clockwise order, with a sentence about each.

use quorum_kernel::{
    Arg, CompactSort,
    inspect::{Ring, RingArc, RingKey},
};
use quorum_scene_core::i18n::say;

use super::places::{arc_len, per_mille};
use crate::t;

/// A range or a key on the ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RingItem {
    /// The range that ends at this position.
    Arc(u32),
    /// The key with this name.
    Key(String),
}

/// All ranges and keys, clockwise from position 0. A range comes before a key at its last position.
pub fn items(ring: &Ring) -> Vec<RingItem> {
    let arcs = ring.arcs.iter().map(|arc| (arc.to, RingItem::Arc(arc.to)));
    let keys = ring.keys.iter().map(|key| (key.at, RingItem::Key(key.key.clone())));
    let mut items: Vec<(u32, RingItem)> = arcs.chain(keys).collect();
    items.compact_sort_by_key(|(at, _)| *at);
    items.into_iter().map(|(_, item)| item).collect()
}

impl RingItem {
    /// A short name for tests, such as `40000000` or `x`.
    pub fn name(&self, ring: &Ring) -> String {
        match self {
            Self::Arc(to) => ring.arcs.iter().find(|arc| arc.to == *to).map_or_else(String::new, |arc| hex(arc.to)),
            Self::Key(key) => key.clone(),
        }
    }

    /// A sentence about it. Empty if it's no longer on the ring.
    pub fn description(&self, ring: &Ring) -> String {
        match self {
            Self::Arc(to) => ring.arcs.iter().find(|arc| arc.to == *to).map(|arc| describe_arc(ring, arc)),
            Self::Key(key) => ring.keys.iter().find(|other| other.key == *key).map(describe_key),
        }
        .unwrap_or_default()
    }
}

/// A position in hexadecimal.
pub fn hex(at: u32) -> String {
    format!("{at:08x}")
}

/// A share of the ring, such as `12.5%`.
pub fn share(positions: u64) -> String {
    let per_mille = per_mille(positions);
    t!("ring-share", percent = per_mille / 10, tenths = per_mille % 10)
}

fn describe_arc(ring: &Ring, arc: &RingArc) -> String {
    let point = ring.points.iter().find(|point| point.at == arc.to && point.node == arc.owner);
    let owner = point.map_or_else(|| arc.owner.to_string(), |point| point.tag.clone());
    let owns =
        t!("ring-arc-description", owner = owner, from = hex(arc.from), to = hex(arc.to), share = share(arc_len(arc)));
    match arc.moving_to {
        Some(to) => format!("{owns} {}", t!("ring-arc-moves", to = to)),
        None => owns,
    }
}

fn describe_key(key: &RingKey) -> String {
    let at = hex(key.at);
    let description = match key.holders.split_first() {
        None => t!("ring-key-lost", key = key.key.as_str(), at = at),
        Some((first, [])) => t!("ring-key-alone", key = key.key.as_str(), at = at, first = *first),
        Some((first, copies)) => {
            let copies: Vec<Arg> = copies.iter().map(|node| Arg::from(*node)).collect();
            t!("ring-key-description", key = key.key.as_str(), at = at, first = *first, copies = copies)
        }
    };
    key.note.as_ref().map_or_else(|| description.clone(), |note| format!("{description} {}", say(note)))
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{NodeId, Text, inspect::RingPoint};

    use super::*;

    fn ring() -> Ring {
        let [n1, n2, n3] = [1, 2, 3].map(NodeId::server);
        let key = |at, key: &str, holders: &[NodeId]| RingKey {
            at,
            key: key.to_owned(),
            holders: holders.to_vec(),
            tone: None,
            note: None,
        };
        Ring {
            title: Text::new("ring"),
            about: Text::new("ring"),
            points: vec![RingPoint { at: 1 << 30, node: n1, tag: "n1#0".to_owned() }],
            arcs: vec![
                RingArc { from: 3 << 30, to: 1 << 30, owner: n1, moving_to: None },
                RingArc { from: 1 << 30, to: 3 << 30, owner: n2, moving_to: Some(n3) },
            ],
            keys: vec![key(5, "x", &[n1, n2]), key(3 << 30, "y", &[n2]), key(7, "z", &[])],
        }
    }

    #[test]
    fn items_are_sorted_clockwise() {
        let names: Vec<String> = items(&ring()).iter().map(|item| item.name(&ring())).collect();
        assert_eq!(names, ["x", "z", "40000000", "c0000000", "y"]);
    }

    #[test]
    fn each_item_has_a_description() {
        let descriptions: Vec<String> = items(&ring()).iter().map(|item| item.description(&ring())).collect();
        assert_eq!(descriptions[0], "x is at position 00000005. It’s stored on n1, with copies on n2.");
        assert_eq!(descriptions[1], "z is at position 00000007, but no node stores it.");
        assert_eq!(
            descriptions[2],
            "n1#0 owns the range after c0000000, up to and including 40000000: 50.0% of the ring."
        );
        assert_eq!(
            descriptions[3],
            "n2 owns the range after 40000000, up to and including c0000000: 50.0% of the ring. This range is being handed over to n3."
        );
        assert_eq!(descriptions[4], "y is at position c0000000. It’s only stored on n2.");
    }
}
