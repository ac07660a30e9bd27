//! Shrinks a list to the items that matter.

/// Removes items, first in large pieces and then one by one, as long as the rest still has the same effect. In the
/// result, no single item can be removed.
///
/// `reproduce` gets a shorter list. It returns as much of that list as the effect needs, or `None` if the effect is
/// gone.
pub fn shrink<T: Clone>(mut items: Vec<T>, mut reproduce: impl FnMut(&[T]) -> Option<Vec<T>>) -> Vec<T> {
    let mut piece = items.len().div_ceil(2);
    while piece > 0 {
        let before = items.len();
        let mut start = 0;
        while start < items.len() {
            let fewer = [&items[..start], &items[items.len().min(start + piece)..]].concat();
            match reproduce(&fewer) {
                Some(kept) => items = kept,
                None => start += piece,
            }
        }
        piece = match piece {
            // Now that others are gone, it might be possible to remove more.
            1 if items.len() < before => 1,
            1 => 0,
            _ => piece.div_ceil(2),
        };
    }
    items
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_needed_items_are_left() {
        let needs = |wanted: &'static [u32]| {
            move |items: &[u32]| wanted.iter().all(|item| items.contains(item)).then(|| items.to_vec())
        };
        for wanted in [&[][..], &[0], &[99], &[3, 50, 51, 52, 97]] {
            assert_eq!(shrink((0..100).collect(), needs(wanted)), wanted);
        }
    }

    #[test]
    fn removing_a_later_item_can_make_an_earlier_one_removable() {
        // 1 is only needed as long as 2 is in the list.
        let reproduce = |items: &[u32]| (items.contains(&1) || !items.contains(&2)).then(|| items.to_vec());
        assert!(shrink(vec![1, 2], reproduce).is_empty());
        let only_with =
            |items: &[u32]| (items.contains(&3) && (items.contains(&1) || !items.contains(&2))).then(|| items.to_vec());
        assert_eq!(shrink(vec![1, 2, 3], only_with), [3]);
    }
}
