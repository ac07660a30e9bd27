//! A partial order of calls, as a matrix of bits.

use super::{OutOfSteps, Steps};

/// Which calls come before which. It's always transitive and has no cycles.
#[derive(Clone)]
pub struct Order {
    /// The number of words in a row. Each call has a row with the calls that come before it.
    width: usize,
    bits: Vec<u64>,
}

impl Order {
    /// The smallest order in which each call comes after its direct causes, or `None` if they form a cycle.
    pub fn of(causes: &[[Option<usize>; 2]], steps: &mut Steps) -> Result<Option<Self>, OutOfSteps> {
        let width = causes.len().div_ceil(64);
        steps.spend(causes.len() * width)?;
        let mut order = Self { width, bits: vec![0; causes.len() * width] };
        let mut is_done = vec![false; causes.len()];
        for first in 0..causes.len() {
            let mut path = vec![first];
            while let Some(&call) = path.last() {
                let direct = causes[call].into_iter().flatten();
                match direct.clone().find(|cause| !is_done[*cause]) {
                    Some(_) if path.len() > causes.len() => return Ok(None),
                    Some(cause) => path.push(cause),
                    None => {
                        direct.for_each(|cause| order.inherit(cause, call));
                        is_done[call] = true;
                        path.pop();
                    }
                }
            }
        }
        Ok(Some(order))
    }

    pub fn is_before(&self, earlier: usize, later: usize) -> bool {
        self.bits[later * self.width + earlier / 64] >> (earlier % 64) & 1 == 1
    }

    /// Puts one call before another. Returns `false` if the order already says the opposite.
    pub fn add(&mut self, earlier: usize, later: usize, steps: &mut Steps) -> Result<bool, OutOfSteps> {
        if self.is_before(later, earlier) {
            return Ok(false);
        }
        if !self.is_before(earlier, later) {
            steps.spend(self.bits.len())?;
            for call in 0..self.bits.len() / self.width {
                if call == later || self.is_before(later, call) {
                    self.inherit(earlier, call);
                }
            }
        }
        Ok(true)
    }

    /// Puts `earlier` and everything before it before `later`.
    fn inherit(&mut self, earlier: usize, later: usize) {
        for word in 0..self.width {
            self.bits[later * self.width + word] |= self.bits[earlier * self.width + word];
        }
        self.bits[later * self.width + earlier / 64] |= 1 << (earlier % 64);
    }
}
