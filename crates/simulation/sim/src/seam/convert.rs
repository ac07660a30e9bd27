//! Converts actions, effects and trace events between a protocol's own types and erased ones.

use quorum_kernel::{Action, Effect, Protocol, Step, TraceEvent, Vocabulary};

use crate::erased::{Erased, ErasedLabel, ErasedValue};

/// Converts the values in an action from one vocabulary to another.
struct Conversion<A: Vocabulary, B: Vocabulary> {
    message: fn(A::Message) -> B::Message,
    timer: fn(A::Timer) -> B::Timer,
    request: fn(A::Request) -> B::Request,
}

impl<A: Vocabulary, B: Vocabulary> Conversion<A, B> {
    fn step(&self, step: Step<A>) -> Step<B> {
        match step {
            Step::Deliver { from, to, message } => Step::Deliver { from, to, message: (self.message)(message) },
            Step::Disconnect { from, to } => Step::Disconnect { from, to },
            Step::Fire { node, timer } => Step::Fire { node, timer: (self.timer)(timer) },
            Step::Invoke { client, request } => Step::Invoke { client, request: (self.request)(request) },
            Step::Restart(node) => Step::Restart(node),
        }
    }

    fn action(&self, action: Action<A>) -> Action<B> {
        match action {
            Action::Step(step) => Action::Step(self.step(step)),
            Action::CrashDuring { step, after, keep } => Action::CrashDuring { step: self.step(step), after, keep },
            Action::Drop { from, to, message } => Action::Drop { from, to, message: (self.message)(message) },
            Action::Duplicate { from, to, message } => Action::Duplicate { from, to, message: (self.message)(message) },
            Action::Tick => Action::Tick,
            Action::Slip(node, slip) => Action::Slip(node, slip),
            Action::Crash { node, keep } => Action::Crash { node, keep },
            Action::Wipe(node) => Action::Wipe(node),
            Action::Pause(node) => Action::Pause(node),
            Action::Resume(node) => Action::Resume(node),
            Action::Cut { from, to } => Action::Cut { from, to },
            Action::Heal { from, to } => Action::Heal { from, to },
        }
    }
}

/// Erases the types of an action, so that a [`History`](crate::History) of any protocol can follow it.
pub fn erase_action<P: Protocol>(action: Action<P>) -> Action<Erased> {
    Conversion::<P, Erased> { message: ErasedValue::new, timer: ErasedLabel::new, request: ErasedLabel::new }
        .action(action)
}

pub(super) fn restore_action<P: Protocol>(action: Action<Erased>) -> Action<P> {
    Conversion::<Erased, P> {
        message: |message| message.get::<P::Message>().clone(),
        timer: |timer| timer.get::<P::Timer>().clone(),
        request: |request| request.get::<P::Request>().clone(),
    }
    .action(action)
}

pub(super) fn erase_effect<P: Protocol>(effect: Effect<P>) -> Effect<Erased> {
    match effect {
        Effect::Send { to, message } => Effect::Send { to, message: ErasedValue::new(message) },
        Effect::Write { write, forced } => Effect::Write { write: ErasedValue::new(write), forced },
        Effect::SetTimer { timer, after } => Effect::SetTimer { timer: ErasedLabel::new(timer), after },
        Effect::CancelTimer(timer) => Effect::CancelTimer(ErasedLabel::new(timer)),
        Effect::Close(peer) => Effect::Close(peer),
        Effect::Reply(reply) => Effect::Reply(ErasedValue::new(reply)),
        Effect::Note(note) => Effect::Note(ErasedValue::new(note)),
    }
}

pub(super) fn erase_event<P: Protocol>(event: TraceEvent<P>) -> TraceEvent<Erased> {
    use TraceEvent::*;
    match event {
        Booted(node) => Booted(node),
        Delivered { from, to, message } => Delivered { from, to, message: ErasedValue::new(message) },
        Disconnected { node, peer } => Disconnected { node, peer },
        Fired { node, timer } => Fired { node, timer: ErasedLabel::new(timer) },
        Invoked { client, request } => Invoked { client, request: ErasedLabel::new(request) },
        Sent { from, to, message } => Sent { from, to, message: ErasedValue::new(message) },
        Lost { from, to, message, why } => Lost { from, to, message: ErasedValue::new(message), why },
        Duplicated { from, to, message } => Duplicated { from, to, message: ErasedValue::new(message) },
        Closed { from, to } => Closed { from, to },
        Wrote { node, write, forced } => Wrote { node, write: ErasedValue::new(write), forced },
        Armed { node, timer, after } => Armed { node, timer: ErasedLabel::new(timer), after },
        Disarmed { node, timer } => Disarmed { node, timer: ErasedLabel::new(timer) },
        Replied { client, reply } => Replied { client, reply: ErasedValue::new(reply) },
        Noted { node, note } => Noted { node, note: ErasedValue::new(note) },
        Crashed { node, lost_writes, wiped } => Crashed { node, lost_writes, wiped },
        Paused(node) => Paused(node),
        Resumed(node) => Resumed(node),
        Cut { from, to } => Cut { from, to },
        Healed { from, to } => Healed { from, to },
    }
}
