//! Tests of two-phase commit: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy
//! variants (`variants`), random walks (`walks`), conditions for lessons (`predicates`), small searches (`searches`),
//! the bank (`bank`), and a crash after every effect (`crashes`). `harness` sets up their clusters.

mod bank;
mod claims;
mod crashes;
mod harness;
mod predicates;
mod searches;
mod variants;
mod walks;

quorum_testing::golden_tests! {
    harness::TwoPhaseCommitFormat, "two_phase_commit/testscripts", 15, "servers=3 clients=1";
}
