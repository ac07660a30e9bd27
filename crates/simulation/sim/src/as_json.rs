//! Encodes a value as a JSON text within the bytes between the page and an engine. It's for types that postcard doesn't
//! support, such as those whose fields can be left out.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, de::DeserializeOwned, ser};

/// Writes the value as a string.
pub fn serialize<T: Serialize, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
    serde_json::to_string(value).map_err(ser::Error::custom)?.serialize(serializer)
}

/// Reads the value from a string.
pub fn deserialize<'de, T: DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    serde_json::from_str(&String::deserialize(deserializer)?).map_err(de::Error::custom)
}

/// The same for a field that's also part of a JSON file, where it stays as it is.
pub mod if_binary {
    use super::*;

    /// Writes the value, as a string if the format is binary.
    pub fn serialize<T: Serialize, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() { value.serialize(serializer) } else { super::serialize(value, serializer) }
    }

    /// Reads the value, from a string if the format is binary.
    pub fn deserialize<'de, T: DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
        if deserializer.is_human_readable() { T::deserialize(deserializer) } else { super::deserialize(deserializer) }
    }
}
