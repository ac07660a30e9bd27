//! Buggy variants. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches::{self, JOIN};
use crate::hash_ring::Config;

/// The buggy variants, each with the property that it breaks, and the search that shows it.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("drops-boundary", "acknowledged-kept", searches::DROPS_BOUNDARY, |config| {
        config.bugs.drops_boundary = true;
    }),
    Mutant::new("switches-early", "acknowledged-kept", JOIN, |config| config.bugs.switches_early = true),
    Mutant::new("same-node", "acknowledged-kept", searches::SAME_NODE, |config| config.places.same_node = true),
    Mutant::new("serves-stale", "one-owner", JOIN, |config| config.bugs.serves_stale = true),
    Mutant::new("writes-to-old", "acknowledged-kept", JOIN, |config| config.bugs.writes_to_old = true),
    Mutant::new("copy-overwrites", "acknowledged-kept", searches::TWO_WRITES, |config| {
        config.bugs.copy_overwrites = true;
    }),
    Mutant::new("same-point", "even-load", searches::FOURTH_JOINS, |config| config.places.collapse_virtual_nodes()),
];
