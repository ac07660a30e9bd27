//! What a board shows, and the colors and names of its things.

use quorum_game::{
    frame::{Frame, Letter, Offer, Place},
    peaks::Peaks,
    table::{Table, Wording},
    trace::Trace,
};
use quorum_kernel::NodeId;
use quorum_text::{own_name, say};

use crate::piece::{Color, Focus};

/// One moment of a run, and what the reader can do with it.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// The moment.
    pub frame: &'a Frame,
    /// The run in each world. It can go on after the frame.
    pub traces: &'a [Trace],
    /// The most that the level shows.
    pub peaks: &'a Peaks,
    /// What the reader is doing.
    pub mode: Mode<'a>,
    /// The part of a win that they look at. `None` if they can't step through it.
    pub focus: Option<Focus>,
    /// How many steps were on the board before. The others are animated.
    pub seen: usize,
    /// The label of the move that glows.
    pub hinted: Option<&'a str>,
    /// The server that stops the learner, once they have found it.
    pub blocker: Option<NodeId>,
    /// Whether letters have the paper's names.
    pub is_formal: bool,
    /// Whether servers show the paper's variables.
    pub has_details: bool,
}

/// What the reader is doing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mode<'a> {
    /// They make moves, and a tap on the past takes the later ones back.
    Playing,
    /// They make moves in the sandbox, which has a slider for going back.
    Exploring,
    /// They step through a run, and a tap on the past goes there.
    Replaying,
    /// They point at one of these servers.
    Pointing(&'a [NodeId]),
    /// They see why a run has won. It has broken the rule with this ID, if that's known.
    Explaining(Option<&'a str>),
    /// They only look.
    Looking,
}

impl<'a> Subject<'a> {
    /// A moment without animation, hints or details.
    pub fn new(frame: &'a Frame, traces: &'a [Trace], peaks: &'a Peaks, mode: Mode<'a>) -> Self {
        let (focus, seen, hinted, blocker) = (None, usize::MAX, None, None);
        Self { frame, traces, peaks, mode, focus, seen, hinted, blocker, is_formal: false, has_details: false }
    }

    pub(crate) fn has_moves(&self) -> bool {
        matches!(self.mode, Mode::Playing | Mode::Exploring)
    }

    pub(crate) fn suspects(&self) -> &'a [NodeId] {
        if let Mode::Pointing(suspects) = self.mode { suspects } else { &[] }
    }

    /// Once the damage is done, the letters that are left no longer matter.
    pub(crate) fn shows_letters(&self) -> bool {
        self.has_moves() || !matches!(self.mode, Mode::Explaining(_)) && self.frame.table.alarm.is_none()
    }

    pub(crate) fn offers_on(&self, letter: &Letter) -> Vec<&'a Offer> {
        let is_on_it = |offer: &&Offer| matches!(&offer.place, Place::Letter(name) if *name == letter.name);
        self.frame.moves.iter().filter(is_on_it).collect()
    }

    /// The color of a node's body and lane.
    pub(crate) fn color_of(&self, table: &Table, node: NodeId) -> Color {
        let column = table.columns.iter().find(|column| column.node == node);
        match column.and_then(|column| column.badge.as_ref()?.era) {
            _ if node.is_client() => Color::Person(node.number().into()),
            Some(era) if era > 0 => Color::Era(era),
            _ if self.peaks.has_eras && table.ring.is_none() => Color::Plain,
            _ => Color::Server(node.number().into()),
        }
    }

    /// A letter has the color of its ballot or term, or else that of its sender.
    pub(crate) fn ink(&self, table: &Table, from: NodeId, wording: &Wording) -> Color {
        wording.era.filter(|era| *era > 0).map_or_else(|| self.color_of(table, from), Color::Era)
    }

    pub(crate) fn words_on(&self, wording: &Wording) -> String {
        say(if self.is_formal { &wording.formal } else { &wording.words })
    }
}

/// The ID under which a lesson's names have the picture for a node or a value.
pub fn picture_key(id: &str) -> String {
    format!("picture of {id}")
}

/// The name of the lesson's picture for a node or a value.
pub fn own_picture(id: &str) -> Option<String> {
    own_name(&picture_key(id))
}

/// A text up to the end of its first sentence.
pub fn first_sentence(text: &str) -> &str {
    let ends = ["! ", "? ", ". ", "！", "？", "。"].map(|mark| text.find(mark).map(|at| at + mark.trim_end().len()));
    &text[..ends.into_iter().flatten().min().unwrap_or(text.len())]
}
