//! The lesson pane: the text, the task and the result.

use std::rc::Rc;

use quorum_lesson_core::{
    Lesson, Term,
    prose::{Prose, Section},
};
use quorum_scene_core::{Command, FixStatus, LessonView, Scene, StepMark, TaskView};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::{
    Callback, Html, NodeRef, Properties, UseStateHandle, component, hook, html, use_effect_with, use_node_ref,
    use_state_eq,
};

use crate::{
    controls::{has_request_buttons, is_game},
    primitives::draw_icon,
    query::{Layout, use_query},
    stage::all_can_cross,
    t,
};

use super::{
    ending::Ending,
    footer::{Footer, LessonPosition, asks, draw_footer, step_bar},
    game::{closing_text, draw_incident, hint_by_hint},
    more_text::{MoreText, use_more_text},
    notes,
    prose::ProseRenderer,
    question, task,
    terms::Definitions,
    turn,
};

#[derive(Properties, PartialEq)]
pub struct LessonPaneProps {
    /// The world at the cursor, with the lesson in it.
    pub scene: Rc<Scene>,
    /// The lesson as its author wrote it.
    pub source: Rc<Lesson>,
    /// Whether it's assigned work. If not, *Hand in* is only in the menu.
    pub is_assigned: bool,
    /// The text, with glossary terms marked.
    pub prose: Rc<Prose>,
    /// The marked terms.
    pub terms: Rc<[Term]>,
    /// The language of the text, if it isn't the page's.
    pub lang: Option<&'static str>,
    /// Whether time runs.
    pub playing: bool,
    /// Sends a command to the engine.
    pub on_command: Callback<Command>,
    /// Starts time.
    pub on_play: Callback<()>,
    /// Messages to show above the text, such as that progress can't be saved.
    pub notices: Vec<String>,
    /// Called when the learner wants to start the lesson over.
    pub on_forget: Callback<()>,
    /// How often the lesson was started over.
    pub turn: u32,
    /// The status of the search that the open step asked for.
    pub search: Html,
    /// Shown above the text.
    pub banner: Html,
    /// Whether every step can be opened. A student who is stuck must not lose the points of later steps.
    pub unlocked: bool,
    /// Whether the step was finished with a run that can't be handed in.
    pub uncounted: bool,
    /// Called when the learner opens a step's hint.
    pub on_hint: Callback<()>,
    pub on_hand_in: Callback<()>,
}

