//! The scripted tests of what counts as a majority: more than half of all servers, however long the others are silent.
//!
//! A reply without a majority isn't a failure by itself: a design can be safe if two of four servers store a write.
//! These tests go on until a client gets a wrong result. Only an election's contract demands a majority.

use quorum_kernel::{Arg, Contract, NodeId, text};
use quorum_sim::{LabeledAction, LinkEnds};

use super::{
    aim::has_outgrown_limits,
    trial::{CLIENTS, Outcome, Trial},
};
use crate::Answer;

/// The servers that are cut off.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    /// They include the server that has replied. In an election or a consensus, the run starts with the partition.
    Leader,
    /// They don't include it. A consensus has no followers, so a proposer is cut off between its two rounds.
    Followers,
    /// The leader's majority gets used to being alone, and then it loses one more server.
    Shrinking,
}

/// The number of servers in each run of [`long_partition`].
pub const PARTITIONED: [u8; 7] = [3, 4, 5, 3, 4, 5, 5];
/// Which of them are cut off.
const SIDES: [Side; PARTITIONED.len()] =
    [Side::Leader, Side::Leader, Side::Leader, Side::Followers, Side::Followers, Side::Followers, Side::Shrinking];

/// How long a partition lasts, in milliseconds: longer than any timer can run, and five minutes with three servers.
const PARTITION_MS: [u64; 2] = [70_000, 310_000];
/// After how many events a partition ends early: before it has reached the shorter of those times, and after that.
const PARTITION_EVENTS: [u32; 2] = [60_000, 15_000];
/// In this time, a client tries one server.
const TRY_MS: u64 = 200;
/// In this time, a candidate gets its votes.
const ELECTION_MS: u64 = 60;
/// How many timers in a row can expire without leading to a new term.
const MISSES_MAX: u32 = 3;
/// How many events of a long run are worth watching.
const ENDING_EVENTS: u32 = 60;

/// As many servers as possible are down. First it's those with the lowest or the highest numbers, and then others.
pub fn bare_majority(trial: &mut Trial) -> Outcome {
    let mut servers: Vec<_> = trial.servers().collect();
    let spare = (servers.len() - 1) / 2;
    if trial.seed % 2 == 1 {
        servers.reverse();
    }
    for client in 1..=2 {
        let down = &servers[..spare];
        down.iter().try_for_each(|server| trial.crash(*server))?;
        let result = trial.write(client).and_then(|()| trial.settle()).and_then(|()| trial.read(client + 1));
        result.map_err(|why| text!("node-while-down", why, servers = names(down), count = down.len()))?;
        trial.restart_all()?;
        servers.rotate_left(spare);
        servers.sort_by_key(|server| *server != trial.responder);
    }
    Ok(())
}

/// At most half of the servers are cut off for minutes, together with c1 and c2. c3 stays with the others.
///
/// This only checks safety, because a correct server can back off for a minute, or have a long way to catch up.
pub fn long_partition(trial: &mut Trial) -> Outcome {
    trial.allow_events(4 * PARTITION_EVENTS[0]);
    let mut partition = Partition { trial, side: Vec::new(), since_ms: 0, lasted_ms: None };
    let Err(why) = partition.play() else { return Ok(()) };
    let Partition { trial, side, since_ms, lasted_ms } = partition;
    if has_outgrown_limits(trial.world(), &why) {
        return Ok(());
    }
    let seconds = lasted_ms.unwrap_or(trial.now_ms() - since_ms) / 1_000;
    let why = match seconds {
        _ if side.is_empty() => why,
        0 | 1 => text!("node-after-partition", why, servers = names(&side)),
        _ => text!("node-after-long-partition", why, servers = names(&side), seconds),
    };
    trial.watch_from = Some(trial.events().saturating_sub(ENDING_EVENTS)).filter(|first| *first > ENDING_EVENTS);
    Err(match trial.watch_from {
        Some(first) => text!("node-after-long-run", why, event = first + 1),
        None => why,
    })
}

