//! Collects the content of the nodes' cards.

use super::{handovers, views::picture};
use crate::{CardsView, NodeState, open_run::OpenRun};

pub fn view(open_run: &OpenRun) -> CardsView {
    let world = open_run.history.run().world();
    let state = |node| NodeState { node, disk: world.durable(node), memory: world.memory(node).unwrap_or_default() };
    let frame = open_run.player.as_ref().and_then(|player| player.lesson().lesson.steps.get(player.step()));
    let frame = frame.map(|step| &step.frame);
    let chosen = open_run.inspected.filter(|_| open_run.player.is_none());
    CardsView {
        handovers: chosen.map(|server| handovers::to_server(&open_run.history, server)).unwrap_or_default(),
        hides: frame.map(|frame| frame.hides.clone()).unwrap_or_default(),
        letters: frame.map(|frame| frame.letters.clone()).unwrap_or_default(),
        texts: open_run.history.protocol().texts.to_owned(),
        picture: picture::draw(open_run),
        states: world.members().iter().map(state).collect(),
    }
}
