//! What a step is about. Goals are made from the predicates in `lesson.schema.json`.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// What a step is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Goal {
    /// The safety property with this ID becomes false.
    Break(String),
    /// This condition becomes true.
    Reach(Value),
    /// The event with this label is the learner's turn.
    Turn(String),
}

/// A predicate, as the schema describes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Predicate {
    /// Its name in `lesson.json`.
    pub name: String,
    /// What it means, in English.
    pub about: String,
    /// Its value, if it has no named arguments.
    pub takes: Option<Argument>,
    /// Each argument's name and type, and whether it's required.
    pub arguments: Vec<(String, Argument, bool)>,
    /// The arguments that a form fills in although they're optional, each with its value.
    pub examples: Vec<(String, Value)>,
}

/// The type of a predicate's argument.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Argument {
    /// A node's ID.
    Node,
    /// A whole number.
    Number,
    /// Any text.
    Text,
    /// One of these values. There are none for a list or a nested condition.
    OneOf(Vec<Value>),
}

impl Goal {
    /// The goal in a step's fields.
    pub fn of(fields: &Value) -> Option<Self> {
        let text = |name: &str| fields[name].as_str().map(str::to_owned);
        let condition = fields.get("until").or(fields["answers"][0].get("when"));
        text("property").map(Self::Break).or(text("on").map(Self::Turn)).or(condition.cloned().map(Self::Reach))
    }
}

impl Predicate {
    /// The predicates of the protocol that has this index among all protocols.
    pub fn all(schema: &Value, protocol: usize) -> Vec<Self> {
        let kinds = follow(schema, &schema["definitions"]["Statement"]["anyOf"][protocol])["oneOf"].as_array();
        kinds.into_iter().flatten().filter_map(|kind| Self::read(schema, kind)).collect()
    }

    fn read(schema: &Value, kind: &Value) -> Option<Self> {
        let (name, content) = kind["properties"].as_object()?.iter().next()?;
        let content = follow(schema, content);
        let argument = |(name, of): (&String, &Value)| {
            let is_required = content["required"].as_array().is_some_and(|names| names.contains(&json!(name)));
            (name.clone(), Argument::read(schema, of), is_required)
        };
        let example = |(name, of): (&String, &Value)| Some((name.clone(), of["examples"].get(0)?.clone()));
        let arguments = || content["properties"].as_object().into_iter().flatten();
        Some(Self {
            name: name.clone(),
            about: kind["description"].as_str()?.replace('\n', " "),
            takes: (content["type"] != "object").then(|| Argument::read(schema, content)),
            arguments: arguments().map(argument).collect(),
            examples: arguments().filter_map(example).collect(),
        })
    }
}

impl Argument {
    fn read(schema: &Value, of: &Value) -> Self {
        let of = follow(schema, of);
        let is = |kind: &str| of["type"] == kind || of["type"][0] == kind;
        let constants = of["oneOf"].as_array().into_iter().flatten().filter_map(|one| one.get("const"));
        let words = Vec::from_iter(of["enum"].as_array().into_iter().flatten().chain(constants).cloned());
        match () {
            () if of == &schema["definitions"]["NodeId"] => Self::Node,
            () if is("integer") => Self::Number,
            () if is("boolean") => Self::OneOf(vec![true.into(), false.into()]),
            () if is("string") && words.is_empty() => Self::Text,
            () => Self::OneOf(words),
        }
    }
}

/// The schema that a reference points to, or `of` itself if it isn't a reference.
fn follow<'a>(schema: &'a Value, of: &'a Value) -> &'a Value {
    let reference = [&of["$ref"], &of["allOf"][0]["$ref"], &of["anyOf"][0]["$ref"]].into_iter().find_map(Value::as_str);
    reference.and_then(|path| schema.pointer(path.strip_prefix('#')?)).unwrap_or(of)
}
