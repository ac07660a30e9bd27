//! The bar above a lesson: its title, its steps, the drawer's button and the menu.

use quorum_lesson::{Part, prose::Prose};
use quorum_scene::{LessonView, StepMark};
use yew::{Callback, Html, Properties, classes, component, html, use_state_eq};

use super::chrome::details_button;
use crate::{
    files::LessonFiles,
    lesson::{LessonBar, menu_item, menu_step},
    platform::{Layout, use_query, use_translation},
    timed::{
        lesson::has_card,
        run::{Dialog, Session},
    },
    widgets::draw_icon,
};

#[derive(Properties, PartialEq)]
pub struct LessonHeaderProps {
    pub session: Session,
    pub files: LessonFiles,
    /// Whether the lesson's last page is open.
    pub has_ended: bool,
    pub is_assigned: bool,
    pub has_hand_in: bool,
    pub banner: Html,
    pub notices: Vec<String>,
    /// Opens the step with this index.
    pub go_to: Callback<u32>,
    pub on_forget: Callback<()>,
}

#[component]
pub fn LessonHeader(props: &LessonHeaderProps) -> Html {
    let LessonHeaderProps { session, files, notices, .. } = props;
    use_translation();
    let (query, dismissed) = (use_query(), use_state_eq(Vec::<String>::new));
    let layout = query.layout;
    let scene = session.scene();
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.as_ref());
    let open = |dialog: Dialog| session.opening(Some(dialog));
    let is_solved = lesson.and_then(|lesson| lesson.steps.get(lesson.step as usize)?.best).is_some();
    // A student who is stuck must not lose the points of later steps.
    let is_unlocked = props.is_assigned || layout.is_for_show();
    let stepped = lesson.filter(|_| layout != Layout::EmbedStep);
    let news: Vec<&String> = notices.iter().filter(|notice| !dismissed.contains(notice)).collect();
    let (dismiss, all) = (dismissed.setter(), notices.clone());
    let bars = |lesson: &LessonView| {
        step_bar(lesson, Part::around(&files.lesson, lesson.step), props.has_ended, is_unlocked, &props.go_to)
    };
    let bar = LessonBar {
        files,
        query: &query,
        step: session.step_id(),
        title: if layout == Layout::Preview { t!("editor-preview-about") } else { files.prose.title.clone() },
        steps: stepped.map(bars).unwrap_or_default(),
        tool: details_button(session, if has_card(&files.prose) { t!("protocol-yours") } else { t!("screen-drawer") }),
        items: html! {
            <>
                { stepped.map(|lesson| step_list(lesson, &files.prose, is_unlocked, &props.go_to)) }
                if layout == Layout::Normal && !props.is_assigned {
                    { menu_item("share", t!("share"), open(Dialog::Share)) }
                    if is_solved { { menu_item("challenge", t!("challenge"), open(Dialog::Challenge)) } }
                    { menu_item("teach", t!("teach"), open(Dialog::Teach)) }
                }
                { menu_item("keys", t!("keys-title"), open(Dialog::Keys)) }
            </>
        },
        has_hand_in: props.has_hand_in,
        work: Some([open(Dialog::HandIn), props.on_forget.clone()]),
        banners: html! {
            <>
                { props.banner.clone() }
                <div role="status">
                    if !news.is_empty() {
                        <div class="notice-words" data-notice="">
                            <div>{ for news.iter().map(|words| html! { <p>{ words.as_str() }</p> }) }</div>
                            <button class="icon-btn" aria-label={t!("dismiss")} onclick={move |_| dismiss.set(all.clone())}>{ draw_icon("close") }</button>
                        </div>
                    }
                </div>
            </>
        },
    };
    bar.draw()
}

/// Whether the learner can open a step. They can open the steps that are done, and the first one that isn't.
fn is_reachable(done: &[bool], index: usize) -> bool {
    done[index] || done[..index].iter().all(|done| *done)
}

/// The steps of all parts, by their titles.
fn step_list(lesson: &LessonView, prose: &Prose, is_unlocked: bool, go_to: &Callback<u32>) -> Html {
    let done: Vec<bool> = lesson.steps.iter().map(|step| step.done).collect();
    let steps = (0u32..)
        .zip(&lesson.steps)
        .filter(|(index, _)| is_unlocked || *index == lesson.step || is_reachable(&done, *index as usize));
    let item = |(index, step): (u32, &StepMark)| {
        let title = format!("{}. {}", index + 1, prose.section(&step.id).map_or("", |section| &section.title));
        menu_step(&step.id, title, index == lesson.step, go_to.reform(move |()| index))
    };
    html! { <nav aria-label={t!("task-steps")}>{ for steps.map(item) }</nav> }
}

/// A bar for each step of the open part, which opens it.
fn step_bar(lesson: &LessonView, part: Part, has_ended: bool, is_unlocked: bool, go_to: &Callback<u32>) -> Html {
    let done: Vec<bool> = lesson.steps.iter().map(|step| step.done).collect();
    let steps = (0u32..).zip(&lesson.steps).take(part.steps.end).skip(part.steps.start).map(|(index, step)| {
        let is_open = index == lesson.step && !has_ended;
        let words = match (step.done, step.right) {
            (false, _) => t!("task-step", number = index + 1),
            (true, Some(false)) => t!("task-step-missed", number = index + 1),
            (true, _) => t!("task-step-done", number = index + 1),
        };
        html! {
            <li class={classes!(step.done.then_some("done"), is_open.then_some("now"))} key={step.id.clone()}>
                <button type="button" data-go-step={step.id.clone()} aria-label={words} onclick={go_to.reform(move |_| index)}
                    aria-current={is_open.then_some("step")} disabled={!is_unlocked && !is_reachable(&done, index as usize)} />
            </li>
        }
    });
    html! {
        <>
            if part.of > 1 { <small class="part">{ t!("screen-part", number = part.number, of = part.of) }</small> }
            <ol class="steps" aria-label={t!("task-steps")}>{ for steps }</ol>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::is_reachable;

    #[test]
    fn steps_open_one_after_another() {
        let reachable = [0, 1, 2, 3].map(|index| is_reachable(&[true, false, false, true], index));
        assert_eq!(reachable, [true, true, false, true]);
    }
}
