//! Tests of Chord: the paper's numbers of hops (`hops`), and how the ring repairs itself (`repairs`).

mod hops;
mod repairs;
