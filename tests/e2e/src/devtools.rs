//! A connection to a Chromium of its own, through the
//! [DevTools protocol](https://chromedevtools.github.io/devtools-protocol/).

use std::{
    env, fs,
    io::{self, BufRead, BufReader},
    net::TcpStream,
    path::PathBuf,
    process::{self, Child, Command, Stdio},
    sync::atomic::{AtomicU32, Ordering},
    thread,
    time::Duration,
};

use serde_json::{Value, json};
use tungstenite::{Message, WebSocket};

/// Runs the browser headless, without background traffic, and without a sandbox (which doesn't work as root or in
/// containers).
const ARGS: [&str; 17] = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--hide-scrollbars",
    "--password-store=basic",
    "--use-mock-keychain",
    "--remote-debugging-port=0",
    // Tests act faster than people, also in tabs that the browser thinks are hidden.
    "--allow-pre-commit-input",
    "--disable-ipc-flooding-protection",
    "--disable-background-timer-throttling",
    "--disable-backgrounding-occluded-windows",
    // A new tab reuses the last one's process, so pages load faster.
    "--renderer-process-limit=1",
];
/// A test's page is gone before optimizing its code or collecting its garbage pays off. Only long searches use up this budget.
/// V8 ignores all flags after one that it doesn't know, so the most useful ones come first.
const SHORT_LIVED_PAGES: &str = "--js-flags=--wasm-tiering-budget=2000000000 --min-semi-space-size=32 \
                                 --single-threaded-gc --no-opt --no-maglev --no-wasm-inlining";

/// A running browser. It's closed when it's dropped.
pub struct Browser {
    process: Child,
    profile: PathBuf,
    socket: WebSocket<TcpStream>,
    last_id: u64,
    waits_for_frames: bool,
}

impl Browser {
    /// Starts the browser that `CHROME` names, with an empty profile.
    pub fn start() -> Self {
        static STARTED: AtomicU32 = AtomicU32::new(0);
        let name = format!("quorum-browser-{}-{}", process::id(), STARTED.fetch_add(1, Ordering::Relaxed));
        let profile = env::temp_dir().join(name);
        let program = env::var_os("CHROME").map_or_else(|| PathBuf::from("chromium"), PathBuf::from);
        let mut command = Command::new(&program);
        let waits_for_frames = env::var_os("QUORUM_SKIP_DRAWING").is_some();
        if waits_for_frames {
            // CSS transitions on the compositor's thread would wait for pixels.
            command.args(["--run-all-compositor-stages-before-draw", "--disable-threaded-animation"]);
            // One process saves the time for messages between several.
            command.arg("--single-process");
            command.arg(SHORT_LIVED_PAGES);
        }
        command.args(ARGS).arg(format!("--user-data-dir={}", profile.display())).arg("about:blank");
        let started = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn();
        let mut process = started.unwrap_or_else(|why| panic!("can't start {}: {why}", program.display()));
        let url = address(&mut process).unwrap_or_else(|log| panic!("{} didn't start:\n{log}", program.display()));
        let socket = connect(&url).unwrap_or_else(|why| panic!("can't connect to {url}: {why}"));
        Self { process, profile, socket, last_id: 0, waits_for_frames }
    }

    /// Whether the browser leaves it to us to start frames, because `QUORUM_SKIP_DRAWING` is set. We then start fewer of
    /// them, and skip their pixels. Only Chromium's headless shell can do this, and not on macOS.
    pub fn waits_for_frames(&self) -> bool {
        self.waits_for_frames
    }

    /// The ID of the browser's main process.
    pub fn process(&self) -> u32 {
        self.process.id()
    }

    /// Sends a command to a tab's session or to the browser itself. Returns the ID that its answer will have.
    pub fn send(&mut self, session: Option<&str>, method: &str, params: Value) -> Result<u64, String> {
        self.last_id += 1;
        let mut command = json!({ "id": self.last_id, "method": method });
        command["params"] = params;
        if let Some(session) = session {
            command["sessionId"] = session.into();
        }
        self.socket.send(Message::text(command.to_string())).map_err(|why| why.to_string())?;
        Ok(self.last_id)
    }

    /// Returns the next answer or event, or `None` if there's none within `timeout`.
    pub fn receive(&mut self, timeout: Duration) -> Result<Option<Value>, String> {
        let timeout = timeout.max(Duration::from_millis(1));
        self.socket.get_ref().set_read_timeout(Some(timeout)).map_err(|why| why.to_string())?;
        match self.socket.read() {
            Ok(message) => serde_json::from_slice(&message.into_data()).map(Some).map_err(|why| why.to_string()),
            Err(tungstenite::Error::Io(why))
                if matches!(why.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::TimedOut) =>
            {
                Ok(None)
            }
            Err(why) => Err(why.to_string()),
        }
    }
}

/// Reads the address that the browser listens on from its output. If the browser exits first, returns that output.
fn address(process: &mut Child) -> Result<String, String> {
    let mut lines = BufReader::new(process.stderr.take().expect("it's piped")).lines().map_while(Result::ok);
    let mut log = String::new();
    while let Some(line) = lines.next() {
        if let Some(url) = line.strip_prefix("DevTools listening on ") {
            // The browser would block on a full pipe.
            thread::spawn(move || lines.count());
            return Ok(url.to_owned());
        }
        log += &format!("{line}\n");
    }
    Err(log)
}

fn connect(url: &str) -> Result<WebSocket<TcpStream>, Box<dyn std::error::Error>> {
    let stream = TcpStream::connect(url.split('/').nth(2).unwrap_or_default())?;
    stream.set_nodelay(true)?;
    Ok(tungstenite::client(url, stream)?.0)
}

impl Drop for Browser {
    fn drop(&mut self) {
        // Killing the browser could leave its other processes behind, so that's only for one that hangs.
        let _sent = self.send(None, "Browser.close", json!({}));
        for _ in 0..200 {
            if !matches!(self.process.try_wait(), Ok(None)) {
                break;
            }
            thread::sleep(Duration::from_millis(25));
        }
        let _killed = self.process.kill();
        let _waited = self.process.wait();
        let _removed = fs::remove_dir_all(&self.profile);
    }
}
