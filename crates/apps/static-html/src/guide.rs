//! The guide for instructors, the syllabus and the index of systems, from the Markdown in `docs/teaching/`.
//!
//! The site has the guide's parts on one page, and each page's Markdown in `lessons/`, because people link to both.

use anyhow::{Context, Result};
use maud::{Html, html};
use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::{
    course::read,
    page::{Page, head, header},
};

/// Each file, with the address and the language of its page.
const FILES: [(&str, &str, &str); 7] = [
    ("README.md", "guide/", "en"),
    ("README.zh.md", "guide-zh/", "zh"),
    ("reference.md", "reference/", "en"),
    ("syllabus.md", "syllabus/", "en"),
    ("syllabus.zh.md", "syllabus-zh/", "zh"),
    ("systems.md", "systems/", "en"),
    ("systems.zh.md", "systems-zh/", "zh"),
];

/// The files that follow the guide's `README`, in order.
const GUIDE_PARTS: [&str; 4] = ["writing", "class", "format", "levels"];

pub fn pages() -> Result<Vec<Page>> {
    let page = |&(file, path, language): &(&str, &str, &str)| {
        let markdown = published(file)?;
        let title = markdown.lines().next().unwrap_or_default().trim_start_matches("# ");
        let body = html! {
            div.notice { (header("../", None)) main.guide.prose lang=(language) { (Html::from_already_escaped(to_html(&markdown))) } }
        };
        let head = head(title, &t!("instructors-about"));
        let generated = [(format!("lessons/{file}"), markdown)].into();
        Ok(Page { path: path.to_owned(), head, body: body.into(), is_plain: true, generated, ..Page::default() })
    };
    FILES.iter().map(page).collect()
}

/// A file as the site has it in `lessons/`, with links that work from there.
fn published(file: &str) -> Result<String> {
    let mut markdown = read(&format!("docs/teaching/{file}"))?;
    if let Some(ending) = file.strip_prefix("README") {
        for part in GUIDE_PARTS {
            let path = format!("docs/teaching/{part}{ending}");
            let text = read(&path)?.replace("\r\n", "\n");
            let (title, rest) = text.split_once("\n\n").with_context(|| format!("{path} needs a title"))?;
            let (_languages, body) = rest.split_once("\n\n").with_context(|| format!("{path} needs text"))?;
            markdown += &format!("\n#{title}\n\n{body}");
        }
    }
    for part in GUIDE_PARTS {
        for ending in [".md", ".zh.md"] {
            // A link to a part has to name a heading, because the part has no page of its own here.
            markdown = markdown.replace(&format!("]({part}{ending}#"), &format!("](README{ending}#"));
        }
    }
    Ok(markdown.replace(&format!("]({file}#"), "](#").replace("](../../lessons/", "]("))
}

fn to_html(markdown: &str) -> String {
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter().map(|(mut event, range)| {
        match &mut event {
            // The same IDs as on GitHub, so that the same links work.
            Event::Start(Tag::Heading { id, .. }) => {
                *id = Some(markdown[range].trim_start_matches('#').trim().to_lowercase().replace(' ', "-").into());
            }
            Event::Start(Tag::Link { dest_url, .. }) if !dest_url.starts_with('#') && !dest_url.contains(':') => {
                return Event::InlineHtml(local_link(dest_url).into());
            }
            _ => {}
        }
        event
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    html
}

/// The start tag of a link to a file in `lessons/`. A lesson's text opens the lesson. Files without a page are downloaded.
fn local_link(target: &str) -> String {
    let (file, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
    match (FILES.iter().find(|(name, ..)| *name == file), file.split_once('/')) {
        (Some((_, path, _)), _) => format!("<a href=\"../{path}{fragment}\">"),
        (_, Some((lesson, "en.md" | "zh.md"))) => format!("<a href=\"../lessons/{lesson}/\">"),
        _ => format!("<a href=\"../lessons/{target}\" download>"),
    }
}
