//! A Redis server: its keys and their expiry, its replica, and its restart after a crash.

use quorum_kernel::{Effects, Input, NodeId};

use super::{
    Config, Deployment, Lock, Scheme,
    message::{Message, Note, Offset, Outcome, Pass, Set, Snapshot, Timer},
    state::{Redis, RedisDisk, Role, Write},
    store::{Entry, Key, Store, Token, Value},
};
use crate::Handler;

/// The master of an epoch, if there's a replica.
fn master_of(epoch: u32) -> NodeId {
    NodeId::server(if epoch % 2 == 1 { 1 } else { 2 })
}

/// Starts a server, with the keys that are on its disk.
pub fn boot<K: Deployment>(config: &Config, id: NodeId, fx: &mut Effects<'_, Lock<K>>) -> Redis {
    fx.rule("restart");
    let RedisDisk { epoch, offset, store } = fx.disk().redis.clone();
    fx.force(Write::Boot);
    let boots = fx.disk().boots;
    let mut redis = Redis { role: Role::Master, offset, store };
    let mut server = Handler { config, id, state: &mut redis, fx };
    if config.has_replica() {
        server.join_epoch(epoch.max(1));
    } else if config.delayed_restart && boots > 1 && !config.bugs.restarts_at_once {
        // "We just need to make an instance, after a crash, unavailable for at least a bit more than the max TTL we
        // use" (Performance, Crash Recovery and fsync). The crash may have erased a key that a holder still relies on,
        // so granting the lock earlier could make a second holder.
        server.state.role = Role::Resting;
        server.fx.note(Note::Rests);
        server.fx.set_timer(Timer::Rejoin, config.restart_delay());
    }
    server.start_expiry_timers();
    if redis.role == Role::Master {
        redis.offset.boot = boots;
    }
    redis
}

