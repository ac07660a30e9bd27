//! Draws the narrator: the goal or the verdict, the story up to the cursor, and a question's answers.

use quorum_kernel::{CompactSort, digest, joined_ids};
use quorum_scene::{LessonView, TaskView};
use yew::{Html, html};

use super::{
    super::details::Detail,
    player::Player,
    reading::Reading,
    script::{Heading, Situation},
};
use crate::{
    timed::{
        lesson::{draw_search, score, turn},
        run::{Selection, chooses_events, field_list},
        search::search_status,
        widgets::StoryCaption,
    },
    widgets::{Medal, draw_icon, draw_medal, on_single_click},
};

thread_local! {
    /// Decides the order of shuffled answers, until the page is loaded again.
    static SHUFFLE_SEED: u64 = js_sys::Math::random().to_bits();
}

impl Player<'_> {
    fn hint(&self) -> Option<Html> {
        let hint = *self.situation.hints().get(self.reading.hints.checked_sub(1)?)?;
        Some(html! { <div data-hint-words=""><b>{ t!("task-hint") }</b>{ " " }{ self.renderer.line(hint) }</div> })
    }

    /// The protocol's name for the selected letter. In a lab, its fields follow, because they're the learner's own.
    fn about_letter(&self) -> Option<Html> {
        let Selection::Message(id) = self.props.session.state.selected.as_ref()? else { return None };
        let flight = self.props.scene.flights.iter().find(|flight| flight.id == *id)?;
        let has_fields = self.props.workshop.is_some() && !flight.fields.is_empty();
        Some(html! {
            <p>
                { t!("screen-selected", from = flight.from, to = flight.to, name = flight.kind.as_str()) }
                if has_fields { { " " }<code>{ field_list(&flight.fields, ": ", ", ") }</code> }
            </p>
        })
    }

    pub fn narrator(&self) -> Html {
        let Situation { section, lesson, is_playing, .. } = self.situation;
        let is_lab = self.props.workshop.is_some();
        let (verdict, heading) = match &self.heading {
            Heading::Task if section.goal.is_empty() || is_lab => (None, html! { section.title.clone() }),
            Heading::Task => (None, self.renderer.line(&section.goal)),
            Heading::Success(words) => {
                (Some("right"), html! { <>{ medal(lesson).unwrap_or_else(|| draw_icon("check")) }{ words }</> })
            }
            Heading::Failure(words) => (Some("wrong"), html! { <>{ draw_icon("drop") }{ words }</> }),
        };
        let aside = self.ask_about_move().or_else(|| self.hint()).or_else(|| self.about_letter());
        let (introduction, notes) = (self.situation.introduction(), self.situation.notes());
        let mut earlier = Vec::from_iter([&introduction[..]].into_iter().chain(notes));
        let is_current = self.situation.has_new_note || self.text.is_empty() || !lesson.tried || is_lab;
        let latest = earlier.pop_if(|_| is_current && (aside.is_none() || is_lab) && self.heading == Heading::Task);
        let is_captioned = is_playing && section.notes.is_empty() && !lesson.real_time && !is_lab;
        html! {
            <div class="narration" lang={self.props.lang}>
                <h1 class="aim" data-verdict={verdict} aria-live="polite">{ heading }</h1>
                <div class="thought" tabindex="0" role="group" aria-label={t!("screen-story")}>
                    <div class="earlier">{ for earlier.into_iter().map(|part| self.renderer.blocks(part)) }</div>
                    <div class="news" ref={&self.surroundings.news} aria-live={if is_lab { "off" } else { "polite" }}>
                        <>{ latest.map(|part| self.renderer.blocks(part)) }</>
                        <>if aside.is_none() || is_lab { { self.renderer.blocks(&self.text) } }</>
                        if let Some(aside) = aside { <div class="aside">{ aside }</div> }
                    </div>
                    if is_captioned { <StoryCaption scene={self.props.scene.clone()} playing=true /> }
                </div>
                if !lesson.hints.is_empty() && !lesson.settled { <p class="sr" role="status">{ t!("screen-hint-offered") }</p> }
            </div>
        }
    }

    pub fn answers(&self) -> Option<Html> {
        let Situation { section, lesson, step, .. } = self.situation;
        let question = section.question.as_ref();
        let written = |id: &String| {
            (id.clone(), self.situation.choice(id).map(|choice| self.renderer.line(&choice.text)).unwrap_or_default())
        };
        let mut answers: Vec<(String, Html)> = match &lesson.task {
            _ if !self.is_asking() => return None,
            TaskView::Predict { answers, .. } | TaskView::Quiz { answers, .. } | TaskView::Fix { answers, .. } => {
                answers.iter().map(written).collect()
            }
            TaskView::Turn { turn, .. } => {
                turn.answers.iter().map(|it| (it.id.clone(), turn::words(it, question, &self.renderer))).collect()
            }
            _ => return None,
        };
        let is_shuffled = matches!(lesson.task, TaskView::Quiz { .. } | TaskView::Fix { .. }) && !step.takes_apart();
        if self.props.source.shuffle && is_shuffled {
            answers.compact_sort_by_key(|(id, _)| digest(&(SHUFFLE_SEED.with(|seed| *seed), &section.id, id)));
        }
        let ask = match (&lesson.task, question) {
            (_, Some(question)) => self.renderer.line(&question.ask),
            (TaskView::Turn { turn, .. }, None) => turn::situation(turn, None, &self.renderer),
            _ => return None,
        };
        let ids: Vec<String> = answers.iter().map(|(id, _)| id.clone()).collect();
        let is_chosen = |id: &str| joined_ids(self.reading.answer.as_deref()).any(|chosen| chosen == id);
        let answer = |(id, words): (String, Html)| {
            if !step.takes_apart() {
                let is_wrong = self.situation.wrong_answers.contains(&id);
                return html! {
                    <button key={id.clone()} data-answer={id.clone()} onclick={on_single_click(self.try_answer(id))}>
                        <span>{ words }</span>
                        if is_wrong { <span class="tried" role="img" aria-label={t!("screen-tried")}>{ draw_icon("drop") }</span> }
                    </button>
                };
            }
            // The answer names the rules that are off, and the boxes show those that are on.
            let off: Vec<&str> = ids.iter().map(String::as_str).filter(|it| is_chosen(it) != (*it == id)).collect();
            let answer = Some(off.join("+")).filter(|off| !off.is_empty());
            let flip = self.read(Reading { answer, asks_again: true, ..self.reading.clone() });
            html! {
                <label key={id.clone()} data-answer={id.clone()}>
                    <input type="checkbox" name="answer" checked={!is_chosen(&id)} onchange={flip.reform(|_| ())} /><span>{ words }</span>
                </label>
            }
        };
        let buttons = Html::from_iter(answers.into_iter().map(answer));
        Some(html! { <fieldset class="answer-list"><legend>{ ask }</legend>{ buttons }</fieldset> })
    }

    /// What a step with a search or in manual mode has below the narrator.
    pub fn panel(&self) -> Html {
        let (Situation { scene, lesson, step, .. }, session) = (self.situation, &self.props.session);
        let is_searching = self.situation.has_search() && session.search.step().as_deref() == Some(step.id());
        html! {
            <>
                { draw_search(&lesson.task) }
                { score(&lesson.task, &session.callback(|session, ()| session.search_for_step())) }
                if is_searching { { search_status(session, scene) } }
                if chooses_events(scene) { { Detail::Moves.draw(session) } }
            </>
        }
    }
}

fn medal(lesson: &LessonView) -> Option<Html> {
    let par = lesson.steps.get(lesson.step as usize)?.par?;
    Some(draw_medal(Medal::of(lesson.puzzle.as_ref()?.moves, Some(par))))
}
