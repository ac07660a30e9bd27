//! Keeps a run with the clock, from the reader's first move on.

use quorum_scene_core::{Recording, i18n::say};
use wasm_bindgen_futures::spawn_local;
use yew::{hook, use_effect_with, use_memo, use_mut_ref, use_state_eq};

use crate::{files::RunKeeper, run::Session};

/// Saves the run whenever time stops, while it `is_on`. Returns whether the browser has refused.
#[hook]
pub fn use_keeping(session: &Session, kept: Option<String>, opened: Option<&Recording>, is_on: bool) -> bool {
    let keeper = use_memo((), |()| RunKeeper::new(kept));
    let latest = use_mut_ref(|| opened.map(|run| (run.scenario.clone(), run.actions.clone())));
    let is_lost = use_state_eq(|| false);
    let scene = session.scene().filter(|_| is_on && !session.state.playing);
    let moment = scene.map(|scene| (say(&scene.title), scene.clock.branch, scene.clock.event, scene.clock.events));
    let (session, setter) = (session.clone(), is_lost.setter());
    use_effect_with(moment, move |moment| {
        let Some((name, ..)) = moment.clone() else { return };
        spawn_local(async move {
            let Ok(json) = session.save().await else { return };
            let Ok(Recording { scenario, actions, .. }) = Recording::parse(&json) else { return };
            let before = latest.replace(Some((scenario.clone(), actions.clone())));
            // Another cluster, a new start or another branch mustn't replace the moves that are kept.
            if before.as_ref().is_some_and(|(cluster, earlier)| *cluster != scenario || !actions.starts_with(earlier)) {
                keeper.start_another();
            }
            let has_moved = !actions.is_empty() && before.is_none_or(|(_, earlier)| earlier != actions);
            if has_moved || keeper.has_saved() {
                setter.set(!keeper.save(name, false, json));
            }
        });
    });
    *is_lost
}
