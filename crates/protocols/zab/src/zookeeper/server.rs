//! A server of the ensemble: its clients' connections and watches, and what the leader does for all sessions (§4.4).

use std::{
    collections::{BTreeSet, VecDeque},
    mem,
    sync::Arc,
};

use quorum_common::{
    SmallMap,
    coordination::SessionId,
    if_used::IfUsed,
    log::Index,
    replica::Replica,
    service::Executed,
    session::{Call, Serial},
};
use quorum_kernel::{CompactCollect, Effects, Input, NodeId, text};
use serde::Serialize;

use super::{
    ZooKeeper,
    api::{Change, Event, Op, Outcome, Watch, Watched},
    cases::Renewal,
    config::Config,
    message::{ConnectionId, Message, Note, Timer},
    tree::{Applied, Command, Tree},
};
use crate::Handler;

/// A server's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server {
    #[serde(flatten)]
    pub replica: Replica<ZooKeeper>,
    pub clients: SmallMap<NodeId, Connection>,
    /// On the leader: each session's newest [attempt](ConnectionId::attempt).
    #[serde(skip)]
    newest: SmallMap<SessionId, u32>,
    /// On the leader: the syncs that wait for its proposals, oldest first.
    #[serde(skip)]
    syncs: VecDeque<WaitingSync>,
}

/// A server's end of a connection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Connection {
    #[serde(flatten)]
    id: ConnectionId,
    /// Until the client is accepted: the position of the last transaction that it has seen.
    #[serde(skip)]
    joins_after: Option<Index>,
    /// The number of the call that waits for the leader.
    #[serde(skip)]
    waiting: Option<u32>,
    pub watches: BTreeSet<Watch>,
    /// In a buggy variant: the events that wait for the client's next ping.
    #[serde(skip)]
    delayed: IfUsed<Vec<Event>>,
}

impl Connection {
    /// Removes the watches that an event fires, because each of them only fires once (§2.1). Returns whether there were any.
    fn fire(&mut self, event: &Event) -> bool {
        let before = self.watches.len();
        self.watches.retain(|watch| !watch.is_fired_by(event));
        self.watches.len() < before
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct WaitingSync {
    /// The position of the last proposal before it.
    after: Index,
    server: NodeId,
    connection: ConnectionId,
    number: Option<u32>,
}

impl Server {
    pub(super) fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, ZooKeeper>) -> Self {
        let mut replica = Replica::boot(config, id, Tree::new(config.bugs), fx);
        // A single server delivers its history at once, and has no clients yet.
        while replica.next_executed().is_some() {}
        Self { replica, clients: SmallMap::new(), newest: SmallMap::new(), syncs: VecDeque::new() }
    }

    pub fn tree(&self) -> &Tree {
        self.replica.service()
    }
}

/// Identifies a call in a transaction, so that its client's server can answer it.
fn serial(session: SessionId, number: u32) -> Serial {
    Serial { boot: session.number, number }
}

/// The rule that a sync belongs to. One without a call's number is for a client that's connecting.
fn sync_rule(number: Option<u32>) -> &'static str {
    if number.is_some() { "sync" } else { "connect" }
}

impl Handler<'_, '_, ZooKeeper, Server> {
    /// Handles one input.
    pub(super) fn step(&mut self, input: Input<ZooKeeper>) {
        let (config, replica) = (self.config, &mut self.state.replica);
        let leader = replica.leader();
        match input {
            Input::Message { from, message: Message::Log(message) } => {
                replica.step(config, Input::Message { from, message }, self.fx);
            }
            Input::Message { from, message } if from.is_client() => self.hear_client(from, message),
            Input::Message { message: Message::Synced { connection, number }, .. } => self.synced(connection, number),
            Input::Message { from, message } => self.lead(from, message),
            Input::Timer(Timer::Log(timer)) => replica.step(config, Input::Timer(timer), self.fx),
            Input::Timer(Timer::Session { session }) => {
                self.fx.rule("session");
                self.fx.note(Note::Text(text!("zookeeper-expires", client = session.client)));
                replica.expire(config, &session, self.fx);
            }
            Input::Disconnected(peer) if peer.is_client() => {
                self.fx.rule("watch");
                self.state.clients.remove(&peer);
            }
            Input::Disconnected(peer) => replica.step(config, Input::Disconnected(peer), self.fx),
            Input::Timer(_) | Input::Request(_) => unreachable!("only clients get {input:?}"),
        }
        while let Some(executed) = self.state.replica.next_executed() {
            self.executed(executed);
        }
        if self.state.replica.leader() != leader {
            self.stop_serving();
        }
        self.finish_syncs();
    }

