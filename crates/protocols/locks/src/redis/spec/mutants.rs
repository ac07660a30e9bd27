//! Buggy variants. Each one drops a single rule.

use quorum_common::faults::stalling;
use quorum_kernel::Mutant;

use super::searches;
use crate::redis::Config;

const DELETES_ANYONES: Mutant<Config> =
    Mutant::new("deletes-anyones", "owner-releases", searches::DELETES_ANYONES, |config| {
        config.bugs.deletes_anyones = true;
    });
const CHECK_THEN_SET: Mutant<Config> =
    Mutant::new("check-then-set", "one-holder", searches::CHECK_THEN_SET, |config| config.bugs.check_then_set = true);
const NO_EXPIRY: Mutant<Config> =
    Mutant::new("no-expiry", "lock-frees", searches::NO_EXPIRY, |config| config.bugs.no_expiry = true);
const IGNORES_ELAPSED: Mutant<Config> =
    Mutant::new("ignores-elapsed", "one-holder", searches::IGNORES_ELAPSED, |config| {
        config.bugs.ignores_elapsed = true;
    });
const DELETES_BY_NAME: Mutant<Config> =
    Mutant::new("deletes-by-name", "owner-releases", searches::DELETES_ANYONES, |config| {
        config.bugs.deletes_by_name = true
    });
const TRUSTS_OLD_ANSWERS: Mutant<Config> =
    Mutant::new("trusts-old-answers", "one-holder", searches::IGNORES_ELAPSED, |config| {
        config.bugs.trusts_old_answers = true;
    });
const WAITS_FOREVER: Mutant<Config> = stalling("waits-forever", searches::TWO_CLIENTS, |config| {
    config.bugs.waits_forever = true;
});

/// The variants of the lock on one Redis server.
pub const SINGLE: &[Mutant<Config>] = &[
    DELETES_ANYONES,
    CHECK_THEN_SET,
    NO_EXPIRY,
    Mutant::new("fence-stands-still", "exclusion", searches::FENCE_STANDS_STILL, |config| {
        config.bugs.fence_stands_still = true;
    }),
    IGNORES_ELAPSED,
    Mutant::new("reads-back", "one-holder", searches::CHECK_THEN_SET, |config| {
        (config.bugs.check_then_set, config.bugs.reads_back) = (true, true);
    }),
    Mutant::new("clients-count", "exclusion", searches::FENCE_STANDS_STILL, |config| config.bugs.clients_count = true),
    Mutant::new("expires-separately", "lock-frees", searches::NO_EXPIRY, |config| {
        config.bugs.expires_separately = true
    }),
    Mutant::new("checks-then-deletes", "owner-releases", searches::DELETES_ANYONES, |config| {
        config.bugs.checks_then_deletes = true;
    }),
    Mutant::new("renews-after-release", "lock-frees", searches::LOST_RELEASE, |config| {
        (config.renews, config.bugs.renews_after_release) = (true, true);
    }),
    Mutant::new("renews-unconfirmed", "one-holder", searches::RENEWS_UNCONFIRMED, |config| {
        // It makes the promises of a correct renewal, so that sweeps check them.
        (config.renews, config.confirms_renewals, config.bugs.renews_unconfirmed) = (true, true, true);
    }),
    DELETES_BY_NAME,
    TRUSTS_OLD_ANSWERS,
    Mutant::new("fences-only-writes", "exclusion", searches::TWO_READERS, |config| {
        config.bugs.fences_only_writes = true
    }),
    Mutant::new("forgets-fence", "exclusion", searches::TWO_READERS, |config| config.bugs.forgets_fence = true),
    Mutant::new("answers-before-saving", "one-holder", searches::LOST_KEY, |config| {
        config.bugs.answers_before_saving = true;
    }),
    WAITS_FOREVER,
];

/// The variants of Redlock.
pub const MAJORITY: &[Mutant<Config>] = &[
    DELETES_ANYONES,
    CHECK_THEN_SET,
    NO_EXPIRY,
    IGNORES_ELAPSED,
    Mutant::new("restarts-at-once", "one-holder", searches::RESTARTS_AT_ONCE, |config| {
        config.bugs.restarts_at_once = true;
    }),
    Mutant::new("counts-half", "one-holder", searches::COUNTS_HALF, |config| config.bugs.counts_half = true),
    Mutant::new("first-yes-extends", "one-holder", searches::FIRST_YES_EXTENDS, |config| {
        (config.renews, config.confirms_renewals) = (true, true);
        config.majority.trust_first_yes();
    }),
    Mutant::new("highest-count", "exclusion", searches::HIGHEST_COUNT, |config| {
        (config.fencing, config.votes, config.bugs.highest_count) = (true, true, true);
    }),
    DELETES_BY_NAME,
    TRUSTS_OLD_ANSWERS,
    Mutant::new("fences-only-writes", "exclusion", searches::TWO_VOTED_READERS, |config| {
        (config.fencing, config.votes) = (true, true);
        config.bugs.fences_only_writes = true;
    }),
    Mutant::new("forgets-fence", "exclusion", searches::TWO_VOTED_READERS, |config| {
        (config.fencing, config.votes, config.bugs.forgets_fence) = (true, true, true);
    }),
    Mutant::new("forgets-votes", "exclusion", searches::LOST_VOTE, |config| {
        (config.fencing, config.votes, config.bugs.answers_before_saving) = (true, true, true);
    }),
    Mutant::new("confirms-any-renewal", "one-holder", searches::RENEWAL_WITHOUT_KEY, |config| {
        (config.renews, config.confirms_renewals, config.bugs.confirms_any_renewal) = (true, true, true);
    }),
    Mutant::new("counts-duplicates", "one-holder", searches::DUPLICATE_YES, |config| {
        config.bugs.counts_duplicates = true;
    }),
    WAITS_FOREVER,
];
