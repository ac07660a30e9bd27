//! The sandbox's three parts: the stage, the narrator and the moves.

use std::{cell::RefCell, rc::Rc};

use quorum_kernel::inspect::Picture;
use quorum_scene_core::{Command, PropertyMode, Scene, i18n::say, stage_words::label};
use yew::{Callback, Html, Properties, classes, component, html, use_memo};

use super::{
    super::{
        panels::on_action,
        screen::{Stage, picture},
    },
    moves::{self, QuickMove},
    selected,
};
use crate::{
    components::{Actions, StoryCaption, draw_dials, headline},
    controls::{is_routine, lost_request},
    hooks::{SearchState, Session, focus},
    network::NetworkProps,
    playback::Clip,
    primitives::{draw_icon, on_single_click},
    query::{Layout, use_query},
    search::search_status,
    selection::Selection,
    state::{AppAction, Motion},
    t,
};

#[derive(Properties, PartialEq)]
pub struct SandboxFrameProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    /// Whether the run has started here, and didn't come in a link or a file.
    pub is_new: bool,
    /// The part of the run that an embed plays. It has no moves.
    pub clip: Option<Clip>,
    /// Whether the engine's open view is the drawer's.
    pub lends_view: bool,
}

/// A moment at which the reader has pressed a button.
#[derive(Clone, Copy)]
struct Press {
    event: u32,
    sent_request: bool,
}

/// What belongs to the open cluster.
struct Opened {
    /// The event at which it was first shown.
    event: u32,
    /// The presses since then, oldest first. After *Back*, some are later than the cursor.
    presses: Rc<RefCell<Vec<Press>>>,
}

/// Everything that one render needs.
struct Sandbox<'a> {
    props: &'a SandboxFrameProps,
    layout: Layout,
    opened: Rc<Opened>,
}

#[component]
pub fn SandboxFrame(props: &SandboxFrameProps) -> Html {
    crate::hooks::use_translation();
    let SandboxFrameProps { session, scene, clip, .. } = props;
    let opened = use_memo(scene.scenario.clone(), |_| Opened { event: scene.clock.event, presses: Rc::default() });
    let sandbox = Sandbox { props, layout: use_query().layout, opened };
    let has_search = !matches!(*session.search.state, SearchState::None);
    let dials = scene.load.as_ref().filter(|load| !load.dials.is_empty() && clip.is_none());
    let class = classes!(
        "step-view",
        "has-many-moves",
        (has_search || scene.actions.is_some()).then_some("has-column"),
        has_search.then_some("has-search"),
        dials.is_some().then_some("has-dials"),
    );
    html! {
        <div class="frame">
            <div {class} style="--answers:3">
                <>{ sandbox.stage() }</>
                <div class="narration">
                    { sandbox.narrator() }
                    { search_status(session, scene) }
                    if let Some(actions) = &scene.actions {
                        <Actions actions={actions.clone()} hidden={scene.actions_hidden} clock_faults={scene.clock.clock_faults} on_action={on_action(session)} />
                    }
                </div>
                <div class="move-bar" role="group" aria-label={t!("moves")}>
                    { dials.map(|load| draw_dials(load, on_action(session))) }
                    <>if clip.is_none() { { sandbox.moves() } }</>
                </div>
                <div class="way-on">{ sandbox.time_buttons() }</div>
            </div>
        </div>
    }
}

