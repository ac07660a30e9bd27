//! The state of one node as a tree, with what has changed.

use quorum_kernel::{
    NodeId,
    inspect::{Field, FieldValue},
};
use quorum_sim::AnyWorld;

use crate::{Change, Inspector, Mark, Piece, Row};

pub fn inspector(
    id: NodeId,
    now: &dyn AnyWorld,
    before: Option<&dyn AnyWorld>,
    since: &(u32, Box<dyn AnyWorld>),
) -> Inspector {
    let trees = |fields: fn(&dyn AnyWorld, NodeId) -> Vec<Field>| {
        let before = before.map(|world| fields(world, id));
        compare(&fields(now, id), before.as_deref(), &fields(&*since.1, id))
    };
    let memory = trees(|world, id| world.memory(id).unwrap_or_default());
    Inspector { node: id, memory, durable: trees(|world, id| world.durable(id)), since_event: since.0 }
}

/// Returns one row per field. A change by the last step hides an earlier change.
fn compare(now: &[Field], before: Option<&[Field]>, since: &[Field]) -> Vec<Row> {
    let mut rows = Vec::new();
    push_rows(now, before.unwrap_or(now), since, 0, &mut rows);
    rows
}

fn push_rows(now: &[Field], before: &[Field], since: &[Field], depth: u32, rows: &mut Vec<Row>) {
    for field in now {
        let previous = find(before, &field.name);
        let earlier = find(since, &field.name);
        if let FieldValue::Fields(children) = &field.value {
            rows.push(Row { depth, name: field.name.clone(), value: Vec::new(), many: false, change: Change::None });
            push_rows(children, children_of(previous), children_of(earlier), depth + 1, rows);
            continue;
        }
        // If there were no fields before, the node was down. Nothing has changed then, because everything is new.
        let differs = |other: Option<&Field>, all: &[Field]| match other {
            Some(other) => other.value != field.value,
            None => !all.is_empty(),
        };
        let (change, old) = if differs(previous, before) {
            (Change::Step, previous)
        } else if differs(earlier, since) {
            (Change::Since, earlier)
        } else {
            (Change::None, None)
        };
        let value = pieces(&field.value, old.map(|old| &old.value));
        let many = matches!(field.value, FieldValue::Many(_));
        rows.push(Row { depth, name: field.name.clone(), value, many, change });
    }
}

fn find<'a>(fields: &'a [Field], name: &str) -> Option<&'a Field> {
    fields.iter().find(|field| field.name == name)
}

fn children_of(field: Option<&Field>) -> &[Field] {
    match field.map(|field| &field.value) {
        Some(FieldValue::Fields(children)) => children,
        _ => &[],
    }
}

fn pieces(now: &FieldValue, old: Option<&FieldValue>) -> Vec<Piece> {
    let piece = |text: &String, mark| Piece { text: text.clone(), mark };
    match (now, old) {
        (FieldValue::One(now), Some(FieldValue::One(old))) => vec![piece(old, Mark::Gone), piece(now, Mark::New)],
        (FieldValue::One(now), _) => vec![piece(now, Mark::Same)],
        (FieldValue::Many(now), Some(FieldValue::Many(old))) => {
            let gone = old.iter().filter(|item| !now.contains(item)).map(|item| piece(item, Mark::Gone));
            let here = now.iter().map(|item| piece(item, if old.contains(item) { Mark::Same } else { Mark::New }));
            gone.chain(here).collect()
        }
        (FieldValue::Many(now), _) => now.iter().map(|item| piece(item, Mark::Same)).collect(),
        (FieldValue::Fields(_), _) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(now: Field, before: Field, since: Field) -> Row {
        compare(&[now], Some(&[before]), &[since]).remove(0)
    }

    #[test]
    fn a_value_changed_by_the_step_shows_both_values() {
        let row = row(Field::one("term", 3), Field::one("term", 2), Field::one("term", 1));
        assert_eq!(row.change, Change::Step);
        let marks: Vec<_> = row.value.iter().map(|piece| (piece.text.as_str(), piece.mark)).collect();
        assert_eq!(marks, [("2", Mark::Gone), ("3", Mark::New)]);
    }

    #[test]
    fn a_value_changed_earlier_counts_since_the_event() {
        let row = row(Field::one("term", 3), Field::one("term", 3), Field::one("term", 2));
        assert_eq!((row.change, row.value[0].text.as_str()), (Change::Since, "2"));
    }

    #[test]
    fn a_set_shows_added_and_removed_items() {
        let row =
            row(Field::many("votes", ["n3", "n4"]), Field::many("votes", ["n1", "n3"]), Field::many("votes", [""; 0]));
        let marks: Vec<_> = row.value.iter().map(|piece| (piece.text.as_str(), piece.mark)).collect();
        assert_eq!(marks, [("n1", Mark::Gone), ("n3", Mark::Same), ("n4", Mark::New)]);
    }
}
