//! The registry of protocols. To add a protocol, add it to the list at the end of this file.

use quorum_kernel::{LabProtocol, Program};

/// Code that is generic over the protocol, and runs with one that's only known by its ID at run time.
pub trait Visitor {
    /// What [`visit`](Self::visit) returns.
    type Output;

    /// Runs the code with this protocol.
    fn visit<P: LabProtocol>(self) -> Self::Output;
}

/// A family of protocols, which are compiled into the same program. Code that's generic over a family only contains its
/// protocols.
///
/// The page loads a family's program when it needs it. The families are in [`families`].
pub trait Family {
    /// The family's ID, which is part of its program's name: `paxos` for `engine-paxos`.
    const ID: &'static str;

    /// Runs the visitor with the protocol that has this ID. Returns `None` if this family doesn't contain it.
    fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output>;
}

macro_rules! register {
    ($($(#[$doc:meta])* $family:ident $name:literal: $($protocol:ty),+;)*) => {
        /// The families, as types.
        pub mod families {
            $(
                $(#[$doc])*
                #[derive(Debug)]
                pub enum $family {}

                impl super::Family for $family {
                    const ID: &'static str = $name;

                    fn visit<V: super::Visitor>(id: &str, visitor: V) -> Option<V::Output> {
                        $(if id == <$protocol as quorum_kernel::LabProtocol>::ID {
                            return Some(visitor.visit::<$protocol>());
                        })+
                        None
                    }
                }
            )*

            /// All protocols, for programs that contain every family.
            #[derive(Debug)]
            pub enum All {}

            impl super::Family for All {
                const ID: &'static str = "all";

                fn visit<V: super::Visitor>(id: &str, visitor: V) -> Option<V::Output> {
                    super::visit(id, visitor)
                }
            }
        }

        /// The IDs of all protocols.
        pub const IDS: &[&str] = &[$($(<$protocol>::ID),+),*];

        /// The IDs of all families.
        pub const FAMILIES: &[&str] = &[$($name),*];

        /// Returns the ID of the family that contains this protocol, or `None` if there's no such protocol. The
        /// protocol that runs learners' programs is in `quorum-node`, so it's in none of the lists above.
        pub fn family_of(id: &str) -> Option<&'static str> {
            $($(if id == <$protocol>::ID { return Some($name); })+)*
            (id == Program::PROTOCOL).then_some(Program::PROTOCOL)
        }

        /// Runs the visitor with the protocol that has this ID. Returns `None` if there's no such protocol.
        pub fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output> {
            $($(if id == <$protocol>::ID { return Some(visitor.visit::<$protocol>()); })+)*
            None
        }
    };
}

register! {
    /// What a visitor sees first: Raft, which runs on the start page, and the protocol of the first lesson.
    Raft "raft": crate::raft::Raft, crate::rpc::Rpc;
    /// Groups of equal nodes: ordered broadcast and failure detection.
    Groups "groups": crate::causal_broadcast::CausalBroadcast, crate::gossip::Gossip;
    /// Replication without consensus.
    Replication "replication": crate::primary_backup::PrimaryBackup, crate::quorum_store::QuorumStore;
    /// Paxos for a single decision.
    Paxos "paxos": crate::paxos::Paxos;
    /// Zab, the protocol that ZooKeeper uses.
    Zab "zab": crate::zab::Zab;
    /// Atomic commitment: all participants commit, or none.
    Commitment "commitment": crate::two_phase_commit::TwoPhaseCommit;
    /// Locks and leases.
    Locks "locks": crate::redis::RedisLock, crate::redis::Redlock;
    /// Placing data on servers with consistent hashing.
    Placing "placing": crate::hash_ring::HashRing;
}
