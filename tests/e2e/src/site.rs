//! Serves the built site under the subpath it was built for, with the failures that a test asks for.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread,
    time::Duration,
};

use quorum_http::{MISSING_PAGE, Response, Server};
use zlib_rs::{DeflateConfig, ReturnCode, compress_bound, compress_slice};

use crate::fixtures;

/// Tests change what the host answers, so the browser mustn't keep it.
const NO_STORE: (&str, &str) = ("Cache-Control", "no-store");

/// Serves a folder until it's dropped.
pub struct Site {
    host: Arc<Host>,
    address: String,
    _server: Server,
}

struct Host {
    folder: PathBuf,
    /// The subpath that the folder is served under, such as `/lab/`.
    base: String,
    state: Mutex<HostState>,
}

/// How the host fails to answer a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// It answers with this status, such as 503.
    Status(u16),
    /// The request fails without a status.
    Dropped,
    /// The download fails after half of the file.
    CutOff,
}

impl Failure {
    /// The server can't close a connection, so these answers break the protocol. A browser then closes it, and reports a
    /// network error.
    fn instead_of(self, file: &Response) -> Vec<u8> {
        let head = format!("HTTP/1.1 200 OK\r\nContent-Type: {}\r\nCache-Control: no-store\r\n", file.kind);
        match self {
            Self::Status(status) => Response { status, ..Response::missing(None) }.to_bytes(&[NO_STORE]),
            // WebKit accepts two lengths, so for it, this has to be a complete answer from a host that's out of order.
            Self::Dropped => "HTTP/1.1 503 Down\r\nContent-Length: 0\r\nContent-Length: 1\r\n\r\n!".into(),
            Self::CutOff => {
                let half = &file.content[..file.content.len().div_ceil(2)];
                let head = format!("{head}Transfer-Encoding: chunked\r\n\r\n{:x}\r\n", half.len());
                [head.as_bytes(), half, b"\r\nnot a length\r\n"].concat()
            }
        }
    }
}

/// The test's settings for the host, and the host's record of requests.
#[derive(Default)]
struct HostState {
    /// Paths with this suffix get a 404 on purpose.
    missing_suffix: Option<String>,
    /// Path suffixes, and the content to serve for them instead of a file.
    overrides: Vec<(String, Vec<u8>)>,
    /// Path suffixes, and how long their answers wait.
    delays: Vec<(String, Duration)>,
    /// How many delayed requests are waiting now.
    waiting: usize,
    /// The largest number that were waiting at once.
    most_waiting: usize,
    /// Path suffixes, each with a failure for one request.
    failures: Vec<(String, Failure)>,
    /// All requested paths, in order.
    requested: Vec<String>,
    /// Requested paths that don't exist.
    missing: Vec<String>,
    /// Whether every request fails without a status.
    down: bool,
    /// The files of a newer release, by their paths in the site.
    published: BTreeMap<String, Vec<u8>>,
    /// Whether the programs have moved to another folder, as in a new version.
    updated: bool,
}

/// The built site's folder and subpath, which `cargo xtask test` sets. Panics with instructions if there is no site.
fn folder() -> (PathBuf, String) {
    let advice = "build the site with `cargo xtask build --quick --public-url /lab/ --dist target/site` and name its folder in \
                  QUORUM_SITE; `cargo xtask test` does both";
    let folder = std::env::var_os("QUORUM_SITE").map(PathBuf::from);
    let folder = folder.unwrap_or_else(|| panic!("QUORUM_SITE is not set: {advice}"));
    assert!(folder.join("index.html").is_file(), "there is no index.html in {}: {advice}", folder.display());
    (folder, std::env::var("QUORUM_PUBLIC_URL").unwrap_or_else(|_| "/lab/".to_owned()))
}

/// The subpath that the site is served under, such as `/lab/`.
pub fn site_path() -> String {
    folder().1
}

/// The folder that has this path of the site: the built site's, unless the path is in one of the tests' own lessons.
fn folder_with<'a>(site: &'a Path, path: &str) -> &'a Path {
    if fixtures::has(path) { Path::new(fixtures::FOLDER) } else { site }
}

