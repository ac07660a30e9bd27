//! The Multi-Paxos algorithm, for any [`Service`]. The [parent module](super) has its sources and limits.

mod acceptor;
mod cases;
mod config;
mod disk;
mod leader;
mod learner;
mod lease;
mod message;
mod state;

use std::{marker::PhantomData, sync::Arc};

use quorum_common::{
    log::Index,
    service::{Consensus, Executed, Never, Service},
    session::Call,
};
use quorum_kernel::{Effects, Input, Members, NodeId, Protocol, Text};

pub use cases::{Cases, TABLES};
pub use config::{Bugs, Config, MasterLease};
pub use disk::{Disk, Entry, Proposal, Write};
pub use message::{Message, Timer};
pub use state::{Leader, Role, Server};

/// Multi-Paxos as a part of another protocol: it fills numbered slots with commands for the service `S`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slots<S>(PhantomData<fn() -> S>);

impl<S: Clone> Copy for Slots<S> {}

type Handler<'a, 'fx, S> = crate::Handler<'a, 'fx, Slots<S>, Server<S>>;

impl<S: Service> Protocol for Slots<S> {
    type Config = Config;
    type State = Server<S>;
    type Disk = Disk<S::Command>;
    type Write = Write<S::Command>;
    type Message = Message<S::Command>;
    type Timer = Timer;
    type Request = Never;
    type Reply = Executed<S>;
    type Note = Text;

    fn members(config: &Config) -> Members {
        Members { servers: config.servers, clients: 0 }
    }

    fn write(disk: &mut Self::Disk, write: &Self::Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> Server<S> {
        Self::start(config, id, S::default(), fx)
    }

    fn step(config: &Config, id: NodeId, state: &mut Server<S>, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        let mut server = Handler { config, id, state, fx };
        match input {
            Input::Message { from, message } => match message {
                Message::Prepare { ballot, first_open } => server.on_prepare(ballot, first_open),
                Message::Promise { ballot, accepted, chosen } => server.on_promise(from, ballot, accepted, chosen),
                Message::Accept { slot, proposal } => server.on_accept(slot, proposal),
                Message::Accepted { slot, ballot } => server.on_accepted(from, slot, ballot),
                Message::Chosen { chosen } => server.on_chosen(chosen),
                Message::Refuse { promised } => server.on_refuse(promised),
                Message::Heartbeat { ballot, round } => server.on_heartbeat(ballot, round),
                Message::Progress { ballot, round, first_open } => server.on_progress(from, ballot, round, first_open),
            },
            Input::Timer(Timer::Election) => server.start_ballot(None),
            Input::Timer(Timer::Heartbeat) => server.heartbeat(),
            Input::Timer(Timer::MasterLease) => server.lease_expired(),
            Input::Timer(Timer::Renewal) => server.renewal_expired(),
            // This timer only matters while it runs: `is_loyal` checks it.
            Input::Timer(Timer::GrantedLease) => {}
            Input::Request(never) => match never {},
            Input::Disconnected(_) => unreachable!("only FIFO channels disconnect"),
        }
        server.fill_window();
    }
}

impl<S: Service> Consensus for Slots<S> {
    type Service = S;

    fn start(config: &Config, id: NodeId, empty: S, fx: &mut Effects<'_, Self>) -> Server<S> {
        let mut state = Server::recover(empty, fx.disk());
        let mut server = Handler { config, id, state: &mut state, fx };
        if config.servers == 1 {
            server.start_ballot(None);
        } else {
            server.reset_election_timer();
            // It has forgotten when it last answered a heartbeat.
            if server.disk().promised.is_some() {
                server.stay_loyal();
            }
        }
        state
    }

    fn propose(
        config: &Config,
        id: NodeId,
        state: &mut Server<S>,
        call: Arc<Call<S::Command>>,
        fx: &mut Effects<'_, Self>,
    ) {
        // Only a leader can give the call a slot. Any other server drops it, and the client retries.
        if let Role::Leader(leader) = &mut state.role {
            leader.enqueue(call);
            Handler { config, id, state, fx }.fill_window();
        }
    }

    fn leader(id: NodeId, state: &Server<S>) -> Option<NodeId> {
        match &state.role {
            Role::Follower { leader } => *leader,
            Role::Candidate(_) => None,
            Role::Leader(leader) => (state.executed >= leader.recovered && !leader.lacks_lease).then_some(id),
        }
    }

    fn service(state: &Server<S>) -> &S {
        &state.service
    }

    fn applied(state: &Server<S>) -> Index {
        state.executed
    }
}
