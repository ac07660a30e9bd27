//! Reads that bypass the log. Section numbers refer to Ongaro's dissertation.

use quorum_kernel::{Choice, LabProtocol, NodeId, ProtocolCondition, Renaming, Spec};
use quorum_raft::raft::{Config, DRIFT, Predicate, Raft, Reads, Role, State};
use serde_json::json;

use crate::raft::harness::Harness;

/// n1 leads, and has committed `put x 1`. Its followers don't know yet that this entry is committed.
fn cluster(config: Config) -> Harness {
    let mut lab = Harness::new(config);
    lab.run("elect n1\nask c1 put x 1\nsettle");
    lab.replies.clear();
    lab
}

fn correct(reads: Reads) -> Harness {
    cluster(Config { reads, ..Config::new(3, 2) })
}

fn variant(id: &str) -> Config {
    let choice = Choice { servers: 3, clients: 2, mutant: Some(id.to_owned()), ..Raft::default_choice() };
    Raft::configure(&choice).expect("the variant exists")
}

fn holds(lab: &Harness, condition: serde_json::Value) -> bool {
    serde_json::from_value::<Predicate>(condition).expect("the condition is valid").holds(&lab.world, &lab.monitor)
}

/// n2 replaces n1 and commits `put x 2`. Then c2 asks n1.
const REPLACED_LEADER: &str = "cut n1|n2\ncut n1|n3\nelect n2
    ask c1 put x 2\ndrop-all\nfire c1 retry\nsettle
    ask c2 get x\nsettle";

#[test]
fn any_server_can_give_a_stale_answer() {
    let mut lab = correct(Reads::AnyServer);
    lab.run("ask c2 get x\ndrop-all\nfire c2 retry\nsettle");
    assert!(holds(&lab, json!({"read": {"client": "c2", "value": null}})));
    assert!(lab.run("check").contains("linearizable BROKEN"));
    assert_eq!(lab.violated, None, "this setting doesn't guarantee linearizability");
}

#[test]
fn reads_add_nothing_to_the_log() {
    for reads in [Reads::AnyServer, Reads::ReadIndex, Reads::Lease] {
        let mut lab = correct(reads);
        lab.run("ask c2 get x\nsettle");
        assert!(holds(&lab, json!({"read": {"client": "c2", "value": "1"}})), "{reads:?}");
        assert_eq!(lab.log(1).last_index(), 2, "{reads:?}");
    }
}

#[test]
fn a_single_server_is_its_own_majority() {
    for reads in [Reads::ReadIndex, Reads::Lease] {
        let mut lab = cluster(Config { reads, ..Config::new(1, 1) });
        lab.run("ask c1 get x\nsettle");
        assert_eq!(lab.replies, ["1"], "{reads:?}");
    }
}

/// §6.4, step 3.
#[test]
fn a_replaced_leader_only_answers_if_it_skips_the_round() {
    let mut lab = correct(Reads::ReadIndex);
    lab.run(REPLACED_LEADER);
    assert_eq!(lab.replies, ["ok"]);
    lab.run("fire c2 retry\nsettle");
    assert_eq!((lab.replies[1].as_str(), lab.violated), ("2", None));

    let mut lab = cluster(variant("skips-confirmation"));
    lab.run(REPLACED_LEADER);
    assert_eq!((lab.replies[1].as_str(), lab.violated), ("1", Some("linearizable")));
}

/// §6.4, step 1. The heartbeat overtakes the no-op, so n3 confirms the leader before anything is committed.
#[test]
fn a_new_leader_waits_for_its_no_op() {
    let script = "crash n1\nfire n2 election\ndeliver n2>n3 RequestVote\ndeliver n3>n2 Vote
        ask c2 get x\nfire c2 retry\ndeliver c2>n2 Request
        deliver n2>n3 AppendEntries#2\ndeliver n3>n2 AppendResponse\nsettle";
    let mut lab = correct(Reads::ReadIndex);
    lab.run(script);
    assert_eq!((lab.replies[0].as_str(), lab.violated), ("1", None));

    let mut lab = cluster(variant("reads-before-commit"));
    lab.run(script);
    assert_eq!((lab.replies[0].as_str(), lab.violated), ("nothing", Some("linearizable")));
}

