//! Chooses the verbs: those that the sandbox has buttons for, and those of a level with their budgets.

use quorum_board::{Screen, frame::Verb};
use quorum_kernel::{NodeId, Text};
use quorum_scene_core::i18n::{name, say};
use web_sys::HtmlSelectElement;
use yew::{Event, Html, TargetCast, html};

use super::state::OpenRun;
use crate::t;

/// The most that a budget can be set to.
const BUDGET_MAX: u8 = 9;

/// The verbs to choose from: the general ones, the game's verbs for people, and those that are `chosen` already.
fn offered<'a>(open: &'a OpenRun, chosen: impl Iterator<Item = &'a String>) -> Vec<&'a str> {
    let in_game = || open.game.steps.iter().filter_map(|step| step.level()).flat_map(|level| level.verbs.keys());
    let is_general = |word: &&str| !["request", "wait"].contains(word) || in_game().any(|verb| verb == word);
    let names_person =
        |verb: &&String| verb.split(' ').nth(1).and_then(|it| it.parse().ok()).is_some_and(NodeId::is_client);
    let for_people = in_game().filter(names_person).filter(|verb| open.run.has_nodes_in(&open.game, verb));
    let mut verbs = Vec::new();
    for verb in
        Verb::ALL.iter().map(|(_, word)| *word).filter(is_general).chain(for_people.chain(chosen).map(String::as_str))
    {
        if !verbs.contains(&verb) {
            verbs.push(verb);
        }
    }
    verbs
}

/// A request has the words of its button, while the board shows that.
fn words(verb: &str, screen: Option<&Screen>) -> String {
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

/// A switch for each verb of the sandbox.
pub fn switches(open: &OpenRun, screen: Option<&Screen>) -> Html {
    let switch = |verb: &str| {
        let (own, is_on) = (verb.to_owned(), open.run.verbs.iter().any(|it| it == verb));
        let onchange = open.on(move |run, _: Event| {
            run.verbs.retain(|it| *it != own);
            run.verbs.extend((!is_on).then(|| own.clone()));
        });
        html! { <label key={verb} class="switch"><input type="checkbox" data-verb-switch={verb.to_owned()} checked={is_on} {onchange} />{ words(verb, screen) }</label> }
    };
    html! { <><p>{ t!("runs-verbs-about") }</p><div class="verb-list">{ for offered(open, open.run.verbs.iter()).into_iter().map(switch) }</div></> }
}

/// A budget for each verb of the level, and a list that adds another one.
pub fn budgets(open: &OpenRun, screen: Option<&Screen>) -> Html {
    let verbs = &open.run.question.verbs;
    let index = |event: Event| event.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize;
    let row = |(verb, budget): (&String, &Option<u8>)| {
        let own = verb.clone();
        let onchange = open.on(move |run, event| match index(event) as u8 {
            0 => drop(run.question.verbs.remove(&own)),
            count => drop(run.question.verbs.insert(own.clone(), Some(count).filter(|it| *it <= BUDGET_MAX))),
        });
        html! {
            <label key={format!("{verb} {budget:?}")} class="budget-row">{ words(verb, screen) }
                <select data-budget={verb.clone()} {onchange}>
                    <option>{ t!("level-verb-off") }</option>
                    { for (1..=BUDGET_MAX).map(|count| html! { <option selected={*budget == Some(count)}>{ count }</option> }) }
                    <option selected={budget.is_none_or(|count| count > BUDGET_MAX)}>{ t!("level-verb-any") }</option>
                </select>
            </label>
        }
    };
    let others = offered(open, open.run.verbs.iter()).into_iter().filter(|verb| !verbs.contains_key(*verb));
    let others = Vec::from_iter(others.map(str::to_owned));
    let options = Vec::from_iter(
        others.iter().map(|verb| html! { <option value={verb.clone()}>{ words(verb, screen) }</option> }),
    );
    let add = open.on(move |run, event| {
        run.question
            .verbs
            .extend(index(event).checked_sub(1).and_then(|at| others.get(at)).map(|verb| (verb.clone(), Some(1))));
    });
    html! {
        <>
            <div class="budgets">{ for verbs.iter().map(row) }</div>
            <>{ for [html! {
                <select key={verbs.len()} name="add-verb" aria-label={t!("level-add-verb")} onchange={add}><option selected=true>{ t!("level-add-verb") }</option>{ for options }</select>
            }] }</>
        </>
    }
}