    /// A server without a leader can't know how stale it is, so its clients have to find another one.
    fn stop_serving(&mut self) {
        self.fx.rule("log");
        mem::take(&mut self.state.clients).keys().for_each(|client| self.fx.close(*client));
        self.state.newest.clear();
        self.state.syncs.clear();
    }

    fn disconnect(&mut self, client: NodeId) {
        self.state.clients.remove(&client);
        self.fx.close(client);
    }

    fn hear_client(&mut self, client: NodeId, message: Message) {
        let Some(leader) = self.state.replica.leader() else {
            self.fx.rule("log");
            return self.disconnect(client);
        };
        let Server { replica, clients, .. } = &mut *self.state;
        let position = replica.service().position;
        let for_leader = match (message, clients.get_mut(&client)) {
            // §4.4: this server would take the client back in time.
            (Message::Connect { seen, .. }, _) if seen > position && !self.config.bugs.accepts_newer_client => {
                self.fx.rule("connect");
                self.fx.note(Note::Text(text!("zookeeper-refuses", client)));
                return self.disconnect(client);
            }
            (Message::Connect { connection, seen, watches }, _) => {
                self.fx.rule("connect");
                let (joins_after, delayed) = (Some(seen), IfUsed::default());
                clients.insert(client, Connection { id: connection, joins_after, waiting: None, watches, delayed });
                Message::Sync { connection, number: None }
            }
            (Message::Heartbeat, Some(connection)) => {
                self.fx.rule("session");
                if self.config.bugs.delays_events {
                    for event in mem::take(&mut connection.delayed.0) {
                        self.fx.send(client, Message::Event(event));
                    }
                }
                self.fx.send(client, Message::Alive { position });
                Message::Touch { session: connection.id.session }
            }
            (Message::Call { number, op }, Some(connection)) => {
                // §4.4: reads don't involve any other server.
                if let Some(outcome) = replica.service().answer(&op) {
                    self.fx.rule("read");
                    connection.watches.extend(op.watch(&outcome));
                    return self.fx.send(client, Message::Answer { outcome, position });
                }
                self.fx.rule(if op == Op::Sync { "sync" } else { "write" });
                connection.waiting = Some(number);
                match op {
                    Op::Sync => Message::Sync { connection: connection.id, number: Some(number) },
                    op => Message::Forward { connection: connection.id, number, op },
                }
            }
            _ => {
                self.fx.rule("connect");
                return self.disconnect(client);
            }
        };
        if leader == self.id { self.lead(leader, for_leader) } else { self.fx.send(leader, for_leader) }
    }

    /// Does what a server wants from its leader. If this server no longer leads, the other one will soon find out.
    fn lead(&mut self, server: NodeId, message: Message) {
        let Server { replica, newest, syncs, .. } = &mut *self.state;
        if !replica.leads() {
            return;
        }
        match message {
            Message::Touch { session } => {
                self.fx.rule("session");
                replica.renew(&session, self.fx);
            }
            Message::Forward { connection: ConnectionId { session, attempt }, number, op } => {
                self.fx.rule("write");
                // The client has reconnected since, and may have checked that this write didn't happen.
                let has_moved = newest.get(&session).is_some_and(|newest| *newest > attempt);
                if has_moved && !self.config.bugs.accepts_old_connection {
                    return self.fx.note(Note::Text(text!("zookeeper-moved", client = session.client, op)));
                }
                let command = Command::Write { session, op };
                let call = Call { client: session.client, serial: serial(session, number), command };
                replica.propose(self.config, Arc::new(call), self.fx);
            }
            Message::Sync { connection, number } => {
                self.fx.rule(sync_rule(number));
                let ConnectionId { session, attempt } = connection;
                if attempt == 0 && number.is_none() {
                    replica.propose_own(self.config, Command::Open { session, timeout: self.config.ttl }, self.fx);
                } else if replica.service().is_open(session) {
                    newest.entry(session).and_modify(|newest| *newest = attempt.max(*newest)).or_insert(attempt);
                    replica.renew(&session, self.fx);
                }
                // A client that reconnects may be about to look for a znode whose `create` is still a proposal.
                let skips_waiting = self.config.bugs.looks_without_sync && attempt > 0 && number.is_none();
                let after = if skips_waiting { 0 } else { self.fx.disk().log.history.length() };
                syncs.push_back(WaitingSync { after, server, connection, number });
            }
            _ => unreachable!("{server} sent {message:?} to its leader"),
        }
    }

