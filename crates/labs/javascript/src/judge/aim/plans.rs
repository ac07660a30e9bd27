//! The turns that each aimed test plays. A plan fixes the shape of a classic failure, and the dice fill in the rest.

use quorum_kernel::{Contract, Members, NodeId};

use super::{
    dice::Dice,
    turn::{End, Faults, Turn},
};

pub type Plan = fn(&mut Dice, Members) -> Vec<Turn>;

/// The most requests that a server misses. More could exceed what a correct design may store or send in one step.
const BACKLOG: usize = 55;

const CUTS: [End; 6] = [End::Ready, End::Taken, End::Taken, End::Heard, End::Unheard, End::Anywhere];

/// Two majorities that are led by different servers, and overlap in all their others.
fn rivals(dice: &mut Dice, members: Members) -> [Vec<NodeId>; 2] {
    let servers = dice.shuffled(members.server_ids());
    let one = servers[..=servers.len() / 2].to_vec();
    let mut other = one.clone();
    other[0] = servers[servers.len() - 1];
    [one, other]
}

pub fn turn(group: &[NodeId], end: End, faults: Faults) -> Turn {
    Turn { group: group.to_vec(), reads: false, end, faults }
}

/// Any server's turn, mostly with a bare majority.
pub fn any_turn(dice: &mut Dice, members: Members, faults: Faults) -> Turn {
    let mut group = dice.shuffled(members.server_ids());
    if dice.chance(80) {
        group.truncate(group.len() / 2 + 1);
    }
    let end = if dice.chance(if members.servers == 1 { 75 } else { 25 }) { End::Answered } else { dice.pick(&CUTS) };
    Turn { group, reads: dice.chance(15), end, faults }
}

/// A server has two turns, and mostly, a rival has one in between. Sometimes, another turn gives the cluster a past.
fn duel(dice: &mut Dice, members: Members, first_ends: &[End], faults: [Faults; 3]) -> Vec<Turn> {
    if members.servers == 1 {
        return (0..3 + dice.below(8)).map(|nth| any_turn(dice, members, faults[nth % 3])).collect();
    }
    let [one, mut other] = rivals(dice, members);
    let mut turns = Vec::from_iter(dice.chance(25).then(|| any_turn(dice, members, Faults::default())));
    let first = if dice.chance(20) { [&one[..], &other[..1]].concat() } else { one.clone() };
    turns.push(turn(&first, dice.pick(first_ends), faults[0]));
    if dice.chance(15) {
        // The first server itself helps its rival.
        other[1] = one[0];
    }
    if first == one || dice.chance(50) {
        turns.push(turn(&other, dice.pick(&[End::Answered, End::Answered, End::Answered, End::Anywhere]), faults[1]));
    }
    turns.extend(dice.chance(70).then(|| turn(&one, End::Answered, faults[2])));
    turns
}

/// A server stalls in the middle of its turn. A rival overtakes it, and then it goes on as if nothing had happened.
fn overtaken(dice: &mut Dice, members: Members, faults: Faults) -> Vec<Turn> {
    let [one, mut other] = rivals(dice, members);
    // If the rival begins with the server's help, the helper only hears from it later.
    let helps_rival = dice.chance(50);
    if helps_rival {
        other[1] = one[0];
    }
    vec![
        turn(&one, if helps_rival || dice.chance(30) { End::Unheard } else { End::Heard }, Faults::default()),
        turn(&other, End::Answered, Faults { switch: if helps_rival { 90 } else { 40 }, ..faults }),
        turn(&one, dice.pick(&[End::Answered, End::Ready]), Faults { resume: 100, ..Faults::default() }),
    ]
}

