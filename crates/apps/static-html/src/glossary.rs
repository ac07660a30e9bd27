//! The glossary's page.

use maud::{Html, html};
use quorum_lesson::Term;

use crate::{
    course::{Course, GLOSSARY},
    page::{Page, head, header},
};

pub fn page(course: &Course) -> Page {
    let mut terms: Vec<&Term> = course.glossary.terms.iter().collect();
    terms.sort_by_key(|term| term.term.to_lowercase());
    let (title, about, search) = (t!("glossary"), t!("glossary-about"), t!("glossary-search"));
    let body = html! {
        div.landing {
            (header("../", Some((&title, ""))))
            main.glossary {
                h1 { (title) }
                p.sub { (about) }
                input type="search" disabled aria-label=(search) placeholder=(search);
                p.count { (t!("glossary-count", n = terms.len())) }
                dl { @for term in terms { (entry(course, term)) } }
            }
        }
    };
    let files = [vec![GLOSSARY.to_owned()], course.files()].concat();
    Page {
        path: "glossary/".to_owned(),
        head: head(&title, &about),
        body: body.into(),
        files,
        program: "play",
        ..Page::default()
    }
}

fn entry(course: &Course, term: &Term) -> Html {
    html! {
        div id=(term.id) {
            dt { (term.term) }
            dd { (term.definition) }
            @if !term.lessons.is_empty() {
                dd.more {
                    span { (t!("glossary-lessons")) }
                    div { @for text in course.find(&term.lessons) { a href={ "../" (text.path()) } { (text.prose.title) } } }
                }
            }
            @if let Some(source) = course.glossary.sources.get(&term.source) {
                dd.more {
                    span { (t!("glossary-source")) }
                    div { a href=(source.url) { (source.name) @if !term.place.is_empty() { ", " (term.place) } } }
                }
            }
        }
    }
}
