//! Random numbers for random walks. A seed produces the same sequence on every platform and in every version.

/// SplitMix64: small, stable, and good enough for random walks.
pub struct Random(pub u64);

impl Random {
    pub fn number(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// A number below `bound`.
    pub fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.number() % bound as u64).expect("the number fits in a usize")
    }

    /// Picks an item with a probability proportional to its weight. Returns `None` if all weights are zero.
    pub fn weighed<T>(&mut self, mut items: Vec<T>, weigh: impl Fn(&T) -> usize) -> Option<T> {
        items.retain(|item| weigh(item) > 0);
        let total: usize = items.iter().map(&weigh).sum();
        if total == 0 {
            return None;
        }
        let mut at = self.below(total);
        let index = items.iter().position(|item| match at.checked_sub(weigh(item)) {
            Some(rest) => {
                at = rest;
                false
            }
            None => true,
        });
        index.map(|index| items.swap_remove(index))
    }
}

#[test]
fn the_generator_matches_the_reference_implementation() {
    let mut random = Random(1234567);
    assert_eq!(random.number(), 6457827717110365317, "the first number of the reference implementation");
    assert_eq!(random.weighed(vec![1, 2], |_| 0), None);
}
