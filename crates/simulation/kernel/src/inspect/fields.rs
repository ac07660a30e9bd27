//! Turns values that can be serialized into fields to show.

use core::fmt;

use serde::ser::{self, Serialize};

use super::{Field, FieldValue};
use crate::SharedVec;

/// Returns the fields of a state, a disk or a message, with the names that they're serialized with.
///
/// An enum is shown as its variant's name, followed by the variant's fields: `role: candidate`, `votes: {n1, n2}`. A
/// single value without a name is called like its type. Values without fields are left out, and anything below the
/// second level is written on one line. To show a value in another way, serialize it in another way.
pub fn fields(value: &impl Serialize) -> Vec<Field> {
    match value.serialize(TreeSerializer) {
        Ok(Tree::Fields(fields) | Tree::Variant(_, fields)) => fields,
        Ok(Tree::Text(..) | Tree::List(_)) | Err(Unreadable) => Vec::new(),
    }
}

/// Serializes only the newest items of a log, for disks that keep all: `#[serde(serialize_with = "newest")]`.
pub fn newest<T: Clone + Serialize, S: ser::Serializer>(log: &SharedVec<T>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(log.iter_from(log.len().saturating_sub(8)))
}

/// A value after serialization.
enum Tree {
    /// A single value, and its type's name if it's a newtype.
    Text(String, Option<Name>),
    List(Vec<String>),
    Fields(Vec<Field>),
    Variant(&'static str, Vec<Field>),
}

impl Tree {
    /// Adds this value to its parent's fields.
    fn add_to(self, fields: &mut Vec<Field>, name: String) {
        let (value, siblings) = match self {
            Tree::Text(text, _) => (FieldValue::One(text), Vec::new()),
            Tree::List(items) => (FieldValue::Many(items), Vec::new()),
            Tree::Fields(inner) if inner.is_empty() => return,
            Tree::Fields(inner) => (FieldValue::Fields(inner.into_iter().map(flat).collect()), Vec::new()),
            Tree::Variant(variant, inner) => (FieldValue::One(variant.to_owned()), inner),
        };
        fields.push(Field { name, value });
        fields.extend(siblings);
    }

    /// Formats this value on one line, as an item of a list.
    fn line(self) -> String {
        match self {
            Tree::Text(text, _) => text,
            Tree::List(items) => items.join(" "),
            Tree::Fields(fields) => line(fields),
            Tree::Variant(variant, fields) => format!("{variant} {}", line(fields)).trim_end().to_owned(),
        }
    }
}

fn line(fields: Vec<Field>) -> String {
    let text = |field: Field| match field.value {
        FieldValue::One(text) => format!("{}={text}", field.name),
        FieldValue::Many(items) => format!("{}={}", field.name, items.join(" ")),
        FieldValue::Fields(fields) => line(fields),
    };
    fields.into_iter().map(text).collect::<Vec<_>>().join(" ")
}

fn flat(field: Field) -> Field {
    match field.value {
        FieldValue::Fields(inner) => Field { name: field.name, value: FieldValue::One(line(inner)) },
        _ => field,
    }
}

/// Serde requires an error type, but none of our values causes an error.
#[derive(Debug)]
struct Unreadable;

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this value can't be serialized")
    }
}

impl core::error::Error for Unreadable {}

impl ser::Error for Unreadable {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self
    }
}

type Serialized<T = Tree> = Result<T, Unreadable>;
type Name = &'static str;

/// Serializes one value into a [`Tree`].
struct TreeSerializer;

/// Collects the parts of a list, tuple, map or struct.
struct Parts {
    variant: Option<Name>,
    /// The key of a map's next value.
    key: String,
    items: Vec<String>,
    fields: Vec<Field>,
}

impl Parts {
    fn new(variant: Option<Name>) -> Serialized<Self> {
        Ok(Self { variant, key: String::new(), items: Vec::new(), fields: Vec::new() })
    }

    fn item(&mut self, value: &(impl Serialize + ?Sized)) -> Serialized<()> {
        self.items.push(value.serialize(TreeSerializer)?.line());
        Ok(())
    }

    fn tree(self) -> Tree {
        match self.variant {
            Some(variant) => Tree::Variant(variant, self.fields),
            None => Tree::Fields(self.fields),
        }
    }

    /// Formats a tuple on one line.
    fn row(self) -> Tree {
        let parts: Vec<_> = self.variant.map(str::to_owned).into_iter().chain(self.items).collect();
        Tree::Text(parts.join(" "), None)
    }
}

