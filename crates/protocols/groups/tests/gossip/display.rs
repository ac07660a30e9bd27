//! What lessons can check, and what the stage, the board and the charts show.

use quorum_groups::gossip::Gossip;
use quorum_kernel::{Inspect, LabProtocol, NodeId, Trace, TraceEvent};

use crate::gossip::harness::{PERIOD_US, Timed, after};

const SUSPECTED: &str = "fire n1 period; drop-all; fire n1 period; drop-all";

fn chart(run: &Timed, id: &str) -> Vec<u64> {
    Gossip::chart(run.0.world(), run.0.monitor(), id).bars.iter().map(|bar| bar.value).collect()
}

#[test]
fn conditions_follow_a_false_alarm_and_its_correction() {
    let conditions = [
        r#"{"lists": {"node": "n1", "member": "n2", "health": "suspected"}}"#,
        r#"{"lists": {"member": "n2", "health": "alive", "incarnation": 2}}"#,
        r#"{"lists-correct": {}}"#,
        r#"{"false-alarms-at-least": 1}"#,
    ];
    let mut cluster = after("2", "");
    for (script, expected) in [
        ("", [false, false, true, false]),
        (SUSPECTED, [true, false, false, false]),
        ("fire n1 suspicion n2", [false, false, false, true]),
        ("fire n1 period; settle", [false, true, true, true]),
    ] {
        cluster.run(script);
        assert_eq!(conditions.map(|json| cluster.holds(json)), expected, "{script}");
    }
    assert!(!cluster.holds(r#"{"lists": {"node": "n9", "member": "c1", "health": "alive"}}"#));
}

#[test]
fn only_acks_from_helpers_are_indirect() {
    let indirect = r#"{"indirect-acks-at-least": 1}"#;
    assert!(!after("3", "fire n1 period; settle").holds(indirect));
    assert!(after("3", "fire n1 period; drop-all; fire n1 ack; settle").holds(indirect));
}

#[test]
fn the_face_and_the_board_show_a_suspect() {
    let cluster = after("2", SUSPECTED);
    let n1 = cluster.world().node(NodeId::server(1));
    let face = Gossip::face(cluster.world().config(), n1.id, n1.state.unwrap(), n1.disk);
    assert_eq!(face.caption.to_string(), "gossip-face-suspects(member: n2)");
    let board = Gossip::state_tables(cluster.world()).remove(0);
    let filled = |row: usize| board.rows[row].cells.iter().position(|cell| !cell.lines.is_empty());
    assert_eq!((filled(0), filled(1)), (Some(1), Some(0)));
}

#[test]
fn the_charts_tell_a_crash_from_a_pause() {
    let mut run = Timed::new("5", 1, 0);
    assert!(chart(&run, "load").is_empty());
    run.act_at(PERIOD_US, "pause n1");
    run.act_at(20 * PERIOD_US, "resume n1");
    assert!(chart(&run, "detection").is_empty());
    assert_eq!(chart(&run, "alarms"), [0, 1, 1]);
    run.act_at(30 * PERIOD_US, "crash n2");
    run.run_to(50 * PERIOD_US);
    let [first, all] = chart(&run, "detection")[..] else { panic!("one crash has two bars") };
    assert!((2_000..3_200).contains(&(all - first)), "the suspicion takes 2,000 ms: {first}, {all}");
    assert_eq!(chart(&run, "alarms"), [0, 1, 1]);
    assert_eq!(chart(&run, "load").len(), 6);
}

#[test]
fn play_does_not_rest_in_a_healthy_cluster() {
    let (mut run, mut trace) = (Timed::new("5", 1, 0).0, Trace::default());
    for _ in 0..100 {
        let (at, action, origin) = run.next_due().unwrap();
        run.perform(at, &action, origin, &mut trace).unwrap();
        let is_news = |event: &_| matches!(event, TraceEvent::Noted { note, .. } if !Gossip::is_routine(note));
        assert!(!trace.happened.iter().any(is_news), "{action}");
    }
}
