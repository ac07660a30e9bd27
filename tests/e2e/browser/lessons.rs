//! Completes each lesson on a laptop and on a phone.

use crate::walk::{
    LearnerAction::{self, *},
    walk,
};

pub const FIRST_LESSON: &[(&str, &[LearnerAction])] = &[
    ("a-call", &[Go]),
    ("lost-call", &[Go]),
    ("lost-reply", &[Answer("two"), Go]),
    ("call-id", &[Go]),
    ("silence", &[Answer("neither")]),
];

#[test]
fn what_can_go_wrong() {
    walk("what-can-go-wrong", FIRST_LESSON);
}

#[test]
fn majorities() {
    walk(
        "majorities",
        &[
            ("three-of-five", &[Go]),
            ("the-shared-server", &[Answer("with"), Go]),
            (
                "half",
                &[
                    Cut("n1|n3"),
                    Cut("n1|n4"),
                    Cut("n2|n3"),
                    Cut("n2|n4"),
                    PlayUntil("[data-node=n3][data-role=leader]"),
                    Request("c1"),
                    Play,
                ],
            ),
            ("four", &[Answer("waits"), Go]),
            ("three", &[Answer("one"), Go]),
            ("two", &[Answer("waits"), Go]),
            ("five", &[Crash("n1"), Crash("n4"), Play]),
            ("the-formula", &[Answer("quorum")]),
            ("paxos", &[Answer("same")]),
        ],
    );
}

#[test]
fn raft_replication() {
    walk(
        "raft-replication",
        &[
            ("a-request", &[Go]),
            ("told-when", &[Answer("two"), Go, StopAt("on-two"), Play]),
            ("followers-learn", &[Play, StopAt("n2-learns"), Play]),
            ("leader-dies", &[Answer("kept"), Go, StopAt("refused"), Play]),
            ("catch-up", &[Restart("n3"), Play, StopAt("no-such-entry"), Play]),
            ("cut-off", &[Answer("nothing"), Go]),
            ("heal", &[HealAll, Play]),
            ("no-answer", &[Answer("either")]),
            ("too-tidy", &[Request("c1"), Play, StopAt("told"), Crash("n1"), Play]),
        ],
    );
}

#[test]
fn raft_figure_8() {
    walk(
        "raft-figure-8",
        &[
            ("two-of-five", &[Go]),
            ("who-leads-next", &[Answer("n5"), Go, StopAt("refuses"), Play]),
            ("on-a-majority", &[Go, StopAt("n1-again"), Play]),
            ("make-it-vanish", &[Crash("n1"), Crash("n2"), Restart("n5"), Play]),
            ("why-they-voted", &[Answer("newer")]),
            ("the-rule", &[Answer("lost"), Go, StopAt("n5-leads"), Play]),
            ("own-term", &[HealAll, Play]),
            ("too-late", &[Answer("n2"), Go, StopAt("refuses"), Play]),
            ("why-a-no-op", &[Answer("request")]),
        ],
    );
}

#[test]
fn raft_bug_hunt() {
    walk(
        "raft-bug-hunt",
        &[
            ("two-are-enough", &[Search("found")]),
            ("seven-actions", &[Search("found")]),
            (
                "by-hand",
                &[
                    Choose("fire n1 election"),
                    Choose("fire n2 election"),
                    Choose("deliver n1>n3 RequestVote#1"),
                    Choose("deliver n3>n1 Vote#1"),
                    Choose("crash n3"),
                    Choose("restart n3"),
                    Choose("deliver n2>n3 RequestVote#1"),
                    Choose("deliver n3>n2 Vote#1"),
                ],
            ),
            ("which-rule", &[Search("found")]),
            ("name-the-rule", &[Answer("log")]),
            ("correct-raft", &[Search("complete")]),
            ("one-more-variant", &[Search("complete")]),
            ("what-it-proves", &[Answer("within")]),
        ],
    );
}

#[test]
fn two_phase_commit() {
    walk(
        "two-phase-commit",
        &[
            ("can-you", &[Go]),
            ("before-the-record", &[Answer("aborts"), Go]),
            ("after-the-record", &[Answer("commits"), Go]),
            ("one-no", &[Go]),
            ("nine-of-ten", &[Answer("all")]),
            ("when-to-forget", &[Go]),
            ("forget-early", &[Cut("n1|n3"), Play, StopAt("asks"), HealAll, Play]),
        ],
    );
}

