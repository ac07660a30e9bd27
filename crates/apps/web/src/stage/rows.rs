//! Places nodes in rows. All nodes in a row have the same job.

use std::collections::BTreeMap;

use quorum_kernel::{NodeId, inspect::NodeRow};

use super::{
    geometry::{Rect, point},
    partition::Partition,
    place::{BODY, CAPTION_LINES, Place, RIM, Side},
};

/// The largest distance between two nodes in a row.
const APART_MAX: f64 = 190.0;
/// The distance between two nodes that are alone in a middle row, if the room is twice as wide.
const PAIR_APART: f64 = 340.0;
/// The height of a caption's line.
const LINE_HEIGHT: f64 = 16.0;
/// The smallest width of a caption beside a node.
const BESIDE_MIN: f64 = 84.0;

/// Places the rows in rooms that are next to each other, one room per side of a partition. Returns the vertical center
/// of each row.
pub fn place_rows(
    rows: &[&NodeRow],
    partition: &Partition,
    rooms: &[Rect],
    caption_lines: usize,
    places: &mut BTreeMap<NodeId, Place>,
) -> Vec<f64> {
    let Some(first) = rooms.first() else { return Vec::new() };
    let in_room = |row: &NodeRow, room: usize| -> Vec<NodeId> {
        row.nodes.iter().copied().filter(|id| partition.side_of(*id).unwrap_or(0) == room).collect()
    };
    let spacing_of = |count: usize, room: &Rect| (room.width / count.max(1) as f64).min(APART_MAX);
    let spacings = rooms
        .iter()
        .enumerate()
        .flat_map(|(index, room)| rows.iter().map(move |row| spacing_of(in_room(row, index).len(), room)));
    let narrowest = spacings.fold(f64::MAX, f64::min);
    let caption_height = caption_lines as f64 * LINE_HEIGHT + 4.0;
    let captions = if rows.len() > 1 { 2.0 * caption_height } else { caption_height };
    let highest = (first.height - captions) / rows.len() as f64;
    // On a small stage, smaller nodes leave more room for the messages between them.
    let largest = if caption_lines < CAPTION_LINES { 0.62 * RIM } else { RIM };
    let rim = largest.min(narrowest / 2.0 - 3.0).min(highest / 2.0 - 9.0).max(12.0);
    let body = rim * BODY / RIM;
    // The first row's captions are above it and the last row's below it, so that messages between the rows don't cross
    // them.
    let top = first.top + rim + if rows.len() > 1 { caption_height } else { 8.0 };
    let bottom = first.top + first.height - rim - caption_height - 6.0;
    let step = if rows.len() > 1 { (bottom - top) / (rows.len() - 1) as f64 } else { 0.0 };
    let heights: Vec<f64> = (0..rows.len()).map(|index| top + step * index as f64).collect();
    for (index, (row, y)) in rows.iter().zip(&heights).enumerate() {
        for (side, room) in rooms.iter().enumerate() {
            let nodes = in_room(row, side);
            // Such a pair mostly talks to each other, so its captions are on the outside.
            if nodes.len() == 2 && (1..rows.len() - 1).contains(&index) && room.width >= 2.0 * PAIR_APART {
                let caption_width = PAIR_APART / 2.0 - rim - 20.0;
                for (id, (side, sign)) in nodes.into_iter().zip([(Side::Left, -1.0), (Side::Right, 1.0)]) {
                    let at = point(room.left + (room.width + sign * PAIR_APART) / 2.0, *y);
                    places.insert(id, Place { at, body, rim, side, caption_width, caption_lines, caption_shift: 0.0 });
                }
                continue;
            }
            let spacing = spacing_of(nodes.len(), room);
            let left = room.left + (room.width - spacing * nodes.len() as f64) / 2.0;
            let beside = spacing - 2.0 * rim - 20.0;
            let (side, caption_width) = match index {
                0 if rows.len() > 1 => (Side::Above, spacing - 8.0),
                _ if index + 1 < rows.len() && beside >= BESIDE_MIN => (Side::Right, beside),
                _ => (Side::Below, spacing - 8.0),
            };
            // A node with a caption beside it moves left, so that both together are centered.
            let aside = if side == Side::Right { (beside + 14.0) / 2.0 } else { 0.0 };
            for (index, id) in nodes.into_iter().enumerate() {
                let at = point(left + spacing * (index as f64 + 0.5) - aside, *y);
                places.insert(id, Place { at, body, rim, side, caption_width, caption_lines, caption_shift: 0.0 });
            }
        }
    }
    heights
}
