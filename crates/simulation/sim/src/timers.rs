//! The timers of one node, on its own clock.

use core::fmt::Display;

use quorum_kernel::{After, digest};

use crate::Micros;

/// The length of a tick on a node's own clock, in microseconds: one millisecond.
pub const TICK_US: u64 = 1_000;

#[derive(Clone, Debug)]
pub(crate) struct Timers<T> {
    /// By how many millionths this clock runs fast, or slow if negative.
    fast_ppm: i32,
    /// The sum of its jumps, in its own microseconds.
    offset: i64,
    /// Every timer that was ever armed on this node and isn't forgotten, in the order in which they were first armed.
    slots: Vec<Slot<T>>,
}

#[derive(Clone, Debug)]
struct Slot<T> {
    timer: T,
    /// The timer's key for random draws.
    key: u64,
    /// How often the timer was armed, or 0 if it's only used once.
    ordinal: u64,
    armed: Option<ArmedTimer>,
}

/// The times of an armed timer.
#[derive(Clone, Copy, Debug)]
struct ArmedTimer {
    set: Micros,
    /// When it fires by itself: a time drawn from its range.
    due: Micros,
    /// The end of its range.
    latest: Micros,
    /// The length of its range: how long before `latest` it can fire.
    window: Micros,
}

impl ArmedTimer {
    /// Moves the timer when the clock jumps. Times in the future come closer, but not into the past, or move away.
    /// Times that have passed stay as they are, like in a world with bounded time.
    fn step(&mut self, now: Micros, ahead: bool, by: Micros) {
        for end in [&mut self.due, &mut self.latest].into_iter().filter(|end| **end > now) {
            *end = if ahead { end.saturating_sub(by).max(now) } else { end.saturating_add(by) };
        }
    }
}

impl<T: Clone + Eq + Display> Timers<T> {
    pub fn new(fast_ppm: i32) -> Self {
        Self { fast_ppm, offset: 0, slots: Vec::new() }
    }

    /// Arms a timer. `draw` returns a random number below a bound, for a key and an ordinal. Returns when the timer was
    /// due before, if it was armed, and when it's due now.
    pub fn arm(
        &mut self,
        timer: &T,
        after: &After,
        now: Micros,
        draw: impl FnOnce(u64, u64, u64) -> u64,
    ) -> (Option<Micros>, Micros) {
        let at = self.slots.iter().position(|slot| slot.timer == *timer).unwrap_or_else(|| {
            let key = digest(timer.to_string().as_str());
            self.slots.push(Slot { timer: timer.clone(), key, ordinal: 0, armed: None });
            self.slots.len() - 1
        });
        let fast_ppm = self.fast_ppm;
        let slot = &mut self.slots[at];
        slot.ordinal += 1;
        let (min, max) = (u64::from(*after.start()) * TICK_US, u64::from(*after.end()) * TICK_US);
        let own = min + draw(slot.key, slot.ordinal, max - min + 1);
        let real_end = |own| now.saturating_add(real_time(own, fast_ppm));
        let (due, latest) = (real_end(own), real_end(max));
        let armed = ArmedTimer { set: now, due, latest, window: latest - real_end(min) };
        let before = slot.armed.replace(armed).map(|armed| armed.due);
        (before, due)
    }

    /// Arms a timer that's only used once, and for an exact time. It needs no key, because nothing is drawn for it.
    pub fn arm_once(&mut self, timer: &T, ticks: u32, now: Micros) -> (Option<Micros>, Micros) {
        let before = self.forget(timer);
        let due = now.saturating_add(real_time(u64::from(ticks) * TICK_US, self.fast_ppm));
        let armed = Some(ArmedTimer { set: now, due, latest: due, window: 0 });
        self.slots.push(Slot { timer: timer.clone(), key: 0, ordinal: 0, armed });
        (before, due)
    }

    /// Like [`Timers::disarm`], but nothing is left of the timer.
    pub fn forget(&mut self, timer: &T) -> Option<Micros> {
        let at = self.slots.iter().position(|slot| slot.timer == *timer)?;
        self.slots.remove(at).armed.map(|armed| armed.due)
    }

    /// Disarms a timer. Returns when it was due, or `None` if it wasn't armed.
    pub fn disarm(&mut self, timer: &T) -> Option<Micros> {
        self.slots.iter_mut().find(|slot| slot.timer == *timer)?.armed.take().map(|armed| armed.due)
    }

    /// Disarms all timers, and forgets those that are only used once. Returns each with the time it was due.
    pub fn clear(&mut self) -> Vec<(T, Micros)> {
        let armed =
            self.slots.iter_mut().filter_map(|slot| Some((slot.timer.clone(), slot.armed.take()?.due))).collect();
        self.slots.retain(|slot| slot.ordinal > 0);
        armed
    }

