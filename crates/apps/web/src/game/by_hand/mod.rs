//! The sandbox by hand: a game's board with every verb, on which runs are kept, captioned and turned into levels.

mod bar;
mod clock;
mod level;
mod share;
mod sheet;
mod state;
mod story;
mod verbs;

use std::rc::Rc;

use quorum_game::{Game, Press, Request, Screen, format::Level};
use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use quorum_text::{Language, say};
use yew::{Callback, Html, Properties, classes, component, html, use_memo, use_mut_ref, use_state, use_state_eq};

use self::{
    bar::{Overlay, bar},
    share::ShareRun,
    state::{OpenRun, use_open_run},
    story::{Transport, heading},
};
use crate::{
    files::{LessonFiles, use_lesson_files, use_names},
    game::{BoardProgram, board::Board},
    lesson::{lesson_loading, run_failed},
    platform::{Loaded, Query, set_state, use_query, use_task, use_title, use_translation},
    widgets::{RunsDialog, Styled, fetch_prepared},
};

/// Where a run on the board comes from.
#[derive(Clone, PartialEq)]
pub enum RunSource {
    /// See [`Route::Board`](crate::platform::Route::Board).
    Site(String),
    /// A file, a link or the browser's storage. In the last case, the run has an ID.
    Json { json: Rc<str>, kept: Option<String> },
}

#[derive(Properties, PartialEq)]
pub struct ByHandPageProps {
    pub source: RunSource,
}

#[component]
pub fn ByHandPage(ByHandPageProps { source }: &ByHandPageProps) -> Html {
    let language = use_translation().languages.spoken;
    let kept = if let RunSource::Json { kept, .. } = source { kept.clone() } else { None };
    let query = use_query();
    let is_embedded = query.layout.is_embedded();
    match use_task(source.clone(), read(source.clone(), query, language)) {
        Loaded::Loading => lesson_loading(),
        Loaded::Failed(why) => run_failed(&why, None),
        Loaded::Ready(run) => {
            // An embed tells the story from its first caption on.
            let at = run.captions.keys().next().copied().filter(|_| is_embedded).unwrap_or(run.at);
            html! { <Loading run={Rc::new(BoardRun { at, ..run })} {kept} /> }
        }
    }
}

async fn read(source: RunSource, query: Query, language: Language) -> Result<BoardRun, Text> {
    match (source, query.step) {
        (RunSource::Json { json, .. }, _) => BoardRun::parse(&json),
        (RunSource::Site(id), None) => {
            let all = fetch_prepared().await?;
            let prepared = all.iter().find(|it| it.id == id).ok_or_else(|| Text::new("runs-missing"))?;
            Ok(prepared.in_language(&language.code))
        }
        (RunSource::Site(id), Some(step)) => {
            let current = LessonFiles::fetch(&id, &language).await?;
            let files = current.in_edition(query.edition.map_or(0, usize::from), &language).await?;
            // The sandbox would solve a student's homework.
            let run = BoardRun::of_level(&files.lesson, &step).filter(|_| !files.lesson.student_copy);
            let run = run.ok_or_else(|| Text::new("runs-missing"))?;
            Ok(BoardRun { name: files.prose.section(&step).map(|it| it.title.clone()).unwrap_or_default(), ..run })
        }
    }
}

#[derive(Properties, PartialEq)]
struct LoadingProps {
    run: Rc<BoardRun>,
    kept: Option<String>,
}

/// Loads the run's game.
#[component]
fn Loading(LoadingProps { run, kept }: &LoadingProps) -> Html {
    use_translation();
    match use_lesson_files(&run.lesson, Query { edition: Some(run.edition), ..Query::default() }) {
        Loaded::Loading => lesson_loading(),
        Loaded::Failed(why) => run_failed(&why, None),
        Loaded::Ready(files) => match files.lesson.game() {
            Some(game) => html! { <ByHand {files} game={Rc::new(game)} first={run.clone()} kept={kept.clone()} /> },
            None => run_failed(&Text::new("runs-no-game").with("id", run.lesson.as_str()), None),
        },
    }
}

/// What's next to the board.
#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Rules,
    Verbs,
    Level,
}

#[derive(Properties, PartialEq)]
struct ByHandProps {
    files: LessonFiles,
    game: Rc<Game>,
    first: Rc<BoardRun>,
    kept: Option<String>,
}

