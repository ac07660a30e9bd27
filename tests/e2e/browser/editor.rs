//! An instructor writes a lesson in the page, without a text editor.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test};
use serde_json::{Value, json};

use crate::{
    class::{empty_folder, enter_name, field},
    search,
    walk::screen::{answer, go_on_to_letter, go_on_until, press_main},
};

/// Chooses the option with these words in one of the editor's lists.
fn choose(page: &Page, name: &str, words: &str) {
    const CHOOSE: &str = "(list => { const index = [...list?.options ?? []].findIndex(it => it.text.includes(arg[1]));
        if (index >= 0) { list.selectedIndex = index; list.dispatchEvent(new Event('change', { bubbles: true })); }
        return index >= 0; })(all(`.forms [name=${arg[0]}]`).at(-1))";
    page.until(&format!("“{words}” in {name}"), CHOOSE, json!([name, words]));
}

/// Replaces the text in a field.
pub fn write(page: &Page, css: &str, text: &str) {
    page.click(&format!(".forms {css}"));
    page.value("document.activeElement.select()", Value::Null);
    page.type_in(text);
}

fn works(page: &Page) {
    page.see(".review[data-problems='0']");
    page.see_no(".review [data-refused]");
}

fn titles(page: &Page, expected: &[&str]) {
    let titles = "all('.outline li span').slice(1).map(it => it.textContent).join() === arg.join()";
    page.until(&format!("the steps {expected:?}"), titles, expected);
}

fn edit_copy(page: &Page, lesson: &str) {
    page.go(&format!("#/lesson/{lesson}"));
    page.see("[data-main]");
    page.use_menu("teach");
    page.click("[data-action=edit]");
    page.click("[data-action=copy-lesson]");
    works(page);
}

/// Lets the search find a double charge, and makes that the puzzle of a new lesson.
fn start_lesson(page: &Page) {
    page.open_ready_sandbox("rpc");
    search::open_dialog(page, "forgets-calls");
    search::begin(page);
    page.click("[data-action=show-found]");
    page.see(".screen[data-playing=true]");
    page.use_menu("teach");
    page.click("[data-action=capture]");
    page.must_be_accessible("making a puzzle");
    page.click("[data-action=new-lesson]");
    works(page);
}

/// The fields for messages arrive later. If that replaced the others, somebody who's typing would lose letters.
fn open_lessons_own_fields(page: &Page) {
    const KEEP_FIRST_FIELD: &str = "new MutationObserver(() => { window.firstField ??= one('[name=name-c1]'); })
        .observe(one('.forms'), { childList: true, subtree: true })";
    page.value(KEEP_FIRST_FIELD, Value::Null);
    page.click("[data-open-step=lesson]");
    page.see("[name=name-Call]");
    assert_eq!(page.value("firstField.isConnected", Value::Null), true, "the field was replaced");
}

fn write_lesson(page: &Page) {
    write(page, "[name=title]", "Pay twice");
    write(page, "[name=part-goal]", "Make **her** pay.");
    page.read(".preview .aim b", "her");
    page.click("[name=allow-drop]");
    page.read(".solver li", "Drop: Reply");
    page.must_be_accessible("a puzzle in the editor");

    choose(page, "add-step", "Fix");
    page.see("[data-holds=true]");
    page.click("[data-action=add-answer]");
    works(page);
    assert_eq!(page.count("[data-holds=true]"), 1, "only the correct protocol holds");

    choose(page, "add-step", "Question");
    page.read(".review", "An answer has no text yet");
    write(page, "[name=question]", "Who knows?");
    write(page, "[data-answer-id=answer-1] [name=answer]", "Ada");
    write(page, "[data-answer-id=answer-2] [name=answer]", "The shop");
    page.click("[data-answer-id=answer-2] [name=right]");

    open_lessons_own_fields(page);
    write(page, "[name=name-c1]", "Ada");
    page.click("[data-action=add-stake]");
    page.read(".preview [data-node=c1]", "Ada");
    page.see(".preview [data-stake]");
    works(page);
    page.must_be_accessible("the lesson's own fields");
}

/// Returns the student's hand-in as a link.
fn solve(page: &Page, link: &str) -> String {
    page.follow(link);
    page.read("[data-step=puzzle-1] .aim", "Make her pay.");
    page.hurry();
    page.click("[data-move=button-1]");
    // This isn't the search's run, which fires a timer early.
    go_on_to_letter(page, "[data-message='n1>c1 Reply#1']");
    page.click("[data-move=drop]:enabled");
    go_on_until(page, "a win", "main === 'leave'");
    for right in ["fix-1", "answer-2"] {
        press_main(page, "leave");
        answer(page, right);
        go_on_until(page, "the verdict", "main === 'leave'");
    }
    page.click("[data-action=hand-in]");
    enter_name(page, "Grace");
    field(page, "hand-in-link")
}

