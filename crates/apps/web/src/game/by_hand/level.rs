//! “Make a level”: a goal and verbs for the position that's shown, the checker's verdict, and the level as a link or a lesson.

use std::{cell::RefCell, rc::Rc};

use quorum_game::{
    Appraisal, MOVES_MAX, Reply, Request, STATES_MAX, Screen, Solution,
    format::{Level, Verbs},
};
use quorum_kernel::Text;
use quorum_lesson::prose::plain;
use yew::{Event, Html, Properties, component, html, use_effect_with, use_mut_ref};

use super::{state::OpenRun, verbs::budgets};
use crate::{
    game::BoardProgram,
    platform::{Loaded, field_value, use_task, use_translation},
    teach::editor::{NewLevel, Sharing, verdict},
    widgets::{Styled, when_loaded},
};

pub fn panel(open: OpenRun, screen: Option<Rc<Screen>>) -> Html {
    // It would solve homework that a student has rebuilt here.
    if open.files.lesson.student_copy {
        return html! { <p role="alert">{ t!("search-not-in-class") }</p> };
    }
    html! { <Styled key="level" file="details.css"><LevelMaker {open} {screen} /></Styled> }
}

#[derive(Properties, PartialEq)]
struct LevelMakerProps {
    open: OpenRun,
    screen: Option<Rc<Screen>>,
}

#[component]
fn LevelMaker(LevelMakerProps { open, screen }: &LevelMakerProps) -> Html {
    use_translation();
    let level = open.run.level(&open.game);
    let (game, asked, protocol) = ((*open.game).clone(), level.clone(), open.files.lesson.scenario.protocol.clone());
    // Each search has a program of its own, so that the next change can stop it.
    let appraisal = use_task(level.clone(), async move {
        if asked.goal.is_empty() {
            return Ok(None);
        }
        match BoardProgram::start(&protocol).await?.ask(Request::Appraise(Box::new((game, asked)))).await? {
            Reply::Appraisal(appraisal) => Ok(Some(appraisal)),
            _ => Err(Text::new("problem-engine")),
        }
    });
    // The verbs that the maker has suggested. It lowers their budgets until the search ends, unless the author has changed them.
    let suggested = use_mut_ref(Verbs::new);
    let mut smaller = open.run.question.clone();
    let is_too_large = matches!(&appraisal, Loaded::Ready(Some(it)) if it.solution == Solution::Unknown)
        && *suggested.borrow() == smaller.verbs
        && smaller.lower_budgets();
    let (lowering, own) = (open.clone(), suggested.clone());
    use_effect_with(is_too_large.then_some(smaller.verbs), move |verbs| {
        if let Some(verbs) = verbs {
            own.replace(verbs.clone());
            lowering.change(|run| run.question.verbs.clone_from(verbs));
        }
    });
    let appraisal = if is_too_large { Loaded::Loading } else { appraisal };
    let result =
        |appraisal: &Option<Appraisal>| appraisal.as_ref().map(|it| result(open, &level, it)).unwrap_or_default();
    html! {
        <div class="level-maker">
            <p>{ t!("level-make-about") }</p>
            { goal_list(open, 0, &suggested) }
            <>if !level.goal.is_empty() { { goal_list(open, 1, &suggested) }{ budgets(open, screen.as_deref()) } }</>
            <div class="result" aria-live="polite">{ when_loaded(&appraisal, t!("level-searching"), result) }</div>
        </div>
    }
}

/// The game's goals that fit the run's cluster, each once, with its level and its sentence.
fn goals(open: &OpenRun) -> Vec<(Level, String)> {
    let mut goals: Vec<(Level, String)> = Vec::new();
    for level in open.game.steps.iter().filter_map(|step| step.level()).filter(|level| level.twin.is_empty()) {
        let words = open.files.prose.section(&level.id).map(|section| plain(&section.goal)).unwrap_or_default();
        let fits = serde_json::to_string(&level.goal).is_ok_and(|json| open.run.has_nodes_in(&open.game, &json));
        if fits && goals.iter().all(|(other, own)| other.goal != level.goal && *own != words) {
            goals.push((level.clone(), words));
        }
    }
    goals
}

/// The list for the first goal, or for the one that comes later.
fn goal_list(open: &OpenRun, nth: usize, suggested: &Rc<RefCell<Verbs>>) -> Html {
    let suggested = suggested.clone();
    let (all, chosen, game) = (goals(open), open.run.question.goals.get(nth), open.game.clone());
    let option = |(level, words): &(Level, String)| html! { <option value={level.id.clone()} selected={chosen == Some(&level.id)}>{ words }</option> };
    let options = Vec::from_iter(all.iter().map(option));
    let onchange = open.on(move |run, event: Event| {
        let id = field_value(event);
        let new = all.iter().find(|(level, _)| level.id == id).map(|(level, _)| level);
        run.question.goals.truncate(nth);
        run.question.goals.extend(new.map(|level| level.id.clone()));
        let words = run.question.goals.iter().filter_map(|id| all.iter().find(|(level, _)| level.id == *id));
        let words = words.map(|(_, words)| words.clone());
        run.question.goal =
            words.reduce(|first, later| t!("level-goal-pair", first = first, later = later)).unwrap_or_default();
        new.into_iter().for_each(|level| run.allow_moves_for(level, &game));
        suggested.replace(run.question.verbs.clone());
    });
    let (name, label, nothing) = match nth {
        0 => ("goal", t!("level-goal"), t!("level-choose-goal")),
        _ => ("later-goal", t!("level-goal-later"), t!("level-nothing-later")),
    };
    html! {
        <>{ for [html! {
            <label key={format!("{:?}", open.run.question.goals.first().filter(|_| nth > 0))} class="field">{ label }
                <select {name} {onchange}><option value="" selected={chosen.is_none()}>{ nothing }</option>{ for options }</select>
            </label>
        }] }</>
    }
}

fn result(open: &OpenRun, level: &Level, Appraisal { start, solution, random_wins }: &Appraisal) -> Html {
    let (verdict, par) = match solution {
        Solution::Unknown => return verdict("unknown", t!("level-make-unknown", max = STATES_MAX)),
        Solution::Moves(way) if way.is_empty() => return verdict("already", t!("level-make-already")),
        Solution::Impossible(states) => (verdict("impossible", t!("level-make-impossible", count = *states)), None),
        Solution::Moves(way) => {
            let percent = (100 * random_wins).div_ceil(Appraisal::RANDOM_GAMES);
            let words = t!("level-make-par", count = way.len(), percent = percent);
            let (showing, moves) = (open.clone(), way.clone());
            let onclick = move |_| {
                let at = showing.run.at;
                moves.iter().take(MOVES_MAX - at).for_each(|label| showing.play(label.clone()));
                showing.change(|run| run.at = at);
            };
            let show = html! { <button class="btn" data-action="add-solution" {onclick}>{ t!("level-add-solution") }</button> };
            let is_new = !open.run.moves[open.run.at..].starts_with(way);
            (html! { <>{ verdict("winnable", words) }if is_new { { show } }</> }, Some(way.len() as u32))
        }
    };
    let new = NewLevel::new(&open.files.bundle, &open.run, Level { start: start.clone(), par, ..level.clone() });
    html! {
        <>
            { verdict }
            if let Some(new) = new.filter(|_| !open.run.question.verbs.is_empty()) {
                <Sharing new={Rc::new(new)} on_goal={open.on(|run, text| run.question.goal = text)} on_story={open.on(|run, text| run.question.story = text)} />
            }
        </>
    }
}
