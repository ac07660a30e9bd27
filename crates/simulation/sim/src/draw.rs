//! Keyed draws: each random number is a function of its key, not the next item in a stream.
//!
//! A draw is `f(seed, purpose, owner, ordinal)`. Dropping one message therefore doesn't change any other draw, and two
//! variants of a protocol can be compared under the same random events.

use rand::{Rng, SeedableRng, rngs::Xoshiro256PlusPlus};

/// What a random number decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u64)]
pub enum Purpose {
    /// How long a message takes.
    Latency = 1,
    /// Whether a message is lost.
    Loss = 2,
    /// Whether a message is duplicated.
    Duplication = 3,
    /// How long a timer runs, within its range.
    Timer = 4,
    /// Which faults a sweep injects, and when.
    Fault = 5,
}

/// Returns the random number for a key: uniform over all 64-bit numbers, and the same on every machine.
///
/// This is xoshiro256++ (Blackman and Vigna 2021), seeded with SplitMix64 as its authors recommend. The parts of the
/// key are mixed into the seed one by one, with the finalizer of SplitMix64 (Steele, Lea and Flood 2014).
pub fn draw(seed: u64, purpose: Purpose, owner: u64, ordinal: u64) -> u64 {
    let key = [purpose as u64, owner, ordinal].iter().fold(seed, |key, part| finalize(key ^ finalize(*part)));
    Xoshiro256PlusPlus::seed_from_u64(key).next_u64()
}

/// Maps a draw to `0..bound`. Returns 0 if `bound` is 0.
pub fn below(draw: u64, bound: u64) -> u64 {
    // Multiply-shift (Lemire 2019) without rejection: the bias is under bound / 2^64.
    u64::try_from((u128::from(draw) * u128::from(bound)) >> 64).expect("below 2^64")
}

fn finalize(x: u64) -> u64 {
    let x = x.wrapping_add(0x9E37_79B9_7F4A_7C15);
    let x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    let x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    x ^ (x >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draw_depends_on_every_part_of_its_key_and_on_nothing_else() {
        let base = draw(42, Purpose::Latency, 7, 3);
        assert_eq!(base, draw(42, Purpose::Latency, 7, 3));
        for other in [
            draw(43, Purpose::Latency, 7, 3),
            draw(42, Purpose::Loss, 7, 3),
            draw(42, Purpose::Latency, 8, 3),
            draw(42, Purpose::Latency, 7, 4),
        ] {
            assert_ne!(base, other);
        }
    }

    #[test]
    fn draws_below_a_bound_are_spread_evenly() {
        let mut counts = [0_u32; 10];
        for ordinal in 0..10_000 {
            counts[usize::try_from(below(draw(1, Purpose::Timer, 0, ordinal), 10)).unwrap()] += 1;
        }
        assert!(counts.iter().all(|count| (900..1100).contains(count)), "{counts:?}");
    }
}
