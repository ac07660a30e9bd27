//! The replicated state: znodes and open sessions (§2.1).

use std::{fmt, sync::Arc};

use quorum_common::{
    SmallMap,
    coordination::SessionId,
    if_used::IfUsed,
    log::Index,
    service::{Deadline, Service},
    session::Call,
};
use serde::Serialize;

use super::{
    api::{Change, Event, Failure, Op, Outcome, Path, Queue, Watch, Watched},
    config::Bugs,
};

/// What's in a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    Open {
        session: SessionId,
        timeout: u32,
    },
    Write {
        session: SessionId,
        op: Op,
    },
    /// The leader hasn't heard from this session's client for a whole timeout.
    Expire {
        session: SessionId,
    },
}

impl Command {
    /// The session that it ends.
    pub fn ends(&self) -> Option<SessionId> {
        match self {
            Command::Write { session, op: Op::Close } | Command::Expire { session } => Some(*session),
            _ => None,
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Open { session, .. } => write!(f, "open {session}"),
            Command::Write { session, op: Op::Close } => write!(f, "close {session}"),
            Command::Write { op, .. } => op.fmt(f),
            Command::Expire { session } => write!(f, "expire {session}"),
        }
    }
}

quorum_kernel::serialize_as_text!(Command, "command");

/// One node of the tree.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Znode {
    pub data: Arc<str>,
    /// How often its data was set.
    pub version: u32,
    /// The session of an ephemeral znode.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owner: Option<SessionId>,
    /// How many children were ever created in it. This is the next sequence number.
    #[serde(skip)]
    creates: u32,
    /// The last transaction that changed its data.
    #[serde(skip)]
    data_changed: Index,
    /// The last transaction that added or removed a child.
    #[serde(skip)]
    children_changed: Index,
}

/// One server's copy of the znodes and sessions.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Tree {
    pub znodes: SmallMap<Path, Znode>,
    /// The open sessions, each with its timeout.
    pub sessions: SmallMap<SessionId, u32>,
    /// How many transactions it has executed.
    #[serde(skip)]
    pub position: Index,
    /// A bug: ephemeral znodes are created without a check of their session.
    #[serde(skip)]
    creates_after_close: bool,
    /// A bug: an empty queue numbers its next znode 0 again.
    #[serde(skip)]
    restarts_numbers: IfUsed<bool>,
}

impl Tree {
    /// The tree before the first transaction.
    pub(super) fn new(bugs: Bugs) -> Self {
        let paths = Queue::ALL.map(Queue::path).into_iter().chain([Path::root()]);
        Self {
            znodes: paths.map(|path| (path, Znode::default())).collect(),
            creates_after_close: bugs.creates_after_close,
            restarts_numbers: IfUsed(bugs.restarts_numbers),
            ..Self::default()
        }
    }

    pub fn is_open(&self, session: SessionId) -> bool {
        self.sessions.contains_key(&session)
    }

