//! Why an event happened and whether a fault mattered, tested on runs with known causes and on random runs.

mod causes;
mod counterfactual;
mod laws;

use quorum_kernel::{Choice, LabProtocol};
use quorum_protocols::raft::Raft;
use quorum_sim::{Cause, Causes, History, Reason, Scenario};

use crate::{perform_all, run};

/// A Raft cluster that runs the correct protocol or a buggy variant.
fn raft(servers: u8, clients: u8, mutant: Option<&str>, seed: u64) -> History<Raft> {
    let choice = Choice { servers, clients, mutant: mutant.map(str::to_owned), ..Raft::default_choice() };
    History::new(Scenario::with::<Raft>(&choice, seed)).expect("a good scenario")
}

/// Two leaders in one term: n3 votes for n1, forgets it in a crash, and votes for n2.
pub const FORGOTTEN_VOTE: [&str; 8] = [
    "fire n1 election",
    "fire n2 election",
    "deliver n1>n3 RequestVote#1",
    "deliver n3>n1 Vote#1",
    "crash n3",
    "restart n3",
    "deliver n2>n3 RequestVote#1",
    "deliver n3>n2 Vote#1",
];

fn forgotten_vote() -> History<Raft> {
    let mut history = raft(3, 0, Some("forgets-vote"), 1);
    perform_all(&mut history, &FORGOTTEN_VOTE);
    history
}

pub fn label<P: LabProtocol>(history: &History<P>, event: u32) -> String {
    history.event(history.branch(), event).expect("within the branch").action.to_string()
}

pub fn find<P: LabProtocol>(history: &History<P>, wanted: &str) -> u32 {
    (1..=history.len()).find(|event| label(history, *event) == wanted).unwrap_or_else(|| panic!("no {wanted}"))
}

pub fn cause(event: u32, why: Reason) -> Cause {
    Cause { event, why }
}

fn direct<P: LabProtocol>(history: &History<P>, event: u32) -> Vec<Cause> {
    Causes::default().direct(history, event)
}
