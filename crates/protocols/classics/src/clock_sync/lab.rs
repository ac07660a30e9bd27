//! The cluster sizes, settings, buggy variants and searches that the lab offers.

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Budget, Choice, Endurance, Fault, LabProtocol, LastingFault, Limit, Members, Method, Mutant, SearchPlan,
    Setting,
};

use super::{Bugs, ClockSync, Config, Predicate, State};

const METHOD: Setting = Setting { id: "method", min: 0, max: 1, default: 1 };
const BEHIND: Setting = Setting { id: "behind", min: 0, max: 500, default: 60 };
const SERVER_ERROR: Setting = Setting { id: "server-error", min: 0, max: 500, default: 0 };
const WORK: Setting = Setting { id: "work", min: 0, max: 500, default: 0 };
const TIMEOUT: Setting = Setting { id: "timeout", min: 10, max: 2_000, default: 200 };

/// Clocks stand still in other searches, so a mistake in the arithmetic needs timed runs.
const TIMED: SearchPlan =
    SearchPlan { servers: 1, clients: 1, method: Method::Sweep { seeds: 100 }, ..SearchPlan::NEW };

impl LabProtocol for ClockSync {
    const ID: &'static str = "clock-sync";
    const SERVERS: RangeInclusive<u8> = 1..=1;
    const CLIENTS: RangeInclusive<u8> = 1..=4;
    const SETTINGS: &'static [Setting] = &[METHOD, BEHIND, SERVER_ERROR, WORK, TIMEOUT];
    const NAMED: &'static [(&'static str, &'static [&'static str])] =
        &[(METHOD.id, &["clock-sync-method-cristian", "clock-sync-method-ntp"])];
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[&[("work", 30)], &[("method", 0), ("work", 30)]];
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = &[
        Mutant::new("ignores-delay", "honest-bound", TIMED, |config| config.bugs.ignores_delay = true),
        Mutant::new("any-reply", "current-reply", Self::SEARCH, |config| config.bugs.any_reply = true),
        Mutant::new("accepts-late", "current-reply", Self::SEARCH, |config| config.bugs.accepts_late = true),
        Mutant::new("accepts-duplicates", "current-reply", Self::SEARCH, |config| {
            config.bugs.accepts_duplicates = true
        }),
    ];
    const ENDURANCE: Option<Endurance<Self>> = Some(Endurance {
        requests: &["sync"],
        limits: &[Limit {
            id: "clock-sync-limit-server",
            covers: |_, fault| fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { .. }),
        }],
        // Two messages and the server's work have to fit into the timeout.
        latency_ms: Some(80),
        ..Endurance::NEW
    });
    /// A client sets its clock twice. Two requests time out, a message arrives twice, and a node crashes.
    const SEARCH: SearchPlan = SearchPlan {
        servers: 1,
        requests: &["c1 sync", "c1 sync"],
        budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Duplicate, 1).with(Fault::Crash, 1),
        ..SearchPlan::NEW
    };
    /// The server's clock is wrong, and a client with one server can't notice that.
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> =
        Some(SearchPlan { options: &[("server-error", 50)], property: Some("honest-bound"), ..Self::SEARCH });

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config {
            members: Members { servers: 1, clients: choice.clients },
            has_four_timestamps: METHOD.of(&choice.options)? == 1,
            behind_ms: BEHIND.of(&choice.options)?,
            server_error_ms: SERVER_ERROR.of(&choice.options)?,
            work_ms: WORK.of(&choice.options)?,
            timeout_ms: TIMEOUT.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    fn answers(state: &State) -> Option<u32> {
        Some(state.finished)
    }
}
