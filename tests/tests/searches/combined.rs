//! Searches with two buggy variants at once.

use quorum_checker::{
    SweepJob,
    search_job::{SearchJob, SearchResult},
};
use quorum_protocols::jobs;
use quorum_text::say;

use super::{MAIN_SYSTEMS, declared, finish};

/// Each pair of a protocol's variants, in both orders.
fn pairs(protocol: &str) -> Vec<[String; 2]> {
    let variants = (jobs().info(protocol).expect("it's listed").mutants)();
    let later = |at: usize| variants[at + 1..].iter().map(move |second| (at, second.id));
    let both = |(at, second): (usize, &str)| {
        let first = variants[at].id;
        [format!("{first}+{second}"), format!("{second}+{first}")]
    };
    (0..variants.len()).flat_map(later).map(both).collect()
}

#[test]
fn each_pair_has_the_same_search_and_the_same_sweep_in_both_orders() {
    let jobs = jobs();
    for protocol in MAIN_SYSTEMS {
        let info = jobs.info(protocol).expect("it's listed");
        for orders in pairs(protocol) {
            let [one, other] = orders.map(|mutant| {
                let search = jobs.declared(protocol, Some(&mutant), 1).unwrap_or_else(|why| panic!("{mutant}: {why}"));
                (search, SweepJob { mutant: Some(mutant), ..SweepJob::default() }.choices(info))
            });
            assert_eq!(one, other);
        }
    }
}

#[test]
fn a_bug_is_found_although_the_first_variant_hides_it_or_changes_its_start() {
    for (protocol, mutant, property) in [
        ("hash-ring", "switches-early+switches-after-pause", "acknowledged-kept"),
        ("paxos", "accept-does-not-promise+no-ballots", "agreement"),
    ] {
        let result = finish(&declared(protocol, Some(mutant)), 200_000);
        assert!(matches!(&result, SearchResult::Found(found) if found.property == property), "{mutant}: {result:?}");
    }
}

#[test]
fn the_scope_has_each_setup_unless_the_search_was_changed() {
    let scope = |job: &SearchJob| -> Vec<String> {
        jobs().scope(job).iter().map(|paragraph| paragraph.iter().map(say).collect()).collect()
    };
    let mut job = declared("paxos", Some("accept-does-not-promise+no-ballots"));
    let all = scope(&job);
    assert_eq!(all.iter().filter(|it| it.contains("Only checked")).count(), 2, "{all:?}");
    assert!(all.iter().any(|it| it.contains("200 runs with random")), "{all:?}");
    job.requests = vec!["c1 propose C".to_owned()];
    let own = scope(&job);
    assert!(own.len() == 2 && own[0].contains("“c1 propose C”") && own[1].starts_with("Left out"), "{own:?}");
}

#[test]
#[ignore = "searches every pair of variants"]
fn no_search_of_a_pair_is_complete_where_a_sweep_fails() {
    let jobs = jobs();
    for protocol in MAIN_SYSTEMS {
        let (mut found, mut others) = (0, Vec::new());
        for [mutant, _] in pairs(protocol) {
            if let SearchResult::Found(_) = finish(&declared(protocol, Some(&mutant)), 20_000) {
                found += 1;
                continue;
            }
            let sweep = SweepJob { seeds: 1..200, mutant: Some(mutant.clone()), ..SweepJob::default() };
            assert!(matches!(jobs.sweep(protocol, &sweep), Some(Ok(None))), "only a sweep breaks {protocol} {mutant}");
            others.push(mutant);
        }
        println!("{protocol}: {found} pairs are found, and these aren't: {others:?}");
    }
}
