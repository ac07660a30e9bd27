//! Two settings that only Redlock has. `watchdog` extends a lock on a majority of the servers. `voted-tokens` isn't in
//! the document: a majority votes on each fencing token, as Raft's servers do on a term.

use quorum_kernel::NodeId;

use super::{
    Deployment, Lock,
    cases::Vote,
    message::Outcome,
    state::{Client, Phase, Redis, RedisDisk, Write},
    store::{Entry, Key, Store, Token, Value},
};
use crate::Handler;

impl<K: Deployment> Handler<'_, '_, Lock<K>, Client> {
    /// Counts an answer to the latest renewal, and returns whether the lock is renewed or lost once that's decided. It
    /// only counts if the client "was able to extend the lock into the majority of instances" (Extending the lock).
    /// Otherwise, enough keys could expire for another client to get a majority.
    pub(super) fn count_renewal(&mut self, from: NodeId, number: u32, accepted: bool) -> Option<bool> {
        let Phase::Holding(holding) = &mut self.state.phase else { return None };
        if number != holding.renewals {
            return None;
        }
        let servers = &mut holding.answers[usize::from(accepted)];
        *servers |= 1 << from.number();
        let is_majority = servers.count_ones() as usize >= self.config.needed();
        self.config.majority.watchdog(accepted, is_majority).unwrap_or(is_majority.then_some(accepted))
    }
}

impl<K: Deployment> Handler<'_, '_, Lock<K>, Redis> {
    /// Votes on the attempt's number as the lock's fencing token. A server votes for each token once, and any two
    /// majorities share a server, so no two holders have the same token.
    pub(super) fn vote(&mut self, token: Token) -> Outcome {
        let last = self.state.store.last_token();
        // The variant has no vote. Each server counts its own grants, and the client takes the highest count.
        let fence = if self.config.bugs.highest_count { last + 1 } else { token.number };
        let own = if fence > last { Vote::Save } else { Vote::Refuse };
        match self.config.majority.vote(fence.cmp(&last)).unwrap_or(own) {
            Vote::Refuse => return Outcome::Outdated { last },
            Vote::Grant => {}
            Vote::Save => {
                // The vote has to survive a crash. The key doesn't, because the delayed restart covers it. A server
                // that forgot its vote could give the same token to a second holder.
                let (entry, mut store) = (Entry { value: Value::Number(fence), px: None }, Store::default());
                store.set(Key::Fence, entry, false);
                let write = Write::Redis(RedisDisk { store, ..RedisDisk::default() });
                if self.config.bugs.answers_before_saving {
                    self.fx.write(write);
                } else {
                    self.fx.force(write);
                }
                self.state.store.set(Key::Fence, entry, false);
            }
        }
        Outcome::Granted { fence }
    }
}
