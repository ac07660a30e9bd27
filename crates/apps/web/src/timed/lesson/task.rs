//! What a step's task says apart from its author's text: its controls, its budget and its search.

use quorum_lesson::StepSearchResult;
use quorum_scene::{BudgetView, LessonView, TaskView, search_job::allowed};
use quorum_text::say;
use yew::{Callback, Html, html};

use crate::timed::{run::allowed_actions_text, widgets::action_button};

/// Says which actions the learner can use in this step, if not all.
pub fn controls(lesson: &LessonView) -> Html {
    let words = lesson.controls.as_deref().map(allowed_actions_text);
    html! { if let Some(words) = words { <p class="left-over" data-controls="">{ words }</p> } }
}

/// The property to break, and the budget for that.
pub fn breaking(lesson: &LessonView) -> Html {
    let TaskView::Break { property, budget, .. } = &lesson.task else { return Html::default() };
    let row = |line: &BudgetView| html! { <li data-budget={line.kind.clone()}>{ budget_name(&line.kind) }{ format!(" ×{}", line.of) }</li> };
    html! {
        <section class="breaking" data-task="break" aria-label={t!("break-title")}>
            <p>{ t!("task-guarantee", property = property.clone()) }</p>
            <ul>{ for budget.iter().map(row) }</ul>
        </section>
    }
}

/// Compares the learner's run with the shortest one that a search finds, if the step has that search.
pub fn score(task: &TaskView, on_search: &Callback<()>) -> Html {
    let TaskView::Break { searchable: true, search_result, violated, events, .. } = task else {
        return Html::default();
    };
    let Some(StepSearchResult { found: Some(shortest), .. }) = *search_result else {
        return html! {
            <p class="breaking">{ action_button("btn", "search-step", Some("search"), t!("score-search"), on_search.clone()) }</p>
        };
    };
    html! {
        <p class="breaking" data-score={shortest.to_string()}>
            { t!("score-shortest", n = shortest) }
            if let Some(events) = violated.and(*events) {
                { " " }
                if events <= shortest { { t!("score-equal", n = events) } } else { { t!("score-yours", n = events) } }
            }
        </p>
    }
}

/// The search that the learner is asked to run: its property, faults and requests.
pub fn draw_search(task: &TaskView) -> Html {
    let TaskView::Search { property, budget, requests, search_result: None } = task else { return Html::default() };
    html! {
        <section class="breaking" data-task="search" aria-label={t!("search-task")}>
            <p><b>{ property.as_ref().map_or_else(|| t!("search-any-property"), say) }</b></p>
            <p>{ t!("search-allowed", faults = allowed(*budget)) }</p>
            if !requests.is_empty() { <p>{ t!("search-asked", requests = requests.join(&t!("list-between"))) }</p> }
        </section>
    }
}

fn budget_name(kind: &str) -> String {
    match kind {
        "crashes" => t!("budget-crashes"),
        "wipes" => t!("budget-wipes"),
        "drops" => t!("budget-drops"),
        "duplicates" => t!("budget-duplicates"),
        "cuts" => t!("budget-cuts"),
        "pauses" => t!("budget-pauses"),
        "clocks" => t!("budget-clocks"),
        "deliveries" => t!("budget-deliveries"),
        "delays" => t!("budget-delays"),
        "fires" => t!("budget-fires"),
        _ => t!("budget-requests"),
    }
}
