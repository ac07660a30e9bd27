//! The last part of a long run: a few faults, and then requests that show what they've left behind.

use quorum_kernel::{Contract, Effect, NodeId};

use super::{
    calm::{Calm, Stop},
    prefix::{Checkpoint, Prefix, own_key},
};
use crate::{
    Request,
    judge::aim::{
        self,
        cluster::{Action, Flight},
        dice::Dice,
        plans::{self, turn},
        turn::{End, Faults, Turn},
    },
};

/// Plays one ending. Also returns the checkpoint at which it has begun.
pub fn play(prefix: &Prefix, dice: &mut Dice) -> (usize, Result<(), Stop>) {
    let Prefix { actions, checkpoints, landmarks, .. } = prefix;
    let world = &checkpoints[0].cluster.world;
    let has_reads = matches!(world.config().contract, Contract::Register | Contract::Kv);
    let has_one_decision = world.config().contract == Contract::Consensus;
    let absence: Vec<_> = (0..checkpoints.len()).filter(|index| checkpoints[*index].absent.is_some()).collect();
    let backlog: Vec<_> = (0..checkpoints.len()).filter(|index| checkpoints[*index].has_backlog).collect();
    // Late states have passed the most thresholds.
    let late = |dice: &mut Dice, count: usize| {
        let range = dice.pick(&[count, count.div_ceil(3), count.min(8)]);
        count - 1 - dice.below(range)
    };
    let near_carry = |dice: &mut Dice| (dice.pick(&landmarks.carries) + 1).saturating_sub(dice.below(4));
    // These two endings have a read of their own. Without an audit, many more of them fit into the test.
    if !backlog.is_empty() && dice.chance(70) {
        let index = dice.pick(&backlog);
        return (index, spread_backlog(&mut checkpoints[index].clone(), dice));
    }
    if world.members().servers >= 3 && has_reads && dice.chance(35) {
        let is_near_carry = !landmarks.carries.is_empty() && dice.chance(70);
        let index = if is_near_carry { near_carry(dice) } else { late(dice, checkpoints.len()) };
        return (index, replace_leader(&mut checkpoints[index].clone(), dice));
    }
    let from = |index: usize, dice: &mut Dice, faults: &dyn Fn(&mut Checkpoint, &mut Dice) -> Result<(), Stop>| {
        let mut run = checkpoints[index].clone();
        (index, faults(&mut run, dice).and_then(|()| audit(run, index, dice)))
    };
    // If a prefix has nothing for one kind of ending, the next kind takes its share.
    match if has_one_decision { 5 + dice.below(5) } else { dice.below(10) } {
        0..7 if !backlog.is_empty() => from(backlog[late(dice, backlog.len())], dice, &spread_backlog),
        0..3 if !landmarks.steps.is_empty() => {
            let (index, step) = dice.pick(&landmarks.steps);
            from(index, dice, &|run, dice| disturb(run, &actions[run.position..][..=step], dice))
        }
        0..5 if !absence.is_empty() => from(absence[late(dice, absence.len())], dice, &come_back),
        5 => from(late(dice, checkpoints.len()), dice, &|_, _| Ok(())),
        0..8 if !landmarks.carries.is_empty() => from(near_carry(dice), dice, &any_plan),
        _ => from(late(dice, checkpoints.len()), dice, &any_plan),
    }
}

/// Plays one ending of a prefix with a steady leader, whose predecessor is absent and has a different log.
pub fn play_after_divergence(prefix: &Prefix, dice: &mut Dice) -> (usize, Result<(), Stop>) {
    let Prefix { checkpoints, landmarks, .. } = prefix;
    let anywhere = dice.below(checkpoints.len());
    let landmark = if landmarks.steps.is_empty() { anywhere } else { dice.pick(&landmarks.steps).0 };
    let later = (landmark + 1 + dice.below(3)).min(checkpoints.len() - 1);
    let returns_at = dice.pick(&[later, anywhere]);
    if checkpoints[returns_at].absent.is_some() && dice.chance(40) {
        return (returns_at, need_absent_server(&mut checkpoints[returns_at].clone(), dice));
    }
    let index = landmark.saturating_sub(dice.below(4));
    (index, repeat_within_term(&mut checkpoints[index].clone(), dice))
}

/// The absent server returns just as the followers that were up fail, so no request succeeds until it has caught up.
fn need_absent_server(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let group: Vec<_> = run.group[..run.group.len() - 1].iter().copied().chain(run.absent).collect();
    (0..2).try_for_each(|_| write(run, &group, dice))
}

