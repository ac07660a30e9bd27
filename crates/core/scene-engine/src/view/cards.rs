//! Collects the content of the nodes' cards.

use super::views::picture;
use crate::{CardsView, NodeState, open_run::OpenRun};

pub fn view(open_run: &OpenRun) -> CardsView {
    let world = open_run.history.run().world();
    let state = |node| NodeState { node, disk: world.durable(node), memory: world.memory(node).unwrap_or_default() };
    CardsView {
        texts: open_run.history.protocol().texts.to_owned(),
        picture: picture::draw(open_run),
        states: world.members().iter().map(state).collect(),
    }
}
