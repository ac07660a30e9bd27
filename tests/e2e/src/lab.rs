//! Page helpers for the lab's controls and concepts: leaders, branches, events and cards.

use serde_json::{Value, json};

use crate::Page;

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

impl Page {
    /// Goes to the sandbox and waits for its cluster.
    #[track_caller]
    pub fn open_sandbox(&self) {
        self.go("#/sandbox");
        self.see(".transport");
        // The page inspects the first node one frame later, which would undo a click on another one.
        self.until("the inspector", "one('#state-title') != null", Value::Null);
    }

    /// Opens a lesson's first edition at a step. The steps in `done` count as done.
    #[track_caller]
    pub fn open_step(&self, lesson: &str, done: &[&str], step: &str) {
        let progress = serde_json::json!({ "format": 2, "done": done, "open": step }).to_string();
        self.store(&format!("quorum.progress.{lesson}"), &progress);
        self.go(&format!("#/lesson/{lesson}?edition=1"));
        self.see(&format!("[data-step={step}]"));
        self.see(".node-card, [data-open-view]");
    }

    /// Shows a pane of the sandbox or of a lab on a narrow screen, such as `Lesson`, `Stage` or `Inspector`.
    #[track_caller]
    pub fn show(&self, pane: &str) {
        self.see(":is(.app, .screen):not(:has([data-loading]))");
        // Three tabs are also found by their icons, because tests in other languages need them.
        let find_tab = "all('.tab-bar button').findIndex(tab => tab.checkVisibility()
            && (tab.textContent.trim() === arg
                || tab.innerHTML.includes({ Lesson: '#i-book', Stage: '#i-cluster', Code: '#i-client' }[arg])))";
        let Ok(index) = usize::try_from(self.value(find_tab, pane).as_i64().unwrap_or(-1)) else { return };
        let tab = format!(".tab-bar button:nth-child({})", index + 1);
        self.click(&tab);
        self.see(&format!("{tab}[aria-current=page]"));
    }

    /// Opens a tab of a lesson's drawer: `rules`, `story`, `state` or `timeline`.
    #[track_caller]
    pub fn open_drawer(&self, tab: &str) {
        self.see("[data-main]");
        if self.count(".drawer") == 0 {
            self.click("[data-action=details]");
        }
        self.click(&format!(".drawer [data-tab={tab}]"));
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

    /// Chooses an item of a lesson's menu.
    #[track_caller]
    pub fn use_menu(&self, action: &str) {
        self.click("[data-action=lesson-menu]");
        self.click(&format!("#screen-menu [data-action={action}]"));
    }

    /// Starts the cluster from the sandbox's form, pauses it, and rewinds to the start.
    #[track_caller]
    pub fn run_cluster(&self) {
        self.pause();
        self.click("[data-action=run-cluster]");
        // If no event is scheduled, playback stops immediately.
        let runs = "one('.app[data-playing=true], [data-action=forward][aria-disabled=true]') != null";
        self.until("the new cluster to run", runs, Value::Null);
        self.pause();
        if self.clock().us > 0 {
            self.click("[data-action=start]");
        }
        self.see(".clock[data-event='0'][data-us='0']");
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

    /// Sets a field in the sandbox's form, and fires the same events as typing or selecting.
    #[track_caller]
    pub fn fill(&self, name: &str, value: &str) {
        let css = format!("form.setup [name={name}]");
        self.see(&css);
        self.value(
            "(field => { field.value = arg[1]; for (const kind of ['input', 'change'])
                field.dispatchEvent(new Event(kind, { bubbles: true })); })(one(arg[0]))",
            json!([css, value]),
        );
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
        if self.count(".screen") > 0 {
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
        self.until(&format!("the speed to be {words}"), chosen, words);
    }

    /// Chooses the highest speed.
    pub fn full_speed(&self) {
        self.press_repeatedly("]", 4);
    }

    /// Starts playback.
    #[track_caller]
    pub fn play(&self) {
        if self.count(".app[data-playing=true]") == 0 {
            self.click("[data-action=play]");
        }
    }

    /// Pauses playback.
    #[track_caller]
    pub fn pause(&self) {
        if self.count(".app[data-playing=true]") > 0 {
            self.click("[data-action=play]");
        }
        self.see(".app[data-playing=false]");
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

    /// Clicks the button that steps forward one event.
    #[track_caller]
    pub fn forward(&self) {
        let before = self.clock().event;
        self.click("[data-action=forward]");
        self.at_event(before + 1);
    }

    /// Clicks the button that steps back one event.
    #[track_caller]
    pub fn back(&self) {
        let before = self.clock().event;
        self.click("[data-action=back]");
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

    /// Waits until a node is `up`, `paused` or `down`.
    #[track_caller]
    pub fn node_is(&self, node: &str, status: &str) {
        self.see(&format!("[data-node={node}][data-status={status}]"));
    }

    /// Finds a message of this kind that is in flight and isn't covered by anything.
    #[track_caller]
    pub fn reachable_message(&self, kind: &str) -> Option<String> {
        let found = self.value(
            "all(`[data-message][data-kind=${arg}][data-status=flying]`).filter(message => {
                const box = message.getBoundingClientRect();
                const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
                return message.contains(top);
            }).map(message => message.dataset.message)[0] ?? null",
            kind,
        );
        found.as_str().map(str::to_owned)
    }

    /// Opens the card of a node, a message or a link with the mouse.
    #[track_caller]
    pub fn open_card(&self, css: &str) {
        self.click(css);
        self.see(".card");
    }

    /// Clicks the button on the open card that has this shortcut key.
    #[track_caller]
    pub fn press_action(&self, key: char) {
        self.click(&format!(".card [data-shortcut='{key}']"));
        self.see_no(".card");
    }

    /// The labels of the listed events, latest first.
    #[track_caller]
    pub fn events(&self) -> Vec<String> {
        strings(&self.value("all('[data-event] .label').map(label => label.textContent)", Value::Null))
    }

    /// Waits until the last event before the cursor is a manual action with this label.
    #[track_caller]
    pub fn just_did(&self, label: &str) {
        let what = format!("“{label}” to be the last event and a manual action");
        self.until(&what, "one('.controls .clock[data-manual=true]')?.dataset.label === arg", label);
    }

    /// Waits until the last event before the cursor has this label, whether it's manual or not.
    #[track_caller]
    pub fn at_cursor(&self, label: &str) {
        let what = format!("“{label}” to be the last event");
        self.until(&what, "one('.controls .clock')?.dataset.label === arg", label);
    }

    /// The branches, oldest first.
    #[track_caller]
    pub fn branches(&self) -> Vec<Branch> {
        let listed = self.value(
            "all('[data-branch]').map(branch => [Number(branch.dataset.branch),
                branch.title, branch.getAttribute('aria-pressed') === 'true'])",
            Value::Null,
        );
        let read = |branch: &Value| {
            Some(Branch {
                id: branch[0].as_u64()?,
                tooltip: branch[1].as_str()?.to_owned(),
                here: branch[2].as_bool()?,
            })
        };
        let rows = listed.as_array().map_or(&[][..], Vec::as_slice);
        rows.iter().map(read).collect::<Option<_>>().unwrap_or_else(|| self.fail("branches", &listed.to_string()))
    }

    /// Waits until there are `count` branches and the cursor is on the newest. Returns that branch.
    #[track_caller]
    pub fn new_branch(&self, count: usize) -> Branch {
        let is_on_newest =
            "all('[data-branch]').length === arg && all('[data-branch]').at(-1).matches('[aria-pressed=true]')";
        self.until(&format!("branch {count}"), is_on_newest, count);
        self.branches().pop().unwrap_or_else(|| self.fail("a branch", "there is none"))
    }

    /// Clicks a branch's button in the timeline.
    #[track_caller]
    pub fn go_to_branch(&self, id: u64) {
        self.click(&format!("[data-branch='{id}']"));
        self.see(&format!("[data-branch='{id}'][aria-pressed=true]"));
    }
}

/// The name and term of each running leader with a term later than `arg`, highest term first.
const LEADERS: &str = "all('[data-node][data-role=leader][data-status=up]')
    .map(node => [node.dataset.node, Number(node.querySelector('.pill-words')?.textContent.replace(/\\D/g, ''))])
    .filter(([, term]) => term > arg).sort((a, b) => b[1] - a[1])";

fn leader(leaders: &Value) -> Option<Leader> {
    Some(Leader { node: leaders[0][0].as_str()?.to_owned(), term: leaders[0][1].as_u64()? })
}

fn strings(values: &Value) -> Vec<String> {
    values.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}
