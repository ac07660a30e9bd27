//! The guide for instructors, from the project's own Markdown files.

use anyhow::Result;
use maud::{PreEscaped, html};
use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::{
    course::read,
    page::{Page, head, header},
};

/// Each file in `lessons/`, with the address and the language of its page.
const FILES: [(&str, &str, &str); 3] =
    [("README.md", "guide/", "en"), ("README.zh.md", "guide-zh/", "zh"), ("reference.md", "reference/", "en")];

pub fn pages() -> Result<Vec<Page>> {
    let page = |&(file, path, language): &(&str, &str, &str)| {
        let markdown = read(&format!("lessons/{file}"))?;
        let title = markdown.lines().next().unwrap_or_default().trim_start_matches("# ");
        let body = html! {
            div.notice { (header("../", None)) main.guide.prose lang=(language) { (PreEscaped(to_html(&markdown))) } }
        };
        let head = head(title, &t!("instructors-about"));
        Ok(Page { path: path.to_owned(), head, body: body.into(), is_plain: true, ..Page::default() })
    };
    FILES.iter().map(page).collect()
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

/// The start tag of a link to a file in `lessons/`. Files without a page are downloaded.
fn local_link(file: &str) -> String {
    match FILES.iter().find(|(name, ..)| *name == file) {
        Some((_, path, _)) => format!("<a href=\"../{path}\">"),
        None => format!("<a href=\"../lessons/{file}\" download>"),
    }
}
