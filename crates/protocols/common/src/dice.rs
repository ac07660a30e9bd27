//! Repeatable random choices for protocols.

use std::hash::Hash;

use quorum_kernel::digest;

/// Each roll is a function of the run's seed and a key, such as a job's number. So it needs no state, and two policies can
/// get the same jobs. Set the seed in [`LabProtocol::set_seed`](quorum_kernel::LabProtocol::set_seed). A search only sees
/// one seed's choices.
#[derive(Clone, Copy, Debug, Default)]
pub struct Dice(pub u64);

/// The number of bits after the point in a logarithm.
pub const FRACTION_BITS: u32 = 20;
/// The natural logarithm of 2, with as many bits after the point.
const LN_2: u128 = 726_817;

impl Dice {
    /// A number below `bound`, or 0 if that's 0.
    pub fn below(self, key: impl Hash, bound: u32) -> u32 {
        let scaled = (u128::from(digest(&(self.0, key))) * u128::from(bound)) >> 64;
        u32::try_from(scaled).expect("it's below the bound")
    }

    /// An exponentially distributed number with the mean `total / count`, rounded. It's −ln u times the mean, for a
    /// uniform u.
    pub fn exponential(self, key: impl Hash, total: u32, count: u32) -> u32 {
        let minus_log2 = (32 << FRACTION_BITS) - log2(self.below(key, u32::MAX) + 1);
        let doubled =
            (u128::from(minus_log2) * LN_2 * u128::from(total) / u128::from(count)) >> (2 * FRACTION_BITS - 1);
        u32::try_from(doubled.div_ceil(2)).unwrap_or(u32::MAX)
    }
}

/// The natural logarithm of a fraction that's at least 1, in fixed point. Unlike `f64::ln`, it's the same on every machine.
pub fn ln(numerator: u32, denominator: u32) -> u64 {
    ((log2(numerator) - log2(denominator)) * LN_2 as u64) >> FRACTION_BITS
}

/// The binary logarithm in fixed point. Squaring a number doubles its logarithm, which shows the next bit.
fn log2(number: u32) -> u64 {
    let mut logarithm = u64::from(number.ilog2());
    // From 1 to 2, with 31 bits after the point.
    let mut rest = u64::from(number << number.leading_zeros());
    for _ in 0..FRACTION_BITS {
        rest = (rest * rest) >> 31;
        let bit = rest >> 32;
        (logarithm, rest) = (logarithm << 1 | bit, rest >> bit);
    }
    logarithm
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_logarithm_agrees_with_floating_point() {
        for number in [1, 2, 3, 10, 65_537, 3_000_000_000, u32::MAX] {
            let exact = f64::from(number).log2() * f64::from(1 << FRACTION_BITS);
            assert!((log2(number) as f64 - exact).abs() < 2.0, "{number}");
        }
    }

    #[test]
    fn exponential_numbers_have_their_mean_and_their_tail() {
        let rolls: Vec<u32> = (0..100_000_u32).map(|key| Dice(1).exponential(key, 1_000, 10)).collect();
        assert!((9_900_000..10_100_000).contains(&rolls.iter().sum::<u32>()));
        // e to the power of −3 is 4.98 %.
        assert!((4_750..5_250).contains(&rolls.iter().filter(|roll| **roll >= 300).count()));
    }

    #[test]
    fn a_roll_depends_on_the_seed_and_the_key() {
        let roll = |seed, key: u32| Dice(seed).below(key, u32::MAX);
        assert!(roll(1, 1) != roll(1, 2) && roll(1, 1) != roll(2, 1));
    }
}
