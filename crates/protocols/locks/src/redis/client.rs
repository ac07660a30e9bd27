//! A client. It gets the lock, reads the value, works, writes, and releases the lock. Its own clock is the only one it
//! knows.

use std::collections::BTreeSet;

use quorum_kernel::{Input, NodeId};

use super::{
    Deployment, Lock, Scheme,
    message::{Message, Note, Outcome, Pass, Reply, Set, Timer},
    state::{Client, Holding, Phase, Stage, Trying},
    store::Token,
};
use crate::Handler;

impl<K: Deployment> Handler<'_, '_, Lock<K>, Client> {
    /// Handles one input.
    pub fn step(&mut self, input: Input<Lock<K>>) {
        match input {
            Input::Request(_) => {
                self.fx.rule("ask");
                self.state.waiting += 1;
                if self.state.phase == Phase::Idle {
                    self.attempt();
                }
            }
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(timer) => self.timer(timer),
            Input::Disconnected(_) => unreachable!("these channels are not FIFO"),
        }
    }

    fn message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Answer { token, outcome } if self.config.bugs.reads_the_key() => {
                self.answered_in_draft(from, token, outcome);
            }
            Message::Answer { token, outcome } => self.answered(from, token, outcome),
            Message::Value { token, value } => self.read(token, value),
            Message::Written { token, accepted } => self.written(token, accepted),
            Message::Renewed { token, number, accepted } => self.renewed(from, token, number, accepted),
            _ => unreachable!("clients are sent answers only"),
        }
    }

    fn timer(&mut self, timer: Timer) {
        match (timer, &self.state.phase) {
            (Timer::Retry, Phase::Waiting) => self.attempt(),
            (Timer::Retry | Timer::Valid, Phase::Trying(_)) if self.config.bugs.waits_forever => self.fx.rule("retry"),
            (Timer::Retry, Phase::Trying(_)) => {
                // The answers didn't come in time. If there's a replica, it may be master by now.
                self.state.master = self.config.other_master(self.state.master);
                self.fail();
            }
            (Timer::Valid, Phase::Trying(_)) => self.fail(),
            (Timer::Valid, Phase::Holding(holding)) => self.give_up(holding.stage),
            (Timer::Renew, _) => self.renew(),
            (Timer::Work, Phase::Holding(_)) => self.check(),
            (Timer::Use, Phase::Holding(_)) => self.write(),
            _ => unreachable!("{timer} is not armed in this phase"),
        }
    }

    /// Asks for the lock with a new token. "Ideally the client should try to send the SET commands to the N instances
    /// at the same time" (Retry on Failure).
    fn attempt(&mut self) {
        self.fx.rule("ask");
        assert!(self.state.waiting > 0, "a client only asks for the lock if it has work");
        assert!(matches!(self.state.phase, Phase::Idle | Phase::Waiting), "a client makes one attempt at a time");
        // With an old token, a delayed release from an earlier attempt could delete this attempt's key.
        self.state.number += 1;
        let token = self.newest_token();
        let trying = Trying { token, granted: BTreeSet::new(), refused: BTreeSet::new(), fence: 0 };
        self.state.phase = Phase::Trying(trying);
        // Step 1, “gets the current time”: the lock's time starts to run before the first request is sent. A key's time
        // to live starts before the answer arrives, so a client that counted from the answer would outlast its key.
        if !self.config.bugs.ignores_elapsed {
            self.fx.set_timer(Timer::Valid, self.config.validity());
        }
        self.fx.set_timer(Timer::Retry, self.config.answer_timeout());
        // Step 2.
        let request = if self.config.bugs.check_then_set { Message::Get { token } } else { self.set(token, true) };
        self.send_all(&request);
    }

    pub(super) fn newest_token(&self) -> Token {
        Token { client: self.id, boot: self.disk().boots, number: self.state.number }
    }

    pub(super) fn set(&self, token: Token, nx: bool) -> Message {
        let expires = !self.config.bugs.no_expiry && !self.config.bugs.expires_separately;
        let px = expires.then_some(self.config.ttl);
        Message::Set(Set { token, px, nx })
    }

    #[track_caller]
    pub(super) fn send_all(&mut self, message: &Message) {
        for redis in self.config.lock_servers(self.state.master) {
            self.fx.send(redis, message.clone());
        }
    }

    /// Counts a server's answer, until the attempt has a majority or can no longer get one.
    pub(super) fn answered(&mut self, from: NodeId, token: Token, outcome: Outcome) {
        // The attempt has already succeeded or failed, so one more answer changes nothing.
        let Phase::Trying(trying) = &mut self.state.phase else { return };
        // An answer to an earlier attempt says nothing about this attempt's keys.
        if trying.token != token && !self.config.bugs.trusts_old_answers {
            return;
        }
        self.fx.rule("hold");
        match outcome {
            Outcome::Granted { fence } => {
                // Each server counts once, or two clients could each hold the lock with a minority.
                if !trying.granted.insert(from) && self.config.bugs.counts_duplicates {
                    trying.granted.extend(self.config.stores().find(|id| !trying.granted.contains(id)));
                }
                trying.fence = trying.fence.max(fence);
            }
            Outcome::Taken => {
                trying.refused.insert(from);
            }
            Outcome::ReadOnly => {
                trying.refused.insert(from);
                self.state.master = self.config.other_master(from);
            }
            Outcome::Outdated { last } => {
                trying.refused.insert(from);
                self.state.number = self.state.number.max(last);
            }
            Outcome::Free => unreachable!("a SET never leaves the key free"),
        }
        let needed = self.config.needed();
        let is_majority_impossible = trying.refused.len() + needed > self.config.lock_server_count();
        if trying.granted.len() >= needed {
            let pass = Pass { token: trying.token, fence: trying.fence };
            self.acquire(pass);
        } else if is_majority_impossible {
            self.fail();
        }
    }

    /// Steps 3 and 4: "if and only if the client was able to acquire the lock in the majority of the instances […], and
    /// the total time elapsed to acquire the lock is less than lock validity time". After that time, the keys may have
    /// expired, and another client can hold the lock.
    fn acquire(&mut self, pass: Pass) {
        assert!(
            matches!(&self.state.phase, Phase::Trying(trying) if trying.token == pass.token),
            "only the current attempt gets the lock"
        );
        if self.config.bugs.ignores_elapsed {
            self.fx.set_timer(Timer::Valid, self.config.validity());
        } else if !self.has_time() {
            return self.fail();
        }
        self.fx.cancel_timer(Timer::Retry);
        self.fx.note(Note::Acquired(pass));
        self.state.phase = Phase::Holding(Holding { pass, stage: Stage::Reading, renewals: 0, answers: [0; 2] });
        if self.config.bugs.expires_separately {
            self.send_all(&Message::Extend { token: pass.token, px: self.config.ttl });
        }
        if self.config.renews {
            self.fx.set_timer(Timer::Renew, self.config.renew_interval());
        }
        self.fx.rule("work");
        self.fx.send(self.config.resource(), Message::Read(pass));
    }

    /// Asks for a new time to live. The deadline stays where it is until Redis has agreed. If the request is lost, the
    /// key still expires at the old time.
    fn renew(&mut self) {
        self.fx.rule("renew");
        if !self.config.confirms_renewals || self.config.bugs.renews_unconfirmed {
            return self.renew_unconfirmed();
        }
        // Releasing the lock cancels this timer, unless a variant forgets that.
        let Phase::Holding(holding) = &mut self.state.phase else { return self.renew_unconfirmed() };
        holding.renewals += 1;
        holding.answers = [0; 2];
        let request = Message::Renew { token: holding.pass.token, number: holding.renewals, px: self.config.ttl };
        // This timer also measures how long ago the client asked, so it starts before the request is sent.
        self.fx.set_timer(Timer::Renew, self.config.renew_interval());
        self.send_all(&request);
    }

    /// Moves the deadline if Redis has agreed to the latest renewal. Like a grant, it counts from when the client asked.
    fn renewed(&mut self, from: NodeId, token: Token, number: u32, accepted: bool) {
        let Some(Holding { stage, renewals, .. }) = self.holding(token).copied() else { return };
        self.fx.rule("renew");
        let verdict =
            if K::SCHEME == Scheme::Majority { self.count_renewal(from, number, accepted) } else { Some(accepted) };
        let Some(accepted) = verdict else { return };
        // The key is gone, or the deadline has passed. Either way, another client may have had the lock since.
        if !accepted || !self.has_time() {
            return self.give_up(stage);
        }
        // An answer to an earlier renewal doesn't show that Redis has received this one. And the deadline only moves
        // during the work, so that a lost answer from the resource still ends the request.
        if number != renewals || !matches!(stage, Stage::Working(_)) {
            return;
        }
        // A timer that has run out no longer says how long ago it was set.
        let Some(until_next) = self.fx.ticks_left(&Timer::Renew).filter(|ticks| *ticks > 0) else { return };
        let elapsed = self.config.renew_interval().end().saturating_sub(until_next);
        let left = self.config.validity().end().saturating_sub(elapsed);
        self.fx.set_timer(Timer::Valid, left..=left);
    }

    /// Whether the lock has time left, according to the client's own clock.
    fn has_time(&self) -> bool {
        self.fx.ticks_left(&Timer::Valid).is_some_and(|left| left > 0)
    }

    /// Step 5: "it will try to unlock all the instances (even the instances it believed it was not able to lock)". Then
    /// the client tries again after a random delay.
    fn fail(&mut self) {
        self.fx.rule("retry");
        let Phase::Trying(trying) = &self.state.phase else { unreachable!("only an attempt fails") };
        let token = trying.token;
        self.fx.note(Note::Failed { token });
        self.fx.cancel_timer(Timer::Valid);
        self.unlock(token);
        self.state.phase = Phase::Waiting;
        self.fx.set_timer(Timer::Retry, self.config.retry_delay());
    }

    /// Asks every server to delete the key, but only if it still has this token. Comparing and deleting are one step,
    /// because the key could expire and go to another client in between.
    fn unlock(&mut self, token: Token) {
        if self.config.bugs.deletes_anyones || self.config.bugs.checks_then_deletes {
            return self.unlock_in_draft(token);
        }
        self.send_all(&Message::Delete { token, compare: true });
    }

    // Work under the lock.

    /// The current lock, if it has this token.
    fn holding(&mut self, token: Token) -> Option<&mut Holding> {
        match &mut self.state.phase {
            Phase::Holding(holding) if holding.pass.token == token => Some(holding),
            _ => None,
        }
    }

    fn read(&mut self, token: Token, value: Option<u32>) {
        // The lock that this value was read under has ended, so the value may be out of date.
        let Some(holding) = self.holding(token) else { return };
        // This is a duplicate: the client already has the value.
        if holding.stage != Stage::Reading {
            return;
        }
        match value {
            Some(value) => {
                holding.stage = Stage::Working(value);
                self.fx.rule("work");
                self.fx.set_timer(Timer::Work, self.config.work..=self.config.work);
            }
            None => self.end(Reply::Refused),
        }
    }

    /// Checks the clock after the work, as a careful program does before it writes. The check and the write are two
    /// steps, and anything can happen in between.
    fn check(&mut self) {
        self.fx.rule("work");
        if !self.has_time() {
            return self.end(Reply::TooLate);
        }
        if let Phase::Holding(Holding { stage, .. }) = &mut self.state.phase
            && let Stage::Working(value) = *stage
        {
            *stage = Stage::Checked(value + 1);
            self.fx.set_timer(Timer::Use, 0..=0);
        }
    }

    fn write(&mut self) {
        self.fx.rule("work");
        if let Phase::Holding(Holding { pass, stage, .. }) = &mut self.state.phase
            && let Stage::Checked(value) = *stage
        {
            *stage = Stage::Writing(value);
            let message = Message::Write { pass: *pass, value };
            self.fx.send(self.config.resource(), message);
        }
    }

    fn written(&mut self, token: Token, accepted: bool) {
        // An answer that's late or a duplicate is ignored, because its request has already ended.
        let Some(Holding { stage: Stage::Writing(value), .. }) = self.holding(token).copied() else { return };
        self.end(if accepted { Reply::Written(value) } else { Reply::Refused });
    }

    /// Ends a request whose lock has run out. A write that has been sent can still succeed, so the client can't report
    /// that it failed.
    fn give_up(&mut self, stage: Stage) {
        self.end(if let Stage::Writing(_) = stage { Reply::Unknown } else { Reply::TooLate });
    }

    /// Releases the lock and answers the request. If a write may still be on its way, the key is left to expire.
    /// Otherwise the next client could get the lock, and the old write could arrive during its work.
    fn end(&mut self, reply: Reply) {
        self.fx.rule("release");
        let Phase::Holding(Holding { pass, .. }) = self.state.phase else { unreachable!("only what is held ends") };
        for timer in [Timer::Valid, Timer::Work, Timer::Use] {
            self.fx.cancel_timer(timer);
        }
        if self.config.renews && !self.config.bugs.renews_after_release {
            self.fx.cancel_timer(Timer::Renew);
        }
        self.fx.note(Note::Ended { token: pass.token, reply });
        if reply != Reply::Unknown {
            self.unlock(pass.token);
        }
        self.fx.reply(reply);
        self.state.last = Some(reply);
        self.state.phase = Phase::Idle;
        self.state.waiting -= 1;
        if self.state.waiting > 0 {
            self.attempt();
        }
    }
}