    /// A znode's children, sorted by name.
    pub fn children<'a>(&'a self, parent: &'a Path) -> impl Iterator<Item = (&'a Path, &'a Znode)> {
        self.znodes.iter().filter(|(path, _)| path.is_child_of(parent))
    }

    /// Answers a call, or returns `None` if it isn't a read.
    pub fn answer(&self, op: &Op) -> Option<Outcome> {
        let outcome = match op {
            Op::Get { path } | Op::GetWatch { path } => {
                self.znodes.get(path).map(|znode| Outcome::Data { data: znode.data.clone(), version: znode.version })
            }
            Op::Exists { path } | Op::ExistsWatch { path } => {
                self.znodes.get(path).map(|znode| Outcome::Version { version: znode.version })
            }
            Op::Children { path } | Op::ChildrenWatch { path } => self.znodes.contains_key(path).then(|| {
                Outcome::Children { names: self.children(path).map(|(child, _)| child.name().into()).collect() }
            }),
            _ => return None,
        };
        Some(outcome.unwrap_or(Failure::NoNode.into()))
    }

    /// The event that a watch has missed since the transaction `seen`. A znode that was created and deleted again
    /// leaves no trace, so a watch for its creation misses both.
    pub fn missed(&self, watch: &Watch, seen: Index) -> Option<Event> {
        let change = match (watch.watched, self.znodes.get(&watch.path)) {
            (Watched::Creation, znode) => znode.map(|_| Change::Created),
            (_, None) => Some(Change::Deleted),
            (Watched::Data, Some(znode)) => (znode.data_changed > seen).then_some(Change::DataChanged),
            (Watched::Children, Some(znode)) => (znode.children_changed > seen).then_some(Change::ChildrenChanged),
        };
        Some(Event { change: change?, path: watch.path.clone() })
    }

    fn write(&mut self, session: SessionId, op: &Op, events: &mut Vec<Event>) -> Result<Outcome, Failure> {
        let is_ephemeral = matches!(op, Op::CreateEphemeral { .. } | Op::CreateEphemeralSequential { .. });
        let is_checked = !(is_ephemeral && self.creates_after_close);
        if is_checked && !self.is_open(session) {
            return Err(Failure::SessionExpired);
        }
        let owner = is_ephemeral.then_some(session);
        match op {
            Op::Create { path, data } | Op::CreateEphemeral { path, data } => self.create(path, data, owner, events),
            Op::CreateSequential { path, data } | Op::CreateEphemeralSequential { path, data } => {
                let parent = path.parent();
                let is_queue = Queue::ALL.iter().any(|queue| queue.contains(path));
                if self.restarts_numbers.0 && is_queue && self.children(&parent).next().is_none() {
                    self.znode(&parent, None)?.creates = 0;
                }
                let number = self.znode(&parent, None)?.creates;
                self.create(&path.numbered(number), data, owner, events)
            }
            Op::Set { path, data } => self.set(path, data, None, events),
            Op::SetIf { path, data, version } => self.set(path, data, Some(*version), events),
            Op::Delete { path } => self.delete(path, None, events),
            Op::DeleteIf { path, version } => self.delete(path, Some(*version), events),
            Op::Close => Ok(self.end(session, events)),
            _ => unreachable!("`{op}` isn't a write"),
        }
    }

    /// The znode at a path, which has to have this version if one is given.
    fn znode(&mut self, path: &Path, version: Option<u32>) -> Result<&mut Znode, Failure> {
        let znode = self.znodes.get_mut(path).ok_or(Failure::NoNode)?;
        if version.is_some_and(|version| version != znode.version) { Err(Failure::BadVersion) } else { Ok(znode) }
    }

    fn create(
        &mut self,
        path: &Path,
        data: &Arc<str>,
        owner: Option<SessionId>,
        events: &mut Vec<Event>,
    ) -> Result<Outcome, Failure> {
        if self.znodes.contains_key(path) {
            return Err(Failure::NodeExists);
        }
        let (now, parent) = (self.position, self.znode(&path.parent(), None)?);
        if parent.owner.is_some() {
            return Err(Failure::NoChildrenForEphemerals);
        }
        parent.creates += 1;
        let znode =
            Znode { data: data.clone(), version: 0, owner, creates: 0, data_changed: now, children_changed: now };
        self.znodes.insert(path.clone(), znode);
        self.report(Change::Created, path, events);
        Ok(Outcome::Created { path: path.clone() })
    }

    fn set(
        &mut self,
        path: &Path,
        data: &Arc<str>,
        version: Option<u32>,
        events: &mut Vec<Event>,
    ) -> Result<Outcome, Failure> {
        let (now, znode) = (self.position, self.znode(path, version)?);
        (znode.data, znode.version, znode.data_changed) = (data.clone(), znode.version + 1, now);
        events.push(Event { change: Change::DataChanged, path: path.clone() });
        Ok(Outcome::Version { version: znode.version })
    }

    fn delete(&mut self, path: &Path, version: Option<u32>, events: &mut Vec<Event>) -> Result<Outcome, Failure> {
        self.znode(path, version)?;
        if self.children(path).next().is_some() {
            return Err(Failure::NotEmpty);
        }
        self.znodes.remove(path);
        self.report(Change::Deleted, path, events);
        Ok(Outcome::Done)
    }

    /// Ends a session, and deletes its ephemeral znodes in the same transaction.
    fn end(&mut self, session: SessionId, events: &mut Vec<Event>) -> Outcome {
        self.sessions.remove(&session);
        let owned = self.znodes.iter().filter(|(_, znode)| znode.owner == Some(session));
        for path in owned.map(|(path, _)| path.clone()).collect::<Vec<_>>() {
            self.znodes.remove(&path);
            self.report(Change::Deleted, &path, events);
        }
        Outcome::Done
    }

    /// Reports that a znode was created or deleted, which also changes its parent's children.
    fn report(&mut self, change: Change, path: &Path, events: &mut Vec<Event>) {
        let parent = path.parent();
        self.znodes.get_mut(&parent).expect("every znode has a parent").children_changed = self.position;
        events.extend([Event { change, path: path.clone() }, Event { change: Change::ChildrenChanged, path: parent }]);
    }
}

/// The result of a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Applied {
    pub outcome: Outcome,
    /// The transaction's position in the history.
    pub position: Index,
    /// The session that the transaction has ended.
    pub ended: Option<SessionId>,
}

impl Service for Tree {
    type Command = Command;
    type Answer = Applied;
    type Event = Event;
    type Deadline = SessionId;

    fn execute(&mut self, call: &Call<Command>, events: &mut Vec<Event>) -> Option<Applied> {
        self.position += 1;
        let outcome = match &call.command {
            Command::Open { session, timeout } => {
                self.sessions.insert(*session, *timeout);
                Outcome::Done
            }
            Command::Write { session, op } => self.write(*session, op, events).unwrap_or_else(Outcome::from),
            Command::Expire { session } => self.end(*session, events),
        };
        Some(Applied { outcome, position: self.position, ended: call.command.ends() })
    }

    fn deadlines(&self) -> Vec<Deadline<Self>> {
        let deadline = |(&session, &ticks)| Deadline { name: session, ticks, command: Command::Expire { session } };
        self.sessions.iter().map(deadline).collect()
    }
}
