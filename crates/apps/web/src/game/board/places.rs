//! Where letters wait. Each keeps its place, so that no other one slides under the thumb when it's delivered.

use quorum_game::frame::Letter;
use quorum_kernel::NodeId;

/// A place in front of a node.
struct Place {
    node: NodeId,
    /// The name of the last letter that has waited there.
    letter: String,
    is_taken: bool,
}

/// Each node's places are in order, starting with the closest one.
#[derive(Default)]
pub struct Places(Vec<Place>);

impl Places {
    /// Gives each new letter a place. One that has only just become free stays empty.
    pub fn update<'a>(&mut self, letters: impl Iterator<Item = (NodeId, &'a str)> + Clone) {
        let is_waiting = |place: &Place| letters.clone().any(|(_, name)| name == place.letter);
        for (node, name) in letters.clone() {
            if self.0.iter().any(|place| place.letter == name) {
                continue;
            }
            let new = Place { node, letter: name.to_owned(), is_taken: true };
            match self.0.iter_mut().find(|place| place.node == node && !place.is_taken && !is_waiting(place)) {
                Some(free) => *free = new,
                None => self.0.push(new),
            }
        }
        self.0.iter_mut().for_each(|place| place.is_taken = is_waiting(place));
    }

    /// A node's letters in their places, with `None` for an empty place between them.
    pub fn arrange<'a>(&self, node: NodeId, letters: &[&'a Letter]) -> Vec<Option<&'a Letter>> {
        let own = || self.0.iter().filter(|place| place.node == node);
        let mut row = Vec::from_iter(own().map(|place| letters.iter().copied().find(|it| it.name == place.letter)));
        row.truncate(row.iter().rposition(Option::is_some).map_or(0, |last| last + 1));
        row.extend(letters.iter().copied().filter(|it| own().all(|place| place.letter != it.name)).map(Some));
        row
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_only_goes_to_another_letter_after_it_was_seen_empty() {
        let mut places = Places::default();
        let mut after = |letters: &str| -> String {
            places.update(letters.split(' ').map(|name| (NodeId::server(1), name)));
            places.0.iter().map(|place| if place.is_taken { &place.letter } else { "_" }).collect()
        };
        assert_eq!(["a b", "b c", "a b c", "b c", "b c d"].map(&mut after), ["ab", "_bc", "abc", "_bc", "dbc"]);
    }
}
