//! Helpers for the conditions that lessons can check.

/// Whether a field of a condition matches a value. A field that's left out matches any value.
pub fn fits<T: PartialEq<U>, U>(expected: &Option<T>, actual: U) -> bool {
    expected.as_ref().is_none_or(|expected| *expected == actual)
}
