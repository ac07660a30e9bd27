//! Delivery: committed transactions are applied to the state machine, in the order of the history.

use quorum_common::service::{Executed, Service};

use super::{
    deployment::Deployment,
    history::Zxid,
    message::Note,
    state::{Role, Server},
};
use crate::Handler;

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, Server<S>> {
    /// Delivers all transactions of the history up to this one. It has to be committed, because a delivery can't be
    /// undone, and a new leader can drop any other transaction.
    pub fn deliver_upto(&mut self, zxid: Zxid) {
        assert!(!matches!(self.state.role, Role::Looking(_)), "a server delivers nothing during an election");
        loop {
            let index = self.state.delivered + 1;
            let next = self.fx.disk().history.get(index).filter(|txn| txn.zxid <= zxid);
            // Stop at the end of the history, or at the first transaction after `zxid`.
            let Some(txn) = next.cloned() else { return };
            self.fx.rule("commit");
            let after = self.state.last_delivered;
            self.state.delivered = index;
            self.state.last_delivered = txn.zxid;
            let executed = Executed::by(&mut self.state.machine, &txn.call);
            self.fx.note(Note::Delivered { index, after, txn });
            if let Some(executed) = executed {
                P::executed(self.fx, matches!(self.state.role, Role::Leading(_)), executed);
            }
        }
    }
}
