//! Sorts with little code. Each use of the standard library's sort adds kilobytes to a WebAssembly program.
//! Use that one only where speed matters, such as in searches.

use core::cmp::Ordering;

/// A stable sort that's only compiled once for all types.
pub trait CompactSort<T> {
    /// Sorts the items by a key. Items with equal keys keep their order.
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);

    /// Sorts the items.
    fn compact_sort(&mut self)
    where
        T: Ord;
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let swaps = swaps(self.len(), &|a, b| key(&self[a]).cmp(&key(&self[b])));
        swaps.into_iter().for_each(|(a, b)| self.swap(a, b));
    }

    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        let swaps = swaps(self.len(), &|a, b| self[a].cmp(&self[b]));
        swaps.into_iter().for_each(|(a, b)| self.swap(a, b));
    }
}

/// Collects into a `BTreeMap` or a `BTreeSet`. `collect` would sort the items first, with the standard library's sort.
pub trait CompactCollect: Iterator + Sized {
    /// Inserts the items one by one.
    fn compact_collect<C: Default + Extend<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> CompactCollect for I {}

/// Returns the swaps that sort a slice. `compare` takes positions in the unsorted slice.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources: Vec<usize> = (0..length).collect();
    // The positions break ties, so the unstable sort, which has less code, gives a stable result.
    sources.sort_unstable_by(|a, b| compare(*a, *b).then(a.cmp(b)));
    let mut swaps = Vec::new();
    // Follow each cycle of the permutation. A position that's done becomes its own source.
    for start in 0..length {
        let mut position = start;
        loop {
            let source = core::mem::replace(&mut sources[position], position);
            if source == start {
                break;
            }
            swaps.push((position, source));
            position = source;
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn the_result_is_the_same_as_with_the_standard_sort(mut items: Vec<(bool, u8)>) {
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            items.compact_sort_by_key(|item| item.0);
            prop_assert_eq!(&items, &expected);
            expected.sort_unstable();
            items.compact_sort();
            prop_assert_eq!(items, expected);
        }
    }
}
