//! What the register guarantees, its buggy variants, the searches, and the faults that it works through.

use quorum_common::{
    faults::ONE_WIPE,
    linearizable::{self, SingleCopy},
    property::{self, always},
};
use quorum_kernel::{Endurance, LastingFault, Limit, Method, Mutant, Property, SearchPlan, Spec, text};

use super::{Abd, Config, Request};

impl Spec for Abd {
    type Ghost = property::Ghost<SingleCopy<Request>>;

    fn is_excused(ghost: &Self::Ghost) -> bool {
        ghost.is_undecided()
    }

    fn properties() -> &'static [Property<Self>] {
        const {
            &[always(
                "linearizable",
                |ghost, _, happened| linearizable::fold(ghost, happened, |copy: &mut SingleCopy<Request>| copy),
                |ghost, _| ghost.detail(text!("abd-answers-fit")),
            )]
        }
    }
}

const fn plan(start: &'static str, requests: &'static [&'static str]) -> SearchPlan {
    SearchPlan { clients: 2, start, requests, within_steps: false, ..SearchPlan::NEW }
}

/// c1's write has finished its query, and is on its way to the servers.
const WRITING: &str = "
    invoke c1 put x 1; drop c1>n3 Query#1; deliver c1>n1 Query#1; deliver c1>n2 Query#1
    deliver n1>c1 Value#1; deliver n2>c1 Value#1
";

/// Two reads meet an unfinished write.
pub const SEARCH: SearchPlan = plan(WRITING, &["c2 get x", "c2 get x"]);

/// A server loses its disk.
pub const WIPE: SearchPlan = SearchPlan { budget: ONE_WIPE, ..plan(WRITING, &["c1 get x"]) };

pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("no-write-back", "linearizable", SEARCH, |config| config.bugs.no_write_back = true),
    Mutant::new("no-query", "linearizable", plan("invoke c2 put x 2; settle", &["c1 put x 1", "c1 get x"]), |config| {
        config.bugs.no_query = true;
    }),
    Mutant::new(
        "overwrites",
        "linearizable",
        SearchPlan { method: Method::Sweep { seeds: 2_000 }, ..plan("", &[]) },
        |config| config.bugs.overwrites = true,
    ),
    Mutant::new("returns-early", "linearizable", SEARCH, |config| config.bugs.returns_early = true),
];

pub const ENDURANCE: Endurance<Abd> = Endurance {
    requests: &["put x 1", "get x"],
    limits: &[Limit { id: "abd-limit-disk", covers: |_, fault| matches!(fault, LastingFault::NewDisk(_)) }],

    ..Endurance::NEW
};
