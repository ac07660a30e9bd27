//! The resource that a lock protects: a number on a server of its own. With fencing, it rejects a token that's lower than
//! the highest it has seen. Chubby's paper describes this check for its sequencers (§2.4).

use quorum_kernel::{
    BadChoice, Choice, Effects, FaultModel, Kinds, LastingFault, Mode, NodeId, Property, Protocol, Setting, Spec, Text,
    World,
    inspect::{Face, Icon, Tone},
    text,
};
use serde::Serialize;

use super::{Disk, Write};
use crate::{faults::takes_out, property::of_state};

/// Whether the last server is the counter. Without it, `increment` is refused.
pub const PRESENT: Setting = Setting::switch("counter", true);
/// Whether the counter checks tokens.
pub const FENCING: Setting = Setting::switch("fencing", true);
/// How long a client works on the value that it has read.
pub const WORK: Setting = Setting { id: "work", default: 30, min: 1, max: 60_000 };
/// How long a client waits for the counter's answer.
const RESEND: u32 = 100;

/// A number that grows with each grant of the lock, from 1.
pub type Token = u64;

/// Where the counter is, and how it's used.
#[derive(Clone, Debug)]
pub struct Config {
    /// The server after the service's own. It's only a member if the counter is present.
    pub server: NodeId,
    pub is_present: bool,
    pub fencing: bool,
    pub work: u32,
    /// A bug: the counter accepts every token, although fencing is on.
    pub ignores_tokens: bool,
    /// A bug: the counter doesn't remember the tokens of reads.
    pub ignores_reads: bool,
}

impl Config {
    /// Whether a lasting fault keeps a client from the counter, or loses its value.
    pub fn is_stopped_by(&self, fault: LastingFault) -> bool {
        takes_out(self.server, fault)
    }

    /// Reads [`PRESENT`], [`FENCING`] and [`WORK`].
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let (fencing, work) = (FENCING.of(&choice.options)? == 1, WORK.of(&choice.options)?);
        let is_present = PRESENT.of(&choice.options)? == 1;
        let server = NodeId::server(choice.servers + u8::from(!is_present));
        Ok(Self { server, is_present, fencing, work, ignores_tokens: false, ignores_reads: false })
    }

    /// How many servers run the service.
    pub fn others(&self) -> u8 {
        self.server.number() - 1
    }
}

/// A protocol with a counter.
pub trait HasCounter:
    Protocol<Disk = Disk<<Self as HasCounter>::LogDisk>, Write = Write<<Self as HasCounter>::LogWrite>>
{
    type LogDisk;
    type LogWrite;
    /// A client's timer for its work, and for repeating a message to the counter. Pass it to [`Increment::timer`].
    const WORK: Self::Timer;

    fn counter_config(config: &Self::Config) -> &Config;

    fn counter_message(message: Message) -> Self::Message;

    fn counter_note(text: Text) -> Self::Note;
}

/// A message between a client and the counter. It can be lost, repeated or late.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Report)]
    Read { token: Token } = 0,
    #[look(PillReply, Report)]
    Value { token: Token, value: u32 } = 1,
    #[look(PillRequest, Lead)]
    Write { token: Token, value: u32 } = 2,
    #[look(PillReply, Grant)]
    Written { token: Token } = 3,
    /// The counter has seen a higher token.
    #[look(PillReply, Refuse)]
    Fenced { token: Token } = 4,
}

/// The counter's data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Counter {
    pub value: u32,
    /// How many writes it has accepted.
    pub writes: u32,
    pub highest_token: Token,
    /// The token of the last write, so that a repeated write doesn't count twice.
    pub written_with: Token,
}

impl Counter {
    pub(super) fn is_unused(&self) -> bool {
        *self == Self::default()
    }

    /// What the counter's server shows on the stage.
    pub fn face(&self) -> Face {
        let caption = text!("counter-face", value = self.value);
        Face { icon: Icon::Resource, tone: Tone::Calm, caption, badge: None }
    }
}

