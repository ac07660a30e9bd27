//! Turns a package into a family.

/// Declares a family with its ID, its protocols, and those of them that have a board:
/// `family!("raft": raft::Raft, rpc::Rpc; boards: rpc::Rpc);`. This defines the type `Family` and the package's
/// [`Handler`](crate::handler!). With the feature `jobs`, it defines the function `jobs` too.
#[macro_export]
macro_rules! family {
    ($id:literal: $($protocol:ty),+ $(,)? $(; boards: $($playable:ty),+ $(,)?)?) => {
        /// This package's protocols.
        #[derive(Debug)]
        pub enum Family {}

        impl quorum_kernel::Family for Family {
            const ID: &'static str = $id;
            const IDS: &'static [&'static str] = &[$(<$protocol as quorum_kernel::LabProtocol>::ID),+];

            fn visit<V: quorum_kernel::Visitor>(id: &str, visitor: V) -> Option<V::Output> {
                $(if id == <$protocol as quorum_kernel::LabProtocol>::ID {
                    return Some(visitor.visit::<$protocol>());
                })+
                None
            }
        }

        impl Family {
            /// The boards of this package's protocols.
            pub const BOARDS: &[$crate::AnyBoard] = &[$($($crate::AnyBoard::of::<$playable>()),+)?];

            /// Searches and sweeps this package's protocols.
            // Natively, they're compiled here, once for the tests and the command line. In the page, only the family's
            // engine compiles them, so that a game doesn't wait for that.
            #[cfg_attr(target_family = "wasm", inline)]
            #[cfg_attr(not(target_family = "wasm"), inline(never))]
            pub fn searcher() -> $crate::Searcher {
                $crate::Searcher::of::<Family>()
            }
        }

        $crate::jobs_function!();
        $crate::handler!();
    };
}

// A `cfg` inside of a macro would test the features of the package that uses it, so this macro exists twice.
#[cfg(feature = "jobs")]
#[doc(hidden)]
#[macro_export]
macro_rules! jobs_function {
    () => {
        /// Searches, sweeps, the lesson check and grading for this package's protocols.
        #[inline]
        pub fn jobs() -> $crate::Jobs {
            $crate::Jobs::from(Family::searcher()).with_boards(Family::BOARDS)
        }
    };
}

#[cfg(not(feature = "jobs"))]
#[doc(hidden)]
#[macro_export]
macro_rules! jobs_function {
    () => {};
}
