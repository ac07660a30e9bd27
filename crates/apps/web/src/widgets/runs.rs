//! The list of runs: the reader's own, the classics, and places to start.

use std::rc::Rc;

use quorum_kernel::{CompactSort, Text};
use quorum_lesson::{BoardRun, PreparedRun};
use quorum_protocol_list::{board_of, protocols};
use quorum_scene::ProtocolView;
use quorum_text::say;
use yew::{Callback, Event, Html, Properties, component, html, use_force_update, use_state};

use crate::{
    files::KeptRun,
    platform::{Query, Route, browser::save_text, fetch_text, field_value, use_task, use_translation},
    widgets::{FilePicker, Modal, Styled, icon::icon_button, when_loaded},
};

/// The runs that the site offers.
pub async fn fetch_prepared() -> Result<Rc<Vec<PreparedRun>>, Text> {
    let json = fetch_text("lessons/runs.json").await?;
    serde_json::from_str(&json).map(Rc::new).map_err(|_| Text::new("problem-engine"))
}

/// The name of a run's download with this ending.
pub fn file_name(run: &str, ending: &str) -> String {
    let words: Vec<_> = run.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).take(10).collect();
    format!("{}.{ending}", if words.is_empty() { "run".to_owned() } else { words.join("-") })
}

/// Downloads a run as a file, which opens if it's dropped on the site.
pub fn export(name: &str, json: &str) {
    save_text(&file_name(name, "json"), json);
}

#[derive(Properties, PartialEq)]
pub struct RunsDialogProps {
    pub on_close: Callback<()>,
}

#[component]
pub fn RunsDialog(RunsDialogProps { on_close }: &RunsDialogProps) -> Html {
    let (language, prepared) = (use_translation().languages.spoken.code, use_task((), fetch_prepared()));
    let (deleted, redraw) = (use_state(Vec::<(String, KeptRun)>::new), use_force_update());
    let link = |route: Route, content: Html| html! { <a href={route.href()} onclick={on_close.reform(|_| ())}>{ content }</a> };
    let row = |(id, run): (String, KeptRun)| {
        let entry = Rc::new((id.clone(), run.clone()));
        let (renamed, exported, deleted, redraw) = (entry.clone(), entry.clone(), deleted.clone(), redraw.clone());
        let rename = move |event: Event| {
            KeptRun { name: field_value(event), ..renamed.1.clone() }.save(&renamed.0);
            redraw.force_update();
        };
        let delete = move |_| {
            KeptRun::delete(&entry.0);
            deleted.set([&deleted[..], std::slice::from_ref(&*entry)].concat());
        };
        let download = move |_| export(&exported.1.name, &exported.1.json);
        let date = js_sys::Date::new(&(1_000.0 * run.changed as f64).into());
        let changed = String::from(date.to_locale_string(&language, &wasm_bindgen::JsValue::UNDEFINED));
        html! {
            <li key={id.clone()} data-kept={id.clone()}>
                // A run on the board has its name in its heading.
                if BoardRun::is_in(&run.json) { <b>{ &run.name }</b> } else {
                    <input aria-label={t!("runs-name")} maxlength={BoardRun::TEXT_MAX.to_string()} value={run.name.clone()} onchange={rename} />
                }
                <small>{ changed }</small>
                { link(Route::Kept(id), t!("runs-open").into()) }
                { icon_button("export-run", "download", t!("runs-export"), download.into()) }
                { icon_button("delete-run", "wipe", t!("editor-delete"), delete.into()) }
            </li>
        }
    };
    let restore = |(id, run): &(String, KeptRun)| {
        let (words, id, run, redraw) =
            (t!("editor-deleted", title = run.name.as_str()), id.clone(), run.clone(), redraw.clone());
        let onclick = move |_| {
            run.save(&id);
            redraw.force_update();
        };
        html! { <li><span>{ words }</span><button class="btn" data-action="restore-run" {onclick}>{ t!("editor-undo") }</button></li> }
    };
    let offered = |all: &[PreparedRun], are_classics: bool| {
        let item = |it: &PreparedRun| html! { <li data-prepared={it.id.clone()}>{ link(Route::Board(it.id.clone()), it.in_language(&language).name.into()) }</li> };
        html! { <ul class="prepared">{ for all.iter().filter(|it| it.run.captions.is_empty() != are_classics).map(item) }</ul> }
    };
    let mut others = Vec::from_iter(protocols().into_iter().filter(|protocol| board_of(&protocol.id).is_none()));
    others[..].compact_sort_by_key(|protocol| say(&protocol.title).to_ascii_lowercase());
    let by_hand = |protocol: ProtocolView| {
        let href = Route::Sandbox(Some(protocol.id)).href() + &Query { by_hand: true, ..Query::default() }.suffix();
        html! { <li><a {href} onclick={on_close.reform(|_| ())}>{ say(&protocol.title) }</a></li> }
    };
    let (own, gone) = (KeptRun::all(), deleted.iter().filter(|(id, _)| KeptRun::load(id).is_none()));
    html! {
        <Styled file="by-hand.css"><Modal title={t!("runs")} on_close={on_close.clone()}>
            <div class="share runs">
                <h3>{ t!("runs-new") }</h3>
                { when_loaded(&prepared, t!("part-loading"), |all| offered(all, false)) }
                <details><summary>{ t!("runs-other-protocols") }</summary><ul class="prepared">{ for others.into_iter().map(by_hand) }</ul></details>
                <h3>{ t!("runs-classics") }</h3>
                { when_loaded(&prepared, t!("part-loading"), |all| offered(all, true)) }
                <h3>{ t!("runs-own") }</h3>
                <p>{ t!("runs-own-about") }</p>
                <ul class="own"><>{ for own.into_iter().map(row) }</><>{ for gone.map(restore) }</></ul>
                <p class="line"><FilePicker on_pick={on_close.clone()} /></p>
            </div>
        </Modal></Styled>
    }
}
