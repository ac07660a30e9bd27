//! Measures the throughput of our Raft and of raft-rs. They take turns, so that noise affects both equally.

use serde::{Deserialize, Serialize};

use crate::{clock, cluster::Cluster, recorded, workload::Counts};

/// How many entries a round commits.
const ROUND: u64 = 40_000;
/// The number of rounds. The fastest round counts, because it had the least interference.
const ROUNDS: usize = 9;

/// The results for one platform: native, or wasm in a browser.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Rates {
    /// The kernel without recording.
    pub kernel: Counts,
    /// raft-rs, if it was built in.
    pub peer: Option<Counts>,
    /// The simulator with recording.
    pub recorded: Counts,
}

/// Measures all rates.
pub fn measure() -> Rates {
    let (mut kernel, mut peer, mut recorded) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        kernel.push(kernel_round());
        peer.extend(peer_round());
        recorded.push(recorded::record(recorded::EVENTS).1);
    }
    let peer = (!peer.is_empty()).then(|| fastest(peer));
    Rates { kernel: fastest(kernel), peer, recorded: fastest(recorded) }
}

fn kernel_round() -> Counts {
    let mut cluster = Cluster::new();
    timed(|| cluster.run(ROUND))
}

#[cfg(feature = "raft-rs")]
fn peer_round() -> Option<Counts> {
    let mut peer = crate::peer::Peer::new();
    Some(timed(|| peer.run(ROUND)))
}

#[cfg(not(feature = "raft-rs"))]
fn peer_round() -> Option<Counts> {
    None
}

fn timed(run: impl FnOnce() -> Counts) -> Counts {
    let start = clock::now();
    let counts = run();
    Counts { seconds: clock::now() - start, ..counts }
}

fn fastest(rounds: Vec<Counts>) -> Counts {
    rounds.into_iter().min_by(|a, b| a.seconds.total_cmp(&b.seconds)).expect("there is at least one round")
}
