//! Reads `www/index.html` and its `<link data-trunk …>` elements, which trunk reads too.

use anyhow::{Context, Result, bail};
use std::path::{Path, PathBuf};

/// The page and its parts, in the order of the file.
pub struct Page {
    /// The text between the parts. There's one more piece of text than there are parts.
    text: Vec<String>,
    /// The parts, each between two pieces of text.
    pub parts: Vec<Part>,
}

/// Something that belongs to the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// A file that the page links to, and the other attributes of its `<link>` element.
    Linked { file: PathBuf, rest: String },
    /// A script that's published next to the programs.
    File(PathBuf),
    /// A folder that's published under its own name.
    Folder(PathBuf),
    /// A program to compile.
    Binary(Binary),
}

impl Part {
    pub fn is_style(&self) -> bool {
        matches!(self, Part::Linked { file, .. } if file.extension().is_some_and(|end| end == "css"))
    }
}

/// A program that the browser runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Binary {
    /// The name of its binary and of its files.
    pub name: String,
    pub job: Job,
    /// The JavaScript module that shows the progress of the page's download.
    pub initializer: Option<PathBuf>,
}

/// What a program does. All but the page run in workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    Page,
    Engine,
    Search,
}

impl Binary {
    /// The engine for learners' code.
    pub fn node_engine() -> Self {
        Self::worker("engine-node".to_owned(), Job::Engine)
    }

    /// The programs of all families, starting with the first engine. They follow from the list of families, so
    /// `www/index.html` doesn't name them.
    fn of_families() -> impl Iterator<Item = Self> {
        let engines = quorum_families::ids().map(|id| Self::worker(format!("engine-{id}"), Job::Engine));
        let searches = quorum_families::ids().map(|id| Self::worker(format!("engine-search-{id}"), Job::Search));
        engines.chain([Self::node_engine(), Self::worker("engine-files".to_owned(), Job::Engine)]).chain(searches)
    }

    pub fn worker(name: String, job: Job) -> Self {
        Self { name, job, initializer: None }
    }

    pub fn is_page(&self) -> bool {
        self.job == Job::Page
    }

    /// The names of its script and of its WebAssembly.
    pub fn files(&self) -> [String; 2] {
        [format!("{}.js", self.name), format!("{}_bg.wasm", self.name)]
    }
}

impl Page {
    /// Reads the page of the project at `root`.
    pub fn read(root: &Path) -> Result<Page> {
        let file = root.join("www/index.html");
        let html = std::fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()))?;
        let mut page = Self::parse(&html, &root.join("www")).with_context(|| format!("{}", file.display()))?;
        page.parts.extend(Binary::of_families().map(Part::Binary));
        page.text.resize(page.parts.len() + 1, String::new());
        Ok(page)
    }

    /// Leaves out the only program that needs clang.
    pub fn remove_node_engine(&mut self) {
        self.parts.retain(|part| *part != Part::Binary(Binary::node_engine()));
    }

    fn parse(html: &str, folder: &Path) -> Result<Page> {
        const START: &str = "<link data-trunk ";
        let (mut text, mut parts) = (Vec::new(), Vec::new());
        let mut rest = html;
        while let Some((before, link)) = rest.split_once(START) {
            let (link, after) = link.split_once('>').context("a <link data-trunk …> doesn't end")?;
            text.push(before.to_owned());
            parts.push(part(link, folder).with_context(|| format!("{START}{link}>"))?);
            rest = after;
        }
        text.push(rest.to_owned());
        Ok(Page { text, parts })
    }

    /// Returns the page's HTML. `write` returns the HTML for each part.
    pub fn html(&self, mut write: impl FnMut(&Part) -> Result<String>) -> Result<String> {
        let mut html = self.text[0].clone();
        for (part, text) in self.parts.iter().zip(&self.text[1..]) {
            html += &write(part)?;
            html += text;
        }
        Ok(html)
    }

    /// The programs, the page's own first.
    pub fn programs(&self) -> Vec<&Binary> {
        let programs = self.parts.iter().filter_map(|part| match part {
            Part::Binary(program) => Some(program),
            _ => None,
        });
        let mut programs: Vec<_> = programs.collect();
        programs.sort_by_key(|program| !program.is_page());
        programs
    }
}

fn part(link: &str, folder: &Path) -> Result<Part> {
    let value = |name: &str| {
        let (_, after) = link.split_once(&format!("{name}=\""))?;
        Some(after.split_once('"')?.0.to_owned())
    };
    let href = value("href").context("it has no href")?;
    let file = folder.join(&href);
    Ok(match value("rel").as_deref() {
        Some("css") => Part::Linked { file, rest: "rel=\"stylesheet\"".to_owned() },
        Some("icon") => Part::Linked { file, rest: link.replace(&format!("href=\"{href}\""), "").trim().to_owned() },
        Some("copy-file") => Part::File(file),
        Some("copy-dir") => Part::Folder(file),
        Some("rust") => Part::Binary(Binary {
            name: value("data-bin").context("it has no data-bin")?,
            job: Job::Page,
            initializer: value("data-initializer").map(|module| folder.join(module)),
        }),
        other => bail!("rel={other:?} is unknown: use css, icon, copy-file, copy-dir or rust"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Project;

    #[test]
    fn parts_are_found_and_written_in_their_places() {
        let html = "<head>\n<link data-trunk rel=\"css\" href=\"styles/a.css\">\n<link data-trunk rel=\"rust\" \
                    href=\"../crates/apps/web/Cargo.toml\" data-bin=\"web\" data-type=\"main\" data-initializer=\"boot.js\">\n</head>";
        let page = Page::parse(html, Path::new("www")).expect("the page is valid");
        assert_eq!(page.parts.len(), 2);
        assert!(page.programs()[0].is_page());
        let written = page.html(|part| Ok(if matches!(part, Part::Binary(_)) { "P" } else { "S" }.to_owned()));
        assert_eq!(written.expect("nothing fails"), "<head>\nS\nP\n</head>");
        assert!(Page::parse("<link data-trunk rel=\"sass\" href=\"a\">", Path::new("www")).is_err());
    }

    #[test]
    fn the_pages_parts_exist() {
        let root = Project::read().expect("the workspace can be read").root;
        let page = Page::read(&root).expect("the page is valid");
        for part in &page.parts {
            let (Part::Linked { file, .. } | Part::File(file) | Part::Folder(file)) = part else { continue };
            assert!(file.exists(), "{} doesn't exist", file.display());
        }
        assert_eq!(page.programs().iter().filter(|program| program.is_page()).count(), 1);
    }
}
