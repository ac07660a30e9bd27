//! Offers to download the whole site, and to switch to a new version. Only the start page does this, so that a lesson is
//! never interrupted.

use gloo::{events::EventListener, utils::window};
use yew::{Html, component, html, use_force_update};

use super::draw_icon;
use crate::platform::{site, use_listeners};

#[component]
pub fn Offline() -> Html {
    crate::platform::use_translation();
    let redraw = use_force_update();
    use_listeners(Box::new(move || {
        // The state can have changed since the first render.
        redraw.force_update();
        vec![EventListener::new(&window(), "quorum-offline", move |_| redraw.force_update())]
    }));
    let Some(state) = site::offline_state() else { return Html::default() };
    let status = match state.as_str() {
        "downloading" => t!("offline-downloading"),
        "failed" => t!("offline-failed"),
        "complete" => t!("offline-complete"),
        _ => t!("offline-partial"),
    };
    html! {
        <div class="offline" data-offline={state.clone()}>
            <p role="status">{ status }</p>
            if state != "complete" {
                <button class="btn" data-action="download-all" onclick={|_| site::download_all()}
                    aria-disabled={(state == "downloading").then_some("true")}>
                    { draw_icon("download") }{ t!("offline-download") }
                </button>
            }
            <div class="toast-place" role="status">
                if site::has_update() {
                    <p class="toast">
                        { t!("update-ready") }
                        <button class="btn primary" data-action="update" onclick={|_| drop(window().location().reload())}>
                            { t!("update-reload") }
                        </button>
                    </p>
                }
            </div>
        </div>
    }
}
