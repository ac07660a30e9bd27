//! Firefox and WebKit, for a short walk. Firefox speaks WebDriver BiDi itself, and WebKit has a classic WebDriver.

use std::{
    env, fs,
    io::{BufRead, BufReader, ErrorKind},
    net::{TcpListener, TcpStream},
    path::PathBuf,
    process::{self, Child, Command, Stdio},
    sync::mpsc::{self, RecvTimeoutError},
    thread,
    time::Duration,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::{Value, json};
use tungstenite::{Message, WebSocket};

use crate::patience::{CHECK_EVERY, Patience, Progress};

/// How long the page can go without progress. These browsers don't report their workers' progress, and they draw.
const QUIET_MAX: Duration = Duration::from_secs(45);
/// These keep Firefox from calling its maker's services.
const FIREFOX_SETTINGS: &str = r#"user_pref("network.proxy.type", 1); user_pref("network.proxy.failover_direct", false);
user_pref("network.dns.disabled", true); user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false); user_pref("intl.accept_languages", "en");"#;

/// A running browser with an empty profile. It's closed when it's dropped.
pub struct OtherBrowser {
    name: &'static str,
    connection: Connection,
    processes: Processes,
}

enum Connection {
    /// The socket, and the ID of the tab.
    Bidi(Box<WebSocket<TcpStream>>, Value),
    /// The session's URL.
    Classic(String),
}

/// The programs that were started, and their folder.
struct Processes(Vec<Child>, PathBuf);

impl Processes {
    fn new(name: &str) -> Self {
        let folder = env::temp_dir().join(format!("quorum-{name}-{}", process::id()));
        fs::create_dir_all(&folder).expect("a temporary folder");
        Self(Vec::new(), folder)
    }

    fn start(&mut self, command: &mut Command) -> std::io::Result<&mut Child> {
        self.0.push(command.env("HOME", &self.1).stderr(Stdio::null()).spawn()?);
        Ok(self.0.last_mut().expect("it was just added"))
    }

    /// Begins a wait for the program that was started last, which is the browser or its parent.
    fn patience(&self) -> Patience {
        Patience::new(self.0.last().expect("a program was started").id(), QUIET_MAX)
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        for process in self.0.iter_mut().rev() {
            let _ended = (process.kill(), process.wait());
        }
        let _removed = fs::remove_dir_all(&self.1);
    }
}

fn free_port() -> u16 {
    TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr()).expect("a free port").port()
}

/// Repeats an attempt until it works, or until the wait fails.
fn eventually<T>(mut patience: Patience, mut attempt: impl FnMut(&mut Patience) -> Option<T>) -> Option<T> {
    while !patience.is_over() {
        if let Some(found) = attempt(&mut patience) {
            return Some(found);
        }
        thread::sleep(Duration::from_millis(100));
    }
    None
}

fn bidi(socket: &mut WebSocket<TcpStream>, mut patience: Patience, method: &str, params: Value) -> Value {
    socket.send(Message::text(json!({ "id": 1, "method": method, "params": params }).to_string())).expect("it listens");
    while !patience.is_over() {
        let mut message: Value = match socket.read() {
            Err(tungstenite::Error::Io(why)) if matches!(why.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) => {
                continue;
            }
            message => serde_json::from_slice(&message.expect("it answers").into_data()).unwrap_or_default(),
        };
        if message["id"] == 1 {
            return message["result"].take();
        }
    }
    panic!("Firefox doesn't answer {method}");
}

fn classic(url: &str, mut patience: Patience, body: Option<Value>) -> Option<Value> {
    let (url, (sender, answer)) = (url.to_owned(), mpsc::channel());
    // A request can't be continued after a timeout, so it has none.
    thread::spawn(move || {
        let agent = ureq::Agent::from(ureq::Agent::config_builder().proxy(None).build());
        let mut response =
            body.map_or_else(|| agent.get(&url).call(), |body| agent.post(&url).send(body.to_string())).ok()?;
        sender.send(response.body_mut().read_to_string().ok()?.parse::<Value>().ok()?["value"].take()).ok()
    });
    loop {
        match answer.recv_timeout(CHECK_EVERY) {
            Err(RecvTimeoutError::Timeout) if !patience.is_over() => {}
            result => return result.ok(),
        }
    }
}

impl OtherBrowser {
    /// Starts Firefox without a window.
    pub fn firefox() -> Self {
        let (mut processes, port) = (Processes::new("firefox"), free_port());
        let profile = processes.1.clone();
        fs::write(profile.join("user.js"), FIREFOX_SETTINGS).expect("a temporary file");
        let args =
            ["--headless", "--width=1440", "--height=900", "--remote-debugging-port", &port.to_string(), "--profile"];
        let mut start =
            |name| processes.start(Command::new(name).args(args).arg(&profile).stdout(Stdio::null())).is_ok();
        assert!(start("firefox-esr") || start("firefox"), "Firefox isn't installed");
        let connect = |_: &mut Patience| {
            tungstenite::client(format!("ws://127.0.0.1:{port}/session"), TcpStream::connect(("127.0.0.1", port)).ok()?)
                .ok()
        };
        let (mut socket, _) = eventually(processes.patience(), connect).expect("Firefox starts");
        socket.get_ref().set_read_timeout(Some(CHECK_EVERY)).expect("a socket");
        bidi(&mut socket, processes.patience(), "session.new", json!({ "capabilities": {} }));
        let tab =
            bidi(&mut socket, processes.patience(), "browsingContext.getTree", json!({}))["contexts"][0]["context"]
                .take();
        Self { name: "firefox", connection: Connection::Bidi(socket.into(), tab), processes }
    }

