//! A local static file server that serves the built site under the subpath it was built for.

use std::{
    fs,
    io::{self, BufRead, BufReader, Write},
    net::{SocketAddr, TcpListener, TcpStream},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    thread,
    time::Duration,
};

/// Serves a folder until it's dropped, with one thread per connection. Browsers open several
/// connections at once and read them in any order, so one connection must not block another.
pub struct Site {
    host: Arc<Host>,
    listens_at: SocketAddr,
    address: String,
}

struct Host {
    folder: PathBuf,
    /// The subpath that the folder is served under, such as `/lab/`.
    base: String,
    state: Mutex<HostState>,
}

/// The test's settings for the host, and the host's record of missing files.
#[derive(Default)]
struct HostState {
    /// Paths with this suffix get a 404 on purpose.
    missing_suffix: Option<String>,
    /// Path suffixes, and the content to serve for them instead of a file.
    overrides: Vec<(String, Vec<u8>)>,
    /// Path suffixes, and how long their answers wait.
    delays: Vec<(String, Duration)>,
    /// Requested paths that don't exist.
    missing: Vec<String>,
    /// Whether connections are closed without an answer.
    down: bool,
    /// Whether the programs have moved to another folder, as in a new version.
    updated: bool,
    /// Whether the host should stop.
    closing: bool,
}

/// The built site's folder and subpath, which `cargo xtask test` sets. Panics with instructions if there is no site.
fn folder() -> (PathBuf, String) {
    let advice = "build the site with `cargo xtask build --public-url /lab/ --dist target/site` and name its folder in \
                  QUORUM_SITE; `cargo xtask test` does both";
    let folder = std::env::var_os("QUORUM_SITE").map(PathBuf::from);
    let folder = folder.unwrap_or_else(|| panic!("QUORUM_SITE is not set: {advice}"));
    assert!(folder.join("index.html").is_file(), "there is no index.html in {}: {advice}", folder.display());
    (folder, std::env::var("QUORUM_PUBLIC_URL").unwrap_or_else(|_| "/lab/".to_owned()))
}

impl Site {
    /// Starts serving the built site on a free port.
    pub fn serve() -> Self {
        let (folder, base) = folder();
        let listening = TcpListener::bind("127.0.0.1:0").and_then(|listener| Ok((listener.local_addr()?, listener)));
        let (listens_at, listener) = listening.unwrap_or_else(|why| panic!("cannot serve the site: {why}"));
        let address = format!("http://{listens_at}{base}");
        let host = Arc::new(Host { folder, base, state: Mutex::default() });
        {
            let host = host.clone();
            thread::spawn(move || {
                for stream in listener.incoming().map_while(Result::ok) {
                    if host.state().closing {
                        break;
                    }
                    let host = host.clone();
                    // Ignore errors: the browser can disconnect before it gets the response.
                    thread::spawn(move || host.serve(&stream).is_ok());
                }
            });
        }
        Self { host, listens_at, address }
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

    /// Undoes [`Site::give`].
    pub fn take_back(&self, end: &str) {
        self.host.state().overrides.retain(|(suffix, _)| suffix != end);
    }

    pub fn delay(&self, end: &str, delay: Duration) {
        self.host.state().delays.push((end.to_owned(), delay));
    }

    pub fn set_down(&self, down: bool) {
        self.host.state().down = down;
    }

    pub fn update(&self) {
        self.host.state().updated = true;
    }

    /// Reads a file. `path` is relative to the site's folder.
    pub fn file(&self, path: &str) -> String {
        let file = self.host.folder.join(path);
        fs::read_to_string(&file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
    }

    /// Requested paths that don't exist, except for those passed to [`Site::lose`].
    pub fn missing(&self) -> Vec<String> {
        self.host.state().missing.clone()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        self.host.state().closing = true;
        // Connect once more, so that the listener wakes up and sees the flag.
        let _closed = TcpStream::connect(self.listens_at);
    }
}

impl Host {
    /// Ignores poisoning: the state is still valid if a test panicked while it held the lock.
    fn state(&self) -> MutexGuard<'_, HostState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Answers the requests on one connection, until the browser closes it or the host goes down.
    fn serve(&self, stream: &TcpStream) -> io::Result<()> {
        stream.set_nodelay(true)?;
        let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
        // `GET /lab/index.html HTTP/1.1`, then headers up to an empty line.
        while let Some(request) = lines.next() {
            lines.find(String::is_empty);
            if self.state().down || self.state().closing {
                break;
            }
            let path = request.split(' ').nth(1).unwrap_or_default();
            self.answer(path.split('?').next().unwrap_or_default(), stream)?;
        }
        Ok(())
    }

    fn answer(&self, path: &str, mut stream: &TcpStream) -> io::Result<()> {
        let delay = self.state().delays.iter().rfind(|(end, _)| path.ends_with(end.as_str())).map(|(_, delay)| *delay);
        thread::sleep(delay.unwrap_or_default());
        let updated = self.state().updated;
        let found = if updated { self.find_updated(path) } else { self.find(path) };
        let (status, kind, content) = match found {
            Some((kind, content)) => ("200 OK", kind, content),
            None => ("404 Not Found", "text/plain", b"There is no such file.".to_vec()),
        };
        let length = content.len();
        // Tests change what the host answers, so the browser mustn't keep it.
        let head = format!(
            "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\nCache-Control: no-store\r\n\r\n"
        );
        stream.write_all(&[head.as_bytes(), &content].concat())
    }

    /// Serves the same site with its program folder renamed.
    fn find_updated(&self, path: &str) -> Option<(&'static str, Vec<u8>)> {
        const NEW: &str = "app-00000";
        if path.contains("/app-") {
            return path.contains(NEW).then(|| self.find(&path.replace(NEW, "app-")))?;
        }
        let (kind, content) = self.find(path)?;
        let Ok(text) = str::from_utf8(&content) else { return Some((kind, content)) };
        // The policy has the hashes of the old scripts.
        let text = text.replace("Content-Security-Policy", "none");
        Some((kind, text.replace("/app-", &format!("/{NEW}")).replace("\"app-", &format!("\"{NEW}")).into_bytes()))
    }

    fn find(&self, path: &str) -> Option<(&'static str, Vec<u8>)> {
        let is_missing = self.state().missing_suffix.as_ref().is_some_and(|end| path.ends_with(end));
        if is_missing {
            return None;
        }
        if let Some((_, text)) = self.state().overrides.iter().rfind(|(end, _)| path.ends_with(end.as_str())) {
            return Some((kind(Path::new(path)), text.clone()));
        }
        let file = path.strip_prefix(&self.base).filter(|file| !file.contains(".."));
        let file = file.map(|file| self.folder.join(file));
        let file = file.map(|file| if file.is_dir() { file.join("index.html") } else { file });
        let found = file.and_then(|file| Some((kind(&file), fs::read(file).ok()?)));
        if found.is_none() {
            self.state().missing.push(path.to_owned());
        }
        found
    }
}

fn kind(file: &Path) -> &'static str {
    match file.extension().and_then(|end| end.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("md") => "text/markdown; charset=utf-8",
        _ => "application/octet-stream",
    }
}
