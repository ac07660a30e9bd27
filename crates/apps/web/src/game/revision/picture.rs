//! The button that saves the page's `.keepsake` as a picture.

use quorum_kernel::Text;
use quorum_text::say;
use wasm_bindgen_futures::JsFuture;
use yew::{Html, Properties, component, html, use_state};

use crate::{
    platform::{Loaded, site, use_task, use_translation},
    widgets::{draw_icon, on_single_click},
};

#[derive(Properties, PartialEq)]
pub struct SavePictureProps {
    /// The file's name, without its extension.
    pub name: String,
}

#[component]
pub fn SavePicture(SavePictureProps { name }: &SavePictureProps) -> Html {
    use_translation();
    let presses = use_state(|| 0_u32);
    let (is_wanted, name) = (*presses > 0, format!("{name}.png"));
    let saving = use_task(*presses, async move {
        let saved = if is_wanted { JsFuture::from(site::save_keepsake(&name)).await.map(drop) } else { Ok(()) };
        saved.map_err(|_| Text::new("share-picture-failed"))
    });
    let status = match &saving {
        Loaded::Loading if is_wanted => t!("share-drawing"),
        Loaded::Failed(why) => say(why),
        _ => String::new(),
    };
    let onclick = on_single_click((move |()| presses.set(*presses + 1)).into());
    html! {
        <>
            <button class="btn" data-action="save-png" {onclick}>{ draw_icon("download") }{ t!("revision-save") }</button>
            <span role="status">{ status }</span>
        </>
    }
}
