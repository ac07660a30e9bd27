//! Writes the site's HTML pages: `www/index.html`, filled with the text from `crates/apps/static-html`, and the chapters.

use super::files::{Files, read_text};
use super::{class::Solutions, comments::without_comments, programs::loader};
use crate::{csp, project::Project};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::{collections::BTreeMap, path::Path};

/// The places in `www/index.html` where a page's own head and text go.
const TITLE: &str = "<title>Quorum Lab</title>";
const APP: &str = "<div id=\"app\">";
/// The place in a chapter or a first screen where the folder of programs goes.
const PROGRAMS: &str = "app-PROGRAMS/";

/// Asks for the font before the first screen is laid out. Its text moves if the font comes after the first paint.
const LOAD_FONT: &str = "<script>document.fonts.load(\"1em Figtree\").catch(() => {});</script>";

/// What `crates/apps/static-html` makes from the lessons.
pub struct Contents {
    /// The text of each page: first the start page, then the lessons in their order.
    pub pages: Vec<Value>,
    /// Each chapter's whole document, by its address.
    chapters: BTreeMap<String, String>,
}

impl Contents {
    /// Only the start page, without any text. It can show every lesson, and needs no `quorum-static-html`.
    pub fn plain() -> Self {
        let start_page = json!({ "path": "", "head": TITLE, "files": [] });
        Self { pages: vec![start_page], chapters: BTreeMap::new() }
    }

    /// Builds `quorum-static-html` while `compile` runs, and then reads the files.
    pub fn read_during<T>(project: &Project, compile: impl FnOnce() -> Result<T>) -> Result<(T, Self)> {
        std::thread::scope(|scope| {
            let pages = scope.spawn(|| project.build_pages());
            let compiled = compile()?;
            pages.join().expect("it only runs a program")?;
            Ok((compiled, Self::read(project)?))
        })
    }

    /// Reads the files as they are now. The program has to be [built](Project::build_pages).
    pub fn read(project: &Project) -> Result<Self> {
        let run = |arguments: &[&str]| {
            let output = project.helper("quorum-static-html").args(arguments).env("RUST_BACKTRACE", "0").output()?;
            let why = String::from_utf8_lossy(&output.stderr);
            ensure!(output.status.success(), "{}", why.trim().trim_start_matches("Error: "));
            Ok(output.stdout)
        };
        std::thread::scope(|scope| {
            let chapters = scope.spawn(|| run(&["chapters"]));
            let pages = serde_json::from_slice(&run(&[])?)?;
            Ok(Self { pages, chapters: serde_json::from_slice(&chapters.join().expect("it only runs a program")?)? })
        })
    }
}

/// What all pages have in common.
pub struct Template<'a> {
    pub public_url: &'a str,
    /// The site's folder for programs: `app-0123abcd/`.
    pub programs: &'a str,
    /// The codes of the languages other than English.
    pub languages: &'a [String],
    /// Where the compiled programs are on this machine.
    pub compiled: &'a Path,
    /// The folder `www`.
    pub www: &'a Path,
    /// More HTML for the end of each page's head.
    pub head: &'a str,
    /// Whether pages start with a small program, and games with their first screen. Both would hide a developer's edits.
    pub speeds_up_first_visits: bool,
    pub solutions: Solutions,
}

/// The path of a page's file in the site.
fn file(content: &Value) -> String {
    format!("{}index.html", content["path"].as_str().unwrap_or_default())
}

/// Replaces the content of the first element that has this name and no attributes.
fn change_first(page: &str, name: &str, change: impl FnOnce(&str) -> String) -> Result<String> {
    let (open, close) = (format!("<{name}>"), format!("</{name}>"));
    let (before, rest) = page.split_once(&open).with_context(|| format!("a page has no {open}"))?;
    let (content, after) = rest.split_once(&close).with_context(|| format!("a page has no {close}"))?;
    Ok([before, &open, &change(content), &close, after].concat())
}

