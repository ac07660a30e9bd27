//! Generates a JSON Schema for `lesson.json`, which editors use for completion and checks, and the list of each
//! protocol's conditions. Needs the feature `schema`, which the page doesn't use.

use std::borrow::Cow;

use quorum_kernel::{Condition, Family, Fault, LabProtocol, Mode, NodeId, Program, Visitor};
use quorum_sim::VERBS;
use schemars::{JsonSchema, Schema, SchemaGenerator, generate::SchemaSettings, json_schema};
use serde::Serialize;
use serde_json::{Map, Value, json};

use crate::format::{BudgetItem, Lesson, PICTURES, Statement};

/// The key under which draft 7 keeps the schemas of named types. Editors support this draft best.
const DEFINITIONS: &str = "definitions";

impl JsonSchema for Statement {
    fn schema_name() -> Cow<'static, str> {
        "Statement".into()
    }

    /// [`schema`] adds the protocols' conditions.
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "description": "A statement about the cluster." })
    }
}

/// Returns the schema of a protocol's conditions.
struct ConditionSchema<'a>(&'a mut SchemaGenerator);

impl Visitor for ConditionSchema<'_> {
    type Output = Schema;

    fn visit<P: LabProtocol>(self) -> Schema {
        self.0.subschema_for::<Condition<P>>()
    }
}

fn generator() -> SchemaGenerator {
    SchemaSettings::draft07().into_generator()
}

/// The JSON Schema of `lesson.json`, for lessons of these protocols.
pub fn schema<F: Family>() -> Value {
    let mut generator = generator();
    let conditions: Vec<_> = F::IDS.iter().filter_map(|id| F::visit(id, ConditionSchema(&mut generator))).collect();
    let budget_items = generator.subschema_for::<BudgetItem>().to_value();
    let definitions = generator.definitions().clone();
    let mut schema = generator.into_root_schema_for::<Lesson>();
    schema.insert("title".to_owned(), json!("A lesson of Quorum Lab"));
    let mut schema = schema.to_value();
    let mut set = |place: &str, key: &str, value: Value| {
        let place = format!("/{DEFINITIONS}/{place}");
        schema.pointer_mut(&place).unwrap_or_else(|| panic!("the schema has no {place}"))[key] = value;
    };
    // A schema can't depend on which protocol the lesson uses, so it allows the conditions of all of them.
    set("Statement", "anyOf", json!(conditions));
    // Allowed values and examples for fields whose type is only a string or a map.
    set("Scenario/properties/protocol", "enum", json!([F::IDS, &[Program::PROTOCOL]].concat()));
    for place in ["Scenario/properties/mutant", "Cluster/properties/mutant"] {
        set(place, "examples", json!(ids::<F>(|known| known.mutants)));
    }
    for kind in ["Break", "Search"] {
        set(&format!("{kind}/properties/property"), "examples", json!(ids::<F>(|known| known.properties)));
    }
    for place in ["StepSearch/properties/budget", "Write/properties/budget"] {
        set(place, "properties", faults());
        set(place, "additionalProperties", json!(false));
    }
    let items = budget(Definitions(definitions).follow(&budget_items));
    for place in ["Break/properties/budget", "Reach/properties/budget"] {
        set(place, "properties", items.clone());
        set(place, "additionalProperties", json!(false));
    }
    set("Stake/properties/picture", "enum", json!(PICTURES));
    for kind in ["Watch", "Do", "Predict", "Reach", "Break", "Fix", "Search", "Write", "Quiz"] {
        set(&format!("{kind}/properties/controls/items"), "enum", json!(VERBS));
    }
    schema
}

/// The IDs of a protocol's buggy variants and safety properties.
struct KnownIds {
    mutants: Vec<&'static str>,
    properties: Vec<&'static str>,
}

impl Visitor for KnownIds {
    type Output = Self;

    fn visit<P: LabProtocol>(self) -> Self {
        let always = P::properties().iter().filter(|property| property.mode == Mode::Always);
        Self {
            mutants: P::MUTANTS.iter().map(|mutant| mutant.id).collect(),
            properties: always.map(|property| property.id).collect(),
        }
    }
}

/// Collects IDs from all protocols.
fn ids<F: Family>(of: fn(KnownIds) -> Vec<&'static str>) -> Vec<&'static str> {
    let known = F::IDS.iter().filter_map(|id| F::visit(id, KnownIds { mutants: Vec::new(), properties: Vec::new() }));
    known.flat_map(of).collect()
}

/// The schema of each entry that a budget can have, with its description.
fn budget(budget_items: &Value) -> Value {
    let kinds = budget_items.get("oneOf").and_then(Value::as_array).into_iter().flatten();
    let line = |kind: &Value| {
        let word = kind.get("const")?.as_str()?.to_owned();
        Some((word, json!({ "description": description(kind), "type": "integer", "minimum": 0 })))
    };
    kinds.filter_map(line).collect::<Map<_, _>>().into()
}

/// The schema of each fault that a search can allow.
fn faults() -> Value {
    let line = |fault: Fault| (fault.word().to_owned(), json!({ "type": "integer", "minimum": 0, "maximum": 254 }));
    Fault::ALL.into_iter().filter(|fault| *fault != Fault::Request).map(line).collect::<Map<_, _>>().into()
}

/// A predicate that lessons can use in conditions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PredicateDoc {
    /// Its name in `lesson.json`.
    pub name: String,
    /// What it means.
    pub about: String,
    /// The type of its value if it can do without named arguments, such as “a whole number”.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub takes: Option<String>,
    /// Its named arguments.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub arguments: Vec<ArgumentDoc>,
}

