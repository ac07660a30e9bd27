//! What a hand-in for an assignment shows without its key: what's in it, and nothing about how good that is.

use quorum_lesson::{HandIn, StepWork};
use yew::{Html, html};

use crate::{files::answer_words, platform::HandInFile};

/// The last of these hand-ins, if all of them are one student's, and for an assignment.
pub fn own_hand_in(files: &[HandInFile]) -> Option<HandIn> {
    let all: Vec<HandIn> =
        files.iter().map(|(_, json)| HandIn::parse(json.as_ref().ok()?).ok()).collect::<Option<_>>()?;
    all.iter().all(|it| it.receipt.is_some() && it.student == all[0].student).then_some(())?;
    all.into_iter().max_by_key(|hand_in| hand_in.receipt.as_ref().map(|receipt| receipt.at_ms))
}

pub fn receipt(hand_in: &HandIn) -> Html {
    let Some(receipt) = &hand_in.receipt else { return Html::default() };
    let row = |(id, title): &(String, String)| {
        html! { <li data-work={id.clone()}><b>{ title }</b><span>{ hand_in.steps.get(id).and_then(content).unwrap_or_else(|| t!("hand-in-open")) }</span></li> }
    };
    html! {
        <section class="receipt" data-receipt="">
            <h1>{ t!("receipt-title", title = receipt.title.as_str()) }</h1>
            <p>{ t!("receipt-about", name = hand_in.name.as_str(), id = hand_in.student.as_str()) }</p>
            <ul class="work">{ for receipt.steps.iter().map(row) }</ul>
        </section>
    }
}

fn content(work: &StepWork) -> Option<String> {
    match work {
        _ if work.moves().is_some() => answer_words(work, None),
        StepWork { first_answer: Some(_), .. } => Some(t!("hand-in-answered")),
        StepWork { code: Some(_), .. } => Some(t!("receipt-code")),
        StepWork { run: Some(_), .. } => Some(t!("receipt-run")),
        StepWork { done, .. } => done.then(|| t!("hand-in-done")),
    }
}
