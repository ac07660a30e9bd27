//! One step of a game: its text, the board, the rules and the buttons.

use std::rc::Rc;

use quorum_game::{Screen, screen::Task};
use quorum_lesson::Lesson;
use yew::{
    Callback, Html, Properties, classes, component, html, use_effect_with, use_memo, use_node_ref, use_state_eq,
};

use super::{
    GameSession,
    dock::dock,
    replay::{shows_win, use_win_replay},
    rules::{details_switch, rule_list, weak_rule, whole_sheet},
    takeaway::Takeaway,
    talk::talk,
    words::Words,
};
use crate::{
    files::LessonFiles,
    game::board::Board,
    platform::{browser, set_state, use_translation},
};

thread_local! {
    /// The order of options stays the same when a lecturer comes back from the last page.
    static SEED: u32 = browser::random();
}

#[derive(Properties, PartialEq)]
pub struct GameViewProps {
    pub files: LessonFiles,
    pub session: GameSession,
    pub screen: Rc<Screen>,
    /// Leaves a finished step. Without it, there's no button for that.
    pub on_next: Option<Callback<()>>,
    /// Opens what a finished level offers. Without it, there are no buttons for that.
    #[prop_or_default]
    pub on_takeaway: Option<Callback<Takeaway>>,
    /// Whether it's a part of the start page, which has a main heading, and no room for the rules.
    #[prop_or_default]
    pub is_teaser: bool,
}

#[component]
pub fn GameView(GameViewProps { files, session, screen, on_next, on_takeaway, is_teaser }: &GameViewProps) -> Html {
    use_translation();
    let (is_settled, has_details) = (use_state_eq(|| true), use_state_eq(|| false));
    let seed = SEED.with(|seed| *seed);
    let words = Words { lesson: &files.lesson, prose: &files.prose, screen, seed, is_graded: session.terms.is_graded };
    let press = &session.press;
    let on_settled = set_state(&is_settled);
    let rules = use_node_ref();
    let list = rules.clone();
    use_effect_with(screen.clone(), move |_| browser::keep_in_view(list.get(), ".lit"));
    let is_resumed = Rc::ptr_eq(&*use_memo(screen.step, |_| screen.clone()), screen);
    let sheet = whole_sheet(words, press);
    // A question about the run needs a column of its own.
    let asks = matches!(screen.task, Task::Exam { .. } | Task::Reason { .. } | Task::Sheet { .. })
        || matches!(screen.task, Task::Repair { .. } | Task::Write { .. } | Task::Rule { .. })
            && !screen.stays_at_win();
    // A ring by itself has no letters and no variables.
    let has_lanes = screen.frames.last().is_some_and(|frame| !frame.table.columns.is_empty());
    let weak_rule = weak_rule(words).cloned();
    let replay = use_win_replay(screen, weak_rule.clone()).filter(|_| *is_settled);
    let blames = shows_win(screen) && *is_settled && weak_rule.is_some();
    let rules_title = if blames { t!("board-rule-failed") } else { t!("board-rules") };
    html! {
        <div class={classes!("game-view", asks.then_some("asking"), blames.then_some("blaming"))} data-place={place(&files.lesson)}
            data-whole-sheet={sheet.is_some().then_some("")} data-busy={session.is_busy.then_some("")}>
            { talk(words, *is_settled, if *is_teaser { "h2" } else { "h1" }) }
            <>{ sheet.unwrap_or_else(|| html! { <Board key={screen.step} screen={screen.clone()} press={press.clone()} {on_settled} {is_resumed} replay={replay.clone()} {weak_rule} has_details={*has_details} /> }) }</>
            <>if !is_teaser {
                <aside ref={rules} id="game-rules" popover="auto" aria-label={t!("board-rules")} tabindex="0">
                    <header><h2>{ rules_title }</h2>if has_lanes { { details_switch(&has_details) } }</header>
                    { rule_list(words) }
                </aside>
            }</>
            { dock(words, session, *is_settled, replay.as_ref(), on_next.as_ref(), on_takeaway.as_ref()) }
        </div>
    }
}

/// A story's props say where it takes place. These are the pictures for which the style sheet has a place.
fn place(lesson: &Lesson) -> Option<&'static str> {
    ["shop", "sushi", "key", "coin", "ticket", "pizza"]
        .into_iter()
        .find(|prop| lesson.pictures.values().any(|it| it == prop))
}
