//! Controls one tab of a browser: loads pages, runs scripts, and collects the console's warnings and errors.

use std::{
    cell::RefCell,
    time::{Duration, Instant},
};

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::{Value, json};

use crate::{
    Screen,
    devtools::Browser,
    patience::{CHECK_EVERY, Patience, Progress, QUIET_MAX},
};

/// The error of a command whose wait has failed.
const STUCK: &str = "the page makes no progress";
/// The function with which scripts in the page report `"work"` or a `"scene"`. See [`Progress`].
const REPORT_PROGRESS: &str = "reportProgress";
/// The time between two frames that the driver starts.
const FRAME: Duration = Duration::from_millis(33);

/// A browser with one tab. Errors are the browser's own messages.
pub struct Driver(RefCell<Connection>);

struct Connection {
    browser: Browser,
    tab: Tab,
    /// The console's warnings and errors that haven't been taken yet.
    console: Vec<String>,
    /// How long a command can go without progress.
    quiet_max: Duration,
}

#[derive(Default)]
struct Tab {
    /// The tab's ID, which is also that of its main frame.
    target: String,
    session: String,
    is_loading: bool,
    frames: Frames,
    /// Whether the tab has been touched. The browser can only scroll by touch if it draws.
    is_touched: bool,
}

/// Who starts the tab's animation frames.
#[derive(Clone, Copy, Default)]
enum Frames {
    /// The browser does, as usual.
    #[default]
    Automatic,
    /// The driver does, and the next one is due at this time.
    Due(Instant),
    /// The driver has started one with the command that has this ID, at this time.
    Running(u64, Instant),
}

impl Driver {
    /// Starts a browser.
    pub fn start() -> Self {
        let (browser, tab) = (Browser::start(), Tab::default());
        let mut connection = Connection { browser, tab, console: Vec::new(), quiet_max: QUIET_MAX };
        connection.open_tab().unwrap_or_else(|error| panic!("can't open a tab: {error}"));
        Self(RefCell::new(connection))
    }

    /// Sets how long a command can go without progress.
    pub fn set_quiet_max(&self, quiet_max: Duration) {
        self.0.borrow_mut().quiet_max = quiet_max;
    }

    /// Begins a wait for this browser.
    pub fn patience(&self) -> Patience {
        self.0.borrow().patience()
    }

    /// The ID of the browser's main process.
    pub fn process(&self) -> u32 {
        self.0.borrow().browser.process()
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

    /// Sends a command to the tab, and returns its result.
    pub fn devtools(&self, method: &str, params: Value) -> Value {
        let result = self.0.borrow_mut().call_tab(method, params);
        result.unwrap_or_else(|error| panic!("{method}: {error}"))
    }

    /// Goes to an address, and waits until the page has loaded.
    pub fn go(&self, url: &str) -> Result<(), String> {
        let mut connection = self.0.borrow_mut();
        let result = connection.call_tab("Page.navigate", json!({ "url": url }))?;
        result["errorText"].as_str().map_or_else(|| connection.wait_for_load(), |error| Err(error.to_owned()))
    }

    /// Reloads the page, and waits until it has loaded.
    pub fn reload(&self) -> Result<(), String> {
        let mut connection = self.0.borrow_mut();
        connection.tab.is_loading = true;
        connection.call_tab("Page.reload", json!({}))?;
        connection.wait_for_load()
    }

    /// Evaluates a JavaScript expression once the page has loaded. Waits for a promise, and returns the value as JSON.
    pub fn evaluate(&self, expression: &str) -> Result<Value, String> {
        let mut connection = self.0.borrow_mut();
        connection.wait_for_load()?;
        let expression = format!("Promise.resolve({expression}).then(value => JSON.stringify(value) ?? 'null')");
        let answer =
            connection.call_tab("Runtime.evaluate", json!({ "expression": expression, "awaitPromise": true }))?;
        if let Some(details) = answer.get("exceptionDetails") {
            return Err(exception(details));
        }
        serde_json::from_str(answer["result"]["value"].as_str().unwrap_or_default()).map_err(|why| why.to_string())
    }

    /// Closes the tab, and continues in a new one.
    pub fn replace_tab(&self) -> Result<(), String> {
        let mut connection = self.0.borrow_mut();
        let old = connection.tab.target.clone();
        connection.open_tab()?;
        connection.call(None, "Target.closeTarget", json!({ "targetId": old })).map(|_| ())
    }

    /// The console's warnings and errors since the last call.
    pub fn console(&self) -> Vec<String> {
        // Earlier messages arrive before this answer, and a tab that has crashed doesn't give one.
        self.devtools("Runtime.getIsolateId", json!({}));
        std::mem::take(&mut self.0.borrow_mut().console)
    }

    /// Takes a PNG screenshot.
    pub fn screenshot(&self) -> Option<Vec<u8>> {
        let mut connection = self.0.borrow_mut();
        let picture = if connection.browser.waits_for_frames() {
            let mut patience = connection.patience();
            while let Frames::Running(..) = connection.tab.frames {
                connection.receive(&mut patience).ok()?;
            }
            connection.tab.frames = Frames::Automatic;
            let frame = connection.call_tab("HeadlessExperimental.beginFrame", json!({ "screenshot": {} }));
            connection.tab.frames = Frames::Due(Instant::now());
            frame.ok()?["screenshotData"].take()
        } else {
            connection.call_tab("Page.captureScreenshot", json!({})).ok()?["data"].take()
        };
        STANDARD.decode(picture.as_str()?).ok()
    }
}

impl Connection {
    fn patience(&self) -> Patience {
        Patience::new(self.browser.process(), self.quiet_max)
    }

