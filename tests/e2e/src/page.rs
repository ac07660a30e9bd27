//! Actions and checks on a page. Checks wait for their condition, as long as the page makes progress.

use std::{
    cell::{Cell, RefCell},
    fs,
    path::{Path, PathBuf},
    thread,
    time::Duration,
};

use serde_json::{Value, json};

use crate::{
    Screen,
    patience::QUIET_MAX,
    pool::PooledDriver,
    site::{Failure, Site, site_file},
    stopwatch::Stopwatch,
};

/// How long a test that has failed waits for the page's text and picture.
const QUIET_MAX_AFTER_FAILURE: Duration = Duration::from_secs(2);
/// Describes the focused element: its tag, main attributes and name.
const FOCUS: &str = "(element => element.tagName.toLowerCase()
    + [...element.attributes].filter(one => /^(data-|href|id|class)/.test(one.name))
        .map(one => ` ${one.name}=${one.value}`).join('')
    + ` “${element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 40)}”`)
    (document.activeElement ?? document.body)";
/// What the browser says if a link or a reload unloads the page while a script runs.
const UNLOADED: [&str; 4] =
    ["context was destroyed", "navigated or closed", "execution context", "Promise was collected"];
/// How many characters of the page's text a failure prints.
const PAGE_CHARS: usize = 1600;

/// A browser tab that shows the site.
pub struct Page {
    name: String,
    /// The part of the test that's running. Failures name it.
    part: RefCell<Option<String>>,
    pub(crate) driver: PooledDriver,
    site: Site,
    /// Whether the test makes loads fail on purpose, so that 404 errors in the console are expected.
    allows_404s: Cell<bool>,
    /// Other console messages that the test expects.
    expected: RefCell<Vec<String>>,
    screen: Cell<Screen>,
    /// Whether the tab has gone to any address yet.
    is_open: Cell<bool>,
}

/// Runs a test on the site, beginning at the start page. Then checks that the console is clean and that every requested
/// file exists. If the test fails, a screenshot is saved under `name`.
pub fn visit(name: &str, screen: Screen, test: impl FnOnce(&Page)) {
    explore(name, screen, |page| {
        test(page);
        page.set_patience(QUIET_MAX);
        page.must_be_clean();
        assert_eq!(page.site.failures_left(), [""; 0], "{name}: these files weren't requested, so they haven't failed");
    });
}

/// Like [`visit`], without the checks at the end.
pub fn explore(name: &str, screen: Screen, look: impl FnOnce(&Page)) {
    let site = Site::serve();
    let page = Page {
        name: name.to_owned(),
        part: RefCell::default(),
        driver: PooledDriver::take(),
        site,
        allows_404s: Cell::new(false),
        expected: RefCell::default(),
        screen: Cell::new(screen),
        is_open: Cell::new(false),
    };
    // The browser may have run an earlier test on the same port.
    page.driver.devtools(
        "Storage.clearDataForOrigin",
        json!({ "origin": page.site.address(), "storageTypes": "local_storage,service_workers,cache_storage" }),
    );
    page.driver.console();
    page.prepare_tab();
    // Most tests change what the host answers, and a service worker would hide that.
    page.host_gives("/offline.js", "");
    look(&page);
}

impl Page {
    fn prepare_tab(&self) {
        self.driver.look_like(self.screen.get());
        self.driver.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": include_str!("helpers.js") }));
    }

    /// Sets how long the page can go without progress before a wait fails.
    pub fn set_patience(&self, quiet_max: Duration) {
        self.driver.set_quiet_max(quiet_max);
    }

    /// How long something takes, without the time in which the browser waits for a core.
    pub fn time(&self, action: impl FnOnce()) -> Duration {
        let watch = Stopwatch::start(self.driver.process());
        action();
        watch.elapsed()
    }

    /// Runs a part of a test, and then checks the console and the requested files. Failures name this part.
    #[track_caller]
    pub fn part(&self, name: &str, test: impl FnOnce()) {
        self.part.replace(Some(name.to_owned()));
        test();
        self.must_be_clean();
        self.part.take();
    }

    /// The names of the test and of its running part.
    fn title(&self) -> String {
        self.part.borrow().as_ref().map_or_else(|| self.name.clone(), |part| format!("{}, {part}", self.name))
    }

    /// Opens the start page, unless the test has gone somewhere else first.
    pub(crate) fn open(&self) {
        if !self.is_open.get() {
            self.go("");
        }
    }

