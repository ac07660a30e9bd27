//! The claims in “Paxos Made Simple”. Each test's comment cites the section. Golden scripts show some of them too, but
//! `UPDATE_GOLDENFILES=1` would accept any change there.

use quorum_kernel::{
    Inspect, NodeId, TraceEvent,
    inspect::{StrokeKind, Tone},
};
use quorum_paxos::paxos::{Message, Nack, Note, Paxos, Promise, Proposal, Value};
use quorum_testing::scripted::{choice_of, transcript::variant};

use crate::paxos::harness::{Harness, Queries, ballot};

/// Five servers: n1 and n2 are proposers, and n3, n4 and n5 are acceptors.
fn separate_roles(options: &[(&str, u32)]) -> Harness {
    Harness::chosen(&choice_of(5, 2, None, &[&[("proposers", 2), ("acceptors", 3)], options].concat()))
}

/// n1 has promises for 1.n1 from n3 and n4.
const N1_PREPARED: &str =
    "invoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\ndeliver n1>n4 Prepare#1
    deliver n3>n1 Promise#1\ndeliver n4>n1 Promise#1";

/// n2 has promises for 1.n2 from n4 and n5.
const N2_PREPARED: &str =
    "invoke c2 propose B\ndeliver c2>n2 Request#1\ndeliver n2>n4 Prepare#1\ndeliver n2>n5 Prepare#1
    deliver n4>n2 Promise#1\ndeliver n5>n2 Promise#1";

// §2.1 The problem.

/// §2.1: "If no value is proposed, then no value should be chosen."
#[test]
fn without_a_proposal_nothing_is_chosen() {
    let mut cluster = Harness::of(3, 1);
    assert_eq!(cluster.run("settle"), "");
    assert!(
        (1..=3).all(|number| cluster.learned(number).is_none())
            && cluster
                .world()
                .enabled()
                .iter()
                .all(|action| { !matches!(action, quorum_kernel::Action::Step(quorum_kernel::Step::Fire { .. })) })
    );
}

/// §2.1: "Only a single value is chosen": the second client gets the first client's value.
#[test]
fn a_client_can_get_a_different_value_than_it_proposed() {
    let mut cluster = Harness::of(3, 2);
    cluster.run("invoke c1 propose A\nsettle\ninvoke c2 propose B\nsettle");
    assert_eq!(cluster.replies, ["A", "A"]);
}

// §2.2 Choosing a value.

/// P1, §2.2: "An acceptor must accept the first proposal that it receives." This applies even if it never got a prepare
/// request.
#[test]
fn an_acceptor_accepts_the_first_proposal_that_it_receives() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run("deliver n1>n5 Accept#1");
    assert_eq!(cluster.accepted(5).as_deref(), Some("A in 1.n1"));
}

/// §2.2: "an acceptor must be allowed to accept more than one proposal."
#[test]
fn an_acceptor_can_accept_more_than_one_proposal() {
    let mut cluster = separate_roles(&[]).after(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1");
    cluster.run(N2_PREPARED);
    cluster.run("deliver n2>n3 Accept#1");
    assert_eq!(cluster.accepted(3).as_deref(), Some("B in 1.n2"), "A wasn't chosen: only n3 had accepted it");
    assert_eq!(cluster.violated, None);
}

/// §2.2, phase 1(a): a prepare request contains a proposal number but no value.
#[test]
fn a_prepare_request_carries_a_ballot_and_no_value() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose A\ndeliver c1>n1 Request#1");
    assert_eq!(cluster.in_flight("n1>n3", "Prepare"), [Message::Prepare(ballot("1.n1"))]);
}

/// §2.2, phase 1(b): "a promise not to accept any more proposals numbered less than n and with the highest-numbered
/// proposal (if any) that it has accepted."
#[test]
fn a_promise_reports_the_highest_numbered_proposal_accepted() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run(
        "deliver n1>n3 Accept#1\ninvoke c2 propose B\ndeliver c2>n2 Request#1\ndeliver n2>n3 Prepare#1
         deliver n2>n5 Prepare#1",
    );
    let promise = |link| match cluster.in_flight(link, "Promise").as_slice() {
        [Message::Promise(Promise { accepted, .. })] => accepted.as_ref().map(ToString::to_string),
        other => panic!("expected one promise, got {other:?}"),
    };
    assert_eq!((promise("n3>n2").as_deref(), promise("n5>n2")), (Some("A in 1.n1"), None));
}

