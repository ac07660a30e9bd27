//! A game on the board: one frame after the other, with the moves on the things.

pub mod exhibits;
mod letters;
mod moves;
mod places;
mod ring;
mod table;

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use quorum_game::{
    Press, Screen,
    frame::{Frame, Place, Verb},
    screen::{Advice, Replay, Stage, Task},
    table::Table,
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};
use yew::{
    Callback, Html, NodeRef, Properties, classes, component, hook, html, use_effect_with, use_mut_ref, use_node_ref,
    use_state,
};

use self::{moves::Moves, places::Places};
use crate::{
    board::{art, envelope, motion::use_motion},
    platform::{Layout, browser, distinct, use_query, use_translation},
    widgets::draw_icon,
};

/// How long a frame stays before the next one of the same move, in milliseconds.
const FRAME_MS: u32 = 900;
/// The same for a move of a run that's shown.
const MOVE_MS: u32 = 1_300;
/// Before the first move, there's text to read.
const START_MS: u32 = 3_000;

#[derive(Properties, PartialEq)]
pub struct BoardProps {
    pub screen: Rc<Screen>,
    pub press: Callback<Press>,
    /// Called with whether the last frame is on the board. Until then, the text mustn't give the end away.
    #[prop_or_default]
    pub on_settled: Callback<bool>,
    /// Whether letters have the paper's names, and servers show its variables.
    #[prop_or_default]
    pub has_details: bool,
    /// Whether the screen is the one with which its step has opened. A run that's shown then stays where the learner left it.
    #[prop_or_default]
    pub is_resumed: bool,
}

#[component]
pub fn Board(BoardProps { screen, press, on_settled, has_details, is_resumed }: &BoardProps) -> Html {
    use_translation();
    let board = use_node_ref();
    let (index, settle) = use_frame_index(screen);
    let is_settled = index + 1 >= screen.frames.len();
    let on_settled = on_settled.clone();
    use_effect_with(is_settled, move |is_settled| on_settled.emit(*is_settled));
    let seek = use_autoplay(screen, press, is_settled, *is_resumed);
    use_motion(&board);
    let places = use_mut_ref(Places::default);
    let Some(frame) = screen.frames.get(index) else { return Html::default() };
    if frame.last_move.is_none() {
        places.take();
    }
    places.borrow_mut().update(frame.letters.iter().map(|letter| (letter.to, letter.name.as_str())));
    let places = &places.borrow();

    let suspects: Vec<NodeId> = match &screen.task {
        Task::Point { harmless } => {
            frame.table.columns.iter().map(|it| it.node).filter(|it| !harmless.contains(it)).collect()
        }
        _ => Vec::new(),
    };
    let hinted = if let Some(Advice::Winnable { next, .. }) = screen.advice() { next.as_deref() } else { None };
    let blocker = if let Task::Won { blocker, .. } = screen.task { blocker } else { None };
    let moves =
        Moves { frame, places, hinted, suspects: &suspects, blocker, press, is_twin: false, has_details: *has_details };
    let is_gremlins =
        screen.replay.is_some() && matches!(screen.task, Task::Repair { .. } | Task::Write { .. } | Task::Sheet { .. });
    let has = |verb| frame.moves.iter().any(|offer| offer.verb == verb);
    let are_held = has(Verb::LetGo) && !has(Verb::Deliver) && !frame.letters.is_empty();
    let (end, skipping) = (screen.replay.as_ref().filter(|it| it.at < it.of).map(|it| it.of), seek.clone());
    let can_skip = (end.is_some() || !is_settled) && !matches!(screen.task, Task::Tour { .. });
    let on_skip = move |_| end.map_or_else(|| settle.emit(()), |end| skipping.emit(end));
    let footer = html! {
        <div class="footer">
            <>if is_gremlins { { art::gremlin(false) } }</>
            <p role="status">{ narration(frame) }</p>
            <>if frame.last_move.is_none() && has(Verb::Deliver) { <p class="legend"><span class="tap-mark">{ draw_icon("hand") }</span>{ t!("board-tap-mark") }</p> }</>
            <div class="budget"><>{ moves.budgets() }</><>if are_held { <b>{ t!("board-held") }</b> }</></div>
            <>if can_skip { <div class="transport"><button data-action="skip" aria-label={t!("board-skip")} title={t!("board-skip")} onclick={on_skip}>{ draw_icon("last") }</button></div> }</>
            <>{ for screen.replay.as_ref().map(|replay| transport(replay, &seek)) }</>
            { moves.buttons(&Place::Network, &t!("board-label")) }
            <>if has(Verb::Wait) { { moves.long_wait() } }</>
        </div>
    };
    draw(&board, &moves, *has_details || matches!(screen.task, Task::Tour { .. }), footer)
}