/// A server forgets what it has told another one: its vote, its promise, or the ballot that it has used.
pub fn lost_memory(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let copies = Faults { copy: 90, ..Faults::default() };
    if members.servers == 1 {
        return duel(dice, members, &[], [copies, copies, Faults { restart: 80, resume: 50, late: 50, ..copies }]);
    }
    if dice.chance(30) {
        // It starts over, and gets the answers to what it had asked before its crash.
        let all = dice.shuffled(members.server_ids());
        let mut turns = vec![turn(&all, dice.pick(&[End::Answered, End::Answered, End::Heard]), copies)];
        turns.extend(dice.chance(60).then(|| turn(&all, End::Taken, Faults::default())));
        turns.push(turn(&all, End::Answered, Faults { restart: 80, late: 90, ..Faults::default() }));
        return turns;
    }
    let first = Faults { forget: dice.pick(&[0, 0, 50]), ..Faults::default() };
    let second = Faults { restart: 50, late: dice.pick(&[0, 0, 60]), ..first };
    let third = Faults { restart: dice.pick(&[0, 50]), forget: 0, ..second };
    duel(dice, members, &[End::Answered, End::Ready, End::Heard, End::Heard, End::Anywhere], [first, second, third])
}

/// A server crashes after it has sent something, but before it has saved what that depends on.
pub fn unsaved(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let tears = |tear| Faults { tear, ..Faults::default() };
    if members.servers > 1 && dice.chance(20) {
        // A helper moves on to a later term or ballot, but only saves a part of that. Then an old request reaches it.
        let [one, other] = rivals(dice, members);
        return vec![
            turn(&other, End::Asked, Faults::default()),
            turn(&one, dice.pick(&[End::Taken, End::Taken, End::Answered]), Faults::default()),
            turn(&one, End::Torn, Faults { restart: 100, ..tears(70) }),
            turn(&other, End::Answered, Faults { resume: 100, ..Faults::default() }),
            turn(&one, End::Answered, Faults::default()),
        ];
    }
    if members.servers > 1 && dice.chance(20) {
        // Only the first helper knows what the server has sent. The server then starts over with another one.
        let [one, other] = rivals(dice, members);
        let again = [&one[..1], &other[..1], &one[2..]].concat();
        return vec![turn(&one, End::Unheard, tears(70)), turn(&again, End::Answered, Faults::default())];
    }
    if members.servers > 1 && dice.chance(40) {
        return overtaken(dice, members, tears(90));
    }
    let faults = [dice.pick(&[0, 90]), 90, 30].map(tears);
    duel(dice, members, &[End::Answered, End::Heard, End::Heard, End::Taken, End::Anywhere], faults)
}

/// Answers are held back while another server takes over. They arrive when their receiver tries again.
pub fn late_answers(dice: &mut Dice, members: Members) -> Vec<Turn> {
    if dice.chance(40) {
        return late_confirmation(dice, members);
    }
    if dice.chance(30) {
        return overtaken(dice, members, Faults::default());
    }
    let copy = dice.pick(&[0, 70]);
    let faults = [(copy, 0), (copy, 0), (0, 80)].map(|(copy, late)| Faults { late, copy, ..Faults::default() });
    duel(dice, members, &[End::Unheard, End::Unheard, End::Anywhere, End::Answered], faults)
}

/// A helper confirms something that a rival then replaces. Its confirmation arrives again when the server needs another.
fn late_confirmation(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let [one, other] = rivals(dice, members);
    let (none, copies) = (Faults::default(), Faults { copy: 100, ..Faults::default() });
    let with_server = [&other[..1], &one[..1], &one[2..]].concat();
    let mut turns = if dice.chance(50) {
        // In a log, the rival has to be ahead as in Figure 8, with fewer entries.
        let mut turns = vec![turn(&one, End::Taken, none); 2 + usize::from(dice.chance(25))];
        turns.extend([
            turn(&other, End::Taken, none),
            turn(&one, End::Ready, copies),
            turn(&with_server, End::Ready, none),
        ]);
        turns.push(turn(&one, End::Replied, Faults { late: 100, ..copies }));
        turns
    } else {
        vec![
            turn(&one, dice.pick(&[End::Asked, End::Unheard]), none),
            turn(&with_server, End::Heard, none),
            turn(&one, End::Resumed, Faults { resume: 100, ..copies }),
            turn(&one, End::Replied, Faults { late: 100, ..copies }),
        ]
    };
    turns.push(turn(&other, End::Answered, none));
    turns
}

