//! The caption: two lines below the stage that explain the current event.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_scene_core::{Caption, LessonView, Scene, TaskView, i18n::say};
use yew::{Callback, Html, Properties, classes, component, html, use_mut_ref};

use crate::{
    controls::{is_game, puzzle_of},
    primitives::with_node_names,
    t,
};

/// The shortest wait that the caption mentions, in microseconds of virtual time.
const WAIT_US_MIN: u64 = 40_000;

#[derive(Properties, PartialEq)]
pub struct StoryCaptionProps {
    pub scene: Rc<Scene>,
    pub playing: bool,
    /// Asks why the event with this number happened. Without it, the caption has no button for that.
    #[prop_or_default]
    pub on_why: Option<Callback<u32>>,
}

/// The state after the last render.
#[derive(Default)]
struct LastRender {
    shown: Option<ShownCaption>,
    was_playing: bool,
    /// The last event that Play reached, until the reader moves the cursor.
    passed: Option<u32>,
    /// The event of the last scene, and whether events without a scene have happened since the caption's.
    last_scene: (u32, bool),
    /// The open step, and the last event that set it up.
    setup: Option<(u32, u32)>,
}

/// The caption on the page, with the event that it describes.
#[derive(Clone)]
struct ShownCaption {
    event: u32,
    at_us: u64,
    /// The virtual time since the event of the previous caption, if it's long enough to mention.
    later_us: Option<u64>,
    caption: Caption,
}

/// The caption of the event at the cursor. While time runs, it stays until there is something new to read.
#[component]
pub fn StoryCaption(props: &StoryCaptionProps) -> Html {
    crate::hooks::use_translation();
    let before = use_mut_ref(LastRender::default);
    let Scene { clock, caption, .. } = &*props.scene;
    let LastRender { shown, was_playing, passed, last_scene: (last_event, has_skipped), setup } =
        &mut *before.borrow_mut();
    let plays = std::mem::replace(was_playing, props.playing) || props.playing;
    if plays {
        *passed = Some(clock.event);
    } else if *passed != Some(clock.event) {
        *passed = None;
    }
    let is_new = shown.as_ref().is_none_or(|shown| shown.event != clock.event || shown.caption != *caption);
    // At high speeds, the caption can miss what mattered, so it doesn't outlast Play.
    *has_skipped |= std::mem::replace(last_event, clock.event) + 1 < clock.event;
    let is_outdated = shown.as_ref().is_none_or(|shown| shown.event > clock.event) || *has_skipped && !props.playing;
    if is_new && (caption.rests || passed.is_none() || is_outdated) {
        *has_skipped = false;
        let before = shown.as_ref().filter(|shown| shown.event < clock.event).map(|shown| shown.at_us);
        let later_us = before.and_then(|before| clock.event_us.checked_sub(before)).filter(|us| *us >= WAIT_US_MIN);
        *shown = Some(ShownCaption { event: clock.event, at_us: clock.event_us, later_us, caption: caption.clone() });
    }
    let Some(ShownCaption { event, later_us, caption, .. }) = shown.clone() else { return Html::default() };
    // The learner didn't see the events that set up a step, so the last one's caption would only confuse them.
    let is_setup = |lesson: &LessonView| !lesson.tried && !matches!(lesson.task, TaskView::Quiz { .. });
    let here = props.scene.lesson.as_ref().map(|lesson| (lesson.step, event));
    if (event > 0 || is_game(&props.scene)) && props.scene.lesson.as_ref().is_some_and(is_setup) {
        *setup = here;
    } else if *setup != here {
        *setup = None;
    }
    let held = puzzle_of(&props.scene).and_then(|puzzle| puzzle.held.as_ref()).filter(|_| !props.playing);
    let held = held.and_then(|id| props.scene.flights.iter().find(|flight| flight.id == *id));
    let (caption, later_us) = if let Some(flight) = held {
        let lead = Text::new("caption-held")
            .with("name", flight.kind.as_str())
            .with("from", flight.from)
            .with("to", flight.to);
        let before = caption.lead.last().filter(|_| setup.is_none() && caption.rests).cloned();
        (Caption { lead: vec![lead], detail: before, ..caption }, None)
    } else if setup.is_some() && is_game(&props.scene) {
        (Caption { lead: Vec::new(), detail: None, ..caption }, None)
    } else if setup.is_some() {
        (Caption { lead: vec![Text::new("caption-step-start")], detail: None, ..caption }, None)
    } else {
        (caption, later_us)
    };
    let violation = match props.scene.lesson.as_ref().map(|lesson| &lesson.task) {
        Some(TaskView::Break { holds: false, detail, .. }) if !props.playing => Some(detail),
        _ => None,
    };
    // The violation is what the learner was after, so the event's own headline moves to the second line.
    let (lead, detail) = match violation {
        Some(violation) => (headline(std::slice::from_ref(violation)), Some(headline(&caption.lead))),
        None => (headline(&caption.lead), caption.detail.as_ref().map(say)),
    };
    let later = later_us.map(|us| t!("caption-later", us = us as i64));
    let between = if later.is_some() && detail.is_some() { " · " } else { "" };
    let why = props.on_why.as_ref().filter(|_| event > 0 && setup.is_none()).map(|on_why| {
        html! {
            <button class="why" data-action="why" title={t!("ask-why-of", label = lead.as_str())} onclick={on_why.reform(move |_| event)}>
                { t!("ask-why") }
            </button>
        }
    });
    html! {
        <div class={classes!("story", violation.map(|_| "violation"))} data-caption={event.to_string()}>
            <p class="lead" style={format!("--length:{}", crate::typography::columns(&lead))}>{ &lead }</p>
            <p><span class="detail">{ for later.map(|later| html! { <span class="later">{ later }{ between }</span> }) }{ for detail }</span>{ for why }</p>
        </div>
    }
}

/// Joins sentences into one line, without full stops.
pub fn headline(sentences: &[Text]) -> String {
    sentences
        .iter()
        .map(|text| with_node_names(say(text).trim_end_matches(['.', '。'])))
        .collect::<Vec<_>>()
        .join(" · ")
}

/// An event's headline in a list.
pub fn draw_headline(sentences: &[Text]) -> Html {
    html! { <span class="headline">{ headline(sentences) }</span> }
}
