//! What “Make a level” shares with the editor: the verbs that a level can have, and the fields for their budgets.

use quorum_game::{Game, Screen, format::Verbs, frame::Verb};
use quorum_kernel::{NodeId, Text};
use quorum_lesson::BoardRun;
use quorum_text::{name, say};
use yew::{Callback, Event, Html, html};

use crate::platform::{distinct, field_value};

/// The verbs to choose from: the general ones, the game's verbs for people, and those that the run has already.
pub fn offered_verbs<'a>(game: &'a Game, run: &'a BoardRun) -> Vec<&'a str> {
    let in_game = || game.steps.iter().filter_map(|step| step.level()).flat_map(|level| level.verbs.keys());
    let is_general = |word: &&str| {
        !["request", "wait", "set-back", "set-ahead"].contains(word) || in_game().any(|verb| verb == word)
    };
    let names_person =
        |verb: &&String| verb.split(' ').nth(1).and_then(|it| it.parse().ok()).is_some_and(NodeId::is_client);
    let for_people = in_game().filter(names_person).filter(|verb| run.has_nodes_in(game, verb));
    let general = Verb::ALL.iter().map(|(_, word)| *word).filter(is_general);
    distinct(general.chain(for_people.chain(&run.verbs).map(String::as_str)))
}

/// A request has the words of its button, while the board shows that.
pub fn verb_words(verb: &str, screen: Option<&Screen>) -> String {
    let mut offers = screen.and_then(|screen| screen.frames.last()).into_iter().flat_map(|frame| &frame.moves);
    let (word, rest) = verb.split_once(' ').unwrap_or((verb, ""));
    let (node, request) = rest.split_once(' ').unwrap_or((rest, ""));
    let action = match word {
        "request" if let Some(offer) = offers.find(|it| it.label.split(" at ").next() == Some(verb)) => {
            say(&offer.words)
        }
        "let-go" => t!("runs-verb-let-go"),
        "request" => request.split(' ').map(name).collect::<Vec<_>>().join(" "),
        "timeout" => t!("runs-verb-timeout"),
        "interrupt" => t!("board-crash-during"),
        _ => say(&Text::new(format!("board-verb-{word}"))),
    };
    if node.is_empty() { action } else { t!("runs-verb-of", who = name(node), action = action) }
}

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
