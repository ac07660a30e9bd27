//! A bar that empties as virtual time passes.

use yew::{Html, Properties, component, html, use_context};

use crate::timed::run::{Frames, Painters, use_painters};

/// The times at which a bar is full and empty, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Period {
    pub from: f64,
    pub to: f64,
}

#[derive(Properties, PartialEq)]
pub struct DrainProps {
    pub period: Period,
    /// Whether it also says how much time is left.
    #[prop_or_default]
    pub counts: bool,
}

#[component]
pub fn Drain(&DrainProps { period: Period { from, to }, counts }: &DrainProps) -> Html {
    crate::platform::use_translation();
    let style = move |now: f64| format!("scale:{:.3} 1", ((to - now) / (to - from).max(1.0)).clamp(0.0, 1.0));
    let words = move |now: f64| t!("screen-left-ms", ms = ((to - now) / 1_000.0).max(0.0).ceil() as u32);
    let now = use_context::<Frames>().map_or(from, |frames| frames.now());
    let mut painters = Painters::at(now);
    let (bar, number) = (painters.attribute("style", style), painters.text(words));
    use_painters(painters);
    html! { <>if counts { <small ref={number}>{ words(now) }</small> }<i class="drain" ref={bar} style={style(now)} /></> }
}
