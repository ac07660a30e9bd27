//! A puzzle's goal above the stage, and its buttons below.

use quorum_scene_core::{ButtonView, Command, LessonView, PuzzleOutcome, i18n::name};
use yew::{Callback, Html, Properties, classes, component, html};

use crate::{
    controls::{allows, budget_label, has_stage, verb_label},
    hooks::{Session, use_focus_if_lost},
    primitives::{draw_icon, on_single_click},
    stage::has_move,
    t,
};

/// The moves that never count against a budget, with their icons.
const REPAIRS: [(&str, &str); 4] = [("restart", "power"), ("resume", "play"), ("heal", "heal"), ("rejoin", "heal")];

/// The goal, the moves that are left, whether time runs, and the score to `beat` if a challenge led here.
pub fn goal_bar(lesson: &LessonView, goal: Html, playing: bool, beat: Option<u8>) -> Html {
    let Some(puzzle) = &lesson.puzzle else { return Html::default() };
    // Before the first win, the number of moves would give the solution away.
    let par = lesson.steps.get(lesson.step as usize).and_then(|step| step.par.filter(|_| step.done));
    let left = puzzle.budget.iter().map(|line| {
        let (icon, words) = budget_label(&line.kind);
        let left = line.of.saturating_sub(line.used);
        html! { <li class={classes!((left == 0).then_some("spent"))} data-left={line.kind.clone()}>{ draw_icon(icon) }{ words }{ " " }<b>{ format!("×{left}") }</b></li> }
    });
    let repairs = REPAIRS.into_iter().filter(|(verb, _)| allows(Some(&puzzle.verbs), verb));
    let (time_icon, time) = if playing { ("play", t!("moves-time-runs")) } else { ("pause", t!("moves-time-waits")) };
    html! {
        <div class="quest" data-goal={if puzzle.outcome == PuzzleOutcome::Won { "reached" } else { "open" }}>
            <p class="aim">{ goal }</p>
            <ul aria-label={t!("moves-left")}>
                { for left }
                { for repairs.map(|(verb, icon)| html! { <li>{ draw_icon(icon) }{ verb_label(verb) }</li> }) }
                if let Some(beat) = beat {
                    <li class="score" data-beat={beat.to_string()}>{ t!("challenge-score", n = beat) }</li>
                } else if let Some(par) = par.filter(|par| *par > 1) {
                    <li class="score">{ t!("moves-par", n = par) }</li>
                }
                if puzzle.outcome == PuzzleOutcome::Open { <li class="time">{ draw_icon(time_icon) }{ time }</li> }
            </ul>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct MoveBarProps {
    pub session: Session,
    /// What's shown once the attempt is decided.
    pub children: Html,
    /// More buttons at the end.
    #[prop_or_default]
    pub tools: Html,
}

/// The buttons below a puzzle's stage.
#[component]
pub fn MoveBar(props: &MoveBarProps) -> Html {
    crate::hooks::use_translation();
    let (session, scene) = (&props.session, props.session.scene());
    let lesson = scene.as_ref().and_then(|scene| scene.lesson.as_ref());
    let puzzle = lesson.and_then(|lesson| lesson.puzzle.as_ref());
    let (playing, has_begun) = (session.state.playing, lesson.is_some_and(|lesson| !lesson.at_start));
    let is_holding = puzzle.is_some_and(|puzzle| puzzle.held.is_some());
    let go = use_focus_if_lost((has_begun && !playing && !is_holding).then_some(()));
    let (Some(scene), Some(puzzle)) = (&scene, puzzle) else { return Html::default() };
    let with = |run: fn(&Session)| {
        let session = session.clone();
        Callback::from(move |()| run(&session))
    };
    let button = |ButtonView { id, actions, starts_time }: &ButtonView| {
        let (session, labels) = (session.clone(), actions.clone());
        let onclick = on_single_click(Callback::from(move |()| session.act_together(labels.clone())));
        html! { <button key={id.clone()} class="btn move" data-button={id.clone()} disabled={actions.is_empty()} {onclick}>if *starts_time { { draw_icon("play") } }{ name(id) }</button> }
    };
    let has_marks = has_stage(scene) && scene.nodes.iter().any(|node| has_move(scene, node));
    let can = |verb: &str| allows(Some(&puzzle.verbs), verb);
    let has_dials = scene.load.as_ref().is_some_and(|load| !load.dials.is_empty());
    let tip = match () {
        () if playing => None,
        () if is_holding && puzzle.buttons.is_empty() && !has_marks => Some(t!("moves-tip-held", n = puzzle.moves)),
        // After a move, a tip would sound as if that had been the wrong one.
        () if puzzle.moves > 0 => None,
        () if has_marks => Some(t!("moves-tip-node")),
        () if has_dials => Some(t!("moves-tip-dial")),
        () if can("cut") || can("heal") => Some(t!("moves-tip-link")),
        () => None,
    };
    // Time waits for a move. Letting it run is only the obvious choice after one.
    let is_obvious = !playing && !is_holding && (puzzle.moves > 0 || puzzle.buttons.is_empty() && tip.is_none());
    html! {
        <div class={classes!("moves", (puzzle.outcome != PuzzleOutcome::Open).then_some("over"))} role="group" aria-label={t!("moves")} data-moves={puzzle.moves.to_string()}>
            if puzzle.outcome == PuzzleOutcome::Open {
                <button class="btn quiet" data-action="undo-move" aria-disabled={(!has_begun).then_some("true")}
                    onclick={with(|session| session.lesson_command(Command::Undo)).reform(|_| ())}>{ draw_icon("undo") }<span class="word">{ t!("undo") }</span></button>
                <div class="choices">
                    <>{ for puzzle.buttons.iter().map(button) }</>
                    if let Some(tip) = tip { <p class="tip">{ tip }</p> }
                    if playing {
                        <button class="btn" data-continue="" onclick={with(|session| session.play(false)).reform(|_| ())}>{ draw_icon("pause") }{ t!("pause") }</button>
                    } else if scene.clock.next_us.is_some() && (!is_holding || !has_stage(scene)) {
                        <button ref={go} class={classes!("btn", is_obvious.then_some("primary"))} data-continue="" onclick={with(Session::release).reform(|_| ())}>{ draw_icon("play") }{ t!("moves-go") }</button>
                    }
                </div>
                { props.tools.clone() }
            } else {
                { props.children.clone() }
            }
        </div>
    }
}
