//! The sandbox: a cluster to experiment with, without a lesson.

use std::rc::Rc;

use quorum_scene_core::{Command, Scenario, i18n::say};
use yew::{Callback, Html, Properties, component, html, use_memo, use_state_eq};

use super::{
    review::{draw_code, use_review},
    workbench::Workbench,
};
use crate::{
    components::Crumb,
    hooks::{use_session, use_stable, use_title},
    setup::{SetupPanel, Variant, default_scenario},
    t,
};

#[derive(Properties, PartialEq)]
pub struct SandboxPageProps {
    /// The ID of the protocol to start with, or `None` for the first one.
    #[prop_or_default]
    pub protocol: Option<String>,
    /// The recording to open, if there is one.
    #[prop_or_default]
    pub run: Option<Rc<str>>,
}

#[component]
pub fn SandboxPage(props: &SandboxPageProps) -> Html {
    crate::hooks::use_translation();
    let variant = use_state_eq(|| None::<Variant>);
    let first = || default_scenario(props.protocol.as_deref());
    let opening = use_memo(props.run.clone(), |run| match run {
        Some(run) => Command::OpenRecording { json: run.to_string(), lesson: None },
        None => Command::Open(Box::new(first())),
    });
    let (code, review) = use_review(props.run.clone());
    let session = use_session(review.is_none().then_some(opening));
    let title = t!("sandbox");
    use_title(&title);
    let on_open = use_stable({
        let session = session.clone();
        Callback::from(move |scenario: Scenario| session.run_cluster(scenario))
    });
    let on_variant = use_stable({
        let variant = variant.clone();
        Callback::from(move |chosen: Variant| variant.set(Some(chosen)))
    });
    if let Some(review) = review {
        return review;
    }
    let scene = session.scene();
    let detail = scene.as_ref().map_or_else(String::new, |scene| say(&scene.title));
    // The form shows the current cluster, or the default one if there is none. While a recording loads, there's no
    // form.
    let shown = match (&props.run, &scene, &session.state.problem) {
        (_, Some(scene), _) => Some((*scene.scenario).clone()),
        (Some(_), None, None) => None,
        (_, None, _) => Some(first()),
    };
    html! {
        <Workbench {session} crumb={Crumb { words: title, detail }} variant={(*variant).clone()}>
            if let Some(code) = code { { draw_code(&code) } } else if let Some(scenario) = shown { <SetupPanel {scenario} {on_open} {on_variant} /> }
        </Workbench>
    }
}
