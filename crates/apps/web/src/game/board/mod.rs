//! A game on the board. `quorum-lanes` lays it out for the room that it has.

mod paint;
mod playback;

use std::rc::Rc;

use quorum_game::{
    Press, Screen,
    frame::Frame,
    screen::{Advice, Stage, Task},
};
use quorum_kernel::NodeId;
use quorum_lanes::{Action, Focus, Mode, Piece, Size, Subject, WIDE, layout};
use quorum_lesson::prose::Names;
use quorum_text::{say, with_names};
use yew::{
    Callback, Html, Properties, classes, component, html, use_effect_with, use_mut_ref, use_node_ref, use_state_eq,
};

use self::{
    paint::paint,
    playback::{prefers_stillness, transport, use_autoplay, use_frame_index},
};
use crate::{
    board::art,
    game::replay::WinReplay,
    platform::{use_size, use_translation, use_width},
    widgets::draw_icon,
};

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
    /// Whether it's the sandbox's, where a slider goes back in time.
    #[prop_or_default]
    pub is_sandbox: bool,
    /// Where the learner is in a win, if they can step through it.
    #[prop_or_default]
    pub replay: Option<WinReplay>,
    /// The ID of the rule that a win breaks.
    #[prop_or_default]
    pub weak_rule: Option<String>,
}

#[component]
pub fn Board(props: &BoardProps) -> Html {
    use_translation();
    let BoardProps { screen, press, has_details, .. } = props;
    let (index, settle) = use_frame_index(screen);
    let is_settled = index + 1 >= screen.frames.len();
    let on_settled = props.on_settled.clone();
    use_effect_with(is_settled, move |is_settled| on_settled.emit(*is_settled));
    let seek = use_autoplay(screen, press, is_settled, props.is_resumed);
    let stage = use_node_ref();
    let room = use_size(stage.clone()).map(|size| Size::new(size.x as i32, size.y as i32));
    // A hidden board never gets a size, and mustn't keep the page waiting.
    let is_measured = use_state_eq(|| false);
    use_effect_with(is_measured.setter(), |is_measured| is_measured.set(true));
    let steps = use_mut_ref(|| None::<(usize, usize)>);
    let focus = props.replay.as_ref().map(|replay| replay.focus);
    let is_close_up = matches!(focus, Some(Focus::Step(_)));
    let Some(frame) = screen.frames.get(index) else { return Html::default() };

    // The steps that the last move has added stay the new ones until the next move, so that drawing again doesn't stop them.
    let (seen, now) = match *steps.borrow() {
        _ if is_close_up => (usize::MAX, frame.steps),
        Some((seen, now)) if now == frame.steps => (seen, now),
        Some((_, now)) if now < frame.steps && !prefers_stillness() => (now, frame.steps),
        _ => (usize::MAX, frame.steps),
    };
    steps.replace(Some((seen, now)));
    let suspects = suspects(screen, frame);
    let subject = Subject {
        focus,
        seen,
        hinted: if let Some(Advice::Winnable { next, .. }) = screen.advice() { next.as_deref() } else { None },
        blocker: if let Task::Won { blocker, .. } = screen.task { blocker } else { None },
        is_formal: *has_details || matches!(screen.task, Task::Tour { .. }),
        has_details: *has_details,
        ..Subject::new(frame, &screen.traces, &screen.peaks, mode(props, &suspects, is_settled))
    };
    let layout = room.map(|room| layout(&subject, room));
    let caption = layout.as_ref().filter(|_| is_close_up).and_then(caption);
    let (game, replay) = (press.clone(), props.replay.clone());
    let act = Callback::from(move |action| match action {
        Action::Press(press, times) => (0..times).for_each(|_| game.emit(press.clone())),
        Action::Focus(focus) => replay.iter().for_each(|replay| replay.set_focus.emit(focus)),
        Action::Unfold(_) => {}
    });

    let is_gremlins =
        screen.replay.is_some() && matches!(screen.task, Task::Repair { .. } | Task::Write { .. } | Task::Sheet { .. });
    let (end, skipping) = (screen.replay.as_ref().filter(|it| it.at < it.of).map(|it| it.of), seek.clone());
    let can_skip = (end.is_some() || !is_settled) && !matches!(screen.task, Task::Tour { .. });
    let on_skip = move |_| end.map_or_else(|| settle.emit(()), |end| skipping.emit(end));
    html! {
        <section class="gameboard" aria-label={t!("board-label")}>
            <div ref={stage} class="room" data-loading={(!*is_measured).then_some("")}>{ for layout.map(|layout| paint(&layout, &act)) }</div>
            <div class={classes!("footer", (screen.replay.is_none() && !props.is_sandbox).then_some("floating"))}>
                <>if is_gremlins { { art::gremlin(false) } }</>
                <p role="status">{ caption.unwrap_or_else(|| narration(frame)) }</p>
                <>if can_skip { <div class="transport"><button data-action="skip" aria-label={t!("board-skip")} title={t!("board-skip")} onclick={on_skip}>{ draw_icon("last") }</button></div> }</>
                <>{ for screen.replay.as_ref().map(|replay| transport(replay, &seek)) }</>
            </div>
        </section>
    }
}

