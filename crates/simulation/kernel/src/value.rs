//! The traits that all of a protocol's data has in common.

use core::{fmt::Debug, hash::Hash};

use serde::Serialize;

/// The traits that states, messages and similar types need. Worlds are compared, sorted and hashed by searches, which
/// also share them between threads. The page shows values as they're serialized.
pub trait Value: Clone + Eq + Ord + Hash + Debug + Serialize + Send + Sync + 'static {}
impl<T: Clone + Eq + Ord + Hash + Debug + Serialize + Send + Sync + 'static> Value for T {}
