//! Makes an assignment from a lesson, and hands out its two files.

use quorum_gradebook::{rules_condition, step_title, step_worth};
use quorum_kernel::Text;
use quorum_lesson::{
    Bundle, ToolRequest,
    assignment::{self, Order},
};
use quorum_text::{Language, say};
use yew::{Html, Properties, UseStateHandle, component, html, use_memo, use_state_eq};

use super::{
    check::{check_steps, with_code},
    download_button, progress_bar,
    tools::Tools,
};
use crate::{
    files::{LessonFiles, LessonOrigin, fetch_curriculum, has_keys, read_key, save_key},
    platform::{
        Layout, Loaded, Query, Route,
        browser::{random, save_text},
        fetch_text, pack, use_task, use_translation,
    },
    widgets::{CopyField, embed_code, link_field, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct AssignProps {
    pub files: LessonFiles,
}

/// The instructor's choices.
#[derive(Clone, Copy, PartialEq)]
struct Choices {
    has_hints: bool,
    counts_all: bool,
    gives_partial_credit: bool,
}

#[component]
pub fn Assign(AssignProps { files }: &AssignProps) -> Html {
    let languages = use_translation().languages.all.to_vec();
    let (has_hints, counts_all) = (use_state_eq(|| files.lesson.allow_hints), use_state_eq(|| false));
    let gives_partial_credit = use_state_eq(|| false);
    // Each press of the button has another seed.
    let asked = use_state_eq(|| None::<(Choices, u64)>);
    let (own, choices) = (files.clone(), *asked);
    let made = use_task(choices, async move {
        let Some((choices, seed)) = choices else { return Ok(None) };
        let key = read_key(make(&own, &languages, choices, seed).await?)?;
        save_key(&key);
        save_text(&assignment::key_file(&key.id), &key.bundle.json);
        Ok(Some(key))
    });
    let switch = |name: &'static str, state: &UseStateHandle<bool>, label: String| {
        let (checked, state) = (**state, state.setter());
        html! { <label class="check"><input type="checkbox" {name} {checked} onchange={move |_| state.set(!checked)} />{ label }</label> }
    };
    let wanted =
        Choices { has_hints: *has_hints, counts_all: *counts_all, gives_partial_credit: *gives_partial_credit };
    let ask = asked.setter();
    let onclick = move |_| ask.set(Some((wanted, u64::from(random()) << 32 | u64::from(random()))));
    let is_current = choices.is_some_and(|(own, _)| own == wanted) && !matches!(made, Loaded::Failed(_));
    let is_lab = files.lesson.runs_programs() && files.lesson.steps.iter().all(|step| step.repair().is_none());
    let is_own_lab = is_lab && !files.is_hosted();
    let is_all_public = files.is_hosted() && !files.lesson.has_practice() && files.lesson.practice.is_none();
    let has_earlier = use_memo((), |()| has_keys());
    html! {
        <>
            <p>{ if is_lab && files.is_hosted() { t!("assign-about-lab") } else { t!("assign-about") } }</p>
            { switch("allow-hints", &has_hints, t!("teach-hints")) }
            if !is_own_lab { { switch("count-all", &counts_all, t!("assign-count-all")) } }
            if is_own_lab || is_lab && wanted.counts_all {
                { switch("partial-credit", &gives_partial_credit, t!("assign-partial-credit")) }
            }
            if is_current {
                { when_loaded(&made, t!("assign-running"), |key| html! { if let Some(key) = key.clone() { <AssignmentFiles files={key} is_new=true /> } }) }
                { progress_bar(&made, None) }
            } else {
                if is_all_public && !wanted.counts_all { <p class="lost-ink">{ t!("assign-no-points") }</p> }
                if let Loaded::Failed(why) = &made { { crate::widgets::alert(why) } }
                <p class="line">
                    <button class="btn primary" data-action="make-assignment" {onclick}>{ t!("assign-make") }</button>
                    if *has_earlier { <a class="btn" data-action="assignments" href={Route::Grades(None).href()}>{ t!("assign-yours") }</a> }
                </p>
            }
        </>
    }
}

/// Returns the key.
async fn make(files: &LessonFiles, languages: &[Language], choices: Choices, seed: u64) -> Result<String, Text> {
    let (Bundle { json, texts }, is_public) = (whole(files, languages).await, files.is_hosted());
    // The site's lessons have passed the check.
    let problems = if is_public { Vec::new() } else { check_steps(json.clone()).await? };
    if let Some(why) = problems.into_iter().chain(files.fault.clone()).next() {
        return Err(Text::new("assign-unchecked").with("why", why));
    }
    let companion = match assignment::companion(&files.lesson).filter(|_| is_public) {
        Some(id) if fetch_curriculum().await?.lessons().any(|other| other == id) => {
            Some(whole(&LessonFiles::fetch(&id, &languages[0]).await?, languages).await)
        }
        _ => None,
    };
    let Choices { has_hints, counts_all, gives_partial_credit } = choices;
    let order = Order { json, texts, seed, has_hints, counts_all, gives_partial_credit, is_public, companion };
    Tools::of(&files.lesson.scenario.protocol).ask(&ToolRequest::Assign(Box::new(order))).await
}

/// A lesson with its code, and with its text in all languages that it has.
async fn whole(files: &LessonFiles, languages: &[Language]) -> Bundle {
    let mut texts = files.bundle.texts.clone();
    for Language { code, .. } in languages.iter().filter(|_| files.origin == LessonOrigin::Site) {
        if !texts.contains_key(code) {
            texts.extend(fetch_text(&format!("lessons/{}/{code}.md", files.id)).await.map(|text| (code.clone(), text)));
        }
    }
    Bundle { json: with_code(&files.bundle).await, texts }
}

#[derive(Properties, PartialEq)]
pub struct AssignmentFilesProps {
    /// The key.
    pub files: LessonFiles,
    /// Whether it has just been made.
    #[prop_or_default]
    pub is_new: bool,
}

/// What an assignment is worth, the ways to get it to students, and its key.
#[component]
pub fn AssignmentFiles(AssignmentFilesProps { files, is_new }: &AssignmentFilesProps) -> Html {
    let key = files.clone().in_language(&use_translation().languages.spoken);
    let (json, points) = (key.bundle.json.clone(), key.lesson.points());
    let payload = use_task(key.id.clone(), async move { pack(&assignment::for_students(&json)).await });
    let for_students = |payload: &String| {
        let link = Route::Packed { lesson: payload.clone(), run: None }.href();
        let frame = embed_code(
            &(link.clone() + &Query { layout: Layout::Embed, ..Query::default() }.suffix()),
            &key.prose.title,
        );
        let file = (assignment::students_file(&key.id), assignment::sealed(&key.id, payload));
        html! {
            <>
                { link_field("assignment-link", t!("assign-link"), link.clone()) }
                <p class="line">
                    { download_button("download-for-students", t!("teach-for-students"), file.0, file.1) }
                    <a class="btn" data-action="try-assignment" href={link} target="_blank">{ t!("assign-try") }</a>
                </p>
                <p>{ t!("assign-file-about") }</p>
                <details><summary>{ t!("teach-embed") }</summary><CopyField name="assignment-embed" label={t!("teach-embed")} text={frame} /></details>
            </>
        }
    };
    let row = |index: usize| {
        html! { <li><b>{ step_title(&key.lesson, index, &key.prose) }</b><span>{ say(&step_worth(&key.lesson, index)) }</span></li> }
    };
    html! {
        <div class="share assignment" data-assignment={key.id.clone()} data-points={points.to_string()}>
            <details>
                <summary>{ t!("assign-points", n = points) }</summary>
                <ul class="work">{ for (0..key.lesson.steps.len()).map(row) }</ul>
            </details>
            if let Some(condition) = rules_condition(&key.lesson) { <p>{ say(&condition) }</p> }
            if points == 0 && *is_new { <p class="lost-ink">{ t!("assign-no-points") }</p> }
            <h4>{ t!("assign-for-students") }</h4>
            { when_loaded(&payload, t!("share-saving"), for_students) }
            <h4>{ t!("assign-for-you") }</h4>
            <p>{ if *is_new { t!("assign-key-downloaded") } else { t!("assign-key-about") } }</p>
            <p class="line">
                { download_button("download-key", t!("assign-key"), assignment::key_file(&key.id), key.bundle.json.clone()) }
                if *is_new { <a class="btn" data-action="grade" href={Route::Grades(None).href()}>{ t!("grades-title") }</a> }
            </p>
        </div>
    }
}
