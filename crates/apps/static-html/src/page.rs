//! The parts that all pages have.

use std::collections::BTreeMap;

use maud::{Html, html};
use serde::Serialize;

#[derive(Default, Serialize)]
pub struct Page {
    /// The address below the site's root: `glossary/`.
    pub path: String,
    /// HTML for the title and the description.
    pub head: String,
    pub body: String,
    /// The ID of its lesson.
    pub lesson: Option<String>,
    /// Its lesson's `lesson.json` without the solutions, for class builds.
    pub student_copy: Option<String>,
    /// The same for its earlier editions, and its texts that have comments, by their paths.
    pub student_files: BTreeMap<String, String>,
    /// Whether it's only text, so that no live page takes over.
    pub is_plain: bool,
    /// Its game's compiled files in Base64, by their paths.
    pub compiled: BTreeMap<String, String>,
    /// The same without the solutions.
    pub student_compiled: BTreeMap<String, String>,
    /// The small program that has this page: `play` or `guided`.
    pub program: &'static str,
    /// The family whose engine the live page will need.
    pub engine: Option<&'static str>,
    /// The files that the live page will need.
    pub files: Vec<String>,
    /// Other files that the build has to write for it, by path.
    pub generated: BTreeMap<String, String>,
}

pub fn head(title: &str, description: &str) -> String {
    let head = html! {
        title { (t!("tab-title", title = title)) }
        meta name="description" content=(description);
        meta property="og:title" content=(title);
        meta property="og:description" content=(description);
        meta property="og:site_name" content=(t!("brand"));
        meta name="twitter:card" content="summary_large_image";
    };
    head.into()
}

/// The bar at the top. `root` leads to the start page, and `crumb` is the page's name with a detail.
pub fn header(root: &str, crumb: Option<(&str, &str)>) -> Html {
    header_with(root, crumb, &html! {})
}

/// The same with the page's own links.
pub fn header_with(root: &str, crumb: Option<(&str, &str)>, links: &Html) -> Html {
    html! {
        header.top {
            a.brand href=(root) {
                span.narrow-only.back { (icon("chevron-left")) span.sr { (t!("back-home")) } }
                svg.logo viewBox="0 0 22 22" aria-hidden="true" { use href="#logo" {} }
                span.name { (t!("brand")) }
            }
            @if let Some((name, detail)) = crumb {
                div.crumbs { span.sep.wide-only aria-hidden="true" { "/" } b { (name) } small { (detail) } }
            }
            span.push {}
            (links)
            (search_field())
        }
    }
}

/// The site search's input.
pub fn search_field() -> Html {
    html! {
        label.site-search {
            (icon("search"))
            input type="search" data-site-search="" placeholder=(t!("site-search")) aria-label=(t!("site-search"))
                data-failed=(t!("broken-network"));
        }
    }
}

pub fn icon(name: &str) -> Html {
    html! { svg.i viewBox="0 0 16 16" aria-hidden="true" { use href={ "#i-" (name) } {} } }
}
