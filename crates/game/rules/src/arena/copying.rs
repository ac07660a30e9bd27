//! Plays known attacks in another position, as somebody would who only copies them.

use super::{Play, TypedArena, moves};
use crate::Playable;

/// What a reader takes from a move's label. That leaves out a letter's number, and all of a request but its person.
pub fn gist(label: &str) -> String {
    let words = label.trim_end_matches('?').split(' ').map(|word| word.split_once('#').map_or(word, |it| it.0));
    Vec::from_iter(words.take(if label.starts_with("request ") { 2 } else { usize::MAX })).join(" ")
}

impl<P: Playable> TypedArena<P> {
    /// See [`Arena::is_won_by_copying`](super::Arena::is_won_by_copying).
    pub(super) fn is_won_after(&self, play: &Play<P>, attacks: &[&[String]]) -> bool {
        let offers = moves::possible(&play.position, &self.terms);
        let gists = Vec::from_iter(offers.iter().map(|one| gist(&play.label(one))));
        let without_impossible =
            attacks.iter().filter_map(|it| Some(&it[it.iter().position(|m| gists.contains(m))?..]));
        let attacks = Vec::from_iter(without_impossible);
        offers.iter().zip(&gists).any(|(one, gist)| {
            let rests = Vec::from_iter(attacks.iter().filter(|it| it[0] == *gist).map(|it| &it[1..]));
            if rests.is_empty() {
                return false;
            }
            let mut next = play.clone();
            next.make(one, &self.terms);
            next.position.is_won(&self.terms) || self.is_won_after(&next, &rests)
        })
    }
}

#[test]
fn a_gist_has_neither_numbers_nor_a_requests_details() {
    assert_eq!(gist("interrupt n1>n2 yes#3 after save"), "interrupt n1>n2 yes after save");
    assert_eq!([gist("request c2 put bob 1 at n1"), gist("crash n1?")], ["request c2", "crash n1"]);
}
