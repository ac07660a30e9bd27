//! Finds verbs that allow less than they seem to. A goal would then be called impossible for the wrong reason.

use quorum_kernel::{Arg, text};

use crate::{
    AnyBoard, Solution,
    arena::{Setup, cuts_a_person},
    format::Fault,
    frame::Verb,
};

/// Fails if a position that's said to be impossible has a verb that can never be used, or if only a person's timeout
/// is missing.
pub fn check(board: AnyBoard, setup: Setup<'_>) -> Result<(), Fault> {
    let challenge = setup.challenge;
    let arena = (board.open)(&Setup { times_out_people: true, ..setup })?;
    let has_clock = || arena.frames(&[Verb::Wait.word().to_owned()]).is_some();
    for label in challenge.verbs.keys().map(String::as_str) {
        let is = |verb: Verb| label.split_whitespace().next() == Some(verb.word());
        if cuts_a_person(label) {
            return Err(Fault::new("verbs", text!("level-cuts-person", label)));
        }
        if [Verb::Wait, Verb::SetBack, Verb::SetAhead].into_iter().any(is) && !has_clock() {
            return Err(Fault::new("verbs", text!("level-no-clock", label)));
        }
    }
    if challenge.verbs.keys().any(|label| label.trim() == Verb::Timeout.word())
        && let Solution::Moves(way) = arena.solve(&[])
    {
        let way: Arg = way.into_iter().collect();
        return Err(Fault::new("verbs", text!("level-person-times-out", way)));
    }
    Ok(())
}
