//! The labs' tests accept correct solutions of any design, and reject those with a harmful bug.

mod checkout;
mod classics;
mod limits;
mod long_runs;
mod majorities;
mod messages;
mod mutate;

use std::{collections::BTreeSet, fs, path::Path, sync::Mutex, thread};

use quorum_javascript::{Assignment, Failure, Judge};
use quorum_kernel::Contract;
use quorum_text::say;

/// A step of a lab.
#[derive(Clone, Copy)]
struct Part {
    id: &'static str,
    contract: Contract,
    servers: u8,
    file: &'static str,
}

const STORE: Part = Part { id: "store", contract: Contract::Kv, servers: 1, file: "lab-at-most-once/solution.js" };
const LOCK: Part = Part { id: "lock", contract: Contract::Lock, servers: 1, file: "lab-lock/solution.js" };
const PAXOS: Part = Part { id: "paxos", contract: Contract::Consensus, servers: 3, file: "lab-paxos/solution.js" };
const ELECTION: Part = Part { id: "election", contract: Contract::Election, servers: 3, file: "lab-raft/election.js" };
const LOG: Part = Part { id: "log", contract: Contract::Kv, servers: 3, file: "lab-raft/solution.js" };
const JOB: Part =
    Part { id: "coordinator", contract: Contract::MapReduce, servers: 1, file: "lab-map-reduce/solution.js" };
const SHOP: Part = Part { id: "outbox", contract: Contract::Checkout, servers: 4, file: "lab-checkout/solution.js" };
const PARTS: [Part; 7] = [LOG, PAXOS, ELECTION, LOCK, STORE, JOB, SHOP];

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

impl Part {
    fn solution(self) -> String {
        fs::read_to_string(Path::new(ROOT).join("lessons").join(self.file)).expect(self.file)
    }

    /// The solution with each of these texts replaced.
    fn edited(self, edits: &[(&str, &str)]) -> String {
        edits.iter().fold(self.solution(), |code, (old, new)| {
            assert!(code.contains(old), "{old}");
            code.replace(old, new)
        })
    }

    fn assignment(self, only: Option<&str>) -> Assignment {
        Assignment {
            contract: self.contract,
            servers: self.servers,
            tests: only.map(|id| vec![id.into()]),
            budget: None,
        }
    }

    fn test(self, only: Option<&str>, code: &str) -> Option<Failure> {
        Judge::tests(&self.assignment(only), code).expect("a valid assignment").finish().failure
    }
}

/// Works through the items on all cores.
fn for_each<T: Send>(items: impl Iterator<Item = T> + Send, work: impl Fn(T) + Sync) {
    let items = Mutex::new(items);
    let next = || items.lock().expect("no thread has failed").next();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| std::iter::from_fn(next).for_each(&work));
        }
    });
}

/// The lesson check tests each lab's own solution, and the servers of the repair tasks.
#[test]
#[ignore = "it takes minutes"]
fn other_designs_pass() {
    let files = fs::read_dir(Path::new(ROOT).join("tests/labs/right")).expect("a folder");
    let files: Vec<_> = files.map(|entry| entry.expect("a file").path()).collect();
    assert_eq!(files.len(), 7);
    for_each(files.iter(), |file| {
        let name = file.file_name().expect("a name").to_string_lossy();
        let part = PARTS.iter().find(|part| name.starts_with(part.id)).expect("it's named after a step");
        let failure = part.test(None, &fs::read_to_string(file).expect("text"));
        assert_eq!(failure.map(|failure| (failure.test, say(&failure.why))), None, "{name}");
    });
}

/// Their lesson leaves this test out.
#[test]
#[ignore = "it takes half a minute"]
fn the_paxos_servers_to_repair_survive_a_long_run() {
    for file in ["repair-paxos/backoff.js", "repair-paxos/forwarding.js"] {
        let failure = PAXOS.test(Some("long-run"), &Part { file, ..PAXOS }.solution());
        assert_eq!(failure.map(|failure| say(&failure.why)), None, "{file}");
    }
}

/// These mistakes are in designs other than the solution's.
#[test]
fn a_coordinator_fails_if_it_counts_reports_or_forgets_its_timers() {
    let solution = JOB.solution();
    let counts = solution.replace(
        "this.disk.finished[nameOf(op)] = true;",
        "this.disk.finished[nameOf(TASKS[Object.keys(this.disk.finished).length] ?? op)] = true;",
    );
    let forgets = solution
        .replace("this.memory.running = {}", "this.disk.running ??= {}")
        .replace("memory.running", "disk.running");
    assert!(JOB.test(Some("slow-worker"), &counts).is_some());
    assert_eq!(JOB.test(None, &forgets).map(|failure| failure.test), Some("restart"));
}

#[test]
#[ignore = "it takes minutes"]
fn only_harmless_mutants_survive() {
    let of = |part: Part| mutate::mutants(&part.solution()).into_iter().map(move |mutant| (part, mutant));
    let mutants: Vec<_> = PARTS.into_iter().flat_map(of).collect();
    let survivors = Mutex::new(Vec::new());
    for_each(mutants.iter(), |(part, mutant)| {
        let name = format!("{}, {}", part.id, mutant.name);
        let failure = part.test(None, &mutant.code);
        println!("{}: {name}", failure.as_ref().map_or("survives", |failure| failure.test));
        match failure {
            Some(failure) => assert!(!say(&failure.why).contains("SyntaxError"), "{name}"),
            None => survivors.lock().expect("no thread has failed").push(name),
        }
    });
    let survivors = survivors.into_inner().expect("no thread has failed");
    println!("{} of {} mutants survive", survivors.len(), mutants.len());
    let survivors: BTreeSet<_> = survivors.iter().map(String::as_str).collect();
    let listed = include_str!("harmless.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let differences: Vec<_> = survivors.symmetric_difference(&listed.collect()).copied().collect();
    assert!(differences.is_empty(), "either harmless.txt is outdated, or a test is too weak: {differences:#?}");
}
