//! The load distribution that theory predicts for a given number of members.

use super::{KEYS, VIRTUAL_NODES};

/// The expected maximum of n samples from a standard normal distribution, for n = 10, 100 and 1,000.
const LARGEST: [(u16, f64); 3] = [(10, 1.5388), (100, 2.5076), (1_000, 3.2414)];

/// The predicted distribution of the members' loads.
#[derive(Clone, Copy, Debug)]
pub struct Theory {
    /// The standard deviation, divided by the mean.
    pub deviation: f64,
    /// The largest load, divided by the mean.
    pub max_load: f64,
}

/// The prediction for a ring. A member's share is the sum of v out of n·v random arcs, so its variance is (n−1)/(n·v+1)
/// times the square of the mean. Sampling the keys adds more variance.
pub fn ring(members: u16) -> Theory {
    let (n, v) = (f64::from(members), f64::from(VIRTUAL_NODES));
    // A sum of v exponential variables has a skewness of 2/√v.
    predict(members, (n - 1.0) / (n * v + 1.0), 2.0 / v.sqrt())
}

/// The prediction if each key goes to an independently chosen random member.
pub fn draws(members: u16) -> Theory {
    predict(members, 0.0, 0.0)
}

fn predict(members: u16, shares: f64, skew: f64) -> Theory {
    let deviation = (shares + (f64::from(members) - 1.0) / KEYS as f64).sqrt();
    let (_, z) = *LARGEST.iter().find(|(n, _)| *n == members).expect("the size is listed in LARGEST");
    // Corrects the tail for skewness, with the first term of the Cornish-Fisher expansion.
    let max_load = 1.0 + deviation * (z + skew * (z * z - 1.0) / 6.0);
    Theory { deviation, max_load }
}

/// The allowed relative error of a standard deviation that's estimated from `members` samples: three standard errors.
pub fn tolerance(members: u16) -> f64 {
    3.0 / (2.0 * f64::from(members)).sqrt()
}
