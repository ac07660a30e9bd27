//! The form that asks for a student's name and ID.

use quorum_lesson::{NAME_MAX, clean_name, plain_id};
use yew::{Html, Properties, SubmitEvent, UseStateHandle, component, html, use_state};

use crate::{
    files::Work,
    platform::{field_value, set_state},
};

pub fn name_field(typed: &UseStateHandle<String>, readonly: bool) -> Html {
    let oninput = set_state(typed).reform(field_value);
    html! {
        <label>{ t!("hand-in-name") }
            <input name="student" autocomplete="name" maxlength={NAME_MAX.to_string()} value={(**typed).clone()} {readonly} {oninput} />
        </label>
    }
}

pub fn id_field(typed: &UseStateHandle<String>, label: String, readonly: bool) -> Html {
    let oninput = set_state(typed).reform(field_value);
    html! {
        <label>{ label }
            <input name="student-id" autocapitalize="none" spellcheck="false" maxlength={NAME_MAX.to_string()} value={(**typed).clone()} {readonly} {oninput} />
        </label>
    }
}

#[derive(Properties, PartialEq)]
pub struct NameFormProps {
    /// The lesson's ID.
    pub lesson: String,
    pub work: Work,
    /// Whether it's an assignment, which needs the student's ID too.
    pub needs_id: bool,
}

/// Asks for the student's name before an assignment, or a lesson in which the name decides the seed.
#[component]
pub fn NameForm(props: &NameFormProps) -> Html {
    crate::platform::use_translation();
    let typed = use_state(String::new);
    let typed_id = use_state(String::new);
    let (work, name) = (props.work.clone(), clean_name(&typed));
    let id = props.needs_id.then(|| clean_name(&typed_id));
    let disabled = name.is_empty() || id.as_ref().is_some_and(|id| plain_id(id).is_empty());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        id.iter().for_each(|id| work.set_student(id.clone()));
        work.set_name(name.clone());
    };
    html! {
        <form class="name-form" data-name-for={props.lesson.clone()} {onsubmit}>
            { name_field(&typed, false) }
            if props.needs_id { { id_field(&typed_id, t!("hand-in-id"), false) } }
            <button class="btn primary" data-action="begin" {disabled}>{ t!("name-begin") }</button>
        </form>
    }
}
