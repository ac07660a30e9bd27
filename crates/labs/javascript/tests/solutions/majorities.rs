//! Mistakes in counting a majority. With three servers and short faults, most of them do no harm.

use quorum_javascript::{Assignment, Failure, JavaScript, Judge};
use quorum_kernel::hex;
use quorum_sim::{ProtocolInfo, Recording};
use quorum_text::say;

use super::{ELECTION, LOG, PAXOS, Part, for_each};

type Edits = &'static [(&'static str, &'static str)];
/// A name, a correct solution, and the edits to it.
type Variant = (&'static str, Part, Edits);

const TESTS: [&str; 4] = ["bare-majority", "minority", "long-partition", "larger-clusters"];

/// Its reads skip the log.
const READS: Part = Part { file: "repair-raft/log.js", ..LOG };
const COMMITS_ALONE: Part = Part { file: "../tests/labs/wrong/log-majority-of-the-reachable.js", ..LOG };
const PRE_VOTE: Part = Part { file: "repair-raft/election.js", ..ELECTION };
const BACKOFF: Part = Part { file: "repair-paxos/backoff.js", ..PAXOS };

// The places in which the solutions count.
const VOTES: &str = "votes.length > this.servers.length / 2";
const COPIES: &str = "copies > this.servers.length / 2";
const ANSWERS: &str = "servers.length > this.servers.length / 2";
const PROMISES: &str = "this.isMajority(attempt.promises)";
const ACCEPTS: &str = "this.isMajority(attempt.accepts)";
const CONFIRMATIONS: &str = "this.isMajority(peer => progress[peer].round >= reads[0].round)";

const VOTE_TWICE: Edits = &[(" || votes.includes(from)", "")];
const KEEPS_VOTES: Edits = &[("this.memory.votes = [this.id];", "this.memory.votes ??= [this.id];"), KEEPS_COUNTING];
const KEEPS_COUNTING: (&str, &str) = (
    " || votes.includes(from)) return;\n    votes.push(from);",
    ") return; if (!votes.includes(from)) votes.push(from);",
);
const THREE_PEERS: Edits =
    &[("this.peers", r#"["n1", "n2", "n3"].filter(server => server !== this.id)"#), ("this.servers.length", "3")];

/// These let a minority decide.
const MISCOUNTS: &[Variant] = &[
    ("two votes", ELECTION, &[(VOTES, "votes.length >= 2")]),
    ("two votes", LOG, &[(VOTES, "votes.length >= 2")]),
    ("two copies", LOG, &[(COPIES, "copies >= 2")]),
    ("two answers", PAXOS, &[(ANSWERS, "servers.length >= 2")]),
    ("two promises", PAXOS, &[(PROMISES, "attempt.promises.length >= 2")]),
    ("two accepts", PAXOS, &[(ACCEPTS, "attempt.accepts.length >= 2")]),
    ("two confirmations", READS, &[(CONFIRMATIONS, "this.peers.some(peer => progress[peer].round >= reads[0].round)")]),
    ("half of the votes", ELECTION, &[(VOTES, "votes.length >= this.servers.length / 2")]),
    ("half of the votes", LOG, &[(VOTES, "votes.length >= this.servers.length / 2")]),
    ("half of everything", LOG, &[("> this.servers.length / 2", ">= this.servers.length / 2")]),
    ("half of the answers", PAXOS, &[(ANSWERS, "servers.length >= this.servers.length / 2")]),
    ("half, rounded up", ELECTION, &[(VOTES, "votes.length >= Math.ceil(this.servers.length / 2)")]),
    ("half, rounded up", LOG, &[("> this.servers.length / 2", ">= Math.ceil(this.servers.length / 2)")]),
    ("half, rounded up", PAXOS, &[(ANSWERS, "servers.length >= Math.ceil(this.servers.length / 2)")]),
    ("half of the copies, rounded down", LOG, &[(COPIES, "copies >= Math.floor(this.servers.length / 2)")]),
    ("forgets itself in the total", ELECTION, &[(VOTES, "votes.length > this.peers.length / 2")]),
    ("forgets itself in the total", LOG, &[("this.servers.length", "this.peers.length")]),
    ("forgets itself in the total", PAXOS, &[("this.servers.length", "this.peers.length")]),
    ("counts its own vote twice", ELECTION, &[(VOTES, "1 + votes.length > this.servers.length / 2")]),
    ("counts its own vote twice", LOG, &[(VOTES, "1 + votes.length > this.servers.length / 2")]),
    ("counts its own copy twice", LOG, &[("copies = 1 +", "copies = 2 +")]),
    (
        "takes the median of three",
        LOG,
        &[(COPIES, "[this.disk.log.length, ...Object.values(matchIndex)].sort((a, b) => b - a)[1] >= index")],
    ),
    (
        "takes the median of five, with its own log twice",
        LOG,
        &[(COPIES, "[index, index, ...Object.values(matchIndex)].sort((a, b) => b - a)[2] >= index")],
    ),
    ("a vote counts twice", ELECTION, VOTE_TWICE),
    ("a vote counts twice", LOG, VOTE_TWICE),
    ("a promise counts twice", PAXOS, &[("!attempt.promises.includes(from)", "true")]),
    ("an accept counts twice", PAXOS, &[("!attempt.accepts.includes(from)", "true")]),
    (
        "an append reply counts twice",
        LOG,
        &[(
            "this.peers.filter(peer => matchIndex[peer] >= index).length",
            "(this.memory.acks = this.memory.acked === index ? this.memory.acks + 1 : 1); this.memory.acked = index",
        )],
    ),
    (
        "a confirmation counts twice",
        READS,
        &[
            (
                "this.answerReads();",
                "for (const it of this.memory.reads) it.acks += round >= it.round; this.answerReads();",
            ),
            ("round: round + 1", "round: round + 1, acks: 1"),
            (CONFIRMATIONS, "reads[0].acks > this.servers.length / 2"),
        ],
    ),
    ("keeps the votes of earlier terms", ELECTION, KEEPS_VOTES),
    ("keeps the votes of earlier terms", LOG, KEEPS_VOTES),
    (
        "keeps the votes of a lost election",
        ELECTION,
        &[
            (r#"this.memory.role = "candidate";"#, ""),
            (
                "this.memory.votes = [this.id];",
                r#"if (this.memory.role !== "candidate") this.memory.votes = [this.id]; this.memory.role = "candidate";"#,
            ),
        ],
    ),
    ("only knows three servers", ELECTION, THREE_PEERS),
    ("only knows three servers", LOG, THREE_PEERS),
];

/// These stop working although a majority is up.
const STALLS: &[Variant] = &[
    ("all votes but one", ELECTION, &[(VOTES, "votes.length >= this.peers.length")]),
    ("forgets its own vote", ELECTION, &[(VOTES, "votes.length - 1 > this.peers.length / 2")]),
    ("takes a median that's too low", LOG, &[(COPIES, "Object.values(matchIndex).sort((a, b) => a - b)[1] >= index")]),
    ("all answers but one", PAXOS, &[(ANSWERS, "servers.length >= this.peers.length")]),
    ("only knows three servers", PAXOS, &[("this.servers", r#"["n1", "n2", "n3"]"#)]),
];

/// Notices silent servers. `reachable` leaves out those that have missed `LIMIT` seconds, or else `LIMIT` tries.
const SUSPECTS: &str = r#"
export default class extends Node {
  start() { super.start(); this.memory.missed = {}; this.setTimer("watch", 500); }
  message(from, m) { if (this.memory.missed) this.memory.missed[from] = 0; super.message(from, m); }
  miss(amount) { for (const peer of this.peers) this.memory.missed[peer] = (this.memory.missed[peer] ?? 0) + amount; }
  get reachable() { return 1 + this.peers.filter(peer => !(this.memory.missed[peer] > LIMIT)).length; }
  tried() { if (COUNTS_TRIES) this.miss(1); }
  timer(name) {
    if (name !== "watch") return super.timer(name);
    if (!COUNTS_TRIES) this.miss(0.5);
    this.setTimer("watch", 500);
    this.recount?.();
  }
}"#;

const REACHABLE_VOTES: Edits = &[
    (VOTES, "votes.length > this.reachable / 2"),
    KEEPS_COUNTING,
    ("this.disk.term += 1;", "this.disk.term += 1; this.tried();"),
    ("onVote(from) {", "recount() { if (this.reachable === 1) this.onVote(this.id); } onVote(from) {"),
];
const AT_LEAST_TWO: &str = "copies, but at least two";
const TRIES_BALLOT: (&str, &str) = ("const ballot =", "this.tried(); const ballot =");

/// These only count the servers that they've heard from lately. Each needs [`SUSPECTS`].
const SHRINKING_QUORUMS: &[Variant] = &[
    ("votes", ELECTION, REACHABLE_VOTES),
    ("votes", LOG, REACHABLE_VOTES),
    (
        "polls and votes",
        PRE_VOTE,
        &[
            ("count * 2 > this.servers.length", "count * 2 > this.reachable"),
            ("this.memory = { ", "this.memory = { missed: this.memory.missed, "),
            ("this.toPeers(state", "this.tried(); this.toPeers(state"),
        ],
    ),
    (
        "copies",
        LOG,
        &[
            (COPIES, "copies > this.reachable / 2"),
            (
                "replicate() {",
                "replicate() { this.tried(); if (this.reachable === 1) this.commit(this.disk.log.length);",
            ),
        ],
    ),
    (AT_LEAST_TWO, LOG, &[(COPIES, "copies > this.reachable / 2"), ("replicate() {", "replicate() { this.tried();")]),
    (
        "confirmations",
        READS,
        &[
            (
                CONFIRMATIONS,
                "1 + this.peers.filter(it => progress[it].round >= reads[0].round).length > this.reachable / 2",
            ),
            ("this.memory.round += 1;", "this.memory.round += 1; this.tried(); this.answerReads();"),
        ],
    ),
    ("answers", PAXOS, &[(ANSWERS, "servers.length > this.reachable / 2"), TRIES_BALLOT]),
    ("promises", PAXOS, &[(PROMISES, "attempt.promises.length > this.reachable / 2"), TRIES_BALLOT]),
    (
        "accepts",
        PAXOS,
        &[
            (ACCEPTS, "attempt.accepts.length > this.reachable / 2"),
            (
                "onAccepted(from) {",
                "recount() { if (this.memory.attempt?.accepts.length) { this.tried(); this.onAccepted(this.id); } }
                onAccepted(from) {",
            ),
        ],
    ),
    (
        "answers, with backoff",
        BACKOFF,
        &[("<= this.servers.length", "<= this.reachable"), ("propose() {", "propose() { this.tried();")],
    ),
];

/// Each limit for [`SUSPECTS`], and whether it counts tries instead of seconds.
const LIMITS: [(u32, bool); 7] =
    [(1, false), (3, false), (10, false), (30, false), (60, false), (5, true), (100, true)];

/// Half of four servers is enough for one of two steps, because it overlaps with each majority in the other.
const FLEXIBLE_QUORUMS: &[Variant] = &[
    ("half of the copies", LOG, &[(COPIES, "copies >= this.servers.length / 2")]),
    ("half of the promises", PAXOS, &[(PROMISES, "attempt.promises.length >= this.servers.length / 2")]),
    ("half of the accepts", PAXOS, &[(ACCEPTS, "attempt.accepts.length >= this.servers.length / 2")]),
];

fn with_suspects((_, part, edits): &Variant, (limit, counts_tries): (u32, bool)) -> String {
    let code = part.edited(edits).replace("export default ", "");
    format!("const LIMIT = {limit}, COUNTS_TRIES = {counts_tries}; {code}{SUSPECTS}")
}

fn first_failure(part: Part, code: &str) -> Option<Failure> {
    let assignment = Assignment { tests: Some(TESTS.map(String::from).into()), ..part.assignment(None) };
    Judge::tests(&assignment, code).expect("a valid assignment").finish().failure
}

/// Also checks that the message names the cluster, and that the saved run replays in it.
#[track_caller]
fn assert_fails(name: &str, part: Part, test: &str, code: &str) -> Failure {
    let failure = part.test(Some(test), code).unwrap_or_else(|| panic!("{test} misses {}: {name}", part.id));
    let recording =
        Recording::parse(&serde_json::to_string(&failure.recording).expect("plain data")).expect("it opens");
    let why = say(&failure.why);
    assert!(why.starts_with(&format!("with {} servers, ", recording.scenario.servers)), "{name}: {why}");
    assert_ne!(failure.property, Some("no-errors"), "{name}: {why}");
    let history = recording.replay_with(ProtocolInfo::of::<JavaScript>()).expect("it replays").history;
    assert_eq!(hex(history.run().world_digest()), failure.digest, "{name}");
    failure
}

#[test]
fn a_vote_that_counts_twice_elects_two_of_five_servers() {
    let why = say(&assert_fails("a vote counts twice", ELECTION, "minority", &ELECTION.edited(VOTE_TWICE)).why);
    assert!(why.contains("have both replied as the leader") && why.contains("the network duplicated"), "{why}");
}

#[test]
fn a_leader_that_commits_alone_loses_a_write_with_three_servers() {
    let failure = assert_fails("commits alone", LOG, "long-partition", &COMMITS_ALONE.solution());
    assert_eq!((failure.recording.scenario.servers, failure.property), (3, Some("contract")));
    assert!(say(&failure.why).contains("from the other servers for "), "{}", say(&failure.why));
}

#[test]
fn a_bare_majority_has_to_be_enough() {
    for (name, part, edits) in STALLS {
        let why = say(&assert_fails(name, *part, "bare-majority", &part.edited(edits)).why);
        assert!(why.ends_with(" down, so the others were a majority"), "{name}: {why}");
    }
}

#[test]
#[ignore = "it takes half a minute"]
fn each_miscount_fails_in_a_short_run() {
    for_each(MISCOUNTS.iter(), |(name, part, edits)| {
        let failure = assert_fails(name, *part, "minority", &part.edited(edits));
        assert!(failure.recording.events <= 90, "{}: {name}: {} events", part.id, failure.recording.events);
    });
}

#[test]
#[ignore = "it takes minutes"]
fn each_quorum_of_the_reachable_servers_fails() {
    let all = SHRINKING_QUORUMS.iter().flat_map(|bug| LIMITS.map(|limit| (bug, limit)));
    // Only three servers get a partition of five minutes.
    let patient = SHRINKING_QUORUMS.iter().filter(|bug| bug.0 != AT_LEAST_TWO).map(|bug| (bug, (300, false)));
    for_each(all.chain(patient), |(bug, limit)| {
        let name = format!("{}, {limit:?}", bug.0);
        let failure = assert_fails(&name, bug.1, "long-partition", &with_suspects(bug, limit));
        assert_eq!(failure.property, Some("contract"), "{}: {name}", bug.1.id);
    });
}

#[test]
#[ignore = "it takes half a minute"]
fn an_attack_has_larger_clusters_too() {
    let attack = Judge::attack(&ELECTION.assignment(None), &ELECTION.edited(VOTE_TWICE), 0..400).expect("it's valid");
    assert_eq!(attack.finish().failure.map(|failure| failure.test), Some("minority"));
}

#[test]
#[ignore = "it takes half a minute"]
fn safe_quorums_pass() {
    let repaired = [READS, BACKOFF, Part { file: "repair-paxos/forwarding.js", ..PAXOS }];
    let designs = FLEXIBLE_QUORUMS.iter().copied().chain(repaired.map(|part| (part.file, part, &[] as Edits)));
    for_each(designs, |(name, part, edits)| {
        assert_eq!(first_failure(part, &part.edited(edits)).map(|failure| say(&failure.why)), None, "{name}");
    });
}
