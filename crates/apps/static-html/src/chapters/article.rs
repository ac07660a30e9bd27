//! One chapter: its Markdown, with the figures, the rule sheet and the lessons put in. A background chapter belongs to no
//! protocol, so it only has the Markdown.

use std::{collections::BTreeMap, iter::once};

use anyhow::{Context, Result, bail};
use maud::{Html, html};
use pulldown_cmark::{Event, Parser};
use serde::Deserialize;

use super::{
    blocks::{Block, divide, to_html},
    figure::{Figure, Words},
    sheet::Sheet,
};
use crate::course::{Course, read};

/// The anchors of a short chapter's sections.
const SHORT: [&str; 7] = ["problem", "run", "rules", "why", "costs", "products", "sources"];
/// The same for a long chapter.
const LONG: [&str; 12] = [
    "problem",
    "run",
    "algorithm",
    "rules",
    "why",
    "hardest",
    "without",
    "odd",
    "costs",
    "products",
    "questions",
    "sources",
];

/// A chapter's `figure.json`, which the tests write.
#[derive(Default, Deserialize)]
struct Runs {
    #[serde(flatten)]
    sheet: Sheet,
    figures: BTreeMap<String, Figure>,
}

struct Section {
    anchor: String,
    heading: String,
    blocks: Vec<Block>,
}

pub struct Chapter {
    /// The name of its folder, which is the protocol's ID if it has one.
    pub id: String,
    language: &'static str,
    pub title: String,
    /// The first paragraph, without markup.
    pub summary: String,
    sections: Vec<Section>,
    runs: Runs,
}

/// Whether the chapter in this folder belongs to no protocol.
pub fn is_background(id: &str) -> bool {
    !quorum_protocol_list::IDS.contains(&id)
}

/// The anchors of a chapter's `count` sections. Offline, a link to any chapter leads to its `problem`.
fn anchors(id: &str, count: usize) -> Option<Vec<String>> {
    if is_background(id) {
        let middle = (2..count).map(|number| format!("part-{number}"));
        return (count >= 2).then(|| once("problem".to_owned()).chain(middle).chain(["sources".to_owned()]).collect());
    }
    let anchors = [&SHORT[..], &LONG].into_iter().find(|anchors| anchors.len() == count)?;
    Some(anchors.iter().copied().map(str::to_owned).collect())
}

impl Chapter {
    pub fn read(id: &str, language: &'static str) -> Result<Self> {
        let file = |name: &str| read(&format!("lessons/chapters/{id}/{name}"));
        let text = file(&format!("{language}.md"))?.replace("\r\n", "\n");
        let parts: Vec<_> = text.split("\n## ").map(|part| part.split_once('\n').unwrap_or((part, ""))).collect();
        let ((title, lede), parts) = (parts[0], &parts[1..]);
        let Some(anchors) = anchors(id, parts.len()) else {
            bail!("{language}.md needs the “##” headings that docs/add-a-protocol.md describes");
        };
        let section = |(anchor, &(heading, text)): (String, &(&str, &str))| Section {
            heading: heading.to_owned(),
            blocks: divide(text, anchor == "run"),
            anchor,
        };
        let runs = if is_background(id) {
            Runs::default()
        } else {
            serde_json::from_str(&file("figure.json")?).context("figure.json")?
        };
        let words =
            |event| if let Event::Text(text) | Event::Code(text) = event { Some(text.to_string()) } else { None };
        Ok(Self {
            id: id.to_owned(),
            language,
            title: title.trim_start_matches("# ").to_owned(),
            summary: Parser::new(&lede.replace('\n', " ")).filter_map(words).collect(),
            sections: anchors.into_iter().zip(parts).map(section).collect(),
            runs,
        })
    }

    /// The chapters that its text links to, in order.
    pub fn links(&self) -> impl Iterator<Item = &str> {
        let blocks = self.sections.iter().flat_map(|section| &section.blocks);
        let texts = blocks.filter_map(|block| if let Block::Markdown(text) = block { Some(text) } else { None });
        texts.flat_map(|text| text.split("](../").skip(1)).filter_map(|rest| Some(rest.split_once('/')?.0))
    }

    /// Its anchors start with `prefix`, so that several chapters fit on one page.
    pub fn article(&self, course: &Course, prefix: &str) -> Result<Html> {
        let lessons = course.offered().filter(|text| text.lesson.scenario.protocol == self.id);
        let lessons = lessons.filter_map(|text| text.summary(self.language));
        Ok(html! {
            article data-chapter=(self.id) {
                h1 { (self.title) }
                p.lede { (self.summary) }
                p.contents { @for section in &self.sections { a href={ "#" (prefix) (section.anchor) } { (section.heading) } " " } }
                @for Section { anchor, heading, blocks } in &self.sections {
                    section id={ (prefix) (anchor) } data-section=(anchor) {
                        h2 { (heading) }
                        @if anchor == "rules" { (self.runs.sheet.draw(prefix)) }
                        @for block in blocks { (self.draw(block, prefix)?) }
                    }
                }
                @if !is_background(&self.id) {
                    section.play {
                        h2 { (t!("chapters-play")) }
                        ul {
                            @for lesson in lessons { li { a href={ "../../#/lesson/" (lesson.id) } { (lesson.title) } } }
                            li { a href={ "../../#/sandbox/" (self.id) } { (t!("open-sandbox")) } }
                        }
                    }
                }
            }
        })
    }

    fn draw(&self, block: &Block, prefix: &str) -> Result<Html> {
        let sheet = &self.runs.sheet;
        Ok(match block {
            Block::Markdown(text) => to_html(text, prefix),
            Block::Pseudocode(pseudocode) => pseudocode.draw(sheet, prefix, &format!("../{}", self.code_folder())),
            Block::Figure { name, title, captions } => {
                let figure = self.runs.figures.get(name);
                let figure = figure.with_context(|| format!("{}: figure.json has no run “{name}”", self.id))?;
                let captions = captions.iter().map(|caption| to_html(caption, prefix)).collect();
                figure.draw(&Words { name, title: title.as_deref(), captions }, sheet, prefix)
            }
        })
    }

    /// The address of the page with the real code, beside the chapter's own.
    pub fn code_folder(&self) -> String {
        format!("{}-code/", self.id)
    }

    /// The content of that page, if the chapter has pseudocode that leads to it.
    pub fn code(&self) -> Result<Option<Html>> {
        for block in self.sections.iter().flat_map(|section| &section.blocks) {
            if let Block::Pseudocode(pseudocode) = block {
                let back = html! { a href={ "../" (self.id) "/#algorithm" } { (t!("chapters-code-back")) } };
                return Ok(Some(html! {
                    h1 { (t!("chapters-code", title = self.title.as_str())) }
                    p.lede { (t!("chapters-code-about")) }
                    (pseudocode.code(&self.runs.sheet, &back).with_context(|| format!("lessons/chapters/{}", self.id))?)
                }));
            }
        }
        Ok(None)
    }
}
