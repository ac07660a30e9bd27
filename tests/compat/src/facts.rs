//! Reduces results to the facts that a release promises, and compares them.

use serde_json::{Map, Value, json};

/// Keys whose values are wording, which can improve. Only the keys inside them count.
const WORDING: [&str; 8] = ["about", "detail", "disk", "memory", "output", "status", "takes", "title"];
/// Keys that name an item of a list.
const NAMES: [&str; 3] = ["id", "name", "model"];

/// Lists where `today` breaks what is `frozen`. Objects can gain keys, and everything else has to be equal.
pub fn differences(frozen: &Value, today: &Value) -> Vec<String> {
    let (Value::Object(frozen), Value::Object(today)) = (frozen, today) else {
        return if frozen == today { Vec::new() } else { vec![format!(" was {frozen}, but is {today}")] };
    };
    let compare = |(key, frozen): (&String, &Value)| match today.get(key) {
        None => vec![format!("/{key} is missing")],
        Some(today) => differences(frozen, today).iter().map(|rest| format!("/{key}{rest}")).collect(),
    };
    frozen.iter().flat_map(compare).collect()
}

/// A set of names, as an object, so that it can gain more.
pub fn set<T: ToString>(names: impl IntoIterator<Item = T>) -> Value {
    names.into_iter().map(|name| (name.to_string(), json!(1))).collect()
}

/// A command's JSON without its wording. A list of names, or of objects with names, can gain items. Other lists keep
/// only their length and their items' keys.
pub fn facts(value: &Value) -> Value {
    let name = |item: &Value| NAMES.iter().find_map(|key| Some(item.get(key)?.as_str()?.to_owned()));
    let without_name = |item: &Value| {
        let mut facts = facts(item);
        NAMES.iter().find_map(|key| facts.as_object_mut()?.remove(*key));
        facts
    };
    match value {
        Value::Object(fields) => {
            let reduce = |key: &str, value| if WORDING.contains(&key) { keys(value) } else { facts(value) };
            fields.iter().map(|(key, value)| (key.clone(), reduce(key, value))).collect()
        }
        Value::Array(items) if items.iter().all(Value::is_string) => set(items.iter().filter_map(Value::as_str)),
        Value::Array(items) if items.iter().all(|item| name(item).is_some()) => {
            let named = items.iter().filter_map(|item| Some((name(item)?, without_name(item))));
            named.chain([("[]".to_owned(), keys(value))]).collect()
        }
        Value::Array(items) => json!({ "length": items.len(), "[]": keys(value) }),
        plain => plain.clone(),
    }
}

/// The tree of all keys in a value. The items of a list are merged.
pub fn keys(value: &Value) -> Value {
    fn add(value: &Value, tree: &mut Map<String, Value>) {
        match value {
            Value::Array(items) => items.iter().for_each(|item| add(item, tree)),
            Value::Object(fields) => {
                for (key, value) in fields {
                    add(value, tree.entry(key).or_insert(json!({})).as_object_mut().expect("a tree of objects"));
                }
            }
            _ => {}
        }
    }
    let mut tree = Map::new();
    add(value, &mut tree);
    tree.into()
}

/// A digest (FNV-1a) that doesn't depend on the code under test.
pub fn digest(text: &str) -> String {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, step))
}
