//! Keeps a successful vote count on the stage until the next one begins.

use std::rc::Rc;

use quorum_kernel::{
    CompactSort,
    inspect::{Tally, Tone, VoteState},
};
use quorum_scene_core::{Fate, NodeStatus, Scene};
use yew::{hook, use_mut_ref};

/// The last counts, and the moment they're from.
#[derive(Default)]
struct LastTallies {
    /// The protocol, the seed and the branch.
    run: (String, String, u32),
    event: u32,
    tallies: Vec<Tally>,
}

/// Returns the scene with the last successful count if there's no current one. A node stops counting as soon as it has
/// enough votes, so the deciding vote would never be seen otherwise.
#[hook]
pub fn use_last_tallies(scene: &Rc<Scene>) -> Rc<Scene> {
    let last = use_mut_ref(LastTallies::default);
    let result = use_mut_ref(|| None::<(Rc<Scene>, Rc<Scene>)>);
    let mut result = result.borrow_mut();
    match &*result {
        Some((from, with_tallies)) if Rc::ptr_eq(from, scene) => with_tallies.clone(),
        _ => {
            let with_tallies = match last.borrow_mut().update(scene) {
                tallies if tallies == scene.tallies => scene.clone(),
                tallies => Rc::new(Scene { tallies, ..(**scene).clone() }),
            };
            *result = Some((scene.clone(), with_tallies.clone()));
            with_tallies
        }
    }
}

impl LastTallies {
    /// Takes in a new scene, and returns the counts to show.
    fn update(&mut self, scene: &Scene) -> Vec<Tally> {
        let (run, event) = ((scene.protocol.clone(), scene.seed.clone(), scene.clock.branch), scene.clock.event);
        if !scene.tallies.is_empty() || self.run != run || event < self.event {
            *self = Self { run, event, tallies: scene.tallies.clone() };
        } else if event == self.event + 1 {
            count_arrived(&mut self.tallies, scene);
        }
        if scene.tallies.is_empty() {
            // A count that was given up says nothing, and a node that crashes forgets its count.
            let is_down = |id| scene.nodes.iter().any(|node| node.id == id && node.status == NodeStatus::Down);
            self.tallies.retain(|tally| given(tally) >= tally.needed as usize && !is_down(tally.node));
        }
        self.tallies.clone()
    }
}

fn given(tally: &Tally) -> usize {
    tally.votes.iter().filter(|vote| vote.state == VoteState::Given).count()
}

/// Counts the vote that the last event delivered.
fn count_arrived(tallies: &mut [Tally], scene: &Scene) {
    let votes = scene.flights.iter().filter(|flight| flight.fate == Fate::Delivered && flight.look.tone == Tone::Grant);
    for flight in votes {
        let Some(tally) = tallies.iter_mut().find(|tally| tally.node == flight.to) else { continue };
        if let Some(vote) = tally.votes.iter_mut().find(|vote| vote.node == flight.from) {
            vote.state = VoteState::Given;
        }
        // Votes that were given come first.
        tally.votes.compact_sort_by_key(|vote| vote.state != VoteState::Given);
    }
}

#[cfg(test)]
mod tests {
    use quorum_protocol_list::protocols;
    use quorum_scene_core::{Command, Reply};

    use super::*;

    #[test]
    fn the_deciding_vote_stays_until_the_next_election() {
        let mut lab = crate::engine::raft_engine();
        let mut ask = |command| lab.handle(command).ok().and_then(Reply::into_scene).expect("the command succeeds");
        let mut last = LastTallies::default();
        let mut scene = ask(Command::Open(Box::new(protocols().remove(0).scenario(1))));
        let leads = |scene: &Scene| scene.nodes.iter().any(|node| node.tone == Tone::Lead);
        while !leads(&scene) {
            last.update(&scene);
            scene = ask(Command::Forward);
        }
        assert!(scene.tallies.is_empty(), "the leader has stopped counting");
        for _ in 0..20 {
            let shown = last.update(&scene);
            assert_eq!(shown.iter().map(given).collect::<Vec<_>>(), [3]);
            scene = ask(Command::Forward);
        }
        assert!(last.update(&ask(Command::Seek { event: 0 })).is_empty(), "there was no election yet");
    }
}
