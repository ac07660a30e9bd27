//! Says whether a layout fits: nothing overlaps, is cut off, is too small or is out of reach.

use quorum_game::{Press, Screen, frame::Frame};
use quorum_kernel::{Text, text};

use crate::{
    board::layout,
    geometry::{Rect, Size, TARGET},
    measure::SMALL,
    piece::{Action, Content, Piece},
    subject::{Mode, Subject},
};

/// The least room that the board has in windows of 360×640, 390×720, 1366×657 and 1440×900. A browser test checks that.
pub const ROOMS: [Size; 4] = [Size::new(352, 395), Size::new(382, 452), Size::new(1_318, 400), Size::new(1_392, 532)];

/// A warning for a level's author if it doesn't fit one of the [`ROOMS`]. A level's start already has the room for its peaks.
pub fn misfit(screen: &Screen) -> Option<Text> {
    let frame = screen.frames.last()?;
    let subject = Subject::new(frame, &screen.traces, &screen.peaks, Mode::Playing);
    let (room, needed) =
        ROOMS.into_iter().map(|room| (room, layout(&subject, room).size())).find(|(room, it)| !it.fits(*room))?;
    let size = |Size { width, height }| format!("{width}×{height}");
    Some(text!("check-no-room", step = screen.saved.step, needed = size(needed), room = size(room)))
}

/// What's wrong with a frame's layout in this room, in English.
pub fn faults(layout: &Piece, frame: &Frame, room: Size) -> Vec<String> {
    let mut found = Vec::new();
    if !layout.size().fits(room) {
        found.push(format!("it needs {} by {} pixels", layout.area.width, layout.area.height));
    }
    let (mut boxes, mut labels) = (vec![layout], Vec::new());
    while let Some(piece) = boxes.pop() {
        boxes.extend(&piece.parts);
        match &piece.action {
            Some(Action::Unfold(card)) => boxes.push(card),
            Some(Action::Press(Press::Move(label), 1..)) => labels.push(label),
            _ => {}
        }
        found.extend(own_faults(piece));
    }
    let missing = frame.moves.iter().filter(|offer| offer.is_possible && !labels.contains(&&offer.label));
    found.extend(missing.map(|offer| format!("`{}` has no button", offer.label)));
    found
}

fn own_faults(piece: &Piece) -> Vec<String> {
    let mut found = Vec::new();
    if piece.action.is_some() && !Size::square(TARGET).fits(piece.size()) {
        found.push(format!("{} is too small to press", name(piece)));
    }
    if matches!(piece.content, Content::Lines(_, font) if font.size < SMALL.size) {
        found.push(format!("{} is too small to read", name(piece)));
    }
    let inside = Rect::new((0, 0), piece.size());
    let outside = piece.parts.iter().filter(|part| part.area.width > 0 && !inside.contains(part.area));
    found.extend(outside.map(|part| format!("{} sticks out of {}", name(part), name(piece))));
    let solid = Vec::from_iter(piece.parts.iter().enumerate().flat_map(|(index, part)| solids(part, index)));
    for (nth, (index, area, one)) in solid.iter().enumerate() {
        let others = solid[..nth].iter().filter(|(other, own, _)| other != index && own.overlaps(*area));
        found.extend(others.map(|(.., other)| format!("{} covers {}", name(one), name(other))));
    }
    found
}

/// The areas that a piece takes. A seat and a band only take those of their parts, and some pieces are meant to lie on others.
fn solids(piece: &Piece, index: usize) -> Vec<(usize, Rect, &Piece)> {
    if piece.has("seat") || piece.has("band") {
        let parts = piece.parts.iter().flat_map(|part| solids(part, index));
        return parts.map(|(_, area, part)| (index, area.moved((piece.area.x, piece.area.y)), part)).collect();
    }
    let is_layer = ["backdrop", "sticker", "circle", "way-back", "unseen"].iter().any(|kind| piece.has(kind));
    Vec::from_iter((!is_layer).then_some((index, piece.area, piece)))
}

fn name(piece: &Piece) -> String {
    let text: String = piece.text().chars().take(40).collect();
    format!("{} “{text}”", piece.kinds.first().unwrap_or(&"a group"))
}
