//! The faults that the register works through while they last.

use quorum_kernel::{Endurance, LastingFault, Limit};

use super::Abd;

pub const ENDURANCE: Endurance<Abd> = Endurance {
    requests: &["put x 1", "get x"],
    limits: &[Limit { id: "abd-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) }],

    ..Endurance::NEW
};
