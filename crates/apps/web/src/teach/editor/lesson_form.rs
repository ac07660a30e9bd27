//! The fields for the lesson as a whole: its title, names, pictures and stakes.

use quorum_kernel::{Members, NodeId, Text};
use quorum_lesson::{PICTURES, author::Choices, prose::END_SECTION};
use quorum_text::say;
use serde_json::{Value, json};
use yew::{Html, html};

use super::{
    draft::{Draft, unused_id},
    fields::TextField,
    markdown::Spot,
    state::Editor,
};

/// The format allows no more.
const STAKES_MAX: usize = 3;

pub fn lesson_form(editor: &Editor, choices: &Choices) -> Html {
    let draft = editor.draft();
    let minutes = [2, 3, 5, 8, 10, 15, 20, 30, 45, 60].map(|n| (json!(n), n.to_string())).to_vec();
    let current = (draft.get("/minutes").clone(), draft.get("/minutes").to_string());
    let minutes = editor.list(("minutes", t!("editor-minutes")), current, minutes, |editor, minutes| {
        editor.edit(|draft| draft.set("/minutes", minutes))
    });
    let file = |(name, lines): (&String, &Value)| {
        let text = Vec::from_iter(lines.as_array().into_iter().flatten().filter_map(Value::as_str)).join("\n");
        let path = format!("/files/{name}");
        let on_input = editor.on(move |editor, code: String| {
            editor.type_into(Some(path.clone()), |draft| draft.set(&path, code.lines().collect()))
        });
        html! { <div class="mono"><TextField name={name.clone()} label={name.clone()} {text} {on_input} /></div> }
    };
    html! {
        <>
            { editor.text_field("title", t!("editor-title"), Spot::Title(String::new()), Some(120)) }
            { editor.text_field("intro", t!("editor-summary"), Spot::Intro(String::new()), None) }
            { minutes }
            { names(editor, choices) }
            if !choices.views.is_empty() { { stakes(editor, choices) } }
            { for draft.get("/files").as_object().into_iter().flatten().map(file) }
            <fieldset>
                <legend>{ t!("editor-end") }</legend>
                { editor.text_field("end-title", t!("editor-title"), Spot::Title(END_SECTION.to_owned()), Some(120)) }
                { editor.text_field("end", t!("editor-text"), Spot::Intro(END_SECTION.to_owned()), None) }
            </fieldset>
        </>
    }
}

fn pictures() -> Vec<(Value, String)> {
    PICTURES.map(|id| (json!(id), say(&Text::new(format!("editor-picture-{id}"))))).to_vec()
}

/// The field for a name in the list of a step, or of the lesson.
pub fn name_field(editor: &Editor, step: &str, id: &str) -> Html {
    let (longest, label) = if id.parse::<NodeId>().is_ok() {
        (8, format!("{id} {}", t!("editor-short-name", n = 8_u32)))
    } else {
        (60, id.to_owned())
    };
    editor.text_field(&format!("name-{id}"), label, Spot::Name(step.to_owned(), id.to_owned()), Some(longest))
}

fn names(editor: &Editor, choices: &Choices) -> Html {
    let draft = editor.draft();
    let Some(lesson) = draft.lesson() else { return Html::default() };
    let clusters = Vec::from_iter((0..lesson.steps.len()).map(|step| lesson.scenario_of(step)));
    let most = |count: fn(&quorum_scene::Scenario) -> u8| clusters.iter().map(count).max().unwrap_or(0);
    let nodes =
        Members { servers: most(|it| it.servers), clients: most(|it| it.clients) }.iter().map(|id| id.to_string());
    let mut ids = Vec::from_iter(nodes.chain(choices.kinds.iter().cloned()));
    let drawn = ids.len();
    let named = draft.text(&editor.state().language).names("").into_iter().map(|(id, _)| id);
    let is_stake = |id: &String| {
        lesson.stakes.iter().any(|stake| stake.id == *id || stake.cases.iter().any(|case| case.id == *id))
    };
    for id in choices.requests.iter().cloned().chain(named).filter(|id| !is_stake(id)) {
        ids.extend((!ids.contains(&id)).then_some(id));
    }
    let row = |(index, id): (usize, &String)| {
        let options = [vec![(Value::Null, t!("editor-none"))], pictures()].concat();
        let has_picture = index < drawn && !lesson.is_game() && !id.parse::<NodeId>().is_ok_and(|id| id.is_client());
        // The messages' rows arrive later. Without keys, the field that somebody is typing in would become one of them.
        html! {
            <div class="pairs" key={id.clone()}>
                { name_field(editor, "", id) }
                if has_picture { { editor.value_list((&format!("picture-{id}"), t!("editor-picture-of", id = id.as_str())), format!("/pictures/{id}"), options) } }
            </div>
        }
    };
    html! {
        <fieldset>
            <legend>{ t!("editor-names") }</legend>
            <p class="note">{ t!("editor-names-about") }</p>
            <>{ for ids.iter().enumerate().map(row) }</>
        </fieldset>
    }
}

