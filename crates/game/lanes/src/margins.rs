//! What's above and below the lanes: the budgets, and the moves that aren't on one thing.

use quorum_game::{
    Press,
    frame::{Offer, Place, Verb},
};
use quorum_kernel::{CompactSort, NodeId};
use quorum_text::{name, say};

use crate::{
    buttons::{CARD, GAP, heading, labeled_box, least_width_for, unfolding, width_for},
    geometry::{Flow, Size, TARGET, most},
    measure::{Font, SMALL},
    piece::{Action, Piece},
    subject::Subject,
};

/// The line above the lanes: which way time runs, and the budgets that all nodes or letters share.
pub fn head(subject: &Subject<'_>, flow: Flow, width: i32) -> Piece {
    let font = flow.pick(Font::hand(14), SMALL);
    let has = |verb| subject.frame.moves.iter().any(|offer| offer.verb == verb);
    let budget = |(verb, left): &(Verb, u8)| {
        Piece::line(&t!("board-budget", verb = verb.word(), count = u32::from(*left)), font).fact("data-left", left)
    };
    let are_held = has(Verb::LetGo) && !has(Verb::Deliver) && subject.peaks.seats.iter().any(|seat| seat.letters > 0);
    let parts = subject.frame.budgets.iter().map(budget).chain(are_held.then(|| Piece::line(&t!("board-held"), font)));
    let time = t!(flow.pick("board-time-right", "board-time-down"));
    let is_ring = subject.frame.table.columns.is_empty() && subject.frame.table.ring.is_some();
    let time = Piece::line(if is_ring { "" } else { &time }, font).class("aside");
    let room = width - time.area.width - 24;
    let lines = Piece::packed(Flow::Down, room, 0, parts.map(|it| it.padded("", (6, 0))).collect()).class("budget");
    let size = Size::new(width, lines.area.height.max(font.line_height()) + flow.pick(10, 2));
    let left = flow.pick(time.area.width + 20, width - lines.area.width - GAP);
    Piece::group(size, vec![time.at((8, 0)), lines.at((left, 0))]).keyed("head".to_owned())
}

/// The buttons below the lanes. Two worlds share the buttons of their nodes, so those are here too.
pub fn foot(subject: &Subject<'_>, width: i32) -> Piece {
    let has_twin = subject.frame.twin.is_some();
    if !(subject.has_moves() && (has_twin || !subject.peaks.offers.is_empty())
        || has_twin && !subject.suspects().is_empty())
    {
        return Piece::default();
    }
    let ways =
        [(false, false), (true, false), (true, true)].map(|(is_tight, is_folded)| groups(subject, is_tight, is_folded));
    let rows = ways.map(|groups| Piece::packed(Flow::Down, width - 8, GAP, groups));
    let lines_max = if has_twin { 2 } else { 1 };
    let [roomy @ .., folded] = rows;
    let rows = roomy
        .into_iter()
        .find(|it| it.area.height <= lines_max * (TARGET + GAP) && it.area.width <= width - 8)
        .unwrap_or(folded);
    let (size, left) = (Size::new(width, rows.area.height.max(TARGET) + 2 * GAP), width - rows.area.width - GAP);
    Piece::group(size, vec![rows.at((left, GAP))]).class_if(has_twin, "in-both").keyed("foot".to_owned())
}

fn groups(subject: &Subject<'_>, is_tight: bool, is_folded: bool) -> Vec<Piece> {
    let (frame, mut groups) = (subject.frame, Vec::new());
    let size =
        |words: &str| Size::new(if is_tight { least_width_for(words).max(56) } else { width_for(words) }, TARGET);
    for seat in subject.peaks.seats.iter().filter(|_| frame.twin.is_some()) {
        let (node, own) = (seat.node, name(&seat.node));
        let words = seat.button_words.iter().map(say).chain([own.clone()]);
        let button = Size::new(most(words.map(|words| size(&words).width)), TARGET);
        let buttons = subject.buttons_on(node, button);
        groups.push(match buttons.len() {
            0 => continue,
            _ if subject.suspects().contains(&node) => Piece::row(GAP, buttons),
            _ if is_folded => subject.folded_buttons_on(node, &format!("{own} …"), size(&format!("{own} …"))),
            _ => Piece::row(GAP, [Piece::words(&own, SMALL, 70)].into_iter().chain(buttons)).padded("", (GAP, 0)),
        });
    }
    let link = |(from, to): (NodeId, NodeId)| {
        let pair = format!("{}–{}", name(&from), name(&to));
        // The button keeps its place and its size when its verb changes, or when it has none.
        let widest = [t!("board-verb-cut"), t!("board-verb-heal")].map(|verb| format!("{verb} {pair}"));
        let width = most(widest.iter().map(|it| if is_tight { least_width_for(it) } else { width_for(it) }));
        let size = if is_folded { Size::new(CARD, 44) } else { Size::new(width, TARGET) };
        let Some(offer) = frame.moves.iter().find(|offer| offer.place == Place::Link(from, to)) else {
            return Piece::group(if is_folded { Size::default() } else { size }, Vec::new());
        };
        let button = labeled_box(Some(offer.verb), &format!("{} {pair}", say(&offer.words)), size);
        subject.as_move(button, offer, &say(&offer.words), &t!("board-link", from = from, to = to))
    };
    let ends = |offer: &Offer| if let Place::Link(from, to) = offer.place { Some((from, to)) } else { None };
    let mut pairs = Vec::from_iter(subject.peaks.offers.iter().filter_map(ends));
    pairs[..].compact_sort_by_key(|pair| *pair);
    pairs.dedup();
    let mut links = Vec::from_iter(pairs.into_iter().map(link));
    if is_folded && !links.is_empty() {
        let words = t!("board-links");
        links.insert(0, heading(&words));
        links = vec![unfolding(labeled_box(Some(Verb::Cut), &words, size(&words)), links).labeled(words)];
    }
    groups.extend(links);
    for offer in frame.moves.iter().filter(|offer| offer.place == Place::Network) {
        groups.push(subject.button(offer, &t!("board-label"), size(&say(&offer.words))));
        if offer.verb == Verb::Wait {
            let words = t!("board-long-wait");
            let button = labeled_box(None, &words, Size::new(least_width_for(&words) + 12, TARGET))
                .fact("data-action", "long-wait");
            groups.push(button.labeled(words).does(Action::Press(Press::Move(offer.label.clone()), frame.quiet_ticks)));
        }
    }
    groups
}
