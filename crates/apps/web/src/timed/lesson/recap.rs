//! The few events that explain how an attempt has ended. A click shows one of them on the stage.

use quorum_scene::{Command, PuzzleOutcome, PuzzleView, RecapEvent};
use yew::{Html, classes, html};

use crate::timed::{run::Session, widgets::headline};

pub fn draw_recap(session: &Session, puzzle: &PuzzleView) -> Html {
    let step = |(number, RecapEvent { event, headline: sentences, is_move }): (usize, &RecapEvent)| {
        let is_shown = puzzle.recalled == Some(*event);
        let (session, wanted) = (session.clone(), (!is_shown).then_some(*event));
        html! {
            <li>
                <button class={classes!(is_move.then_some("own"))} data-recall={event.to_string()} aria-pressed={is_shown.to_string()}
                    onclick={move |_| session.jump(Command::Recall { event: wanted })}>
                    <small>{ number }if *is_move { { " · " }{ t!("recap-move") } }</small>{ " " }{ headline(sentences) }
                </button>
            </li>
        }
    };
    let title = if puzzle.outcome == PuzzleOutcome::Won { t!("recap-won") } else { t!("recap-missed") };
    html! {
        if !puzzle.recap.is_empty() {
            <div class="recap"><p>{ &title }</p><ol aria-label={title}>{ for (1..).zip(&puzzle.recap).map(step) }</ol></div>
        }
    }
}
