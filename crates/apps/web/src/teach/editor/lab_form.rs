//! The fields of a `write` step: its contract, the code to start from, and the solution.

use serde_json::{Value, json};
use yew::{Html, html};

use super::{
    draft::{Draft, unused_id},
    fields::TextField,
    state::Editor,
};

/// Each contract, with a request for the first run on the stage.
const CONTRACTS: [(&str, &str); 7] = [
    ("register", "write 1"),
    ("kv", "put x 1"),
    ("lock", "lock"),
    ("consensus", "propose a"),
    ("election", "find-leader"),
    ("map-reduce", "work"),
    ("checkout", "order book"),
];

pub fn lab_fields(editor: &Editor, step: usize) -> Html {
    let draft = editor.draft();
    let option = |id: &str| (id.to_owned(), id.to_owned());
    let current = option(draft.string(&format!("{}/contract", draft.path(step))));
    let field = |name: &'static str, label: String| {
        let on_input = editor.on(move |editor, code: String| {
            editor.type_into(Some(format!("{step} {name}")), |draft| set_code(draft, step, name, &code));
        });
        html! { <TextField {name} {label} text={code(&draft, step, name)} {on_input} /> }
    };
    html! {
        <>
            { editor.list(("contract", t!("editor-contract")), current, CONTRACTS.map(|(id, _)| option(id)).to_vec(),
                move |editor, id: String| editor.edit(|draft| set_contract(draft, step, &id))) }
            <div class="sources" spellcheck="false">{ field("starter", t!("editor-starter")) }{ field("solution", t!("editor-solution")) }</div>
        </>
    }
}

/// A `write` step to go behind `step`. It has the task and the code of the nearest one, so it passes the check at once.
pub fn new_step(draft: &Draft, step: usize) -> Value {
    let nearest = (0..=step).rev().chain(step..draft.step_count()).filter(|it| draft.kind(*it) == "write");
    let models = Vec::from_iter(nearest.map(|it| draft.get(&draft.path(it))));
    let mut new = json!({ "contract": "kv", "start": [] });
    for name in ["contract", "cluster", "start", "tests", "budget", "solution"] {
        if let Some(value) = models.first().and_then(|model| model.get(name)) {
            new[name] = value.clone();
        }
    }
    // Without a starter, learners would begin with code that already passes.
    if let Some(starter) = models.iter().find_map(|model| model.get("starter")) {
        new["starter"] = starter.clone();
    }
    json!({ "write": new })
}

/// Also removes the fields that name the old contract's tests.
pub fn set_contract(draft: &mut Draft, step: usize, contract: &str) {
    let Some((_, request)) = CONTRACTS.into_iter().find(|(id, _)| *id == contract) else { return };
    let path = draft.path(step);
    // A shop has three given servers besides the learner's.
    if contract == "checkout" {
        draft.set(&format!("{path}/cluster/servers"), 4.into());
    } else if draft.string(&format!("{path}/contract")) == "checkout" {
        draft.set(&format!("{path}/cluster/servers"), 1.into());
    }
    draft.set(&format!("{path}/contract"), contract.into());
    draft.set(&format!("{path}/start"), json!([{ "act": format!("invoke c1 {request}") }]));
    for name in ["tests", "test-hints", "partial-credit", "wrong"] {
        draft.set(&format!("{path}/{name}"), Value::Null);
    }
}

/// The code of a step's `starter` or `solution`.
pub fn code(draft: &Draft, step: usize, field: &str) -> String {
    let name = draft.string(&format!("{}/{field}", draft.path(step)));
    Vec::from_iter(draft.list(&format!("/files/{name}")).iter().filter_map(Value::as_str)).join("\n")
}

/// Changes the code of this step only, even if it shares a file with another one. Empty code removes the field.
pub fn set_code(draft: &mut Draft, step: usize, field: &str, code: &str) {
    let path = draft.path(step);
    let own = format!("{path}/{field}");
    let mut name = draft.string(&own).to_owned();
    draft.set(&own, Value::Null);
    let Some(lesson) = draft.lesson() else { return };
    if name.is_empty() || lesson.file_names().any(|other| other == name) {
        let taken = Vec::from_iter(lesson.files.keys().map(|name| name.trim_end_matches(".js")));
        name = format!("{}.js", unused_id(field, &taken));
    }
    if code.is_empty() {
        draft.set(&format!("/files/{name}"), Value::Null);
    } else {
        draft.set(&format!("/files/{name}"), code.split('\n').collect());
        draft.set(&own, name.into());
    }
    if field == "solution" {
        // The typical mistakes are changes to the old solution.
        draft.set(&format!("{path}/wrong"), Value::Null);
    }
}
