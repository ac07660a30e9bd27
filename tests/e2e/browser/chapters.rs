//! The chapters: their figures, their search, and the ways to them.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::finding::ask;

const FRAME: &str = "#figure-run li[aria-current]";
const NEXT: &str = "#figure-run [data-step='1']";
/// The screen in the main run's frame.
const STAGE: &str = "one('#figure-run iframe').contentDocument.querySelector('.screen')";

fn scroll_to_stage(page: &Page) {
    page.value("one('#figure-run').scrollIntoView()", Value::Null);
    page.see("#figure-run[data-live] [data-does=play]");
}

/// Waits until the stage has stopped at the end of a frame.
fn wait_for_frame(page: &Page, frame: usize) {
    let is_there = format!(
        "(({{ playing, event }}) => playing === 'false' && event === one('#figure-run').dataset.ends.split(' ')[arg])({STAGE}.dataset)"
    );
    page.until(&format!("the end of frame {frame}"), &is_there, frame);
}

#[browser_test(LAPTOP, PHONE.dark().still())]
fn a_figure_loads_in_view_and_is_played_frame_by_frame(page: &Page) {
    page.go("chapters/raft/#sources");
    page.must_be_accessible("a chapter");
    assert!(!page.requested().iter().any(|path| path.contains(".wasmz")), "no figure is in view");

    scroll_to_stage(page);
    page.read(FRAME, "n2 votes for n1 in term 1");
    page.click(NEXT);
    wait_for_frame(page, 1);
    page.click(NEXT);
    page.read(FRAME, "n1 becomes leader of term 1");
    wait_for_frame(page, 2);
    page.until("the leader's card", &format!("{STAGE}.querySelector('[data-node=n1].leader') != null"), Value::Null);
    page.press("ArrowLeft");
    wait_for_frame(page, 1);
    page.press_repeatedly("ArrowRight", 9);
    page.read(FRAME, "6/6");
    page.see(&format!("{NEXT}[data-does=again]"));
    page.click(&format!("{FRAME} .fired a"));
    page.read(".sheet :target", "Append.");
    page.see_no("#figure-run iframe");

    // The sandbox takes over where the figure stands.
    let end = page.value("Number(one('#figure-run').dataset.ends.split(' ').at(-1))", Value::Null);
    page.click("#figure-run .keys a");
    page.see(&format!(".sandbox[data-event='{end}'] [data-node=c1]"));
    page.forward();
}

#[browser_test(LAPTOP.still())]
fn a_double_click_on_play_skips_no_frame(page: &Page) {
    const DOUBLE_CLICK: &str = "[1, 2].map(detail => one(arg).dispatchEvent(new MouseEvent('click', { detail })))";
    page.go("chapters/raft/");
    scroll_to_stage(page);
    page.value(DOUBLE_CLICK, NEXT);
    page.read(FRAME, "1/6");
    // From then on, quick clicks are meant to skip.
    page.click(NEXT);
    page.value(DOUBLE_CLICK, NEXT);
    page.read(FRAME, "4/6");
}

#[browser_test(PHONE.still())]
fn a_run_without_a_rule_ends_with_the_harm_that_it_does(page: &Page) {
    let harm = "one('#figure-own-value iframe').contentDocument.querySelector('.harm')";
    page.go("chapters/paxos/#figure-own-value");
    page.click("#figure-own-value[data-live] [data-does=play]");
    assert_eq!(page.value(&format!("{harm} === null"), Value::Null), true);
    page.press("ArrowRight");
    page.until(
        "the broken guarantee",
        &format!("{harm}?.textContent === 'n1 learned A, but n2 learned B.'"),
        Value::Null,
    );
}

#[browser_test(LAPTOP.still())]
fn a_figure_speaks_its_chapters_language(page: &Page) {
    page.go("chapters-zh/raft/");
    scroll_to_stage(page);
    page.until("Chinese cards", &format!("{STAGE}.textContent.includes('跟随者')"), Value::Null);
}

#[browser_test(PHONE.still())]
fn pseudocode_leads_to_its_rule_and_to_the_real_code(page: &Page) {
    page.go("chapters/paxos/");
    page.click(".pseudocode a[href='#rule-promise']");
    page.read(".sheet :target", "Promise");
    page.click(".pseudocode .code[href$='#promise']");
    page.read("section:target mark", "fx.rule(\"promise\")");
    page.must_be_accessible("the code");
}

#[browser_test(PHONE.still())]
fn every_chapter_fits_a_phone_in_both_languages(page: &Page) {
    for folder in ["chapters", "chapters-zh"] {
        page.go(&format!("{folder}/all/"));
        assert!(page.count("article figure") >= 39);
        page.must_fit("all chapters");
        assert_eq!(page.value("all('use').every(icon => icon.getBBox().width > 0)", Value::Null), true);
        assert_eq!(page.value("document.body.textContent.match(/⟦.*?⟧|\\*\\*.{20}/g)", Value::Null), Value::Null);
    }
}

#[browser_test(LAPTOP.still())]
fn the_search_leads_to_a_section(page: &Page) {
    page.go("chapters/");
    ask(page, "raft matchINDEX");
    page.read("[data-page='chapter/raft'] mark", "matchIndex");

    page.go("chapters-zh/");
    ask(page, "Raft 空操作");
    page.click("[data-page='chapter/raft']");
    page.see("[data-chapter=raft] section:target");
}
