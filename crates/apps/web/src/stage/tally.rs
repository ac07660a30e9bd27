//! Vote counts on the stage. Each node that counts votes has a row beside it, with one vote per member, and a frame around as
//! many votes as are needed.

use quorum_kernel::inspect::{Tally, TallyVote, VoteState};
use quorum_scene_core::i18n::say;
use yew::{Html, html};

use crate::t;

use super::{
    geometry::{Point, Rect, point},
    layout::Layout,
    text::text_width,
};

/// On a stage narrower than this, each count is a single row without the voters' names.
const NARROW: f64 = 640.0;
/// The same goes for a stage lower than this.
const LOW: f64 = 360.0;
/// And for more voters than this, because their count wouldn't fit beside a node.
const NAMED_VOTERS_MAX: usize = 7;
/// The height of a count.
const ROW_HEIGHT: f64 = 82.0;
/// The height of a count on a narrow stage.
const TIGHT_ROW_HEIGHT: f64 = 24.0;
/// The distance between the counts and the edge of the stage.
const MARGIN: f64 = 6.0;

/// How many positions are tried in each direction.
const STEPS: u16 = 21;
/// The cost of each pixel between a count and its node, in covered square pixels.
const DISTANCE_COST: f64 = 2.0;

/// The size of the counts, which depends on the width of the stage.
#[derive(Clone, Copy)]
struct Style {
    /// The distance between two votes.
    pitch: f64,
    tight: bool,
}

impl Style {
    fn of(tallies: &[Tally], layout: &Layout) -> Self {
        let is_long = tallies.iter().any(|tally| tally.votes.len() > NAMED_VOTERS_MAX);
        if layout.size.x < NARROW || layout.size.y < LOW || is_long {
            Self { pitch: 20.0, tight: true }
        } else {
            Self { pitch: 32.0, tight: false }
        }
    }

    fn size(self, tally: &Tally) -> Point {
        let votes = tally.votes.len() as f64;
        if self.tight {
            return point((votes + 0.7) * self.pitch + 32.0, TIGHT_ROW_HEIGHT);
        }
        let words = text_width(&say(&tally.title), 12.0, false).max(text_width(&threshold(tally), 11.0, true));
        point(words.max((votes + 1.0) * self.pitch) + 8.0, ROW_HEIGHT)
    }
}

/// The area of each count. It's close to its node, and covers as little as possible of what doesn't move. Avoids the boxes
/// in `texts`, and adds its own.
pub fn rooms(tallies: &[Tally], layout: &Layout, texts: &mut Vec<Rect>) -> Vec<Rect> {
    // A caption can move away, but a node can't.
    let nodes: Vec<Rect> = layout.places().map(|(_, place)| place.bounds()).collect();
    let (style, fixed) = (Style::of(tallies, layout), [layout.fixed(), nodes.repeat(4)].concat());
    let room = |tally: &Tally| {
        let (size, node) = (style.size(tally), layout.place(tally.node).map(|place| place.at).unwrap_or_default());
        let free = layout.size - size - point(2.0 * MARGIN, 2.0 * MARGIN);
        let (mut lowest, mut best) = (f64::INFINITY, Rect::default());
        for index in 0..STEPS * STEPS {
            let [right, down] = [index % STEPS, index / STEPS].map(|step| f64::from(step) / f64::from(STEPS - 1));
            let (left, top) = (MARGIN + right * free.x, MARGIN + down * free.y);
            let rect = Rect { left, top, width: size.x, height: size.y };
            // Messages fly through the middle of the stage.
            let from_middle = (rect.nearest(layout.size * 0.5) - layout.size * 0.5).length();
            let distance = DISTANCE_COST * ((rect.nearest(node) - node).length() + (layout.size.x - from_middle) / 2.0);
            let cost =
                if distance < lowest { distance + rect.covers(&fixed) + 100.0 * rect.covers(&*texts) } else { lowest };
            if cost < lowest {
                (lowest, best) = (cost, rect);
            }
        }
        texts.push(best);
        best
    };
    tallies.iter().map(room).collect()
}

/// Draws the counts in their areas.
pub fn tally_marks(tallies: &[Tally], layout: &Layout, rooms: &[Rect]) -> Html {
    let style = Style::of(tallies, layout);
    let description = |tally: &Tally| format!("{}: {}. {}", say(&tally.title), threshold(tally), describe(tally));
    let label = tallies.iter().map(description).collect::<Vec<_>>().join(". ");
    let rows = tallies.iter().zip(rooms).map(|(tally, room)| {
        let marks = if style.tight { tight_row(tally, style) } else { full_row(tally, style) };
        html! { <g transform={format!("translate({:.0} {:.0})", room.left + 8.0, room.top + 2.0)}>{ marks }</g> }
    });
    html! {
        if !tallies.is_empty() {
            <g class="tally" role="img" aria-label={label} data-tallies={tallies.len().to_string()}>{ for rows }</g>
        }
    }
}

/// Says how many votes are needed.
fn threshold(tally: &Tally) -> String {
    let (needed, all) = (tally.needed, tally.votes.len());
    // “Majority” would be the wrong word if every vote is needed, or if a buggy variant is content with half of them.
    let is_majority = needed as usize == all / 2 + 1 && (needed as usize) < all;
    if is_majority {
        t!("stage-majority", needed = needed, all = all)
    } else {
        t!("stage-needed", needed = needed, all = all)
    }
}

