//! A predictable protocol for testing the driver. Every 20 ms, each node sends the next number to every other node with
//! the same role, regardless of what it receives. Servers use unordered channels, and clients use FIFO channels.
//!
//! On request, a client writes its latest number to disk: `keep` forces the write, and `jot` doesn't.

use quorum_kernel::{
    BadChoice, Channel, Choice, Effects, Input, Inspect, LabProtocol, Members, NodeId, Property, Protocol, SearchPlan,
    Setting, Spec, Text,
    inspect::{Face, Icon, Tone},
};

/// How often a node sends, in ticks of its clock.
pub const INTERVAL: u32 = 20;

const SPARES: Setting = Setting { id: "spares", default: 0, min: 0, max: 2 };

/// What a node has received since it booted: a number from a peer, or `None` for a lost connection.
pub type Received = Vec<(NodeId, Option<u32>)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Beat {}

impl Protocol for Beat {
    type Config = Members;
    /// The last number sent, and everything received.
    type State = (u32, Received);
    type Disk = Vec<u32>;
    type Write = u32;
    type Message = u32;
    type Timer = String;
    type Request = String;
    type Reply = ();
    type Note = ();

    const KINDS: &'static [&'static str] = &["Beat"];

    fn members(members: &Members) -> Members {
        *members
    }

    fn channel(_: &Members, from: NodeId, to: NodeId) -> Channel {
        if from.is_client() && to.is_client() { Channel::Fifo } else { Channel::Unordered }
    }

    fn write(disk: &mut Vec<u32>, counter: &u32) {
        disk.push(*counter);
    }

    fn boot(_: &Members, _: NodeId, fx: &mut Effects<'_, Self>) -> (u32, Received) {
        fx.set_timer("beat".to_owned(), INTERVAL..=INTERVAL);
        (0, Vec::new())
    }

    fn step(
        members: &Members,
        id: NodeId,
        (counter, received): &mut (u32, Received),
        input: Input<Self>,
        fx: &mut Effects<'_, Self>,
    ) {
        match input {
            Input::Timer(beat) => {
                *counter += 1;
                for peer in members.iter().filter(|peer| *peer != id && peer.is_client() == id.is_client()) {
                    fx.send(peer, *counter);
                }
                fx.set_timer(beat, INTERVAL..=INTERVAL);
            }
            Input::Message { from, message } => received.push((from, Some(message))),
            Input::Disconnected(peer) => received.push((peer, None)),
            Input::Request(how) if how == "keep" => fx.force(*counter),
            Input::Request(how) if how == "jot" => fx.write(*counter),
            Input::Request(_) => {}
        }
    }
}

impl Spec for Beat {
    type Ghost = ();

    fn properties() -> &'static [Property<Self>] {
        &[]
    }
}

impl LabProtocol for Beat {
    const ID: &'static str = "beat";
    const ENGLISH: &'static str = "";
    const SEARCH: SearchPlan = SearchPlan::NEW;

    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 2 };

    /// Servers that the scenario doesn't count.
    const SETTINGS: &'static [Setting] = &[SPARES];

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Members, BadChoice> {
        Ok(Members { servers: choice.servers + SPARES.of(&choice.options)? as u8, clients: choice.clients })
    }
}

impl Inspect for Beat {
    const TEXTS: &'static str = "beat";

    fn face(_: &Members, _: NodeId, _: &(u32, Received), _: &Vec<u32>) -> Face {
        Face { icon: Icon::Client, tone: Tone::Calm, caption: Text::new("beat"), badge: None }
    }

    fn keeps(_: &Vec<u32>) -> Text {
        Text::new("beat")
    }

    fn describe_note((): &()) -> Text {
        Text::new("beat")
    }

    fn sample_requests() -> &'static [&'static str] {
        &["nothing"]
    }
}
