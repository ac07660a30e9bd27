//! Delivery: committed transactions are applied to the state machine, in the order of the history.

use super::{
    dispatch::Handler,
    history::Zxid,
    message::{Message, Note},
    state::Role,
};
use quorum_common::client::Reply;

impl Handler<'_, '_> {
    /// Delivers all transactions of the history up to this one. If this server is the leader, it answers the clients.
    pub fn deliver_upto(&mut self, zxid: Zxid) {
        assert!(!matches!(self.state.role, Role::Looking(_)), "a server delivers nothing during an election");
        loop {
            let index = self.state.delivered + 1;
            let next = self.fx.disk().history.get(index).filter(|txn| txn.zxid <= zxid);
            let Some(txn) = next.cloned() else { return };
            let after = self.state.last_delivered;
            (self.state.delivered, self.state.last_delivered) = (index, txn.zxid);
            let answer = self.state.machine.apply(&txn.call);
            let (client, serial) = (txn.call.client, txn.call.serial);
            self.fx.note(Note::Delivered { index, after, txn });
            if let (Role::Leading(_), Some(answer)) = (&self.state.role, answer) {
                self.fx.send(client, Message::Reply(Reply::done(serial, answer)));
            }
        }
    }
}
