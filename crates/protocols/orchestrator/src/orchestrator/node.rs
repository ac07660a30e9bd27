//! Starts each node in its role, and passes its inputs on to that role's handlers.

use quorum_kernel::{Channel, Effects, Input, Members, NodeId, Protocol, Text};

use super::{
    Handler, Orchestrator,
    config::{API_SERVERS, Config, are_connected},
    message::Message,
    request::{Outcome, Request},
    state::{ApiServer, Client, Controller, Disk, Election, Informer, State, Store, Timer, Write},
};

impl Protocol for Orchestrator {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Outcome;
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// Watches need a lasting connection. A client's requests don't, so they can arrive in any order, or twice.
    fn channel(_: &Config, from: NodeId, to: NodeId) -> Channel {
        if are_connected(from, to) && !from.is_client() && !to.is_client() { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Disk, write: &Write) {
        disk.write(write);
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        let mut state = match id {
            _ if config.stores().contains(id) => State::Store(Store::boot(config, id, fx)),
            _ if config.is_controller(id) => {
                // Each start makes at least one call, so their number tells the starts apart.
                let election = config.standby.map(|_| Election { start: fx.disk().calls, ..Election::default() });
                State::Controller(Controller { election, ..Controller::default() })
            }
            _ if API_SERVERS.contains(&id) => State::ApiServer(ApiServer::default()),
            _ if id.is_client() => State::Client(Client::default()),
            _ => State::Kubelet(Informer::default()),
        };
        match &mut state {
            State::ApiServer(state) => Handler { config, id, state, fx }.watch_store(),
            State::Controller(Controller { informer: state, .. }) | State::Kubelet(state) => {
                Handler { config, id, state, fx }.list();
            }
            State::Store(_) | State::Client(_) => {}
        }
        state
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Store(state) => Handler { config, id, state, fx }.step(input),
            State::ApiServer(state) => Handler { config, id, state, fx }.step(input),
            State::Controller(state) => Handler { config, id, state, fx }.step(input),
            State::Kubelet(state) => Handler { config, id, state, fx }.step_kubelet(input),
            State::Client(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}
