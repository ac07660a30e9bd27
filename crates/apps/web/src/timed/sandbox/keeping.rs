//! Keeps a run with the clock, from the reader's first move or caption on.

use std::rc::Rc;

use quorum_scene::{Recording, Scenario, Scene};
use quorum_text::say;
use wasm_bindgen_futures::spawn_local;
use yew::{hook, use_effect_with, use_mut_ref, use_state_eq};

use crate::{
    files::{Captions, RunKeeper},
    timed::run::{AppAction, Session},
};

/// The run's own name, or else its protocol's.
pub fn title(session: &Session, scene: &Scene) -> String {
    let name = session.state.captions.name().unwrap_or_else(|| say(&scene.title));
    if scene.mutant.is_some() { t!("sandbox-with-bug", protocol = name.as_str()) } else { name }
}

/// How the last save has ended.
#[derive(Clone, Copy, PartialEq)]
pub enum Keeping {
    NothingYet,
    Kept,
    Refused,
}

/// Saves the run after each move and whenever time stops, while it `is_on`.
#[hook]
pub fn use_keeping(
    session: &Session,
    keeper: &Rc<RunKeeper>,
    opened: Option<&(Recording, Captions)>,
    is_on: bool,
) -> Keeping {
    let keeper = keeper.clone();
    let latest = use_mut_ref(|| opened.cloned());
    let keeping = use_state_eq(|| Keeping::NothingYet);
    let has_just_moved = |scene: &Scene| {
        scene.clock.event == scene.clock.events && scene.events.iter().any(|event| event.at_cursor && event.is_manual)
    };
    let scene = session.scene().filter(|scene| is_on && (!session.state.playing || has_just_moved(scene)));
    let moment = scene.map(|it| {
        (title(session, &it), it.mutant.clone(), it.digest.clone(), it.clock.branch, it.clock.event, it.clock.events)
    });
    let (session, setter) = (session.clone(), keeping.setter());
    use_effect_with((moment, session.state.captions.clone(), session.is_manual()), move |(moment, captions, _)| {
        let (Some((name, ..)), mut captions) = (moment.clone(), captions.clone()) else { return };
        spawn_local(async move {
            let Ok(json) = session.save().await else { return };
            let Ok(run) = Recording::parse(&json) else { return };
            let before = latest.take();
            if let Some((earlier, _)) = &before
                && let Some(fork) = first_difference(earlier, &run)
            {
                let is_continued = is_same_cluster(earlier, &run) && run.actions.starts_with(&earlier.actions);
                // Another cluster, a new start or another branch mustn't replace the moves and captions that are kept.
                if !is_continued || captions.events().any(|event| event >= fork) {
                    keeper.start_another();
                    let is_other_variant = is_same_cluster(earlier, &run) && earlier.scenario != run.scenario;
                    captions = if is_other_variant { captions.within(run.events) } else { captions.before(fork) };
                    captions.board = captions.board.filter(|_| is_same_cluster(earlier, &run));
                    session.state.dispatch(AppAction::Captions(captions.clone()));
                }
            }
            // Only the run with the board's own moves can go back there, so it stays in the list.
            if before.as_ref().is_some_and(|(earlier, told)| told.is_on_board(earlier)) && !captions.is_on_board(&run) {
                keeper.start_another();
            }
            let is_empty = run.actions.is_empty() && captions.is_empty();
            let has_changed = before.is_none_or(|(earlier, told)| {
                (&earlier.scenario, &earlier.actions, &told) != (&run.scenario, &run.actions, &captions)
            });
            if has_changed && !is_empty || keeper.has_saved() {
                setter.set(if keeper.save(name, false, captions.add_to(json)) {
                    Keeping::Kept
                } else {
                    Keeping::Refused
                });
                keeper.show_mode(session.is_manual());
            }
            latest.replace(Some((run, captions)));
        });
    });
    *keeping
}

/// Another variant doesn't count, because the same moves are made under it.
fn is_same_cluster(one: &Recording, other: &Recording) -> bool {
    Scenario { mutant: other.scenario.mutant.clone(), ..one.scenario.clone() } == other.scenario
}

/// The first event that only one of the runs has. Events that follow by themselves at the end don't count.
fn first_difference(earlier: &Recording, run: &Recording) -> Option<u32> {
    if !is_same_cluster(earlier, run) {
        return Some(0);
    }
    let same = earlier.actions.iter().zip(&run.actions).take_while(|(one, other)| one == other).count();
    let moves = [earlier, run].into_iter().filter_map(|it| Some(it.actions.get(same)?.event));
    moves.chain((run.events < earlier.events).then_some(run.events + 1)).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(events: u32, acts: &[(u32, &str)]) -> Recording {
        let start = Recording::empty(1, crate::timed::setup::default_scenario(None));
        let acts =
            Vec::from_iter(acts.iter().map(|(event, act)| serde_json::json!({"event": event, "at-us": 0, "act": act})));
        Recording { events, actions: serde_json::from_value(acts.into()).expect("actions"), ..start }
    }

    #[test]
    fn a_run_forks_at_its_first_other_move_but_not_for_another_variant() {
        let earlier = run(9, &[(3, "crash n1"), (7, "crash n2")]);
        assert_eq!(first_difference(&earlier, &run(20, &[(3, "crash n1"), (7, "crash n2")])), None);
        assert_eq!(first_difference(&earlier, &run(5, &[(3, "crash n1"), (5, "crash n3")])), Some(5));
        assert_eq!(first_difference(&earlier, &run(1, &[])), Some(2));
        let mut other = earlier.clone();
        other.scenario.mutant = Some("forgets-vote".to_owned());
        assert_eq!(first_difference(&earlier, &other), None);
        other.scenario.servers = 3;
        assert_eq!(first_difference(&earlier, &other), Some(0));
    }
}