impl Template<'_> {
    pub fn fill_all(&self, contents: &Contents) -> Result<Files> {
        let frame = self.with_retries(&self.frame()?)?;
        ensure!(frame.contains(TITLE) && frame.contains(APP), "www/index.html has to contain {TITLE} and {APP}");
        let mut files = Files::default();
        for content in &contents.pages {
            files.add(file(content), self.finish(&self.fill(&frame, content, &contents.pages)?)?);
        }
        for (path, chapter) in &contents.chapters {
            let chapter = self.with_retries(&chapter.replace(PROGRAMS, self.programs))?;
            files.add(format!("{path}index.html"), self.finish(&chapter)?);
        }
        files.add("404.html", csp::insert(&read_text(&self.www.join("built/404.html"))?)?);
        Ok(files)
    }

    /// A file in `www`, as a page contains it.
    fn code(&self, file: &str) -> Result<String> {
        Ok(without_comments(&read_text(&self.www.join(file))?))
    }

    /// `www/index.html` with its styles inside, so that a page's text needs no second request.
    fn frame(&self) -> Result<String> {
        let mut frame = String::new();
        for line in self.code("index.html")?.lines() {
            match line.strip_prefix("<link rel=\"stylesheet\" href=\"").and_then(|rest| rest.strip_suffix("\">")) {
                Some(file) => frame += &format!("<style>{}</style>", self.code(file)?),
                None => frame += line,
            }
            frame.push('\n');
        }
        // One style sheet needs only one hash in the policy.
        Ok(frame.replace("</style>\n<style>", ""))
    }

    /// Puts the code that repeats failed downloads in front of a page's first script.
    fn with_retries(&self, page: &str) -> Result<String> {
        let shared = self.code("retry.js")? + &self.code("import.js")?;
        change_first(page, "script", |own| shared + own)
    }

    /// Adds what the chapters have too: a line for the release, and the content security policy.
    fn finish(&self, page: &str) -> Result<String> {
        let end = format!("\n{}\n{}</head>", quorum_offline::release_line(""), self.head);
        // Browsers compute the policy's hashes with LF.
        let page = page.replace("\r\n", "\n");
        csp::insert(&page.replacen("</head>", &end, 1)).context("the page cannot get its content security policy")
    }

    fn fill(&self, frame: &str, content: &Value, all: &[Value]) -> Result<String> {
        let text = |key: &str| content[key].as_str().unwrap_or_default();
        let root = format!("./{}", "../".repeat(text("path").matches('/').count()));
        let is_plain = content["is_plain"] == true;
        let program = if self.speeds_up_first_visits { text("program") } else { "full" };
        let settings = json!({
            "root": root, "programs": self.programs, "pages": all.iter().map(|page| &page["path"]).collect::<Vec<_>>(),
            "path": content["path"], "lesson": content["lesson"], "engine": content["engine"], "files": content["files"],
            "languages": self.languages, "hasSummaries": all[0]["generated"].is_object(), "program": program,
        });
        let script = |file: &str| self.code(&format!("built/{file}"));
        let start = if is_plain { script("guide.js")? } else { script("first-screen.js")? + &script("start.js")? };
        let start = start.replace("PAGE", &settings.to_string());
        let load = if is_plain { String::new() } else { without_comments(&loader(self.compiled)) };
        let head = format!(
            "{}\n<meta property=\"og:image\" content=\"{}\">\n<link rel=\"manifest\" href=\"{root}manifest.json\">\n\
             <link rel=\"apple-touch-icon\" href=\"{root}icon.png\">\n{load}",
            text("head"),
            self.preview(text("lesson"), &root),
        );
        let body = if is_plain {
            format!("<div id=\"plain\">{}</div><script type=\"module\">{start}</script>{APP}", text("body"))
        } else {
            let screens = self.first_screens(text("lesson"));
            let font = if screens.is_empty() { "" } else { LOAD_FONT };
            format!("\n{screens}{font}\n<div id=\"static\"><script>{start}</script>{}</div>{APP}", text("body"))
        };
        let styles = if is_plain { self.code("styles/guide.css")? } else { String::new() };
        let frame = change_first(frame, "style", |shared| shared.to_owned() + &styles)?;
        let frame = frame.replacen("href=\"icon.svg\"", &format!("href=\"{root}icon.svg\""), 1);
        let frame = frame.replace("url(../fonts/", &format!("url({root}{}fonts/", self.programs));
        Ok(frame.replacen(APP, &body, 1).replacen(TITLE, &head, 1))
    }

    /// The line with a game's first screens, if it has some. They show the whole lesson, so a copy for students has none.
    fn first_screens(&self, lesson: &str) -> String {
        let file = self.www.join(format!("built/first-screens/{lesson}.html"));
        let screens = read_text(&file).ok().filter(|_| self.speeds_up_first_visits && self.solutions.has(lesson));
        screens.unwrap_or_default().trim_end().replace(PROGRAMS, self.programs)
    }

    /// The URL of the picture for link previews: the lesson's own, or else the start page's.
    fn preview(&self, lesson: &str, root: &str) -> String {
        let own = format!("previews/{lesson}.png");
        let site = if self.public_url.starts_with('.') { root } else { self.public_url };
        format!("{site}{}", if self.www.join("built").join(&own).is_file() { &own } else { "previews/home.png" })
    }
}
