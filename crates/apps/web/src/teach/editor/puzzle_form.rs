//! The fields for a step's start, its goal, and the moves that it allows.

use quorum_kernel::Text;
use quorum_lesson::{
    BudgetItem,
    author::{Choices, Goal, Work},
};
use quorum_text::say;
use serde_json::{Value, json};
use yew::{Html, html};

use super::{
    draft::{Draft, unused_id},
    fields::{checkbox, group},
    markdown::Spot,
    state::Editor,
    words::{action_words, goal_words, verb_name},
};

/// The moves that every puzzle can allow. The first three are about a message.
const VERBS: [&str; 14] = [
    "drop",
    "duplicate",
    "delay",
    "invoke",
    "crash",
    "restart",
    "pause",
    "resume",
    "isolate",
    "rejoin",
    "cut",
    "heal",
    "wipe",
    "fire",
];
/// The format allows no more.
const BUTTONS_MAX: usize = 6;

pub fn start_and_goal(editor: &Editor, step: usize, choices: &Choices) -> Html {
    let draft = editor.draft();
    // Writing the step again would lose its variations, or all but two answers.
    let count = |name: &str| draft.list(&format!("{}/{name}", draft.path(step))).len();
    if count("variations") > 0 || count("answers") > if draft.kind(step) == "predict" { 2 } else { 0 } {
        return Html::default();
    }
    let start =
        |(setup, (label, _)): (usize, &(String, u64))| (setup, t!("editor-start-before", action = action_words(label)));
    let mut starts = Vec::from_iter(choices.actions.iter().enumerate().map(start));
    starts.extend((draft.kind(step) == "predict").then(|| (choices.actions.len(), t!("editor-start-last"))));
    let has_start = !choices.actions.is_empty() && ["reach", "break", "do", "predict"].contains(&draft.kind(step));
    let words = |goal: &Goal| (Some(goal.clone()), goal_words(goal, draft.protocol(), &editor.predicates));
    let current = Goal::of(draft.get(&draft.path(step))).as_ref().map_or((None, t!("editor-none")), words);
    html! {
        <>
            if has_start {
                { editor.list(("start", t!("editor-start")), (choices.setup, t!("editor-start-last")), starts,
                    move |editor, setup| editor.rewrite(step, Work::Change { setup: Some(setup), goal: None })) }
            }
            if !choices.goals.is_empty() {
                { editor.list(("goal", if draft.kind(step) == "turn" { t!("editor-turn") } else { t!("editor-goal") }), current, choices.goals.iter().map(words).collect(),
                    move |editor, goal| editor.rewrite(step, Work::Change { setup: None, goal })) }
            }
        </>
    }
}

/// Adds a word to a list, or removes it.
fn toggle(draft: &mut Draft, path: &str, word: &str) {
    draft.change_list(path, |words| match words.iter().position(|it| it == word) {
        Some(index) => drop(words.remove(index)),
        None => words.push(word.into()),
    });
}

/// Allows a kind of move or forbids it. A fault can only be used if it's in the budget.
fn toggle_verb(draft: &mut Draft, path: &str, verb: &str) {
    let controls = format!("{path}/controls");
    if draft.get(&controls).is_null() {
        draft.set(&controls, json!(VERBS));
    }
    toggle(draft, &controls, verb);
    let has_budget = !draft.get(&format!("{path}/budget")).is_null();
    if let Some(item) = BudgetItem::of_verb(verb).filter(|_| has_budget) {
        let budget = format!("{path}/budget/{}", item.word());
        let is_used =
            VERBS.iter().any(|it| BudgetItem::of_verb(it) == Some(item) && draft.list(&controls).contains(&json!(it)));
        let allowed = draft.get(&budget).as_u64().unwrap_or(0).max(1);
        draft.set(&budget, if is_used { allowed.into() } else { Value::Null });
    }
    // A message that doesn't wait is hard to catch.
    let (hold, is_puzzle) = (format!("{path}/puzzle/hold"), draft.get(&format!("{path}/puzzle")).is_object());
    let is_allowed = draft.list(&controls).contains(&json!(verb));
    if is_puzzle && VERBS[..3].contains(&verb) && is_allowed && draft.list(&hold).is_empty() {
        draft.set(&hold, json!(["*"]));
    }
    let buttons = format!("{path}/puzzle/buttons");
    if !draft.list(&buttons).is_empty() && !is_allowed {
        let uses = |button: &Value| {
            button["acts"].as_array().into_iter().flatten().any(|it| it.as_str().is_some_and(|it| it.starts_with(verb)))
        };
        draft.change_list(&buttons, |buttons| buttons.retain(|button| !uses(button)));
    }
}