/// A board that can't be played, for paper.
pub fn still(frame: &Frame) -> Html {
    let (places, press) = (&Places::default(), &Callback::noop());
    let moves =
        Moves { frame, places, hinted: None, suspects: &[], blocker: None, press, is_twin: false, has_details: false };
    draw(&NodeRef::default(), &moves, false, Html::default())
}

fn draw(board: &NodeRef, moves: &Moves<'_>, is_formal: bool, footer: Html) -> Html {
    let Frame { table, letters, trips, twin, .. } = moves.frame;
    let letters = Vec::from_iter(letters.iter().map(|letter| letters::envelope(letter, is_formal)));
    let class = classes!(
        "playfield",
        is_formal.then_some("formal"),
        (table.alarm.is_some() && twin.is_none()).then_some("broken"),
        (table.columns.len() > 3).then_some("crowded")
    );
    let (content, trips) = match (twin, &table.ring) {
        (Some(twin), _) => (two_worlds(moves, twin), &[][..]),
        (_, Some(ring)) if table.columns.is_empty() => (ring::large(ring, moves), &[][..]),
        _ => (
            html! { <>{ envelope::threads(letters.iter(), Html::default()) }{ world(moves, is_formal) }</> },
            &trips[..],
        ),
    };
    html! {
        <section ref={board} {class} data-fitted-to="" data-rows={table.rows.len().to_string()} data-columns={table.columns.len().to_string()} aria-label={t!("board-label")} style={size(table)}>
            <>{ content }</>
            <>{ footer }</>
            { envelope::trips(trips.iter().map(|letter| letters::envelope(letter, is_formal))) }
        </section>
    }
}

fn size(table: &Table) -> String {
    format!("--columns:{};--rows:{};--people:{}", table.columns.len(), table.rows.len(), table.people.len())
}

/// The people above the servers.
fn world(moves: &Moves<'_>, is_formal: bool) -> Html {
    let table = &moves.frame.table;
    html! {
        <>
            <div class="people">
                <>{ for table.people.iter().map(|person| table::person(person, moves, is_formal)) }</>
                <>{ for table.ring.iter().map(ring::small) }</>
            </div>
            <>{ for table.alarm.iter().map(|words| html! { <p class="alarm">{ say(words) }</p> }) }</>
            { table::servers(moves, is_formal) }
        </>
    }
}

/// Two worlds, above the buttons that act in both.
fn two_worlds(moves: &Moves<'_>, twin: &Frame) -> Html {
    let one = |(number, frame): (u32, &Frame)| {
        html! {
            <div class={classes!("world", frame.table.alarm.is_some().then_some("broken"))} style={size(&frame.table)}>
                <h2>{ t!("board-world", number = number) }</h2>
                { world(&Moves { frame, is_twin: true, ..*moves }, false) }
            </div>
        }
    };
    let places = distinct(moves.frame.moves.iter().map(|offer| &offer.place));
    let group = |place: &Place| {
        let thing = match place {
            Place::Node(node) => name(node),
            Place::Link(a, b) => format!("{} – {}", name(a), name(b)),
            Place::Letter(_) | Place::Network => return None,
        };
        Some(html! { <div><b>{ thing.clone() }</b>{ moves.buttons(place, &thing) }</div> })
    };
    html! {
        <>
            <div class="worlds">{ for [(1, moves.frame), (2, twin)].map(one) }</div>
            <div class="in-both" role="group" aria-label={t!("board-in-both")}>
                <>{ for places.into_iter().filter_map(group) }</>
                <>{ for moves.suspects.iter().map(|node| moves.node_buttons(*node)) }</>
            </div>
        </>
    }
}

