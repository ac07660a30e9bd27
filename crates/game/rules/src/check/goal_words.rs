//! Finds a goal's mistyped values, keys and nodes. A condition about one is just false, so its level would seem impossible.

use std::collections::BTreeSet;

use quorum_kernel::{Members, NodeId, text};
use serde_json::{Value, json};

use crate::{
    AnyBoard, Solution,
    format::{Challenge, Fault, Game},
};

/// Fails if a goal names something that's neither in the position's moves and verbs, nor on its board.
pub fn check(game: &Game, board: AnyBoard, challenge: &Challenge, options: &[String]) -> Result<(), Fault> {
    let arena = game.open(board, challenge, options)?;
    let labels = json!([&challenge.start, &challenge.twin, Vec::from_iter(challenge.verbs.keys()), board.own_values]);
    let mut known = Known { asked: words_in(&labels), shown: words_in(&json!(arena.frames(&[]))) };
    let cluster = game.choice(&challenge.cluster, options);
    let members = Members { servers: cluster.servers, clients: cluster.clients };
    for (index, when) in challenge.goal.iter().enumerate().filter_map(|(index, it)| Some((index, it.when.as_ref()?))) {
        for name in strings(when) {
            let node = name.parse::<NodeId>().ok();
            // A field with fixed choices, such as a role, would refuse a made-up word.
            let is_free_text = || {
                let mut other = challenge.clone();
                other.goal[index].when = Some(with_replaced(when, name, "made-up"));
                game.open(board, &other, options).is_ok()
            };
            if known.has(name) || node.map_or_else(|| !is_free_text(), |node| members.index(node).is_some()) {
                continue;
            }
            // A liar can invent a value on the way.
            if let Solution::Moves(way) = arena.solve(&[]) {
                known.shown.extend(words_in(&json!(arena.frames(&way))));
            }
            if !known.has(name) {
                return Err(Fault::new(format!("goal[{index}]"), text!("level-no-value", name)));
            }
        }
    }
    Ok(())
}

struct Known {
    /// The words in moves and verbs.
    asked: BTreeSet<String>,
    /// The words on the board, such as a store's first values.
    shown: BTreeSet<String>,
}

impl Known {
    fn has(&self, name: &str) -> bool {
        words(name).all(|word| self.asked.contains(word) || self.shown.contains(word) || self.is_appended(word))
    }

    /// Whether appending values to each other can give this one.
    fn is_appended(&self, word: &str) -> bool {
        let mut ends = BTreeSet::from([0]);
        while let Some(end) = ends.pop_first().filter(|_| self.asked.contains("append")) {
            if end == word.len() {
                return true;
            }
            ends.extend(self.asked.iter().filter(|next| word[end..].starts_with(*next)).map(|next| end + next.len()));
        }
        false
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

fn words_in(json: &Value) -> BTreeSet<String> {
    strings(json).into_iter().flat_map(words).map(str::to_owned).collect()
}

/// All strings at any depth, without the names of fields.
fn strings(json: &Value) -> Vec<&str> {
    match json {
        Value::String(text) => vec![text],
        Value::Array(items) => items.iter().flat_map(strings).collect(),
        Value::Object(fields) => fields.values().flat_map(strings).collect(),
        _ => Vec::new(),
    }
}

fn with_replaced(json: &Value, old: &str, new: &str) -> Value {
    match json {
        Value::String(text) if text == old => new.into(),
        Value::Array(items) => items.iter().map(|item| with_replaced(item, old, new)).collect(),
        Value::Object(fields) => fields.iter().map(|(name, it)| (name, with_replaced(it, old, new))).collect(),
        other => other.clone(),
    }
}