#[test]
fn two_phase_commit_blocking() {
    walk(
        "two-phase-commit-blocking",
        &[
            ("not-asked-yet", &[Answer("aborts"), Go]),
            ("one-knows", &[Answer("commits"), Go]),
            ("make-it-block", &[Play, StopAt("n3-votes"), Crash("n1"), Play]),
            ("what-would-tell", &[Answer("disk")]),
            ("the-other-world", &[Answer("commits"), Go]),
            ("impatient", &[Play, StopAt("decided"), CutOff("n3"), Play]),
            ("third-phase", &[Answer("split")]),
            ("paxos-commit", &[Answer("two")]),
        ],
    );
}

#[test]
fn bank_transfer() {
    walk(
        "bank-transfer",
        &[
            ("where-is-it", &[Go, StopAt("in-between"), Play]),
            ("the-same-money", &[Answer("one"), Go]),
            ("without-locks", &[Request("c1"), Request("c2"), Play]),
            ("crossing", &[Answer("none"), Go]),
            ("asked-twice", &[Answer("once"), Go]),
            ("forgotten-yes", &[Play, StopAt("votes"), Crash("n3"), Play]),
            ("what-it-leaves-open", &[Answer("isolation")]),
            ("the-auditor", &[NthRequest("c2", 2), Play]),
        ],
    );
}

#[test]
fn paxos_one_value() {
    walk(
        "paxos-one-value",
        &[
            ("two-phases", &[Go]),
            ("chosen-when", &[Answer("accepted")]),
            ("nobody-knows", &[Answer("chosen"), Go, StopAt("reported"), Play]),
            ("n5-missed-phase-1", &[Answer("same"), Go]),
            ("only-n3-is-up", &[Answer("promised"), Go]),
            ("bring-one-back", &[Restart("n4"), Play]),
            ("after-phase-1", &[Answer("ballot")]),
        ],
    );
}

#[test]
fn paxos_duelling_proposers() {
    walk(
        "paxos-duelling-proposers",
        &[
            ("two-at-once", &[Play, StopAt("refused"), Play]),
            ("why-reject", &[Answer("two")]),
            ("and-so-on", &[Answer("neither"), Go]),
            ("end-it", &[Crash("n2"), Play]),
            ("with-backoff", &[Answer("one"), Go]),
            ("is-it-safe", &[Answer("slow")]),
        ],
    );
}

#[test]
fn paxos_why_adopt() {
    walk(
        "paxos-why-adopt",
        &[
            (
                "without-the-rule",
                &[Request("c1"), PlayUntil("[data-node=n1][data-role=settled]"), NthRequest("c2", 2), Play],
            ),
            ("only-one-has-it", &[Answer("adopted"), Go]),
            ("not-asked", &[Answer("own"), Go]),
            ("two-reports", &[Answer("b"), Go]),
            ("why-the-highest", &[Answer("asked")]),
        ],
    );
}

#[test]
fn zab_broadcast() {
    walk(
        "zab-broadcast",
        &[
            ("a-proposal", &[Go]),
            ("when-to-deliver", &[Answer("commit")]),
            ("two-at-once", &[Answer("at-once"), Go]),
            ("broken-connection", &[Answer("neither"), Go]),
            ("synchronized-again", &[Play]),
            ("too-early", &[Crash("n5"), Crash("n1"), Play]),
        ],
    );
}

#[test]
fn zab_recovery() {
    walk(
        "zab-recovery",
        &[
            ("on-one-of-two", &[Answer("kept"), Go, StopAt("n1-wins"), Play]),
            ("on-nobody-else", &[Answer("cut"), Go, StopAt("trunc"), Play]),
            ("your-choice", &[Restart("n3"), Restart("n1"), Play]),
            ("who-decides", &[Answer("history")]),
            ("too-far-behind", &[Answer("as-a-whole"), Go]),
            (
                "skipped",
                &[
                    Crash("n1"),
                    Request("c1"),
                    Play,
                    StopAt("missed"),
                    Restart("n1"),
                    Play,
                    StopAt("back"),
                    Request("c1"),
                    Play,
                ],
            ),
        ],
    );
}

#[test]
fn zab_is_not_an_election() {
    walk(
        "zab-is-not-an-election",
        &[
            ("four-phases", &[Play, StopAt("elected"), Play]),
            ("elected-and-alone", &[Answer("n2"), Go]),
            ("behind-and-elected", &[Answer("stuck"), Go]),
            ("forgotten", &[Answer("one"), Go]),
            ("too-early", &[Play, StopAt("serves"), CutOff("n3"), Restart("n2"), Request("c2"), Play]),
            ("like-a-vote-in-raft", &[Answer("promise")]),
        ],
    );
}

