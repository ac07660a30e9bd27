//! What a layout consists of: boxes inside boxes, and paths. Their kinds are the style sheet's class names.

use quorum_game::{
    Press,
    frame::Verb,
    table::{Lease, Mood},
};
use quorum_kernel::NodeId;

use crate::{
    geometry::{Flow, Point, Rect, Size, most},
    measure::Font,
};

/// A box on the board.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Piece {
    /// Its place in the box around it.
    pub area: Rect,
    /// What it is, and then the states that it's in. A box that only groups others has none.
    pub kinds: Vec<&'static str>,
    /// The IDs of the things that it stands for, each with its attribute's name.
    pub facts: Vec<(&'static str, String)>,
    /// It identifies the piece from one layout to the next.
    pub key: Option<String>,
    /// Its own color, which its parts share.
    pub color: Option<Color>,
    /// What's drawn in it.
    pub content: Content,
    /// What a screen reader says instead of its content.
    pub label: Option<String>,
    /// What a press on it does.
    pub action: Option<Action>,
    /// If it's new, when it appears, in milliseconds.
    pub delay: Option<i32>,
    /// The boxes in it.
    pub parts: Vec<Piece>,
}

/// What's drawn in a box.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Content {
    /// Only what its kind looks like.
    #[default]
    Nothing,
    /// Text that's already broken into lines.
    Lines(Vec<String>, Font),
    /// The picture with this name.
    Picture(String),
    /// A verb's symbol.
    Verb(Verb),
    /// A person or a server, from head to toe.
    Figure(Figure),
    /// Only the head of one.
    Face(NodeId),
    /// A circle that drains with a lease.
    Dial(Option<Lease>),
    /// Lines, and how many milliseconds it takes to draw a new one.
    Strokes(Vec<Stroke>, i32),
}

/// How a person or a server looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figure {
    /// It decides the body.
    pub node: NodeId,
    /// The face.
    pub expression: Expression,
    /// Whether it wears a crown.
    pub is_leader: bool,
}

/// A face.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it")]
pub enum Expression {
    Calm,
    Waiting,
    Happy,
    Cross,
    Shocked,
    Hurt,
    Down,
    Frozen,
}

impl From<Mood> for Expression {
    fn from(mood: Mood) -> Self {
        match mood {
            Mood::Calm => Self::Calm,
            Mood::Waiting => Self::Waiting,
            Mood::Happy => Self::Happy,
            Mood::Hurt => Self::Hurt,
        }
    }
}

/// A color has one meaning in a level: servers only have their own if there are no ballots or terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Color {
    /// A ballot or a term, from 1.
    Era(u32),
    /// The person with this number.
    Person(u32),
    /// The server with this number.
    Server(u32),
    /// It means nothing.
    Plain,
}

/// What a press does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// It's passed on to the game, this many times. If that's 0, the button is disabled.
    Press(Press, usize),
    /// It opens a card with what has no room on the board.
    Unfold(Box<Piece>),
    /// It shows another part of a win.
    Focus(Focus),
}

/// The part of a win that's on the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    /// All of it.
    Run,
    /// The moment at the step with this index.
    Step(usize),
}

/// A line on the board.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stroke {
    /// It identifies the line from one layout to the next.
    pub key: String,
    /// What it is, and then the states that it's in.
    pub kinds: Vec<&'static str>,
    /// Its color.
    pub color: Color,
    /// Its shape, as SVG's path data.
    pub path: String,
    /// If it's new, when it's drawn, in milliseconds.
    pub delay: Option<i32>,
    /// What travels along it then.
    pub cargo: Option<Piece>,
}

impl Stroke {
    pub(crate) fn new(key: String, kind: &'static str, color: Color, path: String) -> Self {
        Self { key, kinds: vec![kind], color, path, delay: None, cargo: None }
    }
}

impl Piece {
    pub(crate) fn new(kind: &'static str, size: Size) -> Self {
        Self::group(size, Vec::new()).class(kind)
    }

    pub(crate) fn group(size: Size, parts: Vec<Self>) -> Self {
        Self { area: Rect::new((0, 0), size), parts, ..Self::default() }
    }

    pub(crate) fn art(content: Content, side: i32) -> Self {
        Self { content, ..Self::group(Size::square(side), Vec::new()) }
    }

    pub(crate) fn picture(name: &str, side: i32) -> Self {
        Self::art(Content::Picture(name.to_owned()), side)
    }

    /// Text that's at most this wide.
    pub(crate) fn words(text: &str, font: Font, width: i32) -> Self {
        let lines = font.wrap(text, width);
        let size = Size::new(most(lines.iter().map(|line| font.width(line))), lines.len() as i32 * font.line_height());
        Self { content: Content::Lines(lines, font), ..Self::group(size, Vec::new()) }
    }

    /// Text on one line.
    pub(crate) fn line(text: &str, font: Font) -> Self {
        Self::words(text, font, i32::MAX)
    }