    /// Starts WebKitGTK on a virtual screen.
    pub fn webkit() -> Self {
        let (mut processes, port) = (Processes::new("webkit"), free_port());
        let mut screen = Command::new("Xvfb");
        screen.args(["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1440x1000x24"]).stdout(Stdio::piped());
        let output = processes.start(&mut screen).expect("Xvfb is installed").stdout.take().expect("it's piped");
        let display = BufReader::new(output).lines().next().and_then(Result::ok).expect("Xvfb starts");
        let mut driver = Command::new("WebKitWebDriver");
        driver.arg(format!("--port={port}")).env("DISPLAY", format!(":{display}")).stdout(Stdio::null());
        processes.start(&mut driver).expect("WebKitWebDriver is installed");
        let url = format!("http://127.0.0.1:{port}/session");
        let connect = |_: &mut Patience| classic(&url, processes.patience(), Some(json!({ "capabilities": {} })));
        let session = eventually(processes.patience(), connect).expect("WebKit starts");
        let url = format!("{url}/{}", session["sessionId"].as_str().expect("a session"));
        classic(&format!("{url}/window/rect"), processes.patience(), Some(json!({ "width": 1440, "height": 940 })));
        Self { name: "webkit", connection: Connection::Classic(url), processes }
    }

    /// Loads a page, even if only the fragment differs.
    pub fn go(&mut self, address: &str) {
        for address in ["about:blank", address] {
            let patience = self.processes.patience();
            match &mut self.connection {
                Connection::Bidi(socket, tab) => {
                    bidi(
                        socket,
                        patience,
                        "browsingContext.navigate",
                        json!({ "context": tab, "url": address, "wait": "complete" }),
                    );
                }
                Connection::Classic(url) => {
                    drop(classic(&format!("{url}/url"), patience, Some(json!({ "url": address }))))
                }
            }
        }
    }

    /// Waits until an expression is truthy, and returns it as a string. It can use `one(css)` and `await`.
    #[track_caller]
    pub fn until(&mut self, expression: &str) -> String {
        let code = format!(
            "(async one => JSON.stringify([String(({expression}) || ''), one('#app')?.textContent]))\
             (css => document.querySelector(css))"
        );
        let mut shown = Value::Null;
        let found = eventually(self.processes.patience(), |patience| {
            let mut answer: Value = self.evaluate(&code)?.as_str()?.parse().ok()?;
            if shown != answer[1] {
                shown = answer[1].take();
                patience.note(Progress::Scene);
            }
            answer[0].as_str().filter(|text| !text.is_empty()).map(str::to_owned)
        });
        let name = self.name;
        found.unwrap_or_else(|| panic!("{name} never had {expression}. See {}", self.picture("failed").display()))
    }

    fn evaluate(&mut self, code: &str) -> Option<Value> {
        let patience = self.processes.patience();
        match &mut self.connection {
            Connection::Bidi(socket, tab) => {
                let params = json!({ "expression": code, "target": { "context": tab }, "awaitPromise": true });
                Some(bidi(socket, patience, "script.evaluate", params)["result"]["value"].take())
            }
            Connection::Classic(url) => {
                let script = json!({ "script": format!("return {code}"), "args": [] });
                classic(&format!("{url}/execute/sync"), patience, Some(script))
            }
        }
    }

    /// Waits for an element, and clicks it.
    #[track_caller]
    pub fn click(&mut self, css: &str) {
        self.until(&format!("(found => found && !found.disabled && (found.dispatchEvent(new MouseEvent('click', {{ bubbles: true, cancelable: true }})), true))(one(`{css}`))"));
    }

    /// Saves a screenshot, and returns its path.
    pub fn picture(&mut self, name: &str) -> PathBuf {
        let patience = self.processes.patience();
        let data = match &mut self.connection {
            Connection::Bidi(socket, tab) => {
                bidi(socket, patience, "browsingContext.captureScreenshot", json!({ "context": tab }))["data"].take()
            }
            Connection::Classic(url) => classic(&format!("{url}/screenshot"), patience, None).unwrap_or_default(),
        };
        let file = env::temp_dir().join(format!("quorum-{}-{name}.png", self.name));
        fs::write(&file, STANDARD.decode(data.as_str().unwrap_or_default()).unwrap_or_default())
            .expect("a temporary file");
        file
    }
}

impl Drop for OtherBrowser {
    fn drop(&mut self) {
        // Killing the driver would leave its browser behind.
        if let Connection::Classic(url) = &self.connection {
            let _closed = ureq::delete(url).config().proxy(None).timeout_global(Some(QUIET_MAX)).build().call();
        }
    }
}
