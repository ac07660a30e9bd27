//! The tabs for the other views, and the content of the open one.

mod calls;
mod consistency;
mod lanes;
mod space_time;

use quorum_kernel::{
    LabProtocol, Text, World,
    inspect::{LaneOwners, Ring, view_about, view_title},
};

use super::plot;
use crate::{OpenView, ViewBody, ViewTab, open_run::OpenRun};

pub use calls::answered;
pub use consistency::verdicts as model_verdicts;
pub use quorum_lesson_core::views::{OPERATIONS, RING, SPACE_TIME};

/// The views that this run has, in the order of their tabs.
pub fn tabs<P: LabProtocol>(open_run: &OpenRun<P>) -> Vec<ViewTab> {
    let world = open_run.history.run().world();
    let tab = |id: &str, title: Text| ViewTab { id: id.to_owned(), title, alarm: None };
    let mut tabs = vec![tab(SPACE_TIME, Text::new("view-space-time"))];
    let clients = world.members().clients > 0;
    if quorum_lesson_core::views::has_operations(world) {
        tabs.push(ViewTab {
            alarm: calls::alarm(&open_run.operations),
            ..tab(OPERATIONS, Text::new("view-operations"))
        });
    }
    tabs.extend(ring::<P>(world).map(|ring| tab(RING, ring.title)));
    let drawn = P::LANES.filter(|lanes| clients || lanes.who != LaneOwners::Clients);
    tabs.extend(drawn.map(|lanes| tab(lanes.id, view_title(P::TEXTS, lanes.id))));
    tabs.extend(P::boards(world).into_iter().map(|board| tab(&board.id, board.title)));
    tabs.extend(P::CHARTS.iter().map(|chart| tab(chart.id, view_title(P::TEXTS, chart.id))));
    tabs
}

/// The key ring. `None` if the protocol doesn't have one.
fn ring<P: LabProtocol>(world: &World<P>) -> Option<Ring> {
    if P::RING { P::ring(world) } else { None }
}

/// The view that is open, if this run has it.
pub fn open<P: LabProtocol>(open_run: &OpenRun<P>, tabs: &[ViewTab]) -> Option<OpenView> {
    let run = open_run.history.run();
    let id = open_run.view.clone().filter(|id| tabs.iter().any(|tab| tab.id == *id))?;
    if id == OPERATIONS {
        return Some(OpenView {
            id,
            about: Text::new("view-operations-about"),
            findings: calls::findings(&open_run.operations),
            models: consistency::verdicts(open_run.operations.judgments(), &|at| calls::name(&open_run.operations, at)),
            body: ViewBody::Lanes(calls::lanes(&open_run.operations, run, open_run.history.at())),
        });
    }
    let without_findings =
        |about: Text, body| Some(OpenView { id: id.clone(), about, findings: Vec::new(), models: Vec::new(), body });
    if id == SPACE_TIME {
        let diagram = space_time::draw(&open_run.diagram, &open_run.history)?;
        return without_findings(Text::new("view-space-time-about"), ViewBody::SpaceTime(diagram));
    }
    if let Some(info) = P::LANES.filter(|info| info.id == id) {
        return without_findings(view_about(P::TEXTS, &id), ViewBody::Lanes(lanes::draw(run, info.who)));
    }
    // This is known at compile time, so protocols without charts don't contain the code for them.
    if const { !P::CHARTS.is_empty() }
        && let Some(of) = P::CHARTS.iter().find(|of| of.id == id)
    {
        let plot = plot::plot(P::chart(run.world(), run.monitor(), of.id), Text::new(of.nothing));
        return without_findings(view_about(P::TEXTS, &id), ViewBody::Chart(plot));
    }
    if id == RING {
        let ring = ring::<P>(run.world())?;
        return without_findings(ring.about.clone(), ViewBody::Ring(ring));
    }
    let board = P::boards(run.world()).into_iter().find(|board| board.id == id)?;
    without_findings(board.about.clone(), ViewBody::Board(board))
}
