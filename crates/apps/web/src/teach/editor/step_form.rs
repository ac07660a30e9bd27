//! The list of steps, and the fields for the open one.

use quorum_kernel::Text;
use quorum_lesson::author::Choices;
use quorum_text::{known, say};
use serde_json::{Value, json};
use yew::{Html, html};

use super::{
    fields::group,
    lab_form::{self, lab_fields},
    lesson_form::name_field,
    level_form::level_fields,
    markdown::Spot,
    puzzle_form::{moves, start_and_goal},
    question_form::question,
    state::Editor,
    words::kind_name,
};
use crate::platform::{Query, Route};

/// The kinds of steps that can be made from a run.
const KINDS: [&str; 8] = ["fix", "quiz", "predict", "reach", "turn", "do", "watch", "hunt"];
/// The kinds of steps that a lab can have.
const LAB_KINDS: [&str; 2] = ["write", "quiz"];
/// The format allows no more.
const STEPS_MAX: usize = 40;
/// The parts of a text that have a field of their own.
const OWN_FIELDS: [&str; 5] = ["Goal", "Question", "Hint", "Then", "Names"];

pub fn step_list(editor: &Editor) -> Html {
    let (draft, open) = (editor.draft(), editor.step());
    let (count, current) = (draft.step_count(), |step| (open == step).then_some("step"));
    let row = |step: usize| {
        let swap = move |with: usize| {
            move |editor: &Editor| {
                editor.edit(|draft| draft.swap(step, with));
                editor.select(Some(with));
            }
        };
        html! {
            <li key={draft.step_id(step)} aria-current={current(Some(step))}>
                <button data-open-step={step.to_string()} onclick={editor.on(move |editor, _| editor.select(Some(step)))}>
                    <b>{ step + 1 }</b><span>{ editor.text(&Spot::Title(draft.step_id(step))) }</span><small>{ kind_name(draft.kind(step)) }</small>
                </button>
                if open == Some(step) {
                    { editor.icon_button(("move-up", "chevron-down"), t!("editor-up"), step > 0, swap(step.saturating_sub(1))) }
                    { editor.icon_button(("move-down", "chevron-down"), t!("editor-down"), step + 1 < count, swap(step + 1)) }
                    { editor.icon_button(("duplicate-step", "duplicate"), t!("editor-duplicate"), count < STEPS_MAX && draft.kind(step) != "sheet", move |editor| editor.edit(|draft| draft.duplicate(step))) }
                    { editor.icon_button(("remove-step", "close"), t!("editor-remove"), count > 1, move |editor| editor.edit(|draft| draft.remove(step))) }
                }
            </li>
        }
    };
    let is_lab = draft.lesson().is_some_and(|lesson| lesson.runs_programs());
    let kinds = if is_lab { &LAB_KINDS[..] } else { &KINDS[..] };
    let kinds = kinds.iter().map(|&kind| (kind, say(&Text::new(format!("editor-add-{kind}"))))).collect();
    html! {
        <nav class="outline" aria-label={t!("editor-steps")}>
            <ol>
                <li key="" aria-current={current(None)}>
                    <button data-open-step="lesson" onclick={editor.on(|editor, _| editor.select(None))}><span>{ t!("editor-lesson") }</span></button>
                </li>
                { for (0..count).map(row) }
            </ol>
            if count < STEPS_MAX && draft.game().is_some() {
                <div class="row"><a class="btn" data-action="add-level" href={Route::Board(draft.protocol().to_owned()).href() + &Query { make_level: true, ..Query::default() }.suffix()}>{ t!("editor-add-level") }</a></div>
            } else if count < STEPS_MAX {
                <div class="row">
                    { editor.list(("add-step", t!("editor-add")), ("", t!("editor-choose")), kinds, add) }
                    if !is_lab { <a class="btn" data-action="another-run" href={Route::Sandbox(Some(draft.protocol().to_owned())).href()}>{ t!("editor-another-run") }</a> }
                </div>
            }
        </nav>
    }
}

/// Adds a step behind the open one. A fix comes right behind its puzzle, and a step with a new run behind the old one's steps.
fn add(editor: &Editor, kind: &str) {
    let draft = editor.draft();
    let step = editor.step().unwrap_or(draft.step_count().saturating_sub(1));
    let insert = |new: Value| {
        editor.edit(|draft| drop(draft.insert(step + 1, new)));
        editor.select(Some(step + 1));
    };
    match kind {
        "quiz" => insert(json!({ "quiz": { "answers": ["answer-1", "answer-2"], "right": "answer-1" } })),
        "write" => insert(lab_form::new_step(&draft, step)),
        "fix" => {
            let attack = draft.lesson().and_then(|lesson| lesson.attack_of(step)).unwrap_or(step);
            editor.add(kind, attack, attack + 1);
        }
        _ => editor.add(kind, step, draft.end_of_run(step)),
    }
}

/// `solver` is what the solver has found in this step.
pub fn step_form(editor: &Editor, step: usize, choices: &Choices, solver: Html) -> Html {
    let draft = editor.draft();
    let (id, kind, path) = (draft.step_id(step), draft.kind(step), draft.path(step));
    let part = |name: &str, label| {
        let spot = Spot::Part(id.clone(), name.to_owned());
        editor.text_field(&format!("part-{}", name.to_lowercase()), label, spot, None)
    };
    let (text, is_puzzle) = (draft.text(&editor.state().language), ["reach", "break"].contains(&kind));
    let buttons = draft.list(&format!("{path}/puzzle/buttons"));
    let names =
        Vec::from_iter(text.names(&id).into_iter().filter(|(id, _)| buttons.iter().all(|button| button["id"] != *id)));
    let title = |view: &String| {
        [format!("view-{view}"), format!("{}-{view}", draft.protocol())]
            .iter()
            .find_map(|id| known(&Text::new(id)))
            .unwrap_or_else(|| view.clone())
    };
    let views = choices.views.iter().map(|view| (json!([view]), title(view)));
    let views = [(Value::Null, t!("editor-view-default"))].into_iter().chain(views).collect();
    html! {
        <>
            { editor.text_field("title", t!("editor-title"), Spot::Title(id.clone()), Some(120)) }
            { editor.text_field("intro", t!("editor-intro"), Spot::Intro(id.clone()), None) }
            if draft.game().is_none() { { start_and_goal(editor, step, choices) } }
            if !["quiz", "predict", "fix", "turn"].contains(&kind) { { part("Goal", t!("editor-goal-text")) } }
            { for level_fields(editor, step) }
            if is_puzzle { { solver }{ moves(editor, step, choices) } }
            if kind == "write" { { lab_fields(editor, step) } }
            { question(editor, step) }
            if !["sheet", "tour", "exam"].contains(&kind) { { part("Hint", t!("editor-hint")) } }
            if !["tour", "exam"].contains(&kind) { { part("Then", t!("editor-then")) } }
            { for text.parts(&id).iter().filter(|name| !OWN_FIELDS.contains(&name.as_str())).map(|name| part(name, name.clone())) }
            if !names.is_empty() { { group(t!("editor-names"), "pairs", names.iter().map(|(name, _)| name_field(editor, &id, name)).collect()) } }
            if kind != "quiz" && !choices.views.is_empty() { { editor.value_list(("view", t!("editor-view")), format!("{path}/views"), views) } }
        </>
    }
}