#[browser_test(LAPTOP.still())]
fn a_lesson_is_written_assigned_solved_and_graded_in_the_page(page: &Page) {
    start_lesson(page);
    write_lesson(page);
    page.reload();
    titles(page, &["Pay twice", "Fix", "Question"]);
    let has_progress = "Object.keys(localStorage).some(key => /^quorum.(progress|work)/.test(key))";
    assert_eq!(page.value(has_progress, Value::Null), false, "the preview isn't a learner's work");
    works(page);
    page.click("[data-action=assign]");
    let (link, frame) = (field(page, "lesson-link"), field(page, "embed-step"));
    let packed = crate::sharing::unpack_link(&link);
    assert!(packed.contains(r#""solution": []"#), "the link has no solution: {packed}");

    let hand_in = solve(page, &link);
    page.follow(&hand_in);
    page.read("[data-file=link]", "Grace");
    page.see("[data-file=link] .solved");

    page.follow(frame.split('"').nth(1).expect("an address"));
    page.see("[data-step=puzzle-1]");
    assert_eq!(page.value("all('.steps, .brand').some(it => it.checkVisibility())", Value::Null), false);
}

#[browser_test(LAPTOP.still())]
fn a_copy_of_a_lesson_can_be_reordered_undone_downloaded_and_deleted(page: &Page) {
    let folder = empty_folder("editor-copy");
    edit_copy(page, "test-shop");
    let steps = ["You’re the network", "Now fix it", "One more trick"];
    let last = page.text(".outline li:last-child span");
    page.click("[data-action=move-down]");
    page.read(".review", "Step 1:");
    titles(page, &[steps[1], steps[0], steps[2], &last]);
    page.click("[data-action=undo]");
    works(page);
    page.click("[name=allow-drop]");
    page.read(".review [data-refused]", "can’t be won");
    page.click("[data-action=undo]");
    works(page);

    page.look_on(PHONE.still());
    page.must_fit("the editor");
    page.click("[data-action=preview]");
    page.see(".preview .letter.in-hand");
    page.look_on(LAPTOP.still());

    page.download_into(&folder);
    page.click("[data-action=assign]");
    for (nth, name) in [(1, "lesson.json"), (2, "en.md"), (3, "zh.md")] {
        page.click(&format!("[data-action=download-file]:nth-child({nth})"));
        let original = page.site_file(&format!("lessons/test-shop/{name}"));
        let saved = page.downloaded(&folder.join(name));
        let steps = |json: &str| json.parse::<Value>().ok().map(|lesson| lesson["steps"].clone());
        assert!(saved == original || steps(&saved).is_some() && steps(&saved) == steps(&original), "{name}");
    }
    assert!(page.downloaded(&folder.join("lesson.json")).contains(r#""id": "lesson-"#));
    page.go("#/edit");
    page.must_be_accessible("the drafts");
    page.click("[data-action=delete-draft]");
    page.see_no("[data-draft]");
    page.click("[data-action=restore-draft]");
    page.read("[data-draft] a", "A test shop");
}

#[browser_test(LAPTOP.still())]
fn the_preview_only_offers_a_card_that_has_a_move(page: &Page) {
    edit_copy(page, "test-shop");
    // No node is down, so none can be restarted.
    page.click("[name=allow-restart]");
    page.click("[name=allow-crash]");
    page.see(".preview [data-node=n1] [data-move=crash]:enabled");
    page.see_no(".preview :is([data-move=restart], .tap)");
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn a_lab_gets_another_write_step(page: &Page) {
    edit_copy(page, "lab-at-most-once");
    choose(page, "add-step", "Code");
    page.read(".outline [aria-current] b", "2");
    works(page);
    choose(page, "contract", "lock");
    page.read(".review", "Step 2:");
    let paste = "(field => { field.value = arg; field.dispatchEvent(new InputEvent('input', { bubbles: true })); })
        (one('.forms [name=solution]'))";
    page.value(paste, include_str!("../../../lessons/lab-lock/solution.js"));
    works(page);
    page.must_be_accessible("a lab in the editor");
}

#[browser_test(Screen { width: 1280, height: 800, ..LAPTOP.still() })]
fn a_level_looks_in_the_editor_as_it_does_on_the_board(page: &Page) {
    page.go("#/board/invent-lock?step=two-likes&make-level");
    page.choose("[name=goal]", "two-likes");
    page.click("[data-action=new-lesson]");
    page.read(".desk .budgets", "Bob: Like");
    page.until("a board with room for two people", "one('.preview .lanes')?.getBoundingClientRect().width > 700", "");
    page.click("[data-action=add-level]");
    page.see("[data-tab=level][aria-pressed=true]");
}
