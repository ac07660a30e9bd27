//! Chooses which messages and events have a label in the diagram, and where it goes.
//!
//! No label covers another label, an event or a lane. Rare kinds of message come first, because heartbeats would
//! otherwise take all the space. Whatever has no label is described when the reader points at it.

use litemap::LiteMap;
use quorum_kernel::CompactSort;

use crate::platform::{Point, Rect, Segment};

/// The height of a label.
const HEIGHT: f64 = 14.0;
/// The approximate width of a character, and the space after a label.
const CHAR: f64 = 6.8;
const GAP: f64 = 5.0;
/// The same label isn't repeated within this distance.
const APART: f64 = 190.0;
/// The same for faults, which usually have the same reason for a while.
const FAULTS_APART: f64 = 480.0;
/// Where along its message a label can be, in order of preference.
const FRACTIONS: [f64; 7] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.84];

/// The class of an event's logical time. These labels come first, and can repeat.
pub const CLOCK: &str = "clock";

/// Something that could have a label.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelRequest {
    pub words: String,
    pub spot: Spot,
    /// The CSS class of the label.
    pub class: &'static str,
}

/// What a label belongs to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Spot {
    /// A message. The label is next to its line.
    Way(Segment),
    /// An event. The label is above or below its mark.
    Mark(Point),
    /// The start of a period. The label is above its lane.
    Start(Point),
}

/// A label in its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub request: LabelRequest,
    /// The left end of its baseline.
    pub at: Point,
}

/// Places the labels. Those from `before` come first, and then words that occur less often. `taken` is what they must not
/// cover.
pub fn place(requests: Vec<LabelRequest>, mut taken: Vec<Rect>, bounds: &Rect, before: &[Label]) -> Vec<Label> {
    let mut counts = LiteMap::new_vec();
    for request in &requests {
        *counts.entry(request.words.clone()).or_insert(0_u32) += 1;
    }
    let rank = |request: &LabelRequest| {
        let kept = before.iter().position(|label| label.request == *request).unwrap_or(usize::MAX);
        // A few more of them don't change the order, so that labels stay where they are while the run continues.
        (request.class != CLOCK).then(|| (kept, counts[&request.words].ilog2()))
    };
    let mut requests: Vec<_> = requests.into_iter().map(|request| (rank(&request), request)).collect();
    requests.compact_sort_by_key(|(rank, _)| *rank);
    let mut labels: Vec<Label> = Vec::new();
    for (_, request) in requests {
        let width = request.words.chars().count() as f64 * CHAR + GAP;
        let apart = match request.class {
            "fault" => FAULTS_APART,
            CLOCK => 0.0,
            _ => APART,
        };
        let is_repeated = |rect: &Rect| {
            let near = |label: &Label| (label.at.x - rect.left).abs() < apart && label.request.words == request.words;
            labels.iter().any(near)
        };
        let free = candidates(request.spot, width).into_iter().find(|rect| {
            rect.outside(bounds) < 1.0 && !is_repeated(rect) && taken.iter().all(|other| other.overlap(rect) == 0.0)
        });
        if let Some(rect) = free {
            taken.push(rect);
            let at = Point { x: rect.left, y: rect.top + HEIGHT - 3.5 };
            labels.push(Label { request, at });
        }
    }
    labels
}

fn candidates(spot: Spot, width: f64) -> Vec<Rect> {
    let rect = |left: f64, top: f64| Rect { left, top, width, height: HEIGHT };
    match spot {
        Spot::Way(way) => {
            let (right, down) = (way.end.x - way.start.x, (way.end.y - way.start.y).abs().max(1.0));
            // Far enough from the line at the label's upper and lower edge.
            let gap = (5.0 + HEIGHT / 2.0 * right / down).min(30.0);
            let sides = |fraction: f64| {
                let middle = way.at(fraction);
                let top = middle.y - HEIGHT / 2.0;
                [rect(middle.x + gap, top), rect(middle.x - gap - width, top)]
            };
            FRACTIONS.into_iter().flat_map(sides).collect()
        }
        Spot::Mark(at) => [-24.0, 11.0]
            .into_iter()
            .flat_map(|down| [rect(at.x - width / 2.0, at.y + down), rect(at.x - 6.0, at.y + down)])
            .collect(),
        Spot::Start(at) => vec![rect(at.x + 2.0, at.y - HEIGHT - 4.0), rect(at.x + 2.0, at.y + 4.0)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platform::point;

    const BOUNDS: Rect = Rect { left: 0.0, top: 0.0, width: 1_000.0, height: 400.0 };

    fn way(words: &str, x: f64) -> LabelRequest {
        let spot = Spot::Way(Segment { start: point(x, 20.0), end: point(x + 40.0, 320.0) });
        LabelRequest { words: words.to_owned(), spot, class: "" }
    }

    fn named(labels: &[Label]) -> Vec<&str> {
        labels.iter().map(|label| label.request.words.as_str()).collect()
    }

    #[test]
    fn rare_words_come_first_and_nothing_is_repeated_nearby() {
        let requests: Vec<_> =
            (0..9).map(|n| way("heartbeat", f64::from(n) * 20.0)).chain([way("Vote", 90.0)]).collect();
        assert_eq!(named(&place(requests, Vec::new(), &BOUNDS, &[])), ["Vote", "heartbeat"]);
    }

    #[test]
    fn labels_stay_where_they_are_when_an_earlier_message_is_no_longer_drawn() {
        let heartbeats = |first: u8| (first..8).map(|n| way("heartbeat", f64::from(n) * 100.0)).collect();
        let before = place(heartbeats(0), Vec::new(), &BOUNDS, &[]);
        assert_ne!(place(heartbeats(1), Vec::new(), &BOUNDS, &[])[0], before[1]);
        assert_eq!(place(heartbeats(1), Vec::new(), &BOUNDS, &before)[..3], before[1..]);
    }

    #[test]
    fn labels_cover_nothing() {
        let lane = Rect { left: 0.0, top: 168.0, width: 1_000.0, height: 4.0 };
        let requests: Vec<_> = (0..30).map(|n| way(&format!("Message{n}"), f64::from(n) * 9.0)).collect();
        let labels = place(requests, vec![lane], &BOUNDS, &[]);
        assert!(labels.len() > 10);
        let box_of = |Label { request, at }: &Label| {
            let width = request.words.len() as f64 * CHAR + GAP;
            Rect { left: at.x, top: at.y - HEIGHT + 3.5, width, height: HEIGHT }
        };
        let boxes: Vec<Rect> = labels.iter().map(box_of).collect();
        for (index, one) in boxes.iter().enumerate() {
            assert!(boxes[index + 1..].iter().chain([&lane]).all(|other| one.overlap(other) < 0.01));
        }
    }
}
