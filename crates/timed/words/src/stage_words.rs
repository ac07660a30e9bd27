//! Says a message or a part of a state in words. The protocol's text has the templates, and fields are their arguments.

use quorum_kernel::{
    Arg, NodeId, Text,
    inspect::{Field, FieldValue, Item},
};
use quorum_scene::{CardsView, FlightView, NodeView, Scene, TimerView};
use quorum_text::{kebab_case, known, label, own_name, with_node_names};

/// A template's arguments, each with its name.
pub type Values = Vec<(String, String)>;

/// Each field's name and value. A list counts as its length, and its first item follows as `field-first`. A field with
/// parts is `some`, and they follow as `field-part`.
pub fn values(fields: &[Field]) -> Values {
    let mut all = Vec::new();
    for field in fields {
        let name = kebab_case(&field.name);
        match &field.value {
            FieldValue::One(value) => all.push((name, value.clone())),
            FieldValue::Many(items) => {
                all.extend(items.first().map(|first| (format!("{name}-first"), first.clone())));
                all.push((name, items.len().to_string()));
            }
            FieldValue::Fields(parts) => {
                all.extend(values(parts).into_iter().map(|(part, value)| (format!("{name}-{part}"), value)));
                all.push((name, "some".to_owned()));
            }
        }
    }
    all
}

/// The values of each item of a list, or of each part of a field.
pub fn values_of_each(field: &Field) -> Vec<Values> {
    let of_part = |part: &Field| {
        let mut own = values(&[Field { name: "value".to_owned(), value: part.value.clone() }]);
        own.push(("key".to_owned(), part.name.clone()));
        own
    };
    match &field.value {
        FieldValue::One(_) => Vec::new(),
        FieldValue::Many(items) => items.iter().map(|item| vec![("value".to_owned(), item.clone())]).collect(),
        FieldValue::Fields(parts) => parts.iter().map(of_part).collect(),
    }
}

/// Fills a template. `None` if there's no such template, if it lacks a value, or if it says nothing.
pub fn fill(id: String, values: &[(String, String)]) -> Option<String> {
    let argument = |(name, value): &(String, String)| {
        let number = value.parse().ok().filter(|_| own_name(value).is_none());
        (name.clone(), number.map_or_else(|| Arg::Data(value.clone()), Arg::Number))
    };
    let words = known(&Text { id, args: values.iter().map(argument).collect() })?;
    (!words.is_empty()).then(|| with_node_names(&words))
}

/// The timer that's a bar on a node's card, with its label. It's the node's own, or one that another node runs for it,
/// such as a server's `lease c1.2`. That bar keeps draining while its node is down.
pub fn card_timer<'a>(scene: &'a Scene, node: &'a NodeView) -> Option<(String, &'a TimerView)> {
    let cards = scene.cards.as_ref()?;
    let label = |name: &str| {
        let is_hidden = cards.hides.iter().any(|hidden| hidden == name);
        fill(format!("{}-card-timer-{name}", cards.texts), &[]).filter(|_| !is_hidden)
    };
    let for_node = |timer: &'a TimerView| {
        let (kind, subject) = timer.name.split_once(' ')?;
        let owner: NodeId = subject.split('.').next()?.parse().ok()?;
        if owner == node.id { Some((label(&format!("{kind}-of"))?, timer)) } else { None }
    };
    let own = node.timers.iter().find_map(|timer| Some((label(&timer.name)?, timer)));
    // An old leader can still run a timer that its successor has started again.
    let all = scene.nodes.iter().flat_map(|other| &other.timers);
    own.or_else(|| all.filter_map(for_node).max_by_key(|(_, timer)| timer.due_us))
}

/// The item that a message carries.
pub fn cargo<'a>(cards: &'a CardsView, flight: &FlightView) -> Option<&'a Item> {
    cards.picture.as_ref()?.messages.iter().find(|(id, _)| *id == flight.id)?.1.as_ref()
}

/// The arguments of a letter's template.
pub fn values_of_letter(cards: &CardsView, flight: &FlightView) -> Values {
    let mut values = values(&flight.fields);
    if let Some(item) = cargo(cards, flight) {
        values.extend([("item".to_owned(), label(item)), ("item-id".to_owned(), item.value.clone())]);
    }
    values.extend(flight.tag.clone().map(|tag| ("tag".to_owned(), tag)));
    values
}

/// What a letter says, if its protocol has words for it.
pub fn of_letter(cards: &CardsView, flight: &FlightView) -> Option<String> {
    let (id, values) =
        (format!("{}-letter-{}", cards.texts, kebab_case(&flight.kind)), values_of_letter(cards, flight));
    fill(id.clone(), &values).or_else(|| fill(id + "-otherwise", &values))
}

/// The lines of a card that are about one field, each with the values in it. `place` is `disk` or `memory`.
pub fn of_field(cards: &CardsView, place: &str, field: &Field, variant: &str) -> Vec<(String, Values)> {
    if cards.hides.contains(&kebab_case(&field.name)) {
        return Vec::new();
    }
    let id = format!("{}-card-{place}-{}", cards.texts, kebab_case(&field.name));
    let line = |id: String, values: Values| {
        let words =
            |variant: &str| fill(id.clone(), &[&values[..], &[("variant".to_owned(), variant.to_owned())]].concat());
        // Of several variants, the first one counts that changes the line.
        let usual = words("");
        let changed = quorum_kernel::joined_ids(Some(variant)).map(words).find(|own| *own != usual);
        Some((changed.unwrap_or(usual)?, values))
    };
    let each = values_of_each(field).into_iter().filter_map(|values| line(format!("{id}-each"), values));
    line(id.clone(), values(std::slice::from_ref(field))).into_iter().chain(each).collect()
}

#[cfg(test)]
mod tests {
    use quorum_lesson::prose::Names;

    use super::*;
    use quorum_text::{extend, with_names};

    #[test]
    fn a_template_only_speaks_if_it_has_its_values() {
        extend(
            "test-line = { $last-vote-term ->\n [0] { \"\" }\n *[other] Term { $last-vote-term }, { $log } entries\n}\n",
        );
        let line = |vote: Field| fill("test-line".to_owned(), &values(&[vote, Field::many("log", ["a", "b"])]));
        let vote = |term: u32| Field::fields("last_vote", vec![Field::one("term", term)]);
        assert_eq!(line(vote(3)).as_deref(), Some("Term 3, 2 entries"));
        assert_eq!(line(vote(0)), None);
        assert_eq!(line(Field::one("last_vote", "none")), None);
    }

    #[test]
    fn each_part_of_a_field_can_have_a_line() {
        extend("test-card-disk-store-each = { $key } is { $value }\n");
        let cards = CardsView { texts: "test".to_owned(), ..CardsView::default() };
        let store = Field::fields("store", vec![Field::one("x", 1), Field::one("y", "two")]);
        let lines = |place| Vec::from_iter(of_field(&cards, place, &store, "").into_iter().map(|(words, _)| words));
        assert_eq!(lines("disk"), ["x is 1", "y is two"]);
        assert!(lines("memory").is_empty());
        let cards = CardsView { hides: vec!["store".to_owned()], ..cards.clone() };
        assert!(of_field(&cards, "disk", &store, "").is_empty());
    }

    #[test]
    fn only_whole_words_are_taken_for_nodes() {
        let names = Names([("n4", "Kiel"), ("add", "No")].map(|(id, name)| (id.into(), name.into())).into());
        let named = with_names(names, || with_node_names("“add n4”, n41, n3, on4 和n4"));
        assert_eq!(named, "“add Kiel”, n41, n3, on4 和Kiel");
    }
}
