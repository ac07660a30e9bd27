//! The IDs of the views that a step can show.

use quorum_kernel::{
    LabProtocol, NodeId, World,
    inspect::{Board, ChartInfo},
};

/// The nodes and their messages.
pub const CLUSTER: &str = "cluster";
/// The space-time diagram, which every run has.
pub const SPACE_TIME: &str = "space-time";
/// Client requests and their replies.
pub const OPERATIONS: &str = "operations";
/// The key ring.
pub const RING: &str = "ring";

/// Whether a run has clients whose requests the linearizability check understands.
pub fn has_operations<P: LabProtocol>(world: &World<P>) -> bool {
    let client = NodeId::client(1);
    let means = |request: &&str| request.parse().is_ok_and(|request| P::meaning(client, &request, None).is_some());
    world.members().clients > 0 && P::sample_requests_in(world.config()).iter().any(means)
}

/// The general views, and those that the protocol declares.
pub(crate) fn ids<P: LabProtocol>(world: &World<P>) -> Vec<String> {
    let mut ids = vec![CLUSTER, SPACE_TIME];
    ids.extend(has_operations(world).then_some(OPERATIONS));
    ids.extend(P::RING.then_some(RING));
    ids.extend(P::LANES.map(|lanes| lanes.id));
    with_charts_and_boards(ids, P::CHARTS, P::boards(world))
}

fn with_charts_and_boards(mut ids: Vec<&str>, charts: &[ChartInfo], boards: Vec<Board>) -> Vec<String> {
    ids.extend(charts.iter().map(|chart| chart.id));
    ids.into_iter().map(str::to_owned).chain(boards.into_iter().map(|board| board.id)).collect()
}
