//! Chooses the verbs: those that the sandbox has buttons for, and those of a level with their budgets.

use quorum_game::Screen;
use yew::{Event, Html, html};

use super::state::OpenRun;
use crate::teach::levels::{Budgets, offered_verbs, verb_words};

/// A switch for each verb of the sandbox.
pub fn switches(open: &OpenRun, screen: Option<&Screen>) -> Html {
    let switch = |verb: &str| {
        let (own, is_on) = (verb.to_owned(), open.run.verbs.iter().any(|it| it == verb));
        let onchange = open.on(move |run, _: Event| {
            run.verbs.retain(|it| *it != own);
            run.verbs.extend((!is_on).then(|| own.clone()));
        });
        html! { <label key={verb} class="switch"><input type="checkbox" data-verb-switch={verb.to_owned()} checked={is_on} {onchange} />{ verb_words(verb, screen) }</label> }
    };
    html! { <><p>{ t!("runs-verbs-about") }</p><div class="verb-list">{ for offered_verbs(&open.game, &open.run).into_iter().map(switch) }</div></> }
}

/// The level's verbs with their budgets.
pub fn budgets(open: &OpenRun, screen: Option<&Screen>) -> Html {
    let (verbs, offered) = (&open.run.question.verbs, &offered_verbs(&open.game, &open.run));
    Budgets { verbs, offered, screen, on_change: open.on(|run, verbs| run.question.verbs = verbs) }.draw()
}
