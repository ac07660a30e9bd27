//! The clock of the animation. Between two scenes, view time runs ahead of the cursor, up to the next event.
//! In story mode, it pauses after each event until the reader has read its caption, and shortens long waits.

use crate::timed::run::{REAL_TIME, SPEED_START};

/// What the page has to ask the engine for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    /// Run until this virtual time, in microseconds.
    Advance(u64),
    /// The animation has reached the next event, so perform it.
    Arrived,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Mode {
    /// Time stands still.
    #[default]
    Still,
    /// Runs at this speed, in virtual microseconds per real millisecond. In story mode, it also rests and shortens
    /// waits.
    Running { us_per_ms: f64, story: bool },
    /// Moves to `to_us` at constant speed. `left_ms` is the remaining real time.
    Gliding { to_us: f64, left_ms: f64 },
}

/// How story mode adapts its speed to what's on the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tempo {
    /// Letters are on their way, and have to be read.
    Slow,
    #[default]
    Normal,
    /// Only routine messages are.
    Quick,
}

impl Tempo {
    fn factor(self) -> f64 {
        match self {
            Self::Slow => 0.25,
            Self::Normal => 1.0,
            Self::Quick => 2.0,
        }
    }
}

/// The clock behind the animation. It doesn't depend on the browser: callers pass in how much real time has passed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewClock {
    now_us: f64,
    /// How far the picture is ahead of `now_us`. See [`Self::coast`].
    coasted_us: f64,
    /// The time that the engine was last asked to run to, outside of story mode.
    requested_us: u64,
    /// The time of the last scene.
    scene_us: u64,
    next_us: Option<u64>,
    /// The next event of each run that's shown side by side with this one.
    compared_next_us: Vec<Option<u64>>,
    mode: Mode,
    /// Whether a `Due` was returned and hasn't been answered yet.
    waiting: bool,
    /// How much longer it rests so that a caption can be read, in real milliseconds.
    rest_ms: f64,
    pub tempo: Tempo,
}

/// The longest frame that counts, in real milliseconds. Otherwise a background tab would jump ahead when it's shown
/// again.
const FRAME_MS_MAX: f64 = 100.0;
/// The speed at which story mode takes the times below, in virtual microseconds per real millisecond. At other speeds,
/// they are scaled.
const STORY_US_PER_MS: f64 = 1000.0 * SPEED_START;
/// Story mode shortens waits to this many real milliseconds.
const WAIT_MS: f64 = 900.0;
/// The same for the first wait of a run, in which the reader watches the timers race.
const FIRST_WAIT_MS: f64 = 2_500.0;

impl ViewClock {
    /// View time in virtual microseconds.
    pub fn now(&self) -> f64 {
        self.now_us + self.coasted_us
    }

    /// The moment at which the reader's actions happen. Unlike view time, it's never past the next event.
    pub fn cursor_us(&self) -> u64 {
        self.now_us as u64
    }

    /// Whether time moves, so that the page needs animation frames.
    pub fn is_moving(&self) -> bool {
        self.mode != Mode::Still
    }

    /// Whether time is running and the engine hasn't answered the last [`Due`] yet.
    pub fn expects_scene(&self) -> bool {
        self.waiting && self.is_moving()
    }

    /// Call this when a [`Due`] was answered or can no longer be.
    pub fn answered(&mut self) {
        self.waiting = false;
    }

    /// Takes over the time of a new scene, no matter who asked for it. The next event is due at `next_us`, if there is
    /// one.
    pub fn arrive(&mut self, now_us: u64, next_us: Option<u64>) {
        self.scene_us = now_us;
        (self.now_us, self.coasted_us) = (now_us as f64, 0.0);
        self.next_us = next_us;
        // Without another event, there's nothing to wait for.
        if matches!(self.mode, Mode::Gliding { .. }) || next_us.is_none() {
            self.mode = Mode::Still;
        }
    }

    /// Sets the time of a compared run's next event. The clock goes to that moment, and waits there until this is called
    /// again.
    pub fn expect_compared(&mut self, column: usize, next_us: Option<u64>) {
        self.compared_next_us.resize(self.compared_next_us.len().max(column + 1), None);
        self.compared_next_us[column] = next_us;
    }

    /// Whether it's moving to the next event, as started by [`Self::glide`].
    pub fn is_gliding(&self) -> bool {
        matches!(self.mode, Mode::Gliding { .. })
    }

