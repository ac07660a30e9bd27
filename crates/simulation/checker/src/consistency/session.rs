//! The session guarantees of Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994, §3.
//!
//! Each guarantee names writes that a read has to *reflect*: the read returns that write's value, or a newer one. The
//! paper knows what each server stores, and in which order. A history only shows answers. So here, a write is newer
//! than the writes that could have caused it, and each client can order the other writes in any one way.

use super::{
    OutOfSteps, Steps,
    causal::{Explanation, Source},
};

/// A session guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// A client sees its own writes.
    ReadYourWrites,
    /// A client keeps seeing the writes that it has seen.
    MonotonicReads,
    /// A client that has seen a write also sees the writer's earlier writes, and sees them as older.
    MonotonicWrites,
    /// A client that has seen a write also sees what the writer had read before, and sees it as older.
    WritesFollowReads,
}

impl Guarantee {
    /// Whether each client has an order of the writes in which all its reads reflect what they have to.
    pub(super) fn holds(self, explanation: &Explanation<'_>, steps: &mut Steps) -> Result<bool, OutOfSteps> {
        let calls = explanation.calls.len();
        for client in 0..explanation.calls.clients {
            steps.spend(calls * calls.div_ceil(64))?;
            let mut order = explanation.causal_order.clone();
            for (read, source) in explanation.reads_of(client) {
                for write in self.to_reflect(explanation, read, steps)? {
                    if !explanation.competes(write, read) {
                        continue;
                    }
                    let Source::Write(source) = source else { return Ok(false) };
                    if !order.add(write, source, steps)? {
                        return Ok(false);
                    }
                }
            }
        }
        Ok(true)
    }

    /// The calls that a read has to reflect, if they write its key.
    fn to_reflect(
        self,
        explanation: &Explanation<'_>,
        read: usize,
        steps: &mut Steps,
    ) -> Result<Vec<usize>, OutOfSteps> {
        let calls = explanation.calls;
        let seen_before = |call: usize| calls.earlier(call).filter_map(|earlier| explanation.write_seen(earlier));
        steps.spend(calls.len())?;
        match self {
            Self::ReadYourWrites => return Ok(calls.earlier(read).collect()),
            Self::MonotonicReads => return Ok(seen_before(read).collect()),
            Self::MonotonicWrites | Self::WritesFollowReads => {}
        }
        let mut writes = Vec::new();
        for seen in seen_before(read) {
            steps.spend(calls.earlier(seen).count())?;
            let older: Vec<usize> =
                if self == Self::MonotonicWrites { calls.earlier(seen).collect() } else { seen_before(seen).collect() };
            // If the read returns one of the older writes, the client would see the two in the wrong order.
            if explanation.write_seen(read).is_some_and(|source| older.contains(&source)) {
                writes.push(seen);
            }
            writes.extend(older);
        }
        Ok(writes)
    }
}
