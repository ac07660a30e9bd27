//! # Chatter: a protocol that does everything
//!
//! This protocol only exists to test the rules of the kernel (`laws`). What a node does in a step is pseudorandom, and
//! depends on everything that it can depend on. It makes forced and unforced writes, sends messages over both kinds of
//! channel, sets and cancels timers, checks its clock, and makes notes and replies.
//!
//! Every message has a number of hops left, one fewer than the message that caused it, so the chatter dies down.

use quorum_kernel::{Channel, Effects, Input, Kinds, Members, NodeId, Protocol, digest};
use serde::Serialize;

use crate::bench::n;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Chatter {}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
pub struct Word {
    pub hops: u8,
    pub sound: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, quorum_kernel::LabelText)]
pub enum Timer {
    Yawn,
    Cough,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, quorum_kernel::LabelText)]
pub enum Request {
    Hum,
    Sing,
}

impl Protocol for Chatter {
    type Config = ();
    /// Changes with everything that the node gets after it boots.
    type State = u16;
    type Disk = Vec<u8>;
    type Write = u8;
    type Message = Word;
    type Timer = Timer;
    type Request = Request;
    type Reply = u8;
    type Note = u8;

    fn members(_: &()) -> Members {
        Members { servers: 3, clients: 1 }
    }

    fn channel(_: &(), from: NodeId, to: NodeId) -> Channel {
        // Only `n1` and `n2` have a FIFO channel.
        if from.max(to) == n(2) { Channel::Fifo } else { Channel::Unordered }
    }

    fn starts_down(_: &(), id: NodeId) -> bool {
        id == n(3)
    }

    fn write(disk: &mut Vec<u8>, write: &u8) {
        disk.push(*write);
    }

    fn boot(_: &(), id: NodeId, fx: &mut Effects<'_, Self>) -> u16 {
        talk(id, 2, digest(&(id, fx.disk().len())), fx);
        0
    }

    fn step(_: &(), id: NodeId, state: &mut u16, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        let (hops, input_digest) = match input {
            Input::Message { from, message } => (message.hops, digest(&(0, from, message.sound))),
            Input::Timer(timer) => (2, digest(&(1, timer))),
            Input::Request(request) => (2, digest(&(2, request))),
            Input::Disconnected(peer) => (1, digest(&(3, peer))),
        };
        let clock = (fx.ticks_left(&Timer::Yawn), fx.ticks_left(&Timer::Cough));
        let seed = digest(&(input_digest, *state % 4, fx.disk().len() % 3, clock));
        *state = (seed % 8) as u16;
        talk(id, hops, seed, fx);
    }
}

/// Requests up to four effects, which are drawn from `seed`.
fn talk(id: NodeId, hops: u8, mut seed: u64, fx: &mut Effects<'_, Chatter>) {
    let mut draw = |below: u64| {
        let drawn = seed % below;
        seed /= below;
        drawn
    };
    let peers: Vec<_> = Chatter::members(&()).iter().filter(|peer| *peer != id).collect();
    for _ in 0..draw(5) {
        let sound = draw(3) as u8;
        let timer = if draw(2) == 0 { Timer::Yawn } else { Timer::Cough };
        match draw(8) {
            0 => fx.force(sound),
            1 => fx.write(sound),
            2 | 3 if hops > 0 => fx.send(peers[draw(3) as usize], Word { hops: hops - 1, sound }),
            4 => {
                let shortest = draw(3) as u32;
                fx.set_timer(timer, shortest..=shortest + draw(3) as u32);
            }
            5 => fx.cancel_timer(timer),
            6 if id.is_client() => fx.reply(sound),
            _ => fx.note(sound),
        }
    }
}
