//! Answers the browser's requests with the site's files, which it keeps in memory.

use super::progress::Progress;
use crate::project::Project;
use crate::site::{self, Audience, Binary, Contents, DEVELOPMENT_PROGRAMS, Files, Site, Solutions};
use anyhow::Result;
use quorum_http::{MISSING_PAGE, Request, Response};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError, RwLock};
use std::time::SystemTime;

/// The path at which `reload.js` asks for progress.
const PROGRESS_PATH: &str = "/serve-progress";
/// The name under which requests wait for the pages with text.
pub const WRITER: &str = "quorum-static-html";

/// The site that's served, and the progress of its programs.
pub struct Host {
    pub project: Project,
    /// The page's own comes first.
    pub programs: Vec<Binary>,
    pub progress: Progress,
    is_page_compiled: AtomicBool,
    is_writer_compiled: AtomicBool,
    /// The text of the pages, from the last time that all lessons could be read.
    contents: Mutex<Contents>,
    /// All files except for the workers' programs. `None` until the first build is done.
    files: RwLock<Option<Files>>,
}

impl Host {
    pub fn new(project: Project, programs: Vec<Binary>) -> Self {
        Self {
            project,
            programs,
            progress: Progress::default(),
            is_page_compiled: AtomicBool::new(false),
            is_writer_compiled: AtomicBool::new(false),
            contents: Mutex::new(Contents::plain()),
            files: RwLock::default(),
        }
    }

    /// Publishes the page's new program. Returns whether there's a site to open.
    pub fn page_is_compiled(&self) -> bool {
        self.is_page_compiled.store(true, Ordering::SeqCst);
        self.refresh();
        self.files.read().unwrap_or_else(PoisonError::into_inner).is_some()
    }

    /// Adds the pages with text. Open pages don't reload, because somebody may be playing.
    pub fn writer_is_compiled(&self) {
        self.is_writer_compiled.store(true, Ordering::SeqCst);
        if let Err(why) = self.publish(None) {
            self.progress.fail(&why);
        }
    }

    /// Reads the site's files again, and reloads the open pages.
    pub fn refresh(&self) {
        // It also differs from the builds of an earlier server, whose pages can still be open.
        let build = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_nanos().to_string();
        if self.is_page_compiled.load(Ordering::SeqCst)
            && let Err(why) = self.publish(Some(build))
        {
            self.progress.fail(&why);
        }
    }

    fn publish(&self, new_build: Option<String>) -> Result<()> {
        // The lock also keeps two threads from publishing at once.
        let mut contents = self.contents.lock().unwrap_or_else(PoisonError::into_inner);
        // A broken lesson is published too, so that its own page can say what's wrong with it.
        let has_writer = self.is_writer_compiled.load(Ordering::SeqCst);
        let read = if has_writer { Contents::read(&self.project).map(|new| *contents = new) } else { Ok(()) };
        let build = new_build.unwrap_or_else(|| self.progress.build());
        let site = Site {
            root: &self.project.root,
            contents: &contents,
            programs: &self.programs[..1],
            compiled: &site::developed(&self.project),
            public_url: "./",
            solutions: Solutions::Included,
            audience: Audience::Developer { reload: &reload_html(&build) },
        };
        let files = site.files()?;
        *self.files.write().unwrap_or_else(PoisonError::into_inner) = Some(files);
        self.progress.reload(build);
        read
    }

    pub fn answer(&self, request: &Request) -> Response {
        if request.path == PROGRESS_PATH {
            return self.progress.answer(&request.query);
        }
        let path = request.path.trim_start_matches('/');
        let path = if path.is_empty() || path.ends_with('/') { format!("{path}index.html") } else { path.to_owned() };
        let later_page =
            || (path.ends_with("index.html") && self.progress.wait(WRITER)).then(|| self.other_file(&path))?;
        let missing = || Response::missing(self.other_file(MISSING_PAGE).as_ref().map(|page| &*page.content));
        self.worker_file(&path).or_else(|| self.other_file(&path)).or_else(later_page).unwrap_or_else(missing)
    }

    /// Waits until the file's program is built.
    fn worker_file(&self, path: &str) -> Option<Response> {
        let file = path.strip_prefix(DEVELOPMENT_PROGRAMS)?;
        let worker = self.programs[1..].iter().find(|program| program.files().iter().any(|own| own == file))?;
        self.progress.wait(&worker.name).then(|| Response::file_in(&site::developed(&self.project), file))?
    }

    fn other_file(&self, path: &str) -> Option<Response> {
        let content = match &*self.files.read().unwrap_or_else(PoisonError::into_inner) {
            Some(files) => files.0.get(path)?.clone(),
            None => path.ends_with("index.html").then(waiting_page)?.into_bytes(),
        };
        Some(Response::file(Path::new(path), content))
    }
}

fn reload_html(build: &str) -> String {
    format!(
        "<meta name=\"quorum-build\" content=\"{build}\"><script type=\"module\">{}</script>",
        include_str!("reload.js")
    )
}

/// Every page looks like this until the first build is done.
fn waiting_page() -> String {
    format!(
        "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"color-scheme\" content=\"light dark\">\
         <meta name=\"viewport\" content=\"width=device-width\"><title>Quorum Lab</title><link rel=\"icon\" href=\"data:,\">\
         {}<body id=\"waiting\">",
        reload_html("")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(host: &Host, path: &str) -> Option<String> {
        let response = host.answer(&Request { path: path.to_owned(), query: String::new() });
        (response.status == 200).then(|| String::from_utf8_lossy(&response.content).into_owned())
    }

    fn host() -> Host {
        Host::new(Project::read().expect("the workspace can be read"), ["page", "a"].map(Binary::engine).into())
    }

    #[test]
    fn every_page_answers_before_anything_is_built() {
        let host = host();
        for path in ["/", "/chapters/raft/", "/guide/index.html"] {
            assert!(get(&host, path).is_some_and(|page| page.contains("<body id=\"waiting\">")), "{path}");
        }
        assert_eq!(get(&host, "/lessons/index.json"), None);
    }

    #[test]
    fn only_the_sites_own_files_are_served() {
        let (host, mut files) = (host(), Files::default());
        files.add("lessons/a/en.md", "a");
        *host.files.write().expect("nothing has panicked") = Some(files);
        assert_eq!(get(&host, "/lessons/a/en.md").as_deref(), Some("a"));
        let manifest = format!("/{}", host.project.root.join("Cargo.toml").display());
        for path in
            ["/Cargo.toml", "/lessons/../Cargo.toml", "/app-dev/../../Cargo.toml", "/app-dev/engine-b.js", &manifest]
        {
            assert_eq!(get(&host, path), None, "{path}");
        }
    }
}
