//! Turns a package into a family.

/// Declares a family with its ID and its protocols: `family!("raft": raft::Raft, rpc::Rpc);`. This defines the type
/// `Family` and the package's [`Handler`](crate::handler!). With the feature `jobs`, it defines the function `jobs` too.
#[macro_export]
macro_rules! family {
    ($id:literal: $($protocol:ty),+ $(,)?) => {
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

        $crate::searcher_function!();
        $crate::jobs_function!();
        $crate::handler!();
    };
}

// A `cfg` inside of a macro would test the features of the package that uses it, so each of these macros exists twice.
#[cfg(not(feature = "lazy-searcher"))]
#[doc(hidden)]
#[macro_export]
macro_rules! searcher_function {
    () => {
        impl Family {
            /// Searches and sweeps this package's protocols.
            // They're compiled here, once for the tests and the command line.
            #[inline(never)]
            pub fn searcher() -> $crate::Searcher {
                $crate::Searcher::of::<Family>()
            }
        }
    };
}

#[cfg(feature = "lazy-searcher")]
#[doc(hidden)]
#[macro_export]
macro_rules! searcher_function {
    () => {
        impl Family {
            /// Searches and sweeps this package's protocols.
            #[inline]
            pub fn searcher() -> $crate::Searcher {
                $crate::Searcher::of::<Family>()
            }
        }
    };
}

#[cfg(feature = "jobs")]
#[doc(hidden)]
#[macro_export]
macro_rules! jobs_function {
    () => {
        /// Searches, sweeps, the lesson check and grading for this package's protocols.
        pub fn jobs() -> $crate::Jobs {
            Family::searcher().into()
        }
    };
}

#[cfg(not(feature = "jobs"))]
#[doc(hidden)]
#[macro_export]
macro_rules! jobs_function {
    () => {};
}