/// P1a, §2.2: "An acceptor can accept a proposal numbered n iff it has not responded to a prepare request having a
/// number greater than n."
#[test]
fn an_acceptor_accepts_unless_it_has_promised_a_higher_ballot() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run(N2_PREPARED);
    cluster.run("deliver n1>n3 Accept#1\ndeliver n1>n4 Accept#1");
    assert_eq!((cluster.accepted(3).as_deref(), cluster.accepted(4)), (Some("A in 1.n1"), None));
}

/// §2.2, phase 2(a): without a majority of responses nothing is proposed.
#[test]
fn a_proposal_needs_promises_from_a_majority() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\ndeliver n3>n1 Promise#1");
    assert_eq!(cluster.proposed(1), None, "one of three");
    cluster.run("deliver n1>n5 Prepare#1\ndeliver n5>n1 Promise#1");
    assert_eq!(cluster.proposed(1).as_deref(), Some("A in 1.n1"));
}

/// §2.2, phase 2(a): the value "is any value if the responses reported no proposals".
#[test]
fn a_proposer_is_free_to_choose_if_nothing_is_reported() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1");
    cluster.run(N2_PREPARED);
    assert_eq!(cluster.proposed(2).as_deref(), Some("B in 1.n2"), "n4 and n5 had accepted nothing");
}

/// §2.2, phase 2(a): "v is the value of the highest-numbered proposal among the responses", even if that proposal
/// wasn't chosen and has the smaller value.
#[test]
fn a_proposer_adopts_the_value_of_the_highest_numbered_proposal() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose Z\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\ndeliver n1>n4 Prepare#1");
    cluster.run("deliver n3>n1 Promise#1\ndeliver n4>n1 Promise#1\ndeliver n1>n3 Accept#1");
    cluster.run(N2_PREPARED);
    cluster.run(
        "deliver n2>n4 Accept#1\nfire n1 patience\nfire n1 backoff\ndeliver n1>n3 Prepare#2\ndeliver n1>n4 Prepare#2",
    );
    cluster.run("deliver n3>n1 Promise#2\ndeliver n4>n1 Promise#2");
    assert_eq!(cluster.proposed(1).as_deref(), Some("B in 2.n1"));
}

/// P2, §2.2: "If a proposal with value v is chosen, then every higher-numbered proposal that is chosen has value v."
#[test]
fn a_chosen_value_is_proposed_again_with_any_quorum() {
    for quorum in [["n3", "n4"], ["n3", "n5"], ["n4", "n5"]] {
        let mut cluster = separate_roles(&[]).after(N1_PREPARED);
        cluster.run(
            "deliver n1>n3 Accept#1\ndeliver n1>n4 Accept#1\ncrash n1\ninvoke c2 propose B\ndeliver c2>n2 Request#1",
        );
        for acceptor in quorum {
            cluster.run(&format!("deliver n2>{acceptor} Prepare\ndeliver {acceptor}>n2 Promise"));
        }
        assert_eq!(cluster.proposed(2).as_deref(), Some("A in 1.n2"), "{quorum:?}");
    }
}

/// §2.2: "if an acceptor ignores a prepare or accept request because it has already received a prepare request with a
/// higher number, then it should probably inform the proposer", which then abandons its proposal.
#[test]
fn a_proposer_abandons_its_ballot_when_it_hears_of_a_higher_one() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run(N2_PREPARED);
    cluster.run("deliver n1>n4 Accept#1");
    let nack = Nack { ballot: ballot("1.n1"), promised: ballot("1.n2") };
    assert_eq!(cluster.in_flight("n4>n1", "Nack"), [Message::Nack(nack)]);
    cluster.run("deliver n4>n1 Nack#1");
    assert_eq!(variant(&cluster.server(1).phase), "BackingOff");
}

