//! Each chapter, their index, and all of them on one page. These pages are whole documents with styles of their own, so
//! they're small.

mod article;
mod blocks;
mod figure;
mod pseudocode;
mod sheet;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use anyhow::{Context, Result};
use maud::{DOCTYPE, Html, html};
use quorum_text::{Catalog, Direction, ENGLISH, set_language};

use crate::{
    course::{Course, read},
    page::{head, search_field},
};
use article::{Chapter, is_background};

/// The code and the name of each language.
const LANGUAGES: [(&str, &str); 2] = [(ENGLISH, "English"), ("zh", "中文")];
/// The page with all chapters. The search reads it too.
const ALL: &str = "all/";

/// The address of a language's index.
fn folder(language: &str) -> String {
    if language == ENGLISH { "chapters/".to_owned() } else { format!("chapters-{language}/") }
}

/// Each page by its address.
pub fn pages(course: &Course) -> Result<BTreeMap<String, String>> {
    // They come in the order in which the course reaches them.
    let mut protocols = quorum_protocol_list::IDS.to_vec();
    let teaches = |id: &str| course.lessons.iter().position(|text| text.lesson.scenario.protocol == id);
    protocols.sort_by_key(|id| teaches(id).unwrap_or(usize::MAX));

    let mut pages = Vec::new();
    for (language, _) in LANGUAGES {
        let source = quorum_families::catalog(Path::new("."), language).ok();
        set_language(source.map(|source| Catalog::read(language, Direction::Ltr, &[&source]).0));
        let chapter = |id: &str| Chapter::read(id, language).with_context(|| format!("lessons/chapters/{id}"));
        let mut chapters = protocols.iter().copied().map(chapter).collect::<Result<Vec<_>>>()?;
        // A background chapter comes just before the first chapter that it links to.
        for id in background()? {
            let added = chapter(&id)?;
            let place = added.links().find_map(|link| chapters.iter().position(|other| other.id == link));
            chapters.insert(place.unwrap_or(chapters.len()), added);
        }
        for chapter in &chapters {
            let main = chapter.article(course, "")?;
            pages.push(page(language, &format!("{}/", chapter.id), (&chapter.title, &chapter.summary), &main)?);
            if let Some(code) = chapter.code()? {
                let words = (&*t!("chapters-code", title = chapter.title.as_str()), &*t!("chapters-code-about"));
                pages.push(page(language, &chapter.code_folder(), words, &code)?);
            }
        }
        let words = (&*t!("chapters"), &*t!("chapters-about"));
        let all = html! { @for chapter in &chapters { (chapter.article(course, &format!("{}-", chapter.id))?) } };
        pages.extend([page(language, "", words, &index(&chapters))?, page(language, ALL, words, &all)?]);
    }
    set_language(None);
    Ok(pages.into_iter().collect())
}

/// The folders of the background chapters.
fn background() -> Result<BTreeSet<String>> {
    let mut ids = BTreeSet::new();
    for entry in fs::read_dir("lessons/chapters").context("lessons/chapters")? {
        let entry = entry?;
        let id = entry.file_name().to_string_lossy().into_owned();
        if is_background(&id) && entry.path().is_dir() {
            ids.insert(id);
        }
    }
    Ok(ids)
}

fn index(chapters: &[Chapter]) -> Html {
    html! {
        h1 { (t!("chapters")) }
        p.lede { (t!("chapters-about")) " " a href=(ALL) { (t!("chapters-all")) } }
        ul.index {
            @for chapter in chapters { li { a href={ (chapter.id) "/" } { (chapter.title) } p { (chapter.summary) } } }
        }
    }
}

/// The address and the whole document of a page at `path` below the language's folder.
fn page(language: &str, path: &str, (title, summary): (&str, &str), main: &Html) -> Result<(String, String)> {
    let root = "../".repeat(1 + path.matches('/').count());
    let body = html! {
        header {
            a.brand href=(root) { svg viewBox="0 0 22 22" aria-hidden="true" { use href="#logo" {} } (t!("brand")) }
            a href={ (root) (folder(language)) } { (t!("chapters")) }
            span.push {}
            (search_field())
            @for (code, name) in LANGUAGES.iter().filter(|(code, _)| *code != language) {
                a.language href={ (root) (folder(code)) (path) } lang=(code) hreflang=(code) { (name) }
            }
        }
        main { (main) }
    };
    let styles = read("www/styles/tokens.css")? + &read("www/chapters/chapters.css")?;
    // The build fills in the folder of programs.
    let programs = format!("{root}app-PROGRAMS/");
    let styles = styles.replace("url(../fonts/", &format!("url({programs}fonts/"));
    let document = html! {
        (DOCTYPE)
        html lang=(language) data-programs=(programs) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                (Html::from_already_escaped(head(title, summary)))
                link rel="icon" href={ (root) "icon.svg" } type="image/svg+xml";
                style { (Html::from_already_escaped(styles.replace("\r\n", "\n"))) }
                script { (Html::from_already_escaped(read("www/chapters/chapters.js")?.replace("\r\n", "\n"))) }
            }
            body { svg.sprite aria-hidden="true" { defs { (Html::from_already_escaped(icons(&body.clone().into_string())?)) } } (body) }
        }
    };
    Ok((folder(language) + path, document.into()))
}

/// The icons from `www/index.html` that a page uses. Each is on one line.
fn icons(body: &str) -> Result<String> {
    // The page with all chapters is long, so it's only searched once.
    let used: BTreeSet<&str> = body.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    let is_used = |line: &&str| {
        let id = line.strip_prefix("<g id=\"").and_then(|rest| rest.split('"').next());
        id.is_some_and(|id| used.contains(id))
    };
    Ok(read("www/index.html")?.lines().filter(is_used).collect())
}