#[component]
pub fn LessonPane(props: &LessonPaneProps) -> Html {
    crate::hooks::use_translation();
    let LessonPaneProps { scene, prose, terms, lang, playing, on_command, on_play, notices, turn, .. } = props;
    let layout = use_query().layout;
    // The step whose hint is open, and whether the learner is at the lesson's end.
    let hinted = use_state_eq(|| None::<u32>);
    let ended = use_state_eq(|| false);
    let dismissed = use_state_eq(|| 0_usize);
    let scroll = use_node_ref();
    let title = use_node_ref();
    {
        let ended = ended.clone();
        use_effect_with((*turn, scene.lesson.as_ref().map(|lesson| lesson.step)), move |_| ended.set(false));
    }
    let open = scene.lesson.as_ref().map(|lesson| (lesson.step, *ended, *turn));
    // In the editor, the focus stays in the form.
    use_start_on_change(open.filter(|_| layout != Layout::Preview), scroll.clone(), title.clone());
    use_news_in_view(scene.lesson.as_ref().map(|lesson| (news(lesson), *hinted)), scroll.clone());
    let content = (open, *hinted, scene.lesson.as_ref().map(news));
    // In manual mode, the list of actions needs the room.
    let is_reading =
        |lesson: &&LessonView| asks(lesson) || !lesson.tried && scene.actions.is_none() && lesson.puzzle.is_none();
    let reading = scene.lesson.as_ref().filter(is_reading).map(|lesson| lesson.step);
    let MoreText { toggle, read_on, onscroll } =
        use_more_text(&scroll, content, (open, *playing, scene.clock.event), reading);
    let Some(lesson) = &scene.lesson else { return Html::default() };
    let renderer = ProseRenderer {
        legend: scene.legend.clone(),
        on_node: Some(on_command.reform(|node| Command::Inspect { node: Some(node) })),
    };
    let go_to = {
        let (on_command, ended) = (on_command.clone(), ended.clone());
        Callback::from(move |index: u32| {
            ended.set(false);
            on_command.emit(Command::Step { index });
        })
    };
    let on_finish = {
        let ended = ended.clone();
        Callback::from(move |()| ended.set(true))
    };
    let back_from_end = {
        let ended = ended.clone();
        Callback::from(move |()| ended.set(false))
    };
    let hint_open = *hinted == Some(lesson.step);
    let on_hint = {
        let (hinted, step) = (hinted.clone(), lesson.step);
        props.on_hint.reform(move |()| hinted.set(if hint_open { None } else { Some(step) }))
    };
    let section = step_of(lesson).and_then(|step| prose.section(&step.id));
    let position = if *ended { LessonPosition::Ended } else { LessonPosition::Open };
    let step = step_of(lesson).map(|step| step.id.clone()).filter(|_| !*ended);
    let progress = progress(lesson, *ended, layout.is_for_show(), &go_to, props);
    let is_open_task =
        matches!(lesson.task, TaskView::Break { violated: None, .. } | TaskView::Reach { reached: false, .. });
    // The ring's buttons already say what the learner can do.
    let is_stuck = is_open_task
        && lesson.puzzle.is_none()
        && !has_request_buttons(scene)
        && lesson.tried
        && !*ended
        && scene.actions.is_none()
        && scene.clock.next_us.is_none();
    let footer = Footer {
        lesson: lesson.clone(),
        playing: *playing,
        can_play: scene.actions.is_none() && scene.clock.next_us.is_some(),
        unlocked: props.unlocked,
        read_on,
        position,
        button: section.and_then(|section| section.button.clone()),
        hint: section.is_some_and(|section| !section.hint.is_empty()).then_some(hint_open),
        on_hint,
        go_to: go_to.clone(),
        on_finish,
        back_from_end,
        on_command: on_command.clone(),
        on_play: on_play.clone(),
    };
    html! {
        <div class="lesson" data-lesson={lesson.id.clone()} data-step={step} data-done={lesson.done.to_string()} data-settled={lesson.settled.to_string()}>
            { toggle }
            <div class="scroll" ref={scroll} lang={*lang} {onscroll}>
                { props.banner.clone() }
                { progress }
                { notice_list(notices, &dismissed) }
                { match (*ended, section) {
                    (true, _) => Ending { scene, lesson, source: &props.source, prose, go_to: &go_to, title: &title, on_hand_in: props.is_assigned.then_some(&props.on_hand_in) }.draw(&renderer),
                    (false, Some(section)) => body(lesson, section, &renderer, hint_open, props, &title),
                    (false, None) => html! { <p class="missing">{ t!("task-no-words") }</p> },
                } }
            </div>
            <div role="status">
                if is_stuck { <p class="stuck">{ t!("task-stuck") }</p> }
                if props.uncounted { <p class="stuck">{ t!("hand-in-uncounted") }</p> }
            </div>
            { draw_footer(&footer) }
            <Definitions terms={terms.clone()} />
        </div>
    }
}

/// Scrolls to the start of a new step and focuses its title, so that screen readers start there too.
#[hook]
fn use_start_on_change(open: Option<(u32, bool, u32)>, scroll: NodeRef, title: NodeRef) {
    let first = yew::use_mut_ref(|| true);
    use_effect_with(open, move |open| {
        // The focus doesn't move when the page opens.
        if open.is_none() || first.replace(false) {
            return;
        }
        if let Some(scroll) = scroll.cast::<HtmlElement>() {
            scroll.set_scroll_top(0);
        }
        if let Some(title) = title.cast::<HtmlElement>() {
            let _ = title.focus();
        }
    });
}

/// A value that changes when a verdict, a note or a closing text appears in the step.
fn news(lesson: &LessonView) -> (u32, bool, Option<bool>, usize) {
    let right = match &lesson.task {
        TaskView::Predict { verdict, .. } => verdict.as_ref().map(|verdict| verdict.right),
        TaskView::Quiz { right, .. } => *right,
        TaskView::Turn { chosen, running, .. } => chosen.as_ref().map(|_| *running),
        TaskView::Fix { chosen, .. } => {
            chosen.as_ref().map(|(_, status)| matches!(status, FixStatus::Replaying | FixStatus::Searching))
        }
        _ => None,
    };
    (lesson.step, lesson.settled, right, lesson.notes.len() + lesson.hints.concat().len())
}

