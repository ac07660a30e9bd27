//! The fields of messages and states as text.

use quorum_kernel::inspect::{Field, FieldValue};

/// A field's value on one line.
pub fn field_text(field: &Field) -> String {
    match &field.value {
        FieldValue::One(value) => value.clone(),
        FieldValue::Many(values) => format!("{{{}}}", values.join(", ")),
        FieldValue::Fields(fields) => field_list(fields, " ", ", "),
    }
}

/// The names and values of several fields on one line.
pub fn field_list(fields: &[Field], after_name: &str, between: &str) -> String {
    Vec::from_iter(fields.iter().map(|field| format!("{}{after_name}{}", field.name, field_text(field)))).join(between)
}
