//! Waits for the full program, and offers to try again if its download fails.

use quorum_kernel::Text;
use wasm_bindgen::JsValue;
use yew::{Callback, Html, Properties, component, hook, html, use_state};

use super::{
    header::plain_page,
    loading::when_loaded,
    toast::{success_toast, toast_with},
};
use crate::platform::{Loaded, switching::switch_to_full, use_task, use_translation};

/// The state of the download, and the button that repeats it.
#[hook]
fn use_switch(name: &'static str) -> (Loaded<()>, Html) {
    let tries = use_state(|| 0_u32);
    let loaded = use_task(*tries, async move { Err(switch_to_full(name, JsValue::TRUE).await) });
    let onclick = move |_| tries.set(*tries + 1);
    (loaded, html! { <button class="btn small" data-action="download-again" {onclick}>{ t!("part-again") }</button> })
}

/// Stands in for a page that this program doesn't have.
#[component]
pub fn SwitchingPage() -> Html {
    use_translation();
    let (loaded, try_again) = use_switch("page");
    let has_failed = matches!(loaded, Loaded::Failed(_));
    plain_page(html! {
        <main data-loading={(!has_failed).then_some("")}>
            { when_loaded(&loaded, t!("part-loading"), |()| Html::default()) }
            if has_failed { <p>{ try_again }</p> }
        </main>
    })
}

#[derive(Properties, PartialEq)]
pub struct SwitchingDialogProps {
    /// The name by which the full program knows that it has to open the dialog.
    pub name: &'static str,
    pub on_close: Callback<()>,
}

/// Stands in for a dialog that this program doesn't have.
#[component]
pub fn SwitchingDialog(SwitchingDialogProps { name, on_close }: &SwitchingDialogProps) -> Html {
    use_translation();
    match use_switch(name) {
        (Loaded::Failed(why), try_again) => {
            html! { <div class="page-toast">{ toast_with(Some(&why), try_again, on_close) }</div> }
        }
        _ => {
            html! { <div class="page-toast delayed" data-loading="">{ success_toast(&Text::new("part-loading"), on_close) }</div> }
        }
    }
}
