//! A test for each rule in the paper, and for each rule that we added.

use std::collections::BTreeSet;

use quorum_groups::gossip::{Belief, Health, Message};
use quorum_kernel::NodeId;

use crate::gossip::harness::{Harness, PERIOD_US, Timed, after};

/// Starts n1's next period, and returns its ping with the target.
fn next_ping(cluster: &mut Harness) -> (NodeId, Message) {
    cluster.run("fire n1 period");
    let ping = cluster.world().in_flight().next().expect("a ping");
    (ping.to, ping.message.clone())
}

/// §3.1: A late ack leads to k ping-reqs, as far as there are enough members.
#[test]
fn a_member_asks_k_others() {
    for (args, asked) in [("9 indirect=1", 1), ("9", 3), ("4 indirect=7", 2), ("2", 0)] {
        assert_eq!(after(args, "fire n1 period; drop-all; fire n1 ack").count_in_flight(), asked, "{args}");
    }
}

/// §3.1: Indirect probes avoid a bad link.
#[test]
fn one_cut_link_only_causes_a_false_alarm_without_indirect_probes() {
    for (args, is_fooled) in [("5 suspicion=0", false), ("5 suspicion=0 indirect=0", true)] {
        let mut run = Timed::new(args, 1, 0);
        run.act_at(0, "cut n1|n2");
        run.run_to(20 * PERIOD_US);
        assert_eq!(run.measured().false_alarms(Health::Dead) > 0, is_fooled, "{args}");
    }
}

/// §3.1: Messages carry the number of their period.
#[test]
fn an_ack_from_an_earlier_period_does_not_count() {
    let script = "fire n1 period; deliver n1>n2 Ping#1; duplicate n2>n1 Ack#1; deliver n2>n1 Ack#1
        fire n1 period; deliver n2>n1 Ack#1.1; fire n1 period";
    assert_eq!(after("2", script).logs(), "n1: n2=suspected(1)\nn2: n1=alive(1)\n");
}

/// §4.1: Each member passes news on λ log n times, and that needs no extra messages.
#[test]
fn news_is_piggybacked_a_limited_number_of_times() {
    let mut cluster = after("5", "crash n2; restart n2");
    while !cluster.holds(r#"{"lists": {"node": "n1", "member": "n2", "health": "alive", "incarnation": 2}}"#) {
        cluster.run("fire n2 period\nsettle");
    }
    let n2 = NodeId::server(2);
    let mut carried = Vec::new();
    for period in 0..20 {
        let (target, ping) = next_ping(&mut cluster);
        assert_eq!(cluster.count_in_flight(), 1);
        if target != n2 {
            carried.push((period, ping.news().iter().any(|news| news.member == n2)));
        }
        cluster.run("settle");
    }
    // The limit is 9, and n1's ack to n2 was the first message.
    assert!(carried.iter().all(|(period, carried)| *carried == (*period < 8)), "{carried:?}");
}

/// §4.2: Suspect overrides Alive in the same incarnation, and a higher incarnation overrides both. Unlike in the paper,
/// it also overrides Confirm.
#[test]
fn beliefs_override_each_other_in_order() {
    let of =
        |incarnation| [Health::Alive, Health::Suspected, Health::Dead].map(|health| Belief { incarnation, health });
    assert!([of(1), of(2)].concat().is_sorted_by(|older, newer| older < newer));
}

/// §4.2: A suspect stays a member until the suspicion times out.
#[test]
fn clients_see_suspects_but_not_dead_members() {
    let script = "crash n2; fire n1 period; fire n1 period; invoke c1 members; settle
        fire n1 suspicion n2; invoke c1 members; settle";
    assert_eq!(after("2", script).replies, ["[n1, n2]", "[n1]"]);
}

/// §4.3: Each round pings every member once, and the order changes between rounds.
#[test]
fn targets_take_turns_in_a_shuffled_order() {
    let mut cluster = after("6", "");
    let mut rounds = BTreeSet::new();
    for _ in 0..6 {
        let ping = |_| (next_ping(&mut cluster).0, cluster.run("settle")).0;
        let round: Vec<NodeId> = (0..5).map(ping).collect();
        assert_eq!(round.iter().collect::<BTreeSet<_>>().len(), 5, "{round:?}");
        rounds.insert(round);
    }
    assert!(rounds.len() >= 4, "{rounds:?}");
}

/// Strong completeness: every running member ends up listing every crashed member as dead.
#[test]
fn all_crashes_are_detected_by_all_members() {
    for crashes in [1, 4, 8] {
        let mut run = Timed::new("9", crashes, 0);
        (1..=crashes).for_each(|node| run.act_at(3 * PERIOD_US, &format!("crash n{node}")));
        // §4.3: Two pings to a member are at most 2 × 8 − 1 periods apart. Then come the probe and the suspicion.
        run.run_to((3 + 15 + 1 + 5 + 1) * PERIOD_US);
        assert!(run.lists_are_correct(), "{crashes} crashes");
        assert_eq!(run.measured().false_alarms(Health::Suspected), 0);
    }
}

#[test]
fn a_member_that_has_lost_its_disk_catches_up() {
    let script = "crash n2; restart n2; fire n2 period; settle; wipe n2; restart n2; fire n1 period; settle";
    let cluster = after("2", script);
    assert_eq!((cluster.logs().as_str(), cluster.violated), ("n1: n2=alive(3)\nn2: n1=alive(1)\n", None));
}
