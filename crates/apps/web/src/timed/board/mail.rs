//! The messages of a scene. Each waits in front of its receiver, and the one in the learner's hand is in the middle.

use quorum_kernel::{CompactSort, NodeId};
use quorum_scene::{Fate, FlightView, NodeStatus, Scene};
use quorum_text::name;
use quorum_timed_words::stage_words;
use yew::{Callback, Html, classes, html};

use super::{
    cuts::is_lie,
    drain::{Drain, Period},
    props::{FloorProps, PlacedMove},
    rows::Rows,
    stakes::is_broken,
};
use crate::{
    board::envelope::Envelope,
    files::own_picture,
    timed::run::{MESSAGE_VERBS, Selection, can_move_letters, is_cut, is_isolated, is_routine, node_of},
    widgets::{draw_icon, draw_picture, on_single_click},
};

/// The most letters that show their words in front of one node, and the most that are there at all.
const OPEN_MAX: usize = 3;
const INBOX_MAX: usize = 8;
/// How long a lost letter stays, in microseconds.
const LOST_US: u64 = 20_000;

// The heights in `www/styles/timed.css`, in pixels.
const LETTER_HEIGHT: f64 = 52.0;
const STAMP_HEIGHT: f64 = 26.0;
const HAND_HEIGHT: f64 = 64.0;
/// A line of closed letters, and the sky's padding.
const CLOSED_HEIGHT: f64 = 38.0;

struct Letter<'a> {
    flight: &'a FlightView,
    envelope: Envelope,
    /// Whether its words are shown.
    is_open: bool,
}

pub struct Mail<'a> {
    props: &'a FloorProps,
    rows: &'a Rows,
    in_hand: Option<Letter<'a>>,
    /// The others, with the most important one first.
    waiting: Vec<Letter<'a>>,
}

impl<'a> Mail<'a> {
    /// Opens as many letters as fit into a sky of this height.
    pub fn new(props: &'a FloorProps, rows: &'a Rows, height: f64) -> Self {
        let scene = &*props.scene;
        let letter = |flight: &'a FlightView| Letter { flight, envelope: envelope(props, flight), is_open: false };
        let flights = || scene.flights.iter().map(|flight| &**flight).filter(|_| !props.is_fast);
        let is_in_hand = |flight: &&FlightView| props.in_hand.as_ref() == Some(&flight.id);
        let in_hand = flights().find(is_in_hand).map(|flight| Letter { is_open: true, ..letter(flight) });
        let mut waiting = Vec::from_iter(flights().filter(|it| !is_in_hand(it) && is_shown(props, it)).map(letter));
        waiting.compact_sort_by_key(|letter| (rank(scene, letter.flight), letter.flight.due_us));

        let room = height - CLOSED_HEIGHT - if in_hand.is_some() { HAND_HEIGHT } else { 0.0 };
        let stamps = if is_broken(scene) { STAMP_HEIGHT } else { 0.0 };
        let lines = (((room - stamps) / LETTER_HEIGHT) as usize).max(props.by_hand.is_some().into());
        // How many lines the fullest inbox of each row has.
        let mut used = [0, 0];
        for index in 0..waiting.len() {
            let flight = waiting[index].flight;
            let line = 1 + waiting.iter().filter(|other| other.is_open && other.flight.to == flight.to).count();
            let row = usize::from(rows.lower.contains(&flight.to));
            if (props.by_hand.is_some() || !is_routine(scene, flight))
                && line <= OPEN_MAX
                && line + used[1 - row] <= lines
            {
                (waiting[index].is_open, used[row]) = (true, used[row].max(line));
            }
        }
        // A finished letter is only worth its place if it can be read.
        waiting.retain(|letter| letter.is_open || matches!(letter.flight.fate, Fate::Flying | Fate::Held));
        Self { props, rows, in_hand, waiting }
    }

    /// The letters that have a thread. Next to the one in hand, others would only distract.
    pub fn with_threads(&self) -> impl Iterator<Item = &Envelope> {
        let others = self.waiting.iter().filter(|letter| letter.is_open && self.in_hand.is_none());
        self.in_hand.iter().chain(others).map(|letter| &letter.envelope)
    }

    /// The arrow from the letter in hand to its receiver.
    pub fn onward_line(&self) -> Html {
        html! { if let Some(letter) = &self.in_hand { <path class="onward" data-onward={letter.flight.id.clone()} /> } }
    }

