//! The standard tests, and each protocol's own.

mod chord;
mod clock_sync;
mod ricart_agrawala;

use quorum_testing::audit::Audit;

fn audits() -> Vec<Audit> {
    vec![
        Audit::of::<quorum_classics::ricart_agrawala::Lock>("ricart-agrawala", 80_758),
        Audit::of::<quorum_classics::clock_sync::Sync>("clock-sync", 8_145),
        Audit::of::<quorum_classics::chord::Request>("chord", 376_775),
    ]
}

quorum_testing::standard_tests!(quorum_classics, audits: audits, too_deep_for_sweeps: "forgets-silent");

quorum_testing::golden_tests! {
    chord: quorum_classics::chord::Chord, 3, "clients=2";
    clock_sync: quorum_classics::clock_sync::ClockSync, 2, "";
    ricart_agrawala: quorum_classics::ricart_agrawala::RicartAgrawala, 3, "";
}
