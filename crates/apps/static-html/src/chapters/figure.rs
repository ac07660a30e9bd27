//! A chapter's figure: a sequence diagram for each frame of a real run. The tests write its data.

use maud::{Html, html};
use quorum_kernel::Text;
use quorum_text::say;
use serde::Deserialize;

use super::sheet::Sheet;
use crate::page::icon;

#[derive(Deserialize)]
pub struct Figure {
    /// The address of the run in the sandbox, after the `#`.
    link: String,
    /// The run's event before the first frame, and the last one of each frame.
    ends: Vec<u32>,
    frames: Vec<Frame>,
}

/// What the chapter says about a figure.
pub struct Words<'a> {
    pub name: &'a str,
    pub title: Option<&'a str>,
    /// One for each frame.
    pub captions: Vec<Html>,
}

#[derive(Deserialize)]
struct Frame {
    rows: Vec<Row>,
    /// The nodes at the end of the frame.
    nodes: Vec<Node>,
}

/// An event at a node.
#[derive(Deserialize)]
struct Row {
    node: String,
    message: Option<Message>,
    says: Vec<Text>,
    /// The IDs of the rules that fire.
    rules: Vec<String>,
}

#[derive(Deserialize)]
struct Message {
    from: String,
    label: String,
    tone: String,
    lost: bool,
}

#[derive(Deserialize)]
struct Node {
    node: String,
    /// `None` while it's down.
    icon: Option<String>,
    tone: String,
    words: Vec<Text>,
    /// The end of its log: each entry's text, and whether it's final.
    slots: Vec<(String, bool)>,
}

impl Figure {
    /// The page's script shows one frame at a time, on the stage. Without it, and on paper, the diagrams follow each other.
    pub fn draw(&self, words: &Words<'_>, sheet: &Sheet, prefix: &str) -> Html {
        let ends = Vec::from_iter(self.ends.iter().map(u32::to_string)).join(" ");
        let stage_title = words.title.map_or_else(|| t!("stage"), str::to_owned);
        html! {
            figure id={ (prefix) "figure-" (words.name) } data-stage={ "../../#" (self.link) "?figure" } data-stage-title=(stage_title) data-ends=(ends) {
                @if let Some(title) = words.title { figcaption { (title) } }
                ol {
                    @for (number, (frame, caption)) in (1..).zip(self.frames.iter().zip(&words.captions)) {
                        li aria-current=[(number == 1).then_some("step")] {
                            div.caption { b { (number) "/" (self.frames.len()) } (caption) }
                            (frame.draw())
                            (frame.fired(sheet, prefix))
                        }
                    }
                }
                div.keys {
                    button data-step="-1" { (t!("chapters-back")) }
                    button data-step="1" data-does="next" {
                        span data-says="play" { (t!("play")) }
                        span data-says="next" { (t!("chapters-next")) }
                        span data-says="again" { (t!("screen-replay")) }
                    }
                    a href={ "../../#" (self.link) } { (t!("chapters-live")) }
                }
            }
        }
    }
}

impl Frame {
    fn fired(&self, sheet: &Sheet, prefix: &str) -> Html {
        let has_fired = |id: &&String| self.rows.iter().any(|row| row.rules.contains(id));
        html! {
            p.fired { @if sheet.rules.iter().any(|id| has_fired(&id)) { (t!("chapters-fired")) " " } @for id in sheet.rules.iter().filter(has_fired) { a href={ "#" (prefix) "rule-" (id) } { (sheet.title(id)) } " " } }
        }
    }

    fn draw(&self) -> Html {
        let lanes = self.nodes.len();
        html! {
            // It scrolls if it's higher than the stage.
            div.diagram tabindex="0" style={ "--lanes:" (lanes) } {
                div.nodes { @for node in &self.nodes { (node.draw()) } }
                @for (index, row) in self.rows.iter().enumerate() {
                    div.row style={ "--row:" (index) } {
                        div.lanes { (self.event(row)) }
                        p { @for text in &row.says { span { (say(text)) } " " } }
                    }
                }
                div.row.rest { div.lanes {} }
                div.nodes.states { @for node in &self.nodes { (node.state()) } }
            }
        }
    }

    fn event(&self, row: &Row) -> Html {
        let lane = |id: &str| self.nodes.iter().position(|node| node.node == id).unwrap_or(0);
        let to = lane(&row.node);
        let Some(Message { from, label, tone, lost }) = &row.message else {
            return html! { span.dot style={ "--from:" (to) } {} };
        };
        let (words, from) = (t!("chapters-message", from = from.as_str(), to = row.node.as_str()), lane(from));
        let place = format!("--from:{};--span:{}", from.min(to), from.abs_diff(to));
        html! {
            span.arrow.{ "tone-" (tone) }.left[to < from].lost[*lost] style=(place) { span { (label) } span.sr { (words) } }
        }
    }
}

impl Node {
    fn draw(&self) -> Html {
        let tone = if self.icon.is_some() { &self.tone } else { "down" };
        html! { div.{ "tone-" (tone) } { span.face { (icon(self.icon.as_deref().unwrap_or("power"))) } b { (self.node) } } }
    }

    fn state(&self) -> Html {
        html! {
            div {
                span.sr { (self.node) }
                @for words in &self.words { span { (say(words)) } " " }
                span.slots { @for (text, is_final) in &self.slots { i.final[*is_final] { (text) } } }
            }
        }
    }
}
