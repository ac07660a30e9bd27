//! The one list of the site's files. `cargo xtask build`, `cargo xtask serve` and `trunk serve` all publish it.

use super::class::{self, Solutions};
use super::comments::without_comments;
use super::files::{Files, read_text};
use super::html::{Contents, Template};
use super::programs::Binary;
use super::sources::add_sources;
use anyhow::{Context, Result};
use std::path::Path;

/// The files and folders in the site's root, which keep their names.
const IN_ROOT: [&str; 6] =
    ["lessons", "www/locales", "www/icon.svg", "www/built/icon.png", "www/built/manifest.json", "www/built/previews"];
/// The scripts, styles and fonts in the folder of programs. Those in [`FLAT_FOLDERS`] are there too.
const WITH_PROGRAMS: [&str; 18] = [
    "www/built/offline.js",
    "www/playground/playground.js",
    "www/playground/playground-owners.js",
    "www/styles/play.css",
    "www/styles/lanes.css",
    "www/styles/by-hand.css",
    "www/styles/details.css",
    "www/styles/diagram.css",
    "www/styles/drawer.css",
    "www/styles/editor.css",
    "www/styles/pictures.css",
    "www/styles/protocol-card.css",
    "www/styles/revision.css",
    "www/styles/ring.css",
    "www/styles/sandbox.css",
    "www/styles/timed.css",
    "www/styles/tools.css",
    "www/fonts",
];
/// Folders whose scripts and styles are in the folder of programs. Their subfolders only build libraries.
const FLAT_FOLDERS: [&str; 3] = ["www/share", "www/search", "www/workshop"];
/// The folder of programs on a development server.
pub const DEVELOPMENT_PROGRAMS: &str = "app-dev/";

/// Who the site is for.
#[derive(Clone, Copy)]
pub enum Audience<'a> {
    /// Its programs are in a folder that's named after their content, and it works offline.
    Visitors,
    /// It has no service worker, which would hide changes. Each page gets this HTML, which reloads it after one.
    Developer { reload: &'a str },
}

/// What a site is made of.
pub struct Site<'a> {
    pub root: &'a Path,
    pub contents: &'a Contents,
    /// The programs to include, and their folder.
    pub programs: &'a [Binary],
    pub compiled: &'a Path,
    /// It ends with a slash.
    pub public_url: &'a str,
    pub solutions: Solutions,
    pub audience: Audience<'a>,
}

impl Site<'_> {
    pub fn files(&self) -> Result<Files> {
        let (mut site, mut code) = (self.root_files()?, self.code()?);
        let folder = match self.audience {
            // A page and its workers have to be the same version. With the hash in the name, they can also be cached forever.
            Audience::Visitors => format!("app-{}/", code.hash()),
            Audience::Developer { .. } => {
                code.add("offline.js", "");
                DEVELOPMENT_PROGRAMS.to_owned()
            }
        };
        site.0.extend(code.0.into_iter().map(|(path, content)| (format!("{folder}{path}"), content)));
        self.add_pages(&mut site, &folder)?;
        match self.audience {
            Audience::Visitors => {
                site.add(quorum_offline::SERVICE_WORKER, self.worker_script("www/built/service-worker.js")?);
                let stamped =
                    quorum_offline::stamp(&site.0).context("the service worker has no line for its settings")?;
                stamped.into_iter().for_each(|(path, content)| site.add(path, content));
            }
            // The page prefers this to its built-in text, so an edit needs no compiler.
            Audience::Developer { .. } => site.add("locales/en.ftl", quorum_families::english(self.root)?),
        }
        Ok(site)
    }

    fn root_files(&self) -> Result<Files> {
        let mut site = Files::default();
        IN_ROOT.iter().try_for_each(|file| site.copy(&self.root.join(file)))?;
        site.complete_translations(self.root)?;
        class::remove_solutions(&mut site, &self.contents.pages, self.solutions);
        for (path, content) in self.contents.pages.iter().filter_map(|page| page["generated"].as_object()).flatten() {
            site.add(path, content.as_str().unwrap_or_default());
        }
        if matches!(self.audience, Audience::Visitors) {
            class::add_compiled_games(&mut site, &self.contents.pages, self.solutions)?;
        }
        // The chapters' pages replace their sources, which every offline copy would otherwise store.
        site.0.retain(|path, _| !path.starts_with("lessons/chapters/"));
        Ok(site)
    }

    /// The files in the folder of programs.
    fn code(&self) -> Result<Files> {
        let mut code = Files::default();
        WITH_PROGRAMS.iter().try_for_each(|file| code.copy(&self.root.join(file)))?;
        code.add("engine.js", self.worker_script("www/engine.js")?);
        for program in self.programs {
            program.files().into_iter().try_for_each(|file| code.copy(&self.compiled.join(file)))?;
        }
        code.copy(&self.compiled.join("snippets"))?;
        for (_, content) in code.0.iter_mut().filter(|(path, _)| path.ends_with(".js") || path.ends_with(".css")) {
            *content = without_comments(str::from_utf8(content)?).into();
        }
        // These keep their comments, which include the libraries' licenses.
        for folder in FLAT_FOLDERS {
            for entry in std::fs::read_dir(self.root.join(folder))? {
                let file = entry?.path();
                if file.extension().is_some_and(|end| end == "js" || end == "css") {
                    code.copy(&file)?;
                }
            }
        }
        add_sources(&mut code, self.root)?;
        // A change to what the pages contain is a new version too.
        let mut inlined = Files::default();
        inlined.copy(&self.root.join("www/styles"))?;
        for file in ["index.html", "import.js", "built/start.js", "built/first-screen.js", "built/guide.js"] {
            inlined.add(file, read_text(&self.root.join("www").join(file))?);
        }
        code.add("pages.hash", inlined.hash());
        Ok(code)
    }

    /// A worker's start script, with the code that repeats failed downloads.
    fn worker_script(&self, file: &str) -> Result<String> {
        Ok(read_text(&self.root.join("www/retry.js"))? + &read_text(&self.root.join(file))?)
    }

    fn add_pages(&self, site: &mut Files, programs: &str) -> Result<()> {
        let head = match self.audience {
            Audience::Visitors => String::new(),
            Audience::Developer { reload } => format!("<script>{}</script>{reload}", include_str!("development.js")),
        };
        let (www, languages) = (&self.root.join("www"), &site.translations());
        let Self { public_url, compiled, contents, solutions, .. } = *self;
        let speeds_up_first_visits = matches!(self.audience, Audience::Visitors);
        site.0.extend(
            Template { public_url, programs, languages, compiled, www, head: &head, speeds_up_first_visits, solutions }
                .fill_all(contents)?
                .0,
        );
        Ok(())
    }
}
