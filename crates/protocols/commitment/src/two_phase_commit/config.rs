//! The configuration of a cluster.

use quorum_kernel::{After, BadChoice, Choice, Members, Setting};

use super::{
    Decision,
    cases::{CONFLICT, Cases, PRESUME, TERMINATE},
    locks::Conflict,
    presumption::Presumption,
};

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
    /// What happens to a request that's older than the lock's holder.
    pub older: Conflict,
    /// The same for a younger one.
    pub younger: Conflict,
    /// How many times the coordinator tries a transfer again after a no.
    pub retries: u32,
    pub(super) presumption: Presumption,
    /// Whether the board counts messages and forced writes. It does if a level names its presumption.
    pub shows_costs: bool,
    /// Whether a pre-commit comes before the commit. That needs presumed abort and cooperative termination.
    pub three_phases: bool,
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
    /// An audit reads an account that a transfer has locked.
    pub reads_past_locks: bool,
    /// With `reads_past_locks`: the balance includes undecided transfers, which can still abort.
    pub reads_promises: bool,
    /// With `releases_read_locks`: an audit asks for all balances at once. They're still read at different times.
    pub reads_at_once: bool,
    /// A participant says that it has held a read lock although a crash has lost it.
    pub trusts_read_locks: bool,
    /// With three phases: a participant whose timer expires decides without asking or telling the other one.
    pub decides_by_own_phase: bool,
    /// After a restart, the coordinator continues with the last ID in its log, which lacks the undecided transactions.
    pub reuses_ids: bool,
    /// The coordinator waits for votes forever.
    pub never_times_out: bool,
    /// The coordinator answers an inquiry by its log alone, although it's still collecting votes.
    pub answers_before_deciding: bool,
    /// After a restart, the coordinator ignores its commit records.
    pub forgets_commits: bool,
    /// After a restart, a participant in doubt neither locks its account again nor asks.
    pub forgets_locks: bool,
    /// A participant that has committed obeys a late Abort.
    pub obeys_late_abort: bool,
    /// A participant that hasn't voted acknowledges an abort without logging it.
    pub forgets_early_abort: bool,
    /// A participant that hasn't voted tells the other one to abort without forcing its own record.
    pub helps_without_saving: bool,
    /// With three phases: the coordinator aborts if its pre-commit isn't confirmed in time.
    pub aborts_after_pre_commit: bool,
    /// With three phases: a participant accepts the pre-commit after it has told the other one that it has none.
    pub ignores_pre_abort: bool,
    /// With three phases: a participant doesn't force an abort that it decides without the coordinator.
    pub forgets_own_abort: bool,
    /// The coordinator gives a retry a new age, so requests that came later count as older.
    pub retries_with_new_age: bool,
    /// In version 1: the coordinator remembers each client's last commit and last abort, instead of its newest request.
    pub remembers_last_outcomes: bool,
}

/// The settings that people can change, besides the size.
pub const SETTINGS: &[Setting] = &[COOPERATIVE, FORCES_NO, WAIT_DIE, PRESUMPTION, THREE_PHASES, RETRIES];
const COOPERATIVE: Setting = Setting::switch("cooperative", true);
const FORCES_NO: Setting = Setting::switch("forces-no", false);
const WAIT_DIE: Setting = Setting::switch("wait-die", false);
const PRESUMPTION: Setting = Setting { id: "presumption", default: 0, min: 0, max: 2 };
const THREE_PHASES: Setting = Setting::switch("three-phases", false);
const RETRIES: Setting = Setting { id: "retries", default: 0, min: 0, max: 3 };

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        let options = &choice.options;
        let is_on = |setting: Setting| setting.of(options).map(|value| value == 1);
        let [older, younger] = CONFLICT.read(options, &[Conflict::Wait, Conflict::Refuse, Conflict::Take]);
        let named = [Presumption::ABORT, Presumption::COMMIT, Presumption::NOTHING][PRESUMPTION.of(options)? as usize];
        let [start, commits, aborts, _] = PRESUME.read(options, &[false, true]);
        let [_, _, _, unknown] = PRESUME.read(options, &[Decision::Abort, Decision::Commit]);
        Ok(Self {
            members: choice.members(),
            votes: 200..=200,
            resend: 150..=200,
            inquire: 150..=250,
            retry: 50..=100,
            cooperative: is_on(COOPERATIVE)?,
            forces_no: is_on(FORCES_NO)?,
            older: older.unwrap_or(if is_on(WAIT_DIE)? { Conflict::Wait } else { Conflict::Refuse }),
            younger: younger.unwrap_or(Conflict::Refuse),
            retries: RETRIES.of(options)?,
            presumption: Presumption {
                logs_start: start.unwrap_or(named.logs_start),
                acks_commits: commits.unwrap_or(named.acks_commits),
                acks_aborts: aborts.unwrap_or(named.acks_aborts),
                presumed: unknown.unwrap_or(named.presumed),
            },
            shows_costs: options.contains_key(PRESUMPTION.id),
            three_phases: is_on(THREE_PHASES)? || TERMINATE.cases.iter().any(|case| options.contains_key(*case)),
            cases: Cases::of(options),
            bugs: Bugs::default(),
        })
    }

    /// Whether transfers are retried, and their age decides which one waits for a lock.
    pub(super) fn retries_under_wait_die(&self) -> bool {
        self.retries > 0 && self.older == Conflict::Wait
    }

    pub(super) fn presumption(&self) -> Presumption {
        if self.three_phases { Presumption::ABORT } else { self.presumption }
    }
}
