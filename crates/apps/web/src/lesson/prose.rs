//! Draws a lesson's text. It comes as plain data, so an author's HTML never reaches the page.

use quorum_lesson::prose::{Block, Inline, names_kind};
use quorum_scene::LegendItem;
use quorum_text::{earlier_legend_names, name, own_name, say, say_in_english};
use yew::{Html, html};

use super::terms::definition_id;
use crate::platform::{Route, separates_words};

/// Draws a lesson's text, including the message kinds and nodes that it mentions.
#[derive(Clone, Default)]
pub struct ProseRenderer {
    /// The kinds of message, for `{{Vote}}`.
    pub legend: Vec<LegendItem>,
}

impl ProseRenderer {
    /// Draws blocks below each other.
    pub fn blocks(&self, blocks: &[Block]) -> Html {
        blocks.iter().map(|block| self.block(block)).collect()
    }

    /// Draws blocks as part of a line, without elements for paragraphs.
    pub fn line(&self, blocks: &[Block]) -> Html {
        let draw = |block: &Block| match block {
            Block::Paragraph(text) => self.inlines(text),
            other => self.block(other),
        };
        blocks.iter().map(draw).collect()
    }

    fn block(&self, block: &Block) -> Html {
        match block {
            Block::Paragraph(text) => html! { <p>{ self.inlines(text) }</p> },
            Block::Quote(blocks) => html! { <blockquote>{ self.blocks(blocks) }</blockquote> },
            Block::Code(code) => html! { <pre><code>{ code.clone() }</code></pre> },
            Block::List { numbered, items } => html! {
                <@{if *numbered { "ol" } else { "ul" }}>{ for items.iter().map(|item| html! { <li>{ self.blocks(item) }</li> }) }</@>
            },
        }
    }

    fn inlines(&self, text: &[Inline]) -> Html {
        let draw = |piece: Piece<'_>| match piece {
            Piece::Text(text) => html! { text.to_owned() },
            Piece::Inline(inline) => self.inline(inline),
            Piece::Whole(before, inline, after) => html! {
                <span class="whole">{ before.to_owned() }{ self.inline(inline) }{ after.to_owned() }</span>
            },
        };
        pieces(text).into_iter().map(draw).collect()
    }

    fn inline(&self, inline: &Inline) -> Html {
        match inline {
            Inline::Text(text) => html! { text.clone() },
            Inline::Code(code) => html! { <code>{ code.clone() }</code> },
            Inline::Emphasis(text) => html! { <em>{ self.inlines(text) }</em> },
            Inline::Strong(text) => html! { <b>{ self.inlines(text) }</b> },
            Inline::Break => html! { <br /> },
            // Links within this site open in the same tab. Other sites open in a new one and get no access to ours.
            Inline::Link { href, text } => {
                let (rel, target) = (!href.starts_with("#/")).then_some(("noopener noreferrer", "_blank")).unzip();
                html! { <a href={href.clone()} {rel} {target}>{ self.inlines(text) }</a> }
            }
            Inline::Node(id) => html! { <b>{ name(id) }</b> },
            Inline::Kind(kind) => self.kind(kind),
            Inline::Term { id, text } => term(id, text),
        }
    }

    /// Draws a kind of message. A whole name from the legend is translated as it is there.
    fn kind(&self, kind: &str) -> Html {
        let whole = legend_item(&self.legend, kind).filter(|(_, is_whole_name)| *is_whole_name);
        let words = own_name(kind).or_else(|| whole.map(|(item, _)| say(&item.words)));
        html! { <span class="kind">{ words.unwrap_or_else(|| kind.to_owned()) }</span> }
    }
}

/// The legend's item that `{{kind}}` refers to, and whether `kind` is its whole name. Earlier names count too.
fn legend_item<'a>(legend: &'a [LegendItem], kind: &str) -> Option<(&'a LegendItem, bool)> {
    let named = |item, name: &str| names_kind(kind, name).then_some((item, name == kind));
    let earlier = |item: &'a LegendItem| earlier_legend_names(&item.words).iter().find_map(|name| named(item, name));
    let current = legend.iter().find_map(|item| named(item, &say_in_english(&item.words)));
    current.or_else(|| legend.iter().find_map(earlier))
}

