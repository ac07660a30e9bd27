//! A protocol that does nothing but speak: every member tells each of its own role one more number every 20 ms, whatever
//! it hears. So a run is what the driver makes of it, and can be foretold. Servers speak over channels that promise
//! nothing, clients over channels that keep order. A client writes how many numbers it has said when it is asked to: to
//! `keep`, and it waits for the disk, or to `jot`, and it does not.

use quorum_kernel::{
    BadChoice, Channel, Choice, Effects, Input, Inspect, LabProtocol, Members, NodeId, Property, Protocol, SearchPlan,
    Spec, Text,
    inspect::{Face, Icon, Tone},
};

/// How often a member speaks, in ticks of its clock.
pub const EVERY: u32 = 20;

/// What a member has heard since it booted: a number from a peer, or `None` for a lost connection.
pub type Heard = Vec<(NodeId, Option<u32>)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Beat {}

impl Protocol for Beat {
    type Config = Members;
    /// The number said last, and what was heard.
    type State = (u32, Heard);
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

    fn write(disk: &mut Vec<u32>, said: &u32) {
        disk.push(*said);
    }

    fn boot(_: &Members, _: NodeId, fx: &mut Effects<'_, Self>) -> (u32, Heard) {
        fx.set_timer("beat".to_owned(), EVERY..=EVERY);
        (0, Vec::new())
    }

    fn step(
        members: &Members,
        id: NodeId,
        (said, heard): &mut (u32, Heard),
        input: Input<Self>,
        fx: &mut Effects<'_, Self>,
    ) {
        match input {
            Input::Timer(beat) => {
                *said += 1;
                for peer in members.iter().filter(|peer| *peer != id && peer.is_client() == id.is_client()) {
                    fx.send(peer, *said);
                }
                fx.set_timer(beat, EVERY..=EVERY);
            }
            Input::Message { from, message } => heard.push((from, Some(message))),
            Input::Disconnected(peer) => heard.push((peer, None)),
            Input::Request(how) if how == "keep" => fx.force(*said),
            Input::Request(how) if how == "jot" => fx.write(*said),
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
    const VERSION: u32 = 1;
    const WORDS: &'static [(&'static str, &'static str)] = &[];
    const SEARCH: SearchPlan = SearchPlan::NEW;

    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 2 };

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Members, BadChoice> {
        Ok(Members { servers: choice.servers, clients: choice.clients })
    }
}

impl Inspect for Beat {
    const TEXTS: &'static str = "beat";

    fn face(_: &Members, _: NodeId, _: &(u32, Heard), _: &Vec<u32>) -> Face {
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
