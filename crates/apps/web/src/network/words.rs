//! Says a message or a part of a state in words. The protocol's text has the templates, and fields are their arguments.

use quorum_kernel::{
    Arg, Text,
    inspect::{Field, FieldValue, Item},
};
use quorum_scene_core::{
    CardsView, FlightView,
    i18n::{kebab_case, known, name, own_name, say},
};

use crate::primitives::with_node_names;

/// Each field's name and value. A list counts as its length. A field with parts is `some`, and they follow as `field-part`.
pub fn values(fields: &[Field]) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for field in fields {
        let name = kebab_case(&field.name);
        match &field.value {
            FieldValue::One(value) => all.push((name, value.clone())),
            FieldValue::Many(items) => all.push((name, items.len().to_string())),
            FieldValue::Fields(parts) => {
                all.extend(values(parts).into_iter().map(|(part, value)| (format!("{name}-{part}"), value)));
                all.push((name, "some".to_owned()));
            }
        }
    }
    all
}

/// Fills a template. `None` if there's no such template, if it lacks a value, or if it says nothing.
pub fn fill(id: String, values: &[(String, String)]) -> Option<String> {
    let argument = |(name, value): &(String, String)| {
        (name.clone(), value.parse().map_or_else(|_| Arg::Data(value.clone()), Arg::Number))
    };
    let words = known(&Text { id, args: values.iter().map(argument).collect() })?;
    (!words.is_empty()).then(|| with_node_names(&words))
}

/// An item's label, in the lesson's words if it has any.
pub fn label(item: &Item) -> String {
    own_name(&item.value).unwrap_or_else(|| with_node_names(&say(&item.words)))
}

/// The item that a message carries.
pub fn cargo<'a>(cards: &'a CardsView, flight: &FlightView) -> Option<&'a Item> {
    cards.picture.as_ref()?.messages.iter().find(|(id, _)| *id == flight.id)?.1.as_ref()
}

/// What a letter says. Without a template, that's the name of its kind.
pub fn of_letter(cards: &CardsView, flight: &FlightView) -> String {
    let mut values = values(&flight.fields);
    if let Some(item) = cargo(cards, flight) {
        values.extend([("item".to_owned(), label(item)), ("item-id".to_owned(), item.value.clone())]);
    }
    let id = format!("{}-letter-{}", cards.texts, kebab_case(&flight.kind));
    fill(id.clone(), &values).or_else(|| fill(id + "-otherwise", &values)).unwrap_or_else(|| name(&flight.kind))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_template_only_speaks_if_it_has_its_values() {
        quorum_scene_core::i18n::extend(
            "test-line = { $last-vote-term ->\n [0] { \"\" }\n *[other] Term { $last-vote-term }, { $log } entries\n}\n",
        );
        let line = |vote: Field| fill("test-line".to_owned(), &values(&[vote, Field::many("log", ["a", "b"])]));
        let vote = |term: u32| Field::fields("last_vote", vec![Field::one("term", term)]);
        assert_eq!(line(vote(3)).as_deref(), Some("Term 3, 2 entries"));
        assert_eq!(line(vote(0)), None);
        assert_eq!(line(Field::one("last_vote", "none")), None);
    }
}
