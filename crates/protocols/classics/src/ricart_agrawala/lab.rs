//! The cluster sizes, settings, buggy variants and searches that the lab offers.

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Budget, Choice, Endurance, Fault, LabProtocol, LastingFault, Limit, Members, Mutant, SearchPlan, Setting,
};

use super::{Bugs, Config, Predicate, RicartAgrawala, State};

const HOLD: Setting = Setting { id: "hold", min: 1, max: 1_000, default: 50 };
const TIMEOUT: Setting = Setting { id: "timeout", min: 20, max: 5_000, default: 500 };

/// Two of three nodes want the lock. This fault can happen once, and messages arrive in any order.
const fn with_one(fault: Fault) -> SearchPlan {
    SearchPlan { budget: Budget::NONE.with(fault, 1), ..NO_FAULTS }
}

const NO_FAULTS: SearchPlan =
    SearchPlan { servers: 0, clients: 3, requests: &["c2 lock", "c1 lock"], ..SearchPlan::NEW };

impl LabProtocol for RicartAgrawala {
    const ID: &'static str = "ricart-agrawala";
    // All nodes take requests, so all of them are clients.
    const SERVERS: RangeInclusive<u8> = 0..=0;
    const CLIENTS: RangeInclusive<u8> = 2..=7;
    const DEFAULT_SIZE: Members = Members { servers: 0, clients: 3 };
    const SETTINGS: &'static [Setting] = &[HOLD, TIMEOUT];
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = &[
        Mutant::new("only-holder-defers", "exclusion", NO_FAULTS, |config| config.bugs.only_holder_defers = true),
        Mutant::new("always-defers", "no-deadlock", NO_FAULTS, |config| config.bugs.always_defers = true),
        Mutant::new("no-tie-break", "exclusion", NO_FAULTS, |config| config.bugs.no_tie_break = true),
        Mutant::new("counts-alone", "exclusion", NO_FAULTS, |config| config.bugs.counts_alone = true),
        Mutant::new("forgets-number", "exclusion", with_one(Fault::Crash), |config| config.bugs.forgets_number = true),
        Mutant::new("skips-silent", "exclusion", with_one(Fault::Fire), |config| config.bugs.skips_silent = true),
        Mutant::new("majority", "exclusion", NO_FAULTS, |config| config.bugs.majority = true),
    ];
    const ENDURANCE: Option<Endurance<Self>> = Some(Endurance {
        requests: &["lock"],
        limits: &[
            Limit {
                id: "ricart-agrawala-limit-all",
                covers: |_, fault| fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }),
            },
            Limit { id: "ricart-agrawala-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) },
        ],
        ..Endurance::NEW
    });
    /// Two of three nodes want the lock. A node crashes, and two timers expire, so requests can arrive twice.
    const SEARCH: SearchPlan =
        SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Crash, 1), ..NO_FAULTS };
    /// A node loses its disk, and takes a number that's too low.
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(with_one(Fault::Wipe));

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: Members { servers: 0, clients: choice.clients },
            hold_ms: HOLD.of(&choice.options)?,
            timeout_ms: TIMEOUT.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    fn answers(state: &State) -> Option<u32> {
        Some(state.finished)
    }
}
