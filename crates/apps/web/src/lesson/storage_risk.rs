//! Asks the browser to keep a student's work, and warns if it's going to delete it.

use yew::{Html, Properties, component, html};

use crate::{
    files::export_progress,
    platform::{
        Loaded,
        browser::{save_text, storage_risk},
        use_task, use_translation,
    },
};

#[derive(Properties, PartialEq)]
pub struct StorageRiskProps {
    /// The lesson's address outside of a frame.
    pub href: String,
}

#[component]
pub fn StorageRisk(props: &StorageRiskProps) -> Html {
    use_translation();
    let Loaded::Ready(Some(risk)) = use_task((), async { Ok(storage_risk().await) }) else { return Html::default() };
    let (is_frame, onclick) = (risk == "frame", |_| save_text("quorum-progress.json", &export_progress().write()));
    html! {
        <p class="edition storage-risk" data-storage-risk={risk}>
            { if is_frame { t!("storage-frame") } else { t!("storage-week") } }{ " " }
            <button class="btn small" data-action="export-progress" {onclick}>{ t!("storage-save") }</button>
            if is_frame { { " " }<a href={props.href.clone()} target="_blank">{ t!("storage-tab") }</a> }
        </p>
    }
}
