//! The dialog that turns the open run into a lesson's step.

use quorum_lesson_core::{CapturedStep, ToolRequest};
use yew::{Callback, Html, Properties, component, html};

use super::{Tools, download_button};
use crate::{
    components::{CopyField, Modal, when_loaded},
    hooks::{Session, use_task},
    t,
};

#[derive(Properties, PartialEq)]
pub struct CaptureDialogProps {
    pub session: Session,
    pub on_close: Callback<()>,
}

#[component]
pub fn CaptureDialog(props: &CaptureDialogProps) -> Html {
    crate::hooks::use_translation();
    let session = props.session.clone();
    let step = use_task((), async move {
        let protocol = session.state.scene.as_ref().map(|scene| scene.protocol.as_str());
        Tools::of(protocol.unwrap_or_default()).ask(&ToolRequest::Capture(session.save().await?)).await
    });
    let body = when_loaded(&step, t!("capture-running"), |step: &CapturedStep| {
        html! {
            <>
                <p>{ t!("capture-about") }</p>
                <CopyField name="step" label={t!("capture-json")} text={step.json.clone()} />
                <CopyField name="section" label={t!("capture-markdown")} text={step.markdown.clone()} />
                <p class="line">{ download_button("download-lesson", t!("capture-download"), "my-lesson.json".to_owned(), step.lesson.clone()) }</p>
            </>
        }
    });
    html! { <Modal title={t!("capture")} on_close={props.on_close.clone()}><div class="share">{ body }</div></Modal> }
}
