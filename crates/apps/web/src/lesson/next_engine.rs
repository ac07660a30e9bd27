//! Downloads the next lesson's engine while the learner plays.

use quorum_protocol_list::program_of;
use yew::{Html, Properties, component, use_effect_with};

use crate::{files::use_lessons_after, platform::site};

#[derive(Properties, PartialEq)]
pub struct NextEngineProps {
    /// The ID of the open lesson.
    pub id: String,
}

/// It draws nothing. The offline copy keeps the engine, so this needs a service worker.
#[component]
pub fn NextEngine(NextEngineProps { id }: &NextEngineProps) -> Html {
    crate::platform::use_translation();
    let family = use_lessons_after(id)
        .first()
        .and_then(|next| program_of(&next.lesson.scenario.protocol, next.lesson.is_game()));
    use_effect_with(family, |family| {
        if let Some(family) = family.filter(|_| !site::saves_data()) {
            site::store_program(&format!("engine.js?{family}"));
        }
    });
    Html::default()
}
