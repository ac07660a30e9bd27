//! Where letters wait. Each keeps its place, so that no other one slides under the thumb when it's delivered.

use quorum_game::trace::{SentLetter, Trace};
use quorum_kernel::NodeId;

/// The serial number of the letter in each of a node's `count` places after this many steps, starting with the closest one.
pub fn places(trace: &Trace, steps: usize, node: NodeId, count: usize) -> Vec<Option<usize>> {
    let own = Vec::from_iter(trace.letters.iter().enumerate().filter(|(_, it)| it.to == node && it.waits));
    let pauses = (trace.start..steps).filter(|step| trace.steps[*step].is_move).chain([steps]);
    let mut places = vec![None; count];
    for pause in pauses {
        let is_waiting = |it: &SentLetter| it.cause < Some(pause) && it.end.is_none_or(|end| end >= pause);
        update(&mut places, &Vec::from_iter(own.iter().filter(|(_, it)| is_waiting(it)).map(|(serial, _)| *serial)));
    }
    places
}

/// A place that has only just become free stays empty, unless there's no other.
fn update(places: &mut [Option<usize>], waiting: &[usize]) {
    let was_free = Vec::from_iter(places.iter().map(Option::is_none));
    places.iter_mut().for_each(|place| *place = place.filter(|serial| waiting.contains(serial)));
    for serial in waiting {
        let free = || (0..places.len()).filter(|at| places[*at].is_none());
        if let Some(at) = free().find(|at| was_free[*at]).or(free().next()).filter(|_| !places.contains(&Some(*serial)))
        {
            places[at] = Some(*serial);
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_place_only_goes_to_another_letter_after_it_was_seen_empty() {
        let mut places = [None; 3];
        let mut after = |waiting: &[usize]| -> String {
            super::update(&mut places, waiting);
            places.iter().map(|place| place.map_or("_".to_owned(), |serial| serial.to_string())).collect()
        };
        let rounds: [&[usize]; 6] = [&[1, 2], &[2, 3], &[1, 2, 3], &[2, 3], &[2, 3, 4, 5], &[3, 4, 5]];
        assert_eq!(rounds.map(&mut after), ["12_", "_23", "123", "_23", "423", "453"]);
    }
}
