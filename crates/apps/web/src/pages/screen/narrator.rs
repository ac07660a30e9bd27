//! Draws the narrator: the goal or the verdict, one thought, and a question's answers.

use quorum_scene_core::{LessonView, TaskView};
use yew::{Html, html};

use super::{
    player::{Player, Reading},
    script::{Heading, Situation},
};
use crate::{
    game::{Medal, draw_medal},
    lesson::ordered,
    primitives::draw_icon,
    stage_props::Selection,
    t,
};

impl Player<'_> {
    /// A hint, or an answer to a tap. It takes the place of the story for a moment.
    fn aside(&self) -> Option<Html> {
        if let Some((aimed, _)) = self.targets() {
            return Some(html! { <p>{ t!("screen-aim", verb = aimed.words.trim_end_matches('…')) }</p> });
        }
        if let Some(hint) = self.reading.hints.checked_sub(1).and_then(|index| self.situation.section.hint.get(index)) {
            return Some(
                html! { <p data-hint-words=""><b>{ t!("task-hint") }</b>{ " " }{ self.renderer.line(std::slice::from_ref(hint)) }</p> },
            );
        }
        let Selection::Message(id) = self.props.session.state.selected.as_ref()? else { return None };
        let flight = self.props.scene.flights.iter().find(|flight| flight.id == *id)?;
        Some(
            html! { <p>{ t!("screen-selected", from = flight.from, to = flight.to, name = flight.kind.as_str()) }</p> },
        )
    }

    pub fn narrator(&self) -> Html {
        let Situation { section, lesson, .. } = self.situation;
        let (verdict, heading) = match &self.heading {
            Heading::Task if section.goal.is_empty() => (None, html! { section.title.clone() }),
            Heading::Task => (None, self.renderer.line(&section.goal)),
            Heading::Success(words) => {
                (Some("right"), html! { <>{ medal(lesson).unwrap_or_else(|| draw_icon("check")) }{ words }</> })
            }
            Heading::Failure(words) => (Some("wrong"), html! { <>{ draw_icon("drop") }{ words }</> }),
        };
        let thought = self.aside().or_else(|| self.thought().map(|thought| self.renderer.blocks(thought)));
        html! {
            <div class="narrator" aria-live="polite">
                <h1 data-verdict={verdict}>{ heading }</h1>
                <div class="thought">{ thought }</div>
            </div>
        }
    }

    pub fn answers(&self) -> Option<Html> {
        let Situation { section, lesson, .. } = self.situation;
        let question = section.question.as_ref().filter(|_| self.is_asking())?;
        let (ids, shuffles): (Vec<String>, bool) = match &lesson.task {
            TaskView::Predict { answers, .. } => (answers.clone(), false),
            TaskView::Quiz { answers, .. } | TaskView::Fix { answers, .. } => {
                (answers.clone(), self.props.source.shuffle)
            }
            TaskView::Turn { turn, .. } => (turn.answers.iter().map(|answer| answer.id.clone()).collect(), false),
            _ => return None,
        };
        let answer = |id: &String| {
            let choose = self.read(Reading { answer: Some(id.clone()), ..self.reading.clone() });
            html! {
                <label key={id.clone()} data-answer={id.clone()}>
                    <input type="radio" name="answer" checked={self.reading.answer.as_ref() == Some(id)} onchange={choose.reform(|_| ())} />
                    <span>{ question.choice(id).map(|choice| self.renderer.line(&choice.text)) }</span>
                </label>
            }
        };
        Some(html! {
            <fieldset class="answer-list">
                <legend>{ self.renderer.line(&question.ask) }</legend>
                <>{ for ordered(&ids, &section.id, shuffles).into_iter().map(answer) }</>
            </fieldset>
        })
    }
}

/// The medal for a win. A puzzle that takes a single move has none here, because that rarely takes thought.
fn medal(lesson: &LessonView) -> Option<Html> {
    let par = lesson.steps.get(lesson.step as usize)?.par.filter(|par| *par > 1)?;
    Some(draw_medal(Medal::of(lesson.puzzle.as_ref()?.moves, Some(par))))
}
