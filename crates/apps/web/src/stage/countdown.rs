//! How much time a timer or a message has left.

/// The share of a timer's time that's left.
pub fn time_left(set_us: u64, due_us: u64, now_us: f64) -> f64 {
    let span = due_us.saturating_sub(set_us) as f64;
    if span > 0.0 { ((due_us as f64 - now_us) / span).clamp(0.0, 1.0) } else { 0.0 }
}

/// Microseconds rounded up to whole milliseconds. Only whole milliseconds are shown.
pub fn whole_ms(us: f64) -> u64 {
    (us.max(0.0) / 1000.0).ceil() as u64 * 1000
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_timer_drains_from_full_to_empty() {
        assert_eq!(time_left(100, 200, 100.0), 1.0);
        assert_eq!(time_left(100, 200, 175.0), 0.25);
        assert_eq!(time_left(100, 200, 900.0), 0.0);
        assert_eq!(time_left(100, 100, 100.0), 0.0, "a timer without time is empty");
    }

    #[test]
    fn the_remaining_time_is_rounded_up() {
        assert_eq!(whole_ms(22_001.0), 23_000);
        assert_eq!(whole_ms(-5.0), 0);
    }
}
