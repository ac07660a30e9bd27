//! The IDs of the views that a step can show.

use quorum_kernel::NodeId;
use quorum_sim::{AnyWorld, ProtocolInfo};

/// The nodes and their messages.
pub const CLUSTER: &str = "cluster";
/// The picture of what the protocol is about.
pub const PICTURE: &str = "picture";
/// The space-time diagram, which every run has.
pub const SPACE_TIME: &str = "space-time";
/// Client requests and their replies.
pub const OPERATIONS: &str = "operations";
/// The key ring.
pub const RING: &str = "ring";
/// The ring's servers with a thousand sample keys, by `key mod n`. The learner adds and removes servers, without
/// changing the run.
pub const PLAY_MODULO: &str = "play-modulo";
/// The same on a ring, around which the learner can also drag the servers.
pub const PLAY_RING: &str = "play-ring";
/// The same with a slider for the number of points per server.
pub const PLAY_POINTS: &str = "play-points";

/// Whether a run has clients whose requests the linearizability check understands.
pub fn has_operations(protocol: &ProtocolInfo, world: &dyn AnyWorld) -> bool {
    let meaning = |request: &&str| (protocol.meaning)(NodeId::client(1), &protocol.parse_request(request)?, None);
    world.members().clients > 0 && world.sample_requests().iter().any(|request| meaning(request).is_some())
}

/// The general views, and those that the protocol declares.
pub fn ids(protocol: &ProtocolInfo, world: &dyn AnyWorld) -> Vec<String> {
    let mut ids = vec![CLUSTER, SPACE_TIME];
    ids.extend(protocol.has_picture.then_some(PICTURE));
    ids.extend(has_operations(protocol, world).then_some(OPERATIONS));
    ids.extend(protocol.has_ring.then_some(RING));
    if world.ring().is_some_and(|ring| !ring.points.is_empty()) {
        ids.extend([PLAY_MODULO, PLAY_RING, PLAY_POINTS]);
    }
    ids.extend(protocol.lanes.map(|lanes| lanes.id));
    ids.extend(protocol.charts.iter().map(|chart| chart.id));
    ids.into_iter().map(str::to_owned).chain(world.state_tables().into_iter().map(|table| table.id)).collect()
}
