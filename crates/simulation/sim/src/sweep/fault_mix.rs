//! Decides from the seed which faults a run has, and how often.

use crate::{
    Micros,
    draw::{Purpose, below, draw},
};

/// A fault, a repair or a request.
#[derive(Clone, Copy)]
pub(super) enum Fault {
    Request,
    Crash,
    CrashDuring,
    CrashBetweenWrites,
    Restart,
    Wipe,
    Isolate,
    Rejoin,
    /// A server goes away, and the servers that were away come back.
    TakeTurns,
    Cut,
    Heal,
    Pause,
    Resume,
    Clock,
    Drop,
    Duplicate,
    Delay,
}

/// How often each kind of fault is injected. Each seed has its own mix, because a mix of all faults finds the fewest
/// bugs: one fault undoes what another has set up.
pub(super) struct FaultMix {
    faults: &'static [(Fault, u64)],
    /// Whether crashes and pauses affect clients instead of servers.
    pub clients: bool,
    /// How long faults are injected.
    pub lasts_us: Micros,
    /// The longest time between two faults, in the fastest runs.
    pub pace_us: Micros,
}

impl FaultMix {
    pub fn of(seed: u64) -> Self {
        use Fault::{
            Clock, Crash, CrashBetweenWrites, CrashDuring, Cut, Delay, Drop, Duplicate, Heal, Isolate, Pause, Rejoin,
            Request, Restart, Resume, TakeTurns, Wipe,
        };
        // There are six mixes, so each of them gets clusters of both sizes, which change every 16 seeds.
        let faults: &[(Fault, u64)] = match (seed / 4) % 6 {
            // A bit of everything.
            0 => &[
                (Request, 25),
                (Crash, 10),
                (CrashDuring, 10),
                (Restart, 17),
                (Wipe, 3),
                (Isolate, 6),
                (Rejoin, 7),
                (Cut, 4),
                (Heal, 3),
                (Pause, 3),
                (Resume, 4),
                (Clock, 3),
                (Drop, 2),
                (Duplicate, 1),
                (Delay, 2),
            ],
            // Servers crash and restart again and again.
            1 => &[(Request, 15), (Crash, 15), (CrashDuring, 30), (Restart, 35), (Clock, 5)],
            // The network: partitions, late messages and old messages.
            2 => &[
                (Request, 25),
                (Isolate, 15),
                (Rejoin, 20),
                (Cut, 8),
                (Heal, 6),
                (Drop, 8),
                (Duplicate, 8),
                (Delay, 20),
                (Pause, 5),
                (Resume, 8),
            ],
            // Unfinished work: a server gets a request and crashes while it handles it.
            3 => &[(Request, 30), (CrashDuring, 30), (Crash, 10), (Restart, 25), (Delay, 5)],
            // Servers take turns being away, for long enough that the others continue without them. Each server comes
            // back to a cluster that has moved on, with data that only this server has.
            5 => &[(Request, 50), (TakeTurns, 25), (CrashBetweenWrites, 12), (Delay, 6)],
            // Clients that pause, are late or don't come back, and clocks that nobody can rely on.
            _ => &[
                (Request, 30),
                (Pause, 12),
                (Resume, 15),
                (Clock, 6),
                (Crash, 5),
                (CrashDuring, 5),
                (Restart, 12),
                (Delay, 12),
                (Drop, 3),
            ],
        };
        // Each turn needs time for an election, and for clients to find the new leader.
        let (lasts_us, pace_us) = if (seed / 4) % 6 == 5 { (12_000_000, 40_000) } else { (4_000_000, 20_000) };
        Self { faults, clients: (seed / 4) % 6 == 4, lasts_us, pace_us }
    }

    pub fn pick(&self, roll: u64) -> Fault {
        let total: u64 = self.faults.iter().map(|(_, weight)| weight).sum();
        let mut at = roll % total;
        for (fault, weight) in self.faults {
            if at < *weight {
                return *fault;
            }
            at -= weight;
        }
        Fault::Request
    }
}

/// The random numbers for one fault.
#[derive(Clone, Copy)]
pub(super) struct FaultDraws {
    pub seed: u64,
    pub ordinal: u64,
}

impl FaultDraws {
    /// The numbers for a fault that lasts. They don't depend on the faults before it.
    pub fn lasting(seed: u64, ordinal: u64) -> Self {
        Self { seed, ordinal: 1 << 40 | ordinal }
    }

    pub fn roll(self, which: u64, bound: u64) -> u64 {
        below(draw(self.seed, Purpose::Fault, which, self.ordinal), bound)
    }

    /// Flips a coin whose bias depends on the seed: it's always true in some runs, never in others, and sometimes in
    /// the rest.
    pub fn biased_coin(self, which: u64) -> bool {
        self.roll(which, 4) < Self { ordinal: 0, ..self }.roll(which, 5)
    }

    /// Picks one of the items, or `None` if there are none.
    pub fn one_of<T>(self, which: u64, things: &[T]) -> Option<&T> {
        things.get(usize::try_from(self.roll(which, things.len() as u64)).ok()?)
    }
}
