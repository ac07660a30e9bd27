//! The lesson check in the page. It finds the same problems as `quorum lesson check`.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::{Bundle, Lesson, ToolRequest};
use quorum_scene::{
    check_texts,
    i18n::{ENGLISH, say},
};
use yew::{Callback, Html, Properties, component, html};

use super::Tools;
use crate::{
    components::{Modal, when_loaded},
    hooks::{fetch_glossary, fetch_text, use_task},
    t,
};

#[derive(Properties, PartialEq)]
pub struct CheckDialogProps {
    pub bundle: Rc<Bundle>,
    pub on_close: Callback<()>,
}

#[component]
pub fn CheckDialog(props: &CheckDialogProps) -> Html {
    crate::hooks::use_translation();
    let problems = use_task((), check(props.bundle.clone()));
    let result = when_loaded(&problems, t!("check-running"), |problems| {
        html! {
            <>
                <p role="status" class={if problems.is_empty() { "ok-ink" } else { "lost-ink" }} data-problems={problems.len().to_string()}>
                    { t!("check-result", n = problems.len()) }
                </p>
                <ul class="problems">{ for problems.iter().map(|problem| html! { <li>{ problem }</li> }) }</ul>
            </>
        }
    });
    html! { <Modal title={t!("check-title")} on_close={props.on_close.clone()}><div class="share">{ result }</div></Modal> }
}

async fn check(bundle: Rc<Bundle>) -> Result<Vec<String>, Text> {
    let in_steps: Vec<Text> = Tools::default().ask(&ToolRequest::Check(with_code(&bundle).await)).await?;
    let in_texts = check_texts(&bundle, &fetch_glossary(ENGLISH).await?.glossary);
    Ok(in_steps.iter().map(|problem| format!("lesson.json: {}", say(problem))).chain(in_texts).collect())
}

/// The lesson's JSON with its JavaScript files. A lesson on this site doesn't load them until they're needed.
async fn with_code(bundle: &Bundle) -> String {
    let (mut bundle, mut files) = (bundle.clone(), Vec::new());
    if let Some(lesson) = Lesson::parse(&bundle.json).ok().filter(|lesson| lesson.files.is_empty()) {
        for name in lesson.file_names() {
            files.push((name.to_owned(), fetch_text(&format!("lessons/{}/{name}", lesson.id)).await));
        }
    }
    bundle.attach(|name| files.iter().find(|(other, _)| other == name)?.1.clone().ok());
    bundle.json
}
