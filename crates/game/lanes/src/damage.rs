//! Stages a story's damage: the people that it hurts, and the thing that they can't all have.

use quorum_game::table::{Exhibit, Mood, Person, Table};
use quorum_text::say;

use crate::{
    geometry::{Flow, Size},
    measure::{Font, SMALL},
    piece::{Color, Content, Expression, Figure, Piece},
    tokens::picture_of,
};

/// The alarm's words as a stamp. It's empty without an alarm.
pub fn stamp(table: &Table, room: Size) -> Piece {
    let Some(words) = table.alarm.as_ref().map(say) else { return Piece::default() };
    let inside = Size::new(room.width - 20, room.height - 10);
    let fitting = Piece::words_within(&words, &[24, 19, 16, 13].map(Font::hand), inside);
    fitting.unwrap_or_else(|| Piece::words(&words, SMALL, inside.width)).padded("alarm", (10, 3))
}

/// The stamp, and the scene if there's room for it.
pub fn stage(table: &Table, flow: Flow, room: Size) -> Piece {
    let side = flow.pick((room.width / 3).min(72), room.height - 6);
    let scene = if side >= 40 { scene(table, side) } else { Piece::default() };
    let left = flow.pick(Size::new(room.width - 12, 110), Size::new(room.width - scene.area.width - 16, room.height));
    let both = Piece::lined_up(flow.turned(), flow.pick(18, 8), vec![scene, stamp(table, left)]);
    let whole = if both.size().fits(room) { both } else { stamp(table, room) };
    whole.centered_in("damage", room)
}

/// Two people pull at one thing until it tears, or their different things clash. One person's thing breaks.
fn scene(table: &Table, side: i32) -> Piece {
    let hurt = Vec::from_iter(table.people.iter().filter(|person| person.mood == Mood::Hurt).take(2));
    let figure = |person: &&Person| {
        let figure = Figure { node: person.node, expression: Expression::Hurt, is_leader: false };
        Piece::art(Content::Figure(figure), side).colored(Color::Person(person.node.number().into())).class("pulls")
    };
    let mut prizes =
        Vec::from_iter(hurt.iter().filter_map(|it| picture_of(it.prize.as_ref()?.thing.as_ref()?, side * 3 / 4)));
    prizes.dedup();
    let middle = match &prizes[..] {
        [one, other] => {
            let small = |it: &Piece| Piece::art(it.content.clone(), side / 2).class("clashes");
            Piece::row(0, [small(one), small(other)])
        }
        _ => prizes.pop().or_else(|| at_stake(table, side * 3 / 4)).map(torn).unwrap_or_default(),
    };
    Piece::row(0, hurt.first().map(figure).into_iter().chain([middle]).chain(hurt.get(1).map(figure)))
}

/// The thing that a story is about, if nobody has it in their hands.
fn at_stake(table: &Table, side: i32) -> Option<Piece> {
    let of_exhibit = |exhibit: &Exhibit| match exhibit {
        Exhibit::Score { thing, count, due } if due > count => picture_of(thing, side),
        Exhibit::Key { .. } => Some(Piece::picture("key", side)),
        Exhibit::Coins { .. } => Some(Piece::picture("coin", side)),
        Exhibit::Shelf(shelf) => shelf.lost.iter().chain(&shelf.items).find_map(|item| picture_of(&item.value, side)),
        _ => None,
    };
    let tokens = table.columns.iter().flat_map(|it| &it.cells).flat_map(|cell| cell.was.iter().chain(&cell.token));
    let value = tokens
        .filter_map(|token| picture_of(token.thing.as_ref()?, side))
        .find(|it| matches!(it.content, Content::Picture(_)));
    value.or_else(|| table.columns.iter().rev().flat_map(|it| &it.exhibits).find_map(of_exhibit))
}

fn torn(thing: Piece) -> Piece {
    let half = |kind| Piece::art(thing.content.clone(), thing.area.width).class(kind).class("sticker");
    Piece::group(thing.size(), vec![half("left-half"), half("right-half")]).padded("", (4, 0))
}
