//! Bugs that need a long run or a late answer to a read, and correct designs that a long run must not reject.

use quorum_javascript::{Failure, Judge};
use quorum_sim::Recording;
use quorum_text::say;

use super::{ELECTION, LOCK, LOG, PAXOS, Part, STORE, for_each};

/// A name, a correct solution, and the edits to it.
type Variant = (&'static str, Part, &'static [(&'static str, &'static str)]);

const SNAPSHOTS: Part = Part { file: "../tests/labs/right/log-snapshots.js", ..LOG };
const SMALL_SNAPSHOTS: Part = Part { file: "../tests/labs/right/log-small-snapshots.js", ..LOG };
const READ_INDEX: Part = Part { file: "../tests/labs/right/log-readindex.js", ..LOG };
const JOURNAL: Part = Part { file: "repair-at-most-once/journal.js", ..STORE };
const OLD_ANSWER: Part = Part { file: "../tests/labs/wrong/log-read-confirmed-by-old-ack.js", ..LOG };
const WITHOUT_IDS: Part = Part { file: "../tests/labs/wrong/log-snapshot-30-without-ids.js", ..LOG };

/// Its strings are in the right order until a number has more digits.
const PAD: &str = "const pad = (number, digits = 2) => String(number).padStart(digits, '0');";

const READ_BUGS: &[Variant] = &[
    ("any answer confirms a read", OLD_ANSWER, &[]),
    ("read takes the previous round", SNAPSHOTS, &[("round: round + 1", "round")]),
    ("read joins a waiting read", SNAPSHOTS, &[("round: round + 1", "round: reads[0]?.round ?? round + 1")]),
    (
        "read counts rounds of old terms",
        SNAPSHOTS,
        &[(
            "    if (m.term < this.term) this",
            "    if (m.term < this.term && m.kind === \"Result\" && role === \"leader\") this.onResult(from, { round: m.round });\n    else if (m.term < this.term) this",
        )],
    ),
    ("read takes an old read index", READ_INDEX, &[("read?.op.id !== id", "!read")]),
];

const MISPLACES_OLD_APPEND: (&str, &str) = ("m.prev + k - s.base", "Math.max(m.prev - s.base, 0) + k");
const KEEPS_OWN_TERM: (&str, &str) = ("baseTerm: m.baseTerm,", "baseTerm: this.termAt(m.base) ?? m.baseTerm,");
const EVERY_100: (&str, &str) = ("EVERY = 50", "EVERY = 100");
const EVERY_200: (&str, &str) = ("EVERY = 50", "EVERY = 200");
const LOOKS_IN_TABLE: (&str, &str) = ("op.id > (lastId[client] ?? 0)", "!lastId.seen?.includes(client + op.id)");
const KEEPS_TABLE: (&str, &str) = (
    "lastId[client] = op.id;",
    "lastId[client] = op.id; lastId.seen = [...lastId.seen ?? [], client + op.id].slice(-TABLE_SIZE);",
);