struct Partition<'a> {
    trial: &'a mut Trial,
    /// The servers that are cut off.
    side: Vec<NodeId>,
    since_ms: u64,
    /// How long they were cut off, once that has ended.
    lasted_ms: Option<u64>,
}

impl Partition<'_> {
    fn play(&mut self) -> Outcome {
        let (contract, side) = (self.trial.contract, SIDES[self.trial.seed as usize]);
        let mut servers: Vec<_> = self.trial.servers().collect();
        let half = servers.len() / 2;
        match (contract, side) {
            // A leader that's cut off can keep its term, so an election is only about those that want to become one.
            (Contract::Election, Side::Shrinking) => return Ok(()),
            (Contract::Consensus, Side::Followers) => self.begin_second_round()?,
            (Contract::Election, Side::Leader) | (Contract::Consensus, _) => {}
            _ => {
                // The first leader can already have a successor when it replies.
                self.trial.read(1)?;
                self.trial.sleep(500)?;
                self.trial.write(1)?;
                self.trial.settle()?;
                servers.sort_by_key(|server| (*server == self.trial.responder) == (side == Side::Followers));
            }
        }
        let old_term = self.term();
        if side == Side::Shrinking {
            self.cut_off(&servers[..=half])?;
            self.crash_others()?;
            self.wait(|_| false)?;
            self.trial.restart_all()?;
            self.trial.heal_all()?;
        }
        self.cut_off(&servers[..half])?;
        if self.trial.is_idle(1) {
            self.trial.write(1)?;
        }
        // Each retry would start a new ballot.
        if contract == Contract::Consensus {
            self.trial.act(LabeledAction::Pause(NodeId::client(1)))?;
        }
        self.trial.write(3)?;
        self.trial.wait_for(&[3])?;

        // The others would only repeat themselves for minutes, so they go down. If they paused, messages would pile up.
        self.crash_others()?;
        self.trial.act(LabeledAction::Pause(NodeId::client(3)))?;
        self.keep_asking()?;
        self.trial.restart_all()?;
        self.trial.act(LabeledAction::Resume(NodeId::client(3)))?;
        if has_answer(self.trial) {
            if contract == Contract::Election && self.term() > old_term {
                return self.elect_rival();
            }
            self.trial.ask_to_read(3)?;
            self.wait(|trial| trial.is_idle(3))?;
        }

        // c1 and c2 stay on their side at first, so that they hear what it believes.
        self.lasted_ms = Some(self.trial.now_ms() - self.since_ms);
        for (a, b) in self.links().into_iter().filter(|(a, b)| !a.is_client() && !b.is_client()) {
            self.trial.act(LabeledAction::Heal(LinkEnds { a, b, both: true }))?;
        }
        self.trial.sleep(TRY_MS * servers.len() as u64)?;
        self.trial.heal_all()?;
        self.trial.wait_for(&[1, 2, 3])?;
        (1..=CLIENTS).try_for_each(|client| self.trial.ask_to_read(client))?;
        self.trial.wait_for(&[1, 2, 3])
    }

    /// Lets c1's proposal get so far that n1 has sent a second kind of message, which hasn't arrived yet.
    fn begin_second_round(&mut self) -> Outcome {
        self.trial.write(1)?;
        self.trial.before_delivery(|name| name.from.is_client())?;
        let Some(first) = self.trial.next_message_of(NodeId::server(1), None)? else { return Ok(()) };
        self.trial.next_message_of(first.from, Some(first.kind)).map(drop)
    }

    /// c1 and c2 ask their side until one of them has an answer, or the time is up.
    fn keep_asking(&mut self) -> Outcome {
        let is_consensus = self.trial.contract == Contract::Consensus;
        if is_consensus {
            self.wait(Trial::has_reply_in_flight)?;
        }
        self.trial.ask_to_read(2)?;
        let clients = [1, 2].map(NodeId::client);
        if is_consensus {
            self.trial.act(LabeledAction::Resume(clients[0]))?;
            return self.wait(has_answer);
        }
        // Each retry can add to a log, so the clients take longer and longer breaks.
        let (start, round_ms) = (self.start(), TRY_MS * self.trial.servers().count() as u64);
        loop {
            self.trial.run_for(round_ms, has_answer)?;
            if has_answer(self.trial) || is_over(self.trial, start) {
                return Ok(());
            }
            clients.into_iter().try_for_each(|client| self.trial.act(LabeledAction::Pause(client)))?;
            let break_ms = self.trial.now_ms() - start.0;
            self.trial.run_for(break_ms, |trial| trial.has_reply_in_flight() || is_over(trial, start))?;
            clients.into_iter().try_for_each(|client| self.trial.act(LabeledAction::Resume(client)))?;
        }
    }

    /// A minority has a new leader. The others hold elections until they reach its term, which shows the harm.
    fn elect_rival(&mut self) -> Outcome {
        let (server, term) = (self.trial.responder, self.term());
        (1..=2).try_for_each(|client| self.trial.act(LabeledAction::Pause(NodeId::client(client))))?;
        let (mut reached, mut misses) = (0, 0);
        while misses < MISSES_MAX && self.trial.events() < PARTITION_EVENTS[0] {
            self.trial.ask_to_read(3)?;
            self.wait(|trial| trial.is_idle(3))?;
            let follower = self.others().find(|other| *other != self.trial.responder);
            let Some(follower) = follower.filter(|_| self.term() < term) else { break };
            (reached, misses) = (self.term(), if self.term() > reached { 0 } else { misses + 1 });
            self.trial.fire_timer(follower)?;
            self.trial.sleep(ELECTION_MS)?;
        }
        Err(text!("node-elected-by-minority", server, term))
    }

    /// The term in the last answer, or 0.
    fn term(&self) -> u64 {
        if let Some(Answer::Leader(_, Some(term))) = self.trial.answer { term } else { 0 }
    }

    /// The time and the event at which a wait begins.
    fn start(&self) -> (u64, u32) {
        (self.trial.now_ms(), self.trial.events())
    }

    /// Waits for as long as a partition lasts, or until `stop` is true.
    fn wait(&mut self, stop: impl Fn(&Trial) -> bool) -> Outcome {
        let start = self.start();
        self.trial.run_for(duration_ms(self.trial), |trial| stop(trial) || is_over(trial, start))
    }

    /// The links between the two sides.
    fn links(&self) -> Vec<(NodeId, NodeId)> {
        let near = self.side.iter().copied().chain([1, 2].map(NodeId::client));
        let links = near.flat_map(|a| self.others().chain([NodeId::client(3)]).map(move |b| (a, b)));
        links.filter(|(a, b)| !a.is_client() || !b.is_client()).collect()
    }

    fn others(&self) -> impl Iterator<Item = NodeId> {
        self.trial.servers().filter(|server| !self.side.contains(server))
    }

    fn cut_off(&mut self, side: &[NodeId]) -> Outcome {
        (self.side, self.since_ms) = (side.to_vec(), self.trial.now_ms());
        self.side.sort_unstable();
        self.links()
            .into_iter()
            .try_for_each(|(a, b)| self.trial.act(LabeledAction::Cut(LinkEnds { a, b, both: true })))
    }

    fn crash_others(&mut self) -> Outcome {
        Vec::from_iter(self.others()).into_iter().try_for_each(|server| self.trial.crash(server))
    }
}

/// Whether a client on the side that's cut off has its answer.
fn has_answer(trial: &Trial) -> bool {
    trial.is_idle(1) || trial.is_idle(2)
}

fn duration_ms(trial: &Trial) -> u64 {
    PARTITION_MS[usize::from(trial.servers().count() == 3)]
}

/// Whether a wait that began at this time and event has been long enough.
fn is_over(trial: &Trial, (start_ms, start_event): (u64, u32)) -> bool {
    let ms = trial.now_ms() - start_ms;
    ms >= duration_ms(trial) || trial.events() - start_event > PARTITION_EVENTS[usize::from(ms >= PARTITION_MS[0])]
}

fn names(servers: &[NodeId]) -> Arg {
    servers.iter().map(ToString::to_string).collect()
}