/// An argument of a predicate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ArgumentDoc {
    /// The argument's name.
    pub name: String,
    /// What it means.
    pub about: String,
    /// The type of its value, such as “a whole number”.
    pub takes: String,
    /// Whether it's required.
    #[serde(rename = "must")]
    pub is_required: bool,
}

/// The predicates that lessons can use with a protocol. `None` if the protocol doesn't exist.
pub fn predicates<F: Family>(protocol: &str) -> Option<Vec<PredicateDoc>> {
    let mut generator = generator();
    let schema = F::visit(protocol, ConditionSchema(&mut generator))?.to_value();
    let named = Definitions(generator.take_definitions(true));
    let kinds = named.follow(&schema).get("oneOf").and_then(Value::as_array).cloned().unwrap_or_default();
    Some(kinds.iter().filter_map(|kind| named.predicate(kind)).collect())
}

/// The schemas of named types.
struct Definitions(Map<String, Value>);

impl Definitions {
    /// The schema that a reference points to, or `schema` itself if it isn't a reference.
    fn follow<'a>(&'a self, schema: &'a Value) -> &'a Value {
        let reference = schema.get("$ref").or_else(|| schema.pointer("/allOf/0/$ref")).and_then(Value::as_str);
        let name = reference.and_then(|path| path.strip_prefix("#/")?.strip_prefix(DEFINITIONS)?.strip_prefix('/'));
        name.and_then(|name| self.0.get(name)).unwrap_or(schema)
    }

    fn predicate(&self, kind: &Value) -> Option<PredicateDoc> {
        let (name, content) = kind.get("properties")?.as_object()?.iter().next()?;
        // Of several ways to write the arguments, the first one is the complete one.
        let ways = content["anyOf"].as_array().map_or(core::slice::from_ref(content), Vec::as_slice);
        let plain = ways.iter().map(|way| self.follow(way)).find(|way| way["type"] != "object");
        let content = self.follow(ways.first()?);
        let fields = content.get("properties").and_then(Value::as_object);
        let is_required = |name: &str| content["required"].as_array().is_some_and(|all| all.contains(&json!(name)));
        let argument = |(name, schema): (&String, &Value)| ArgumentDoc {
            name: name.clone(),
            about: description(schema),
            takes: self.describe_value(schema),
            is_required: is_required(name),
        };
        Some(PredicateDoc {
            name: name.clone(),
            about: description(kind),
            takes: plain.map(|way| self.describe_value(way)),
            arguments: fields.into_iter().flatten().map(argument).collect(),
        })
    }

    /// Describes the values that a schema allows in a word or two.
    fn describe_value(&self, schema: &Value) -> String {
        let schema = self.follow(schema);
        if let Some(values) = schema.get("enum").and_then(Value::as_array) {
            let words = values.iter().filter(|value| !value.is_null()).map(|value| value.as_str().unwrap_or("…"));
            return words.collect::<Vec<_>>().join(" | ");
        }
        if let Some(any) = schema.get("oneOf").or_else(|| schema.get("anyOf")).and_then(Value::as_array) {
            let words: Vec<_> = any.iter().filter_map(|one| one["const"].as_str()).collect();
            // An optional value is either its own type or `null`.
            let first = any.iter().find(|one| one.get("type").is_none_or(|kind| kind != "null"));
            return match first {
                _ if !words.is_empty() => words.join(" | "),
                Some(first) if any.len() == 2 => self.describe_value(first),
                _ => "a predicate".to_owned(),
            };
        }
        let kinds = schema["type"].as_array().into_iter().flatten().chain([&schema["type"]]);
        match kinds.filter_map(Value::as_str).find(|kind| *kind != "null").unwrap_or_default() {
            "integer" => "a whole number".to_owned(),
            "boolean" => "true | false".to_owned(),
            "string" if schema.get("pattern") == NodeId::json_schema(&mut generator()).get("pattern") => {
                "a node".to_owned()
            }
            "string" => "a text".to_owned(),
            "array" => {
                let items = schema.get("items").map_or_else(String::new, |items| self.describe_value(items));
                format!("a list, each {items}")
            }
            _ => "a predicate".to_owned(),
        }
    }
}

/// A schema's description on one line.
fn description(schema: &Value) -> String {
    let text = schema.get("description").and_then(Value::as_str).unwrap_or_default();
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
