//! The faults that the shop works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::Crdt;

pub const ENDURANCE: Endurance<Crdt> = Endurance {
    requests: &["add book", "restock", "remove book", "set open"],
    limits: &[Limit { id: "crdt-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) }],
    after_repairs: &["converges"],
    ..Endurance::NEW
};
