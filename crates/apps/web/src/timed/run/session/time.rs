//! Starts, stops and moves a session's time.

use quorum_scene::Command;

use super::Session;
use crate::{
    platform::browser::matches_media,
    timed::run::{AppAction, Clip, Pane, is_real_time},
};

/// How long one step forward is animated, in milliseconds. Same as `--t-step` in the style sheet.
const STEP_MS: f64 = 320.0;
/// How many routine events [`Session::step`] passes at most. That's enough for an isolated leader's followers to time out.
const STEP_EVENTS_MAX: u32 = 48;

impl Session {
    /// Starts or pauses time. In manual mode, the reader can't start it.
    pub fn play(&self, playing: bool) {
        if !(playing && self.is_manual()) {
            self.run(playing);
        }
    }

    /// Lets go of a message that's held, and starts time.
    pub fn release(&self) {
        self.select(None);
        self.play(true);
    }

    /// Starts or pauses time, even in manual mode. The run pauses at the moment that the page shows, which can be
    /// between two events.
    pub(super) fn run(&self, playing: bool) {
        self.stop_at_next_beat(false, None);
        if playing {
            self.frames.with_clock(|clock| clock.run(self.state.speed));
        } else {
            self.frames.stop();
            self.sync_cursor();
        }
        self.state.dispatch(AppAction::Play(playing));
    }

    /// Makes Play stop at the next news, or else at the event `limit`.
    pub(super) fn stop_at_next_beat(&self, on: bool, limit: Option<u32>) {
        let mut pacing = self.queue.pacing.borrow_mut();
        (pacing.one_beat, pacing.beat_limit) = (on, limit);
    }

    /// Stops time without moving the engine's cursor.
    pub(super) fn halt(&self) {
        self.frames.stop();
        self.state.dispatch(AppAction::Play(false));
    }

    /// Moves the engine's cursor to the moment that the page shows, so that the next action happens there.
    pub(super) fn sync_cursor(&self) {
        let view_us = self.frames.with_clock(|clock| clock.cursor_us());
        if self.state.scene.as_ref().is_some_and(|scene| view_us > scene.clock.now_us) {
            self.ask(Command::Advance { to_us: view_us });
        }
    }

    /// Sets the speed, in virtual seconds per second.
    pub fn set_speed(&self, speed: f64) {
        self.state.dispatch(AppAction::Speed(speed));
        if self.state.playing {
            self.frames.with_clock(|clock| clock.run(speed));
        }
    }

    /// Moves to the next event with an animation. A second call skips the rest of the animation.
    pub fn forward(&self) {
        self.state.dispatch(AppAction::Play(false));
        let ms = if matches_media("(prefers-reduced-motion: reduce)") { 0.0 } else { STEP_MS };
        let at_once = self.frames.with_clock(|clock| clock.is_gliding() || !clock.glide(ms));
        if at_once {
            self.frames.stop();
            self.ask(Command::Forward);
        }
    }

    /// Runs until there's a new letter or something new to read. If only heartbeats are left, it stops after a few, and
    /// never goes past `last_event`.
    pub fn step(&self, last_event: Option<u32>) {
        match &self.state.scene {
            Some(scene) if !self.is_manual() && !is_real_time(scene) => {
                self.run(true);
                let limit = (scene.clock.event + STEP_EVENTS_MAX).min(last_event.unwrap_or(u32::MAX));
                self.stop_at_next_beat(true, Some(limit));
            }
            _ => self.forward(),
        }
    }

    /// Pauses, then sends a command that moves the cursor, such as back or to another branch.
    pub fn jump(&self, command: Command) {
        self.halt();
        self.ask(command);
    }

    /// Plays a part of the open run, and stops at its end.
    pub fn play_clip(&self, Clip { from, to }: Clip) {
        let session = self.clone();
        self.ask_then(Command::Seek { event: from }, move || {
            session.queue.pacing.borrow_mut().last_event = Some(to);
            session.state.dispatch(AppAction::Show(Pane::Stage));
            session.run(to > from);
        });
    }

    /// Whether manual mode is on, in which the reader chooses each event.
    pub fn is_manual(&self) -> bool {
        self.state.scene.as_ref().is_some_and(|scene| scene.actions.is_some())
    }

    /// Ends manual mode, and starts time.
    pub fn play_with_clock(&self) {
        self.set_manual(false);
        self.run(true);
    }

    /// Turns manual mode on or off. The run stays open.
    pub fn set_manual(&self, on: bool) {
        if on != self.is_manual() {
            self.jump(Command::Manual { on });
        }
    }
}
