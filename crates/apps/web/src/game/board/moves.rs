//! The buttons of moves. Each is drawn on the thing that it applies to.

use quorum_game::{
    Press,
    frame::{Frame, Offer, Place, Verb},
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};
use yew::{Callback, Html, classes, html};

use super::places::Places;
use crate::widgets::{draw_icon, on_repeatable_click};

/// What can be pressed on the board.
#[derive(Clone, Copy)]
pub struct Moves<'a> {
    pub frame: &'a Frame,
    pub places: &'a Places,
    /// The label of the move that glows.
    pub hinted: Option<&'a str>,
    /// The servers that can be pointed at.
    pub suspects: &'a [NodeId],
    /// The server that stops the learner, once they have found it.
    pub blocker: Option<NodeId>,
    pub press: &'a Callback<Press>,
    /// Whether this is one of two worlds. Their nodes share one set of buttons, which is below both.
    pub is_twin: bool,
    /// Whether servers show the paper's variables.
    pub has_details: bool,
}

impl Moves<'_> {
    pub fn at<'a>(&'a self, place: &'a Place) -> impl Iterator<Item = &'a Offer> {
        self.frame.moves.iter().filter(move |offer| offer.place == *place)
    }

    /// The buttons on a thing, which has this name for screen readers.
    pub fn buttons(&self, place: &Place, thing: &str) -> Html {
        html! { <>{ for self.at(place).map(|offer| self.button(offer, thing, None)) }</> }
    }

    /// The buttons on a person or a server.
    pub fn node_buttons(&self, node: NodeId) -> Html {
        if self.is_twin {
            return Html::default();
        }
        let own = self.frame.buttons.iter().filter(|(own, _)| *own == node);
        let buttons = own.enumerate().map(|(at, (_, label))| {
            match self.frame.moves.iter().find(|it| Some(&it.label) == label.as_ref()) {
                Some(offer) => self.button(offer, &name(&node), None),
                None => html! { <span key={at} class="move gap" /> },
            }
        });
        html! {
            <>
                <>{ for buttons }</>
                if self.suspects.contains(&node) {
                    <button class="move suspect" data-point={node.to_string()} onclick={self.press.reform(move |_| Press::Point(node))}>
                        { t!("board-point-here", node = node) }
                    </button>
                }
            </>
        }
    }

    pub fn is_shared(&self, verb: Verb) -> bool {
        self.frame.budgets.iter().any(|(own, _)| *own == verb)
    }

    /// The budgets that all nodes or letters share.
    pub fn budgets(&self) -> Html {
        let budget = |(verb, left): &(Verb, u8)| {
            html! { <b data-left={left.to_string()}>{ draw_icon(icon(*verb)) }{ t!("board-budget", verb = verb.word(), count = u32::from(*left)) }</b> }
        };
        self.frame.budgets.iter().map(budget).collect()
    }

    /// The button that waits until something happens.
    pub fn long_wait(&self) -> Html {
        let (ticks, press) = (self.frame.quiet_ticks, self.press.clone());
        let wait =
            Callback::from(move |()| (0..ticks).for_each(|_| press.emit(Press::Move(Verb::Wait.word().to_owned()))));
        html! {
            <button class="move" data-action="long-wait" aria-label={t!("board-long-wait")} title={t!("board-long-wait")} disabled={ticks == 0}
                onclick={on_repeatable_click("long-wait".to_owned(), wait)}>{ draw_icon("last") }</button>
        }
    }

    /// One button. Without `content`, it has the verb's icon and words. With it, that's its name for screen readers too.
    pub fn button(&self, offer: &Offer, thing: &str, content: Option<Html>) -> Html {
        let words = if offer.after.is_some() { t!("board-crash-here") } else { say(&offer.words) };
        let left = offer.left.filter(|_| ![Verb::Request, Verb::LetGo].contains(&offer.verb));
        let mut description = t!("board-move-on", verb = words.as_str(), thing = thing);
        description.extend(left.map(|count| format!(" ({})", t!("board-left", count = count))));
        let label = offer.label.clone();
        let onclick = on_repeatable_click(label.clone(), self.press.reform(move |()| Press::Move(label.clone())));
        let class = classes!("move", (self.hinted == Some(&offer.label)).then_some("hinted"));
        html! {
            <button key={offer.label.clone()} {class} data-move={offer.label.clone()} data-verb={offer.verb.word()}
                aria-label={content.is_none().then(|| description.clone())} title={description} disabled={!offer.is_possible} {onclick}>
                if let Some(content) = content {
                    { content }
                } else {
                    { draw_icon(icon(offer.verb)) }<span>{ words }</span>
                    if let Some(left) = left.filter(|_| !self.is_shared(offer.verb)) { <small data-left={left.to_string()} /> }
                }
            </button>
        }
    }
}

fn icon(verb: Verb) -> &'static str {
    match verb {
        Verb::Deliver | Verb::Request => "send",
        Verb::Drop => "drop",
        Verb::Interrupt | Verb::Crash => "bolt",
        Verb::Restart => "power",
        Verb::Wipe => "wipe",
        Verb::Timeout | Verb::Wait => "timer",
        Verb::Freeze => "pause",
        Verb::Thaw | Verb::LetGo => "play",
        Verb::SetBack | Verb::SetAhead => "clock",
        Verb::Cut => "cut",
        Verb::Heal => "heal",
    }
}