#[test]
fn redis_lock() {
    walk(
        "redis-lock",
        &[
            ("take-turns", &[Go]),
            ("whose-mutex", &[Answer("threads")]),
            ("look-then-set", &[Answer("both"), Go]),
            ("crash", &[Answer("locked"), Go]),
            ("whose-key", &[Pause("c1"), Play, StopAt("c2-in"), Resume("c1"), Play]),
            ("replica", &[Answer("two"), Go]),
        ],
    );
}

#[test]
fn redlock_and_the_pause() {
    walk(
        "redlock-and-the-pause",
        &[
            ("three-of-five", &[Go]),
            ("one-crash", &[Crash("n3"), Restart("n3"), Play]),
            ("delayed-restart", &[Crash("n3"), Restart("n3"), Play]),
            ("clock", &[Answer("two"), Go]),
            ("late-answers", &[Answer("notices"), Go]),
            ("pause", &[Pause("c1"), Play, StopAt("c2-wrote"), Resume("c1"), Play]),
            ("who-is-right", &[Answer("every-lease")]),
        ],
    );
}

#[test]
fn fencing_tokens() {
    walk(
        "fencing-tokens",
        &[
            ("a-number", &[Go]),
            ("late", &[Answer("refused"), Go, StopAt("away"), Play]),
            ("not-heard-yet", &[Answer("fine"), Go, StopAt("let-in"), Play]),
            ("stands-still", &[Pause("c1"), Play, StopAt("wrote"), Resume("c1"), Play]),
            ("forgetful", &[Answer("lost"), Go, StopAt("again"), Play]),
            ("redlock-tokens", &[Answer("majority")]),
        ],
    );
}

#[test]
fn ring_membership() {
    walk(
        "ring-membership",
        &[
            ("who-has-it", &[Go]),
            ("one-more", &[Go]),
            ("old-view", &[Answer("at-n6"), Go]),
            ("in-the-middle", &[Answer("both"), Go]),
            ("too-soon", &[NthRequest("c2", 3), Play, StopAt("gone"), NthRequest("c1", 2), Play]),
            ("one-is-down", &[Answer("with-q"), Go]),
            ("which-and-how", &[Answer("which")]),
        ],
    );
}

#[test]
fn modulo_vs_ring() {
    walk(
        "modulo-vs-ring",
        &[
            ("nobody-is-asked", &[Click("[data-point=n3] rect"), Go]),
            ("one-more", &[Answer("most"), Go]),
            ("monotone", &[Answer("double")]),
            ("the-circle", &[Click("[data-point=n3] text"), Go]),
            ("leave", &[Answer("n2"), Go]),
            ("one-more-again", &[Answer("few"), Go]),
            (
                "one-less",
                &[
                    Click("[data-request=n3]"),
                    Read(".goal", "n4 has 7 keys"),
                    Click("[data-request=n3]"),
                    Read(".goal", "servers: 4"),
                    Click("[data-request=n5]"),
                ],
            ),
            ("when-it-is-fine", &[Answer("parts")]),
        ],
    );
}

#[test]
fn virtual_nodes() {
    walk(
        "virtual-nodes",
        &[
            ("one-point-each", &[Go]),
            ("who-inherits", &[Answer("one"), Go]),
            ("many-points", &[Answer("even"), Go]),
            ("the-root", &[Answer("four")]),
            ("who-inherits-now", &[Answer("several"), Go]),
            ("twice-on-one", &[Crash("n5"), Type("c1", "put y 2"), Play]),
            ("two-crashes", &[Answer("many-points")]),
        ],
    );
}

#[test]
fn hashing_compared() {
    walk(
        "hashing-compared",
        &[
            ("side-by-side", &[Go]),
            ("second-highest", &[Answer("all")]),
            ("the-last-goes", &[Answer("its-own"), Go]),
            ("one-in-the-middle", &[Answer("most"), Go]),
            ("a-table", &[Answer("a-few-more"), Go]),
            ("nobody-too-full", &[Answer("loads")]),
            ("which-scheme", &[Answer("rendezvous")]),
        ],
    );
}