macro_rules! parts {
    ($($kind:ident: $add:ident($self:ident $(, $name:ident: $type:ty)?; $value:ident) $body:expr, $end:expr;)*) => {$(
        impl ser::$kind for Parts {
            type Ok = Tree;
            type Error = Unreadable;

            fn $add<T: Serialize + ?Sized>(&mut $self $(, $name: $type)?, $value: &T) -> Serialized<()> {
                $body
            }

            fn end(self) -> Serialized {
                Ok($end(self))
            }
        }
    )*};
}

parts! {
    SerializeSeq: serialize_element(self; value) self.item(value), |parts: Self| Tree::List(parts.items);
    SerializeTuple: serialize_element(self; value) self.item(value), Self::row;
    SerializeTupleStruct: serialize_field(self; value) self.item(value), Self::row;
    SerializeTupleVariant: serialize_field(self; value) self.item(value), Self::row;
    SerializeStruct: serialize_field(self, name: Name; value) {
        value.serialize(TreeSerializer)?.add_to(&mut self.fields, name.to_owned());
        Ok(())
    }, Self::tree;
    SerializeStructVariant: serialize_field(self, name: Name; value) {
        ser::SerializeStruct::serialize_field(self, name, value)
    }, Self::tree;
}

impl ser::SerializeMap for Parts {
    type Ok = Tree;
    type Error = Unreadable;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Serialized<()> {
        self.key = key.serialize(TreeSerializer)?.line();
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Serialized<()> {
        let key = core::mem::take(&mut self.key);
        value.serialize(TreeSerializer)?.add_to(&mut self.fields, key);
        Ok(())
    }

    fn end(self) -> Serialized {
        Ok(self.tree())
    }
}

macro_rules! texts {
    ($($method:ident: $type:ty),* $(,)?) => {$(
        fn $method(self, value: $type) -> Serialized {
            Ok(Tree::Text(value.to_string(), None))
        }
    )*};
}

impl ser::Serializer for TreeSerializer {
    type Ok = Tree;
    type Error = Unreadable;
    type SerializeSeq = Parts;
    type SerializeTuple = Parts;
    type SerializeTupleStruct = Parts;
    type SerializeTupleVariant = Parts;
    type SerializeMap = Parts;
    type SerializeStruct = Parts;
    type SerializeStructVariant = Parts;

    texts! {
        serialize_bool: bool, serialize_char: char, serialize_str: &str, serialize_f32: f32, serialize_f64: f64,
        serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64,
    }

    fn serialize_bytes(self, value: &[u8]) -> Serialized {
        value.serialize(self)
    }

    fn serialize_none(self) -> Serialized {
        self.serialize_str("none")
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Serialized {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Serialized {
        Ok(Tree::Fields(Vec::new()))
    }

    fn serialize_unit_struct(self, _: Name) -> Serialized {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: Name, _: u32, variant: Name) -> Serialized {
        Ok(Tree::Variant(variant, Vec::new()))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: Name, value: &T) -> Serialized {
        let tree = value.serialize(self)?;
        Ok(if let Tree::Text(text, _) = tree { Tree::Text(text, Some(name)) } else { tree })
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(self, _: Name, _: u32, variant: Name, value: &T) -> Serialized {
        let mut fields = Vec::new();
        match value.serialize(self)? {
            Tree::Fields(inner) => fields = inner,
            Tree::Text(text, Some(name)) => fields.push(Field::one(&name.to_ascii_lowercase(), text)),
            other => other.add_to(&mut fields, variant.to_owned()),
        }
        Ok(Tree::Variant(variant, fields))
    }

    fn serialize_seq(self, _: Option<usize>) -> Serialized<Parts> {
        Parts::new(None)
    }

    fn serialize_tuple(self, _: usize) -> Serialized<Parts> {
        Parts::new(None)
    }

    fn serialize_tuple_struct(self, _: Name, _: usize) -> Serialized<Parts> {
        Parts::new(None)
    }

    fn serialize_tuple_variant(self, _: Name, _: u32, variant: Name, _: usize) -> Serialized<Parts> {
        Parts::new(Some(variant))
    }

    fn serialize_map(self, _: Option<usize>) -> Serialized<Parts> {
        Parts::new(None)
    }

    fn serialize_struct(self, _: Name, _: usize) -> Serialized<Parts> {
        Parts::new(None)
    }

    fn serialize_struct_variant(self, _: Name, _: u32, variant: Name, _: usize) -> Serialized<Parts> {
        Parts::new(Some(variant))
    }
}
