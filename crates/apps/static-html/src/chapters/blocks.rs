//! Divides a section's Markdown into text, figures and pseudocode, and turns the text into HTML.

use maud::Html;
use pulldown_cmark::{Event, Options, Parser, Tag};

use super::pseudocode::{FENCE, Pseudocode};

/// The name of the figure in “A run that goes well”.
pub const MAIN_RUN: &str = "run";

pub enum Block {
    Markdown(String),
    Figure { name: String, title: Option<String>, captions: Vec<String> },
    Pseudocode(Pseudocode),
}

/// A figure is a line like `[Title](runs/NAME.json)`, and the numbered list after it. In the section of the main run, it's
/// only the list.
pub fn divide(markdown: &str, has_main_run: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut lines = markdown.lines().peekable();
    while let Some(&line) = lines.peek() {
        if let Some(sources) = line.strip_prefix(FENCE) {
            let rest: Vec<&str> = lines.by_ref().skip(1).take_while(|line| *line != "```").collect();
            blocks.push(Block::Pseudocode(Pseudocode::parse(&format!("{sources}\n{}", rest.join("\n")))));
            continue;
        }
        let named = figure_line(line);
        if named.is_none() && !(has_main_run && caption(line).is_some()) {
            match blocks.last_mut() {
                Some(Block::Markdown(text)) => *text += &format!("{line}\n"),
                _ => blocks.push(Block::Markdown(format!("{line}\n"))),
            }
            lines.next();
            continue;
        }
        while lines.next_if(|line| caption(line).is_none()).is_some() {}
        let captions = std::iter::from_fn(|| caption(lines.next_if(|line| caption(line).is_some())?));
        blocks.push(Block::Figure {
            name: named.map_or(MAIN_RUN, |(_, name)| name).to_owned(),
            title: named.map(|(title, _)| title.to_owned()),
            captions: captions.map(str::to_owned).collect(),
        });
    }
    blocks
}

/// A figure's title and name.
fn figure_line(line: &str) -> Option<(&str, &str)> {
    let (title, name) = line.strip_prefix('[')?.strip_suffix(".json)")?.split_once("](runs/")?;
    Some((title, name))
}

fn caption(line: &str) -> Option<&str> {
    let (number, caption) = line.split_once(". ")?;
    number.parse::<u8>().is_ok().then_some(caption)
}

/// The chapter's own anchors start with `prefix`.
pub fn to_html(markdown: &str, prefix: &str) -> Html {
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            Event::Start(Tag::Link { link_type, dest_url: address(&dest_url, prefix).into(), title, id })
        }
        Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
        event => event,
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    Html::from_already_escaped(html)
}

/// A link to the text of a chapter or a lesson opens its page.
fn address(target: &str, prefix: &str) -> String {
    if let Some(anchor) = target.strip_prefix('#') {
        return format!("#{prefix}{anchor}");
    }
    match target.split('/').collect::<Vec<_>>()[..] {
        ["..", "..", lesson, _] => format!("../../#/lesson/{lesson}"),
        ["..", chapter, _] => format!("../{chapter}/"),
        _ => target.to_owned(),
    }
}