    /// The letters that have just arrived while time runs.
    pub fn arrivals(&self) -> impl Iterator<Item = Envelope> {
        let FloorProps { scene, is_playing, is_fast, .. } = self.props;
        let flights = scene.flights.iter().filter(|it| *is_playing && !*is_fast && it.fate == Fate::Delivered);
        flights.filter(|flight| !is_routine(scene, flight)).map(|flight| envelope(self.props, flight))
    }

    pub fn inbox(&self, node: NodeId) -> Html {
        if self.props.is_fast {
            // Specks are all alike, so a frame keeps their elements.
            let flights = self.props.scene.flights.iter().filter(|it| it.to == node && is_shown(self.props, it));
            let specks = flights.take(INBOX_MAX).map(|_| html! { <i class="speck" /> });
            return html! { <div key={node.to_string()} class="inbox"><div class="closed">{ for specks }</div></div> };
        }
        let own = || self.waiting.iter().filter(|letter| letter.flight.to == node).take(INBOX_MAX);
        let draw = |letter: &Letter<'_>| {
            let parts = html! { <>{ self.paper(letter, false) }{ self.drop_button(letter) }</> };
            letter.envelope.draw(classes!(), parts)
        };
        let is_hurt = self.props.stakes_on(Some(node)).iter().any(|stake| stake.is_broken);
        html! {
            <div key={node.to_string()} class={classes!("inbox", is_hurt.then_some("behind-stamp"))}>
                <>{ for own().filter(|letter| letter.is_open).map(draw) }</>
                <div class="closed">{ for own().filter(|letter| !letter.is_open).map(draw) }</div>
            </div>
        }
    }

    /// The letter in hand with its moves, on its receiver's side.
    pub fn hand(&self) -> Html {
        let Some(letter) = &self.in_hand else { return html! { <div class="hand" /> } };
        let side = 0.7 * self.rows.side_of(letter.flight.to) + 0.3 * self.rows.side_of(letter.flight.from);
        let parts = html! { <>{ self.paper(letter, true) }<>{ for PlacedMove::on(&self.props.moves, None) }</></> };
        html! { <div class="hand" style={format!("--side:{side:.2}")}><>{ for [letter.envelope.draw(classes!(), parts)] }</></div> }
    }

    /// Makes a move on a letter whose words can be read, if the reader plays by hand.
    fn move_by_hand(&self, verb: &str, Letter { flight, is_open, .. }: &Letter<'_>) -> Option<Callback<()>> {
        let act = self.props.by_hand.as_ref().filter(|_| *is_open)?;
        let label = self.props.scene.on_message(verb, flight).pop()?.label;
        Some(act.reform(move |()| label.clone()))
    }

    fn drop_button(&self, letter: &Letter<'_>) -> Html {
        let Some(press) = self.move_by_hand("drop", letter) else { return Html::default() };
        let words = t!("board-move-on", verb = t!("button-drop"), thing = letter.envelope.words.as_str());
        html! { <button class="move" data-verb="drop" aria-label={words.clone()} title={words} onclick={on_single_click(press)}>{ draw_icon("drop") }</button> }
    }

    /// The letter itself. A tap delivers it by hand, or lets it pass if time waits for it. Otherwise, a tap takes it in hand.
    fn paper(&self, letter: &Letter<'_>, is_in_hand: bool) -> Html {
        let Letter { flight, envelope, is_open } = letter;
        let FloorProps { scene, is_playing, on_pass, on_select, .. } = self.props;
        if *is_playing && is_routine(scene, flight) {
            return html! { <i class="speck" /> };
        }
        let (fate, icon) = match flight.fate {
            Fate::Delivered => ("delivered", Some("check")),
            Fate::Lost { .. } => ("lost", Some("drop")),
            _ if is_cut(&scene.links, flight.from, flight.to) => ("blocked", Some("cut")),
            _ => ("flying", None),
        };
        let on_pass = on_pass.clone().filter(|_| is_in_hand);
        let icon = on_pass.as_ref().map(|_| "play").or(icon);
        let (route, is_pressed, onclick) = match (on_pass, self.move_by_hand("deliver", letter)) {
            (Some(on_pass), _) => (t!("screen-let-pass"), None, on_single_click(on_pass)),
            (_, Some(deliver)) => (t!("board-deliver-to", node = flight.to), None, on_single_click(deliver)),
            (None, None) => {
                let selection = Selection::Message(flight.id.clone());
                let select = on_select.reform(move |_| selection.clone());
                (t!("screen-letter-to", node = flight.to), Some(is_in_hand.to_string()), select)
            }
        };
        let about = t!("screen-letter", from = flight.from, to = flight.to, words = envelope.words.as_str());
        let class = classes!("letter", fate, if *is_open { "open" } else { "bead" }, is_in_hand.then_some("in-hand"));
        let period = Period { from: flight.sent_us as f64, to: flight.due_us as f64 };
        html! {
            <button {class} data-message={flight.id.clone()} aria-pressed={is_pressed} aria-label={(!is_open).then(|| about.clone())} title={about} {onclick}>
                if *is_open {
                    { envelope.content() }
                    { icon.map(draw_icon) }<span class="sr">{ route }</span>
                    if fate == "flying" && !is_in_hand && self.props.by_hand.is_none() { <Drain {period} /> }
                }
            </button>
        }
    }
}