/// Reads a file of the built site, or of one of the tests' own lessons. `path` is relative to the site's folder.
pub fn site_file(path: &str) -> String {
    let file = folder_with(&folder().0, path).join(path);
    fs::read_to_string(&file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

/// Whether the built site has this file. `path` is relative to the site's folder.
pub fn site_has(path: &str) -> bool {
    folder().0.join(path).is_file()
}

/// The size of what a host that compresses sends for a requested path, in bytes.
pub fn compressed_size(path: &str) -> u64 {
    static SIZES: Mutex<BTreeMap<String, u64>> = Mutex::new(BTreeMap::new());
    let (folder, base) = folder();
    let file = path.trim_start_matches(&base).to_owned() + if path.ends_with('/') { "index.html" } else { "" };
    *SIZES.lock().unwrap_or_else(PoisonError::into_inner).entry(file).or_insert_with_key(|file| {
        let content = fs::read(folder.join(file)).unwrap_or_else(|why| panic!("{file}: {why}"));
        if file.ends_with(".png") || file.ends_with(".wasmz") { content.len() as u64 } else { gzipped_size(&content) }
    })
}

fn gzipped_size(content: &[u8]) -> u64 {
    // Adding 16 to the window's 15 bits asks for gzip's header, which is 12 bytes longer than the bound assumes.
    let config = DeflateConfig { window_bits: 15 + 16, ..DeflateConfig::best_compression() };
    let mut buffer = vec![0; compress_bound(content.len()) + 12];
    let (compressed, code) = compress_slice(&mut buffer, content, config);
    assert_eq!(code, ReturnCode::Ok);
    compressed.len() as u64
}

/// Adds the files in and below a folder of the site. Only the names of programs matter.
fn read_folder(site: &Path, folder: &str, files: &mut BTreeMap<String, Vec<u8>>) {
    for entry in fs::read_dir(site.join(folder)).expect("the site can be read").flatten() {
        let path = format!("{folder}{}", entry.file_name().display());
        if entry.path().is_dir() {
            read_folder(site, &format!("{path}/"), files);
        } else if path.starts_with("app-") {
            files.insert(path, Vec::new());
        } else {
            files.insert(path, fs::read(entry.path()).expect("the site can be read"));
        }
    }
}

impl Site {
    /// Starts serving the built site on a free port.
    pub fn serve() -> Self {
        let (folder, base) = folder();
        let host = Arc::new(Host { folder, base, state: Mutex::default() });
        let answering = host.clone();
        let server = Server::start_raw(0, move |request| answering.answer(&request.path));
        let server = server.unwrap_or_else(|why| panic!("can't serve the site: {why}"));
        Self { address: format!("http://{}{}", server.address(), host.base), host, _server: server }
    }

    /// The start page's URL, with a trailing slash.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Returns 404 for paths with this suffix from now on. `None` restores the files.
    pub fn lose(&self, end: Option<&str>) {
        self.host.state().missing_suffix = end.map(str::to_owned);
    }

    /// Serves this text for paths with this suffix from now on, whether or not the file exists.
    pub fn give(&self, end: &str, text: &str) {
        self.host.state().overrides.push((end.to_owned(), text.as_bytes().to_vec()));
    }

    /// Puts one of the tests' own lessons at the end of a unit on the start page, from now on.
    pub fn list(&self, unit: &str, lesson: &str) {
        fixtures::listing(&self.host.folder, unit, lesson).iter().for_each(|(path, text)| self.give(path, text));
    }

    /// Undoes [`Site::give`].
    pub fn take_back(&self, end: &str) {
        self.host.state().overrides.retain(|(suffix, _)| suffix != end);
    }

    /// Delays the answers for paths with this suffix.
    pub fn delay(&self, end: &str, delay: Duration) {
        self.host.state().delays.push((end.to_owned(), delay));
    }

    /// The largest number of requests that [`Site::delay`] has held at once.
    pub fn most_delayed_at_once(&self) -> usize {
        self.host.state().most_waiting
    }

    /// Fails one request for a path with this suffix. Each call adds one.
    pub fn fail_once(&self, end: &str, failure: Failure) {
        self.host.state().failures.push((end.to_owned(), failure));
    }

    /// The suffixes from [`Site::fail_once`] that no request has matched yet.
    pub fn failures_left(&self) -> Vec<String> {
        self.host.state().failures.iter().map(|(end, _)| end.clone()).collect()
    }

    /// Turns the host off or on again.
    pub fn set_down(&self, down: bool) {
        self.host.state().down = down;
    }

    /// Serves a new release from now on, in which these files have changed.
    pub fn publish(&self, changes: &[(&str, &str)]) {
        let mut files = BTreeMap::new();
        read_folder(&self.host.folder, "", &mut files);
        files.extend(changes.iter().map(|(path, text)| ((*path).to_owned(), text.as_bytes().to_vec())));
        let stamped = quorum_offline::stamp(&files).expect("the site has a service worker");
        let changes = changes.iter().map(|(path, text)| ((*path).to_owned(), (*text).to_owned()));
        self.host.state().published = changes.chain(stamped).map(|(path, text)| (path, text.into_bytes())).collect();
    }

    /// Serves a new release with new programs from now on.
    pub fn update(&self) {
        self.publish(&[("lessons/index.json", &(site_file("lessons/index.json") + "\n"))]);
        self.host.state().updated = true;
    }

    /// All paths that were requested.
    pub fn requested(&self) -> Vec<String> {
        self.host.state().requested.clone()
    }

    /// Requested paths that don't exist, except for those passed to [`Site::lose`].
    pub fn missing(&self) -> Vec<String> {
        self.host.state().missing.clone()
    }
}

impl Host {
    /// Ignores poisoning: the state is still valid if a test panicked while it held the lock.
    fn state(&self) -> MutexGuard<'_, HostState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn answer(&self, path: &str) -> Vec<u8> {
        self.state().requested.push(path.to_owned());
        if self.state().down {
            return Failure::Dropped.instead_of(&Response::missing(None));
        }
        let delay = self.state().delays.iter().rfind(|(end, _)| path.ends_with(end.as_str())).map(|(_, delay)| *delay);
        if let Some(delay) = delay {
            self.hold(delay);
        }
        let updated = self.state().updated;
        let found = if updated { self.find_updated(path) } else { self.find(path) };
        let found =
            found.unwrap_or_else(|| Response::missing(fs::read(self.folder.join(MISSING_PAGE)).ok().as_deref()));
        let mut state = self.state();
        match state.failures.iter().position(|(end, _)| path.ends_with(end.as_str())) {
            Some(at) => state.failures.remove(at).1.instead_of(&found),
            None => found.to_bytes(&[NO_STORE]),
        }
    }

    fn hold(&self, delay: Duration) {
        let mut state = self.state();
        state.waiting += 1;
        state.most_waiting = state.most_waiting.max(state.waiting);
        drop(state);
        thread::sleep(delay);
        self.state().waiting -= 1;
    }

    /// Serves the same site with its program folder renamed.
    fn find_updated(&self, path: &str) -> Option<Response> {
        const NEW: &str = "app-00000";
        if path.contains("/app-") {
            return path.contains(NEW).then(|| self.find(&path.replace(NEW, "app-")))?;
        }
        let found = self.find(path)?;
        if !found.kind.starts_with("text/html") && !path.ends_with(quorum_offline::SERVICE_WORKER) {
            return Some(found);
        }
        let text = String::from_utf8_lossy(&found.content);
        // The policy has the hashes of the old scripts.
        let text = text.replace("Content-Security-Policy", "none");
        let text = text.replace("/app-", &format!("/{NEW}")).replace("\"app-", &format!("\"{NEW}"));
        Some(Response { content: text.into_bytes(), ..found })
    }

    fn find(&self, path: &str) -> Option<Response> {
        let is_missing = self.state().missing_suffix.as_ref().is_some_and(|end| path.ends_with(end));
        if is_missing {
            return None;
        }
        if let Some((_, text)) = self.state().overrides.iter().rfind(|(end, _)| path.ends_with(end.as_str())) {
            return Some(Response::file(Path::new(path), text.clone()));
        }
        let file = if path.ends_with('/') { format!("{path}index.html") } else { path.to_owned() };
        let found = file.strip_prefix(&self.base).and_then(|file| {
            let published = self.state().published.get(file).cloned();
            published
                .or_else(|| fixtures::page(&self.folder, file).map(String::into_bytes))
                .map(|content| Response::file(Path::new(file), content))
                .or_else(|| Response::file_in(folder_with(&self.folder, file), file))
        });
        if found.is_none() {
            self.state().missing.push(path.to_owned());
        }
        found
    }
}
