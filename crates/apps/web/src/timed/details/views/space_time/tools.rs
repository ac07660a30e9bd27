//! The tools above the diagram: which messages are shown, the branch to compare with, the zoom, and exports.

use quorum_kernel::inspect::Look;
use quorum_scene::{DiagramOptions, Scene};
use quorum_text::say;
use yew::{Callback, Html, Properties, component, html};

use crate::{
    platform::chosen_index,
    timed::widgets::{Popover, use_popover},
    widgets::{draw_glyph, draw_icon},
};

/// The tools of a diagram. `on_export` gets the format to save it in.
pub fn tools(
    scene: &Scene,
    options: &DiagramOptions,
    on_options: &Callback<DiagramOptions>,
    on_zoom: &Callback<f64>,
    on_export: &Callback<&'static str>,
) -> Html {
    let zoom = |action: &'static str, icon: &'static str, words: String, factor: f64| {
        html! {
            <button class="icon-btn tiny" data-action={action} aria-label={words.clone()} title={words}
                onclick={on_zoom.reform(move |_| factor)}>{ icon }</button>
        }
    };
    let export = |format: &'static str, words: String| {
        html! { <button class="btn small quiet" data-export={format} onclick={on_export.reform(move |_| format)}>{ words }</button> }
    };
    html! {
        <div class="diagram-tools">
            <Panel name="kinds" icon="inspect" words={t!("diagram-messages")} note={hidden_text(options)}>
                <p>{ t!("diagram-messages-words") }</p>
                <div class="diagram-kinds" role="group" aria-label={t!("diagram-messages")}>
                    { for scene.legend.iter().map(|item| kind_toggle(item.look, say(&item.words), options, on_options)) }
                </div>
            </Panel>
            { compare_menu(scene, options, on_options) }
            <span class="push" />
            { zoom("diagram-out", "−", t!("diagram-zoom-out"), 0.8) }
            { zoom("diagram-in", "+", t!("diagram-zoom-in"), 1.25) }
            <Panel name="export" icon="download" words={t!("diagram-export")}>
                <p>{ t!("diagram-export-words") }</p>
                <div class="line">
                    { export("svg", t!("diagram-svg")) }
                    { export("png", t!("diagram-png")) }
                </div>
                <p>{ t!("diagram-shiviz-words") }</p>
                <div class="line">{ export("shiviz", t!("diagram-shiviz")) }</div>
            </Panel>
        </div>
    }
}

fn hidden_text(options: &DiagramOptions) -> Option<String> {
    (!options.hidden.is_empty()).then(|| t!("diagram-hidden", n = options.hidden.len()))
}

fn kind_toggle(look: Look, words: String, options: &DiagramOptions, on_options: &Callback<DiagramOptions>) -> Html {
    let is_hidden = options.hidden.contains(&look);
    let mut toggled = DiagramOptions { around: None, ..options.clone() };
    toggled.hidden.retain(|other| *other != look);
    toggled.hidden.extend((!is_hidden).then_some(look));
    let onclick = on_options.reform(move |_| toggled.clone());
    html! {
        <button key={words.clone()} class="btn small" data-kind={words.clone()} aria-pressed={(!is_hidden).to_string()} {onclick}>
            { draw_glyph(look) }{ words }
        </button>
    }
}

/// The menu of branches to compare with. There's none if the run has only one branch.
fn compare_menu(scene: &Scene, options: &DiagramOptions, on_options: &Callback<DiagramOptions>) -> Html {
    let others: Vec<_> = scene.timeline.branches.iter().filter(|branch| branch.id != scene.clock.branch).collect();
    if others.is_empty() {
        return Html::default();
    }
    let ids: Vec<u32> = others.iter().map(|branch| branch.id).collect();
    let before = options.clone();
    let onchange = on_options.reform(move |event| {
        // The first item is “no other branch”.
        let compared = chosen_index(event).checked_sub(1).and_then(|place| ids.get(place)).copied();
        DiagramOptions { compared, around: None, ..before.clone() }
    });
    html! {
        <label class="diagram-compare">
            <span class="word">{ t!("diagram-compare") }</span>
            <select data-action="compare" {onchange}>
                <option selected={options.compared.is_none()}>{ t!("diagram-compare-none") }</option>
                { for others.iter().map(|branch| html! {
                    <option key={branch.id} selected={options.compared == Some(branch.id)}>
                        { t!("diagram-compare-branch", letter = branch.letter.as_str()) }
                    </option>
                }) }
            </select>
        </label>
    }
}

#[derive(Properties, PartialEq)]
struct PanelProps {
    name: &'static str,
    icon: &'static str,
    words: String,
    /// What's different from the default, shown in the button.
    #[prop_or_default]
    note: Option<String>,
    children: Html,
}

/// A button that opens a small panel below it.
#[component]
fn Panel(props: &PanelProps) -> Html {
    crate::platform::use_translation();
    let Popover { is_open, button, toggle, close, on_escape } = use_popover();
    html! {
        <div class="diagram-panel" onkeydown={on_escape}>
            <button ref={button} class="btn small" data-action={format!("diagram-{}", props.name)} aria-haspopup="dialog"
                aria-expanded={is_open.to_string()} onclick={toggle}>
                { draw_icon(props.icon) }<span class="word">{ &props.words }</span>
                if let Some(note) = &props.note { <small>{ note }</small> }
            </button>
            if is_open {
                <div class="veil" onclick={close.reform(|_| ())} />
                <div class="popover below" role="dialog" aria-label={props.words.clone()}>{ props.children.clone() }</div>
            }
        </div>
    }
}