fn envelope(FloorProps { scene, is_formal, .. }: &FloorProps, flight: &FlightView) -> Envelope {
    let cards = scene.cards.as_ref();
    let item = cards.and_then(|cards| stage_words::cargo(cards, flight));
    let picture = item.and_then(|item| own_picture(&item.value)).or_else(|| own_picture(&flight.kind));
    let words = cards.filter(|_| !is_formal).and_then(|cards| stage_words::of_letter(cards, flight));
    Envelope {
        name: flight.id.clone(),
        from: flight.from,
        to: flight.to,
        // Without a template, it has the name of its kind.
        words: words.unwrap_or_else(|| name(&flight.kind)),
        era: None,
        color: item.map(|item| item.color).or(flight.to.is_client().then(|| flight.to.number().into())),
        things: Vec::from_iter(picture.as_deref().map(draw_picture)),
    }
}

/// The message that a puzzle holds, below a drawing that has no letters. Its row is there for the whole puzzle.
pub fn letter_in_hand(props: &FloorProps) -> Html {
    let FloorProps { scene, in_hand, moves, .. } = props;
    let mut verbs = scene.lesson.iter().flat_map(|lesson| lesson.controls.iter().flatten());
    let has_row =
        scene.lesson.is_none() && in_hand.is_some() || verbs.any(|verb| MESSAGE_VERBS.contains(&verb.as_str()));
    let letter = scene.flights.iter().find(|flight| Some(&flight.id) == in_hand.as_ref()).map(|flight| {
        let envelope = envelope(props, flight);
        let paper =
            html! { <span class="letter open in-hand" data-message={flight.id.clone()}>{ envelope.content() }</span> };
        let parts = html! { <>{ paper }<>{ for PlacedMove::on(moves, None) }</></> };
        html! { <>{ envelope.draw(classes!(), parts) }{ draw_icon("send") }<b>{ name(&flight.to) }</b></> }
    });
    html! { if has_row { <div class="mail">{ letter }</div> } }
}

/// What the learner has done comes first, and then what can still have an effect.
fn rank(scene: &Scene, FlightView { from, to, fate, .. }: &FlightView) -> u8 {
    let is_doomed =
        is_cut(&scene.links, *from, *to) || node_of(scene, *to).is_some_and(|it| it.status == NodeStatus::Down);
    match fate {
        Fate::Lost { at_us, why } if *at_us >= scene.clock.event_us && why.id == "lost-dropped" => 0,
        Fate::Delivered => 1,
        Fate::Flying | Fate::Held if !is_doomed => 2,
        _ => 3,
    }
}

fn is_shown(FloorProps { scene, is_playing, in_hand, by_hand, .. }: &FloorProps, flight: &FlightView) -> bool {
    let is_routine = is_routine(scene, flight);
    match flight.fate {
        _ if is_lie(scene, flight.from, flight.to) || is_isolated(scene, flight.from) => false,
        Fate::Flying | Fate::Held => !is_routine || *is_playing || can_move_letters(scene),
        // While time stands still, the letter that has just arrived explains what has changed.
        Fate::Delivered if by_hand.is_some() => false,
        Fate::Delivered if scene.events.iter().any(|event| event.at_cursor && event.is_manual) => false,
        Fate::Delivered => !is_playing && in_hand.is_none() && !is_routine,
        // Without the clock, no time passes after which it could go.
        Fate::Lost { .. } if by_hand.is_some() || scene.clock.now_us == 0 && scene.lesson.is_none() => {
            scene.events.iter().any(|event| event.at_cursor && event.label.ends_with(&flight.id))
        }
        Fate::Lost { at_us, .. } => scene.clock.now_us.saturating_sub(at_us) < LOST_US && !is_routine,
    }
}
