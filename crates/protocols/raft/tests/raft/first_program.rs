//! The program in `docs/crates.md`.

use quorum_kernel::LabProtocol;
use quorum_raft::raft::Raft;
use quorum_sim::{EVENTS_MAX, History, Scenario, sweep_seed};

fn main() {
    // Five servers and a client. The same seed always gives the same run.
    let mut history = History::<Raft>::new(Scenario::of::<Raft>(42)).expect("a valid scenario");
    for (until_us, label) in [(1_000_000, "invoke c1 put x 1"), (2_000_000, "crash n1")] {
        history.act(label.parse().expect("a valid label")).expect("a possible action");
        history.advance(until_us, EVENTS_MAX).expect("a short run");
    }
    let run = history.run();
    for (property, verdict) in run.monitor().verdicts(run.world()) {
        println!("{}: {}", property.id, verdict.holds);
    }

    // If servers forget their votes, random faults soon break a property.
    let mut choice = Raft::default_choice();
    (choice.servers, choice.mutant) = (3, Some("forgets-vote".to_owned()));
    let finding = (0..2_000).find_map(|seed| sweep_seed::<Raft>(&choice, seed)).expect("a violation");
    println!("seed {} breaks {}", finding.seed, finding.property);
}

#[test]
fn the_program_in_the_docs_is_this_one_and_runs() {
    let (_, shown) = include_str!("../../../../../docs/crates.md").split_once("```rust\n").expect("it has code");
    let (shown, _) = shown.split_once("```").expect("the code ends");
    assert!(include_str!("first_program.rs").contains(&format!("\n\n{shown}\n#[test]")), "update docs/crates.md");
    main();
}
