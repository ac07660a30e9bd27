//! Counts work without a clock, so that a test does the same on every machine.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering::Relaxed},
};

use quorum_kernel::{NodeId, Text, TraceEvent, World};

use crate::{JavaScript, State, spec};

/// Handling this much JSON takes about as long as a small event.
const BYTES_PER_EVENT: usize = 600;
/// With less data, only an endless loop can use up a handler's time, stack or memory.
const LITTLE_BYTES: usize = 4 << 10;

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

fn memory_bytes(world: &World<JavaScript>, node: NodeId) -> usize {
    if let Some(State::Server(server)) = world.node(node).state { server.memory.0.len() } else { 0 }
}

fn disk_bytes(world: &World<JavaScript>, node: NodeId) -> usize {
    world.node(node).disk.values().map(|json| json.0.len()).sum()
}

/// No contract asks for snapshots or batches. So a design isn't wrong if a long run makes it too large for the sandbox.
pub fn has_outgrown_limits(world: &World<JavaScript>, why: &Text) -> bool {
    let Some((server, mistake)) = spec::mistake(world) else { return why.id == "node-flood" };
    match mistake.rule() {
        "too-large" | "too-many" | "too-much" | "own-messages" | "timer-time" | "timer" => true,
        "time" | "memory" | "recursion" => {
            memory_bytes(world, server) + disk_bytes(world, server) + mistake.handler.len() > LITTLE_BYTES
        }
        _ => false,
    }
}