/// The servers that can be pointed at.
fn suspects(screen: &Screen, frame: &Frame) -> Vec<NodeId> {
    let Task::Point { harmless } = &screen.task else { return Vec::new() };
    frame.table.columns.iter().map(|it| it.node).filter(|it| !harmless.contains(it)).collect()
}

fn mode<'a>(props: &'a BoardProps, suspects: &'a [NodeId], is_settled: bool) -> Mode<'a> {
    let screen = &props.screen;
    match screen.task {
        _ if props.is_sandbox => Mode::Exploring,
        _ if screen.replay.is_some() => Mode::Replaying,
        Task::Point { .. } => Mode::Pointing(suspects),
        Task::Play { .. } => Mode::Playing,
        Task::Write { .. } if screen.saved.writing.stage == Stage::Breaking => Mode::Playing,
        _ if is_settled && screen.traces.iter().any(|trace| trace.is_won) => {
            Mode::Explaining(props.weak_rule.as_deref())
        }
        _ => Mode::Looking,
    }
}

#[derive(Properties, PartialEq)]
pub struct StillProps {
    /// Lays it out for a width.
    pub layout: Callback<i32, Piece>,
}

/// A board that can't be played, and is as wide as the text around it.
#[component]
pub fn Still(StillProps { layout }: &StillProps) -> Html {
    use_translation();
    let board = use_node_ref();
    let width = use_width(&board, f64::from(WIDE)) as i32;
    html! { <div ref={board}>{ figure(&layout.emit(width)) }</div> }
}

/// A layout for paper and pictures.
pub fn figure(layout: &Piece) -> Html {
    html! { <div class="gameboard still">{ paint(layout, &Callback::noop()) }</div> }
}

/// A screen's last frame, with buttons that can't be pressed. A page can show several steps, so it has its own names.
pub fn still(screen: &Screen, names: Names) -> Html {
    let lanes = (screen.peaks.seats.len() * screen.traces.len()).max(3) as i32;
    let screen = screen.clone();
    let draw = move |width| {
        let room = Size::new(width, if width >= WIDE { 90 + 52 * lanes } else { 480 });
        let subject = screen.frames.last().map(|it| Subject::new(it, &screen.traces, &screen.peaks, Mode::Exploring));
        with_names(names.clone(), || subject.map(|subject| layout(&subject, room)).unwrap_or_default())
    };
    html! { <div inert=true><Still layout={draw} /></div> }
}

/// What happens in the moment that's in focus, for screen readers.
fn caption(layout: &Piece) -> Option<Html> {
    layout.all().into_iter().find(|(_, piece)| piece.has("callout")).map(|(_, piece)| piece.text().into())
}

/// One line on the last move. Screen readers also get the bubbles.
fn narration(frame: &Frame) -> Html {
    let said = frame.remarks.iter().map(|remark| t!("board-says", node = remark.node, words = remark.words.clone()));
    html! { <>{ for frame.last_move.as_ref().map(say) }<span class="sr">{ " " }{ said.collect::<Vec<_>>().join(" ") }</span></> }
}
