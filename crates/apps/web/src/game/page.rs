//! A lesson that's played on the board: its screen, its dialogs and its last page.

use std::{cmp::Ordering, rc::Rc};

use quorum_game::{Difficulty, Press, Screen};
use quorum_kernel::Text;
use quorum_lesson::{Step, prose::END_SECTION};
use quorum_scene::StepMark;
use quorum_text::say;
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_memo, use_state_eq};

use super::{
    bar::{Bar, Overlay},
    ending::ending,
    keys::{Remote, use_keys},
    revision::TakeawayDialog,
    session::is_won,
    takeaway::Takeaway,
};
use crate::{
    files::{LessonFiles, Terms, Work, due_mistakes, review_href, use_names},
    game::{GameSession, GameView, Storing, new_order, use_game},
    lesson::{NextEngine, confirm_start_over, hand_in_dialog},
    platform::{Layout, Query, Route, set_state, site, use_query, use_translation},
    teach::{check_dialog, teach_dialog, was_teach_asked_for},
    widgets::{StorageRisk, Styled},
};

#[derive(Properties, PartialEq)]
pub struct GamePageProps {
    pub files: LessonFiles,
    pub work: Work,
    /// It leads to another edition, or says that this is a draft.
    pub banner: Html,
    /// The student's own seed, if the game is homework.
    pub seed: Option<u64>,
    /// Whether its generators find the levels.
    pub is_practice: bool,
}

#[component]
pub fn GamePage(GamePageProps { files: shared, work, banner, seed, is_practice }: &GamePageProps) -> Html {
    use_translation();
    let lesson = use_memo((shared.lesson.clone(), *seed), |(lesson, seed)| {
        seed.iter().fold((**lesson).clone(), |lesson, seed| lesson.with_seed(*seed))
    });
    let files = &LessonFiles { lesson, ..shared.clone() };
    let (query, is_practice) = (use_query(), *is_practice);
    let layout = query.layout;
    let turn = use_state_eq(|| 0_u32);
    let storing = match () {
        () if is_practice => Storing::Practice,
        () if layout.is_for_show() => Storing::Nothing,
        () => Storing::Everything,
    };
    let session = use_game(files, work, query.step.clone(), storing, Terms::of(&shared.lesson, &query), *turn);
    let step = session.screen.as_ref().map(|screen| screen.saved.step.clone());
    use_names(files, step.clone());
    let overlay = use_state_eq(|| was_teach_asked_for().then_some(Overlay::Teach));
    let (has_ended, set_ended) = (session.has_ended, session.set_ended.clone());
    // A first screen has copies of these, which are about to be removed.
    use_effect_with((step.clone(), has_ended), move |_| {
        // An author may be typing next to the preview.
        if layout != Layout::Preview {
            crate::platform::focus("#app :is(.talk, .ending h1)");
        }
    });

    let (press, leave_end) = (session.press.clone(), set_ended.clone());
    let open = Callback::from(move |index| {
        leave_end.emit(false);
        press.emit(Press::Open(index));
    });
    let show = set_state(&overlay);
    let remote =
        Remote { steps: files.lesson.steps.len(), has_ended, open: open.clone(), set_ended: set_ended.clone() };
    use_keys(&session, (layout == Layout::Lecture).then_some(remote));
    let content = match (&session.problem, &session.screen) {
        (Some(problem), _) => {
            html! { <div class="canvas waiting" role="alert"><h1 class="sr">{ t!("lesson-lost") }</h1><p>{ say(problem) }</p></div> }
        }
        (None, None) => {
            html! { <div class="canvas waiting"><p role="status" data-loading="">{ t!("engine-starting") }</p></div> }
        }
        (None, Some(_)) if has_ended => ending(files, &session, &open, &show.reform(|()| Some(Overlay::HandIn))),
        (None, Some(screen)) => {
            let next = screen.step + 1;
            let on_next = if screen.saved.order.is_some_and(|order| order.difficulty == Difficulty::Review) {
                Callback::from(|()| {
                    site::navigate(&due_mistakes().first().map_or_else(|| Route::Home.href(), review_href))
                })
            } else if let Some(order) = screen.saved.order {
                session.press.reform(move |()| Press::Generate(new_order(order.difficulty)))
            } else if next < files.lesson.steps.len() {
                open.reform(move |()| next)
            } else {
                set_ended.reform(|()| true)
            };
            let on_next = (layout != Layout::EmbedStep).then_some(on_next);
            let on_takeaway = (!session.terms.is_graded).then(|| show.reform(|it| Some(Overlay::Takeaway(it))));
            html! { <GameView files={files.clone()} session={session.clone()} screen={screen.clone()} {on_next} {on_takeaway} /> }
        }
    };

    let start_over = {
        let (is_graded, work, show, turn) = (session.terms.is_graded, work.clone(), show.clone(), turn.clone());
        Callback::from(move |()| {
            work.start_over(is_graded);
            show.emit(None);
            turn.set(*turn + 1);
        })
    };
    let on_close = show.reform(|()| None);
    let dialog = overlay.map(|overlay| match overlay {
        Overlay::StartOver => confirm_start_over(&files.prose.title, &on_close, &start_over),
        Overlay::HandIn => hand_in_dialog(shared.clone(), work.clone(), marks(files, &session), on_close),
        Overlay::Takeaway(takeaway) => session
            .screen
            .clone()
            .map(|screen| takeaway_dialog(takeaway, files.clone(), screen, on_close))
            .unwrap_or_default(),
        Overlay::Check => check_dialog(files.bundle.clone(), on_close),
        // The check is the only tool for a game.
        Overlay::Teach => {
            teach_dialog(Some(files.clone()), step.clone(), show.reform(|_| Some(Overlay::Check)), on_close)
        }
    });
    let about_link = session.screen.as_ref().and_then(|screen| about_link(files, &query, screen));
    let notices = session.notice.iter().chain(&files.in_english).chain(&files.fault).cloned();
    let notices = Vec::from_iter(notices.chain(about_link.filter(|_| !has_ended)));
    let href = files.route().href() + &files.query(None).within(&query).suffix();
    let has_work = session.terms.is_graded && !layout.is_for_show();
    let banner = &html! { <>{ banner.clone() }if has_work { <StorageRisk lesson_href={href} /> }</> };
    let bar =
        Bar { files, session: &session, has_ended, is_practice, banner, notices: &notices, open: &open, show: &show };
    // The editor has a main part of its own.
    let main = if layout == Layout::Preview { "div" } else { "main" };
    html! {
        <Styled file="play.css">
            <div class="screen game" data-layout={layout.name()} data-lesson={files.id.clone()} data-step={step.filter(|_| !has_ended)}
                data-done={session.screen.as_ref().map(|screen| screen.is_done.to_string())}>
                { bar.draw(&query) }
                <@{main} class="below-bar" lang={files.in_english.as_ref().map(|_| quorum_text::ENGLISH)}>{ content }</@>
                <>{ for dialog }</>
                <>if layout == Layout::Normal && session.screen.as_ref().is_some_and(|screen| screen.step > 0) { <NextEngine id={files.id.clone()} /> }</>
            </div>
        </Styled>
    }
}