#[test]
fn an_answer_to_an_earlier_round_does_not_confirm_a_read() {
    let mut lab = correct(Reads::ReadIndex);
    lab.run("ask c1 get x\ndeliver c1>n1 Request\ndeliver n1>n2 AppendEntries");
    lab.run("ask c2 get x\ndeliver c2>n1 Request\ndeliver n2>n1 AppendResponse");
    assert_eq!((lab.in_flight("n1>c1", "Reply").len(), lab.in_flight("n1>c2", "Reply").len()), (1, 0));
}

/// n2 rejects a heartbeat from term 1 while n1 leads term 2. Both terms have a round 1.
#[test]
fn an_answer_to_a_round_from_an_earlier_term_does_not_confirm_a_read() {
    let mut lab = correct(Reads::ReadIndex);
    lab.run(
        "ask c1 get x\ndeliver c1>n1 Request\ncrash n1\nrestart n1
         fire n1 election\ndeliver n1>n2 RequestVote\ndeliver n2>n1 Vote
         deliver n1>n2 AppendEntries#4\ndeliver n2>n1 AppendResponse
         deliver n1>n2 AppendEntries#3
         ask c2 get x\ndeliver c2>n1 Request\ndeliver n2>n1 AppendResponse",
    );
    assert_eq!((lab.server(1).commit_index, lab.in_flight("n1>c2", "Reply").len()), (3, 0));
}

/// §6.4.1.
#[test]
fn a_leader_answers_on_its_own_until_its_lease_expires() {
    let mut lab = correct(Reads::Lease);
    lab.run("cut n1|n2\ncut n1|n3\nask c2 get x\nsettle");
    assert!(holds(&lab, json!({"lease": {"node": "n1"}})) && !holds(&lab, json!({"lease": {"node": "n2"}})));
    lab.run("fire n1 lease\nask c2 get x\nsettle");
    assert_eq!(lab.replies, ["1"]);
    assert!(!holds(&lab, json!({"lease": {}})));
}

#[test]
fn a_late_answer_does_not_start_a_lease() {
    let mut lab = correct(Reads::Lease);
    lab.run("fire n1 heartbeat\nfire n1 lease\nfire n1 renewal\nsettle");
    assert!(!lab.server(1).has_lease());
    lab.run("fire n1 heartbeat\nsettle");
    assert!(lab.server(1).has_lease());
}

/// §4.2.3.
#[test]
fn a_follower_keeps_its_promise_even_after_a_restart() {
    for restart in ["", "crash n3\nrestart n3"] {
        let mut lab = correct(Reads::Lease);
        lab.run(restart);
        lab.run("fire n1 lease\ncut n1|n2\nelect n2");
        assert_eq!((lab.term(3), lab.is_leader(2)), (1, false));
        lab.run("fire n3 promise\nelect n2");
        assert!(lab.is_leader(2));
    }
}

/// n1's clock stops, so its lease never expires.
#[test]
fn a_lease_gives_stale_answers_if_a_clock_is_wrong() {
    let mut lab = correct(Reads::Lease);
    lab.run("fire n3 promise");
    lab.run(REPLACED_LEADER);
    let verdicts = lab.run("check");
    assert!(verdicts.contains("exclusive-lease BROKEN") && verdicts.contains("linearizable BROKEN"), "{verdicts}");
}

/// §6.4.1.
#[test]
fn a_lease_on_the_slowest_clock_expires_before_a_promise_on_the_fastest() {
    let fits = |config: Config| config.lease() * (DRIFT + 1) < config.election.start() * (DRIFT - 1);
    assert!((5..=1_000).all(|timeout| fits(Config { election: timeout..=2 * timeout, ..Config::new(3, 0) })));
    assert!(!fits(variant("lease-ignores-drift")));
    assert_eq!(Config::new(3, 0).lease(), 98);
}

#[test]
fn renaming_servers_renames_their_acknowledgements() {
    let mut lab = correct(Reads::Lease);
    lab.run("cut n1|n3\nfire n1 heartbeat\nsettle");
    let swap = &Renaming::all(&[vec![NodeId::server(2), NodeId::server(3)]])[1];
    let renamed =
        (Raft::symmetry().expect("Raft defines a symmetry").state)(&State::Server(lab.server(1).clone()), swap);
    let Some(Role::Leader(leader)) = renamed.server().map(|server| &server.role) else {
        panic!("n1 should be the leader")
    };
    assert_eq!(leader.progress().map(|(_, progress)| progress.round.0).collect::<Vec<_>>(), [2, 1, 2]);
}