/// Handles a message at the counter's server.
pub fn serve<P: HasCounter>(config: &P::Config, client: NodeId, message: Message, fx: &mut Effects<'_, P>) {
    fx.rule("fence");
    let (counter, before) = (P::counter_config(config), fx.disk().counter);
    let (Message::Read { token } | Message::Write { token, .. }) = message else {
        unreachable!("the counter is only read and written")
    };
    if token < before.highest_token && counter.fencing && !counter.ignores_tokens {
        fx.note(P::counter_note(text!("counter-fences", client, token, highest = before.highest_token)));
        return fx.send(client, P::counter_message(Message::Fenced { token }));
    }
    // Reads count too: once a client has read with a newer token, an older one must not overwrite what it has read.
    let mut after = Counter { highest_token: token.max(before.highest_token), ..before };
    let answer = match message {
        Message::Write { value, .. } => {
            if token != before.written_with {
                after = Counter { value, writes: before.writes + 1, written_with: token, ..after };
            }
            Message::Written { token }
        }
        _ => {
            if counter.ignores_reads {
                after = before;
            }
            Message::Value { token, value: before.value }
        }
    };
    if after != before {
        fx.force(Write::Counter(after));
    }
    if after.writes > before.writes {
        fx.note(P::counter_note(text!("counter-stores", client, value = after.value)));
    }
    fx.send(client, P::counter_message(answer));
}

/// What a client does while it holds the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Increment {
    pub token: Token,
    pub stage: Stage,
}

/// How far an [`Increment`] has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    Reading,
    Working { read: u32 },
    Writing { value: u32 },
}

impl Increment {
    /// Reads the counter.
    pub fn start<P: HasCounter>(config: &P::Config, token: Token, fx: &mut Effects<'_, P>) -> Self {
        let mut increment = Self { token, stage: Stage::Reading };
        increment.timer(config, fx);
        increment
    }

    /// Ends the work, or repeats the last message.
    pub fn timer<P: HasCounter>(&mut self, config: &P::Config, fx: &mut Effects<'_, P>) {
        let token = self.token;
        if let Stage::Working { read } = self.stage {
            self.stage = Stage::Writing { value: read + 1 };
        }
        let message = if let Stage::Writing { value } = self.stage {
            Message::Write { token, value }
        } else {
            Message::Read { token }
        };
        fx.send(P::counter_config(config).server, P::counter_message(message));
        fx.set_timer(P::WORK, RESEND..=RESEND);
    }

    /// Handles the counter's answer. At the end, this returns whether the counter confirmed the write.
    pub fn answer<P: HasCounter>(
        &mut self,
        config: &P::Config,
        message: Message,
        fx: &mut Effects<'_, P>,
    ) -> Option<bool> {
        match message {
            Message::Value { token, value } if token == self.token && self.stage == Stage::Reading => {
                let work = P::counter_config(config).work;
                self.stage = Stage::Working { read: value };
                fx.set_timer(P::WORK, work..=work);
                None
            }
            Message::Written { token } | Message::Fenced { token } if token == self.token => {
                fx.cancel_timer(P::WORK);
                Some(matches!(message, Message::Written { .. }))
            }
            _ => None,
        }
    }

    /// What its client shows on the stage.
    pub fn face(&self) -> Face {
        let caption = match self.stage {
            Stage::Reading => text!("counter-client-reads"),
            Stage::Working { read } => text!("counter-client-works", read),
            Stage::Writing { value } => text!("counter-client-writes", value),
        };
        Face { icon: Icon::Holder, tone: Tone::Lead, caption, badge: None }
    }
}

/// The counter in this world.
pub fn of<P: HasCounter>(world: &World<P>) -> Counter {
    let config = P::counter_config(world.config());
    if config.is_present { world.node(config.server).disk.counter } else { Counter::default() }
}

/// The property `no-lost-update`: the counter is as high as the number of its writes. Only fencing guarantees that.
pub const fn no_lost_update<P: HasCounter + Spec>() -> Property<P> {
    let holds = |_: &P::Ghost, world: &World<P>| of(world).value == of(world).writes;
    let detail =
        |_: &P::Ghost, world: &World<P>| text!("counter-count", writes = of(world).writes, value = of(world).value);
    Property {
        fault_model: |config| P::counter_config(config).fencing.then_some(FaultModel::ALL_BUT_WIPE),
        ..of_state(Mode::Always, "no-lost-update", holds, detail)
    }
}
