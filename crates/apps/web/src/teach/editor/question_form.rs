//! The fields for a question and its answers, in a quiz, a prediction or a fix.

use quorum_protocol_list::listing;
use serde_json::{Value, json};
use yew::{Html, classes, html};

use super::{
    draft::{Draft, unused_id},
    markdown::Spot,
    state::Editor,
    words::fix_words,
};
use crate::widgets::draw_icon;

/// The format's limits.
const ANSWERS: std::ops::RangeInclusive<usize> = 2..=8;

pub fn question(editor: &Editor, step: usize) -> Html {
    let draft = editor.draft();
    let (kind, path, step_id) = (draft.kind(step), draft.path(step), draft.step_id(step));
    let list = format!("{path}/{}", if kind == "fix" { "fixes" } else { "answers" });
    let ids = Vec::from_iter(draft.list(&list).iter().filter_map(|it| it.as_str().or(it["id"].as_str())));
    if ids.is_empty() {
        return Html::default();
    }
    let is_open = ["quiz", "fix"].contains(&kind);
    let answer = |(index, id): (usize, &&str)| {
        let (own, right, chosen) = (format!("{list}/{index}"), format!("{path}/right"), json!(id));
        let (is_right, holds) = (*draft.get(&right) == chosen, *draft.get(&format!("{own}/holds")) == true);
        html! {
            <fieldset class="answer" data-answer-id={(*id).to_owned()}>
                <legend>{ t!("editor-answer", n = index + 1) }</legend>
                if kind == "fix" { { fix_list(editor, step, format!("{own}/cluster")) } }
                { editor.text_field("answer", t!("editor-answer-text"), Spot::Answer(step_id.clone(), (*id).to_owned()), None) }
                { editor.text_field("why", t!("editor-why"), Spot::Why(step_id.clone(), (*id).to_owned()), None) }
                if is_open {
                    <div class="row">
                        if kind == "quiz" {
                            <label class="check"><input type="radio" name="right" checked={is_right}
                                onchange={editor.on(move |editor, _| editor.edit(|draft| draft.set(&right, chosen.clone())))} />{ t!("editor-right") }</label>
                        } else if editor.state().waiting == 0 {
                            <p class={classes!("check", if holds { "ok-ink" } else { "lost-ink" })} data-holds={holds.to_string()}>
                                { draw_icon(if holds { "check" } else { "close" }) }{ if holds { t!("editor-holds") } else { t!("editor-falls") } }
                            </p>
                        }
                        { editor.icon_button(("remove-answer", "close"), t!("editor-remove"), !is_right && ids.len() > *ANSWERS.start(),
                            move |editor| change(editor, step, |draft| draft.set(&own, Value::Null))) }
                    </div>
                }
            </fieldset>
        }
    };
    let (id, added_to) = (unused_id("answer", &ids), list.clone());
    let new = if kind == "fix" { json!({ "id": id, "cluster": {} }) } else { json!(id) };
    html! {
        <>
            { editor.text_field("question", t!("editor-question"), Spot::Question(step_id.clone()), None) }
            <p class="note">{ t!("editor-no-points") }</p>
            if kind == "fix" { <p class="note">{ t!("editor-fix-about") }</p> }
            { for ids.iter().enumerate().map(answer) }
            if is_open && ids.len() < *ANSWERS.end() {
                <p>{ editor.button("add-answer", t!("editor-add-answer"), move |editor| change(editor, step, |draft| draft.change_list(&added_to, |all| all.push(new.clone())))) }</p>
            }
        </>
    }
}

/// Only fixes have to be judged again.
fn change(editor: &Editor, step: usize, change: impl FnOnce(&mut Draft)) {
    if editor.draft().kind(step) == "fix" { editor.edit_step(step, change) } else { editor.edit(change) }
}

/// Offers the correct protocol, the other buggy variants, and other values for each setting.
fn fix_list(editor: &Editor, step: usize, path: String) -> Html {
    let draft = editor.draft();
    let Some((lesson, listing)) = draft.lesson().zip(listing(draft.protocol())) else { return Html::default() };
    let (attacked, mut clusters) = (lesson.scenario_of(step), vec![json!({})]);
    let variants = [None].into_iter().chain(listing.view.mutants.into_iter().map(|(id, _)| Some(id)));
    clusters.extend(variants.filter(|id| *id != attacked.mutant).map(|id| json!({ "mutant": id })));
    for setting in listing.view.settings.iter().map(|view| view.setting) {
        let now = attacked.options.get(setting.id).copied().unwrap_or(setting.default);
        let scaled = [now / 3, now.saturating_mul(3).max(1), now.saturating_mul(10)]
            .map(|it| it.clamp(setting.min, setting.max));
        let mut values =
            if setting.max - setting.min < 6 { (setting.min..=setting.max).collect() } else { scaled.to_vec() };
        values.dedup();
        values.retain(|value| *value != now);
        clusters.extend(values.into_iter().map(|value| json!({ "options": { setting.id: value } })));
    }
    let words = |cluster: Value| {
        let words = fix_words(&cluster, draft.protocol()).unwrap_or_else(|| t!("editor-as-written"));
        (cluster, words)
    };
    let (current, options) = (words(draft.get(&path).clone()), clusters.into_iter().map(words).collect());
    editor.list(("change", t!("editor-fix")), current, options, move |editor, cluster| {
        editor.edit_step(step, |draft| draft.set(&path, cluster))
    })
}
