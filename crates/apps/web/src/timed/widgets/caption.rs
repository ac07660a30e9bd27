//! The caption: two lines below the stage that explain the current event.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_scene::{Caption, Scene};
use quorum_text::{say, with_node_names};
use yew::{Callback, Html, Properties, component, html, use_mut_ref};

use crate::files::pressed_button;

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
    crate::platform::use_translation();
    let shown = use_mut_ref(|| None::<ShownCaption>);
    let (Scene { clock, caption, .. }, shown) = (&*props.scene, &mut *shown.borrow_mut());
    let is_new = shown.as_ref().is_none_or(|shown| shown.event != clock.event || shown.caption != *caption);
    let is_undone = shown.as_ref().is_none_or(|shown| shown.event > clock.event);
    if is_new && (caption.rests || !props.playing || is_undone) {
        let before = shown.as_ref().filter(|shown| shown.event < clock.event).map(|shown| shown.at_us);
        let later_us = before.and_then(|before| clock.event_us.checked_sub(before)).filter(|us| *us >= WAIT_US_MIN);
        *shown = Some(ShownCaption { event: clock.event, at_us: clock.event_us, later_us, caption: caption.clone() });
    }
    let Some(ShownCaption { event, later_us, caption, .. }) = shown.clone() else { return Html::default() };
    let (lead, detail) = (headline(&caption.lead), caption.detail.as_ref().map(say));
    let later = later_us.map(|us| t!("caption-later", us = us as i64));
    let between = if later.is_some() && detail.is_some() { " · " } else { "" };
    let why = props.on_why.as_ref().filter(|_| event > 0).map(|on_why| {
        html! {
            <button class="why" data-action="why" title={t!("ask-why-of", label = lead.as_str())} onclick={on_why.reform(move |_| event)}>
                { t!("ask-why") }
            </button>
        }
    });
    html! {
        <div class="story" data-caption={event.to_string()}>
            <p class="lead" style={format!("--length:{}", crate::platform::columns(&lead))}>{ &lead }</p>
            <p><span class="detail">{ for later.map(|later| html! { <span class="later">{ later }{ between }</span> }) }{ for detail }</span>{ for why }</p>
        </div>
    }
}

/// Joins sentences into one line, without full stops.
pub fn headline(sentences: &[Text]) -> String {
    let words = |text| pressed_button(text).unwrap_or_else(|| with_node_names(say(text).trim_end_matches(['.', '。'])));
    Vec::from_iter(sentences.iter().map(words)).join(" · ")
}

/// An event's headline in a list.
pub fn draw_headline(sentences: &[Text]) -> Html {
    html! { <span class="headline">{ headline(sentences) }</span> }
}
