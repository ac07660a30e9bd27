//! The configuration of a cluster.

use quorum_kernel::{After, BadChoice, Choice, Members, Setting};

use super::cases::Cases;

/// A cluster's size, timing and rules. Times are in ticks of one millisecond.
#[derive(Clone, Debug)]
pub struct Config {
    /// The servers and clients. n1 is the coordinator, and all other servers are participants.
    pub members: Members,
    /// How long the coordinator waits for votes. A transaction that starts while the timer is running gets another
    /// round.
    pub votes: After,
    /// How long the coordinator waits before it announces an unacknowledged commit again.
    pub resend: After,
    /// How long a participant in doubt waits before each inquiry.
    pub inquire: After,
    /// How long a client that lost its connection waits before it repeats its request.
    pub retry: After,
    /// Whether a participant in doubt also asks the other participant, not just the coordinator (BHG §7.4).
    pub cooperative: bool,
    /// Whether a participant forces its abort record before it votes no. R* doesn't, so it needs a network that never
    /// duplicates messages.
    pub forces_no: bool,
    /// The cases that a learner or a variant has decided.
    pub cases: Cases,
    /// What's wrong with a buggy variant.
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In the correct protocol, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// The coordinator announces the commit before it forces its record. If it crashes in between, it doesn't remember
    /// what it has announced.
    pub commit_before_record: bool,
    /// A participant votes yes without forcing its record. After a crash, it has forgotten its vote.
    pub forgets_yes: bool,
    /// The coordinator forgets a commit as soon as it has announced it. A participant that asks later is told that the
    /// transaction was aborted.
    pub forgets_early: bool,
    /// A yes doesn't lock the account, so two transfers can be promised the same money.
    pub no_locks: bool,
    /// An audit releases each read lock as soon as it has read the balance: a transfer can slip in between two reads.
    pub releases_read_locks: bool,
    /// When an older request of a client ends, the coordinator forgets how the newest one ended, and carries it out
    /// again if the client repeats it.
    pub forgets_answer: bool,
    /// Instead of locking the account, a participant adds all undecided transfers to its balance. That includes incoming
    /// money, which might never arrive.
    pub counts_promises: bool,
    /// A participant carries out its half as soon as it has voted yes.
    pub commits_own_half: bool,
    /// The coordinator commits at the first yes.
    pub one_yes_commits: bool,
    /// The coordinator commits if no participant has said no in time.
    pub silence_is_yes: bool,
    /// With `no_locks`: a participant checks the balance again when it's told to commit, and aborts if it's too low.
    pub rechecks_at_commit: bool,
    /// A participant in doubt only waits. If the coordinator has no record of the transaction, it waits forever.
    pub never_asks: bool,
    /// A participant commits once it knows that the other one has voted yes too. The coordinator can have timed out.
    pub commits_if_both_voted: bool,
    /// A participant acknowledges a commit without forcing its record. After a crash, it's in doubt again, but the
    /// coordinator has forgotten the transaction.
    pub acks_before_saving: bool,
}

/// The settings that people can change, besides the size.
pub const SETTINGS: &[Setting] = &[COOPERATIVE, FORCES_NO];
const COOPERATIVE: Setting = Setting::switch("cooperative", true);
const FORCES_NO: Setting = Setting::switch("forces-no", false);

impl Config {
    /// A correct cluster with default settings.
    pub fn new(servers: u8, clients: u8) -> Self {
        Self {
            members: Members { servers, clients },
            votes: 200..=200,
            resend: 150..=200,
            inquire: 150..=250,
            retry: 50..=100,
            cooperative: true,
            forces_no: false,
            cases: Cases::default(),
            bugs: Bugs::default(),
        }
    }

    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        let is_on = |setting: Setting| setting.of(&choice.options).map(|value| value == 1);
        let (cooperative, forces_no) = (is_on(COOPERATIVE)?, is_on(FORCES_NO)?);
        Ok(Self {
            cooperative,
            forces_no,
            cases: Cases::of(&choice.options),
            ..Self::new(choice.servers, choice.clients)
        })
    }
}
