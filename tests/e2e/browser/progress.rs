//! A learner's saved progress: reloads, closed tabs, two tabs, resets and corrupt data.

use quorum_e2e::{LAPTOP, Page, browser_test, visit};
use serde_json::Value;

use crate::walk::screen::{answer, leave_step, play_step};

const KEY: &str = "quorum.progress.test-election";
const CARD: &str = "[data-card=test-election]";

/// Reads a key from local storage.
fn stored(page: &Page, key: &str) -> Option<String> {
    page.value("localStorage.getItem(arg)", key).as_str().map(str::to_owned)
}

/// Puts the lesson on the start page, in the unit that a newcomer sees.
fn list(page: &Page) {
    page.host_lists("remote-calls", "test-election");
}

/// Completes the lesson's first two steps.
fn complete_two_steps(page: &Page) {
    page.go("#/lesson/test-election");
    page.see("[data-step=first-leader]");
    page.full_speed();
    leave_step(page);
    answer(page, "never");
    page.see("[data-step=one-leader-a-term][data-done=true]");
}

#[browser_test(LAPTOP.still())]
fn progress_survives_a_reload_and_a_closed_tab(page: &Page) {
    list(page);
    page.go("#/lesson/test-election");
    page.see("[data-step=first-leader]");
    assert_eq!(stored(page, KEY), None, "opening a lesson doesn't save progress");
    complete_two_steps(page);
    // Progress is saved when a step is done, not on unload, because a tab can close at any time.
    let text = stored(page, KEY).unwrap_or_default();
    assert_eq!(
        text,
        r#"{"format":2,"done":["first-leader","one-leader-a-term"],"first-answers":{"one-leader-a-term":true},"open":"one-leader-a-term"}"#
    );
    page.reload();
    page.see("[data-step=one-leader-a-term][data-done=true]");

    page.go_to_step("crash-the-leader");
    page.see("[data-step=crash-the-leader]");
    page.in_new_tab("#/lesson/test-election");
    page.see("[data-step=crash-the-leader]");
    page.see("[data-step=crash-the-leader][data-done=false]");
    page.go("#/");
    page.read(CARD, "step 3 of 10");
    page.click("[data-today=continue]");
    page.see("[data-step=crash-the-leader]");
}

