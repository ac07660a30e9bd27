//! The seed of the run: the reader can see it, type another one, or draw a new one.

use yew::{Callback, Html, MouseEvent, Properties, component, html, use_effect_with, use_node_ref, use_state_eq};

use super::{Popover, use_popover};
use crate::{
    platform::{browser::select_text, submitted_text},
    widgets::draw_icon,
};

#[derive(Properties, PartialEq)]
pub struct SeedButtonProps {
    /// The seed, as a decimal string.
    pub seed: String,
    /// Restarts the run with this seed.
    pub on_reset: Callback<String>,
}

/// A button with the seed, and a small panel to change it.
#[component]
pub fn SeedButton(props: &SeedButtonProps) -> Html {
    crate::platform::use_translation();
    let Popover { is_open, button, toggle, close, on_escape } = use_popover();
    let (wrong, input) = (use_state_eq(|| false), use_node_ref());
    let (field, setter) = (input.clone(), wrong.setter());
    // The field only exists while the panel is open.
    use_effect_with(is_open, move |_| {
        setter.set(false);
        select_text(field.get());
    });
    let (closing, on_reset) = (close.clone(), props.on_reset.clone());
    let reset = Callback::from(move |seed: String| {
        closing.emit(());
        on_reset.emit(seed);
    });
    let (accept, setter) = (reset.clone(), wrong.setter());
    let submit = move |event| match submitted_text(event).trim().parse::<u64>() {
        Ok(seed) => accept.emit(seed.to_string()),
        Err(_) => setter.set(true),
    };
    let same = props.seed.clone();
    let restart = |action: &'static str, icon: &str, words: String, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="btn small" data-action={action} {onclick}>{ draw_icon(icon) }{ words }</button> }
    };
    html! {
        <div class="seed" onkeydown={on_escape}>
            <button ref={button} class="btn small" data-action="seed" aria-haspopup="dialog" aria-expanded={is_open.to_string()} onclick={toggle}>
                { draw_icon("seed") }<span class="word">{ t!("seed") }</span><span class="mono">{ &props.seed }</span>
            </button>
            if is_open {
                <div class="veil" onclick={close.reform(|_| ())} />
                <form class="popover" role="dialog" aria-label={t!("seed-title")} onsubmit={submit} novalidate=true>
                    <p>{ t!("seed-words") }</p>
                    <div class="line">
                        <input ref={input} class="mono" inputmode="numeric" autocomplete="off" aria-label={t!("seed")}
                            aria-invalid={wrong.to_string()} value={props.seed.clone()} />
                        <button class="btn primary small">{ t!("seed-run") }</button>
                    </div>
                    if *wrong { <p class="lost-ink" role="alert">{ t!("seed-wrong") }</p> }
                    <div class="line">
                        { restart("seed-again", "seed", t!("seed-again"), reset.reform(move |_| same.clone())) }
                        { restart("seed-new", "dice", t!("seed-new"), reset.reform(|_| draw_seed())) }
                    </div>
                </form>
            }
        </div>
    }
}

/// Draws a random seed with at most four digits, so that it's easy to read out.
pub fn draw_seed() -> String {
    ((js_sys::Math::random() * 9_999.0) as u32 + 1).to_string()
}