/// While the leader stays, copies of its recent messages arrive again between writes. Then a follower shows its state.
fn repeat_within_term(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let (group, contract) = (run.group.clone(), run.cluster.world.config().contract);
    let (copying, earlier) = (Calm { group: &group, copy: 100 }, std::mem::take(&mut run.cluster.held));
    for _ in 0..2 + dice.below(4) {
        let request = Request::writing(contract, run.cluster.values);
        copying.serve(&mut run.cluster, NodeId::client(1), request, dice)?;
        // Followers often only commit with the next heartbeat.
        if dice.chance(70) {
            run.take_over(dice)?;
        }
        let copies: Vec<_> =
            run.cluster.held.iter().filter(|it| it.from == group[0] && dice.chance(50)).cloned().collect();
        copies.iter().try_for_each(|flight| run.cluster.deliver_copy(flight))?;
    }
    run.cluster.held.extend(earlier);
    write(run, &group, dice)?;
    let followers: Vec<_> = group[1..].iter().copied().chain(run.absent).collect();
    lead(run, &followers, dice)
}

fn any_plan(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let turns = plans::any(dice, run.cluster.world.members(), run.cluster.world.config().contract);
    aim::play(&turns, &mut run.cluster, dice)?;
    Ok(())
}

/// The others complete a write without the leader, which then gets a read.
fn replace_leader(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let others: Vec<_> = run.group[1..].iter().copied().chain(run.absent).collect();
    let hurried = Faults { hurry: 100, ..Faults::default() };
    let turns = [
        Turn { reads: dice.chance(50), ..turn(&run.group, End::Answered, Faults { copy: 100, ..hurried }) },
        turn(&others, End::Answered, Faults::default()),
        Turn { reads: true, ..turn(&run.group, End::Answered, Faults { echo: 100, ..hurried }) },
    ];
    aim::play(&turns, &mut run.cluster, dice)?;
    Ok(())
}

/// The absent server is needed for a majority while it's catching up. Then the others go on without the leader.
fn come_back(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    let absent = run.absent.expect("the checkpoint was chosen for that");
    if dice.chance(30) {
        run.group.rotate_left(1);
        run.take_over(dice)?;
    }
    let size = run.group.len().div_ceil(2);
    let with_leader = [&run.group[..size], &[absent]].concat();
    let mut without_leader = [&[absent], &run.group[run.group.len() - size..]].concat();
    let faults = if dice.chance(30) { plans::any_faults(dice) } else { Faults::default() };
    match dice.below(8) {
        0 => {}
        1..4 => {
            let before = run.cluster.held.len();
            let request = Request::writing(run.cluster.world.config().contract, run.cluster.values);
            Calm { group: &with_leader, copy: 100 }.serve(&mut run.cluster, NodeId::client(1), request, dice)?;
            // One of the messages with which it has caught up arrives again. The largest has the most effect.
            let copies = run.cluster.held.iter().skip(before).filter(|flight| flight.to == absent && dice.chance(70));
            if let Some(flight) = copies.max_by_key(|flight| flight.message.body.0.len()).cloned() {
                write(run, &with_leader, dice)?;
                run.cluster.act(Action::Step(flight.delivery()))?;
            }
        }
        _ => {
            let end = dice.pick(&[End::Replied, End::Replied, End::Answered, End::Anywhere]);
            let faults = Faults { hurry: 70, ..faults };
            turn(&with_leader, end, faults).play(&mut run.cluster, dice)?;
        }
    }
    without_leader.rotate_left(dice.below(2));
    lead(run, &without_leader, dice)
}

/// A rival takes over, and gets more or less far. The old leader then spreads a part of its backlog, or has to drop it.
fn spread_backlog(run: &mut Checkpoint, dice: &mut Dice) -> Result<(), Stop> {
    if dice.chance(30) {
        run.absent = Some(run.group.remove(0));
        run.take_over(dice)?;
        return come_back(run, dice);
    }
    let size = run.group.len() / 2 + 1;
    let one = run.group[..size].to_vec();
    let other: Vec<_> = run.group.iter().rev().take(size).copied().collect();
    let rival_end = dice.pick(&[End::Heard, End::Heard, End::Heard, End::Taken, End::Answered]);
    let mut turns = Vec::from_iter(dice.chance(85).then(|| turn(&other, rival_end, Faults::default())));
    turns.push(turn(&one, dice.pick(&[End::Replied, End::Replied, End::Replied, End::Heard]), Faults::default()));
    aim::play(&turns, &mut run.cluster, dice)?;
    lead(run, &other, dice)
}