    /// The armed timers, each with the time it was set and the time it's due.
    pub fn armed(&self) -> impl Iterator<Item = (T, Micros, Micros)> + '_ {
        self.slots.iter().filter_map(|slot| slot.armed.map(|armed| (slot.timer.clone(), armed.set, armed.due)))
    }

    fn find(&self, timer: &T) -> Option<&ArmedTimer> {
        self.slots.iter().find(|slot| slot.timer == *timer)?.armed.as_ref()
    }

    /// Whether a timer is armed and its shortest time hasn't passed yet.
    pub fn too_early(&self, timer: &T, now: Micros) -> bool {
        self.find(timer).is_some_and(|armed| now < armed.latest.saturating_sub(armed.window))
    }

    /// Returns how many whole ticks of the node's own clock are left until the timer must have fired, or `None` if it
    /// isn't armed.
    ///
    /// This counts to the end of the timer's range, not to its due time. The due time is drawn by the driver and isn't
    /// part of the world, so a world with bounded time gives the same answer.
    pub fn ticks_left(&self, timer: &T, now: Micros) -> Option<u32> {
        let latest = self.find(timer)?.latest;
        let own = u128::from(latest.saturating_sub(now)) * speed(self.fast_ppm) / 1_000_000;
        u32::try_from(own / u128::from(TICK_US)).ok()
    }

    /// Answers a handler's question about a timer, or about the clock itself if there's none.
    pub fn read(&self, timer: Option<&T>, now: Micros) -> Option<u32> {
        if let Some(timer) = timer {
            return self.ticks_left(timer, now);
        }
        let own = (u128::from(now) * speed(self.fast_ppm) / 1_000_000).saturating_add_signed(self.offset.into());
        Some(u32::try_from(own / u128::from(TICK_US)).unwrap_or(u32::MAX))
    }

    /// Moves the clock by this many of its own microseconds, and the armed timers with it. Returns each timer with its
    /// old and new due time.
    pub fn step(&mut self, now: Micros, by: i64) -> Vec<(T, Micros, Micros)> {
        let real = real_time(by.unsigned_abs(), self.fast_ppm);
        let mut moved = Vec::new();
        self.offset = self.offset.saturating_add(by);
        for slot in &mut self.slots {
            let Some(armed) = &mut slot.armed else { continue };
            let before = armed.due;
            armed.step(now, by >= 0, real);
            moved.push((slot.timer.clone(), before, armed.due));
        }
        moved
    }
}

/// How far this clock advances in a million microseconds of real time.
fn speed(fast_ppm: i32) -> u128 {
    u128::try_from(1_000_000 + i64::from(fast_ppm)).expect("a clock runs forward")
}

/// The real time in which this clock advances by `own`.
fn real_time(own: u64, fast_ppm: i32) -> u64 {
    if fast_ppm == 0 {
        return own;
    }
    u64::try_from(u128::from(own) * 1_000_000 / speed(fast_ppm)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn armed(fast_ppm: i32) -> (Timers<String>, Micros) {
        let mut timers = Timers::new(fast_ppm);
        let (_, due) = timers.arm(&"t".to_owned(), &(100..=100), 0, |_, _, _| 0);
        (timers, due)
    }

    #[test]
    fn timers_on_a_fast_clock_fire_early_without_the_node_noticing() {
        let (timers, due) = armed(1_000_000);
        assert_eq!(due, 50_000, "twice as fast: 100 of its milliseconds are 50 real ones");
        assert_eq!(timers.ticks_left(&"t".to_owned(), 0), Some(100));
        assert_eq!(timers.ticks_left(&"t".to_owned(), 25_000), Some(50));
        assert_eq!(armed(-500_000).1, 200_000);
    }

    #[test]
    fn a_clock_that_jumps_ahead_moves_its_timers_closer_but_not_into_the_past() {
        let (mut timers, _) = armed(0);
        assert_eq!(timers.step(10_000, 30_000), [("t".to_owned(), 100_000, 70_000)]);
        assert_eq!(timers.step(10_000, 900_000), [("t".to_owned(), 70_000, 10_000)]);
        assert_eq!(timers.step(10_000, -5_000), [("t".to_owned(), 10_000, 10_000)], "an expired timer stays expired");
        let (mut timers, _) = armed(0);
        assert_eq!(timers.step(10_000, -5_000), [("t".to_owned(), 100_000, 105_000)]);
    }

    #[test]
    fn nothing_is_left_of_timers_that_are_used_once() {
        let (mut timers, _) = armed(0);
        let [one, other] = ["one", "other"].map(str::to_owned);
        assert_eq!(timers.arm_once(&one, 5, 1_000), (None, 6_000));
        assert_eq!(timers.arm_once(&one, 7, 1_000), (Some(6_000), 8_000));
        timers.arm_once(&other, 1, 0);
        assert_eq!((timers.forget(&one), timers.slots.len()), (Some(8_000), 2));
        assert_eq!((timers.clear().len(), timers.slots.len()), (2, 1));
    }

    #[test]
    fn a_timer_with_a_range_can_fire_once_its_shortest_time_has_passed() {
        let mut timers = Timers::new(0);
        let timer = "t".to_owned();
        let (_, due) = timers.arm(&timer, &(10..=30), 1_000, |_, _, _| 7_000);
        assert_eq!((due, timers.ticks_left(&timer, 1_000)), (18_000, Some(30)), "the node only sees the upper bound");
        assert!(timers.too_early(&timer, 10_999) && !timers.too_early(&timer, 11_000));
        timers.step(2_000, -4_000);
        assert!(timers.too_early(&timer, 14_999) && !timers.too_early(&timer, 15_000));
        assert_eq!((timers.ticks_left(&timer, 2_000), timers.armed().next()), (Some(33), Some((timer, 1_000, 22_000))));
    }
}
