//! Adds the shared [`Client`](crate::client::Client) to a replicated service, so that a protocol only has to write its
//! servers.
//!
//! A protocol implements [`Serve`] for its servers' `Handler`. Then [`with_clients!`](crate::with_clients!) completes its
//! `impl Protocol`, and [`client_messages!`](crate::client_messages!) its `impl Replicated`. Both are macros because
//! they name the protocol's own `Handler`, messages and timers.

use quorum_kernel::{NodeId, Protocol};

/// The handlers of a server whose memory is an `S`. They never run on a client.
pub trait Serve<P: Protocol, S> {
    /// The memory that a server starts with, for the first time or after a crash.
    fn memory(id: NodeId, disk: &P::Disk) -> S;

    /// Runs once the server has started.
    fn boot(&mut self);

    /// Handles a message from another server or from a client.
    fn message(&mut self, from: NodeId, message: P::Message);

    /// Handles a timer that has expired.
    fn timer(&mut self, timer: P::Timer);

    /// Handles a lost connection. Only protocols with FIFO channels need this.
    fn disconnected(&mut self, _peer: NodeId) {
        unreachable!("only FIFO channels disconnect");
    }
}

/// Defines `boot` and `step` in an `impl Protocol`. They run the shared client on clients, and [`Serve`] on servers.
///
/// A client asks n1 first, and counts its starts with `Write::Boot` in `Disk::boots`, so that its serial numbers never
/// repeat. To start clients in another way, pass a function with the same arguments as `boot`.
#[macro_export]
macro_rules! with_clients {
    () => {
        $crate::with_clients!(|_, id, fx: &mut quorum_kernel::Effects<'_, Self>| {
            $crate::client::count_start(Write::Boot, fx);
            $crate::client::Client::new(id, fx.disk().boots, quorum_kernel::NodeId::server(1))
        });
    };
    ($boot_client:expr) => {
        fn boot(
            config: &Self::Config,
            id: quorum_kernel::NodeId,
            fx: &mut quorum_kernel::Effects<'_, Self>,
        ) -> Self::State {
            use $crate::{client::State, with_clients::Serve};
            if id.is_client() {
                return State::Client($boot_client(config, id, fx));
            }
            let mut server = <Handler<'_, '_, Self, _> as Serve<Self, _>>::memory(id, fx.disk());
            Handler { config, id, state: &mut server, fx }.boot();
            State::Server(server)
        }

        fn step(
            config: &Self::Config,
            id: quorum_kernel::NodeId,
            state: &mut Self::State,
            input: quorum_kernel::Input<Self>,
            fx: &mut quorum_kernel::Effects<'_, Self>,
        ) {
            use quorum_kernel::Input;
            use $crate::{client::State, with_clients::Serve};
            let mut server = match state {
                State::Server(server) => Handler { config, id, state: server, fx },
                State::Client(client) => return client.step(config, input, fx),
            };
            match input {
                Input::Message { from, message } => server.message(from, message),
                Input::Timer(timer) => server.timer(timer),
                Input::Disconnected(peer) => server.disconnected(peer),
                Input::Request(_) => unreachable!("only clients get requests"),
            }
        }
    };
}

/// Defines the required items of an [`impl Replicated`](crate::client::Replicated) for a protocol that has
/// `Message::Request`, `Message::Reply`, `Timer::Retry` and `Config::retry`.
#[macro_export]
macro_rules! client_messages {
    () => {
        const RETRY: Timer = Timer::Retry;

        fn retry_after(config: &Config) -> quorum_kernel::After {
            config.retry.clone()
        }

        fn request(call: std::sync::Arc<$crate::session::Call<Self::Request>>) -> Message {
            Message::Request(call)
        }

        fn reply(message: Message) -> Option<$crate::client::Reply<Self::Reply>> {
            if let Message::Reply(reply) = message { Some(reply.into()) } else { None }
        }
    };
}