/// Two servers campaign at the same time, and may ask each other. Then both act as if they had won.
pub fn two_leaders(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let [one, other] = rivals(dice, members);
    let faults = Faults { late: dice.pick(&[0, 0, 40]), ..Faults::default() };
    let mut campaign = |group: &[NodeId], rival| {
        let mut group = group.to_vec();
        if dice.chance(40) {
            group[1] = rival;
        }
        turn(&group, dice.pick(&[End::Heard, End::Heard, End::Heard, End::Unheard, End::Ready, End::Answered]), faults)
    };
    let mut turns = vec![campaign(&one, other[0]), campaign(&other, one[0])];
    let reigns = [&one, &other].into_iter().cycle().skip(dice.below(2)).take(2 + dice.below(2));
    turns.extend(reigns.map(|group| turn(group, End::Answered, Faults::default())));
    turns
}

/// Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", Figure 8: two leaders each keep a request to
/// themselves. The first returns and spreads its own, and then the second returns.
pub fn figure_8(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let [one, other] = rivals(dice, members);
    let faults = Faults::default();
    vec![
        turn(&one, End::Taken, faults),
        turn(&other, dice.pick(&[End::Taken, End::Taken, End::Heard]), faults),
        turn(&one, dice.pick(&[End::Ready, End::Ready, End::Heard, End::Taken]), faults),
        turn(&other, End::Answered, faults),
    ]
}

/// A server keeps requests to itself, while the others agree on different ones. Then it hears how far they've come.
pub fn unchecked_commit(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let servers = dice.shuffled(members.server_ids());
    let (faults, others) = (Faults::default(), &servers[1..]);
    let mut turns = vec![turn(&servers, End::Answered, faults); dice.below(2)];
    turns.extend(vec![turn(&servers, End::Taken, faults); 1 + dice.below(2)]);
    // Many designs send a long backlog in several parts.
    let backlog = if dice.chance(15) { BACKLOG } else { 1 + dice.below(3) };
    turns.extend(vec![turn(others, End::Answered, faults); backlog]);
    let mut all = dice.shuffled(others.iter().copied());
    all.push(servers[0]);
    turns.push(turn(&all, dice.pick(&[End::Answered, End::Ready, End::Unheard]), faults));
    turns
}

/// The answers that confirm a server's reads are held back, or copies of them are. Others complete a write without that
/// server. Then it gets a new read, and the old answers.
pub fn late_reads(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let [one, mut other] = rivals(dice, members);
    let (none, hurried) = (Faults::default(), Faults { hurry: 100, ..Faults::default() });
    let copies = Faults { copy: 100, ..hurried };
    let read = |group: &[NodeId], end, faults| Turn { reads: true, ..turn(group, end, faults) };
    let all = [&one[..], &other[..1]].concat();
    // In some designs, a follower answers reads too.
    let first = if dice.chance(40) { [&other[..], &one[..1]].concat() } else { all.clone() };
    let mut turns = vec![turn(&first, End::Answered, dice.pick(&[none, copies]))];
    turns.extend(vec![read(&all, End::Answered, copies); dice.below(3)]);
    if dice.chance(30) {
        // The server starts over, and so might the numbers with which it tells answers apart.
        turns.extend(vec![read(&all, End::Answered, copies); 2]);
        turns.extend(dice.chance(50).then(|| turn(&all[..1], End::Resumed, Faults { restart: 100, ..none })));
        turns.push(turn(&[&other[..], &one[..1]].concat(), End::Answered, none));
        turns.push(turn(&first, End::Answered, none));
    }
    turns.extend(dice.chance(60).then(|| Turn { reads: dice.chance(80), ..turn(&all, End::Unheard, hurried) }));
    other.rotate_left(dice.below(2));
    turns.push(turn(&other, End::Answered, none));
    turns.push(read(&one, End::Answered, Faults { echo: 85, ..hurried }));
    turns
}

