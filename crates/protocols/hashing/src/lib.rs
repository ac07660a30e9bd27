//! Which members of a cluster own a key? Functions from the list of members and a key's hash to the key's owners.
//!
//! All of them spread keys fairly evenly. They differ in how many keys move when the members change:
//!
//! - [`Modulo`] (`key mod n`) moves nearly every key.
//! - [`Ring`] and [`Rendezvous`] only move the keys that have to move: a share of 1/(n+1) when a member joins n others.
//!   Keys only move to the new member, or away from the one that left. Karger et al. 1997 call this *monotone*.
//! - [`Jump`] does too, but only its last bucket can be removed. [`Ranked`] shows what happens if any member can leave:
//!   those after it get new numbers, and most of their keys move.
//! - [`Maglev`] and [`Bounded`] also move a few keys between members that stay.
//!
//! A placement is a value that is built from the list of members, and rebuilt when that list changes. It knows nothing
//! about time or messages. It is the same on every machine, natively and in wasm: it uses integers of fixed width, no
//! floats, and a hash function that is specified down to the bit.

#![no_std]

extern crate alloc;

mod bounded;
mod hash;
mod jump;
mod maglev;
mod members;
mod modulo;
mod placement;
mod rendezvous;
mod ring;

pub use bounded::Bounded;
pub use hash::key;
pub use jump::{Jump, Ranked};
pub use maglev::Maglev;
pub use members::{Member, Members};
pub use modulo::Modulo;
pub use placement::Placement;
pub use rendezvous::Rendezvous;
pub use ring::{Point, Ring};
