//! A follower confirms a request, and then gets a snapshot that ends before it. It must not forget that request.

use std::mem;

use quorum_kernel::{Choice, NodeId, Text};
use quorum_sim::Recording;

use super::{
    calm::Stop,
    endings::lead,
    failure::confirm,
    prefix::{Checkpoint, Prefix, Shape},
};
use crate::judge::aim::{
    cluster::{Action, Cluster, Flight, Outcome},
    dice::Dice,
    shorten::shorten,
};

/// Enough for a design that takes a snapshot after 256 entries.
pub const SLOW_FOLLOWERS_REQUESTS: u64 = 264;

/// Plays one more request. If the servers have done something new, it plays that part again with slow followers.
pub fn run_slow_followers(prefix: &mut Option<Prefix>, choice: &Choice, seed: u64) -> Option<(Text, Recording)> {
    let prefix = match prefix {
        Some(prefix) if prefix.is_complete => return None,
        Some(prefix) => prefix,
        slot => match Cluster::start(choice) {
            Ok(cluster) => slot.insert(Prefix::new(cluster)),
            Err(actions) => return Some(*shorten(choice, actions)),
        },
    };
    let (dice, last) = (&mut Dice::new(seed), prefix.checkpoints.len() - 1);
    if let Err(stop) = prefix.extend(&Shape::steady(SLOW_FOLLOWERS_REQUESTS as usize), dice) {
        return confirm(choice, prefix, last, stop);
    }
    prefix.landmarks.steps.last().filter(|(checkpoint, _)| *checkpoint == last)?;
    // Some designs take their snapshot when a request arrives, and others when it's committed.
    (last - 1..=last).find_map(|index| {
        let stop = ending(&mut prefix.checkpoints[index].clone(), dice).err()?;
        confirm(choice, prefix, index, stop)
    })
}

fn ending(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let (leader, followers) = (run.group[0], run.group[1..].to_vec());
    let (slow, quick) = followers.split_at(followers.len().div_ceil(2));
    run.cluster.hold_all()?;
    let first = take_request(run, NodeId::client(1))?;
    let second = take_request(run, NodeId::client(2))?;
    // The quick followers only confirm the first request. What the leader sends now can have a snapshot of that.
    let mut later = exchange(&mut run.cluster, &first, quick)?;
    run.cluster.wake(leader)?;
    later.extend(mem::take(&mut run.cluster.fresh));
    // The slow ones get everything in order, and the second request only has their confirmations.
    exchange(&mut run.cluster, &[first, second].concat(), slow)?;
    exchange(&mut run.cluster, &later, slow)?;
    lead(run, &followers, dice)
}

/// The leader gets a client's request. Returns what it sends.
fn take_request(run: &mut Checkpoint, client: NodeId) -> Outcome<Vec<Flight>> {
    let leader = run.group[0];
    while run.cluster.fresh.iter().all(|flight| flight.to != leader) {
        run.ask_again(client)?;
    }
    run.deliver_only_to(&[leader])?;
    // Some designs collect requests until a timer expires.
    if run.cluster.fresh.is_empty() {
        run.cluster.wake(leader)?;
    }
    Ok(mem::take(&mut run.cluster.fresh).into())
}

/// Delivers the messages to these servers, their answers, and the replies to clients. Returns what else is sent then.
fn exchange(cluster: &mut Cluster, flights: &[Flight], servers: &[NodeId]) -> Outcome<Vec<Flight>> {
    let deliver = |cluster: &mut Cluster, flight: Flight| cluster.act(Action::Step(flight.delivery())).map(drop);
    flights.iter().filter(|flight| servers.contains(&flight.to)).try_for_each(|it| deliver(cluster, it.clone()))?;
    mem::take(&mut cluster.fresh).into_iter().try_for_each(|answer| deliver(cluster, answer))?;
    let (replies, others): (Vec<_>, _) = mem::take(&mut cluster.fresh).into_iter().partition(|it| it.to.is_client());
    replies.into_iter().try_for_each(|reply| deliver(cluster, reply))?;
    Ok(others)
}
