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
            [$(Jobs::from($package::Family::searcher()).with_boards($package::Family::BOARDS)),*].into_iter().collect()
        }

        /// The boards of the protocols that have one.
        pub fn boards() -> Vec<AnyBoard> {
            [$($package::Family::BOARDS),*].concat()
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/families.rs"));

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
