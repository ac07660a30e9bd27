//! An audit notices what a sweep leaves out.

use quorum_checker::SweepJob;
use quorum_messaging::{Family, kafka::Kafka};
use quorum_sim::{Coverage, ProtocolInfo};
use quorum_testing::audit::{Audit, Planted, check_properties, gaps};

fn kafka() -> Audit {
    crate::audits().remove(0)
}

#[test]
fn it_names_each_gap_in_a_sweep() {
    let protocol = ProtocolInfo::of::<Kafka>();
    let full = SweepJob { seeds: 0..200, ..SweepJob::default() }.run(protocol, None).expect("a valid job").coverage;
    let gaps_after = |change: fn(&mut Coverage)| {
        let mut coverage = full.clone();
        change(&mut coverage);
        gaps(protocol, &kafka(), &coverage).concat()
    };
    assert_eq!(gaps_after(|_| {}), "");
    assert!(gaps_after(|it| it.requests.retain(|verb| verb != "consume")).contains("sends `consume`"));
    assert!(gaps_after(|it| it.kinds.retain(|kind| kind != "Diverged")).contains("delivers a Diverged"));
    assert!(gaps_after(|it| it.cut_short = 20).contains("excused or undecided"));
    assert!(gaps_after(|it| it.properties.entry("logs-match").or_default().excused = 20).contains("logs-match"));
    assert!(gaps_after(|it| it.lasting_runs = 0).contains("fault that lasts"));
    assert!(gaps(protocol, &Audit { unreached: &["Fetch"], ..kafka() }, &full).concat().contains("isn't unreached"));
}

#[test]
#[should_panic(expected = "nothing breaks recovers")]
fn it_notices_a_property_that_nothing_breaks() {
    check_properties(&Family::searcher(), &[Audit { planted: &[], ..kafka() }]);
}

#[test]
#[should_panic(expected = "recovers survives")]
fn it_notices_a_planted_fault_that_does_no_harm() {
    let audit = Audit { planted: &[("recovers", Planted::Script("", "crash c1; 2000"))], ..kafka() };
    check_properties(&Family::searcher(), &[audit]);
}