#[test]
fn happened_before() {
    walk(
        "happened-before",
        &[
            ("a-chat", &[Go]),
            ("answer-first", &[DropMessage("c1>c3 Post#1"), NthRequest("c2", 2), Play]),
            ("concurrent", &[Answer("concurrent"), Go]),
            ("lamport-clocks", &[Go]),
            ("late-post", &[Answer("one"), Go]),
            ("only-numbers", &[Answer("not-after")]),
        ],
    );
}

#[test]
fn vector_clocks() {
    walk(
        "vector-clocks",
        &[
            ("one-counter-per-node", &[Go]),
            ("compare", &[Answer("concurrent"), Go]),
            ("answer-arrives", &[Answer("waits"), Go]),
            ("question-arrives", &[Play]),
            ("sums", &[NthRequest("c3", 3)]),
            ("different-orders", &[Request("c1"), NthRequest("c2", 3), Play]),
        ],
    );
}

#[test]
fn is_it_dead() {
    walk(
        "is-it-dead",
        &[
            ("a-crash", &[Go]),
            ("a-cut", &[Answer("both"), Go]),
            ("ask-others", &[Go]),
            ("suspect-first", &[Go]),
            ("false-alarm", &[Pause("n3"), Play]),
            ("longer-timeout", &[Answer("slower")]),
        ],
    );
}

#[test]
fn synchronous_or_asynchronous() {
    walk(
        "synchronous-or-asynchronous",
        &[
            ("two-copies", &[Go]),
            ("failover", &[Go]),
            ("cut-link", &[Answer("waits"), Go]),
            ("answer-first", &[Go]),
            ("lose-a-write", &[Cut("n1|n2"), Request("c1"), PlayUntilHint("only-on-n1"), Crash("n1"), Play]),
            ("choose", &[Answer("synchronous")]),
        ],
    );
}

#[test]
fn split_brain() {
    walk(
        "split-brain",
        &[
            ("takes-over", &[Go]),
            ("cut-link", &[Answer("both"), Go]),
            ("two-answers", &[NthRequest("c1", 2), PlayUntilHint("now-read"), NthRequest("c2", 4), Play]),
            ("heal", &[Go]),
            ("view-service", &[Answer("new"), Go]),
            ("old-primary", &[NthRequest("c2", 2), PlayUntilHint("now-ask-n1"), NthRequest("c1", 4), Play]),
        ],
    );
}

#[test]
fn quorums() {
    walk(
        "quorums",
        &[
            ("a-write", &[Go]),
            ("missed-write", &[Answer("new"), Go]),
            (
                "stale-read",
                &[
                    Crash("n3"),
                    NthRequest("c1", 2),
                    PlayUntilHint("n3-is-behind"),
                    Restart("n3"),
                    NthRequest("c2", 4),
                    Play,
                ],
            ),
            ("five-replicas", &[Answer("four")]),
            ("the-price", &[Answer("fails"), Go]),
            ("back-in-time", &[Answer("old"), Go]),
        ],
    );
}

#[test]
fn cap_in_a_partition() {
    walk(
        "cap-in-a-partition",
        &[
            ("healthy-network", &[Go]),
            ("cut-off", &[Answer("error"), Go]),
            (
                "always-answer",
                &[
                    Cut("n1|n2"),
                    Cut("n2|n3"),
                    NthRequest("c1", 2),
                    PlayUntilHint("n2-is-behind"),
                    NthRequest("c2", 3),
                    Play,
                ],
            ),
            ("smarter-server", &[Answer("no")]),
            ("heal", &[Go]),
            ("pick-two", &[Answer("during-partition")]),
        ],
    );
}

#[test]
fn consistency_compared() {
    walk(
        "consistency-compared",
        &[
            ("old-value", &[Answer("nothing"), Go]),
            ("one-order", &[Go]),
            ("second-key", &[Answer("no")]),
            ("two-orders", &[Go]),
            ("own-write", &[NthRequest("c1", 4), Play]),
            ("going-backward", &[Go]),
        ],
    );
}

#[test]
fn stale_reads() {
    walk(
        "stale-reads",
        &[
            ("any-server", &[Answer("old"), Go]),
            (
                "old-leader",
                &[
                    Cut("n1|n2"),
                    Cut("n1|n3"),
                    PlayUntilHint("two-leaders"),
                    NthRequest("c1", 2),
                    Play,
                    StopAt("written"),
                    NthRequest("c2", 4),
                    Play,
                ],
            ),
            ("read-index", &[Go]),
            ("no-majority", &[Answer("new"), Go]),
            ("lease", &[Go]),
            ("wrong-clock", &[ClockBack("n1"), Play]),
        ],
    );
}