/// §2.2: "It can abandon a proposal in the middle of the protocol at any time. (Correctness is maintained, even though
/// requests and/or responses for the proposal may arrive at their destinations long after the proposal was abandoned.)"
#[test]
fn responses_to_an_abandoned_proposal_are_harmless() {
    let mut cluster = separate_roles(&[]).after(N1_PREPARED);
    cluster.run(
        "deliver n1>n3 Accept#1\ndeliver n1>n4 Accept#1\nfire n1 patience\ndeliver n3>n1 Accepted#1
         deliver n4>n1 Accepted#1",
    );
    assert_eq!(cluster.learned(1), None, "n1 has abandoned the ballot, although it chose A");
    cluster.run("fire n1 backoff\nsettle");
    assert_eq!((cluster.learned(1).as_deref(), cluster.violated), (Some("A"), None));
}

/// §2.5: "Response messages are tagged with the corresponding proposal number to prevent confusion". An acceptance only
/// counts for its own ballot. Otherwise a server could learn a value that no majority has accepted.
#[test]
fn a_late_acceptance_does_not_count_for_a_later_ballot() {
    let mut cluster = separate_roles(&[]).after(N1_PREPARED);
    cluster.run(
        "deliver n1>n3 Accept#1\nfire n1 patience\nfire n1 backoff\ndeliver n1>n4 Prepare#2\ndeliver n1>n5 Prepare#2",
    );
    cluster.run("deliver n4>n1 Promise#2\ndeliver n5>n1 Promise#1\ndeliver n1>n4 Accept#2\ndeliver n4>n1 Accepted#1");
    cluster.run("deliver n3>n1 Accepted#1");
    assert_eq!(
        (cluster.learned(1), cluster.proposed(1).as_deref()),
        (None, Some("A in 2.n1")),
        "only n4 has accepted 2.n1"
    );
}

/// The same goes for rejections: a rejection of an abandoned ballot doesn't affect the next ballot.
#[test]
fn a_late_rejection_does_not_end_a_later_ballot() {
    let mut cluster = separate_roles(&[]);
    cluster.run(
        "invoke c2 propose B\nfire c2 retry\ndeliver c2>n2 Request#1\ndeliver n2>n3 Prepare#1\ninvoke c1 propose A",
    );
    cluster.run("deliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\nfire n1 patience\nfire n1 backoff");
    cluster.run("fire n2 patience\nfire n2 backoff\ndeliver n2>n4 Prepare#2\nfire n1 patience\nfire n1 backoff");
    assert_eq!(cluster.server(1).phase.ballot(), Some(ballot("3.n1")));
    cluster.run("deliver n3>n1 Nack#1");
    assert_eq!(cluster.server(1).phase.ballot(), Some(ballot("3.n1")), "the rejection was for 1.n1");
    cluster.run("deliver n1>n4 Prepare#2\ndeliver n4>n1 Nack#1");
    assert_eq!(cluster.server(1).phase.ballot(), Some(ballot("3.n1")), "the rejection by 2.n2 was for 2.n1");
}

/// §2.4: a proposer tries again "if it learns about some request with a higher proposal number". Its new ballot is
/// higher than that number.
#[test]
fn the_next_ballot_is_higher_than_any_the_proposer_has_seen() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c2 propose B\ndeliver c2>n2 Request#1");
    for _ in 0..4 {
        cluster.run("fire n2 patience\nfire n2 backoff");
    }
    cluster.run("deliver n2>n3 Prepare#5\ninvoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1");
    cluster.run("deliver n3>n1 Nack#1\nfire n1 backoff");
    assert_eq!(cluster.server(1).phase.ballot(), Some(ballot("6.n1")));
}

// §2.3 Learning a chosen value.

/// §2.3: "a learner must find out that a proposal has been accepted by a majority of acceptors."
#[test]
fn a_value_is_learned_from_a_majority_of_acceptors() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1\ndeliver n3>n1 Accepted#1");
    assert_eq!(cluster.learned(1), None);
    cluster.run("deliver n1>n5 Accept#1\ndeliver n5>n1 Accepted#1");
    assert_eq!(cluster.learned(1).as_deref(), Some("A"));
}

/// §2.3: the distinguished learner "in turn informs the other learners when a value has been chosen".
#[test]
fn the_first_learner_informs_all_other_servers() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose A\nsettle");
    assert!((1..=5).all(|number| cluster.learned(number).as_deref() == Some("A")), "{}", cluster.logs());
}

