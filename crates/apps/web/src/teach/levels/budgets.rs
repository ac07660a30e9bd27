//! The fields for a level's verbs.

use quorum_board::{Screen, format::Verbs};
use yew::{Callback, Event, Html, html};

use super::verb_words;
use crate::platform::field_value;

/// The most that a budget can be set to.
const BUDGET_MAX: u8 = 9;

pub struct Budgets<'a> {
    pub verbs: &'a Verbs,
    /// The verbs to choose from.
    pub offered: &'a [&'a str],
    /// The board, if it's shown. See [`verb_words`].
    pub screen: Option<&'a Screen>,
    pub on_change: Callback<Verbs>,
}

impl Budgets<'_> {
    /// A budget for each verb of the level, and a list that adds another one.
    pub fn draw(&self) -> Html {
        let others = self.offered.iter().filter(|verb| !self.verbs.contains_key(**verb));
        let options =
            others.map(|verb| html! { <option value={verb.to_string()}>{ verb_words(verb, self.screen) }</option> });
        let add = self.on_choice(Box::new(|verbs, verb| _ = verbs.insert(verb, Some(1))));
        html! {
            <>
                <p><b>{ t!("level-verbs") }</b></p>
                <div class="budgets">{ for self.verbs.iter().map(|(verb, budget)| self.row(verb, *budget)) }</div>
                <>{ for [html! {
                    <select key={self.verbs.len()} name="add-verb" aria-label={t!("level-add-verb")} onchange={add}>
                        <option selected=true disabled=true>{ t!("level-add-verb") }</option>{ for options }
                    </select>
                }] }</>
            </>
        }
    }

    fn row(&self, verb: &str, budget: Option<u8>) -> Html {
        let own = verb.to_owned();
        let onchange = self.on_choice(Box::new(move |verbs, choice| match choice.parse() {
            Ok(0) => drop(verbs.remove(&own)),
            count => drop(verbs.insert(own.clone(), count.ok())),
        }));
        let last = BUDGET_MAX.max(budget.unwrap_or(0));
        html! {
            <label key={format!("{verb} {budget:?}")} class="budget-row">{ verb_words(verb, self.screen) }
                <select data-budget={verb.to_owned()} {onchange}>
                    <option value="0">{ t!("level-verb-off") }</option>
                    { for (1..=last).map(|count| html! { <option selected={budget == Some(count)}>{ count }</option> }) }
                    <option value="any" selected={budget.is_none()}>{ t!("level-verb-any") }</option>
                </select>
            </label>
        }
    }

    fn on_choice(&self, change: Change) -> Callback<Event> {
        let verbs = self.verbs.clone();
        self.on_change.reform(move |event: Event| {
            let mut verbs = verbs.clone();
            change(&mut verbs, field_value(event));
            verbs
        })
    }
}

/// Changes the verbs after a choice in a list.
type Change = Box<dyn Fn(&mut Verbs, String)>;
