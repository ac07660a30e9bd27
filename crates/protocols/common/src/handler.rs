//! A node while it handles one input.

/// Defines `Handler`, to which protocols add their methods: `impl Handler<'_, '_, Raft, Server> { … }`. Rust only allows
/// that for a package's own types, so each package has its own.
#[macro_export]
macro_rules! handler {
    () => {
        /// A node while it handles one input. `S` is its memory, without what its handlers don't need.
        pub(crate) struct Handler<'a, 'fx, P: quorum_kernel::Protocol, S> {
            /// The cluster's configuration.
            pub config: &'a P::Config,
            /// The node's ID.
            pub id: quorum_kernel::NodeId,
            /// Its memory.
            pub state: &'a mut S,
            /// Its disk, and everything that it can do.
            pub fx: &'a mut quorum_kernel::Effects<'fx, P>,
        }

        #[allow(dead_code, reason = "not every package needs both")]
        impl<P: quorum_kernel::Protocol, S> Handler<'_, '_, P, S> {
            /// Its disk, including writes that aren't forced.
            pub fn disk(&self) -> &P::Disk {
                self.fx.disk()
            }

            /// All other servers.
            pub fn peers(&self) -> impl Iterator<Item = quorum_kernel::NodeId> + use<P, S> {
                let id = self.id;
                P::members(self.config).server_ids().filter(move |peer| *peer != id)
            }
        }
    };
}