/// §2.3: "Because of message loss, a value could be chosen with no learner ever finding out. […] If a learner needs to
/// know whether a value has been chosen, it can have a proposer issue a proposal."
#[test]
fn a_new_proposal_reveals_a_chosen_value_that_no_server_has_learned() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1\ndeliver n1>n4 Accept#1\ncrash n1\ndrop-all");
    assert!((2..=5).all(|number| cluster.learned(number).is_none()));
    cluster.run("invoke c2 propose B\nsettle");
    assert_eq!((cluster.learned(5).as_deref(), cluster.replies.as_slice()), (Some("A"), &["A".to_owned()][..]));
}

// §2.4 Progress.

/// §2.4: "two proposers each keep issuing a sequence of proposals with increasing numbers, none of which are ever
/// chosen."
#[test]
fn two_proposers_can_preempt_each_other_forever() {
    let mut cluster = separate_roles(&[("backoff", 0)]);
    let prepare = |cluster: &mut Harness, number: u8| {
        for acceptor in ["n3", "n4"] {
            let pending = cluster.in_flight(&format!("n{number}>{acceptor}"), "Prepare").len();
            assert_eq!(pending, 1, "only the newest Prepare is in flight");
            cluster.run(&format!("deliver n{number}>{acceptor} Prepare\ndeliver {acceptor}>n{number} Promise"));
        }
        assert!(cluster.proposed(number).is_some());
    };
    cluster.run("invoke c1 propose A\ninvoke c2 propose B\ndeliver c1>n1 Request#1\ndeliver c2>n2 Request#1");
    prepare(&mut cluster, 1);
    prepare(&mut cluster, 2);
    for _ in 0..50 {
        for number in [1, 2] {
            cluster.run(&format!("deliver n{number}>n3 Accept\ndeliver n3>n{number} Nack"));
            // The abandoned ballot's remaining messages no longer matter.
            cluster.run_what_can(&format!(
                "drop n{number}>n4 Accept\ndrop n{number}>n5 Accept\ndrop n{number}>n5 Prepare"
            ));
            prepare(&mut cluster, number);
        }
    }
    assert!((3..=5).all(|number| cluster.accepted(number).is_none()), "nothing is accepted in 100 ballots");
    assert_eq!(cluster.disk(3).promised, Some(ballot("51.n2")));
}

/// §2.4: without competition, a proposer "will eventually choose a high enough proposal number".
#[test]
fn a_single_proposer_gets_its_proposal_accepted() {
    let mut cluster = separate_roles(&[]).after(N1_PREPARED);
    cluster.run(N2_PREPARED);
    cluster.run("crash n1\nfire n2 patience\nfire n2 backoff\nsettle");
    assert_eq!(cluster.learned(2).as_deref(), Some("B"));
}

// §2.5 The implementation.

/// §2.5: "An acceptor records its intended response in stable storage before actually sending the response."
#[test]
fn an_acceptor_writes_before_it_answers() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose A\ndeliver c1>n1 Request#1");
    let output = cluster.run("deliver n1>n3 Prepare#1");
    let position = |text: &str| output.find(text).unwrap_or_else(|| panic!("{text} in\n{output}"));
    assert!(position("forces promised 1.n1") < position("sends n3>n1 Promise"));
    cluster.run("deliver n1>n4 Prepare#1\ndeliver n3>n1 Promise#1\ndeliver n4>n1 Promise#1");
    let output = cluster.run("deliver n1>n3 Accept#1");
    let position = |text: &str| output.find(text).unwrap_or_else(|| panic!("{text} in\n{output}"));
    assert!(position("forces accepted A in 1.n1") < position("sends n3>n1 Accepted"));
}