#[browser_test(LAPTOP.still())]
fn a_wrong_first_answer_survives_a_reload(page: &Page) {
    page.go("#/lesson/test-election");
    page.store(KEY, r#"{"format":2,"done":["first-leader"],"open":"one-leader-a-term"}"#);
    page.reload();
    page.see("[data-step=one-leader-a-term]");
    answer(page, "timers");
    page.see("[data-done=false] [data-verdict=wrong]");
    page.see("[data-answer=timers] .tried");
    page.reload();
    page.see("[data-step=one-leader-a-term][data-done=false]");
    answer(page, "never");
    page.see("[data-step=one-leader-a-term][data-done=true]");
    page.see(".steps [data-go-step=one-leader-a-term][aria-label*=wrong]");
}

/// Each tab adds the steps that it completed, and never removes any.
#[browser_test(LAPTOP.still())]
fn two_tabs_do_not_overwrite_each_others_progress(page: &Page) {
    complete_two_steps(page);
    // Meanwhile another tab went further.
    let further = r#"{"format":2,"done":["first-leader","one-leader-a-term","crash-the-leader","split-vote"],"open":"cut-off-a-minority"}"#;
    page.store(KEY, further);
    leave_step(page);
    page.see("[data-step=crash-the-leader]");
    play_step(page);
    page.see("[data-step=crash-the-leader][data-done=true]");
    let text = stored(page, KEY).unwrap_or_default();
    assert!(text.contains("split-vote"), "the other tab's progress was lost: {text}");
    assert_eq!(text.matches("crash-the-leader").count(), 2, "once done, once open: {text}");
}

/// The first storage format is still supported. Completed steps are kept even if the lesson's steps have changed.
#[browser_test(LAPTOP.still())]
fn older_progress_is_read(page: &Page) {
    list(page);
    page.see(".units a");
    page.store(KEY, r#"{"step":2,"done":2,"of":8}"#);
    page.reload();
    page.read(CARD, "step 3 of 10");
    page.go("#/lesson/test-election");
    page.see("[data-step=crash-the-leader]");

    page.store(KEY, r#"{"format":2,"done":["first-leader","heal","gone-by-now"],"open":"gone-by-now"}"#);
    page.reload();
    page.see("[data-step=one-leader-a-term][data-done=false]");
    page.see(".steps .done [data-go-step=heal]:enabled");
    page.see(".steps [data-go-step=crash-the-leader]:disabled");
    answer(page, "never");
    page.see("[data-step=one-leader-a-term][data-done=true]");
    let text = stored(page, KEY).unwrap_or_default();
    assert!(text.contains("gone-by-now") && text.contains("heal"), "some progress was lost: {text}");
}

/// The focus stays in the same place on the card.
#[browser_test(LAPTOP.still())]
fn a_reset_from_the_card_can_be_undone(page: &Page) {
    list(page);
    page.see(".units a");
    page.see_no("[data-action=forget]");
    let text = r#"{"format":2,"done":["first-leader"],"open":"one-leader-a-term"}"#;
    page.store(KEY, text);
    page.reload();
    page.read(CARD, "step 2 of 10");
    page.tab_and_enter(&format!("{CARD} [data-action=forget]"));
    page.read(CARD, " min");
    page.read(CARD, "Your progress has been reset.");
    assert_eq!(stored(page, KEY), None);
    page.focus_on("[data-action=undo]");
    page.press("Enter");
    page.read(CARD, "step 2 of 10");
    page.focus_on("[data-action=forget]");
    assert_eq!(stored(page, KEY).as_deref(), Some(text));
    page.click("[data-action=forget]");
    page.reload();
    page.see(".units a");
    page.see_no("[data-card] [data-action=undo], [data-action=forget]");
}

#[browser_test(LAPTOP.still())]
fn starting_a_lesson_over_asks_for_confirmation(page: &Page) {
    let ask_to_forget = || {
        crate::keyboard::press_earlier(page, "[data-action=lesson-menu]");
        page.tab_and_enter("[data-action=forget]");
    };
    complete_two_steps(page);
    ask_to_forget();
    page.read("dialog[open]", "This deletes your progress");
    page.press("Escape");
    page.see_no("dialog");
    page.focus_on("[data-action=lesson-menu]");
    page.see("[data-step=one-leader-a-term][data-done=true]");

    ask_to_forget();
    page.tab_and_enter("[data-action=start-over]");
    page.see_no("dialog");
    page.see("[data-step=first-leader][data-done=false]");
    page.focus_on("[data-step=first-leader] :is(.aim, [data-main])");
    page.at_event(0);
    assert_eq!(stored(page, KEY), None);
    page.see_no(".steps .done");
    page.reload();
    page.see("[data-step=first-leader][data-done=false]");
    // New progress is saved again.
    complete_two_steps(page);
    assert!(stored(page, KEY).is_some_and(|text| text.contains("one-leader-a-term")));
}

/// The page reports the problem, keeps a copy of the corrupt data, and continues to work.
#[browser_test(LAPTOP.still())]
fn corrupt_progress_is_reported_and_backed_up(page: &Page) {
    const BACKUP_KEY: &str = "quorum.progress.test-election.damaged";
    list(page);
    page.see(".units a");
    let damaged = r#"{"format":2,"done":["first-leader""#;
    page.store(KEY, damaged);
    page.store("quorum.progress.lab-lock", damaged);
    page.reload();
    page.read("[data-card=lab-lock] .note", "can’t be read");
    page.see(".welcome");
    page.click(&format!("{CARD} a"));
    page.read("[data-notice]", "can’t be read");
    page.see("[data-step=first-leader][data-done=false]");
    assert_eq!(stored(page, KEY).as_deref(), Some(damaged), "nothing is written until there is new progress");
    page.click("[data-notice] button");
    page.see_no("[data-notice]");
    complete_two_steps(page);
    assert_eq!(stored(page, BACKUP_KEY).as_deref(), Some(damaged));
    assert!(stored(page, KEY).is_some_and(|text| text.contains("one-leader-a-term")));

    // A second corrupt value doesn't overwrite the first backup.
    page.store(KEY, "more damage");
    page.reload();
    complete_two_steps(page);
    assert_eq!(stored(page, BACKUP_KEY).as_deref(), Some(damaged));
    assert_eq!(stored(page, &format!("{BACKUP_KEY}-2")).as_deref(), Some("more damage"));
}

/// The lesson still works if storage is full or blocked. The page warns once that progress will be lost.
#[test]
fn full_or_blocked_storage_is_reported_once() {
    const FULL: &str = "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError') }";
    const FORBIDDEN: &str = "Object.defineProperty(window, 'localStorage',
        { get: () => { throw new DOMException('no', 'SecurityError') } })";
    for (name, script) in [("full", FULL), ("forbidden", FORBIDDEN)] {
        visit(&format!("progress-{name}"), LAPTOP.still(), |page| {
            page.see(".units a");
            page.value(&format!("(() => {{ {script} }})()"), Value::Null);
            complete_two_steps(page);
            page.read("[data-notice]", "your progress will be lost");
            page.click("[data-notice] button");
            page.see_no("[data-notice]");
            leave_step(page);
            page.see("[data-step=crash-the-leader]");
            play_step(page);
            page.see("[data-step=crash-the-leader][data-done=true]");
            page.see_no("[data-notice]");
        });
    }
}

/// A broken lesson's card shows the file, the position and how to fix it. The rest of the page works.
#[browser_test(LAPTOP.still())]
fn a_broken_lesson_does_not_affect_the_others(page: &Page) {
    list(page);
    page.see(".units a");
    page.host_gives(
        "/index.json",
        r#"{"units":[{"id":"of-ours","lessons":["bad-words","test-election"]},{"id":"locks","lessons":["bad-json","../x","nowhere"]}]}"#,
    );
    page.host_gives("/bad-json/lesson.json", "{\n  \"format\": 1,\n  \"id\": 7\n}");
    page.host_gives("/bad-json/en.md", "# Title");
    page.host_gives("/bad-words/lesson.json", &page.site_file("lessons/test-election/lesson.json"));
    page.host_gives("/bad-words/en.md", "## first-leader\n### A title\n");
    page.host_loses(Some("/nowhere/lesson.json"));
    page.reload();
    page.read("[data-card=bad-json] [role=alert]", "bad-json/lesson.json: line 3, column 9: invalid type: integer");
    page.read(
        "[data-card=bad-words] [role=alert]",
        "bad-words/en.md, line 1: the lesson has no title. Start the file with",
    );
    page.read("[data-card='../x'] [role=alert]", "“../x” in lessons/index.json");
    page.read("[data-card=nowhere] [role=alert]", "lessons/nowhere/lesson.json couldn’t be loaded (error 404)");
    page.read(CARD, "A test election");
    page.read("[data-unit=of-ours] h3", "of-ours");
    page.must_be_accessible("the start page with broken lessons");
    page.read(".hero .btn.primary", "Start “A test election”");
    page.go("#/lesson/bad-json");
    page.read(".notice", "bad-json/lesson.json: line 3, column 9");
    page.click(".notice a.btn");
    page.go(super::learner::LESSON);
    page.see("[data-step=first-leader]");
}