/// A part of a line.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Piece<'a> {
    /// Plain text.
    Text(&'a str),
    /// Anything else.
    Inline(&'a Inline),
    /// A node or a message kind, with the characters right before and after it. The line never breaks between them.
    Whole(&'a str, &'a Inline, &'a str),
}

/// How many characters at most are kept on one line with a node or a message kind.
const TOUCHING_MAX: usize = 12;

/// Splits a line where it can break. Otherwise, browsers would break it next to a node's button, even before a full
/// stop.
fn pieces(line: &[Inline]) -> Vec<Piece<'_>> {
    let touches = |text: &str| text.chars().count() <= TOUCHING_MAX;
    let mut pieces: Vec<Piece<'_>> = Vec::new();
    for inline in line {
        match (inline, pieces.last_mut()) {
            (Inline::Text(text), Some(Piece::Whole(_, _, after))) => {
                let (start, rest) = text.split_at(text.find(separates_words).unwrap_or(text.len()));
                let (start, rest) = if touches(start) { (start, rest) } else { ("", text.as_str()) };
                *after = start;
                pieces.push(Piece::Text(rest));
            }
            (Inline::Text(text), _) => pieces.push(Piece::Text(text)),
            (Inline::Node(_) | Inline::Kind(_) | Inline::Code(_), Some(Piece::Text(text))) => {
                let end = text.trim_end_matches(|c: char| !separates_words(c)).len();
                let (rest, end) = text.split_at(end);
                let (rest, end) = if touches(end) { (rest, end) } else { (*text, "") };
                *text = rest;
                pieces.push(Piece::Whole(end, inline, ""));
            }
            (Inline::Node(_) | Inline::Kind(_) | Inline::Code(_), _) => pieces.push(Piece::Whole("", inline, "")),
            (inline, _) => pieces.push(Piece::Inline(inline)),
        }
    }
    pieces.retain(|piece| *piece != Piece::Text(""));
    pieces
}

/// A term whose definition is shown by [`Definitions`](super::terms::Definitions). The glossary opens in another tab,
/// because the run would be lost in this one.
fn term(id: &str, text: &str) -> Html {
    let href = Route::Glossary(Some(id.to_owned())).href();
    html! {
        <a class="term" {href} target="_blank" data-term={id.to_owned()} aria-describedby={definition_id(id)}>{ text.to_owned() }</a>
    }
}

#[cfg(test)]
mod tests {
    use quorum_kernel::NodeId;

    use super::*;

    #[test]
    fn a_message_is_found_by_its_current_name_and_by_earlier_ones() {
        use quorum_kernel::inspect::{Glyph, Look, Tone};

        let look = Look { glyph: Glyph::SquareLines, tone: Tone::Lead };
        let words = quorum_protocol_list::listing("zab").expect("it's listed").legend;
        let legend: Vec<LegendItem> = words.into_iter().map(|words| LegendItem { look, words }).collect();
        let find = |kind| legend_item(&legend, kind).map(|(item, is_whole)| (item.words.id.as_str(), is_whole));
        assert_eq!(find("Notification"), Some(("zab-look-notification", false)));
        assert_eq!(find("Notification, of one that looks"), Some(("zab-look-notification", true)));
        assert_eq!(find("Notification, of one that follows"), Some(("zab-look-settled", false)));
        assert_eq!(find("Rumor"), None);
    }

    #[test]
    fn a_line_does_not_break_between_a_name_and_what_touches_it() {
        let node = Inline::Node(NodeId::server(2));
        let text = |text: &str| Inline::Text(text.to_owned());
        let line =
            [text("Look (at "), node.clone(), text(". Each of ("), node.clone(), text("/"), node.clone(), text(")")];
        let whole = |before, after| Piece::Whole(before, &node, after);
        let expected =
            [Piece::Text("Look (at "), whole("", "."), Piece::Text(" Each of "), whole("(", "/"), whole("", ")")];
        assert_eq!(pieces(&line), expected);
        let chinese = [text("先让"), node.clone(), text("，然后再看其他几台服务器各自做了什么")];
        assert_eq!(pieces(&chinese)[..2], [Piece::Text("先让"), whole("", "，")]);
        let long = [node.clone(), text("-and-this-is-much-too-long-for-a-line")];
        assert_eq!(pieces(&long), [whole("", ""), Piece::Text("-and-this-is-much-too-long-for-a-line")]);
        assert_eq!(pieces(&[text("plain text"), text("more")]), [Piece::Text("plain text"), Piece::Text("more")]);
    }
}