const LONG_RUN_BUGS: &[Variant] = &[
    // RedisLabs/raft, issue 49.
    ("old append lands after the snapshot", SMALL_SNAPSHOTS, &[MISPLACES_OLD_APPEND]),
    ("old append lands after a snapshot of 100", SMALL_SNAPSHOTS, &[MISPLACES_OLD_APPEND, ("SNAP = 8", "SNAP = 100")]),
    // hashicorp/raft, issue 697.
    ("install keeps its own term", SMALL_SNAPSHOTS, &[KEEPS_OWN_TERM]),
    ("install of 200 keeps its own term", SMALL_SNAPSHOTS, &[KEEPS_OWN_TERM, ("SNAP = 8", "SNAP = 200")]),
    (
        "install prefers its own term",
        SNAPSHOTS,
        &[(
            "{ base, baseTerm, state, entries };",
            "{ base, baseTerm: this.termAt(base) ?? baseTerm, state, entries };",
        )],
    ),
    (
        "snapshot of 200 without IDs",
        SNAPSHOTS,
        &[EVERY_200, ("structuredClone(this.memory.state)", "{ ...structuredClone(this.memory.state), lastId: {} }")],
    ),
    (
        "install keeps its own IDs",
        SNAPSHOTS,
        &[EVERY_100, ("this.memory.state = structuredClone(state)", "this.memory.state.values = { ...state.values }")],
    ),
    (
        "install saves the old state",
        SNAPSHOTS,
        &[
            EVERY_200,
            ("{ base, baseTerm, state, entries };", "{ base, baseTerm, state: this.disk.raft.state, entries };"),
        ],
    ),
    (
        "old snapshot is installed",
        SNAPSHOTS,
        &[
            ("base > this.memory.commitIndex", "true"),
            ("this.termAt(base) === baseTerm ? this.entriesAfter(base) : []", "[]"),
        ],
    ),
    (
        "snapshot is never sent",
        SNAPSHOTS,
        &[EVERY_100, (r#"return this.tell(peer, { kind: "Install", base, baseTerm, state, round })"#, "return")],
    ),
    (
        "snapshot in two writes",
        SNAPSHOTS,
        &[
            EVERY_100,
            (
                "this.disk.raft = { base, baseTerm: this",
                "this.disk.taken = base; this.disk.raft = { base, baseTerm: this",
            ),
            ("commitIndex: base, state", "commitIndex: Math.max(base, this.disk.taken ?? 0), state"),
        ],
    ),
    ("snapshot drops later entries", SNAPSHOTS, &[EVERY_100, ("entries: this.entriesAfter(base)", "entries: []")]),
    ("vote ignores the snapshot", SNAPSHOTS, &[("m.last < this.last", "m.last < this.disk.raft.entries.length")]),
    (
        "empty log has no last term",
        SNAPSHOTS,
        &[
            EVERY_100,
            ("const lastTerm = this.termAt(this.last)", "const lastTerm = this.disk.raft.entries.at(-1)?.term ?? 0"),
        ],
    ),
    (
        "old append reaches into the snapshot",
        SNAPSHOTS,
        &[("++index > base && this.termAt(index)", "this.termAt(++index)")],
    ),
    (
        "batch of 100 with the whole commit index",
        LOG,
        &[("+ 50", "+ 100"), ("Math.min(m.commitIndex, index)", "m.commitIndex")],
    ),
    (
        "batch of 64 confirms the whole log",
        LOG,
        &[
            ("prevIndex + 50),", "prevIndex + 64), last: this.disk.log.length,"),
            ("ok: true, index }", "ok: true, index: m.last }"),
        ],
    ),
    (
        "batch of 200 commits the whole log",
        LOG,
        &[
            ("prevIndex + 50),", "prevIndex + 200), last: this.disk.log.length,"),
            ("ok: true, index }", "ok: true, index, last: m.last }"),
            ("{ ok, index }", "{ ok, index, last }"),
            ("this.termAt(index) === this.disk.term", "this.termAt(last) === this.disk.term"),
            ("this.commit(index);", "this.commit(last);"),
        ],
    ),
    (
        "batch ends before a conflict",
        LOG,
        &[
            ("Math.min(m.commitIndex, index)", "Math.min(m.commitIndex, this.disk.log.length)"),
            ("Math.min(m.prevIndex - 1, this.disk.log.length)", "0"),
        ],
    ),
    (
        "batch ends before the no-op",
        SNAPSHOTS,
        &[
            ("EVERY = 50", "EVERY = 1000"),
            ("LENGTH = 64", "LENGTH = 20"),
            ("this.termAt(index) === this.term && ", ""),
            (" && term === this.term", ""),
        ],
    ),
    (
        "last terms as strings from 100",
        LOG,
        &[("m.lastTerm - this.termAt(lastIndex)", "pad(m.lastTerm).localeCompare(pad(this.termAt(lastIndex)))")],
    ),
    (
        "last indexes as strings from 100",
        LOG,
        &[("m.lastIndex - lastIndex", "pad(m.lastIndex).localeCompare(pad(lastIndex))")],
    ),
    (
        "terms as strings from 100",
        ELECTION,
        &[
            ("m.term > this.disk.term", "pad(m.term) > pad(this.disk.term)"),
            ("m.term < this.disk.term", "pad(m.term) < pad(this.disk.term)"),
        ],
    ),
    (
        "accepted ballots as strings",
        PAXOS,
        &[("accepted.ballot > attempt.best.ballot", "`${accepted.ballot}` > `${attempt.best.ballot}`")],
    ),
    (
        "accepted ballots as strings from round 100",
        PAXOS,
        &[("accepted.ballot > attempt.best.ballot", "pad(accepted.ballot, 3) > pad(attempt.best.ballot, 3)")],
    ),
    (
        "promises as strings from round 100",
        PAXOS,
        &[("this.disk.promised > ballot", "pad(this.disk.promised, 3) > pad(ballot, 3)")],
    ),
    ("IDs as strings from 100", STORE, &[("op.id > (lastId[client] ?? 0)", "pad(op.id) > pad(lastId[client] ?? 0)")]),
    ("IDs as strings from 100", LOCK, &[("op.id > (lastId[client] ?? 0)", "pad(op.id) > pad(lastId[client] ?? 0)")]),
    ("table of 100 requests", LOG, &[LOOKS_IN_TABLE, KEEPS_TABLE, ("TABLE_SIZE", "100")]),
    ("table of 64 requests", LOCK, &[LOOKS_IN_TABLE, KEEPS_TABLE, ("TABLE_SIZE", "64")]),
    ("restart reads ten segments", JOURNAL, &[("let i = 0; ", "let i = 0; i < 10 && ")]),
    (
        "read rounds as strings from 100",
        SNAPSHOTS,
        &[("progress[peer].round >= reads[0].round", "pad(progress[peer].round) >= pad(reads[0].round)")],
    ),
    (
        "second snapshot cuts too much",
        SNAPSHOTS,
        &[
            ("EVERY = 50", "EVERY = 120"),
            ("entries: this.entriesAfter(base)", "entries: this.disk.raft.entries.slice(base)"),
        ],
    ),
    (
        "snapshot has ten keys",
        SNAPSHOTS,
        &[(
            "const state = structuredClone(this.memory.state);",
            "const state = structuredClone(this.memory.state); state.values = Object.fromEntries(Object.entries(state.values).slice(0, 10));",
        )],
    ),
    ("truncates at most 32 entries", LOG, &[("index - 1, Infinity", "index - 1, 32")]),
    (
        "full batch truncates",
        LOG,
        &[(
            "    this.commit(Math.min(m.c",
            "if (m.entries.length === 50) this.disk.log.length = index; this.commit(Math.min(m.c",
        )],
    ),
    (
        "IDs are cleared every 100 entries",
        LOG,
        &[(
            "// A repeated",
            "if (this.memory.commitIndex % 100 === 0) for (const key in lastId) delete lastId[key];\n//",
        )],
    ),
    ("IDs wrap at 256", STORE, &[("lastId[client] = op.id", "lastId[client] = op.id % 256")]),
    ("table of 1000 requests", STORE, &[LOOKS_IN_TABLE, KEEPS_TABLE, ("TABLE_SIZE", "1000")]),
    (
        "ballots collide from round 100",
        PAXOS,
        &[(
            "this.disk.round * 10 + Number(this.id.slice(1))",
            "this.disk.round * 10 + (this.disk.round < 100 ? Number(this.id.slice(1)) : 0)",
        )],
    ),
];

/// These are slow to catch up, or outgrow the sandbox's limits.
const WASTEFUL: &[Variant] = &[
    (
        "sends its whole backlog and repeats all replies",
        LOG,
        &[(", prevIndex + 50", ""), (" && this.termAt(this.memory.commitIndex) === this.disk.term", "")],
    ),
    (
        "backs up one entry per heartbeat",
        LOG,
        &[
            ("Math.min(m.prevIndex - 1, this.disk.log.length)", "m.prevIndex - 1"),
            ("return this.sendEntries(from);", "return;"),
        ],
    ),
    (
        "sends one entry at a time",
        LOG,
        &[("+ 50", "+ 1"), ("Math.min(m.prevIndex - 1, this.disk.log.length)", "m.prevIndex - 1")],
    ),
    ("always sends its whole log", LOG, &[(", prevIndex + 50", ""), ("this.memory.nextIndex[peer] - 1", "0")]),
    ("has large entries", LOG, &[("client, op });", r#"client, op, note: "-".repeat(300) });"#)]),
    ("has a field for each write", JOURNAL, &[("LENGTH = 16", "LENGTH = 1")]),
    (
        "stores every reply",
        STORE,
        &[("lastId[client] = op.id;", "lastId[client] = op.id; lastId[client + op.id] = values[key];")],
    ),
];

fn assert_fails_with_a_short_ending(test: &str, (name, part, edits): &Variant) -> Failure {
    let failure = part.test(Some(test), &(part.edited(edits) + PAD)).unwrap_or_else(|| panic!("{test} misses: {name}"));
    let json = serde_json::to_string(&failure.recording).expect("plain data");
    let Recording { actions, step_from, .. } = Recording::parse(&json).expect("the page can open it");
    // A stuck run drops all messages that are left before it waits.
    let ending = actions[step_from.unwrap_or(0) as usize..].iter().filter(|it| !it.action.starts_with("drop")).count();
    assert!(ending <= 60, "{name}: {ending} actions");
    failure
}

#[test]
fn an_old_answer_must_not_confirm_a_read() {
    for bug in READ_BUGS {
        assert_eq!(assert_fails_with_a_short_ending("late-reads", bug).property, Some("contract"));
    }
}

#[test]
fn a_snapshot_without_ids_fails_in_the_same_run_every_time() {
    let [failure, again] =
        [(); 2].map(|()| assert_fails_with_a_short_ending("long-run", &("no IDs", WITHOUT_IDS, &[])));
    assert_eq!(failure, again);
    assert_eq!(failure.property, Some("contract"));
    let first = failure.recording.step_from.expect("it has a prefix") + 1;
    assert!(say(&failure.why).ends_with(&format!("start watching at event {first}")), "{}", say(&failure.why));
}

#[test]
fn a_long_run_excuses_large_data_but_not_an_endless_loop() {
    let late = |code| LOCK.edited(&[("const isNew", &format!("if (op.id > 50) {code}; const isNew"))]);
    assert_eq!(LOCK.test(Some("long-run"), &late("this.memory.all = 'x'.repeat(70_000)")), None);
    let failure = LOCK.test(Some("long-run"), &late("while (true)")).expect("it never finishes");
    assert!(say(&failure.why).contains("endless loop"), "{}", say(&failure.why));
}

#[test]
#[ignore = "it takes minutes"]
fn each_bug_that_needs_a_long_run_fails() {
    for_each(LONG_RUN_BUGS.iter(), |bug| drop(assert_fails_with_a_short_ending("long-run", bug)));
}

#[test]
#[ignore = "it takes a minute"]
fn wasteful_designs_pass() {
    for_each(WASTEFUL.iter(), |(name, part, edits)| {
        assert_eq!(part.test(Some("long-run"), &part.edited(edits)).map(|failure| say(&failure.why)), None, "{name}");
    });
}

#[test]
#[ignore = "it takes several seconds"]
fn an_attack_has_long_runs_too() {
    let code = STORE.edited(&[("] = op.id;", "] = op.id % 256;")]);
    let attack = Judge::attack(&STORE.assignment(None), &code, 0..Judge::ATTACK_SEEDS).expect("it's valid");
    assert_eq!(attack.finish().failure.map(|failure| failure.test), Some("long-run"));
}

#[test]
fn a_snapshot_must_not_erase_confirmed_entries() {
    const ERASES: (&str, &str) = ("this.termAt(m.base) === m.baseTerm ? s.log.slice(m.base - s.base) : []", "[]");
    const ALSO_ERASES: (&str, &str) = ("this.termAt(base) === baseTerm ? this.entriesAfter(base) : []", "[]");
    let bugs: [Variant; 3] = [
        ("after 8 entries", SMALL_SNAPSHOTS, &[ERASES]),
        ("after 256 entries", SMALL_SNAPSHOTS, &[ERASES, ("SNAP = 8", "SNAP = 256")]),
        ("in another design", SNAPSHOTS, &[ALSO_ERASES]),
    ];
    for bug in &bugs {
        assert_eq!(assert_fails_with_a_short_ending("late-snapshot", bug).property, Some("contract"));
        assert_eq!(bug.1.test(Some("late-snapshot"), &bug.1.solution()), None);
    }
    let on_five = Part { servers: 5, ..SMALL_SNAPSHOTS };
    assert!(on_five.test(Some("late-snapshot"), &on_five.edited(&[ERASES])).is_some());
}

#[test]
fn a_server_has_to_remember_every_client() {
    for part in [STORE, LOCK, LOG] {
        assert_eq!(part.test(Some("many-clients"), &part.solution()), None, "{}", part.id);
        for size in [3, 8] {
            let evicts = format!("lastId[client] = op.id; delete lastId[Object.keys(lastId).at(-{size} - 1)];");
            let is_full =
                format!("if (client in lastId || Object.keys(lastId).length < {size}) lastId[client] = op.id;");
            for bug in [evicts, is_full] {
                let code = part.edited(&[("lastId[client] = op.id;", &bug)]);
                assert!(part.test(Some("many-clients"), &code).is_some(), "{}: {bug}", part.id);
            }
        }
    }
}
