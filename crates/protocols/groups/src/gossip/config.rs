//! The cluster's settings.

use quorum_kernel::{BadChoice, Choice, Members, Setting};

const INDIRECT: Setting = Setting { id: "indirect", default: 3, min: 0, max: 7 };
const SUSPICION: Setting = Setting { id: "suspicion", default: 5, min: 0, max: 20 };
const PERIOD: Setting = Setting { id: "period", default: 400, min: 3, max: 500 };
pub const SETTINGS: &[Setting] = &[INDIRECT, SUSPICION, PERIOD];

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    /// How many other members are asked to ping a member whose ack is late: the paper's k.
    pub indirect: u32,
    /// The suspicion timeout, in periods. With 0, a member that misses a probe is declared dead at once.
    pub suspicion: u32,
    /// The protocol period, in milliseconds.
    pub period: u32,
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In the correct protocol, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A member believes the news that arrives last, without comparing incarnations.
    pub last_news_wins: bool,
    /// A member that hears from a suspect raises the suspect's incarnation itself.
    pub clears_suspects: bool,
    /// The suspicion timer keeps running after the suspicion is refuted.
    pub keeps_timer: bool,
    /// A missing ack counts against the newest known incarnation, even if the ping went to an earlier one.
    pub blames_new_incarnation: bool,
    /// Dead members get no pings. That's fine in the paper, where they never come back.
    pub never_pings_dead: bool,
}

impl Config {
    pub(super) fn of(choice: &Choice) -> Result<Self, BadChoice> {
        Ok(Self {
            members: choice.members(),
            indirect: INDIRECT.of(&choice.options)?,
            suspicion: SUSPICION.of(&choice.options)?,
            period: PERIOD.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    /// How long a member waits for a direct ack. That leaves two round trips for the indirect probes (§3.1).
    pub(super) fn ack_timeout(&self) -> u32 {
        self.period / 3
    }

    /// How many messages carry each piece of news: λ log n, with λ = 3 (§4.1).
    pub(super) fn retransmissions(&self) -> u32 {
        3 * (self.members.servers.ilog2() + 1)
    }
}
