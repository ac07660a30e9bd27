//! A minimal WebDriver client for Chromium (<https://www.w3.org/TR/webdriver2/>).

use std::{
    env,
    io::{BufRead, BufReader},
    path::PathBuf,
    process::{Child, ChildStdout, Command, Stdio},
    time::Duration,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::{Value, json};
use ureq::Agent;

use crate::Screen;

/// Runs the browser headless, without background traffic, and without a sandbox (which doesn't work as root or in
/// containers).
const ARGS: [&str; 10] = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--hide-scrollbars",
    // A new tab reuses the last one's process, so pages load a third faster.
    "--renderer-process-limit=1",
];
/// The timeout for one command. Waiting for a condition has its own, shorter timeout.
const COMMAND_SECONDS: u64 = 40;

/// A failed WebDriver command.
#[derive(Debug)]
pub struct DriverError {
    /// The error code, such as `stale element reference` or `javascript error`.
    pub code: String,
    /// The error message.
    pub message: String,
}

impl std::fmt::Display for DriverError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.code, self.message)
    }
}

/// A chromedriver process and its browser session.
pub struct Driver {
    process: Child,
    /// Stays open, because chromedriver can't write to a closed pipe.
    _output: BufReader<ChildStdout>,
    agent: Agent,
    session: String,
}

impl Driver {
    /// Starts chromedriver on a free port, and a browser.
    pub fn start() -> Self {
        let (process, output, port) = chromedriver();
        let timeout = Duration::from_secs(COMMAND_SECONDS);
        let config = Agent::config_builder().http_status_as_error(false).timeout_global(Some(timeout)).build();
        let mut driver = Self {
            process,
            _output: output,
            agent: config.into(),
            session: format!("http://127.0.0.1:{port}/session"),
        };
        let mut options = json!({ "args": ARGS });
        if let Some(chrome) = env::var_os("CHROME") {
            options["binary"] = json!(chrome.to_string_lossy());
        }
        let capabilities = json!({ "capabilities": { "alwaysMatch": {
            "browserName": "chrome", "goog:chromeOptions": options, "goog:loggingPrefs": { "browser": "ALL" },
        } } });
        let session = driver.post("", capabilities).unwrap_or_else(|error| panic!("can't start the browser: {error}"));
        let id = session["sessionId"].as_str().unwrap_or_else(|| panic!("the session has no ID: {session}"));
        driver.session = format!("{}/{id}", driver.session);
        driver
    }

    /// Emulates this screen's size and settings.
    pub fn look_like(&self, screen: Screen) {
        // A window can't be as narrow as a phone, so override the size that the page sees.
        let size = json!({
            "width": screen.width, "height": screen.height, "deviceScaleFactor": 1, "mobile": screen.width < 600,
        });
        self.devtools("Emulation.setDeviceMetricsOverride", size);
        let feature = |name: &str, value: &str| json!({ "name": name, "value": value });
        let scheme = feature("prefers-color-scheme", if screen.dark { "dark" } else { "light" });
        let motion = feature("prefers-reduced-motion", if screen.still { "reduce" } else { "no-preference" });
        self.devtools("Emulation.setEmulatedMedia", json!({ "features": [scheme, motion] }));
        self.devtools("Emulation.setUserAgentOverride", json!({ "userAgent": "", "acceptLanguage": screen.language }));
    }

    /// Sends a Chrome DevTools Protocol command.
    pub fn devtools(&self, command: &str, params: Value) {
        let result = self.post("/goog/cdp/execute", json!({ "cmd": command, "params": params }));
        result.unwrap_or_else(|error| panic!("{command}: {error}"));
    }

    /// Sends a POST command. `path` is relative to the session.
    pub fn post(&self, path: &str, parameters: Value) -> Result<Value, DriverError> {
        let response = self.agent.post(format!("{}{path}", self.session)).send_json(&parameters);
        Self::read(response)
    }

    /// Sends a GET command. `path` is relative to the session.
    pub fn get(&self, path: &str) -> Result<Value, DriverError> {
        Self::read(self.agent.get(format!("{}{path}", self.session)).call())
    }

    /// Closes the tab, and continues in a new one.
    pub fn replace_tab(&self) -> Result<(), DriverError> {
        let new = self.post("/window/new", json!({ "type": "tab" }))?;
        Self::read(self.agent.delete(format!("{}/window", self.session)).call())?;
        self.post("/window", json!({ "handle": new["handle"] })).map(|_| ())
    }

    fn read(response: Result<ureq::http::Response<ureq::Body>, ureq::Error>) -> Result<Value, DriverError> {
        let to_error =
            |why: ureq::Error| DriverError { code: "no answer from chromedriver".to_owned(), message: why.to_string() };
        let mut response = response.map_err(to_error)?;
        let body = response.body_mut().with_config().limit(64 << 20).read_json::<Value>().map_err(to_error)?;
        let text = |key: &str| body["value"][key].as_str().unwrap_or_default().to_owned();
        if response.status().is_success() {
            return Ok(body["value"].clone());
        }
        Err(DriverError { code: text("error"), message: text("message") })
    }

    /// The level and text of each console message since the last call.
    pub fn console(&self) -> Vec<(String, String)> {
        let log = self.post("/se/log", json!({ "type": "browser" })).unwrap_or_else(|error| panic!("{error}"));
        let text = |entry: &Value, key: &str| entry[key].as_str().unwrap_or_default().to_owned();
        let entries = log.as_array().map_or(&[][..], Vec::as_slice);
        entries.iter().map(|entry| (text(entry, "level"), text(entry, "message"))).collect()
    }

    /// Takes a PNG screenshot.
    pub fn screenshot(&self) -> Option<Vec<u8>> {
        let picture = self.get("/screenshot").ok()?;
        STANDARD.decode(picture.as_str()?).ok()
    }
}

/// Starts chromedriver on a port that it picks. Returns the process, its output and the port.
fn chromedriver() -> (Child, BufReader<ChildStdout>, u16) {
    // chromedriver looks for a port that is free in both IPv4 and IPv6, and exits if another process takes it first.
    const TRIES: usize = 5;
    let program = env::var_os("CHROMEDRIVER").map_or_else(|| PathBuf::from("chromedriver"), PathBuf::from);
    let mut log = String::new();
    for _ in 0..TRIES {
        let started = Command::new(&program).arg("--port=0").stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut process = started.unwrap_or_else(|why| panic!("cannot start {}: {why}", program.display()));
        let output = process.stdout.take().unwrap_or_else(|| panic!("chromedriver's stdout should be piped"));
        let mut output = BufReader::new(output);
        if let Some(port) = port(&mut output, &mut log) {
            return (process, output, port);
        }
        let _ended = process.kill();
        let _waited = process.wait();
    }
    panic!("{} did not start in {TRIES} tries; its output was:\n{log}", program.display());
}

/// Reads chromedriver's port from its output, which is appended to `log`. Returns `None` if it exits first.
fn port(output: &mut BufReader<ChildStdout>, log: &mut String) -> Option<u16> {
    loop {
        let start = log.len();
        if output.read_line(log).unwrap_or(0) == 0 {
            return None;
        }
        let port = log[start..].split_once("successfully on port ").map(|(_, rest)| rest.trim().trim_end_matches('.'));
        if let Some(port) = port {
            return port.parse().ok();
        }
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Closes the browser and deletes its profile. Killing chromedriver would leave both behind.
        let _gone = self.agent.delete(&self.session).call();
        let _ended = self.process.kill();
        let _waited = self.process.wait();
    }
}
