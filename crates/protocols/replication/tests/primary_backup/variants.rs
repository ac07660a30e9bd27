//! Each buggy variant fails in a run that the correct protocol survives.

use quorum_kernel::LabProtocol;
use quorum_replication::primary_backup::PrimaryBackup;

use crate::primary_backup::harness::{broken, run};

/// Each variant's ID, its cluster, and the run.
const RUNS: [(&str, &str, &str); 7] = [
    (
        "reads-locally",
        "3",
        "fire n3 silence n1; cut c1>n1; invoke c1 put x 1; fire c1 retry; settle; invoke c2 get x; settle",
    ),
    ("accepts-old-views", "4", "fire n4 silence n1; settle; cut n1>n2; invoke c1 put x 1; settle"),
    ("waits-for-one-backup", "4", "cut n1>n2; invoke c1 put x 1; settle; fire n4 silence n1; settle"),
    (
        "promotes-any-server",
        "3",
        "fire n3 silence n2; settle; invoke c1 put x 1; settle; crash n1; fire n3 silence n1; fire n2 heartbeat
         settle",
    ),
    (
        "answers-retries-early",
        "3 chain",
        "cut n1>n2; invoke c1 put x 1; duplicate c1>n1 Request#1; settle; fire n3 silence n1; settle",
    ),
    (
        "skips-resending",
        "4 chain",
        "crash n2; invoke c1 put x 1; settle; fire n4 silence n2; settle; restart n2; settle",
    ),
    (
        "gives-up-waiting",
        "3",
        "cut n1>n2; invoke c1 put x 1; settle; fire n1 resend; settle; fire n3 silence n1; settle",
    ),
];

#[test]
fn each_variant_breaks_its_property() {
    for mutant in PrimaryBackup::MUTANTS {
        let (id, cluster, script) = RUNS.iter().find(|(id, ..)| *id == mutant.id).expect("a run for each variant");
        assert!(broken(&run(&format!("{cluster} {id}"), script)).contains(&mutant.breaks), "{id}");
        assert!(!broken(&run(cluster, script)).contains(&mutant.breaks), "the correct protocol, in the run of {id}");
    }
}