/// One line on the last move. Screen readers also get the bubbles.
fn narration(frame: &Frame) -> Html {
    let said = frame.remarks.iter().map(|remark| t!("board-says", node = remark.node, words = remark.words.clone()));
    html! { <>{ for frame.last_move.as_ref().map(say) }<span class="sr">{ " " }{ said.collect::<Vec<_>>().join(" ") }</span></> }
}

fn transport(&Replay { at, of }: &Replay, seek: &Callback<usize>) -> Html {
    let (forward, icon, words) = if at < of {
        (at + 1, "chevron-right", t!("board-replay-forward"))
    } else {
        (0, "seed", t!("board-replay-again"))
    };
    html! {
        <div class="transport" data-at={at.to_string()} data-of={of.to_string()}>
            <button data-action="replay-back" aria-label={t!("board-replay-back")} disabled={at == 0}
                onclick={seek.reform(move |_| at.saturating_sub(1))}>{ draw_icon("chevron-left") }</button>
            <span aria-hidden="true">{ format!("{at}/{of}") }</span><span class="sr">{ t!("board-replay", at = at, of = of) }</span>
            <button data-action="replay-forward" aria-label={words} onclick={seek.reform(move |_| forward)}>{ draw_icon(icon) }</button>
        </div>
    }
}

fn prefers_stillness() -> bool {
    browser::matches_media("(prefers-reduced-motion: reduce)")
}

/// Which of the screen's frames is on the board. It goes through them once, and the callback skips to the last one.
#[hook]
fn use_frame_index(screen: &Rc<Screen>) -> (usize, Callback<()>) {
    let reached = use_state(|| (screen.clone(), screen.frames.len()));
    let last = screen.frames.len().saturating_sub(1);
    let index = match () {
        () if prefers_stillness() => last,
        () if reached.0.frames == screen.frames => reached.1.min(last),
        () => 0,
    };
    let (setter, own) = (reached.setter(), screen.clone());
    use_effect_with((screen.clone(), index), move |(screen, index)| {
        let (screen, index) = (screen.clone(), *index);
        if index == last {
            reached.set((screen.clone(), index));
        }
        let timer = (index < last).then(|| Timeout::new(FRAME_MS, move || reached.set((screen, index + 1))));
        move || drop(timer)
    });
    (index, Callback::from(move |()| setter.set((own.clone(), last))))
}

/// Plays a run that's shown, until the learner steps through it themselves. Returns the callback for that.
#[hook]
fn use_autoplay(screen: &Rc<Screen>, press: &Callback<Press>, is_settled: bool, is_resumed: bool) -> Callback<usize> {
    // Each answer shows a run of its own.
    let options: Vec<_> = screen.rules.iter().map(|rule| rule.option.clone()).collect();
    let run = (screen.step, screen.saved.answers.clone(), screen.saved.writing.clone(), options);
    // Once the guilty case is found, the board stays at the move that it has decided.
    let is_explained = matches!(screen.task, Task::Write { .. })
        && matches!(screen.saved.writing.stage, Stage::Deciding | Stage::Passed);
    let is_waiting = is_explained || matches!(screen.task, Task::Tour { is_waiting: true, .. });
    let stopped = use_state(|| (is_resumed && !is_waiting && screen.replay.is_some()).then(|| run.clone()));
    // A lecturer sets the pace, and can take back each press.
    let is_lecture = use_query().layout == Layout::Lecture;
    let is_playing = is_settled && !is_waiting && !is_lecture && stopped.as_ref() != Some(&run);
    let skips_to_end = prefers_stillness() && !matches!(screen.task, Task::Tour { .. });
    let replay = screen.replay.as_ref().filter(|it| is_playing && it.at < it.of);
    let next = replay.map(|it| if skips_to_end { it.of } else { it.at + 1 });
    let (player, press) = (press.clone(), press.clone());
    use_effect_with((run.clone(), next), move |(_, next)| {
        let timer = next.map(|next| {
            let delay = if next == 1 { START_MS } else { MOVE_MS };
            Timeout::new(if prefers_stillness() { 0 } else { delay }, move || player.emit(Press::Seek(next)))
        });
        move || drop(timer)
    });
    let is_at_end = screen.replay.as_ref().is_some_and(|replay| replay.at == replay.of);
    Callback::from(move |to| {
        let plays_again = to == 0 && is_at_end && !prefers_stillness();
        stopped.set((!plays_again).then(|| run.clone()));
        press.emit(Press::Seek(to));
    })
}
