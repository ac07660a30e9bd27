//! The other side of the comparison: the `raft` crate (raft-rs), used as in its `five_mem_node` example.
//!
//! Five nodes with in-memory storage run on one thread. Eight-byte entries are proposed in batches of sixteen, and each
//! batch starts when the previous one is committed. A node processes all of its incoming messages, and then handles its
//! `Ready`. No ticks are needed once there's a leader. Entries are counted but not executed, which favors raft-rs.

use std::collections::VecDeque;

use raft::{Config, RawNode, prelude::Message, storage::MemStorage};
use slog::{Discard, Logger, o};

use crate::workload::{Counts, SERVERS, WINDOW};

/// Five nodes with a leader, and the messages in flight between them.
pub struct Peer {
    nodes: Vec<RawNode<MemStorage>>,
    inboxes: Vec<VecDeque<Message>>,
    counts: Counts,
}

impl Peer {
    /// Creates a cluster and elects its first node.
    pub fn new() -> Self {
        let ids: Vec<u64> = (1..=u64::from(SERVERS)).collect();
        let node = |id: &u64| {
            let config =
                Config { id: *id, max_size_per_msg: 1024 * 1024 * 1024, max_inflight_msgs: 256, ..Config::new(*id) };
            let storage = MemStorage::new_with_conf_state((ids.clone(), vec![]));
            RawNode::new(&config, storage, &Logger::root(Discard, o!())).expect("the configuration is valid")
        };
        let mut peer = Self {
            nodes: ids.iter().map(node).collect(),
            inboxes: vec![VecDeque::new(); ids.len()],
            counts: Counts::default(),
        };
        peer.nodes[0].campaign().expect("a follower can campaign");
        peer.handle_ready(0);
        peer.deliver_all();
        peer
    }

    /// Runs until `entries` more entries have been committed. Returns the counts for this call.
    pub fn run(&mut self, entries: u64) -> Counts {
        self.counts = Counts::default();
        while self.counts.entries < entries {
            for _ in 0..WINDOW {
                self.nodes[0].propose(Vec::new(), b"12345678".to_vec()).expect("the first node is the leader");
            }
            self.handle_ready(0);
            self.deliver_all();
        }
        self.counts
    }

    /// Delivers messages until none are in flight.
    fn deliver_all(&mut self) {
        while self.inboxes.iter().any(|inbox| !inbox.is_empty()) {
            for at in 0..self.nodes.len() {
                while let Some(message) = self.inboxes[at].pop_front() {
                    self.counts.messages += 1;
                    self.nodes[at].step(message).expect("the sender is a member");
                }
                self.handle_ready(at);
            }
        }
    }

    /// Processes a node's `Ready`, in the order that the documentation of `RawNode` requires.
    fn handle_ready(&mut self, at: usize) {
        if !self.nodes[at].has_ready() {
            return;
        }
        let store = self.nodes[at].raft.raft_log.store.clone();
        let mut ready = self.nodes[at].ready();
        self.send(ready.take_messages());
        self.count(at, ready.take_committed_entries().len());
        store.wl().append(ready.entries()).expect("entries are consecutive");
        if let Some(hard_state) = ready.hs() {
            store.wl().set_hardstate(hard_state.clone());
        }
        self.send(ready.take_persisted_messages());
        let mut light = self.nodes[at].advance(ready);
        if let Some(commit) = light.commit_index() {
            store.wl().mut_hard_state().set_commit(commit);
        }
        self.send(light.take_messages());
        self.count(at, light.take_committed_entries().len());
        self.nodes[at].advance_apply();
    }

    fn send(&mut self, messages: Vec<Message>) {
        for message in messages {
            let to = usize::try_from(message.to - 1).expect("five members");
            self.inboxes[to].push_back(message);
        }
    }

    /// Only counts entries at the leader, which learns of a commit first and would answer the clients.
    fn count(&mut self, at: usize, committed: usize) {
        if at == 0 {
            self.counts.entries += committed as u64;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn raft_rs_commits_all_proposed_entries() {
        let counts = Peer::new().run(1_600);
        assert_eq!(counts.entries, 1_600);
        assert!(counts.messages >= 8 * counts.entries, "a round trip to each of four followers: {counts:?}");
    }
}
