//! Collects the content of the nodes' cards.

use super::views::picture;
use crate::{CardsView, NodeState, OpenView, PictureView, ViewBody, open_run::OpenRun};

/// Under load, a picture takes long to draw, so this copies it if it's the open `view`.
pub fn view(open_run: &OpenRun, view: Option<&OpenView>) -> CardsView {
    let world = open_run.history.run().world();
    let state = |node| NodeState { node, disk: world.durable(node), memory: world.memory(node).unwrap_or_default() };
    CardsView {
        texts: open_run.history.protocol().texts.to_owned(),
        picture: match view.map(|view| &view.body) {
            Some(ViewBody::Picture(drawn)) => Some(PictureView::clone(drawn)),
            _ => picture::draw(open_run),
        },
        states: world.members().iter().map(state).collect(),
    }
}