    /// Starts running at `speed` virtual seconds per real second, or changes the speed. In story mode, long waits are
    /// shortened, and the clock rests when [`Self::rest`] is called. From real time on, story mode is off.
    pub fn run(&mut self, speed: f64) {
        self.mode = Mode::Running { us_per_ms: speed * 1000.0, story: speed < REAL_TIME };
        (self.rest_ms, self.coasted_us) = (0.0, 0.0);
    }

    /// Whether it runs in story mode.
    pub fn tells_story(&self) -> bool {
        matches!(self.mode, Mode::Running { story: true, .. })
    }

    /// In story mode, rests for `ms` real milliseconds before time moves on. This is the duration at the default speed,
    /// and it's scaled at others.
    pub fn rest(&mut self, ms: f64) {
        if let Mode::Running { us_per_ms, story: true } = self.mode {
            self.rest_ms = self.rest_ms.max(ms * STORY_US_PER_MS / us_per_ms);
        }
    }

    pub fn stop(&mut self) {
        (self.mode, self.coasted_us) = (Mode::Still, 0.0);
    }

    /// Moves to the next event within `ms` real milliseconds. Returns false if there's no event ahead or `ms` is 0.
    pub fn glide(&mut self, ms: f64) -> bool {
        match self.next_us {
            Some(next) if ms > 0.0 && next as f64 > self.now_us => {
                self.stop();
                self.mode = Mode::Gliding { to_us: next as f64, left_ms: ms };
                true
            }
            _ => false,
        }
    }

    /// Lets a frame pass without asking for a scene. From real time on, messages would stutter if view time waited for
    /// that, so it can pass events here. The next [`Self::tick`] catches up with them.
    pub fn coast(&mut self, wall_ms: f64) {
        // If the engine stays behind, for example because it goes one event at a time, the picture would jump back.
        let keeps_up = !self.waiting && self.scene_us >= self.requested_us;
        if let (Mode::Running { us_per_ms, story: false }, true) = (self.mode, keeps_up) {
            self.coasted_us += wall_ms.clamp(0.0, FRAME_MS_MAX) * us_per_ms;
        }
    }

