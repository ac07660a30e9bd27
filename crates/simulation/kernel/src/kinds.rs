//! The kinds of a protocol's messages, and what they look like.

use core::hash::{Hash, Hasher};

use crate::look::Look;

/// The number of a kind of message, see [`Protocol::kind`](crate::Protocol::kind).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Kind(pub u32);

/// Small numbers are hashed as one byte, because the checksums in recordings depend on it.
impl Hash for Kind {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match u8::try_from(self.0) {
            Ok(byte) => byte.hash(state),
            Err(_) => self.0.hash(state),
        }
    }
}

/// The kinds of message that a message type has. Derive this: each variant is a kind.
pub trait Kinds {
    /// The names of the kinds, as in the paper.
    const KINDS: &'static [&'static str];
    /// All looks, in the order of the legend. The text `{prefix}-look-{name}` explains the look with that name.
    const LOOKS: &'static [(&'static str, Look)];

    /// The kind of this message, as an index into [`Kinds::KINDS`].
    fn kind(&self) -> usize;

    /// The shape and color of this message.
    fn look(&self) -> Look;
}

/// The total number of items in several lists.
pub const fn total<T>(lists: &[&[T]]) -> usize {
    let (mut total, mut list) = (0, 0);
    while list < lists.len() {
        total += lists[list].len();
        list += 1;
    }
    total
}

/// Joins several lists. `N` has to be their [`total`], and the first list can't be empty.
pub const fn joined<T: Copy, const N: usize>(lists: &[&[T]]) -> [T; N] {
    let (mut joined, mut list, mut next) = ([lists[0][0]; N], 0, 0);
    while list < lists.len() {
        let mut item = 0;
        while item < lists[list].len() {
            joined[next] = lists[list][item];
            (item, next) = (item + 1, next + 1);
        }
        list += 1;
    }
    joined
}

macro_rules! one_kind {
    ($($message:ty),*) => {$(
        /// For protocols with only one kind of message.
        impl Kinds for $message {
            const KINDS: &'static [&'static str] = &["Message"];
            const LOOKS: &'static [(&'static str, Look)] = &[("message", Look::PLAIN)];

            fn kind(&self) -> usize {
                0
            }

            fn look(&self) -> Look {
                Look::PLAIN
            }
        }
    )*};
}

one_kind!((), u8, u32);
