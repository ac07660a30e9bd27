//! Adds the lease's properties and a minimal display, so that the checker and the driver can run it.

use quorum_kernel::{
    BadChoice, Choice, FaultModel, Inspect, LabProtocol, Members, Mode, NodeId, Property, SearchPlan, Shared, Spec,
    Text, TraceEvent, World,
    inspect::{Face, Icon, Tone},
};

use super::protocol::{Config, Lease, Lent, Note, SERVER};

/// Whether the resource was used, and whether a client used it without holding the lease.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
pub struct Use {
    used: bool,
    misused: bool,
}

fn fold(seen: &mut Shared<Use>, world: &World<Lease>, happened: &[TraceEvent<Lease>]) {
    for event in happened {
        if let TraceEvent::Noted { node, note: Note::Used } = event {
            seen.used = true;
            seen.misused |= world.node(SERVER).state != Some(&Lent(Some(*node)));
        }
    }
}

const fn property(id: &'static str, mode: Mode, holds: fn(&Use, &World<Lease>) -> bool) -> Property<Lease> {
    Property {
        id,
        mode,
        fault_model: |_| Some(FaultModel::ALL_BUT_WIPE),
        fold,
        holds,
        broken: |_| None,
        detail: |_, _| Text::new("lease"),
    }
}

static PROPERTIES: &[Property<Lease>] = &[
    property("used-while-lent", Mode::Always, |seen, _| !seen.misused),
    property("used", Mode::Eventually, |seen, _| seen.used),
    property("returned", Mode::Eventually, |_, world| world.node(SERVER).state == Some(&Lent(None))),
];

impl Spec for Lease {
    type Ghost = Use;

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

impl LabProtocol for Lease {
    const ID: &'static str = "lease";
    const ENGLISH: &'static str = "";
    const SEARCH: SearchPlan = SearchPlan::NEW;

    const DEFAULT_SIZE: Members = Members { servers: 1, clients: 1 };

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config { lease: 7, hold: 2, clients: choice.clients })
    }
}

impl Inspect for Lease {
    const TEXTS: &'static str = "lease";

    fn face(_: &Config, _: NodeId, _: &Lent, (): &()) -> Face {
        Face { icon: Icon::Client, tone: Tone::Calm, caption: Text::new("lease"), badge: None }
    }

    fn keeps((): &()) -> Text {
        Text::new("lease")
    }

    fn describe_note(_: &Note) -> Text {
        Text::new("lease")
    }

    fn sample_requests() -> &'static [&'static str] {
        &["ask", "use"]
    }
}
