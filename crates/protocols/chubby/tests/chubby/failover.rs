//! The failover of §2.9: figure 2, and the new master's steps 1 to 7.

use quorum_chubby::chubby::{Chubby, Command, Database, Expiry, Message, Rpc, Timer};
use quorum_common::{coordination::SessionId, service::Service, session::Call};
use quorum_kernel::{LabProtocol, NodeId, Trace, TraceEvent};
use quorum_sim::{Run, Scenario, ScriptedAction};

use super::{Harness, cell};

const SERVING: &str = r#"{"master": {"node": "n2", "epoch": 2, "serving": true}}"#;
const C1: SessionId = SessionId { client: NodeId::client(1), number: 1 };

/// c1 takes the lock, and the cell has no majority from 1.5 s until `back_ms`. Returns the events of figure 2 after
/// the first lease, and c1's answers.
fn outage(back_ms: u64) -> Vec<String> {
    let script = [
        (0, "fire n1 election"),
        (200, "invoke c1 lock"),
        (1_500, "crash n1"),
        (1_500, "crash n3"),
        (2_600, "invoke c1 put x 1"),
        (back_ms, "restart n3"),
    ];
    let mut scenario = Scenario::with::<Chubby>(&Chubby::default_choice(), 1);
    scenario.script = script.map(|(ms, action)| ScriptedAction { at_us: ms * 1_000, action: action.to_owned() }).into();
    let (mut run, mut trace, mut events) =
        (Run::<Chubby>::new(scenario).expect("it's valid"), Trace::default(), vec![]);
    while let Some((at, action, origin)) = run.next_due().filter(|(at, ..)| *at < (back_ms + 2_000) * 1_000) {
        run.perform(at, &action, origin, &mut trace).expect("a due event is possible");
        assert!(run.monitor().violation(run.world()).is_none());
        events.extend(trace.happened.iter().filter(|_| at > 1_000_000).filter_map(|event| match event {
            TraceEvent::Sent { message: Message::Rpc(Rpc::Lease { .. }), .. } => Some("lease".to_owned()),
            TraceEvent::Sent { message: Message::Rpc(Rpc::WrongEpoch { .. }), .. } => Some("wrong epoch".to_owned()),
            TraceEvent::Crashed { node, .. } if node.number() == 1 => Some("master dies".to_owned()),
            TraceEvent::Noted { note, .. } => note.id.strip_prefix("chubby-").map(str::to_owned),
            TraceEvent::Replied { reply, .. } => Some(format!("{reply:?}")),
            _ => None,
        }));
    }
    let client = run.world().node(C1.client).state.and_then(|state| state.client()).expect("c1 is up");
    events.push(format!("holds: {}", client.holds()));
    events
}

#[test]
fn a_long_failover_has_the_events_of_figure_2_and_is_only_a_delay() {
    let events = outage(3_000);
    let figure =
        ["lease", "master dies", "jeopardy", "new-epoch", "wrong epoch", "lease", "flushes", "safe", "serves", "Done"];
    assert_eq!(events[..figure.len()], figure);
    assert_eq!(events.last().map(String::as_str), Some("holds: true"));
}

#[test]
fn a_failover_beyond_the_grace_period_is_an_error() {
    let events = outage(7_500);
    assert_eq!(events[..5], ["lease", "master dies", "jeopardy", "expired", "Expired"]);
    assert_eq!(events.last().map(String::as_str), Some("holds: false"));
}

/// c1 holds the lock and has cached x. n1 has crashed, and n2 has just got the master lease.
fn elected() -> Harness {
    let mut cell = cell("");
    cell.run("invoke c1 lock; settle; crash n1; fire n3 granted-lease; fire n2 election; drop n2>n1 Prepare");
    cell.run("deliver n2>n3 Prepare; deliver n3>n2 Promise; deliver n2>n3 Heartbeat; deliver n3>n2 Progress");
    cell.replies.clear();
    cell
}

/// The same, but n2's epoch has begun.
fn failing_over() -> Harness {
    elected().after("settle")
}

#[test]
fn step_1_the_new_master_rejects_older_epochs_and_provides_its_own() {
    let cell = failing_over().after("fire c1 keep-alive; deliver c1>n2 KeepAlive");
    assert_eq!(cell.in_flight("n2>c1", "WrongEpoch"), [Message::Rpc(Rpc::WrongEpoch { epoch: 2 })]);
}

#[test]
fn step_2_it_is_known_as_the_master_before_it_processes_sessions() {
    let mut cell = elected();
    cell.run("fire c1 keep-alive; deliver c1>n2 KeepAlive; fire c1 keep-alive; deliver c1>n3 KeepAlive");
    assert!(!cell.flights_listed().contains("n2>c1"));
    assert_eq!(cell.in_flight("n3>c1", "NotMaster"), [Message::Rpc(Rpc::NotMaster { master: NodeId::server(2) })]);
}

#[test]
fn step_3_it_rebuilds_sessions_and_the_lock_with_full_leases() {
    let mut cell = elected();
    let transcript = cell.run("deliver n2>n3 Accept; deliver n3>n2 Accepted");
    assert!(transcript.contains("arms session c1.1 1200..1200") && transcript.contains("arms session c2.1 1200..1200"));
    let n2 = cell.world().node(NodeId::server(2)).state.and_then(|state| state.server()).expect("n2 is up");
    assert_eq!(n2.replica.service().lock.holder, Some(C1));
    assert!(!cell.world().timers(NodeId::server(3)).any(|timer| matches!(timer, Timer::Deadline(_))));
}

#[test]
fn step_4_it_answers_keep_alives_but_no_calls() {
    let mut cell = failing_over();
    let transcript = cell.run("fire c2 keep-alive; settle; invoke c2 get x; settle");
    assert!(transcript.contains("c2 notes chubby-flushes"));
    assert!(cell.replies.is_empty());
}

#[test]
fn step_5_clients_flush_their_caches_and_keep_their_locks() {
    let mut cell = failing_over();
    assert!(cell.holds(r#"{"caches": {"file": "x"}}"#));
    cell.run("fire c1 keep-alive; settle");
    assert!(!cell.holds(r#"{"caches": {"file": "x"}}"#) && cell.holds(r#"{"holds": {"client": "c1"}}"#));
}

#[test]
fn step_6_it_waits_until_each_session_acknowledges_or_expires() {
    for last in ["fire c1 keep-alive", "fire c1 lease; fire n2 session c1.1"] {
        let mut cell = failing_over();
        cell.run("fire c2 keep-alive; settle");
        assert!(!cell.holds(SERVING) && cell.holds(r#"{"waits-for": {"client": "c1"}}"#));
        cell.run(&format!("{last}; settle"));
        assert!(cell.holds(SERVING), "{last}");
    }
}

#[test]
fn step_7_all_operations_proceed() {
    let mut cell = failing_over();
    cell.run("fire c1 keep-alive; fire c2 keep-alive; settle; invoke c2 put x 2; settle");
    cell.run("invoke c1 get x; invoke c1 unlock; settle; invoke c2 lock; settle");
    assert_eq!(cell.replies, ["done", "{contents:2}", "done", "done"]);
}

#[test]
fn an_old_masters_proposal_cannot_end_a_session_in_a_later_epoch() {
    let mut database = Database::default();
    let expire = Command::Expire(1, Expiry::Session(C1));
    for command in [Command::NewEpoch, Command::Open(1, C1), Command::NewEpoch, expire] {
        database.execute(&Call { client: NodeId::server(1), serial: Default::default(), command }, &mut Vec::new());
    }
    assert!(database.sessions.contains_key(&C1));
}
