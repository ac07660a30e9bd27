//! The standard tests, and each protocol's own.

mod chord;
mod clock_sync;
mod ricart_agrawala;

use quorum_testing::audit::Audit;

fn audits() -> Vec<Audit> {
    let chord = Audit::of::<quorum_classics::chord::Request>("chord", 376_775);
    vec![ricart_agrawala::audit(), clock_sync::audit(), chord]
}

quorum_testing::standard_tests!(quorum_classics, audits: audits, too_deep_for_sweeps: "forgets-silent");