impl Sandbox<'_> {
    /// A callback for a press that *Back* can take back.
    fn press<T>(&self, sent_request: bool, run: impl Fn(&Session, T) + 'static) -> Callback<T> {
        let (session, presses) = (self.props.session.clone(), self.opened.presses.clone());
        let event = self.props.scene.clock.event;
        Callback::from(move |value| {
            presses.borrow_mut().retain(|press| press.event < event);
            presses.borrow_mut().push(Press { event, sent_request });
            run(&session, value);
            session.select(None);
            session.state.dispatch(AppAction::Replaced(false));
        })
    }

    fn act(&self, sends_request: bool) -> Callback<Vec<String>> {
        self.press(sends_request, |session, labels: Vec<String>| labels.into_iter().for_each(|it| session.act(it)))
    }

    fn stage(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, lends_view, .. } = self.props;
        let (selecting, selected) = (session.clone(), session.state.selected.clone());
        let next = moves::next_letter(scene, selected.as_ref()).filter(|it| !is_routine(scene, it) && clip.is_none());
        let network = NetworkProps {
            is_playing: session.state.playing,
            choices: scene.nodes.iter().map(|node| node.id).filter(|_| clip.is_none()).collect(),
            chosen: if let Some(Selection::Node(id)) = selected { Some(id) } else { None },
            in_hand: match &selected {
                _ if session.state.playing => None,
                Some(Selection::Message(id)) => Some(id.clone()),
                _ => next.map(|flight| flight.id.clone()),
            },
            on_select: Callback::from(move |new| {
                selecting.select(Some(new).filter(|it| Some(it) != selected.as_ref()))
            }),
            ..NetworkProps::still(scene.clone())
        };
        // Another cluster needs cards of another size.
        let key = format!("{} {} {}", scene.protocol, scene.scenario.servers, scene.scenario.clients);
        html! { <Stage {key} session={session.clone()} {network} lends_view={*lends_view} /> }
    }

    fn narrator(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let broken = scene.properties.iter().find(|it| it.mode == PropertyMode::Always && !it.holds);
        let asking = session.clone();
        let on_why = clip.is_none().then(|| Callback::from(move |event| asking.ask_about(Command::Why { event })));
        let caption = html! { <StoryCaption scene={scene.clone()} playing={session.state.playing} {on_why} /> };
        // These buttons disappear when they're pressed.
        let act = self.act(false).reform(|labels| {
            focus("[data-main]");
            labels
        });
        let selected = selected::draw(session, scene, &act).filter(|_| clip.is_none());
        let lost = lost_request(scene).map(|(node, item)| t!("sandbox-lost", node = node, item = label(item)));
        let heading = lost.unwrap_or_else(|| t!("sandbox-holds"));
        let verdict = broken.filter(|_| selected.is_none()).map(|_| "wrong");
        let (heading, thought) = match (selected, broken, self.advice()) {
            (Some(selected), ..) => selected,
            (_, Some(property), _) => (
                t!("sandbox-broken", property = property.title.clone()),
                html! { <><p class="reason">{ t!("screen-sentence", words = property.detail.clone()) }</p>{ caption }</> },
            ),
            _ if clip.is_some_and(|clip| clip.from == scene.clock.event) && !session.state.playing => {
                (t!("shared-title"), html! { <p>{ t!("sandbox-press-play") }</p> })
            }
            (.., Some(advice)) => (t!("sandbox-try"), html! { <p class="advice">{ advice }</p> }),
            _ => (heading, html! { <>{ caption }{ self.reminder() }</> }),
        };
        // While time runs, only the captions that Play rests for leave a screen reader time to speak.
        let is_announced = match session.state.motion() {
            Motion::Paused => true,
            Motion::Story => scene.caption.rests && !scene.caption.continues_beat,
            Motion::Fast => false,
        };
        html! {
            <div class="narrator">
                <h1 class="aim" data-verdict={verdict}>{ heading }</h1>
                <div class="thought">{ thought }</div>
                <p class="sr" role="status" data-live="">if is_announced { { headline(&scene.caption.lead) } }</p>
            </div>
        }
    }

    /// What to try first, until somebody has touched the run.
    fn advice(&self) -> Option<String> {
        let SandboxFrameProps { session, scene, is_new, .. } = self.props;
        let is_untouched = self.opened.presses.borrow().is_empty() && self.opened.event == scene.clock.event;
        if !is_new || !is_untouched || session.state.playing {
            return None;
        }
        if self.can_lose_write() {
            return Some(t!("sandbox-try-leader"));
        }
        quorum_protocol_list::listing(&scene.protocol)?.view.tries.first().map(say)
    }

    /// Whether the sandbox has opened with an elected leader of a log. The protocol's own advice starts before that.
    fn can_lose_write(&self) -> bool {
        let SandboxFrameProps { scene, is_new, .. } = self.props;
        let (has_logs, was_elected) = (matches!(picture(scene), Some(Picture::Logs { .. })), self.opened.event > 0);
        *is_new && has_logs && was_elected
    }

    /// The advice stays in view for the first presses, and then gives way to a tip.
    fn reminder(&self) -> Html {
        let SandboxFrameProps { scene, clip, .. } = self.props;
        let words = match self.opened.presses.borrow().len() {
            _ if clip.is_some() || scene.load.is_some() => None,
            ..8 if self.can_lose_write() => Some(t!("sandbox-try-leader")),
            ..12 => Some(t!("sandbox-tip")),
            _ => None,
        };
        html! { if let Some(words) = words { <p class="tip">{ words }</p> } }
    }

    fn moves(&self) -> Html {
        let SandboxFrameProps { session, scene, .. } = self.props;
        let writes =
            self.opened.presses.borrow().iter().filter(|it| it.sent_request && it.event < scene.clock.event).count();
        let button = |QuickMove { id, icon, words, labels }| {
            let press = (!labels.is_empty()).then(|| self.act(id == "request").reform(move |()| labels.clone()));
            // A disabled button would lose the focus.
            html! {
                <button key={id} data-move={id} aria-disabled={press.is_none().then_some("true")} onclick={press.map(on_single_click)}>
                    { draw_icon(icon) }<b>{ words }</b>
                </button>
            }
        };
        moves::list(scene, session.state.selected.as_ref(), writes as u32).into_iter().map(button).collect()
    }

    /// *Back*, the main button, and the other way to go on. A lecturer's remote presses the main button, so there it steps.
    fn time_buttons(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let (event, can_go_on, pausing) = (scene.clock.event, scene.clock.next_us.is_some(), session.clone());
        let is_at_end = clip.is_some_and(|clip| event >= clip.to);
        let step = self.press(false, |session, ()| session.step());
        let step = ("step", "forward", t!("sandbox-step"), (can_go_on && !is_at_end).then_some(step));
        let play = match *clip {
            _ if session.state.playing => {
                ("pause", "pause", t!("pause"), Some(Callback::from(move |()| pausing.play(false))))
            }
            Some(Clip { from, to }) => {
                let (from, words) = if is_at_end { (from, t!("screen-replay")) } else { (event, t!("play")) };
                (
                    "play",
                    "play",
                    words,
                    Some(self.press(false, move |session, ()| session.play_clip(Clip { from, to }))),
                )
            }
            None if !can_go_on => ("play", "play", t!("screen-make-move"), None),
            None => {
                ("play", "play", t!("play"), (!session.is_manual()).then(|| self.press(false, |it, ()| it.play(true))))
            }
        };
        let steps_first = (self.layout == Layout::Lecture || session.is_manual()) && !session.state.playing;
        let (main, side) = if steps_first { (step, play) } else { (play, step) };
        let first = clip.map_or(0, |clip| clip.from);
        let earlier =
            self.opened.presses.borrow().iter().rev().map(|press| press.event).find(|pressed| *pressed < event);
        let (going_back, before) = (session.clone(), earlier.unwrap_or(event.saturating_sub(1)));
        let back = (event > first).then(|| Callback::from(move |()| going_back.jump(Command::Seek { event: before })));
        let beside = |(action, icon, words, press): (&'static str, &'static str, String, Option<Callback<()>>)| {
            html! { <span><button data-action={action} aria-disabled={press.is_none().then_some("true")} onclick={press.map(|it| it.reform(|_| ()))}>{ draw_icon(icon) }{ words }</button></span> }
        };
        let (action, _, words, press) = main;
        html! {
            <>
                { beside(("back", "undo", t!("screen-read-back"), back)) }
                <button data-main={action} aria-disabled={press.is_none().then_some("true")} onclick={press.map(on_single_click)}>{ words }</button>
                { beside(side) }
            </>
        }
    }
}