/// Lets a stake show a fact, or else whether a guarantee is broken.
fn show(draft: &mut Draft, path: &str, fact: &Value) {
    let (id, broken) = (draft.string(&format!("{path}/id")), json!({ "broken": {} }));
    let cases = json!([{ "id": format!("{id}-lost"), "when": broken }, { "id": format!("{id}-safe"), "when": { "not": broken } }]);
    draft.set(&format!("{path}/cases"), if fact.is_null() { cases } else { Value::Null });
    draft.set(&format!("{path}/shows"), fact.clone());
}

fn stakes(editor: &Editor, choices: &Choices) -> Html {
    let draft = editor.draft();
    let stake = |(index, stake): (usize, &Value)| {
        let path = format!("/stakes/{index}");
        let name = |id: &Value| Spot::Name(String::new(), id.as_str().unwrap_or_default().to_owned());
        let facts = choices.facts.iter().map(|fact| (json!(fact), fact.clone()));
        let facts = facts.chain([(Value::Null, t!("editor-stake-cases"))]).collect();
        let styles = vec![
            (Value::Null, t!("editor-style-value")),
            (json!("count"), t!("editor-style-count")),
            (json!("list"), t!("editor-style-list")),
        ];
        let (shown, removed) = (path.clone(), path.clone());
        html! {
            <fieldset class="answer">
                <legend>{ t!("editor-stake-n", n = index + 1) }</legend>
                <div class="pairs">
                    { editor.text_field("stake", t!("editor-title"), name(&stake["id"]), Some(60)) }
                    { editor.value_list(("stake-picture", t!("editor-picture")), format!("{path}/picture"), pictures()) }
                    { editor.list(("shows", t!("editor-shows")), (stake["shows"].clone(), stake["shows"].as_str().unwrap_or_default().to_owned()), facts,
                        move |editor, fact| editor.edit(|draft| show(draft, &shown, &fact))) }
                    if stake["shows"].is_string() { { editor.value_list(("style", t!("editor-style")), format!("{path}/style"), styles) } }
                </div>
                <div class="pairs">{ for (1..).zip(stake["cases"].as_array().into_iter().flatten()).map(|(n, case): (u32, _)| editor.text_field("case", t!("editor-case", n = n), name(&case["id"]), Some(60))) }</div>
                <div class="row">{ editor.icon_button(("remove-stake", "close"), t!("editor-remove"), true, move |editor| editor.edit(|draft| draft.set(&removed, Value::Null))) }</div>
            </fieldset>
        }
    };
    let (all, fact) = (draft.list("/stakes"), json!(choices.facts.first()));
    let (count, id) =
        (all.len(), unused_id("stake", &Vec::from_iter(all.iter().filter_map(|stake| stake["id"].as_str()))));
    let add = move |draft: &mut Draft| {
        draft.change_list("/stakes", |all| {
            all.push(json!({ "id": id, "picture": "coin", "broken-when": { "broken": {} } }))
        });
        show(draft, &format!("/stakes/{count}"), &fact);
    };
    html! {
        <fieldset>
            <legend>{ t!("editor-stakes") }</legend>
            <p class="note">{ t!("editor-stakes-about") }</p>
            { for all.iter().enumerate().map(stake) }
            if count < STAKES_MAX { <p>{ editor.button("add-stake", t!("editor-add-stake"), move |editor| editor.edit(&add)) }</p> }
        </fieldset>
    }
}
