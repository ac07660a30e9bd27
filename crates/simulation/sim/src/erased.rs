//! A protocol's values without their types.

use core::{
    any::Any,
    cmp::Ordering,
    fmt::{self, Debug, Display},
    hash::{Hash, Hasher},
};
use std::rc::Rc;

use quorum_kernel::Vocabulary;

/// Stands in for any protocol. A `Run<Erased>` learns its protocol when it's created, from a
/// [`ProtocolInfo`](crate::ProtocolInfo).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Erased {}

impl Vocabulary for Erased {
    type Write = ErasedValue;
    type Message = ErasedValue;
    type Timer = ErasedLabel;
    type Request = ErasedLabel;
    type Reply = ErasedValue;
    type Note = ErasedValue;
}

/// A message, write, reply or note of any protocol. Its [`ProtocolInfo`](crate::ProtocolInfo) can say more about it.
#[derive(Clone)]
pub struct ErasedValue(Rc<dyn Comparable>);

/// A timer or request of any protocol. It prints, sorts and hashes like the value in it, so a run doesn't depend on
/// whether its types are erased.
#[derive(Clone)]
pub struct ErasedLabel(Rc<dyn Sortable>);

trait Comparable: Any {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: Any + Eq> Comparable for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

trait Sortable: Comparable + Display {
    fn compare(&self, other: &dyn Any) -> Ordering;
    fn hash_into(&self, hasher: &mut dyn Hasher);
}

impl<T: Any + Ord + Hash + Display> Sortable for T {
    fn compare(&self, other: &dyn Any) -> Ordering {
        self.cmp(downcast(other))
    }

    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

pub(crate) fn downcast<T: Any>(value: &dyn Any) -> &T {
    value.downcast_ref().expect("a run only has values of its own protocol")
}

impl ErasedValue {
    pub(crate) fn new(value: impl Any + Eq) -> Self {
        Self(Rc::new(value))
    }

    /// The value with its type, or `None` if it has another one.
    pub fn downcast<T: Any>(&self) -> Option<&T> {
        <dyn Any>::downcast_ref(&*self.0)
    }

    pub(crate) fn get<T: Any>(&self) -> &T {
        downcast(&*self.0)
    }
}

impl ErasedLabel {
    pub(crate) fn new(value: impl Any + Ord + Hash + Display) -> Self {
        Self(Rc::new(value))
    }

    /// The value with its type, or `None` if it has another one.
    pub fn downcast<T: Any>(&self) -> Option<&T> {
        <dyn Any>::downcast_ref(&*self.0)
    }

    pub(crate) fn get<T: Any>(&self) -> &T {
        downcast(&*self.0)
    }
}

impl PartialEq for ErasedValue {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || (*self.0).equals(&*other.0)
    }
}

impl Eq for ErasedValue {}

impl Debug for ErasedValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ErasedValue").finish_non_exhaustive()
    }
}

impl PartialEq for ErasedLabel {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || (*self.0).equals(&*other.0)
    }
}

impl Eq for ErasedLabel {}

impl PartialOrd for ErasedLabel {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for ErasedLabel {
    fn cmp(&self, other: &Self) -> Ordering {
        (*self.0).compare(&*other.0)
    }
}

impl Hash for ErasedLabel {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (*self.0).hash_into(hasher);
    }
}

impl Display for ErasedLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Debug for ErasedLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Display::fmt(self, f)
    }
}

#[cfg(test)]
mod tests {
    use quorum_kernel::digest;

    use super::*;

    #[test]
    fn a_label_behaves_like_the_value_in_it() {
        let [nine, ten] = [9_usize, 10].map(ErasedLabel::new);
        assert!(nine < ten, "it doesn't sort by its text");
        assert!(nine == ErasedLabel::new(9_usize) && nine != ten);
        assert_eq!((ten.to_string(), digest(&ten)), ("10".to_owned(), digest(&10_usize)));
        assert_eq!(digest(&ErasedLabel::new("put x 1")), digest(&"put x 1"));
    }
}