/// §2.2: an acceptor "must remember this information even if it fails and then restarts."
#[test]
fn an_acceptors_state_survives_a_restart() {
    let mut cluster = separate_roles(&[]);
    cluster.run(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1\ncrash n3\nrestart n3");
    assert_eq!((cluster.disk(3).promised, cluster.accepted(3).as_deref()), (Some(ballot("1.n1")), Some("A in 1.n1")));
}

/// §2.5: "Different proposers choose their numbers from disjoint sets of numbers."
#[test]
fn proposers_never_use_the_same_ballot() {
    let mut cluster = separate_roles(&[]);
    cluster.run("invoke c1 propose A\ninvoke c2 propose B\ndeliver c1>n1 Request#1\ndeliver c2>n2 Request#1");
    assert_eq!(cluster.in_flight("n1>n3", "Prepare"), [Message::Prepare(ballot("1.n1"))]);
    assert_eq!(cluster.in_flight("n2>n3", "Prepare"), [Message::Prepare(ballot("1.n2"))]);
}

/// §2.5: "Each proposer remembers (in stable storage) the highest-numbered proposal it has tried to issue, and begins
/// phase 1 with a higher proposal number than any it has already used."
#[test]
fn a_proposer_does_not_reuse_a_ballot_after_a_restart() {
    let mut cluster = separate_roles(&[]);
    cluster.run(
        "invoke c1 propose A\ncrash after 2 of deliver c1>n1 Request#1\nrestart n1\ninvoke c2 propose B\nfire c2 retry",
    );
    cluster.run("deliver c2>n1 Request#1");
    assert_eq!(cluster.in_flight("n1>n3", "Prepare"), [Message::Prepare(ballot("2.n1"))]);
}

// Visualization.

#[test]
fn a_tally_counts_promises_and_then_acceptances() {
    let mut cluster = separate_roles(&[]);
    cluster.run(
        "crash n5\ninvoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\ndeliver n1>n4 Prepare#1",
    );
    cluster.run("deliver n3>n1 Promise#1");
    assert_eq!(cluster.tallies(), ["n1 needs 2 of 3: n3"]);
    cluster.run(
        "deliver n4>n1 Promise#1\ndeliver n1>n3 Accept#1\ninvoke c2 propose B\ndeliver c2>n2 Request#1
         deliver n2>n4 Prepare#1",
    );
    cluster.run("deliver n1>n4 Accept#1");
    assert_eq!(cluster.tallies(), ["n1 needs 2 of 3: ", "n2 needs 2 of 3: "]);
    cluster.run("settle");
    assert!(cluster.tallies().is_empty());
}

#[test]
fn the_table_highlights_a_proposal_that_a_majority_has_accepted() {
    let mut cluster = separate_roles(&[]).after(N1_PREPARED);
    cluster.run("deliver n1>n3 Accept#1");
    let accepted = |cluster: &Harness| {
        let [board] = Paxos::state_tables(cluster.world()).try_into().expect("one table");
        board.rows.into_iter().map(|row| (row.node.to_string(), row.cells[1].tone)).collect::<Vec<_>>()
    };
    let rows =
        |tones: [Option<Tone>; 3]| ["n3", "n4", "n5"].map(str::to_owned).into_iter().zip(tones).collect::<Vec<_>>();
    assert_eq!(accepted(&cluster), rows([Some(Tone::Lead), None, None]));
    cluster.run("deliver n1>n5 Accept#1");
    assert_eq!(accepted(&cluster), rows([Some(Tone::Grant), None, Some(Tone::Grant)]));
}

#[test]
fn bars_follow_a_ballot_through_its_phases() {
    let cluster = separate_roles(&[]).after("invoke c1 propose A");
    let strokes_for = |cluster: &Harness, note: Note| {
        let event = TraceEvent::Noted { node: NodeId::server(1), note };
        let strokes = Paxos::strokes(cluster.world(), &event);
        strokes.into_iter().map(|stroke| stroke.kind).collect::<Vec<_>>()
    };
    let proposal = Proposal { ballot: ballot("1.n1"), value: Value("A".into()) };
    let began = strokes_for(&cluster, Note::Began { ballot: ballot("1.n1") });
    assert!(matches!(began.as_slice(), [StrokeKind::Begin { tone: Tone::Ask, .. }]), "{began:?}");
    let proposed = strokes_for(&cluster, Note::Proposed { proposal, adopted: None });
    assert!(matches!(proposed.as_slice(), [StrokeKind::Begin { tone: Tone::Lead, .. }]), "{proposed:?}");
    let learned = strokes_for(&cluster, Note::Learned { value: Value("A".into()) });
    assert!(matches!(learned.as_slice(), [StrokeKind::End { .. }, StrokeKind::Mark { .. }]), "{learned:?}");
}