/// The position of each vote, and of the end of the frame around the votes that are needed. The frame has some extra space.
fn places(tally: &Tally, pitch: f64, start: f64) -> (impl Fn(usize) -> f64, f64) {
    let needed = tally.needed as usize;
    let place = move |index: usize| start + pitch * index as f64 + if index >= needed { pitch * 0.7 } else { 0.0 };
    (place, place(needed) - pitch * 0.85)
}

/// A title, the votes with their voters' names, and how many are needed.
fn full_row(tally: &Tally, style: Style) -> Html {
    let (place, end) = places(tally, style.pitch, 10.0);
    html! {
        <>
            <text class="tally-title" y="11">{ say(&tally.title) }</text>
            { for tally.votes.iter().enumerate().map(|(index, vote)| html! {
                <g transform={format!("translate({:.1} 33)", place(index))}>
                    { vote_mark(vote.state) }
                    if vote.state != VoteState::Open { <text class="small" text-anchor="middle" y="26">{ quorum_scene_core::i18n::name(&vote.node) }</text> }
                </g>
            }) }
            <rect class="tally-frame" x="-4" y="19" width={format!("{:.1}", end - 9.0)} height="28" rx="14" />
            <text class="small strong" y="75">{ threshold(tally) }</text>
        </>
    }
}

/// The name of the node that counts, and the votes.
fn tight_row(tally: &Tally, style: Style) -> Html {
    let (place, end) = places(tally, style.pitch, 30.0);
    let name = quorum_scene_core::i18n::name(&tally.node);
    let squeezed = (text_width(&name, 11.0, true) > 25.0).then_some("25");
    html! {
        <>
            <text class="small strong" x="17" y="13" text-anchor="end" textLength={squeezed} lengthAdjust="spacingAndGlyphs">{ name }</text>
            { for tally.votes.iter().enumerate().map(|(index, vote)| html! {
                <g transform={format!("translate({:.1} 9) scale(0.9)", place(index))}>
                    { vote_mark(vote.state) }
                </g>
            }) }
            <rect class="tally-frame" x="20" y="-1" width={format!("{:.1}", end - 25.0)} height="20" rx="10" />
        </>
    }
}

fn vote_mark(state: VoteState) -> Html {
    match state {
        VoteState::Given => html! {
            <g class="ballot given"><circle r="9.5" /><path d="M-4 .2-1.2 3.2 4.2-2.9" /></g>
        },
        VoteState::InFlight => html! { <g class="ballot coming"><circle r="9" /><circle class="dot" r="3.5" /></g> },
        VoteState::Open => html! { <g class="ballot"><circle r="9" /></g> },
        VoteState::Refused => html! { <g class="ballot refused"><circle r="9" /><path d="M-4 0H4" /></g> },
        VoteState::Down => html! { <g class="ballot down"><circle r="9" /></g> },
    }
}

fn describe(tally: &Tally) -> String {
    let word = |vote: &TallyVote| match vote.state {
        VoteState::Given => t!("ballot-given", node = vote.node),
        VoteState::InFlight => t!("ballot-coming", node = vote.node),
        VoteState::Open => t!("ballot-open", node = vote.node),
        VoteState::Refused => t!("ballot-refused", node = vote.node),
        VoteState::Down => t!("ballot-down", node = vote.node),
    };
    tally.votes.iter().map(word).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use quorum_kernel::{NodeId, inspect::Arrangement};

    use super::{super::partition::Partition, *};

    fn tallies(servers: u8, counts: u8) -> Vec<Tally> {
        let vote = |number| TallyVote { node: NodeId::server(number), state: VoteState::Open };
        let count = |number| Tally {
            node: NodeId::server(number),
            title: quorum_kernel::text!("raft-tally", node = NodeId::server(number), term = 1_u32),
            votes: (1..=servers).map(vote).collect(),
            needed: u32::from(servers / 2 + 1),
        };
        (1..=counts).map(count).collect()
    }

    #[test]
    fn the_counts_are_near_their_nodes_and_cover_none() {
        for (width, height) in [(784.0, 640.0), (600.0, 520.0), (390.0, 420.0)] {
            for servers in 3..=7 {
                for counts in 1..=3 {
                    let ids: Vec<_> = (1..=servers).map(NodeId::server).collect();
                    let layout =
                        Layout::new(&ids, &Arrangement::Circle, &[], &Partition::none(&ids), point(width, height));
                    let rooms = rooms(&tallies(servers, counts), &layout, &mut Vec::new());
                    for (room, (_, own)) in rooms.iter().zip(layout.places()) {
                        let what = format!("one of {counts} counts of {servers} on {width} by {height}");
                        let covered: f64 = layout.places().map(|(_, place)| room.overlap(&place.bounds())).sum();
                        assert!(covered < 120.0, "{what} covers {covered} of the nodes");
                        let distance = (room.nearest(own.at) - own.at).length();
                        assert!(distance < width / 2.5, "{what} is {distance} away");
                        let stage = Rect { left: 0.0, top: 0.0, width, height };
                        assert!(room.outside(&stage) < 1.0, "{what} leaves the stage");
                    }
                }
            }
        }
    }
}