#[component]
fn ByHand(ByHandProps { files, game, first, kept }: &ByHandProps) -> Html {
    use_translation();
    let Query { layout, make_level, .. } = use_query();
    let is_embedded = layout.is_embedded();
    let open = use_open_run(files, game, first, kept.clone(), !is_embedded);
    use_names(files, Some(open.run.step.clone()));
    use_title(&open.run.name);
    let tab = use_state_eq(|| if make_level { Tab::Level } else { Tab::Rules });
    let (overlay, has_details) = (use_state_eq(|| None), use_state_eq(|| false));
    let filmed = use_state(|| None::<Rc<Screen>>);
    let (screen, problem) = use_screen(&open, is_embedded);
    let playing = open.clone();
    let press = Callback::from(move |press| {
        if let Press::Move(label) = press {
            playing.play(label);
        }
    });

    let tab_button = |own: Tab, id: &'static str, words: String| {
        let tab = tab.clone();
        html! { <button data-tab={id} aria-pressed={(*tab == own).to_string()} onclick={move |_| tab.set(own)}>{ words }</button> }
    };
    let panel = match *tab {
        Tab::Rules => sheet::rules(&open, screen.as_deref(), &has_details),
        Tab::Verbs => verbs::switches(&open, screen.as_deref()),
        Tab::Level => level::panel(open.clone(), screen.clone()),
    };
    let show = set_state(&overlay);
    let on_close = show.reform(|()| None);
    let dialog = overlay.map(|overlay| match overlay {
        Overlay::Runs => html! { <Styled file="details.css"><RunsDialog {on_close} /></Styled> },
        Overlay::Share => html! { <ShareRun open={open.clone()} on_frame={set_state(&filmed)} {on_close} /> },
    });
    let board = match ((*filmed).clone().or(screen), problem) {
        (_, Some(why)) => html! { <div class="gameboard" role="alert"><p>{ say(&why) }</p></div> },
        (Some(screen), None) => html! { <Board {screen} {press} has_details={*has_details} is_sandbox=true /> },
        (None, None) => {
            html! { <div class="gameboard"><p role="status" data-loading="">{ t!("engine-starting") }</p></div> }
        }
    };
    html! {
        <Styled file="play.css"><Styled file="sandbox.css"><Styled file="by-hand.css">
            <div class={classes!("screen", "game", "by-hand", filmed.is_some().then_some("filming"))} data-layout={layout.name()} data-at={open.run.at.to_string()}>
                { bar(&open, is_embedded, &show) }
                <main class="below-bar"><div class="game-view asking">
                    { heading(&open, is_embedded) }
                    <>{ board }</>
                    <>if !is_embedded {
                        <aside id="game-rules" popover="auto" aria-label={t!("runs-panel")}>
                            <nav aria-label={t!("runs-panel")}>
                                { tab_button(Tab::Rules, "rules", t!("board-rules-short")) }
                                { tab_button(Tab::Verbs, "verbs", t!("runs-verbs")) }
                                { tab_button(Tab::Level, "level", t!("level-make")) }
                            </nav>
                            { panel }
                        </aside>
                    }</>
                    <Transport open={open.clone()} />
                </div></main>
                <>{ for dialog }</>
            </div>
        </Styled></Styled></Styled>
    }
}

/// The board at the run's position, or why there is none. The last one stays until the next one has arrived.
#[yew::hook]
fn use_screen(open: &OpenRun, is_embedded: bool) -> (Option<Rc<Screen>>, Option<Text>) {
    let protocol = open.files.lesson.scenario.protocol.clone();
    let program = use_task((), async move { BoardProgram::start(&protocol).await.map(Rc::new) });
    let position = use_memo(open.run.clone(), |run| match run.position() {
        level if is_embedded => Level { verbs: Default::default(), ..level },
        level => level,
    });
    let request = Request::Show(Box::new(((*open.game).clone(), (*position).clone())));
    let shown = use_task((position, matches!(program, Loaded::Loading)), async move {
        match program {
            Loaded::Ready(program) => Ok(Some(Rc::new(program.screen(request).await?))),
            Loaded::Loading => Ok(None),
            Loaded::Failed(why) => Err(why),
        }
    });
    let latest = use_mut_ref(|| None);
    match shown {
        Loaded::Ready(screen) => drop(latest.replace(screen)),
        Loaded::Failed(why) => return (None, Some(why)),
        Loaded::Loading => {}
    }
    let screen = latest.borrow().clone();
    (screen, None)
}
