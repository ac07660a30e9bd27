//! Page helpers for the lab's controls and concepts: leaders, branches, events and cards.

use quorum_lesson::{Lesson, Step};
use serde_json::{Value, json};

use crate::{Page, site_file};

/// A leader and its term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    /// The server's name.
    pub node: String,
    /// The term that it leads.
    pub term: u64,
}

/// The cursor's position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The number of the last event before the cursor.
    pub event: u64,
    /// The number of events in the branch.
    pub events: u64,
    /// The virtual time, in microseconds.
    pub us: u64,
}

/// A branch in the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The branch's ID.
    pub id: u64,
    /// The tooltip of its button: the branch's letter and the action that created it.
    pub tooltip: String,
    /// Whether the cursor is on this branch.
    pub here: bool,
}

/// Where the browser stores the progress in a lesson.
pub fn progress_key(lesson: &Lesson) -> String {
    match lesson.edition() {
        1 => format!("quorum.progress.{}", lesson.id),
        edition => format!("quorum.progress.{}.{edition}", lesson.id),
    }
}

impl Page {
    /// Goes to Raft's sandbox, and to the start of its run.
    #[track_caller]
    pub fn open_sandbox(&self) {
        self.open_ready_sandbox("raft");
        self.use_menu("restart-run");
        self.see(".sandbox[data-events='0'][data-us='0']");
    }

    /// Goes to a protocol's sandbox as a visitor finds it: after the election, if there is one.
    #[track_caller]
    pub fn open_ready_sandbox(&self, protocol: &str) {
        self.go(&format!("#/sandbox/{protocol}"));
        self.see(".sandbox .scene [data-node]");
    }

    /// Opens a lesson at a step. The steps before it count as done.
    #[track_caller]
    pub fn open_step(&self, lesson: &str, step: &str) {
        let parsed = Lesson::parse(&site_file(&format!("lessons/{lesson}/lesson.json"))).expect("a lesson");
        let done = Vec::from_iter(parsed.steps.iter().map(Step::id).take_while(|id| *id != step));
        self.store(&progress_key(&parsed), &json!({ "format": 2, "done": done, "open": step }).to_string());
        self.go(&format!("#/lesson/{lesson}"));
        self.see(&format!("[data-step={step}]"));
        self.see(".seat, [data-open-view]");
    }