    /// Lets `wall_ms` real milliseconds pass. A [`Due`] is returned only once, and time then stands still until
    /// [`Self::answered`] is called.
    pub fn tick(&mut self, wall_ms: f64) -> Option<Due> {
        if self.waiting {
            return None;
        }
        let wall_ms = wall_ms.clamp(0.0, FRAME_MS_MAX);
        match self.mode {
            Mode::Still => None,
            Mode::Running { .. } if self.rest_ms > 0.0 => {
                self.rest_ms -= wall_ms;
                None
            }
            Mode::Running { us_per_ms, story } => {
                let compared = self.compared_next_us.iter().flatten().min().copied();
                if compared.is_some_and(|next| next <= self.scene_us) {
                    return None;
                }
                let next_us = self.next_us.into_iter().chain(compared).min();
                let gap_us = next_us.map_or(0, |next| next.saturating_sub(self.scene_us)) as f64;
                let wait_ms = if self.scene_us == 0 { FIRST_WAIT_MS } else { WAIT_MS };
                let shortest = if story { gap_us / wait_ms * us_per_ms / STORY_US_PER_MS } else { 0.0 };
                let factor = if story { self.tempo.factor() } else { 1.0 };
                let target = self.now() + wall_ms * (factor * us_per_ms).max(shortest);
                match next_us {
                    Some(next) if target < next as f64 => {
                        (self.now_us, self.coasted_us) = (target, 0.0);
                        None
                    }
                    // In story mode, this run's events happen one at a time, even if they have the same time.
                    Some(next) if story => {
                        self.waiting = true;
                        Some(if next_us == self.next_us { Due::Arrived } else { Due::Advance(next) })
                    }
                    // Time also passes without events, so the engine is asked for a scene at the new time.
                    _ => {
                        (self.waiting, self.requested_us) = (true, target as u64);
                        Some(Due::Advance(self.requested_us))
                    }
                }
            }
            Mode::Gliding { to_us, left_ms } if wall_ms < left_ms => {
                self.now_us += (to_us - self.now_us) * wall_ms / left_ms;
                self.mode = Mode::Gliding { to_us, left_ms: left_ms - wall_ms };
                None
            }
            Mode::Gliding { to_us, .. } => {
                self.now_us = to_us;
                self.mode = Mode::Still;
                self.waiting = true;
                Some(Due::Arrived)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn running(next_us: u64, speed: f64) -> ViewClock {
        let mut clock = ViewClock::default();
        clock.arrive(0, Some(next_us));
        clock.run(speed);
        clock
    }

    #[test]
    fn time_runs_at_the_given_speed() {
        let mut clock = ViewClock::default();
        clock.arrive(1_000, Some(20_000));
        clock.run(0.05);
        assert_eq!(clock.tick(20.0), None);
        assert_eq!(clock.now(), 2_000.0);
    }

    #[test]
    fn the_next_event_is_requested_once_and_view_time_waits_for_the_answer() {
        let mut clock = running(1_500, REAL_TIME);
        assert_eq!(clock.tick(1.0), None);
        assert_eq!(clock.tick(1.0), Some(Due::Advance(2_000)));
        assert_eq!(clock.tick(10.0), None);
        assert_eq!(clock.now(), 1_000.0, "the picture never runs past an event that has not happened");
        // This scene isn't the answer to the clock's own request.
        clock.arrive(1_000, Some(1_500));
        assert_eq!(clock.tick(10.0), None);
        clock.answered();
        clock.arrive(2_000, Some(9_000));
        clock.tick(1.0);
        assert_eq!(clock.now(), 3_000.0);
    }

    #[test]
    fn a_frame_without_a_scene_loses_no_real_time_and_skips_nothing_in_a_story() {
        for (speed, now_us, due) in [(REAL_TIME, 16_000.0, Due::Advance(32_000)), (SPEED_START, 0.0, Due::Arrived)] {
            let mut clock = running(100, speed);
            clock.coast(16.0);
            assert_eq!((clock.now(), clock.tick(16.0)), (now_us, Some(due)));
        }
    }

    #[test]
    fn coasting_never_takes_the_run_past_an_event() {
        let mut clock = running(100, REAL_TIME);
        clock.coast(16.0);
        assert_eq!(clock.cursor_us(), 0);
        clock.stop();
        assert_eq!(clock.now(), 0.0);

        clock.run(REAL_TIME);
        assert_eq!(clock.tick(16.0), Some(Due::Advance(16_000)));
        clock.answered();
        clock.arrive(100, Some(200));
        clock.coast(16.0);
        assert_eq!(clock.now(), 100.0, "the engine only went to the next event");
    }

    #[test]
    fn story_mode_shortens_waits_and_rests_while_a_caption_is_read() {
        let mut clock = ViewClock::default();
        clock.run(SPEED_START);
        // The first wait of a run is shortened less.
        for (from_us, expected) in [(0, 245..=255), (1, 85..=95)] {
            clock.arrive(from_us, Some(300_000));
            let frames = (0..).take_while(|_| clock.tick(10.0).is_none()).count();
            assert!(expected.contains(&frames), "six seconds take {frames} frames");
            clock.answered();
        }
        clock.arrive(300_000, Some(301_000));
        clock.rest(50.0);
        let rested = (0..10).take_while(|_| clock.tick(10.0).is_none() && clock.now() == 300_000.0).count();
        assert_eq!(rested, 5);
        clock.run(2.0);
        clock.rest(50.0);
        assert_eq!(clock.tick(10.0), Some(Due::Advance(320_500)), "there are no rests at real-time speed or faster");
    }

    #[test]
    fn the_clock_waits_for_each_event_of_a_compared_run() {
        let mut clock = running(2_000, SPEED_START);
        clock.expect_compared(1, Some(1_000));
        assert_eq!(clock.tick(100.0), Some(Due::Advance(1_000)));
        clock.answered();
        clock.arrive(1_000, Some(2_000));
        assert_eq!((clock.tick(100.0), clock.now()), (None, 1_000.0), "the other run isn't there yet");
        clock.expect_compared(1, None);
        assert_eq!(clock.tick(100.0), Some(Due::Arrived));
    }

    #[test]
    fn a_glide_ends_at_the_next_event_in_the_time_given() {
        let mut clock = ViewClock::default();
        clock.arrive(0, Some(16_000));
        assert!(clock.glide(32.0));
        assert_eq!(clock.tick(16.0), None);
        assert_eq!(clock.now(), 8_000.0);
        assert_eq!(clock.tick(16.0), Some(Due::Arrived));
        assert_eq!(clock.now(), 16_000.0);
        assert!(!clock.is_moving());
    }

    #[test]
    fn without_motion_or_a_next_event_there_is_no_glide() {
        let mut clock = ViewClock::default();
        clock.arrive(0, Some(16_000));
        assert!(!clock.glide(0.0));
        clock.arrive(0, None);
        assert!(!clock.glide(320.0));
    }

    #[test]
    fn time_does_not_jump_after_a_long_frame() {
        let mut clock = running(u64::from(u32::MAX), REAL_TIME);
        clock.tick(60_000.0);
        assert_eq!(clock.now(), 100_000.0);
    }
}
