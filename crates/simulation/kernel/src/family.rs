//! Families of protocols, and code that runs with a protocol that's only known by its ID.

use crate::LabProtocol;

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
/// The page loads a family's program when it needs it. Each family is a package in `crates/protocols`.
pub trait Family {
    /// The family's ID, which is part of its program's name: `paxos` for `engine-paxos`.
    const ID: &'static str;
    /// The IDs of its protocols.
    const IDS: &'static [&'static str] = &[];

    /// Runs the visitor with the protocol that has this ID. Returns `None` if this family doesn't contain it.
    fn visit<V: Visitor>(id: &str, visitor: V) -> Option<V::Output>;

    /// The English text of each of its protocols, in Fluent syntax.
    fn english() -> Vec<&'static str> {
        struct English;
        impl Visitor for English {
            type Output = &'static str;

            fn visit<P: LabProtocol>(self) -> &'static str {
                P::ENGLISH
            }
        }
        Self::IDS.iter().filter_map(|id| Self::visit(id, English)).collect()
    }
}
