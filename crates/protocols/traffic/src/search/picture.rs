//! The flow of searches through the coordinator to the queues of the shards' copies.

use quorum_kernel::{
    NodeId,
    inspect::{Cargo, Picture, PictureInfo, PictureSource, Station},
    text,
};

use super::{COORDINATOR, Search, State, config::shard_of};
use crate::users::picture::{flow, job};

pub const PICTURE: PictureInfo<Search> = PictureInfo { draw, cargo: |_| Cargo::Plain };

fn draw(source: &PictureSource<'_, Search>) -> Picture {
    let (world, config) = (source.world, source.world.config());
    let station = |node: NodeId| {
        let shard = if let Some(State::Shard(shard)) = world.node(node).state { Some(shard) } else { None };
        let calls = shard.into_iter().flat_map(|it| it.queue.iter().map(|(call, _)| call).chain(it.stalled.keys()));
        let status = match shard {
            Some(shard) if shard.is_recovering => text!("search-recovering"),
            Some(shard) if !shard.stalled.is_empty() => text!("search-slow"),
            _ => text!("search-group-shard", shard = u32::from(shard_of(node))),
        };
        Station { node, status: Some(status), jobs: calls.map(|call| job(world, *call)).collect(), limit: config.queue }
    };
    flow(source, vec![(COORDINATOR, None)], world.members().server_ids().skip(1).map(station).collect())
}
