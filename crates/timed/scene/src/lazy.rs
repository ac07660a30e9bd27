//! Parts of a scene that the page only decodes if it reads them.

use std::{fmt, ops::Deref, sync::OnceLock};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::DeserializeOwned};

/// A value that stays encoded until it's read. A scene can have hundreds of messages, events and bars, and the page shows the
/// details of only a few.
#[derive(Clone)]
pub struct Lazy<T> {
    bytes: Vec<u8>,
    value: OnceLock<T>,
}

impl<T: Serialize> From<T> for Lazy<T> {
    fn from(value: T) -> Self {
        Self { bytes: postcard::to_vec(&value).expect("plain data"), value: value.into() }
    }
}

impl<T: DeserializeOwned> Deref for Lazy<T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.value.get_or_init(|| postcard::from_bytes(&self.bytes).expect("a page and its engines are built together"))
    }
}

impl<T> PartialEq for Lazy<T> {
    fn eq(&self, other: &Self) -> bool {
        self.bytes == other.bytes
    }
}

impl<T> Eq for Lazy<T> {}

impl<T: DeserializeOwned + fmt::Debug> fmt::Debug for Lazy<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        T::fmt(self, f)
    }
}

impl<T> Serialize for Lazy<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.bytes)
    }
}

impl<'de, T> Deserialize<'de> for Lazy<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self { bytes: <&[u8]>::deserialize(deserializer)?.to_vec(), value: OnceLock::new() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_decoded_when_it_is_read() {
        let sent = postcard::to_vec(&Lazy::from(vec![7, 300])).expect("plain data");
        let received: Lazy<Vec<i32>> = postcard::from_bytes(&sent).expect("the same version");
        assert_eq!(received.value.get(), None);
        assert_eq!(*received, [7, 300]);
    }
}
