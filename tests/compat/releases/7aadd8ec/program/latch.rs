//! A family from outside the project. A client asks a server to close a latch, and the server does that at most once.

use quorum_common::{client, property::of_state};
use quorum_kernel::{
    BadChoice, Budget, Choice, Effects, Fault, Input, Inspect, Kinds, LabProtocol, LabelText, Members, Mode, Mutant,
    NodeId, Property, Protocol, SearchPlan, Spec, Text, World, inspect::Face, text,
};
use serde::Serialize;

quorum_common::family!("latches": Latch);

const SERVER: NodeId = NodeId::server(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Latch {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    checks_first: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Call = 0,
    #[look(PillReply, Client)]
    Reply = 1,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub struct Close;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub struct Retry;

impl Protocol for Latch {
    type Config = Config;
    /// How many of a client's requests have no reply yet.
    type State = u32;
    /// How often the server has closed the latch.
    type Disk = u32;
    type Write = u32;
    type Message = Message;
    type Timer = Retry;
    type Request = Close;
    type Reply = ();
    type Note = Text;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut u32, write: &u32) {
        *disk += write;
    }

    fn boot(_: &Config, _: NodeId, _: &mut Effects<'_, Self>) -> u32 {
        0
    }

    fn step(config: &Config, _: NodeId, waiting: &mut u32, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Message { from, message: Message::Call } => {
                if *fx.disk() == 0 || !config.checks_first {
                    fx.force(1);
                    fx.note(text!("latch-closes"));
                }
                fx.send(from, Message::Reply);
            }
            Input::Message { message: Message::Reply, .. } => {
                (0..std::mem::take(waiting)).for_each(|_| fx.reply(()));
                fx.cancel_timer(Retry);
            }
            input => {
                *waiting += u32::from(matches!(input, Input::Request(Close)));
                fx.send(SERVER, Message::Call);
                fx.set_timer(Retry, 100..=120);
            }
        }
    }
}

fn is_closed_once(_: &(), world: &World<Latch>) -> bool {
    *world.node(SERVER).disk <= 1
}

impl Spec for Latch {
    type Ghost = ();

    fn properties() -> &'static [Property<Self>] {
        const { &[of_state(Mode::Always, "at-most-once", is_closed_once, |_, _| text!("latch-closes"))] }
    }
}

impl Inspect for Latch {
    const TEXTS: &'static str = "latch";

    fn face(_: &Config, _: NodeId, _: &u32, _: &u32) -> Face {
        client::face(None)
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["close"]
    }
}

impl LabProtocol for Latch {
    const ID: &'static str = "latch";
    const SERVERS: core::ops::RangeInclusive<u8> = 1..=1;
    const ENGLISH: &'static str = "latch-closes = The latch closes\n";
    const MUTANTS: &'static [Mutant<Config>] =
        &[Mutant::new("forgets-calls", "at-most-once", Self::SEARCH, |config| config.checks_first = false)];
    const SEARCH: SearchPlan = SearchPlan {
        servers: 1,
        requests: &["c1 close"],
        budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Crash, 1),
        ..SearchPlan::NEW
    };

    type Predicate = ();

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config { members: Members { servers: choice.servers, clients: choice.clients }, checks_first: true })
    }
}
