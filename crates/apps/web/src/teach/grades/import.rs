//! What the grading page says about the roster, and about the file for Canvas or Moodle.

use quorum_gradebook::{Assignment, Import, Roster};
use quorum_text::say;
use yew::{Callback, Html, html};

use crate::platform::field_value;

/// Chooses the column in Canvas's gradebook. `on_choose` gets its title, or an empty text for none.
pub fn assignment_field(roster: &Roster, chosen: Option<&Assignment>, on_choose: &Callback<String>) -> Html {
    let onchange = on_choose.reform(field_value);
    let option = |one: &Assignment| {
        html! { <option value={one.title.clone()} selected={chosen == Some(one)}>{ &one.title }</option> }
    };
    // The browser keeps the position of the user's choice, so other assignments need a new field.
    let key: String = roster.assignments.iter().map(|one| &*one.title).collect();
    html! {
        if !roster.assignments.is_empty() {
            <p {key}><label class="field">{ t!("roster-choose") }
                <select name="assignment" {onchange}>
                    <option value="" selected={chosen.is_none()}>{ t!("roster-choose-later") }</option>
                    { for roster.assignments.iter().map(option) }
                </select>
            </label></p>
        }
    }
}

pub fn remarks(import: &Import) -> Html {
    html! {
        <>
            { for import.advice.iter().map(|advice| html! { <p data-import="advice">{ say(advice) }</p> }) }
            if !import.left_out.is_empty() {
                <p class="lost-ink">{ t!("import-left-out") }</p>
                <ul data-import="left-out">{ for import.left_out.iter().map(|why| html! { <li>{ say(why) }</li> }) }</ul>
            }
        </>
    }
}
