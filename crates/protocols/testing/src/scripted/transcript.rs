//! Formats fields and texts for transcripts.

use quorum_kernel::{
    Arg, Text,
    inspect::{Field, FieldValue},
};

pub fn fields(fields: &[Field]) -> String {
    fields.iter().map(|field| format!(" {}={}", field.name, shown(&field.value))).collect()
}

pub fn lines(fields: &[Field], prefix: &str) -> String {
    fields.iter().map(|field| format!("{prefix}{}: {}\n", field.name, shown(&field.value))).collect()
}

pub fn shown(value: &FieldValue) -> String {
    match value {
        FieldValue::One(one) => one.clone(),
        FieldValue::Many(many) => format!("{{{}}}", many.join(", ")),
        FieldValue::Fields(inner) => format!("{{{}}}", fields(inner).trim_start()),
    }
}

/// Formats a text as its ID and arguments, so transcripts don't depend on the wording.
pub fn plain(text: &Text) -> String {
    let args: Vec<_> = text.args.iter().map(|(name, value)| format!("{name}={}", argument(value))).collect();
    if args.is_empty() { text.id.clone() } else { format!("{}({})", text.id, args.join(" ")) }
}

pub fn argument(value: &Arg) -> String {
    match value {
        Arg::Number(number) => number.to_string(),
        Arg::Data(data) => data.clone(),
        Arg::Text(text) => plain(text),
        Arg::List(list) => format!("[{}]", list.iter().map(argument).collect::<Vec<_>>().join(", ")),
    }
}

/// The name of an enum's variant, without its fields.
pub fn variant(value: &impl std::fmt::Debug) -> String {
    let shown = format!("{value:?}");
    shown.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default().to_owned()
}
