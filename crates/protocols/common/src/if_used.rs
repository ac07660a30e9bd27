//! Fields that a protocol has gained after its runs were stored.

use std::hash::{Hash, Hasher};

use serde::Serialize;

/// A field that only some settings use. While it has its default value, it isn't shown or hashed. So it doesn't change
/// the digests of runs with other settings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(transparent)]
pub struct IfUsed<T>(pub T);

impl<T: Default + PartialEq> IfUsed<T> {
    pub fn is_unused(&self) -> bool {
        self.0 == T::default()
    }
}

impl<T: Default + PartialEq + Hash> Hash for IfUsed<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if !self.is_unused() {
            self.0.hash(hasher);
        }
    }
}
