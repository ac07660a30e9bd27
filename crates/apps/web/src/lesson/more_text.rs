//! Helps the learner get to text that doesn't fit into the lesson's pane on a small screen.

use web_sys::Element;
use yew::{Callback, Event, Html, NodeRef, hook, html, use_effect_with, use_node_ref, use_state_eq};

use crate::{primitives::draw_icon, t};

/// If fewer pixels than this are out of view, they're only padding.
const PADDING: f64 = 20.0;

pub struct MoreText {
    /// On a phone, this button gives the room of the stage's controls to the text, and back.
    pub toggle: Html,
    /// The button that shows the rest, as long as there's text below the visible part.
    pub read_on: Html,
    pub onscroll: Callback<Event>,
}

/// `pane` scrolls the text, and `content` changes when the text does. The text shrinks whenever `stage` changes. It
/// grows by itself while the learner is `reading` the step with this number, because nothing moves yet.
#[hook]
pub fn use_more_text<C, S>(pane: &NodeRef, content: C, stage: S, reading: Option<u32>) -> MoreText
where
    C: PartialEq + 'static,
    S: PartialEq + 'static,
{
    let (state, has_more, toggle) = (use_state_eq(|| reading.is_some()), use_state_eq(|| false), use_node_ref());
    let (expanded, setter) = (*state, state.setter());
    use_effect_with(stage, move |_| setter.set(false));
    let setter = state.setter();
    use_effect_with(reading, move |reading| setter.set(reading.is_some()));
    let measure = {
        let (pane, setter) = (pane.clone(), has_more.setter());
        Callback::from(move |()| setter.set(pane.cast().is_some_and(is_cut_off)))
    };
    let onscroll = measure.reform(|_| ());
    use_effect_with((content, expanded), move |_| measure.emit(()));
    let onclick = {
        let (pane, toggle, setter) = (pane.clone(), toggle.clone(), state.setter());
        move |_| {
            let can_expand = !expanded && toggle.cast::<Element>().is_some_and(|toggle| toggle.client_width() > 0);
            match pane.cast::<Element>() {
                Some(pane) if !can_expand => pane.set_scroll_top(pane.scroll_top() + pane.client_height() * 2 / 3),
                _ => setter.set(true),
            }
        }
    };
    let toggle = html! {
        <button ref={toggle} class="expand" aria-expanded={expanded.to_string()} onclick={move |_| state.set(!expanded)}>
            { draw_icon("chevron-down") }{ if expanded { t!("task-less-text") } else { t!("task-more-text") } }
        </button>
    };
    let read_on = html! {
        if *has_more { <span class="narrow-only read-on"><button class="btn primary" {onclick}>{ t!("task-read-on") }</button></span> }
    };
    MoreText { toggle, read_on, onscroll }
}

/// Whether there's something to read below the visible part of the pane. An open question ends with its last answer.
fn is_cut_off(pane: Element) -> bool {
    let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
    let hidden = match pane.query_selector("fieldset:enabled .opt:last-of-type").ok().flatten() {
        Some(last_answer) => bottom(&last_answer) - bottom(&pane) + PADDING / 2.0,
        None => f64::from(pane.scroll_height() - pane.scroll_top() - pane.client_height()),
    };
    hidden > PADDING
}