fn takeaway_dialog(takeaway: Takeaway, files: LessonFiles, screen: Rc<Screen>, on_close: Callback<()>) -> Html {
    html! { <Styled key="takeaway" file="revision.css"><TakeawayDialog {takeaway} {files} {screen} {on_close} /></Styled> }
}

/// Says that the link is damaged, or how the learner compares with the friend who has sent it.
fn about_link(files: &LessonFiles, query: &Query, screen: &Screen) -> Option<Text> {
    // The site search leads to a game's incident with the section that has it.
    let is_missing = query.step.as_deref().is_some_and(|step| step != END_SECTION && !files.steps().contains(&step));
    if query.is_damaged || is_missing || query.position.is_some() && screen.saved.order.is_none() {
        return (!screen.is_done && screen.moves().is_empty()).then(|| Text::new("takeaway-bad-link"));
    }
    let is_linked = query.step.as_ref() == Some(&screen.saved.step) && query.position == screen.saved.order;
    let beat = usize::from(query.beat.filter(|_| is_linked)?);
    let id = match screen.saved.moves.len().cmp(&beat) {
        _ if !is_won(screen) || screen.par.is_none() || screen.saved.is_helped => "challenge-score",
        Ordering::Less => "challenge-won",
        Ordering::Equal => "challenge-tied",
        Ordering::Greater => "challenge-lost",
    };
    Some(Text::new(id).with("n", beat))
}

/// The progress in each step, for a hand-in.
fn marks(files: &LessonFiles, session: &GameSession) -> Vec<StepMark> {
    let mark = |step: &Step| StepMark {
        id: step.id().to_owned(),
        done: session.progress.has(step.id()),
        right: session.progress.first_answers.get(step.id()).copied().filter(|_| !step.is_graded()),
        best: session.progress.best.get(step.id()).copied(),
        par: step.par(),
    };
    files.lesson.steps.iter().map(mark).collect()
}
