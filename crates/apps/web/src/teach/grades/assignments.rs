//! The assignments whose keys this browser has.

use quorum_lesson::assignment::key_file;
use yew::{Html, component, html, use_state, use_state_eq};

use crate::{
    files::{LessonFiles, delete_key, stored_keys},
    platform::{browser::save_text, use_translation},
    teach::AssignmentFiles,
    widgets::Modal,
};

#[component]
pub fn Assignments() -> Html {
    let language = use_translation().languages.spoken;
    let (keys, shown) = (use_state(stored_keys), use_state_eq(|| None::<LessonFiles>));
    let row = |key: &LessonFiles| {
        let (show, own) = (shown.setter(), key.clone().in_language(&language));
        let title = own.prose.title.clone();
        html! { <li><button class="btn" data-key={key.id.clone()} onclick={move |_| show.set(Some(own.clone()))}>{ title }</button>{ " " }<small>{ t!("assign-points", n = key.lesson.points()) }{ " · " }{ key_file(&key.id) }</small></li> }
    };
    let dialog = |key: &LessonFiles| {
        let (own, list, hide, close) = (key.clone(), keys.setter(), shown.setter(), shown.setter());
        let onclick = move |_| {
            save_text(&key_file(&own.id), &own.bundle.json);
            delete_key(&own.id);
            list.set(stored_keys());
            hide.set(None);
        };
        html! {
            <Modal title={key.prose.title.clone()} on_close={move |()| close.set(None)}>
                <div class="share">
                    <AssignmentFiles files={key.clone()} />
                    <p class="line"><button class="btn" data-action="remove-key" {onclick}>{ t!("assign-remove") }</button></p>
                </div>
            </Modal>
        }
    };
    html! {
        <>
            <h2>{ t!("assign-yours") }</h2>
            <p>{ t!("assign-where") }</p>
            <ul class="assignments">{ for keys.iter().map(row) }</ul>
            { for shown.as_ref().map(dialog) }
        </>
    }
}
