//! Sweeps and the determinism table also work for unusual clusters, with no servers or just one.

use core::ops::RangeInclusive;

use quorum_kernel::{
    BadChoice, Choice, Effects, FaultModel, Input, Inspect, LabProtocol, Members, Mode, NodeId, Property, Protocol,
    SearchPlan, Shared, Spec, Text, TraceEvent,
    inspect::{Face, Icon, Tone},
};
use quorum_sim::{History, sweep_seed};

/// Each client answers its requests itself, and passes the number on to the next client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Peers {}

impl Protocol for Peers {
    type Config = Members;
    /// The last number that a node received.
    type State = u8;
    type Disk = ();
    type Write = ();
    type Message = u8;
    type Timer = u8;
    type Request = u8;
    type Reply = u8;
    type Note = u8;

    const KINDS: &'static [&'static str] = &["Number"];

    fn members(members: &Members) -> Members {
        *members
    }

    fn write((): &mut (), (): &()) {}

    fn boot(_: &Members, _: NodeId, _: &mut Effects<'_, Self>) -> u8 {
        0
    }

    fn step(members: &Members, id: NodeId, received: &mut u8, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Request(number) => {
                fx.reply(number);
                fx.send(NodeId::client(id.number() % members.clients + 1), number);
            }
            Input::Message { message, .. } => *received = message,
            Input::Timer(_) | Input::Disconnected(_) => {}
        }
    }
}

static PROPERTIES: &[Property<Peers>] = &[Property {
    id: "heard-what-was-sent",
    mode: Mode::Always,
    fault_model: |_| Some(FaultModel::ALL_BUT_WIPE),
    fold: |_: &mut Shared<()>, _, _: &[TraceEvent<Peers>]| {},
    holds: |(), world| world.nodes().all(|node| node.state.is_none_or(|received| *received < 3)),
    broken: |()| None,
    detail: |(), _| Text::new("peers"),
}];

impl Spec for Peers {
    type Ghost = ();

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

impl LabProtocol for Peers {
    const ID: &'static str = "peers";
    const VERSION: u32 = 1;
    const SERVERS: RangeInclusive<u8> = 0..=9;
    const ENGLISH: &'static str = "";
    const SEARCH: SearchPlan = SearchPlan::NEW;

    const DEFAULT_SIZE: Members = Members { servers: 1, clients: 3 };

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Members, BadChoice> {
        Ok(Members { servers: choice.servers, clients: choice.clients })
    }
}

impl Inspect for Peers {
    const TEXTS: &'static str = "peers";

    fn face(_: &Members, _: NodeId, _: &u8, (): &()) -> Face {
        Face { icon: Icon::Client, tone: Tone::Calm, caption: Text::new("peers"), badge: None }
    }

    fn keeps((): &()) -> Text {
        Text::new("peers")
    }

    fn describe_note(_: &u8) -> Text {
        Text::new("peers")
    }

    fn sample_requests() -> &'static [&'static str] {
        &["1", "2"]
    }
}

#[test]
fn a_cluster_without_servers_is_swept() {
    for servers in [0, 1] {
        let choice = Choice { servers, ..Peers::default_choice() };
        // Every mix of faults comes up within 24 seeds.
        for seed in 0..48 {
            let finding = sweep_seed::<Peers>(&choice, seed);
            assert!(finding.is_none(), "{servers} servers, seed {seed}: {finding:?}");
        }
    }
}

#[test]
fn the_determinism_table_runs_a_cluster_with_one_server() {
    let scenario = quorum_testing::determinism::scenario::<Peers>("peers-stormy", 1);
    assert!(scenario.clocks.keys().eq([&NodeId::server(1)]), "{:?}", scenario.clocks);
    let mut history = History::<Peers>::new(scenario).expect("its clocks belong to members");
    history.advance(4_000_000, quorum_sim::EVENTS_MAX).expect("short enough");
    assert!(history.index() > 0);
}
