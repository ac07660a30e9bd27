//! The bar below the stage in a `fix` step. It says how the chosen fix fares against the attack and the search.

use quorum_scene_core::{FixStatus, TaskView, i18n::say, search_job::SearchResult};
use yew::{Html, Properties, classes, component, html, use_effect_with};

use super::outcome::confetti;
use crate::{
    hooks::{SearchState, Session},
    primitives::{draw_icon, draw_picture},
    search::allowed,
    t,
};

#[derive(Properties, PartialEq)]
pub struct FixBarProps {
    pub session: Session,
    /// More buttons at the end.
    pub tools: Html,
}

#[component]
pub fn FixBar(FixBarProps { session, tools }: &FixBarProps) -> Html {
    crate::hooks::use_translation();
    let task = session.scene().and_then(|scene| Some(scene.lesson.as_ref()?.task.clone()));
    let watching = session.clone();
    let has_fallen = matches!(&task, Some(TaskView::Fix { chosen: Some((_, FixStatus::FellToSearch)), .. }));
    use_effect_with(has_fallen, move |has_fallen| has_fallen.then(|| watch_found(&watching)).unwrap_or(()));
    let watching = session.clone();
    let Some(TaskView::Fix { chosen, is_own_attack, skips_moves, budget, .. }) = task else { return Html::default() };
    let whose = if is_own_attack { "own" } else { "known" };
    let blocked = || {
        if skips_moves {
            round("", "help", t!("fix-attack-skipped", whose = whose))
        } else {
            round("passed", "check", t!("fix-attack-blocked", whose = whose))
        }
    };
    let faults = allowed(budget);
    let (state, rounds) = match chosen.map(|(_, status)| status) {
        None => ("open", vec![round("", "shield", t!("fix-choose", whose = whose))]),
        Some(FixStatus::Replaying) => {
            ("replaying", vec![round("running", "play", t!("fix-attack-running", whose = whose))])
        }
        Some(FixStatus::FellToAttack) => {
            ("fell-to-attack", vec![round("failed", "drop", t!("fix-attack-works", whose = whose))])
        }
        Some(FixStatus::Searching) => match &*session.search.state {
            SearchState::Failed(why) => ("failed", vec![blocked(), round("failed", "drop", say(why))]),
            state => {
                let n =
                    if let SearchState::Running { progress: Some(progress), .. } = state { progress.states } else { 0 };
                ("searching", vec![blocked(), round("running", "search", t!("fix-search-running", n = n))])
            }
        },
        Some(FixStatus::FellToSearch) => {
            ("fell-to-search", vec![blocked(), round("failed", "drop", t!("fix-search-found"))])
        }
        Some(FixStatus::Holds { states: n, complete }) => {
            let words = if complete {
                t!("fix-search-complete", n = n, faults = faults)
            } else {
                t!("fix-search-stopped", n = n, faults = faults)
            };
            ("holds", vec![blocked(), round("passed", "check", words)])
        }
    };
    let playing = session.state.playing;
    let toggle = {
        let session = session.clone();
        move |_| session.play(!playing)
    };
    html! {
        <div class="moves trial" data-fix={state}>
            if state == "holds" { { confetti() }{ draw_picture("lock") } }
            <div class="rounds" role="status" aria-busy={(state == "searching").to_string()}>{ for rounds }</div>
            if playing || state == "replaying" {
                <button class="btn" data-continue="" onclick={toggle}>{ if playing { t!("pause") } else { t!("moves-go") } }</button>
            } else if state == "fell-to-search" {
                <button class="btn" data-action="show-found" onclick={move |_| watch_found(&watching)}>{ draw_icon("play") }{ t!("fix-watch") }</button>
            }
            { tools.clone() }
        </div>
    }
}

pub(super) fn round(class: &'static str, icon: &'static str, words: String) -> Html {
    html! { <p class={classes!(class)}>{ draw_icon(icon) }<span>{ words }</span></p> }
}

/// Plays the run that the search has found.
pub fn watch_found(session: &Session) {
    let SearchState::Ended { job, end, .. } = &*session.search.state else { return };
    let SearchResult::Found(found) = &**end else { return };
    let json = serde_json::to_string(&found.recording).unwrap_or_default();
    session.play_found(json, found.property.clone(), job.start.events);
}