    fn wait_for_live_page(&self) {
        self.until(
            "the live page",
            "!one('#static, #boot') || one('#plain, #boot[data-state=failed]') != null",
            Value::Null,
        );
    }

    /// Writes to the browser's storage. If the site isn't open yet, this opens its cheapest page.
    pub fn store(&self, key: &str, value: &str) {
        if !self.is_open.get() {
            self.go("#/nowhere");
        }
        self.value("localStorage.setItem(...arg)", json!([key, value]));
    }

    /// Runs a script before those of each page that's loaded from now on.
    pub fn before_each_page(&self, source: &str) {
        self.driver.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }));
    }

    /// Lets the site install its service worker, from the next load on.
    pub fn allow_service_worker(&self) {
        self.site.take_back("/offline.js");
    }

    /// Turns the host off or on again.
    pub fn host_is_down(&self, down: bool) {
        self.site.set_down(down);
    }

    /// Makes the host replace the site with a new version.
    pub fn host_updates(&self) {
        self.site.update();
    }

    /// Makes the host replace the site with one that has the same programs. Each change is a path and its new text.
    pub fn host_publishes(&self, changes: &[(&str, &str)]) {
        self.site.publish(changes);
    }

    /// Goes to an address relative to the site, such as `#/sandbox`.
    pub fn go(&self, path: &str) {
        self.go_to(&format!("{}{path}", self.site.address()));
    }

    /// Like [`Page::go`], but the page's program doesn't arrive until [`Page::let_program_arrive`].
    pub fn go_without_program(&self, path: &str) {
        const HOLD_BACK: &str = "(() => {
            const arrival = window.arrival = Promise.withResolvers(), download = fetch;
            window.fetch = (url, ...args) =>
                String(url).endsWith('.wasmz') ? arrival.promise.then(() => download(url, ...args)) : download(url, ...args);
        })()";
        let script = self.driver.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": HOLD_BACK }));
        self.driver.go(&format!("{}{path}", self.site.address())).unwrap_or_else(|error| panic!("{path}: {error}"));
        self.is_open.set(true);
        self.driver.devtools("Page.removeScriptToEvaluateOnNewDocument", script);
    }

    /// Waits until the live page has taken over.
    pub fn let_program_arrive(&self) {
        self.value("arrival.resolve()", Value::Null);
        self.wait_for_live_page();
    }

    /// Goes to a copy of the site that the test serves itself.
    pub fn go_to(&self, url: &str) {
        self.driver.go(url).unwrap_or_else(|error| panic!("{url}: {error}"));
        self.is_open.set(true);
        self.wait_for_live_page();
    }

    /// Switches to a different screen.
    pub fn look_on(&self, screen: Screen) {
        self.driver.look_like(screen);
        self.screen.set(screen);
        self.until("the new width", "innerWidth === arg", screen.width);
    }

    /// Takes a PNG screenshot.
    #[track_caller]
    pub fn picture(&self) -> Vec<u8> {
        self.driver.screenshot().unwrap_or_else(|| self.fail("a screenshot", "the browser didn't return one"))
    }

    /// How many sheets of US Letter paper the page takes, which is shorter than A4.
    pub fn printed_pages(&self) -> u64 {
        let pdf = self.driver.devtools("Page.printToPDF", json!({}))["data"].take();
        self.value(r"atob(arg).match(/\/Type \/Page\b/g).length", pdf).as_u64().unwrap_or(0)
    }

    /// Reloads the page.
    pub fn reload(&self) {
        if !self.is_open.get() {
            return self.go("");
        }
        self.driver.reload().unwrap_or_else(|error| panic!("reload: {error}"));
        self.wait_for_live_page();
    }

    /// Makes the host return 404 for paths with this suffix, and allows 404 errors in the console. `None` restores the
    /// files.
    pub fn host_loses(&self, suffix: Option<&str>) {
        self.site.lose(suffix);
        self.allows_404s.set(true);
    }

    /// Makes the host serve this text for paths with this suffix, whether or not the file exists.
    pub fn host_gives(&self, suffix: &str, text: &str) {
        self.site.give(suffix, text);
    }

    /// Makes the host list one of the tests' own lessons on the start page, at the end of this unit.
    pub fn host_lists(&self, unit: &str, lesson: &str) {
        self.site.list(unit, lesson);
    }

    /// Makes the host wait before it answers requests for paths with this suffix.
    pub fn host_delays(&self, suffix: &str, delay: Duration) {
        self.site.delay(suffix, delay);
    }

    /// The largest number of requests that [`Page::host_delays`] has held at once.
    pub fn most_delayed_at_once(&self) -> usize {
        self.site.most_delayed_at_once()
    }

    /// Makes the host fail one more request for a path with this suffix. The test fails if there's no such request.
    pub fn host_fails_once(&self, suffix: &str, failure: Failure) {
        self.site.fail_once(suffix, failure);
        // The browser reports each failed request.
        for text in ["Failed to load resource", "when fetching the script"] {
            self.expect_in_console(text);
        }
    }

    /// The paths that the page and its workers have requested from the host, in order.
    pub fn requested(&self) -> Vec<String> {
        self.site.requested()
    }

    /// Reads a file of the built site, or of one of the tests' own lessons. `path` is relative to the site's folder.
    pub fn site_file(&self, path: &str) -> String {
        site_file(path)
    }

    /// Closes this tab, like the browser's close button, and opens an address in a new one.
    pub fn in_new_tab(&self, path: &str) {
        self.driver.replace_tab().unwrap_or_else(|error| panic!("a new tab: {error}"));
        self.prepare_tab();
        self.go(path);
    }

    /// Allows console messages that contain this text.
    pub fn expect_in_console(&self, text: &str) {
        self.expected.borrow_mut().push(text.to_owned());
    }

    /// Goes to an absolute URL, which has to be on this site.
    pub fn follow(&self, link: &str) {
        let path = link.strip_prefix(self.site.address());
        self.go(path.unwrap_or_else(|| self.fail("a link to this site", link)));
    }

    /// Saves future downloads in this folder.
    pub fn download_into(&self, folder: &Path) {
        self.driver.devtools("Browser.setDownloadBehavior", json!({ "behavior": "allow", "downloadPath": folder }));
    }

    /// Waits for a download and returns its text. The file is missing or empty until it's complete.
    #[track_caller]
    pub fn downloaded(&self, file: &Path) -> String {
        String::from_utf8(self.downloaded_bytes(file)).unwrap_or_else(|why| self.fail("a text", &why.to_string()))
    }

    /// Clicks a button that downloads this file, and returns its text.
    #[track_caller]
    pub fn download(&self, css: &str, file: &Path) -> String {
        self.download_into(file.parent().expect("a folder"));
        self.click(css);
        self.downloaded(file)
    }

    /// Waits for a download and returns its bytes.
    #[track_caller]
    pub fn downloaded_bytes(&self, file: &Path) -> Vec<u8> {
        let mut patience = self.driver.patience();
        while !patience.is_over() {
            if let Some(bytes) = fs::read(file).ok().filter(|bytes| !bytes.is_empty()) {
                return bytes;
            }
            thread::sleep(Duration::from_millis(20));
        }
        self.fail(&file.display().to_string(), "the download didn't finish")
    }

    /// Selects files in a file input. The paths have to be absolute.
    #[track_caller]
    pub fn pick(&self, css: &str, files: &[&Path]) {
        self.until(css, "one(arg) != null", css);
        let expression = format!("document.querySelector({})", json!(css));
        let input = self.driver.devtools("Runtime.evaluate", json!({ "expression": expression }));
        self.driver
            .devtools("DOM.setFileInputFiles", json!({ "objectId": input["result"]["objectId"], "files": files }));
    }

    /// Drags files or folders over the page and drops them. The paths have to be absolute.
    pub fn drop_paths(&self, paths: &[&Path]) {
        self.open();
        let data = json!({ "items": [], "files": paths, "dragOperationsMask": 1 });
        let send = |kind: &str| {
            self.driver.devtools("Input.dispatchDragEvent", json!({ "type": kind, "x": 180, "y": 300, "data": data }));
        };
        // A real drag keeps reporting its position. If the element under it has changed, a report causes no `dragover`.
        send("dragEnter");
        let mut patience = self.driver.patience();
        while self.value("!one('.drop-veil')", Value::Null) == true && !patience.is_over() {
            send("dragOver");
        }
        self.see(".drop-veil");
        ["dragOver", "dragOver", "drop"].into_iter().for_each(send);
        self.see_no(".drop-veil");
    }

    /// Drops an in-memory file with this name and text.
    pub fn drop_text(&self, name: &str, text: &str) {
        const DROP: &str = "(() => {
            const dataTransfer = new DataTransfer();
            dataTransfer.items.add(new File([arg[1]], arg[0]));
            const how = { dataTransfer, bubbles: true, cancelable: true };
            document.body.dispatchEvent(new DragEvent('dragover', how));
            return !document.body.dispatchEvent(new DragEvent('drop', how));
        })()";
        let is_handled = self.value(DROP, json!([name, text]));
        assert_eq!(is_handled, true, "the page should handle the drop, or the browser navigates to the file");
    }

    /// Waits until a JavaScript expression is truthy, and returns its value. The expression can use `arg`, `one(css)`
    /// and `all(css)` to find elements, and `visible(element)`.
    #[track_caller]
    pub fn until(&self, what: &str, expression: &str, arg: impl Into<Value>) -> Value {
        const WAIT: &str = "new Promise(done => {
            const look = () => {
                let value = null;
                try { window.lastResult = value = EXPRESSION; } catch (problem) { window.lastResult = problem; }
                if (!value) return setTimeout(() => rendered().then(look), 20);
                delete window.lastResult;
                done(value);
            };
            look();
        })";
        let (script, arg) = (WAIT.replace("EXPRESSION", expression), arg.into());
        let mut patience = self.driver.patience();
        loop {
            match self.evaluate(&script, &arg) {
                Ok(value) => return value,
                Err(error) if UNLOADED.iter().any(|text| error.contains(text)) && !patience.is_over() => {}
                Err(error) => self.fail(what, &error),
            }
        }
    }

    /// Waits until nothing matches `running`, visible or not.
    #[track_caller]
    pub fn wait_while(&self, running: &str) {
        self.until(&format!("the end of {running}"), "!one(arg)", running);
    }

    /// Evaluates a JavaScript expression once. It can use the same names as in [`Page::until`].
    #[track_caller]
    pub fn value(&self, expression: &str, arg: impl Into<Value>) -> Value {
        self.evaluate(expression, &arg.into()).unwrap_or_else(|error| self.fail(expression, &error))
    }

    /// Evaluates an expression after the engines have answered.
    fn evaluate(&self, expression: &str, arg: &Value) -> Result<Value, String> {
        self.open();
        self.driver.evaluate(&format!(
            "settled().then(() => {{
                const arg = {arg}, one = css => document.querySelector(css), all = css => [...document.querySelectorAll(css)];
                const visible = element => Boolean(element) && element.checkVisibility({{ visibilityProperty: true }});
                return {expression};
            }})"
        ))
    }

    /// Runs a long script that calls its last argument with its result. To get more time, it calls `reportProgress('work')`.
    #[track_caller]
    pub fn run(&self, script: &str) -> Value {
        self.open();
        let result = self.driver.evaluate(&format!("new Promise(done => (function () {{ {script}\n}})(done))"));
        result.unwrap_or_else(|error| self.fail("a script", &error))
    }

    /// Checks that the page fits the screen's width and that each control fits its pane, so that users don't have to
    /// scroll sideways and controls don't overlap. Only the view tabs can overflow, because there can be many.
    #[track_caller]
    pub fn must_fit(&self, what: &str) {
        const FITS: &str = "(() => {
            const edge = element => element.getBoundingClientRect().right;
            const pane = element => element.closest('.inspector, .live, dialog') ?? document.body;
            const root = document.documentElement;
            const wide = root.scrollWidth > innerWidth ? [`the page is ${root.scrollWidth} wide`] : [];
            const found = wide.concat(all('button, a, input, select')
                .filter(one => visible(one) && !one.closest('.view-tabs') && edge(one) > edge(pane(one)) + 1)
                .map(one => `${one.outerHTML.slice(0, 100)} ends at ${edge(one)}, its pane at ${edge(pane(one))}`));
            if (found.length) throw found.join('; ');
            return true;
        })()";
        self.until(&format!("{what} to fit the screen"), FITS, Value::Null);
    }

    /// Waits until a matching element is visible.
    #[track_caller]
    pub fn see(&self, css: &str) {
        self.until(&format!("to see {css}"), "all(arg).some(visible)", css);
    }

    /// Waits until no matching element is visible.
    #[track_caller]
    pub fn see_no(&self, css: &str) {
        self.until(&format!("{css} to be gone"), "!all(arg).some(visible)", css);
    }

    /// Waits until a matching element contains this text.
    #[track_caller]
    pub fn read(&self, css: &str, text: &str) {
        let what = format!("to read “{text}” in {css}");
        self.until(&what, "all(arg[0]).some(found => found.textContent.includes(arg[1]))", json!([css, text]));
    }

    /// Waits for a matching element, and returns the first one's text.
    #[track_caller]
    pub fn text(&self, css: &str) -> String {
        let found = self.until(&format!("the text of {css}"), "one(arg) && { text: one(arg).textContent }", css);
        found["text"].as_str().unwrap_or_default().trim().to_owned()
    }

    /// Counts the matching elements, without waiting for any to appear.
    #[track_caller]
    pub fn count(&self, css: &str) -> u64 {
        self.value("all(arg).length", css).as_u64().unwrap_or_default()
    }

    /// Makes Play four times as fast until the page is reloaded, for tests that only wait for it.
    pub fn hurry(&self) {
        self.value("hurry()", Value::Null);
    }

    /// Describes the focused element for failure messages: its tag, main attributes and name.
    pub fn focus(&self) -> String {
        self.value(FOCUS, Value::Null).as_str().unwrap_or_default().to_owned()
    }

    /// Waits until a matching element has the focus.
    #[track_caller]
    pub fn focus_on(&self, css: &str) {
        self.until(&format!("the focus on {css}"), "document.activeElement?.matches(arg)", css);
    }

    /// Presses Tab until a matching element has the focus, and checks that the focus is visible there.
    #[track_caller]
    pub fn tab_to(&self, css: &str) {
        self.move_focus_to(css, "Tab");
    }

    /// Like [`Page::tab_to`], but with Shift+Tab.
    #[track_caller]
    pub fn tab_back_to(&self, css: &str) {
        self.move_focus_to(css, "Shift+Tab");
    }

    #[track_caller]
    fn move_focus_to(&self, css: &str, key: &str) {
        const STOPS_MAX: usize = 90;
        self.see(css);
        let mut stops = Vec::new();
        for _ in 0..STOPS_MAX {
            self.press(key);
            let at = self.value("document.activeElement?.matches(arg)", css);
            if at == Value::Bool(true) {
                let shown = "document.activeElement.matches(':focus-visible')";
                assert_eq!(self.value(shown, Value::Null), true, "the focus on {css} isn't visible");
                return;
            }
            stops.push(self.focus());
        }
        self.fail(&format!("{key} to reach {css}"), &format!("it stopped at\n  {}", stops.join("\n  ")));
    }

    /// Checks that every requested file exists and that the console has no unexpected warnings or errors.
    #[track_caller]
    fn must_be_clean(&self) {
        let missing = self.site.missing();
        assert!(missing.is_empty(), "{}: these files are not there: {}", self.title(), missing.join(", "));
        let is_expected = |text: &str| {
            let expected = self.expected.borrow();
            self.allows_404s.get() && text.contains("404") || expected.iter().any(|some| text.contains(some))
        };
        let messages: Vec<_> = self.driver.console().into_iter().filter(|text| !is_expected(text)).collect();
        assert!(messages.is_empty(), "{}: the console is not empty: {messages:#?}", self.title());
    }

    /// Fails the test, and reports what it waited for, what went wrong, and the page's text.
    #[track_caller]
    pub fn fail(&self, what: &str, why: &str) -> ! {
        // The page may hang, so this only asks it once.
        self.set_patience(QUIET_MAX_AFTER_FAILURE);
        let state = self.driver.evaluate(&format!(
            "('lastResult' in window ? `, and the last result was ${{String(lastResult)}}` : '')
                + `\\nfocus: ${{{FOCUS}}}\\n--- the page: ${{location.href}}\\n`
                + [...document.body.innerText].slice(0, {PAGE_CHARS}).join('') + '\\n---'"
        ));
        panic!("{}: waited for {what}; {why}{}", self.title(), state.unwrap_or_default().as_str().unwrap_or_default());
    }
}

/// The folder for screenshots of failures: `e2e` in cargo's target folder.
fn screenshot_folder() -> Option<PathBuf> {
    let folder =
        std::env::current_exe().ok()?.ancestors().find(|folder| folder.ends_with("debug"))?.with_file_name("e2e");
    fs::create_dir_all(&folder).ok()?;
    Some(folder)
}

impl Drop for Page {
    fn drop(&mut self) {
        if !thread::panicking() {
            return;
        }
        let saved = screenshot_folder().zip(self.driver.screenshot()).and_then(|(folder, picture)| {
            let file = folder.join(format!("{}.png", self.name));
            fs::write(&file, picture).ok().map(|()| file)
        });
        if let Some(file) = saved {
            eprintln!("screenshot of the failure: {}", file.display());
        }
    }
}
