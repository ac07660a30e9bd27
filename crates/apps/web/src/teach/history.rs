//! The page that checks a history from another system, and shows its operations.

use quorum_scene::{CycleStop, HistoryBar, HistoryView};
use quorum_text::say;
use yew::{Html, Properties, component, html, use_effect_with, use_node_ref, use_state};

use super::progress_bar;
use crate::{
    platform::{Loaded, browser::GivenFile, check_history, use_task, use_title, use_translation},
    widgets::{FilePicker, consistency, draw_icon, plain_page, verdict_table, when_loaded},
};

#[derive(Properties, PartialEq)]
pub struct HistoryPageProps {
    pub file: Option<GivenFile>,
}

#[component]
pub fn HistoryPage(HistoryPageProps { file }: &HistoryPageProps) -> Html {
    use_translation();
    let is_canceled = use_state(|| false);
    let file = file.clone().filter(|_| !*is_canceled);
    let title =
        file.as_ref().map_or_else(|| t!("history-check"), |file| t!("history-title", file = file.path.as_str()));
    use_title(&title);
    let view = use_task(*is_canceled, async move {
        let Some(file) = file else { return Ok(None) };
        let refused =
            |why| quorum_kernel::Text::new("history-fault").with("place", file.path.as_str()).with("why", why);
        check_history(&file).await.map(Some).map_err(refused)
    });
    let page = use_node_ref();
    use_effect_with((view.ready().is_some(), page.clone()), |(_, page)| {
        crate::platform::browser::show_fault(page.get())
    });
    plain_page(html! {
        <main class="grades share" ref={page}>
            <h1>{ title }</h1>
            { when_loaded(&view, t!("history-running"), |view| view.as_ref().map_or_else(|| html! { <p>{ t!("history-none") }</p> }, operations)) }
            { progress_bar(&view, None) }
            <p class="line">
                <FilePicker />
                if matches!(view, Loaded::Loading) { <button class="btn" data-action="cancel" onclick={move |_| is_canceled.set(true)}>{ t!("search-cancel") }</button> }
            </p>
        </main>
    })
}

fn operations(HistoryView { finding, key, lanes, columns, models, levels, cycle }: &HistoryView) -> Html {
    let lane = |(client, bars): &(String, Vec<HistoryBar>)| {
        html! { <div class="history-lane"><b>{ client }</b><ol>{ for bars.iter().map(|bar| draw_bar(bar, *columns)) }</ol></div> }
    };
    html! {
        <>
            <p role="status" class={if finding.faulty { "finding faulty" } else { "finding" }}>
                { draw_icon(if finding.faulty { "drop" } else { "check" }) }<span>{ say(&finding.words) }</span>
            </p>
            if !cycle.is_empty() {
                <p id="cycle-about">{ t!("cycle-about") }</p>
                <ol class="cycle" aria-labelledby="cycle-about">{ for cycle.iter().map(draw_stop) }</ol>
            }
            { verdict_table(t!("isolation-title"), levels) }
            if !lanes.is_empty() {
                <p id="history-about">{ t!("history-about") }if !key.is_empty() { { " " }{ t!("history-key", key = key.as_str()) } }</p>
                <div class="history" data-open-view="operations" role="group" aria-labelledby="history-about" tabindex="0" style={format!("--columns:{}", columns + 1)}>
                    { for lanes.iter().map(lane) }
                </div>
            }
            { consistency(models) }
        </>
    }
}

fn draw_stop(stop: &CycleStop) -> Html {
    let step = |(step, is_cause): &(String, bool)| {
        html! { if *is_cause { <mark>{ step }</mark> } else { <span>{ step }</span> } }
    };
    html! {
        <li>
            <div><b>{ &stop.place }</b>{ for stop.steps.iter().map(step) }</div>
            <p><b>{ say(&stop.dependency) }</b>{ say(&stop.reason) }</p>
        </li>
    }
}

fn draw_bar(bar: &HistoryBar, columns: usize) -> Html {
    let class = yew::classes!(bar.faulty.then_some("faulty"), bar.to.is_none().then_some("open"));
    html! {
        <li {class} style={format!("grid-column:{}/{}", bar.from + 1, bar.to.unwrap_or(columns) + 2)} title={say(&bar.label)}>
            <span>{ if bar.faulty { "✕ " } else { "" } }{ say(&bar.label) }</span>
            <small>
                if let Some(n) = bar.rank { <b aria-hidden="true">{ n }</b><span class="sr">{ t!("history-rank", n = n) }</span>{ " " } }
                { &bar.place }
            </small>
        </li>
    }
}