pub fn moves(editor: &Editor, step: usize, choices: &Choices) -> Html {
    let (draft, path) = (editor.draft(), editor.draft().path(step));
    let controls = draft.get(&format!("{path}/controls"));
    let verb = |verb: &'static str| {
        let (path, is_on) = (path.clone(), controls.as_array().is_none_or(|verbs| verbs.contains(&json!(verb))));
        let onchange = editor.on(move |editor, _| editor.edit_step(step, |draft| toggle_verb(draft, &path, verb)));
        checkbox(format!("allow-{verb}"), verb_name(verb), is_on, onchange)
    };
    let limit = |(item, count): (&String, &Value)| {
        let (path, label) = (format!("{path}/budget/{item}"), say(&Text::new(format!("budget-{item}"))));
        let counts = (1..=9).map(|count| (json!(count), count.to_string())).collect();
        editor.list((item, label), (count.clone(), count.to_string()), counts, move |editor, count| {
            editor.edit_step(step, |draft| draft.set(&path, count))
        })
    };
    let hold = format!("{path}/puzzle/hold");
    let patterns =
        draft.list(&hold).iter().filter_map(Value::as_str).filter(|it| !choices.kinds.iter().any(|kind| kind == it));
    let kind = |kind: &str| {
        let (hold, own, is_on) = (hold.clone(), kind.to_owned(), draft.list(&hold).contains(&json!(kind)));
        let label = if kind == "*" { t!("editor-hold-all") } else { kind.to_owned() };
        let onchange = editor.on(move |editor, _| editor.edit_step(step, |draft| toggle(draft, &hold, &own)));
        checkbox(format!("hold-{kind}"), label, is_on, onchange)
    };
    html! {
        <>
            { group(t!("editor-moves"), "checks", VERBS.into_iter().map(verb).collect()) }
            if let Some(budget) = draft.get(&format!("{path}/budget")).as_object().filter(|budget| !budget.is_empty()) {
                { group(t!("editor-budget"), "pairs", budget.iter().map(limit).collect()) }
            }
            if draft.get(&format!("{path}/puzzle")).is_object() {
                { group(t!("editor-hold"), "checks", patterns.chain(choices.kinds.iter().map(String::as_str)).map(kind).collect()) }
                { buttons(editor, step, choices) }
            } else {
                <p class="note">{ t!("editor-no-waits") }</p>
            }
        </>
    }
}

fn buttons(editor: &Editor, step: usize, choices: &Choices) -> Html {
    let draft = editor.draft();
    let (path, list) = (draft.path(step), format!("{}/puzzle/buttons", draft.path(step)));
    let row = |(index, button): (usize, &Value)| {
        let (id, path) = (button["id"].as_str().unwrap_or_default(), format!("{list}/{index}"));
        let label = action_words(button["acts"][0].as_str().unwrap_or_default());
        html! {
            <div class="row">
                { editor.text_field(id, label, Spot::Name(draft.step_id(step), id.to_owned()), Some(60)) }
                { editor.icon_button(("remove-button", "close"), t!("editor-remove"), true, move |editor| editor.edit_step(step, |draft| draft.set(&path, Value::Null))) }
            </div>
        }
    };
    let (own, clients) = (draft.list(&list), draft.lesson().map_or(0, |lesson| lesson.scenario_of(step).clients));
    let requests = (1..=clients)
        .flat_map(|client| choices.requests.iter().map(move |request| format!("invoke c{client} {request}")));
    let requests =
        requests.filter(|label| own.len() < BUTTONS_MAX && own.iter().all(|button| button["acts"] != json!([label])));
    let requests = Vec::from_iter(requests.map(|label| (label.clone(), action_words(&label))));
    let id = unused_id("button", &Vec::from_iter(own.iter().filter_map(|button| button["id"].as_str())));
    let add = move |draft: &mut Draft, label: String| {
        draft.change_list(&format!("{path}/puzzle/buttons"), |buttons| {
            buttons.push(json!({ "id": id, "acts": [label] }))
        });
        if !draft.list(&format!("{path}/controls")).contains(&json!("invoke")) {
            toggle_verb(draft, &path, "invoke");
        }
    };
    html! {
        if !own.is_empty() || !requests.is_empty() {
            <fieldset>
                <legend>{ t!("editor-buttons") }</legend>
                { for own.iter().enumerate().map(row) }
                if !requests.is_empty() {
                    { editor.list(("add-button", t!("editor-add-button")), (String::new(), t!("editor-choose")), requests,
                        move |editor, label| editor.edit_step(step, |draft| add(draft, label))) }
                }
            </fieldset>
        }
    }
}
