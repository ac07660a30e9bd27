//! The bar above a game: its levels, the rules' button on a phone, and the menu.

use quorum_game::{Difficulty, Press};
use quorum_kernel::Text;
use quorum_lesson::{SavedProgress, Step};
use quorum_text::say;
use yew::{Callback, Html, classes, html};

use super::{
    ending::{medal, sheet_href},
    takeaway::Takeaway,
};
use crate::{
    files::{LessonFiles, Terms},
    game::{GameSession, new_order},
    lesson::{LessonBar, menu_item, menu_step},
    platform::{Layout, Query, Route, browser::today, chosen_index},
    widgets::{Medal, draw_icon},
};

/// What's in front of the game.
#[derive(Clone, Copy, PartialEq)]
pub enum Overlay {
    HandIn,
    Teach,
    Check,
    StartOver,
    Takeaway(Takeaway),
}

pub struct Bar<'a> {
    pub files: &'a LessonFiles,
    pub session: &'a GameSession,
    pub has_ended: bool,
    pub is_practice: bool,
    pub banner: &'a Html,
    pub notices: &'a [Text],
    /// Opens the step with this index.
    pub open: &'a Callback<usize>,
    pub show: &'a Callback<Option<Overlay>>,
}

impl Bar<'_> {
    pub fn draw(&self, query: &Query) -> Html {
        let Self { files, session, .. } = self;
        let (layout, is_review) = (query.layout, self.is_practice && query.reviewed_step().is_some());
        let show = |overlay: Overlay| self.show.reform(move |()| Some(overlay));
        let step = session.screen.as_ref().map(|screen| screen.saved.step.clone());
        let Terms { is_assigned, is_graded, .. } = session.terms;
        let has_tools = layout == Layout::Normal && !is_assigned;
        // A student who is stuck must not lose the points of later steps.
        let is_unlocked = is_graded || layout.is_for_show();
        let steps = || (0..files.lesson.steps.len()).filter(|_| layout != Layout::EmbedStep && !self.is_practice);
        let level = session.screen.as_ref().and_then(|screen| files.lesson.steps[screen.step].level());
        // In the sandbox, the checker would solve a student's homework.
        let sandbox = level.filter(|level| files.is_hosted() && level.reasons.is_empty() && has_tools && !is_review);
        let sandbox = sandbox.map(|_| Route::Board(files.id.clone()).href() + &files.query(step.clone()).suffix());
        let section = step.as_ref().and_then(|id| files.prose.section(id)).filter(|_| !self.has_ended);
        let title = section.map(|section| section.title.clone());
        let menu_step = |index: usize| {
            let open = self.open.reform(move |()| index);
            menu_step(files.lesson.steps[index].id(), self.title(index), self.is_open(index), open)
        };
        let order = session.screen.as_ref().and_then(|screen| screen.saved.order);
        // A finished step stays as it is, and not every kind of step has room for this button.
        let is_done = !self.has_ended && session.screen.as_ref().is_some_and(|screen| screen.is_done);
        let bar = LessonBar {
            files,
            query,
            step,
            title: match () {
                () if is_review => t!("second-try"),
                () if self.is_practice && order.is_some_and(|order| order.seed == today()) => t!("today-puzzle"),
                () if self.is_practice => t!("practice"),
                () => files.prose.title.clone(),
            },
            steps: html! {
                <>
                    if self.is_practice {
                        if !is_review { { self.generator() } }
                    } else {
                        <ol class="levels" aria-label={t!("board-levels")}>{ for steps().map(|index| self.pip(index, is_unlocked)) }</ol>
                    }
                    <span class="level-title">{ for title }</span>
                </>
            },
            tool: html! { <button class="rules-key" data-action="rules" popovertarget="game-rules">{ draw_icon("book") }{ t!("board-rules-short") }</button> },
            items: html! {
                <>
                    <nav aria-label={t!("board-levels")}>{ for steps().filter(|index| is_unlocked || self.is_reachable(*index)).map(menu_step) }</nav>
                    if is_done { { menu_item("replay-step", t!("board-again"), session.press.reform(|()| Press::Rewind(0))) } }
                    if let Some(href) = sheet_href(files).filter(|_| has_tools) { <a data-action="sheet" {href}>{ t!("takeaway-sheet") }</a> }
                    if has_tools { { menu_item("teach", t!("teach"), show(Overlay::Teach)) } }
                    if let Some(href) = sandbox { <a data-action="by-hand" {href}>{ t!("board-to-sandbox") }</a> }
                </>
            },
            has_hand_in: is_graded,
            work: (!self.is_practice).then(|| [Overlay::HandIn, Overlay::StartOver].map(show)),
            banners: html! {
                <>
                    { self.banner.clone() }
                    <div role="status">{ for self.notices.iter().map(|text| html! { <p class="notice-words" data-notice="">{ say(text) }</p> }) }</div>
                </>
            },
        };
        bar.draw()
    }

    /// The difficulty, and the button for another level.
    fn generator(&self) -> Html {
        let all = [
            (Difficulty::Easy, t!("practice-easy")),
            (Difficulty::Medium, t!("practice-medium")),
            (Difficulty::Hard, t!("practice-hard")),
        ];
        let order = self.session.screen.as_ref().and_then(|screen| screen.saved.order);
        let chosen = order.map_or(Difficulty::Medium, |order| order.difficulty);
        let generate = self.session.press.reform(|difficulty| Press::Generate(new_order(difficulty)));
        let difficulties = all.clone().map(|(difficulty, _)| difficulty);
        let onchange = generate.reform(move |event| difficulties.get(chosen_index(event)).copied().unwrap_or(chosen));
        html! {
            <div class="practice">
                <select name="difficulty" aria-label={t!("practice-difficulty")} {onchange}>
                    { for all.map(|(difficulty, words)| html! { <option selected={difficulty == chosen}>{ words }</option> }) }
                </select>
                <button class="btn" data-action="another" onclick={generate.reform(move |_| chosen)}>{ draw_icon("dice") }<span>{ t!("board-another") }</span></button>
            </div>
        }
    }

    fn is_open(&self, index: usize) -> bool {
        !self.has_ended && self.session.screen.as_ref().is_some_and(|screen| screen.step == index)
    }

    /// Learners can open the steps that are done, and the one after each of those.
    fn is_reachable(&self, index: usize) -> bool {
        let is_done = |step: &Step| self.session.progress.has(step.id());
        index == 0 || self.is_open(index) || self.files.lesson.steps[index - 1..=index].iter().any(is_done)
    }

    fn title(&self, index: usize) -> String {
        let section = self.files.prose.section(self.files.lesson.steps[index].id());
        format!("{}. {}", index + 1, section.map_or("", |section| &section.title))
    }

    fn pip(&self, index: usize, is_unlocked: bool) -> Html {
        let (step, progress): (_, &SavedProgress) = (&self.files.lesson.steps[index], &self.session.progress);
        let is_gold = medal(step, progress) == Some(Medal::Gold) && !self.session.terms.is_graded;
        let mark = match step.kind() {
            "sheet" => draw_icon("shield"),
            "tour" => draw_icon("book"),
            "exam" => draw_icon("question"),
            _ => (index + 1).into(),
        };
        let class = classes!(progress.has(step.id()).then_some("done"), is_gold.then_some("gold"));
        html! {
            <li {class}>
                <button data-go-step={step.id().to_owned()} title={self.title(index)} aria-label={self.title(index)}
                    aria-current={self.is_open(index).then_some("step")} disabled={!is_unlocked && !self.is_reachable(index)}
                    onclick={self.open.reform(move |_| index)}>{ mark }</button>
            </li>
        }
    }
}
