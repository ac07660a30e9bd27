//! The lock, as in `concurrency/mutex.go` of etcd's client.

use std::sync::Arc;

use quorum_common::coordination::{
    SessionId,
    counter::{self, Increment},
};
use quorum_kernel::text;

use crate::{
    Handler,
    etcd::{
        Etcd,
        database::{Answer, Command},
        message::Note,
        request::{Reply, Request},
        state::{Claim, Client, LOCK, Phase, Purpose},
        store::KeyValue,
        txn::{Expected, Op, Revision, Txn, Word},
    },
};

/// The key that an answer's read at this position has found.
fn found(answer: &Answer, position: usize) -> Option<&Arc<KeyValue>> {
    answer.result.as_ref().ok()?.found.get(position)?.as_ref()
}

impl Handler<'_, '_, Etcd, Client> {
    /// Joins the queue. The key is named after the lease, so a repeated call keeps its place.
    pub(super) fn enqueue(&mut self) {
        self.fx.rule("queue");
        let lease = self.state.lease.expect("a client gets a lease before it locks");
        let key: Word = format!("{LOCK}{lease}").into();
        let reads = vec![Op::get(&key), Op::Oldest { prefix: LOCK.into() }];
        let then = [vec![Op::put(&key, &self.id.to_string().into(), Some(lease))], reads.clone()].concat();
        let txn = Txn { compare: Some((key, Expected::Create(0))), then, otherwise: reads };
        self.call(Purpose::Enqueue(lease), Command::Txn(txn));
    }

    pub(super) fn on_enqueued(&mut self, lease: SessionId, answer: &Answer) {
        self.fx.rule("queue");
        let Some(own) = found(answer, 0).filter(|_| self.state.lease == Some(lease)) else {
            return self.finish(Reply::Expired);
        };
        self.state.claim = Some(Claim { key: own.key.clone(), lease, created: own.create_revision });
        if found(answer, 1) == Some(own) { self.take_lock(answer.revision) } else { self.find_predecessor() }
    }

    fn claim(&mut self) -> &mut Claim {
        self.state.claim.as_mut().expect("a client keeps its claim while it's in the queue")
    }

    pub(super) fn find_predecessor(&mut self) {
        self.fx.rule("queue");
        let before = self.claim().created;
        self.ask(Purpose::FindPredecessor, Op::Newest { prefix: LOCK.into(), before });
    }

    /// Each client only watches the key before its own, so an unlock wakes only one of them.
    pub(super) fn on_predecessor(&mut self, answer: &Answer) {
        if let Some(predecessor) = found(answer, 0) {
            self.fx.rule("queue");
            self.state.phase = Phase::Waiting(predecessor.key.clone());
            self.watch(predecessor.key.clone(), answer.revision + 1, true);
        } else if self.config.bugs.trusts_own_lease {
            self.hold_if(true, answer.revision);
        } else if self.config.bugs.lock_skips_recheck {
            self.take_lock(answer.revision);
        } else {
            self.fx.rule("hold");
            // Its lease can have expired while it waited. etcd 3.4.3 didn't check that.
            let own = Op::get(&self.claim().key);
            self.ask(Purpose::Recheck, own);
        }
    }

    pub(super) fn on_recheck(&mut self, answer: &Answer) {
        let created = self.claim().created;
        self.hold_if(found(answer, 0).is_some_and(|own| own.create_revision == created), answer.revision);
    }

    /// Takes the lock, unless the client has lost its key or its lease.
    fn hold_if(&mut self, has_key: bool, seen: Revision) {
        self.fx.rule("hold");
        let lease = self.claim().lease;
        if has_key && self.state.lease == Some(lease) {
            self.take_lock(seen);
        } else {
            self.fx.note(Note::Text(text!("etcd-lost-place")));
            self.unlock(Reply::Expired);
        }
    }

    fn take_lock(&mut self, seen: Revision) {
        self.fx.rule("hold");
        let (key, token) = (self.claim().key.clone(), self.claim().created);
        self.state.holds = true;
        self.fx.note(Note::Locked { key, token, seen });
        if self.state.requests.front() == Some(&Request::Increment) {
            self.fx.rule("fence");
            self.state.phase = Phase::Working(Increment::start(self.config, token, self.fx));
        } else {
            self.finish(Reply::Locked { token });
        }
    }

    pub(super) fn on_counter(&mut self, message: counter::Message) {
        self.fx.rule("fence");
        if let Phase::Working(increment) = &mut self.state.phase
            && let Some(is_written) = increment.answer(self.config, message, self.fx)
        {
            self.unlock(if is_written { Reply::Done } else { Reply::Fenced });
        }
    }

    /// Deletes its key, and then gives this reply.
    pub(super) fn unlock(&mut self, reply: Reply) {
        self.fx.rule("hold");
        self.state.holds = false;
        match self.state.claim.take() {
            Some(Claim { key, .. }) => self.ask(Purpose::Unlock(reply), Op::Delete { key }),
            None => self.finish(Reply::Invalid),
        }
    }

    /// The comparison is the one from `Mutex.IsOwner`. What the client believes doesn't matter.
    pub(super) fn put_locked(&mut self, key: &Word, value: &Word) {
        let Some(claim) = &self.state.claim else {
            return self.finish(Reply::Invalid);
        };
        let compare = Some((claim.key.clone(), Expected::Create(claim.created)));
        self.call(Purpose::Reply, Command::Txn(Txn { compare, ..Txn::of(Op::put(key, value, None)) }));
    }
}
