//! Bugs of the kinds that have been reported against real implementations. Random faults rarely find them.

use quorum_javascript::Judge;

use super::{ELECTION, LOCK, LOG, PAXOS, Part, for_each};

/// A step of a lab, the test that's named after the bug, and the edits that plant it in the solution.
type Bug = (Part, &'static str, &'static [(&'static str, &'static str)]);

const COUNTS_OLD_VOTES: &[(&str, &str)] =
    &[("if (m.term < this.disk.term)", r#"if (m.term < this.disk.term && m.kind !== "Vote")"#)];

const BUGS: [Bug; 16] = [
    (
        LOG,
        "late-answers",
        &[("if (m.term < this.disk.term)", r#"if (m.term < this.disk.term && m.kind !== "AppendResult")"#)],
    ),
    (
        PAXOS,
        "late-answers",
        &[(r#""Accepted" && isCurrent"#, r#""Accepted" && this.isMajority(this.memory.attempt?.promises ?? [])"#)],
    ),
    (LOG, "unsaved", &[("this.disk.term = m.term;", "this.disk.votedFor = null; this.disk.term = m.term;")]),
    (LOG, "figure-8", &[(" && this.termAt(index) === this.disk.term", "")]),
    (LOG, "late-answers", COUNTS_OLD_VOTES),
    (ELECTION, "late-answers", COUNTS_OLD_VOTES),
    (
        PAXOS,
        "late-answers",
        &[
            (r#""Promise" && isCurrent"#, r#""Promise" && this.memory.attempt"#),
            (r#""Accept", ballot, value"#, r#""Accept", ballot: attempt.ballot, value"#),
        ],
    ),
    (
        ELECTION,
        "unsaved",
        &[
            ("this.disk.votedFor = from;", ""),
            (r#"{ kind: "Vote" });"#, r#"{ kind: "Vote" }); this.disk.votedFor = from;"#),
        ],
    ),
    (
        LOG,
        "unsaved",
        &[
            (r#"this.tell(from, { kind: "AppendResult", ok: true, index });"#, ""),
            (
                "let index = m.prevIndex;",
                r#"this.tell(from, { kind: "AppendResult", ok: true, index: m.prevIndex + m.entries.length });
                let index = m.prevIndex;"#,
            ),
        ],
    ),
    (
        PAXOS,
        "unsaved",
        &[
            ("this.disk.promised = ballot;\n    this.send", "this.send"),
            ("accepted: this.disk.accepted });", "accepted: this.disk.accepted }); this.disk.promised = ballot;"),
        ],
    ),
    (LOG, "lost-memory", &[("this.disk.votedFor ??= null;", ""), ("this.disk.votedFor", "this.memory.votedFor")]),
    (
        PAXOS,
        "lost-memory",
        &[
            ("this.disk.round", "this.memory.round"),
            ("Math.floor(this.disk.promised / 10)", "0"),
            (
                "const isCurrent",
                "this.memory.round = Math.max(this.memory.round, Math.floor(m.ballot / 10)); const isCurrent",
            ),
        ],
    ),
    (
        LOCK,
        "lost-memory",
        &[
            ("{ queue, lastId } = this.disk.lock", "{ queue } = this.disk.lock, lastId = this.memory.lastId ??= {}"),
            ("queue.push(client);", "{ if (!queue.includes(client)) queue.push(client); }"),
            ("else queue.shift()", "else if (queue[0] === client) queue.shift()"),
            ("queue.length > 0", "lastId[queue[0]]"),
        ],
    ),
    (LOG, "unchecked-commit", &[("Math.min(m.commitIndex, index)", "m.commitIndex")]),
    // This is only harmful if a message can end before the first conflict. So the leader probes without entries.
    (
        LOG,
        "unchecked-commit",
        &[
            ("Math.min(m.commitIndex, index)", "Math.min(m.commitIndex, this.disk.log.length)"),
            ("sendEntries(peer) {", "sendEntries(peer, count = 50) {"),
            ("prevIndex + 50", "prevIndex + count"),
            ("this.sendEntries(from)", "this.sendEntries(from, 0)"),
        ],
    ),
    (LOG, "two-leaders", &[("this.disk.votedFor = this.id;", "this.disk.votedFor = null;")]),
];

#[test]
#[ignore = "it takes half a minute"]
fn each_classic_bug_fails_its_own_test_in_a_short_run() {
    for_each(BUGS.into_iter(), |(part, test, edits)| {
        let failure = part.test(Some(test), &part.edited(edits)).unwrap_or_else(|| panic!("{test} misses {edits:?}"));
        assert!(failure.property.is_some(), "{edits:?}");
        // Without the limit on entries per message, this bug would be harmless. So its run needs a long backlog.
        let events_max = if edits[0].1 == "m.commitIndex" { 300 } else { 90 };
        assert!(failure.recording.actions.len() <= events_max, "{edits:?}: {:?}", failure.recording.actions);
    });
}

/// The lock fails `late-copies` first, but a later test runs early, and another judge checks the parts in between.
#[test]
fn help_and_a_preferred_test_leave_the_report_as_it_is() {
    let code = LOCK.edited(&[("op.id > (lastId[client] ?? 0)", "op.id !== lastId[client]")]);
    let [alone, mut helper, mut judge] = [(); 3].map(|()| Judge::tests(&LOCK.assignment(None), &code).expect("valid"));
    judge.prefer("random-faults");
    while judge.report().failure.is_none() {
        judge.advance();
    }
    assert!(
        !judge.report().is_finished && judge.report().failure.as_ref().is_some_and(|it| it.test == "random-faults")
    );
    let passed = judge.spare_parts().into_iter().rev().filter(|part| helper.passes(*part, || true));
    assert!(passed.map(|part| judge.skip(part)).count() > 8);
    assert_eq!(judge.finish(), alone.finish());
}

#[test]
#[ignore = "it takes minutes"]
fn an_attack_finds_each_classic_bug() {
    for_each(BUGS.into_iter(), |(part, _, edits)| {
        let attack =
            Judge::attack(&part.assignment(None), &part.edited(edits), 0..Judge::ATTACK_SEEDS).expect("it's valid");
        assert!(attack.finish().failure.is_some_and(|failure| failure.property.is_some()), "{edits:?}");
    });
}
