//! Makes random changes to a text, based on a seed. JSON is changed structurally, so that most results still parse. Any
//! text can be changed by lines and words. The fuzz targets and the smoke test use this to mutate files.

mod code;

pub use code::mutate_code;
use quorum_sim::link;
use serde_json::{Map, Value, json};

/// Tokens that occur in lessons, recordings and links. The fuzzer uses the same dictionary.
const WORDS: &str = include_str!("../fuzz/words.dict");
/// The maximum length of a mutated text, in bytes.
const LENGTH_MAX: usize = 64 * 1024;

/// A SplitMix64 generator, which gives the same random numbers on every platform.
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        ((mixed ^ (mixed >> 31)) % bound.max(1) as u64) as usize
    }

    fn pick<'a, T>(&mut self, choices: &'a [T]) -> &'a T {
        &choices[self.below(choices.len())]
    }
}

/// Makes one to four changes to a text. The same seed gives the same changes.
pub fn mutate(text: &str, seed: u64) -> String {
    let mut rng = Rng(seed);
    let mut changed = truncate(text.to_owned());
    for _ in 0..=rng.below(4) {
        let value = serde_json::from_str::<Value>(&changed);
        changed = match value {
            Ok(mut value) if rng.below(8) > 0 => {
                change_value(&mut value, &mut rng);
                truncate(value.to_string())
            }
            _ => truncate(change_text(&changed, &mut rng)),
        };
    }
    changed
}

fn truncate(mut text: String) -> String {
    text.truncate(text.floor_char_boundary(LENGTH_MAX));
    text
}

/// Changes the recording inside a link's payload, or the payload itself.
pub fn mutate_link(payload: &str, seed: u64) -> String {
    match link::unpack(payload.trim()) {
        Ok(json) if !seed.is_multiple_of(4) => link::pack(&mutate(&json, seed)),
        _ => mutate(payload, seed),
    }
}

/// A random word from the dictionary, without its quotes and escapes.
fn word(rng: &mut Rng) -> String {
    let words: Vec<&str> = WORDS.lines().filter_map(|line| line.strip_prefix('"')?.strip_suffix('"')).collect();
    rng.pick(&words).replace("\\\"", "\"")
}

fn change_text(text: &str, rng: &mut Rng) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let at = rng.below(lines.len());
    let Some(line) = lines.get(at).cloned() else { return word(rng) };
    let places: Vec<usize> = line.char_indices().map(|(place, _)| place).chain([line.len()]).collect();
    let place = *rng.pick(&places);
    match rng.below(6) {
        0 => drop(lines.remove(at)),
        1 => lines.insert(rng.below(lines.len()), line),
        2 => lines.truncate(at),
        3 => lines[at] = vec![line; 2 + rng.below(40)].concat(),
        4 => lines[at] = line[..place].to_owned(),
        _ => lines[at] = format!("{}{}{}", &line[..place], word(rng), &line[place..]),
    }
    lines.join("\n")
}

/// Changes one value somewhere in a tree.
fn change_value(root: &mut Value, rng: &mut Rng) {
    let places = count(root);
    let copied = nth(root, &mut rng.below(places)).cloned().unwrap_or_default();
    let Some(place) = nth(root, &mut rng.below(places)) else { return };
    match (rng.below(6), place) {
        (0, place) => *place = copied,
        (1, place) => *place = edge_case(rng),
        (_, Value::Array(items)) => change_array(items, copied, rng),
        (_, Value::Object(fields)) => change_object(fields, copied, rng),
        (2.., place @ Value::Number(_)) => {
            let number = place.as_i64().unwrap_or_default();
            *place = json!(number.saturating_add(*rng.pick(&[-1, 1, 2, 1_000, -1_000_000_000, i64::MAX])));
        }
        (2.., Value::String(text)) => *text = if rng.below(2) == 0 { word(rng) } else { change_text(text, rng) },
        (_, place) => *place = edge_case(rng),
    }
}

fn change_array(items: &mut Vec<Value>, copied: Value, rng: &mut Rng) {
    let at = rng.below(items.len());
    match rng.below(4) {
        0 if !items.is_empty() => drop(items.remove(at)),
        1 if !items.is_empty() => {
            let item = items[at].clone();
            let times = if count(&item) < 20 { 1 + rng.below(60) } else { 1 };
            items.extend(vec![item; times]);
        }
        2 if items.len() > 1 => items.swap(at, 0),
        _ => items.insert(at, copied),
    }
}

fn change_object(fields: &mut Map<String, Value>, copied: Value, rng: &mut Rng) {
    let names: Vec<String> = fields.keys().cloned().collect();
    let name = if names.is_empty() { String::new() } else { rng.pick(&names).clone() };
    match rng.below(3) {
        0 => drop(fields.remove(&name)),
        1 => {
            let value = fields.remove(&name).unwrap_or_default();
            fields.insert(word(rng).trim_matches(['"', ':']).to_owned(), value);
        }
        _ => drop(fields.insert(word(rng).trim_matches(['"', ':']).to_owned(), copied)),
    }
}

/// A random edge-case value.
fn edge_case(rng: &mut Rng) -> Value {
    match rng.below(9) {
        0 => Value::Null,
        1 => json!(true),
        2 => json!(*rng.pick(&[0, 1, -1, 255, 256, i64::from(u32::MAX), i64::MAX, i64::MIN])),
        3 => json!(u64::MAX),
        4 => json!(1e300),
        5 => json!("x".repeat(*rng.pick(&[0, 1, 50, 500, 5_000]))),
        6 => json!({ "not": { "all": [{ "leader": {} }, { "term-at-least": 2 }] } }),
        7 => (0..*rng.pick(&[3, 30, 126])).fold(json!({ "leader": {} }), |inner, _| json!({ "not": inner })),
        _ => json!(word(rng)),
    }
}

fn count(value: &Value) -> usize {
    1 + match value {
        Value::Array(items) => items.iter().map(count).sum(),
        Value::Object(fields) => fields.values().map(count).sum(),
        _ => 0,
    }
}

/// The value with index `left` in a preorder traversal.
fn nth<'a>(value: &'a mut Value, left: &mut usize) -> Option<&'a mut Value> {
    if *left == 0 {
        return Some(value);
    }
    *left -= 1;
    match value {
        Value::Array(items) => items.iter_mut().find_map(|item| nth(item, left)),
        Value::Object(fields) => fields.values_mut().find_map(|field| nth(field, left)),
        _ => None,
    }
}
