//! In the sandbox, a request can be handed to a chosen server.

use quorum_kernel::NodeId;
use quorum_scene::{Command, Fate, Scenario, Scene};
use quorum_tests::Ask;
use quorum_timed_engine::Engine;

use crate::act_all;

fn open(scenario: Scenario) -> Engine {
    let (mut lab, _) = crate::cluster(scenario);
    crate::ask(&mut lab, Command::ShowCards);
    crate::ask(&mut lab, Command::Advance { to_us: 900_000 });
    lab
}

fn handovers(lab: &mut Engine, server: u8) -> Vec<Vec<String>> {
    let scene = lab.ask(Command::Inspect { node: Some(NodeId::server(server)) }).expect("a node");
    scene.cards.expect("it has cards").handovers.clone()
}

#[test]
fn each_protocol_with_servers_has_one_that_takes_a_request_at_once() {
    for protocol in quorum_dispatch::protocols() {
        let scenario = protocol.scenario(1);
        let mut reached = 0;
        for server in 1..=scenario.servers {
            let mut lab = open(scenario.clone());
            let Some(labels) = handovers(&mut lab, server).pop() else { continue };
            let scene = act_all(&mut lab, &labels);
            let arrived = scene.flights.iter().find(|flight| flight.fate == Fate::Delivered).expect("it has arrived");
            let found = (arrived.from.is_client(), arrived.to, scene.clock.now_us);
            assert_eq!(found, (true, NodeId::server(server), 900_000), "{}: {labels:?}", protocol.id);
            reached += 1;
        }
        assert_eq!(reached > 0, scenario.servers > 0, "{}", protocol.id);
        if ["raft", "raft-complete", "multi-paxos", "gossip", "abd"].contains(&protocol.id.as_str()) {
            assert_eq!(reached, scenario.servers, "{}", protocol.id);
        }
    }
}

#[test]
fn the_detour_is_hidden_and_a_busy_client_or_a_crashed_server_has_no_handover() {
    let mut lab = open(quorum_dispatch::protocol("raft-complete").expect("a protocol").scenario(1));
    let is_lost =
        |scene: Scene| scene.flights.iter().any(|it| it.from.is_client() && matches!(it.fate, Fate::Lost { .. }));
    act_all(&mut lab, &["crash n2".to_owned()]);
    assert_eq!(handovers(&mut lab, 2).len(), 0);
    let labels = handovers(&mut lab, 3).remove(0);
    assert!(is_lost(act_all(&mut lab, &labels[..2])), "the reader's own drop shows");
    assert!(!is_lost(act_all(&mut lab, &labels[2..])));
    assert_eq!(handovers(&mut lab, 3).len(), 0);
}
