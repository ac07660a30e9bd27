//! Notes on the stage, each next to the node, message or link that it's about.

use quorum_scene_core::{NoteAnchor, Scene};
use yew::Html;

use crate::stage_props::Selection;

use super::{
    geometry::{Point, point},
    text::{text_width, wrap},
};

/// The width of a bubble in pixels.
const WIDTH: f64 = 232.0;
/// The width of its text, less than it really is because some words are bold, or have a message's shape before them.
const TEXT_WIDTH: f64 = 146.0;

#[derive(Clone, PartialEq)]
pub struct Bubble {
    pub id: String,
    /// What it's about. `None` if it isn't about anything on the stage.
    pub at: Option<NoteAnchor>,
    pub words: Html,
    /// The same without markup, to estimate the size before the bubble is rendered.
    pub plain: String,
}

impl Bubble {
    /// The item on the stage that the note is about, if it's there. If a message is no longer there, it's the receiver.
    pub fn target(&self, scene: &Scene) -> Option<Selection> {
        match self.at.as_ref()? {
            NoteAnchor::Node(id) => Some(Selection::Node(*id)),
            NoteAnchor::Link(a, b) => Some(Selection::Link(*a.min(b), *a.max(b))),
            NoteAnchor::Message(id) if scene.flights.iter().any(|flight| flight.id == *id) => {
                Some(Selection::Message(id.clone()))
            }
            NoteAnchor::Message(id) => {
                let (_, to) = id.split_once(' ')?.0.split_once('>')?;
                to.parse().ok().map(Selection::Node)
            }
        }
    }

    /// The estimated width and height in pixels.
    pub(super) fn size(&self) -> Point {
        // The browser also breaks a long Chinese phrase, which `wrap` keeps on one line.
        let lines = wrap(&self.plain, TEXT_WIDTH, 13.0, false);
        let lines: f64 = lines.iter().map(|line| (text_width(line, 13.0, false) / TEXT_WIDTH).ceil()).sum();
        point(WIDTH, lines * 20.0 + 24.0)
    }
}