    /// §4.4: the answer to a sync follows the Commits of all earlier proposals, on the same connection.
    fn finish_syncs(&mut self) {
        let position = self.state.tree().position;
        while self.state.syncs.front().is_some_and(|sync| sync.after <= position)
            && let Some(WaitingSync { server, connection, number, .. }) = self.state.syncs.pop_front()
        {
            self.fx.rule(sync_rule(number));
            if server == self.id {
                self.synced(connection, number);
            } else {
                self.fx.send(server, Message::Synced { connection, number });
            }
        }
    }

    /// This server has caught up with its leader, for a client that's connecting or has called `sync`.
    fn synced(&mut self, id: ConnectionId, number: Option<u32>) {
        let (client, tree) = (id.session.client, self.state.replica.service());
        let Some(connection) = self.state.clients.get_mut(&client).filter(|connection| connection.id == id) else {
            return;
        };
        self.fx.rule(sync_rule(number));
        let Some(seen) = connection.joins_after.take() else {
            if number.is_some() && connection.waiting.take() == number {
                self.fx.send(client, Message::Answer { outcome: Outcome::Done, position: tree.position });
            }
            return;
        };
        if !tree.is_open(id.session) {
            self.state.clients.remove(&client);
            return self.fx.send(client, Message::Expired(id));
        }
        let renewal = |watch: &Watch| self.config.cases.renewal(tree.missed(watch, seen));
        let event = |watch: &Watch| match (renewal(watch), tree.missed(watch, seen)) {
            (Some(Renewal::Forget | Renewal::Keep), _) => None,
            (Some(Renewal::Fire), None) => {
                let is_list = watch.watched == Watched::Children;
                let change = if is_list { Change::ChildrenChanged } else { Change::DataChanged };
                Some(Event { change, path: watch.path.clone() })
            }
            (_, missed) => missed,
        };
        let missed: BTreeSet<Event> = connection.watches.iter().filter_map(event).compact_collect();
        connection.watches.retain(|watch| {
            renewal(watch) != Some(Renewal::Forget) && !missed.iter().any(|event| watch.is_fired_by(event))
        });
        self.fx.send(client, Message::Connected { connection: id, missed });
    }

    /// Tells this server's clients about a transaction. Events go first, before any answer that shows the change (§2.3).
    fn executed(&mut self, executed: Executed<Tree>) {
        self.fx.rule("apply");
        let Executed { client: caller, answer: Applied { outcome, position, ended }, .. } = executed;
        self.state.newest.retain(|session, _| Some(*session) != ended);
        self.state.clients.retain_mut(|&client, connection| {
            if connection.joins_after.is_some() {
                return true;
            }
            let session = connection.id.session;
            let is_open = ended != Some(session);
            for event in &executed.events {
                if is_open && connection.fire(event) {
                    self.fx.rule("watch");
                    if self.config.bugs.delays_events {
                        connection.delayed.0.push(event.clone());
                    } else {
                        self.fx.send(client, Message::Event(event.clone()));
                    }
                }
            }
            let is_own = |number: &mut u32| client == caller && serial(session, *number) == executed.serial;
            if connection.waiting.take_if(is_own).is_some() {
                self.fx.rule("apply");
                self.fx.send(client, Message::Answer { outcome: outcome.clone(), position });
            } else if !is_open {
                self.fx.rule("session");
                self.fx.close(client);
            }
            is_open
        });
    }
}
