//! Our side of the comparison with raft-rs: the kernel applies Raft's actions without recording them.
//!
//! There are five servers, and sixteen clients with one pending request each. So, as in the raft-rs benchmark, the
//! leader gets sixteen proposals before the first one is committed. Messages arrive in order, and no timers are needed
//! once there's a leader. This side does more work than raft-rs: requests and replies are messages too, and a key-value
//! store with client sessions executes every entry on every server.

use std::collections::VecDeque;

use quorum_common::machine::Command;
use quorum_kernel::{Action, Members, NodeId, Step, Timing, Trace, TraceEvent, World};
use quorum_raft::raft::{Config, Message, Raft, Timer};

use crate::workload::{Counts, SERVERS, WINDOW};

/// A running cluster with a leader.
pub struct Cluster {
    world: World<Raft>,
    trace: Trace<Raft>,
    /// The messages in flight, oldest first.
    in_flight: VecDeque<(NodeId, NodeId, Message)>,
    counts: Counts,
    request: Command,
}

impl Cluster {
    /// Creates a cluster, elects its first server, and sends the first requests.
    pub fn new() -> Self {
        let mut cluster = Self {
            world: World::new(Config::new(SERVERS, WINDOW), Timing::Asynchronous),
            trace: Trace::default(),
            in_flight: VecDeque::new(),
            counts: Counts::default(),
            // Eight bytes, as in the raft-rs benchmark.
            request: Command::Put { key: "k".into(), value: "12345678".into() },
        };
        cluster.world.start(&mut cluster.trace);
        cluster.collect_events();
        cluster.apply(Action::Step(Step::Fire { node: NodeId::server(1), timer: Timer::Election }));
        while let Some((from, to, message)) = cluster.in_flight.pop_front() {
            cluster.apply(Action::Step(Step::Deliver { from, to, message }));
        }
        let Members { clients, .. } = cluster.world.members();
        (1..=clients).for_each(|client| cluster.send_request(NodeId::client(client)));
        cluster
    }

    /// Runs until `entries` more entries have been committed and answered. Returns the counts for this call.
    pub fn run(&mut self, entries: u64) -> Counts {
        self.counts = Counts::default();
        while self.counts.entries < entries {
            let (from, to, message) = self.in_flight.pop_front().expect("sixteen requests are pending");
            self.counts.messages += 1;
            self.apply(Action::Step(Step::Deliver { from, to, message }));
        }
        self.counts
    }

    fn send_request(&mut self, client: NodeId) {
        self.apply(Action::Step(Step::Invoke { client, request: self.request.clone() }));
    }

    fn apply(&mut self, action: Action<Raft>) {
        self.world.apply(&action, &mut self.trace).expect("a sent message can be delivered");
        if let Some(client) = self.collect_events() {
            self.counts.entries += 1;
            self.send_request(client);
        }
    }

    /// Queues the messages that the last action sent. Returns the client that got a reply, if any.
    fn collect_events(&mut self) -> Option<NodeId> {
        let mut answered = None;
        for event in self.trace.happened.drain(..) {
            match event {
                TraceEvent::Sent { from, to, message } => self.in_flight.push_back((from, to, message)),
                TraceEvent::Replied { client, .. } => answered = Some(client),
                _ => {}
            }
        }
        answered
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_takes_a_round_trip_to_every_server_and_one_to_its_client() {
        let counts = Cluster::new().run(1_600);
        assert_eq!((counts.entries, counts.messages), (1_600, 16_000));
    }
}
