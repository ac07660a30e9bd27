//! Keeps the moves of an unfinished puzzle in the tab, so that a reload doesn't lose them.

use quorum_scene::{Command, LessonSource, PuzzleOutcome, Recording};
use wasm_bindgen_futures::spawn_local;
use yew::{hook, use_effect_with, use_mut_ref};

use super::LessonScreenProps;
use crate::{
    files::attempt_prefix,
    platform::{browser::tab_storage, use_query},
    timed::run::puzzle_of,
};

/// Opens the kept attempt, if it belongs to the step at which the learner continues. From then on, this stores the attempt
/// whenever time stands still.
#[hook]
pub fn use_kept_attempt(props: &LessonScreenProps, is_own_run: bool) {
    let LessonScreenProps { session, files, saved, seed, .. } = props;
    let (saved, seed) = (&saved.0, *seed);
    // By the time that the cards have arrived, the page has asked for that step, so it won't replace the attempt.
    let is_open = use_mut_ref(|| false);
    *is_open.borrow_mut() |= session.scene().is_some_and(|scene| scene.cards.is_some());
    let key = (is_own_run && *is_open.borrow()).then(|| format!("{}{seed:?}", attempt_prefix(&files.stored_name())));
    let step = use_query().step.or_else(|| saved.open.clone()).or_else(|| session.step_id());
    let (opening, files, saved) = (session.clone(), files.clone(), saved.clone());
    use_effect_with(key.clone(), move |key| {
        let kept = key.as_ref().and_then(|key| tab_storage()?.get_item(key).ok()?);
        if let Some(json) = kept.filter(|json| Recording::parse(json).is_ok_and(|recording| recording.step == step)) {
            let lesson = LessonSource { saved, seed, ..LessonSource::new(&files.id, &files.bundle.json) };
            opening.jump(Command::OpenRecording { json, lesson: Some(lesson) });
        }
    });
    let moment = session.scene().filter(|_| !session.state.playing).map(|scene| {
        let is_unfinished =
            puzzle_of(&scene).is_some_and(|puzzle| puzzle.moves > 0 && puzzle.outcome == PuzzleOutcome::Open);
        is_unfinished.then_some((scene.clock.event, scene.clock.now_us))
    });
    let session = session.clone();
    use_effect_with(key.zip(moment), move |kept| {
        let Some(((key, moment), storage)) = kept.clone().zip(tab_storage()) else { return };
        if moment.is_none() {
            return drop(storage.remove_item(&key));
        }
        spawn_local(async move {
            if let Ok(json) = session.save().await {
                // Without storage, the puzzle can still be played.
                let _unsaved = storage.set_item(&key, &json);
            }
        });
    });
}
