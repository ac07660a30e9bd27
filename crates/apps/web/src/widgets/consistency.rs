//! A table with one row per consistency model, which says whether the model allows the clients' replies.

use quorum_scene::ModelVerdict;
use quorum_text::say;
use yew::{Html, html};

use crate::widgets::draw_icon;

pub fn consistency(verdicts: &[ModelVerdict]) -> Html {
    // A lesson can start with a view that has none, and shouldn't wait for this title.
    html! { if !verdicts.is_empty() { { verdict_table(t!("consistency-title"), verdicts) } } }
}

pub fn verdict_table(title: String, verdicts: &[ModelVerdict]) -> Html {
    html! {
        if !verdicts.is_empty() {
            <table class="models">
                <caption>{ title }</caption>
                <tbody>{ for verdicts.iter().map(row) }</tbody>
            </table>
        }
    }
}

fn row(verdict: &ModelVerdict) -> Html {
    html! {
        <tr data-model={verdict.model.id.to_string()}>
            <th scope="row"><span>{ say(&verdict.model) }</span>{ " " }<small>{ say(&verdict.rule) }</small></th>
            <td>
                <p class={if verdict.allows == Some(false) { "finding faulty" } else { "finding" }}>
                    if let Some(allows) = verdict.allows { { draw_icon(if allows { "check" } else { "drop" }) } }
                    <span>{ say(&verdict.reason) }</span>
                </p>
            </td>
        </tr>
    }
}
