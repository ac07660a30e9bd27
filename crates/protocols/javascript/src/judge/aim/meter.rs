//! Counts work without a clock, so that a test does the same on every machine.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering::Relaxed},
};

use quorum_kernel::{NodeId, TraceEvent, World};

use crate::{JavaScript, State};

/// Handling this much JSON takes about as long as a small event.
const BYTES_PER_EVENT: usize = 600;

/// The work that a cluster and all of its copies have done. An event with a lot of data counts as several.
#[derive(Clone, Default)]
pub struct Meter(Arc<AtomicUsize>);

impl Meter {
    pub fn events(&self) -> usize {
        self.0.load(Relaxed) / BYTES_PER_EVENT
    }

    pub fn add(&self, world: &World<JavaScript>, happened: &[TraceEvent<JavaScript>]) {
        let bytes = happened.iter().map(|event| match event {
            TraceEvent::Sent { message, .. } => message.body.0.len(),
            // The harness reuses most of its work on the disk's fields.
            TraceEvent::Delivered { to: node, .. } | TraceEvent::Fired { node, .. } => {
                memory_bytes(world, *node) + disk_bytes(world, *node) / 30
            }
            TraceEvent::Wrote { write, .. } => write.value.as_ref().map_or(0, |json| json.0.len() / 12),
            TraceEvent::Crashed { node, .. } => 2 * disk_bytes(world, *node),
            _ => 0,
        });
        self.0.fetch_add(bytes.sum::<usize>().max(BYTES_PER_EVENT), Relaxed);
    }
}

pub fn memory_bytes(world: &World<JavaScript>, node: NodeId) -> usize {
    if let Some(State::Server(server)) = world.node(node).state { server.memory.0.len() } else { 0 }
}

pub fn disk_bytes(world: &World<JavaScript>, node: NodeId) -> usize {
    world.node(node).disk.values().map(|json| json.0.len()).sum()
}