    fn open_tab(&mut self) -> Result<(), String> {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let waits = self.browser.waits_for_frames();
        let tab = json!({ "url": "about:blank", "enableBeginFrameControl": waits });
        let target = text(&self.call(None, "Target.createTarget", tab)?["targetId"]);
        let attached = self.call(None, "Target.attachToTarget", json!({ "targetId": target, "flatten": true }))?;
        let frames = if waits { Frames::Due(Instant::now()) } else { Frames::Automatic };
        self.tab = Tab { target, session: text(&attached["sessionId"]), frames, ..Tab::default() };
        for method in ["Page.enable", "Runtime.enable", "Log.enable"] {
            self.call_tab(method, json!({}))?;
        }
        self.call_tab("Runtime.addBinding", json!({ "name": REPORT_PROGRESS })).map(|_| ())
    }

    fn call_tab(&mut self, method: &str, params: Value) -> Result<Value, String> {
        self.tab.is_touched |= method == "Input.dispatchTouchEvent";
        self.call(Some(&self.tab.session.clone()), method, params)
    }

    fn call(&mut self, session: Option<&str>, method: &str, params: Value) -> Result<Value, String> {
        let id = self.browser.send(session, method, params)?;
        let mut patience = self.patience();
        loop {
            let mut message = self.receive(&mut patience)?;
            if message["id"] == id {
                let error = message["error"]["message"].as_str().map(str::to_owned);
                return error.map_or_else(|| Ok(message["result"].take()), Err);
            }
        }
    }

    fn wait_for_load(&mut self) -> Result<(), String> {
        let mut patience = self.patience();
        while self.tab.is_loading {
            self.receive(&mut patience)?;
        }
        Ok(())
    }

    /// Returns the next answer or event, after taking note of what it says about the tab. Starts frames while it waits.
    fn receive(&mut self, patience: &mut Patience) -> Result<Value, String> {
        loop {
            if patience.is_over() {
                return Err(STUCK.to_owned());
            }
            let now = Instant::now();
            let wake_up = match self.tab.frames {
                Frames::Due(due) if due <= now => {
                    let frame = json!({ "interval": FRAME.as_millis(), "noDisplayUpdates": !self.tab.is_touched });
                    let id = self.browser.send(Some(&self.tab.session), "HeadlessExperimental.beginFrame", frame)?;
                    self.tab.frames = Frames::Running(id, now);
                    now + CHECK_EVERY
                }
                Frames::Due(due) => due,
                Frames::Automatic | Frames::Running(..) => now + CHECK_EVERY,
            };
            let Some(message) = self.browser.receive(wake_up - now)? else { continue };
            if let Frames::Running(id, start) = self.tab.frames
                && message["id"] == id
            {
                self.tab.frames = Frames::Due(start + FRAME);
            }
            if message["sessionId"] == self.tab.session {
                self.note(message["method"].as_str().unwrap_or_default(), &message["params"], patience);
            }
            return Ok(message);
        }
    }

    fn note(&mut self, event: &str, params: &Value, patience: &mut Patience) {
        let is_problem = |level: &Value| matches!(level.as_str(), Some("warning" | "error" | "assert"));
        let is_main_frame = params["frameId"] == self.tab.target;
        match event {
            "Page.frameStartedLoading" if is_main_frame => self.tab.is_loading = true,
            "Page.frameStoppedLoading" if is_main_frame => self.tab.is_loading = false,
            "Runtime.bindingCalled" if params["payload"] == "scene" => patience.note(Progress::Scene),
            "Runtime.bindingCalled" => patience.note(Progress::Work),
            "Runtime.exceptionThrown" => self.console.push(exception(&params["exceptionDetails"])),
            "Runtime.consoleAPICalled" if is_problem(&params["type"]) => {
                let args: Vec<_> = params["args"].as_array().into_iter().flatten().map(describe).collect();
                self.console.push(args.join(" "));
            }
            "Log.entryAdded" if is_problem(&params["entry"]["level"]) => {
                let text = |key: &str| params["entry"][key].as_str().unwrap_or_default();
                self.console.push(format!("{} {}", text("url"), text("text")));
            }
            _ => {}
        }
    }
}

fn exception(details: &Value) -> String {
    format!("{} {}", details["text"].as_str().unwrap_or_default(), describe(&details["exception"]))
}

/// A JavaScript value as the console shows it.
fn describe(object: &Value) -> String {
    object["description"].as_str().or(object["value"].as_str()).map_or_else(|| object.to_string(), str::to_owned)
}