/// Two of four or five servers try to do without the others. If they count wrong, both sides get their way.
pub fn minority(dice: &mut Dice, members: Members) -> Vec<Turn> {
    let all = dice.shuffled(members.server_ids());
    let (few, others) = all.split_at(all.len() / 2);
    let (none, hurried) = (Faults::default(), Faults { hurry: 100, ..Faults::default() });
    let repeats = Faults { repeat: dice.pick(&[0, 100, 100]), ..hurried };
    let read = |group: &[NodeId], faults| Turn { reads: true, ..turn(group, End::Answered, faults) };
    let write = |group: &[NodeId], faults| turn(group, End::Answered, faults);
    let any = |dice: &mut Dice, group: &[NodeId], faults| Turn { reads: dice.chance(50), ..write(group, faults) };
    let (majority, rivals) = (&all[..=few.len()], [others, &few[1..]].concat());
    let kind = dice.below(5);
    let mut turns = Vec::from_iter((kind == 0 || dice.chance(20)).then(|| write(&all, none)));
    match kind {
        // The server has been replaced, and only the few confirm its read.
        0 => turns.extend([write(others, none), read(few, repeats)]),
        // A majority answers the first round, such as the election. Only the few get the next one.
        1 => {
            let narrow = dice.pick(&[50, 100, 100]);
            turns.extend([write(majority, Faults { narrow, ..repeats }), read(others, none)]);
        }
        // The few win the first round although they're out of date, and a majority follows them.
        2 => {
            turns.push(write(others, none));
            turns.extend(dice.chance(70).then(|| any(dice, few, repeats)));
            turns.push(any(dice, majority, repeats));
        }
        // Each side has a leader, perhaps of the same term. Then each leader reaches a majority.
        3 => {
            turns.extend([turn(others, End::Taken, none), turn(few, End::Taken, repeats)]);
            turns.extend([read(majority, hurried), read(&rivals, none)]);
        }
        // The server has another helper in each attempt, and its first helper goes over to the others.
        _ => {
            let mut attempts = [write(&[all[0], others[0]], none), write(&rivals[1..], none)];
            attempts.rotate_left(dice.below(2));
            turns.push(turn(few, dice.pick(&[End::Heard, End::Heard, End::Answered]), none));
            turns.extend(attempts);
            turns.push(any(dice, majority, hurried));
        }
    }
    turns
}

/// Any plan that fits the cluster, or a few turns with any faults.
pub fn any(dice: &mut Dice, members: Members, contract: Contract) -> Vec<Turn> {
    let mixed: Plan = |dice, members| {
        let faults = any_faults(dice);
        (0..1 + dice.below(4)).map(|_| any_turn(dice, members, faults)).collect()
    };
    let plans = [mixed, lost_memory, unsaved, late_answers, two_leaders, figure_8, late_reads];
    let fitting = match contract {
        _ if members.servers < 3 => 3,
        Contract::Consensus | Contract::Election => 5,
        _ => plans.len(),
    };
    dice.pick(&plans[..fitting])(dice, members)
}

/// Swarm testing: each run leaves out some kinds of fault, so that the others get further.
pub fn any_faults(dice: &mut Dice) -> Faults {
    let mut level = |high| dice.pick(&[0, 0, high / 3, high]);
    Faults {
        tear: level(90),
        forget: level(36),
        restart: level(45),
        resume: level(60),
        late: level(60),
        switch: level(45),
        copy: level(75),
        ..Faults::default()
    }
}

/// Shows clients what the faults have left behind. Each list of turns starts from the same state, and has no faults.
pub fn audits(dice: &mut Dice, members: Members, contract: Contract) -> Vec<Vec<Turn>> {
    let mut servers = dice.shuffled(members.server_ids());
    let (all, majority) = (servers.len(), servers.len() / 2 + 1);
    let mut read = |size| {
        servers.rotate_left(1);
        Turn { reads: true, ..turn(&servers[..size], End::Answered, Faults::default()) }
    };
    if matches!(contract, Contract::Consensus | Contract::Election) {
        // The first majority that's asked would overwrite what the others believe.
        return (1..=all).map(|nth| (0..if nth == all { 2 } else { 1 }).map(|_| read(majority)).collect()).collect();
    }
    // Each server can have applied something else, and the first can be too far behind to lead.
    vec![[dice.pick(&[majority, all])].into_iter().chain(vec![all; all]).map(read).collect()]
}