    /// Shows a pane of a lab on a narrow screen: `Lesson`, `Code` or `Stage`.
    #[track_caller]
    pub fn show(&self, pane: &str) {
        self.see(".screen:not(:has([data-loading]))");
        // The tabs are also found by their icons, because tests in other languages need them.
        let find_tab = "all('.tab-bar button').findIndex(tab => tab.checkVisibility()
            && (tab.textContent.trim() === arg
                || tab.innerHTML.includes({ Lesson: '#i-book', Stage: '#i-cluster', Code: '#i-client' }[arg])))";
        let Ok(index) = usize::try_from(self.value(find_tab, pane).as_i64().unwrap_or(-1)) else { return };
        let tab = format!(".tab-bar button:nth-child({})", index + 1);
        self.click(&tab);
        self.see(&format!("{tab}[aria-current=page]"));
    }

    /// Opens a tab of the drawer, and waits for its code and styles: `setup`, `rules`, `story`, `state` or `timeline`.
    #[track_caller]
    pub fn open_drawer(&self, tab: &str) {
        self.see("[data-main]");
        if self.count(".drawer") == 0 {
            self.click(if tab == "setup" { "[data-action=setup]" } else { "[data-action=details]" });
        }
        let (button, pressed) =
            (format!(".drawer [data-tab={tab}]"), format!(".drawer [data-tab={tab}][aria-pressed=true]"));
        if self.count(&pressed) == 0 {
            self.click(&button);
        }
        self.see(&pressed);
        self.see(".drawer .inspector:not([hidden])");
        self.wait_while(".drawer [data-loading]");
        if tab == "state" {
            // The page inspects the first node one frame later, which would undo a click on another one.
            self.until("the inspector", "one('#state-title') != null", Value::Null);
        }
    }

    /// Shows a node's state in the drawer.
    #[track_caller]
    pub fn inspect(&self, node: &str) {
        self.open_drawer("state");
        self.click(&format!("[data-inspect={node}]"));
    }

    /// Closes the drawer with its button.
    #[track_caller]
    pub fn close_drawer(&self) {
        self.click("[data-action=close-drawer]");
        self.see_no(".drawer");
    }

    /// Does something in a tab of the drawer, and then leaves the drawer as it was.
    #[track_caller]
    fn in_tab<T>(&self, tab: &str, action: impl FnOnce() -> T) -> T {
        let before = self.value("one('.drawer [data-tab][aria-pressed=true]')?.dataset.tab", Value::Null);
        self.open_drawer(tab);
        let result = action();
        match before.as_str() {
            Some(before) => self.open_drawer(before),
            None => self.close_drawer(),
        }
        result
    }

    /// Opens one of the views above the timeline.
    #[track_caller]
    pub fn open_view(&self, view: &str) {
        self.open_drawer("timeline");
        // The drawer first asks for a view of its own choice.
        self.see(".drawer [data-open-view]");
        self.click(&format!(".drawer [data-view={view}]"));
        self.see(&format!(".drawer [data-open-view={view}]"));
    }

    /// Opens a step of the open lesson. A phone lists the steps in the menu.
    #[track_caller]
    pub fn go_to_step(&self, step: &str) {
        if self.value("innerWidth < 760", Value::Null) == true {
            self.click("[data-action=lesson-menu]");
            self.click(&format!("[data-menu-step={step}]"));
        } else {
            self.click(&format!("[data-go-step={step}]"));
        }
    }

    /// Chooses an item of the menu.
    #[track_caller]
    pub fn use_menu(&self, action: &str) {
        self.click("[data-action=lesson-menu]");
        self.click(&format!("#screen-menu [data-action={action}]"));
    }

    /// Starts the cluster from the sandbox's form, pauses it, and rewinds to the start. That closes the drawer.
    #[track_caller]
    pub fn run_cluster(&self) {
        self.pause();
        self.open_drawer("setup");
        self.click("[data-action=run-cluster]");
        self.see_no(".drawer");
        self.pause();
        self.press_shortcut("Home");
        self.see(".sandbox[data-event='0'][data-us='0']");
    }

    /// Restarts the sandbox with a different cluster.
    #[track_caller]
    pub fn set_up(&self, servers: u64, clients: u64, mutant: &str) {
        self.fill("servers", &servers.to_string());
        self.fill("clients", &clients.to_string());
        self.fill("variant", mutant);
        self.run_cluster();
        self.until(
            "the new cluster",
            "all('[data-node^=n]').length === arg[0] && all('[data-node^=c]').length === arg[1]",
            json!([servers, clients]),
        );
    }

    /// Sets a field in the sandbox's form.
    #[track_caller]
    pub fn fill(&self, name: &str, value: &str) {
        if self.count("form.setup") == 0 {
            self.open_drawer("setup");
        }
        self.choose(&format!("form.setup [name={name}]"), value);
    }

    /// The digest of the world at the cursor.
    #[track_caller]
    pub fn digest(&self) -> String {
        self.clock();
        self.value("one('[data-digest]').dataset.digest", Value::Null).as_str().unwrap_or_default().to_owned()
    }

    /// Opens the share dialog, reads the link, and closes the dialog.
    #[track_caller]
    pub fn link(&self) -> String {
        if self.count(".sandbox") == 0 {
            self.use_menu("share");
        } else {
            self.click("[data-action=share]");
        }
        let link = self.until("a link", "one('dialog [name=link]')?.value", Value::Null);
        self.press("Escape");
        self.see_no("dialog[open]");
        link.as_str().unwrap_or_default().to_owned()
    }

    /// Waits until the speed menu shows this text.
    #[track_caller]
    pub fn speed_is(&self, words: &str) {
        let chosen = "one('[data-action=speed]').selectedOptions[0].textContent === arg";
        self.in_tab("timeline", || self.until(&format!("the speed to be {words}"), chosen, words));
    }

    /// Chooses the highest speed.
    pub fn full_speed(&self) {
        self.press_repeatedly("]", 4);
    }

    /// Starts playback.
    #[track_caller]
    pub fn play(&self) {
        if self.count(".screen[data-playing=true]") == 0 {
            self.click("[data-main=play]");
        }
    }

    /// Pauses playback. It can end by itself at any moment, and a real click would then start it again.
    #[track_caller]
    pub fn pause(&self) {
        self.until(
            "a pause",
            "one('.screen[data-playing=false]') != null || void one('[data-main=pause]').click()",
            Value::Null,
        );
    }

    /// Reads the cursor's position.
    #[track_caller]
    pub fn clock(&self) -> Clock {
        let data = self.until("the clock", "one('[data-digest]') && { ...one('[data-digest]').dataset }", Value::Null);
        let number = |key: &str| data[key].as_str().and_then(|number| number.parse().ok());
        let read = || Some(Clock { event: number("event")?, events: number("events")?, us: number("us")? });
        read().unwrap_or_else(|| self.fail("a clock with numbers", &data.to_string()))
    }

    /// Waits until the cursor is after this event.
    #[track_caller]
    pub fn at_event(&self, event: u64) {
        self.see(&format!("[data-digest][data-event='{event}']"));
    }

    /// Presses a key without a focused control, which might use the key itself.
    #[track_caller]
    pub fn press_shortcut(&self, key: &str) {
        self.value("document.activeElement.blur()", Value::Null);
        self.press(key);
    }

    /// Clicks a button if the page has it, and otherwise presses its shortcut.
    #[track_caller]
    fn click_or_press(&self, button: &str, key: &str) {
        if self.count(button) > 0 { self.click(button) } else { self.press_shortcut(key) }
    }

    /// Steps forward one event.
    #[track_caller]
    pub fn forward(&self) {
        let before = self.clock().event;
        self.click_or_press("[data-action=forward]", "ArrowRight");
        self.at_event(before + 1);
    }

    /// Steps forward this many events.
    #[track_caller]
    pub fn forward_by(&self, events: u64) {
        (0..events).for_each(|_| self.forward());
    }

    /// Steps back one event. The sandbox's own *Back* takes back a whole press.
    #[track_caller]
    pub fn back(&self) {
        let before = self.clock().event;
        self.click_or_press(":is(.controls, .screen:not(.sandbox)) [data-action=back]", "ArrowLeft");
        self.at_event(before - 1);
    }

    /// The running leader with the highest term, if there is one.
    #[track_caller]
    pub fn leader(&self) -> Option<Leader> {
        leader(&self.value(LEADERS, 0))
    }

    /// Waits for a leader in a term later than `term`.
    #[track_caller]
    pub fn leader_after(&self, term: u64) -> Leader {
        let found = self.until(&format!("a leader after term {term}"), &format!("({LEADERS})[0]"), term);
        leader(&json!([found])).unwrap_or_else(|| self.fail("a leader with a term", &found.to_string()))
    }

    /// Waits until a node is `up`, `paused`, `isolated`, `deaf` or `down`.
    #[track_caller]
    pub fn node_is(&self, node: &str, status: &str) {
        self.see(&format!("[data-node={node}][data-status={status}]"));
    }

    /// Finds a message of this kind that is in flight and isn't covered by anything.
    #[track_caller]
    pub fn reachable_message(&self, kind: &str) -> Option<String> {
        let found = self.value(
            "all(`.letter.flying[data-message*=' ${arg}#']`).filter(message => {
                const box = message.getBoundingClientRect();
                const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
                return message.contains(top);
            }).map(message => message.dataset.message)[0] ?? null",
            kind,
        );
        found.as_str().map(str::to_owned)
    }

    /// Clicks the head of a node's card, because its middle can have the buttons of moves.
    #[track_caller]
    pub fn click_card(&self, node: &str) {
        const HEAD: &str = "(head => {
            head.scrollIntoView({ block: 'nearest', behavior: 'instant' });
            const { x, y, width, height } = head.getBoundingClientRect(), at = [x + width / 2, y + height / 2];
            return document.elementFromPoint(...at) === one(`${arg} .tap`) && at;
        })(one(`${arg} .head`))";
        let at = self.until(&format!("to click {node}"), HEAD, format!("[data-node={node}]"));
        let at = serde_json::from_value(at).expect("a point");
        self.drag(at, at);
    }

    /// Selects a node's card in the sandbox.
    #[track_caller]
    pub fn select_card(&self, node: &str) {
        self.click_card(node);
        self.see(&format!("[data-node={node}] .tap[aria-pressed=true]"));
    }

    /// Selects a letter in the sandbox. Other letters can cover it, so this uses the keyboard.
    #[track_caller]
    pub fn select_letter(&self, id: &str) {
        let letter = format!("[data-message='{id}']");
        self.until(&format!("the focus on {id}"), "(one(arg).focus(), document.activeElement === one(arg))", letter);
        self.press("Enter");
        self.see(&format!(".narration [data-act='duplicate {id}']"));
    }

    /// Performs the action with this label on the sandbox's stage: selects its card or letter, and makes the move.
    #[track_caller]
    pub fn act(&self, label: &str) {
        let (before, words) = (self.clock().event, Vec::from_iter(label.split(' ')));
        match words[..] {
            ["deliver" | "drop" | "duplicate" | "delay", link, name, ..] => {
                self.select_letter(&format!("{link} {name}"))
            }
            [_, nodes, ..] => self.select_card(nodes.split(['|', '>']).next().unwrap_or_default()),
            _ => self.fail(&format!("a control for “{label}”"), "it isn't a label"),
        }
        match words[0] {
            "drop" => self.click("[data-move=drop]"),
            "cut" | "heal" => self.choose(".narration [name=link]", label),
            _ => self.click(&format!(".narration [data-act='{label}']")),
        }
        self.at_event(before + 1);
    }

    /// Sets a field, and fires the same events as typing or selecting. A list has to have this option.
    #[track_caller]
    pub fn choose(&self, css: &str, value: &str) {
        const SET: &str = "(field => {
            field.value = arg[1];
            if (field.value !== arg[1]) throw `it only has ${[...field.options].map(option => option.value)}`;
            return ['input', 'change'].map(kind => field.dispatchEvent(new Event(kind, { bubbles: true })));
        })(one(arg[0]))";
        self.see(css);
        self.until(&format!("to choose “{value}” in {css}"), SET, json!([css, value]));
    }

    /// Sends a typed request from a client's form in the drawer.
    #[track_caller]
    pub fn send_request(&self, client: &str, request: &str) {
        self.inspect(client);
        self.click("form.request input");
        self.value("one('form.request input').select()", Value::Null);
        self.type_in(request);
        self.press("Enter");
    }

    /// The labels of the listed events, latest first.
    #[track_caller]
    pub fn events(&self) -> Vec<String> {
        let labels = "one('.events') && all('.event[data-event] .label').map(label => label.textContent)";
        let labels = self.in_tab("state", || self.until("the events", labels, Value::Null));
        serde_json::from_value(labels).expect("texts")
    }

    /// Waits until the last event before the cursor is a manual action with this label.
    #[track_caller]
    pub fn just_did(&self, label: &str) {
        let what = format!("“{label}” to be the last event and a manual action");
        self.in_tab("state", || self.until(&what, "one('.event.at:has(.hand) .label')?.textContent === arg", label));
    }

    /// The branches, oldest first.
    #[track_caller]
    pub fn branches(&self) -> Vec<Branch> {
        const BRANCHES: &str = "all('[data-branch]').map(branch => [Number(branch.dataset.branch),
            branch.title, branch.getAttribute('aria-pressed') === 'true'])";
        let listed = self.in_tab("timeline", || self.value(BRANCHES, Value::Null));
        assert_ne!(listed, json!([]), "every run has a branch");
        let rows: Vec<(u64, String, bool)> = serde_json::from_value(listed).expect("branches");
        rows.into_iter().map(|(id, tooltip, here)| Branch { id, tooltip, here }).collect()
    }

    /// Waits until there are `count` branches and the cursor is on the newest. Returns that branch.
    #[track_caller]
    pub fn new_branch(&self, count: usize) -> Branch {
        let is_on_newest =
            "all('[data-branch]').length === arg && all('[data-branch]').at(-1).matches('[aria-pressed=true]')";
        let newest = self.in_tab("timeline", || {
            self.until(&format!("branch {count}"), is_on_newest, count);
            self.branches().pop()
        });
        newest.unwrap_or_else(|| self.fail("a branch", "there is none"))
    }
}

/// The name and term of each running leader with a term later than `arg`, highest term first.
const LEADERS: &str = "all('.seat.leader:not([data-status=down], [data-status=paused])')
    .map(card => [card.dataset.node, Number(card.textContent.match(/term (\\d+)/i)?.[1])])
    .filter(([, term]) => term > arg).sort((a, b) => b[1] - a[1])";

fn leader(leaders: &Value) -> Option<Leader> {
    Some(Leader { node: leaders[0][0].as_str()?.to_owned(), term: leaders[0][1].as_u64()? })
}
