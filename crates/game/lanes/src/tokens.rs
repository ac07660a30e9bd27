//! The small things on the board: values, faces, terms, and the cells that hold them.

use quorum_game::table::{Cell, CellState, Row, Token};
use quorum_kernel::NodeId;
use quorum_text::{name, say};

use crate::{
    geometry::{Flow, Size},
    measure::{Font, SMALL},
    piece::{Color, Content, Piece},
    subject::own_picture,
};

/// A value's picture or a person's face, if it has one.
pub fn picture_of(id: &str, side: i32) -> Option<Piece> {
    let content = match id.parse::<NodeId>().ok().filter(|node| node.is_client()) {
        Some(client) => Content::Face(client),
        None => Content::Picture(own_picture(id)?),
    };
    Some(Piece::art(content, side).labeled(name(id)))
}

/// A node's head, or the lesson's picture for it.
pub fn face(node: NodeId, side: i32) -> Piece {
    Piece::art(own_picture(&node.to_string()).map_or(Content::Face(node), Content::Picture), side)
}

/// The number of a ballot or a term, in its color. `unit` is the word for it.
pub fn era(number: u32, unit: Option<&str>) -> Piece {
    let shown = if number == 0 { "–".to_owned() } else { number.to_string() };
    let words = unit.map_or_else(|| shown.clone(), |unit| format!("{unit} {shown}"));
    Piece::line(&words, SMALL).padded("era", (4, 0)).colored(era_color(Some(number)))
}

pub fn era_color(era: Option<u32>) -> Option<Color> {
    era.map(|era| if era == 0 { Color::Plain } else { Color::Era(era) })
}

/// A token's picture, words and term, in at most this width.
pub fn token(token: &Token, side: i32, font: Font, width: i32) -> Piece {
    let picture =
        token.thing.as_deref().and_then(|id| picture_of(id, if token.lease.is_some() { side * 2 / 3 } else { side }));
    let value = token.thing.as_ref().filter(|_| picture.is_none()).map(name);
    let words = Vec::from_iter(value.into_iter().chain(token.words.as_ref().map(say))).join(" ");
    let picture = picture.map(|picture| match token.lease {
        Some(_) => Piece { content: Content::Dial(token.lease), ..picture.centered_in("dial", Size::square(side)) },
        None => picture,
    });
    let font = if font.narrowest(&words) > width { SMALL } else { font };
    let parts = picture.into_iter().chain([Piece::words(&words, font, width)]).chain(token.era.map(|it| era(it, None)));
    Piece::packed(Flow::Down, width, 3, parts.collect())
}

/// A row's name: “seat 1”.
pub fn row_title(row: &Row) -> String {
    let title = row.title.words.as_ref().map(say).or(row.title.thing.as_ref().map(name));
    Vec::from_iter(title.into_iter().chain(row.number.map(|number| number.to_string()))).join(" ")
}

/// A cell of this size, and whether it has room for its content. `unit` is the word for a term.
pub fn cell(cell: &Cell, row: &Row, size: Size, unit: Option<&str>) -> (Piece, bool) {
    let note = match cell.state {
        CellState::Shut => Some(t!("board-shut")),
        // A vote gives way to one in a later round.
        CellState::Faded if row.title.era.is_some() => Some(t!("board-cell-faded")),
        CellState::Faded => Some(t!("board-cell-erased")),
        CellState::Unsaved => Some(t!("board-cell-unsaved")),
        CellState::Empty | CellState::Filled => None,
    };
    let room = Size::new(size.width - 6, size.height - 2);
    let fitting = contents(cell, note.as_deref(), room, unit).into_iter().find(|content| content.size().fits(room));
    let is_whole = fitting.is_some();
    let content = fitting.unwrap_or_else(|| Piece::line("…", SMALL));

    let said = |it: &Token| token(&Token { thing: None, ..it.clone() }, 0, SMALL, i32::MAX).text();
    let in_words = |it: &Token| format!("{} {}", it.thing.as_ref().map(name).unwrap_or_default(), said(it));
    let mut spoken = vec![row_title(row)];
    spoken.extend(cell.token.iter().map(in_words).chain(note));
    spoken.extend(cell.was.iter().map(|old| format!("{} {}", t!("board-was"), in_words(old))));
    spoken.extend(cell.is_final.then(|| t!("board-cell-final")));
    spoken.extend((cell.state == CellState::Empty).then(|| t!("board-cell-empty")));
    // With a new key, new content pops up.
    let key = cell.token.iter().map(in_words).collect();
    let mut piece = content.class("content").keyed(key).centered_in("cell", size).class_if(cell.is_final, "final");
    piece.parts.extend(cell.was.as_ref().and_then(old_picture));
    let color = era_color(cell.token.as_ref().and_then(|token| token.era).or(row.title.era));
    (piece.fact("data-state", &format!("{:?}", cell.state)).colored(color).labeled(spoken.join(", ")), is_whole)
}

/// The ways to draw what's in a cell, starting with the one that says the most.
fn contents(cell: &Cell, note: Option<&str>, room: Size, unit: Option<&str>) -> Vec<Piece> {
    let note = note.and_then(|note| Piece::words_within(note, &[SMALL], room)).map(|note| note.class("aside"));
    let Some(own) = &cell.token else { return vec![note.unwrap_or_default()] };
    let old = cell.was.as_ref().filter(|old| old_picture(old).is_none());
    let was = old.map(|old| token(&Token { era: None, ..old.clone() }, 18, SMALL, room.width).class("was"));
    let plain = Token { era: None, ..own.clone() };
    let mut ways = Vec::new();
    for (was, note) in [(&was, &note), (&was, &None), (&None, &None)] {
        for unit in [unit, None] {
            let sizes = [(room.height - 4, 14), (room.height - 18, 13), (22, 12), (16, 12)];
            for (side, font) in sizes.into_iter().filter(|(side, _)| *side >= if unit.is_some() { 22 } else { 16 }) {
                let value = token(&plain, side.min(44), Font::plain(font), room.width);
                let parts =
                    was.iter().cloned().chain([value]).chain(own.era.map(|it| era(it, unit))).chain(note.clone());
                ways.push(Piece::packed(Flow::Down, room.width, 2, parts.collect()));
                if ways.last().is_some_and(|way| way.size().fits(room)) {
                    return ways;
                }
            }
        }
    }
    ways
}

fn old_picture(token: &Token) -> Option<Piece> {
    Some(picture_of(token.thing.as_ref()?, 18)?.padded("was", (2, 2)).class("sticker"))
}
