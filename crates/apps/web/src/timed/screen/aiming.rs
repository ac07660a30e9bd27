//! Asks what a move is meant for: which card, and then which of its ways.

use quorum_kernel::NodeId;
use quorum_text::name;
use yew::{Callback, Html, html};

use super::{
    moves::{Move, Question, Way},
    player::Player,
    reading::Reading,
};
use crate::{platform::submitted_text, widgets::on_single_click};

/// The longest request that can be typed.
const TYPED_CHARS_MAX: &str = "80";

impl Player<'_> {
    /// The move that waits for an answer, and its question.
    pub fn aim(&self) -> Option<(&Move, Question<'_>)> {
        let (id, chosen) = self.reading.aiming.as_ref()?;
        let aimed = self.moves.iter().find(|own| own.id == *id)?;
        let question = aimed.question(chosen);
        matches!(question, Question::WhichNode { .. } | Question::WhichWay(_)).then_some((aimed, question))
    }

    /// Makes a move on these cards, or asks what's still open about it.
    pub fn go_on_with(&self, own: &Move, chosen: Vec<NodeId>) -> Option<Callback<()>> {
        match own.question(&chosen) {
            Question::Impossible => None,
            Question::Settled(way) => Some(self.act(way.labels.clone())),
            Question::WhichNode { .. } | Question::WhichWay(_) => {
                let session = self.props.session.clone();
                let aim = self.read(Reading { aiming: Some((own.id.clone(), chosen)), ..self.reading.clone() });
                Some(aim.reform(move |()| session.play(false)))
            }
        }
    }

    /// The cards that answer the open question.
    pub fn targets(&self) -> Vec<(NodeId, Callback<()>)> {
        let Some((aimed, Question::WhichNode { known, next })) = self.aim() else { return Vec::new() };
        let target = |node: NodeId| Some((node, self.go_on_with(aimed, [&known[..], &[node]].concat())?));
        next.into_iter().filter_map(target).collect()
    }

    /// The question, in the narrator's place.
    pub fn ask_about_move(&self) -> Option<Html> {
        let (aimed, question) = self.aim()?;
        let (words, options): (String, Html) = match question {
            Question::WhichNode { known, .. } => {
                let words = match (aimed.id.as_str(), known.first()) {
                    (_, Some(first)) => t!("screen-aim-other-end", node = *first),
                    ("cut" | "heal", None) => t!("screen-aim-link"),
                    ("invoke", None) => t!("screen-aim-client"),
                    _ => t!("screen-aim", verb = aimed.words.as_str()),
                };
                let button = |(node, choose): (NodeId, Callback<()>)| {
                    html! { <button data-target={node.to_string()} onclick={choose.reform(|_| ())}>{ name(&node) }</button> }
                };
                (words, self.targets().into_iter().map(button).collect())
            }
            Question::WhichWay(ways) => {
                (String::new(), ways.into_iter().map(|way| draw_way(way, &self.act_on())).collect())
            }
            Question::Impossible | Question::Settled(_) => return None,
        };
        let list = html! { <div class="way-list" role="group" aria-label={aimed.words.clone()}>{ options }</div> };
        Some(html! { <>if !words.is_empty() { <p>{ words }</p> }{ list }</> })
    }
}

/// A way's button, or its field if the reader types a part of it. `act` performs the actions of one move.
pub fn draw_way(Way { words, labels, is_typed, .. }: &Way, act: &Callback<Vec<String>>) -> Html {
    let (first, labels) = (labels.first().cloned().unwrap_or_default(), labels.clone());
    if !is_typed {
        return html! { <button data-act={first} onclick={on_single_click(act.reform(move |()| labels.clone()))}>{ words }</button> };
    }
    let onsubmit = act.reform(move |event| vec![first.replace('*', submitted_text(event).trim())]);
    html! { <form {onsubmit}><input required=true maxlength={TYPED_CHARS_MAX} placeholder={words.clone()} aria-label={words.clone()} enterkeyhint="go" /></form> }
}
