//! Buggy variants. Each one drops a single rule.

use quorum_kernel::Mutant;

use super::searches;
use crate::primary_backup::{Config, Replication};

pub const ALL: &[Mutant<Config>] = &[
    Mutant::new("reads-locally", "linearizable", searches::READS_LOCALLY, |config| config.bugs.reads_locally = true),
    Mutant::new("accepts-old-views", "update-propagation", searches::ACCEPTS_OLD_VIEWS, |config| {
        config.bugs.accepts_old_views = true;
    }),
    Mutant::new("waits-for-one-backup", "no-lost-writes", searches::WAITS_FOR_ONE_BACKUP, |config| {
        config.bugs.waits_for_one_backup = true;
    }),
    Mutant::new("promotes-any-server", "no-lost-writes", searches::PROMOTES_ANY_SERVER, |config| {
        config.bugs.promotes_any_server = true;
    }),
    Mutant::new("answers-retries-early", "no-lost-writes", searches::ANSWERS_RETRIES_EARLY, |config| {
        config.replication = Replication::Chain;
        config.bugs.answers_retries_early = true;
    }),
    Mutant::new("skips-resending", "servers-catch-up", searches::SKIPS_RESENDING, |config| {
        (config.replication, config.bugs.skips_resending) = (Replication::Chain, true);
    }),
    Mutant::new("gives-up-waiting", "no-lost-writes", searches::GIVES_UP_WAITING, |config| {
        config.bugs.gives_up_waiting = true;
    }),
];
