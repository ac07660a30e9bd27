//! The question of a `turn` step: what has arrived, the node's state, and the ways to react.

use quorum_lesson::{Turn, TurnAnswer, TurnLine, prose::Question};
use quorum_text::{say, with_node_names};
use yew::{Html, html};

use crate::{lesson::ProseRenderer, timed::run::field_list};

fn line(TurnLine { words, fields }: &TurnLine) -> Html {
    html! {
        <span class="line">{ with_node_names(&say(words)) }if !fields.is_empty() { { " " }<small>{ field_list(fields, " ", " · ") }</small> }</span>
    }
}

/// The input, the state and the question.
pub fn situation(turn: &Turn, question: Option<&Question>, renderer: &ProseRenderer) -> Html {
    let data = html! { <>{ line(&turn.input) }{ for turn.state.iter().map(line) }</> };
    let role = t!("turn-role", node = turn.node, role = turn.role.clone());
    html! {
        <>
            <span class="situation"><b>{ role }</b>{ data }</span>
            { question.map_or_else(|| t!("turn-ask").into(), |question| renderer.line(&question.ask)) }
        </>
    }
}

/// An answer in the author's words, or else what the node saves and sends.
pub fn words(answer: &TurnAnswer, question: Option<&Question>, renderer: &ProseRenderer) -> Html {
    match question.and_then(|question| question.choice(&answer.id)) {
        Some(choice) => renderer.line(&choice.text),
        None if answer.lines.is_empty() => t!("turn-nothing").into(),
        None => answer.lines.iter().map(line).collect(),
    }
}