    /// Text in the first of these fonts in which it fits without dividing a word.
    pub(crate) fn words_within(text: &str, fonts: &[Font], room: Size) -> Option<Self> {
        let fonts = fonts.iter().filter(|font| font.narrowest(text) <= room.width);
        fonts.map(|font| Self::words(text, *font, room.width)).find(|words| words.size().fits(room))
    }

    /// Pieces one after the other, centered on a line.
    pub(crate) fn lined_up(flow: Flow, gap: i32, mut parts: Vec<Self>) -> Self {
        parts.retain(|part| part.area.width > 0);
        let across = most(parts.iter().map(|part| flow.across(part.size())));
        let mut along = 0;
        for part in &mut parts {
            (part.area.x, part.area.y) = flow.point(along, (across - flow.across(part.size())) / 2);
            along += flow.along(part.size()) + gap;
        }
        Self::group(flow.size((along - gap).max(0), across), parts)
    }

    pub(crate) fn row(gap: i32, parts: impl IntoIterator<Item = Self>) -> Self {
        Self::lined_up(Flow::Right, gap, parts.into_iter().collect())
    }

    pub(crate) fn column(gap: i32, parts: impl IntoIterator<Item = Self>) -> Self {
        Self::lined_up(Flow::Down, gap, parts.into_iter().collect())
    }

    /// Pieces that fill the room `across` a lane before they take more along it.
    pub(crate) fn packed(flow: Flow, across: i32, gap: i32, parts: Vec<Self>) -> Self {
        let (mut lines, mut used) = (Vec::<Vec<Self>>::new(), 0);
        for part in parts.into_iter().filter(|part| part.area.width > 0) {
            let size = flow.across(part.size());
            match lines.last_mut().filter(|_| used + gap + size <= across) {
                Some(line) => {
                    line.push(part);
                    used += gap + size;
                }
                None => {
                    lines.push(vec![part]);
                    used = size;
                }
            }
        }
        Self::lined_up(flow, gap, lines.into_iter().map(|line| Self::lined_up(flow.turned(), gap, line)).collect())
    }

    /// A box with this piece in its middle.
    pub(crate) fn centered_in(self, kind: &'static str, size: Size) -> Self {
        Self::group(size, vec![self.around((size.width / 2, size.height / 2))]).class(kind)
    }

    /// A box with this much room to each side of this piece, and above and below it.
    pub(crate) fn padded(self, kind: &'static str, (x, y): Point) -> Self {
        let size = Size::new(self.area.width + 2 * x, self.area.height + 2 * y);
        self.centered_in(kind, size)
    }

    pub(crate) fn size(&self) -> Size {
        self.area.size()
    }

    pub(crate) fn at(self, corner: Point) -> Self {
        Self { area: Rect::new(corner, self.size()), ..self }
    }

    pub(crate) fn around(self, center: Point) -> Self {
        Self { area: Rect::around(center, self.size()), ..self }
    }

    pub(crate) fn class(self, kind: &'static str) -> Self {
        self.class_if(true, kind)
    }

    pub(crate) fn class_if(mut self, condition: bool, kind: &'static str) -> Self {
        self.kinds.extend(Some(kind).filter(|kind| condition && !kind.is_empty()));
        self
    }

    pub(crate) fn fact(mut self, name: &'static str, value: &(impl ToString + ?Sized)) -> Self {
        self.facts.push((name, value.to_string()));
        self
    }

    pub(crate) fn keyed(self, key: String) -> Self {
        Self { key: Some(key), ..self }
    }

    pub(crate) fn colored(self, color: impl Into<Option<Color>>) -> Self {
        Self { color: color.into(), ..self }
    }

    pub(crate) fn labeled(self, label: String) -> Self {
        Self { label: Some(label), ..self }
    }

    pub(crate) fn does(self, action: Action) -> Self {
        Self { action: Some(action), ..self }
    }

    pub(crate) fn after(self, delay: Option<i32>) -> Self {
        Self { delay, ..self }
    }

    /// Whether it's of this kind, or in this state.
    pub fn has(&self, kind: &str) -> bool {
        self.kinds.contains(&kind)
    }

    /// This piece and all that are in it, each with its area relative to the box around this one.
    pub fn all(&self) -> Vec<(Rect, &Self)> {
        let mut all = vec![(self.area, self)];
        let mut next = 0;
        while let Some((area, piece)) = all.get(next).copied() {
            all.extend(piece.parts.iter().map(|part| (part.area.moved((area.x, area.y)), part)));
            next += 1;
        }
        all
    }

    /// All of its text.
    pub fn text(&self) -> String {
        let own = if let Content::Lines(lines, _) = &self.content { lines.concat() } else { String::new() };
        let texts = [own].into_iter().chain(self.parts.iter().map(Self::text)).filter(|text| !text.is_empty());
        Vec::from_iter(texts).join(" ")
    }
}
