//! Which Redis servers are interchangeable, for searches.

use quorum_kernel::{NodeId, Renaming, Symmetry};

use crate::redis::{Config, Deployment, Lock, Phase, Scheme, State};

/// Redlock's masters are interchangeable: a client asks all of them and only counts their answers. That's no longer
/// true if a node can crash in the middle of a step, because it sends in the order of their numbers. A master and its
/// replica aren't interchangeable, because n1 starts as master.
pub fn symmetry<K: Deployment>() -> Symmetry<Lock<K>> {
    Symmetry {
        sets: masters,
        within_steps: false,
        state,
        // Disks, messages and properties only name clients, in tokens. They never name a Redis server.
        disk: |disk, _| disk.clone(),
        write: |write, _| write.clone(),
        message: |message, _| message.clone(),
        timer: |timer, _| *timer,
        ghost: |ghost, _| ghost.clone(),
    }
}

fn masters(config: &Config) -> Vec<Vec<NodeId>> {
    match config.scheme {
        Scheme::Single => Vec::new(),
        Scheme::Majority => vec![config.stores().collect()],
    }
}

fn state(state: &State, renaming: &Renaming) -> State {
    let State::Client(client) = state else { return state.clone() };
    let renamed = |nodes: &std::collections::BTreeSet<NodeId>| nodes.iter().map(|id| renaming.of(*id)).collect();
    let renamed_bits = |bits: u16| {
        let numbers = (1..16).filter(|number| bits & (1 << number) != 0);
        numbers.map(|number| 1 << renaming.of(NodeId::server(number)).number()).sum()
    };
    let mut client = client.clone();
    match &mut client.phase {
        Phase::Trying(trying) => {
            (trying.granted, trying.refused) = (renamed(&trying.granted), renamed(&trying.refused))
        }
        Phase::Holding(holding) => holding.answers = holding.answers.map(renamed_bits),
        Phase::Idle | Phase::Waiting => {}
    }
    State::Client(client)
}
