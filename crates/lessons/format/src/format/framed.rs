//! Reads two structs from one JSON object: the fields that all steps have, and those of one kind. With
//! `#[serde(flatten)]`, serde couldn't reject unknown fields or report the line of an error.

use std::{fmt, marker::PhantomData};

use serde::{
    Deserialize, Deserializer,
    de::{DeserializeSeed, Error, IntoDeserializer, MapAccess, Visitor},
    forward_to_deserialize_any,
};

/// The fields that all kinds share. Only the first one is required.
pub trait SharedFields: Default {
    /// Their names in Rust. In JSON, they have hyphens.
    const NAMES: &[&str];

    /// Reads the value of the field with this name in Rust.
    fn read<'de, A: MapAccess<'de>>(&mut self, name: &str, map: &mut A) -> Result<(), A::Error>;
}

pub struct Framed<S, T>(pub S, pub T);

impl<'de, S: SharedFields, T: Deserialize<'de>> Deserialize<'de> for Framed<S, T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(FramedVisitor(PhantomData))
    }
}

struct FramedVisitor<S, T>(PhantomData<(S, T)>);

impl<'de, S: SharedFields, T: Deserialize<'de>> Visitor<'de> for FramedVisitor<S, T> {
    type Value = Framed<S, T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("struct Step")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        let mut fields = Fields { map, shared: S::default(), seen: Vec::new(), own: &[] };
        let own = T::deserialize(&mut fields)?;
        Ok(Framed(fields.shared, own))
    }
}

/// Keeps the shared fields, and passes on the others.
struct Fields<S, A> {
    map: A,
    shared: S,
    seen: Vec<&'static str>,
    /// The names of the kind's own fields.
    own: &'static [&'static str],
}

impl<'de, S: SharedFields, A: MapAccess<'de>> Fields<S, A> {
    fn next_own_key(&mut self) -> Result<Option<String>, A::Error> {
        let in_json = |name: &&str| name.replace('_', "-");
        while let Some(key) = self.map.next_key::<String>()? {
            if self.own.contains(&key.as_str()) {
                return Ok(Some(key));
            }
            let Some(name) = S::NAMES.iter().find(|name| in_json(name) == key) else {
                let known = S::NAMES.iter().chain(self.own).map(in_json).collect::<Vec<_>>().join("`, `");
                return Err(Error::custom(format_args!("unknown field `{key}`, expected one of `{known}`")));
            };
            if self.seen.contains(name) {
                return Err(Error::custom(format_args!("duplicate field `{key}`")));
            }
            self.seen.push(name);
            self.shared.read(name, &mut self.map)?;
        }
        if self.seen.contains(&S::NAMES[0]) { Ok(None) } else { Err(Error::missing_field(S::NAMES[0])) }
    }
}

impl<'de, S: SharedFields, A: MapAccess<'de>> MapAccess<'de> for Fields<S, A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, A::Error> {
        self.next_own_key()?.map(|key| seed.deserialize(key.as_str().into_deserializer())).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}

impl<'de, S: SharedFields, A: MapAccess<'de>> Deserializer<'de> for &mut Fields<S, A> {
    type Error = A::Error;

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        own: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, A::Error> {
        self.own = own;
        visitor.visit_map(self)
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, A::Error> {
        visitor.visit_map(self)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct
        seq tuple tuple_struct map enum identifier ignored_any
    }
}