impl<K: Deployment> Handler<'_, '_, Lock<K>, Redis> {
    /// Handles one input.
    pub fn step(&mut self, input: Input<Lock<K>>) {
        match input {
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(Timer::Expire(key)) => self.expire(key),
            Input::Timer(Timer::Rejoin) => {
                self.fx.rule("restart");
                self.state.role = Role::Master;
                self.fx.note(Note::Rejoined);
            }
            Input::Timer(Timer::Ping) => {
                self.replicate();
                self.fx.set_timer(Timer::Ping, self.config.ping_interval());
            }
            Input::Timer(Timer::Failover) => self.promote(),
            Input::Timer(_) | Input::Request(_) => unreachable!("only for clients"),
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    fn message(&mut self, from: NodeId, message: Message) {
        // During a delayed restart, the server behaves as if it were still down.
        if self.state.role == Role::Resting {
            return;
        }
        match message {
            Message::Set(set) => self.set(from, set),
            Message::Get { token } => self.get(from, token),
            Message::Delete { token, compare } => self.delete(token, compare),
            Message::Extend { token, px } => {
                self.extend(token, px);
            }
            Message::Renew { token, number, px } => {
                // A client that got a yes without its key would keep working while another client holds the lock.
                let accepted = self.extend(token, px) || self.config.bugs.confirms_any_renewal;
                self.fx.send(from, Message::Renewed { token, number, accepted });
            }
            Message::Replicate(snapshot) => self.apply_snapshot(snapshot),
            _ => unreachable!("sent to clients, or by them to the resource"),
        }
    }

    /// `SET lock token NX PX px`. With fencing tokens, the same script also runs `INCR fence`, so no other grant can
    /// come in between.
    fn set(&mut self, client: NodeId, Set { token, px, nx }: Set) {
        self.fx.rule("grant");
        if self.state.role == Role::Replica {
            return self.answer(client, token, Outcome::ReadOnly);
        }
        // Checking and setting are one step, or two clients could both find the key free.
        let nx = nx && !self.state.store.owner().is_some_and(|held| self.config.cases.replaces(held, token));
        if nx && self.state.store.get(Key::Lock).is_some() {
            return self.answer(client, token, Outcome::Taken);
        }
        // Fencing tokens grow with each grant, because the resource has no other way to tell which holder is newer.
        let fence = if !self.config.has_fencing_tokens() {
            0
        } else if K::SCHEME == Scheme::Majority {
            match self.vote(token) {
                Outcome::Granted { fence } => fence,
                refusal => return self.answer(client, token, refusal),
            }
        } else if self.config.bugs.fence_stands_still || self.config.bugs.clients_count {
            self.fence_in_draft(token)
        } else {
            self.state.store.increment(Key::Fence)
        };
        self.state.store.set(Key::Lock, Entry { value: Value::Token(token), px }, nx);
        self.start_expiry_timers();
        self.fx.note(Note::Locked(Pass { token, fence }));
        self.persist();
        // The client gets its answer before the replica gets the key, because replication is asynchronous.
        self.answer(client, token, Outcome::Granted { fence });
        self.replicate();
    }

    #[track_caller]
    pub(super) fn answer(&mut self, client: NodeId, token: Token, outcome: Outcome) {
        self.fx.send(client, Message::Answer { token, outcome });
    }

    /// "Remove the key only if it exists and the value stored at the key is exactly the one I expect to be."
    fn delete(&mut self, by: Token, compare: bool) {
        self.fx.rule("release");
        // There's nothing to delete: the key has expired, was released, or was never set.
        let Some(held) = self.state.store.owner() else { return };
        // A replica's keys only change when its master says so.
        if self.state.role == Role::Replica {
            return;
        }
        let is_own = held == by || (self.config.bugs.deletes_by_name && held.client == by.client);
        // The key belongs to another attempt, whose client may be relying on it.
        if !self.config.cases.deletes(held, by).unwrap_or(!compare || is_own) {
            return;
        }
        self.state.store.delete(Key::Lock);
        self.fx.cancel_timer(Timer::Expire(Key::Lock));
        self.fx.note(Note::Unlocked { held, by });
        self.persist();
        self.replicate();
    }

    /// Gives the key a new time to live, and returns whether it did. A renewal that comes too late must neither bring
    /// back an expired key nor extend another client's. A replica leaves renewals to its master.
    fn extend(&mut self, token: Token, px: u32) -> bool {
        self.fx.rule("renew");
        let accepted = self.state.role == Role::Master && self.state.store.owner() == Some(token);
        if accepted {
            self.state.store.set(Key::Lock, Entry { value: Value::Token(token), px: Some(px) }, false);
            self.start_expiry_timers();
            self.fx.note(Note::Extended { held: token });
            self.persist();
            self.replicate();
        }
        accepted
    }

    fn expire(&mut self, key: Key) {
        self.fx.rule("expire");
        let held = self.state.store.owner();
        self.state.store.delete(key);
        if let Some(held) = held {
            self.fx.note(Note::Expired { held });
        }
        self.persist();
        self.replicate();
    }

    /// Starts a timer for every key that expires. After a restart, this gives a key more time than it had left. That's
    /// safe: a key can live too long, but not too short.
    fn start_expiry_timers(&mut self) {
        self.fx.cancel_timer(Timer::Expire(Key::Lock));
        if self.state.role == Role::Replica {
            // A replica doesn't expire keys itself. It waits until its master has deleted them.
            return;
        }
        let ending: Vec<_> = self.state.store.iter().filter_map(|(key, entry)| Some((key, entry.px?))).collect();
        for (key, px) in ending {
            self.fx.set_timer(Timer::Expire(key), px..=px);
        }
    }

    /// Counts the change, and writes the keys to disk if the server does that. This has to happen before anyone is told
    /// about the change, so that a crash can't undo it (`appendfsync always`).
    fn persist(&mut self) {
        self.state.offset.changes += 1;
        if self.config.persist {
            let epoch = self.disk().redis.epoch;
            self.save(epoch);
        }
    }

    fn save(&mut self, epoch: u32) {
        let store = if self.config.persist { self.state.store.clone() } else { Store::default() };
        let offset = if self.config.persist { self.state.offset } else { Offset::default() };
        let write = Write::Redis(RedisDisk { epoch, offset, store });
        if self.config.bugs.answers_before_saving { self.fx.write(write) } else { self.fx.force(write) }
    }

    // Replication and failover.

    fn peer(&self) -> NodeId {
        NodeId::server(if self.id.number() == 1 { 2 } else { 1 })
    }

    /// Becomes master or replica, depending on the epoch.
    fn join_epoch(&mut self, epoch: u32) {
        if epoch != self.disk().redis.epoch {
            self.save(epoch);
        }
        if master_of(epoch) == self.id {
            self.state.role = Role::Master;
            self.fx.cancel_timer(Timer::Failover);
            self.fx.set_timer(Timer::Ping, self.config.ping_interval());
        } else {
            self.state.role = Role::Replica;
            self.fx.cancel_timer(Timer::Ping);
            self.fx.set_timer(Timer::Failover, self.config.failover_timeout());
        }
    }

    fn replicate(&mut self) {
        if self.config.has_replica() && self.state.role == Role::Master {
            let epoch = self.disk().redis.epoch;
            let offset = self.state.offset;
            let store = self.state.store.clone();
            self.fx.rule("replicate");
            self.fx.send(self.peer(), Message::Replicate(Snapshot { epoch, offset, store }));
        }
    }

    /// Handles a snapshot from another master. A replica copies its keys. A master with an older epoch becomes a
    /// replica.
    fn apply_snapshot(&mut self, Snapshot { epoch, offset, store }: Snapshot) {
        self.fx.rule("replicate");
        let ours = self.disk().redis.epoch;
        // The sender has been replaced as master, and doesn't know it yet.
        if epoch < ours {
            return;
        }
        if epoch > ours && self.state.role == Role::Master {
            self.fx.note(Note::Demoted { epoch });
        }
        // Within an epoch, snapshots can arrive out of order, and only newer ones count. The first one of a new epoch
        // always counts.
        if epoch > ours || offset > self.state.offset {
            self.state.offset = offset;
            self.state.store = store;
            if self.config.persist {
                self.save(epoch);
            }
        }
        self.join_epoch(epoch);
        self.start_expiry_timers();
    }

    /// "The replica gets promoted to master."
    fn promote(&mut self) {
        self.fx.rule("failover");
        let epoch = self.disk().redis.epoch + 1;
        self.state.offset.boot = self.disk().boots;
        self.join_epoch(epoch);
        self.fx.note(Note::Promoted { epoch });
        self.start_expiry_timers();
        self.replicate();
    }
}