/// Repeats these actions. The last is a landmark: its server crashes in it, or its message arrives again later.
fn disturb(run: &mut Checkpoint, actions: &[Action], dice: &mut Dice) -> Result<(), Stop> {
    let [earlier @ .., Action::Step(step)] = actions else { return Ok(()) };
    earlier.iter().try_for_each(|action| run.cluster.act(action.clone()).map(drop))?;
    let server = step.node();
    let mut others = dice.shuffled(run.cluster.world.members().server_ids().filter(|id| *id != server));
    others.sort_by_key(|id| *id != run.group[0]);
    let majority = |others: &[NodeId]| [&[server], &others[..others.len().div_ceil(2)]].concat();
    match Flight::of(step) {
        _ if server.is_client() => return Ok(()),
        Some(flight) if dice.chance(40) => {
            run.cluster.deliver_copy(&flight)?;
            run.cluster.fresh.retain(|other| *other != flight);
            (0..1 + dice.below(3)).try_for_each(|_| write(run, &majority(&others), dice))?;
            run.cluster.act(Action::Step(flight.delivery()))?;
        }
        _ => {
            let effects = run.cluster.world.preview_effects(step, None).unwrap_or_default();
            let writes = (1..effects.len()).filter(|at| matches!(effects[*at], Effect::Write { .. }));
            let after = dice.pick(&writes.chain([effects.len()]).collect::<Vec<_>>());
            run.cluster.act(Action::CrashDuring { step: step.clone(), after, keep: 0 })?;
            run.cluster.crash_and_restart(server)?;
            if dice.chance(60) {
                write(run, &majority(&others), dice)?;
            }
        }
    }
    run.cluster.hold_all()?;
    others.reverse();
    lead(run, &majority(&others), dice)
}

fn write(run: &mut Checkpoint, group: &[NodeId], dice: &mut Dice) -> Result<(), Stop> {
    let request = Request::writing(run.cluster.world.config().contract, run.cluster.values);
    Calm::among(group).serve(&mut run.cluster, NodeId::client(1), request, dice)
}

/// The group's first server tries to lead. It gets some old requests again, and then shows its state.
pub fn lead(run: &mut Checkpoint, group: &[NodeId], dice: &mut Dice) -> Result<(), Stop> {
    let read = |hurry| Turn { reads: true, ..turn(group, End::Answered, Faults { hurry, ..Faults::default() }) };
    Turn { end: End::Ready, ..read(0) }.play(&mut run.cluster, dice)?;
    for flight in run.old_requests.iter().filter(|flight| flight.to == group[0]) {
        if dice.chance(if flight.from == NodeId::client(3) { 80 } else { 25 }) {
            run.cluster.deliver_copy(flight)?;
        }
    }
    read(100).play(&mut run.cluster, dice)?;
    Ok(())
}

/// Asks for data of any age, perhaps after restarts and very late messages. In the end, every request needs its reply.
fn audit(mut run: Checkpoint, requests: usize, dice: &mut Dice) -> Result<(), Stop> {
    let contract = run.cluster.world.config().contract;
    let mut servers = dice.shuffled(run.cluster.world.members().server_ids());
    if matches!(contract, Contract::Consensus | Contract::Election) {
        aim::audit(run.cluster.clone(), dice)?;
    } else {
        if dice.chance(25) {
            for flight in std::mem::take(&mut run.cluster.held) {
                run.cluster.act(Action::Step(flight.delivery()))?;
            }
        }
        let restarts = dice.pick(&[0, 0, 1, servers.len()]);
        servers[..restarts].iter().try_for_each(|server| run.cluster.crash_and_restart(*server))?;
        lead(&mut run, &servers, dice)?;
    }
    if servers.len() >= 3 && dice.chance(30) {
        servers.pop();
    }
    let (calm, client) = (Calm::among(&servers), NodeId::client(1));
    if contract == Contract::Kv {
        calm.serve(&mut run.cluster, client, Request::Get { key: own_key(dice.below(requests + 1)).into() }, dice)?;
    }
    let request = Request::reading(contract, run.cluster.values);
    calm.serve(&mut run.cluster, client, request, dice)
}
