//! Walks through a lesson from its first step to its last page, on a laptop and on a phone.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::Value;

/// Something that a learner does in a step.
#[derive(Clone, Copy)]
pub enum LearnerAction {
    /// Chooses this answer.
    Answer(&'static str),
    /// Presses the step's button.
    Go,
    /// Starts playback.
    Play,
    /// Plays until this selector is visible, then pauses.
    PlayUntil(&'static str),
    /// Plays until this hint appears, then pauses.
    PlayUntilHint(&'static str),
    /// Sets a server's clock back, from its card.
    ClockBack(&'static str),
    /// Drops the message with this name.
    DropMessage(&'static str),
    /// Waits until the note with this ID has stopped the run.
    StopAt(&'static str),
    /// Crashes a server, from its card.
    Crash(&'static str),
    /// Isolates a server from the inspector, because a message can cover its links on a small stage.
    CutOff(&'static str),
    /// Restarts a server, from its card.
    Restart(&'static str),
    /// Pauses a node, from its card.
    Pause(&'static str),
    /// Resumes a paused node, from its card.
    Resume(&'static str),
    /// Cuts a link, such as `n1|n3`, in both directions.
    Cut(&'static str),
    /// Heals all cut links, from the list of faults.
    HealAll,
    /// Sends the first request that a client's card offers.
    Request(&'static str),
    /// Sends the nth request on a client's card, counting from 1.
    NthRequest(&'static str, u8),
    /// Types a request into a client's card, and sends it.
    Type(&'static str, &'static str),
    /// Clicks something on the stage.
    Click(&'static str),
    /// Waits until an element shows this text.
    Read(&'static str, &'static str),
    /// Starts the step's search, and waits for this result: `found` or `complete`.
    Search(&'static str),
    /// Chooses an action from the list in manual mode.
    Choose(&'static str),
}

/// Walks through a lesson at both widths. `steps` has each step's ID and the actions to take in it.
pub fn walk(lesson: &str, steps: &[(&str, &[LearnerAction])]) {
    for (screen, width) in [(LAPTOP, "wide"), (PHONE, "narrow")] {
        visit(&format!("{lesson}-{width}"), screen.still(), |page| {
            page.go(&format!("lessons/{lesson}/"));
            walk_steps(page, screen, lesson, steps);
        });
    }
}

/// Walks through a lesson, from the start page and back to it.
pub fn walk_on(page: &Page, screen: Screen, lesson: &str, steps: &[(&str, &[LearnerAction])]) {
    page.click(&format!(".tracks a[href$='/lessons/{lesson}/']"));
    walk_steps(page, screen, lesson, steps);
    page.go("#/");
    page.read(&format!("[data-card='{lesson}']"), if screen.language == "en-US" { "finished" } else { "已完成" });
}

fn walk_steps(page: &Page, screen: Screen, lesson: &str, steps: &[(&str, &[LearnerAction])]) {
    page.see(".lesson");
    page.full_speed();
    for (step, actions) in steps {
        page.see(&format!(".lesson[data-step={step}]"));
        for action in *actions {
            action.perform(page);
        }
        page.until(&format!("{step} to be done"), "one('.lesson').dataset.done === 'true'", "");
        page.show("Lesson");
        page.must_fit(&format!("{step}, {} px wide", screen.width));
        page.click(".foot [data-next]");
    }
    page.see("[data-ending]");
    let answers =
        steps.iter().flat_map(|(_, actions)| *actions).filter(|action| matches!(action, LearnerAction::Answer(_)));
    if answers.count() > 1 {
        page.see(".first-answers");
    }
    if let Some(next) = next_lesson(page, lesson) {
        page.see(&format!("[data-next-lesson='{next}'][href$='/lessons/{next}/']"));
        page.must_fit("the end of a lesson");
    }
    // Progress is written a moment after it's shown, and the start page reads it once.
    page.until(
        "all steps to be stored",
        "JSON.parse(localStorage[`quorum.progress.${arg[0]}`] ?? '{}').done?.length === arg[1]",
        serde_json::json!([lesson, steps.len()]),
    );
    // The ending links to a sandbox for a specific protocol.
    assert!(
        page.count(".ending a[data-sandbox][href*='#/sandbox/']") > 0,
        "{lesson} should link to a protocol's sandbox"
    );
}

/// The lesson that comes after this one.
fn next_lesson(page: &Page, lesson: &str) -> Option<String> {
    let index: Value = serde_json::from_str(&page.site_file("lessons/index.json")).expect("JSON");
    let units = index["units"].as_array().expect("units").iter();
    let lessons = units.flat_map(|unit| unit["lessons"].as_array().expect("lessons")).filter_map(Value::as_str);
    lessons.skip_while(|id| *id != lesson).nth(1).map(str::to_owned)
}

impl LearnerAction {
    fn perform(self, page: &Page) {
        match self {
            LearnerAction::Answer(answer) => {
                page.show("Lesson");
                page.click(&format!("[data-answer='{answer}'] input"));
            }
            LearnerAction::Go => {
                page.show("Lesson");
                page.click("[data-go]");
            }
            LearnerAction::Click(css) => {
                page.show("Stage");
                page.click(css);
            }
            LearnerAction::Read(css, text) => page.read(css, text),
            LearnerAction::Play => {
                page.show("Stage");
                page.play();
            }
            LearnerAction::PlayUntil(css) => {
                page.show("Stage");
                page.play();
                page.see(css);
                page.pause();
            }
            LearnerAction::PlayUntilHint(hint) => {
                page.show("Stage");
                page.play();
                page.until(&format!("the hint {hint}"), "one(`[data-hint-words='${arg}']`)", hint);
                page.pause();
            }
            LearnerAction::ClockBack(server) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{server}']"));
                page.press_action('b');
            }
            LearnerAction::DropMessage(name) => {
                page.show("Stage");
                page.open_card(&format!("[data-message='{name}']"));
                page.press_action('x');
            }
            LearnerAction::StopAt(note) => {
                page.until(&format!("the note {note}"), "one(`[data-note-words='${arg}']`)", note);
                page.see(".app[data-playing=false]");
            }
            LearnerAction::CutOff(server) => {
                page.show("Inspector");
                page.click(&format!("[data-inspect={server}]"));
                page.click(&format!(".acts [data-act='isolate {server}']"));
                page.see(&format!(".acts [data-act='rejoin {server}']"));
            }
            LearnerAction::Crash(server) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{server}']"));
                page.press_action('x');
            }
            LearnerAction::Restart(server) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{server}']"));
                page.press_action('r');
            }
            LearnerAction::Pause(node) | LearnerAction::Resume(node) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{node}']"));
                page.press_action('p');
            }
            LearnerAction::HealAll => {
                page.show("Inspector");
                // The button that repairs everything or, if there is only one fault, that fault's button.
                page.click("#faults-title ~ button, .faults button");
            }
            LearnerAction::Cut(link) => {
                page.show("Stage");
                // By keyboard, because a message can cover the link.
                page.value("one(arg).focus() ?? true", format!("[data-link='{link}']"));
                page.press("x");
                page.just_did(&format!("cut {link}"));
            }
            LearnerAction::Search(end) => {
                page.show("Lesson");
                page.click("[data-go]");
                page.see(&format!(".lesson [data-search={end}]"));
            }
            LearnerAction::Choose(label) => {
                page.show("Stage");
                // A group's heading sticks to the top of the list, and can cover the row.
                let row = format!(".actions [data-choice='{label}']");
                page.see(&row);
                page.value("one(arg).scrollIntoView({ block: 'center' }) ?? true", row.as_str());
                page.click(&row);
                page.at_cursor(label);
            }
            LearnerAction::Request(client) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{client}']"));
                page.click(".card .samples button");
                page.see_no(".card");
            }
            LearnerAction::Type(client, request) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{client}']"));
                page.click(".card-request input");
                page.type_in(request);
                page.press("Enter");
                page.see_no(".card");
            }
            LearnerAction::NthRequest(client, position) => {
                page.show("Stage");
                page.open_card(&format!("[data-node='{client}']"));
                page.click(&format!(".card .samples button:nth-child({position})"));
                page.see_no(".card");
            }
        }
    }
}
