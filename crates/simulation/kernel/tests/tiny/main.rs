//! One tiny protocol for each feature of the kernel, and tests of the kernel's rules. Read these before you write a
//! protocol.
//!
//! | file | shows |
//! |---|---|
//! | `clients` | requests and replies: retries, timeouts, and answers in order |
//! | `unforced` | a disk with a cache: what a crash loses, and what a forced write saves |
//! | `crash_during` | a crash between two effects of one step |
//! | `membership` | a member that joins later |
//! | `fifo` | channels that keep messages in order, and can close |
//! | `lease` | bounded time: clocks that drift, delays, pauses |
//! | `embedding` | a protocol inside another one |
//! | `chatter`, `laws` | rules that hold for every protocol, tested on one that acts at random |
//!
//! Each file is a whole protocol, with an introduction, its types and handlers, caveats, and tests. (The protocol of
//! `lease` has its own file, because other tests use it too.) `bench` runs the protocols, and `search` is a
//! breadth-first search through everything that can happen to them. `declared` tests the derive macros.

mod bench;
mod chatter;
mod clients;
mod crash_during;
mod declared;
mod embedding;
mod fifo;
mod laws;
mod lease;
mod membership;
mod search;
mod unforced;
