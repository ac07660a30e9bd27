//! Every family of protocols, for the command line and for outside programs. `Cargo.toml` has the list.

pub use quorum_kernel::{Family, Visitor};

use quorum_game::AnyBoard;
use quorum_jobs::Jobs;
use quorum_kernel::{Program, joined, total};

macro_rules! register {
    ($($name:ident = $package:ident),*) => {
        $(pub use $package::*;)*

        /// The families, as types.
        pub mod families {
            $(pub use $package::Family as $name;)*

            /// All protocols, for programs that contain every family.
            #[derive(Debug)]
            pub enum All {}
        }

        /// The IDs of all families.
        pub const FAMILIES: &[&str] = &[$($package::Family::ID),*];
        const IDS_BY_FAMILY: &[&[&str]] = &[$($package::Family::IDS),*];

        /// Runs the visitor with the protocol that has this ID. Returns `None` if there's no such protocol.
        pub fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output> {
            $(if $package::Family::IDS.contains(&id) {
                return $package::Family::visit(id, visitor);
            })*
            None
        }

        /// Searches, sweeps, the lesson check and grading for all protocols.
        pub fn jobs() -> Jobs {
            let jobs = [$(Jobs::from($package::Family::searcher())),*].into_iter().collect();
            boards().into_iter().fold(jobs, Jobs::with_board)
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/families.rs"));

/// The boards of the protocols that have one.
pub fn boards() -> Vec<AnyBoard> {
    vec![
        AnyBoard::of::<rpc::Rpc>(),
        AnyBoard::of::<paxos::Paxos>(),
        AnyBoard::of::<raft::Raft>(),
        AnyBoard::of::<zab::Zab>(),
        AnyBoard::of::<two_phase_commit::TwoPhaseCommit>(),
        AnyBoard::of::<redis::RedisLock>(),
        AnyBoard::of::<hash_ring::HashRing>(),
        AnyBoard::of::<cache::Cache>(),
        AnyBoard::of::<pbft::Pbft>(),
        AnyBoard::of::<causal_broadcast::CausalBroadcast>(),
        AnyBoard::of::<crdt::Crdt>(),
        AnyBoard::of::<kafka::Kafka>(),
        AnyBoard::of::<checkout::Checkout>(),
        AnyBoard::of::<primary_backup::PrimaryBackup>(),
        AnyBoard::of::<quorum_store::QuorumStore>(),
        AnyBoard::of::<raft_complete::RaftComplete>(),
        AnyBoard::of::<zookeeper::ZooKeeper>(),
        AnyBoard::of::<redis::Redlock>(),
        AnyBoard::of::<multi_paxos::MultiPaxos>(),
    ]
}

/// The IDs of all protocols.
pub const IDS: &[&str] = &joined::<_, { total(IDS_BY_FAMILY) }>(IDS_BY_FAMILY);

impl Family for families::All {
    const ID: &'static str = "all";
    const IDS: &'static [&'static str] = IDS;

    fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output> {
        visit(id, visitor)
    }
}

/// Returns the ID of the family that contains this protocol, or `None` if there's no such protocol. The protocol that
/// runs learners' programs is in `quorum-javascript`, so it's in none of the lists here.
pub fn family_of(id: &str) -> Option<&'static str> {
    let listed = FAMILIES.iter().zip(IDS_BY_FAMILY).find(|(_, ids)| ids.contains(&id));
    listed.map(|(family, _)| *family).or((id == Program::PROTOCOL).then_some(Program::PROTOCOL))
}