/// Scrolls to a new verdict, hint or closing text if it's out of view.
#[hook]
fn use_news_in_view<D: PartialEq + 'static>(news: D, scroll: NodeRef) {
    use_effect_with(news, move |_| {
        let Some(scroll) = scroll.cast::<HtmlElement>() else { return };
        let Ok(news) = scroll.query_selector_all(".verdict, .hint, .notes li, .prose.then, .goal.reached") else {
            return;
        };
        let last = news.length().checked_sub(1).and_then(|last| news.get(last));
        // If not everything fits, the verdict matters most, so it comes last.
        let verdict = scroll.query_selector(".verdict").ok().flatten();
        for element in last.and_then(|last| last.dyn_into::<web_sys::Element>().ok()).into_iter().chain(verdict) {
            let options = web_sys::ScrollIntoViewOptions::new();
            options.set_block(web_sys::ScrollLogicalPosition::Nearest);
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
}

/// The messages above the text that the learner hasn't dismissed.
pub fn notice_list(notices: &[String], dismissed: &UseStateHandle<usize>) -> Html {
    let left = notices.get(**dismissed..).unwrap_or_default();
    let dismiss = {
        let (dismissed, all) = (dismissed.clone(), notices.len());
        move |_| dismissed.set(all)
    };
    html! {
        <div role="status">
            if !left.is_empty() {
                <div class="notice-words" data-notice="">
                    <div>{ for left.iter().map(|words| html! { <p>{ words }</p> }) }</div>
                    <button class="icon-btn" aria-label={t!("dismiss")} onclick={dismiss}>{ draw_icon("close") }</button>
                </div>
            }
        </div>
    }
}

fn step_of(lesson: &LessonView) -> Option<&StepMark> {
    lesson.steps.get(lesson.step as usize)
}

fn progress(
    lesson: &LessonView,
    ended: bool,
    is_for_show: bool,
    go_to: &Callback<u32>,
    props: &LessonPaneProps,
) -> Html {
    let has_attempt =
        lesson.tried && matches!(lesson.task, TaskView::Reach { .. } | TaskView::Break { .. } | TaskView::Write);
    let begun = has_attempt || lesson.steps.iter().any(|step| step.done || step.right.is_some());
    let now = lesson.step as usize;
    let hand_in = html! { <button class="link" data-action="hand-in" onclick={props.on_hand_in.reform(|_| ())}>{ t!("hand-in") }</button> };
    html! {
        <>
            <div class="kicker">
                <span>{ t!("task-step-of", number = now + 1, all = lesson.steps.len()) }</span>
                if !begun || is_for_show {
                    <span>{ t!("task-minutes", minutes = lesson.minutes) }</span>
                } else {
                    if props.is_assigned { <span class="push">{ hand_in.clone() }</span> }
                    <details class="menu">
                        <summary data-action="lesson-menu" aria-label={t!("task-menu")} title={t!("task-menu")}>{ draw_icon("more") }</summary>
                        <div>
                            if !props.is_assigned { { hand_in } }
                            <button class="link" data-action="forget" onclick={props.on_forget.reform(|_| ())}>{ t!("start-over") }</button>
                        </div>
                    </details>
                }
            </div>
            { step_bar(lesson, ended, props.unlocked, go_to) }
        </>
    }
}

fn body(
    lesson: &LessonView,
    section: &Section,
    renderer: &ProseRenderer,
    hint_open: bool,
    LessonPaneProps { scene, source, on_command, on_hint, search, .. }: &LessonPaneProps,
    title: &NodeRef,
) -> Html {
    let on_choose = on_command.reform(|answer| Command::Choose { answer });
    let incident = source.steps.get(lesson.step as usize).and_then(|step| step.frame.incident.as_ref());
    let incident = incident.map(|incident| draw_incident(incident, &section.incident, lesson.settled, renderer));
    let is_puzzle = lesson.puzzle.is_some();
    html! {
        <>
            <h1 ref={title} tabindex="-1">{ &section.title }</h1>
            <div class="prose intro">{ renderer.blocks(&section.body) }{ task::bug(scene, lesson, source) }</div>
            if !is_game(scene) {
                { task::goal(lesson, section, renderer) }
                if section.button.is_none() { { task::acts(&lesson.task) } }
                { task::breaking(lesson, on_command) }
                { task::draw_search(&lesson.task) }
                { search.clone() }
                if !lesson.settled && !asks(lesson) && !has_request_buttons(scene) && !all_can_cross(scene) { { task::controls(lesson) } }
            }
            { turn::view(scene, section, renderer, &on_choose).unwrap_or_else(|| question::view(&lesson.task, section, source.shuffle, renderer, &on_choose)) }
            if hint_open && !section.hint.is_empty() && !(is_puzzle && lesson.settled) {
                <div class="hint" role="note">
                    <b>{ t!("task-hint") }</b>
                    { if is_puzzle { hint_by_hint(&section.hint, renderer) } else { renderer.blocks(&section.hint) } }
                </div>
            }
            { notes::hint_list(lesson, section, renderer, on_hint) }
            { notes::note_list(lesson, section, renderer) }
            if !section.then.is_empty() {
                if lesson.settled {
                    <div class="prose then">{ renderer.blocks(closing_text(lesson, section)) }</div>
                } else if lesson.done {
                    <details class="before" key={section.id.clone()}>
                        <summary>{ t!("task-done-before") }</summary>
                        <div class="prose">{ renderer.blocks(&section.then) }</div>
                    </details>
                }
            }
            { for incident }
        </>
    }
}
