//! The tabs for the other views, and the content of the open one.

mod calls;
mod lanes;
pub(super) mod picture;
mod space_time;

use quorum_kernel::{
    Text,
    inspect::{LaneOwners, view_about, view_title},
};

use super::plot;
use crate::{OpenView, ViewBody, ViewTab, open_run::OpenRun};

pub use quorum_lesson::views::{OPERATIONS, PICTURE, RING, SPACE_TIME};

/// The views that this run has, in the order of their tabs.
pub fn tabs(open_run: &OpenRun) -> Vec<ViewTab> {
    let (protocol, world) = (open_run.history.protocol(), open_run.history.run().world());
    let tab = |id: &str, title: Text| ViewTab { id: id.to_owned(), title, alarm: None };
    let mut tabs = Vec::from_iter(protocol.has_picture.then(|| tab(PICTURE, Text::new("view-picture"))));
    tabs.push(tab(SPACE_TIME, Text::new("view-space-time")));
    let clients = world.members().clients > 0;
    if quorum_lesson::views::has_operations(protocol, world) {
        tabs.push(ViewTab {
            alarm: calls::alarm(&open_run.operations),
            ..tab(OPERATIONS, Text::new("view-operations"))
        });
    }
    tabs.extend(world.ring().map(|ring| tab(RING, ring.title)));
    let drawn = protocol.lanes.filter(|lanes| clients || lanes.who != LaneOwners::Clients);
    tabs.extend(drawn.map(|lanes| tab(lanes.id, view_title(protocol.texts, lanes.id))));
    tabs.extend(world.state_tables().into_iter().map(|table| tab(&table.id, table.title)));
    tabs.extend(protocol.charts.iter().map(|chart| tab(chart.id, view_title(protocol.texts, chart.id))));
    tabs
}

/// The view that is open, if this run has it.
pub fn open(open_run: &OpenRun, tabs: &[ViewTab]) -> Option<OpenView> {
    let (protocol, run) = (open_run.history.protocol(), open_run.history.run());
    let id = open_run.view.clone().filter(|id| tabs.iter().any(|tab| tab.id == *id))?;
    if id == OPERATIONS {
        return Some(OpenView {
            id,
            about: Text::new("view-operations-about"),
            findings: calls::findings(&open_run.operations),
            models: crate::model_verdicts(open_run.operations.judgments(), &|at| calls::name(&open_run.operations, at)),
            body: ViewBody::Lanes(calls::lanes(&open_run.operations, run, open_run.history.at())),
        });
    }
    let without_findings =
        |about: Text, body| Some(OpenView { id: id.clone(), about, findings: Vec::new(), models: Vec::new(), body });
    if id == PICTURE {
        // Protocols can share their other text, but each has its own picture.
        return without_findings(view_about(protocol.id, &id), ViewBody::Picture(picture::draw(open_run)?.into()));
    }
    if id == SPACE_TIME {
        let diagram = space_time::draw(&open_run.diagram, &open_run.history)?;
        return without_findings(Text::new("view-space-time-about"), ViewBody::SpaceTime(diagram));
    }
    if let Some(info) = protocol.lanes.filter(|info| info.id == id) {
        return without_findings(view_about(protocol.texts, &id), ViewBody::Lanes(lanes::draw(run, info.who)));
    }
    if let Some(of) = protocol.charts.iter().find(|of| of.id == id) {
        let plot = plot::plot(run.chart(of.id), Text::new(of.nothing));
        return without_findings(view_about(protocol.texts, &id), ViewBody::Chart(plot));
    }
    if id == RING {
        let ring = run.world().ring()?;
        return without_findings(ring.about.clone(), ViewBody::Ring(ring));
    }
    let table = run.world().state_tables().into_iter().find(|table| table.id == id)?;
    without_findings(table.about.clone(), ViewBody::Board(table))
}
