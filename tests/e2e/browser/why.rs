//! The “why?” and “did it matter?” questions about properties, events and faults.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

/// Four servers that treat half as a majority elect two leaders in one term. Event 6 breaks election safety.
fn two_leaders(page: &Page) {
    page.open_ready_sandbox("raft");
    page.set_up(4, 0, "counts-half");
    for (candidate, voter) in [("n1", "n2"), ("n3", "n4")] {
        page.act(&format!("fire {candidate} election"));
        page.act(&format!("deliver {candidate}>{voter} RequestVote#1"));
        page.act(&format!("deliver {voter}>{candidate} Vote#1"));
        page.see(&format!("[data-node={candidate}].leader"));
    }
    page.open_drawer("state");
    page.see("[data-property=election-safety][data-status=no]");
}

/// The numbers of the listed causes, from top to bottom.
fn causes(page: &Page) -> Vec<u64> {
    let listed = page.value("all('[data-cause]').map(row => Number(row.dataset.cause))", Value::Null);
    listed.as_array().into_iter().flatten().filter_map(Value::as_u64).collect()
}

#[browser_test(LAPTOP.still())]
fn a_false_property_links_to_the_event_that_broke_it_and_its_causes(page: &Page) {
    two_leaders(page);
    page.read("[data-property=election-safety] [open]", "n1 and n3 both won the election in term 1");
    page.read(".aim[data-verdict=wrong]", "You broke “Election safety”");
    page.forward();
    page.forward();
    let late = page.clock();
    page.click("[data-why-false=election-safety]");
    page.at_event(6);
    page.see("[data-why='6']");
    page.focus_on("#asked-title");
    page.read("#asked-words", "“Election safety” became false at event 6");
    // n1's election was concurrent, so it isn't among the causes.
    assert_eq!(causes(page), [4, 5]);
    page.read("[data-cause='5']", "n4 sent Vote#1 to n3.");
    page.read("[data-cause='5'].direct", "n4 votes for n3");
    page.see("[data-row='5'].related.direct");
    page.see("[data-row='2']:not(.related)");

    page.click("[data-tab=timeline]");
    page.see(".timeline.asking [data-past='3']");
    page.see(".sheet.asking");
    page.click("[data-tab=state]");
    page.see("[data-why='6']");

    page.must_be_accessible("the causes");
    for (button, event) in [("next", 4), ("next", 5), ("next", 6), ("back", 5)] {
        page.click(&format!("[data-follow={button}]"));
        page.at_event(event);
    }
    page.read(".story", "n4 votes for n3");

    // Each row goes to its event, and the causes stay visible.
    page.click("[data-cause='4']");
    page.at_event(4);
    page.see("[data-cause='4'].at");
    page.see("[data-why='6']");
    page.click("[data-asked-close]");
    page.see_no("[data-why]");

    page.see_no(".related");
    page.press("End");
    page.at_event(late.events);
}

#[browser_test(LAPTOP.still())]
fn the_keyboard_can_ask_why_about_any_event(page: &Page) {
    two_leaders(page);
    page.tab_to(".event[data-event='6']");
    page.press("ArrowDown");
    page.focus_on(".event[data-event='5']");
    page.press("y");
    page.see("[data-why='5']");
    page.at_event(6);
    assert_eq!(causes(page), [4]);
    page.focus_on("#asked-title");
    page.tab_and_enter("[data-cause='4']");
    page.at_event(4);
    page.focus_on("[data-cause='4']");
    page.press("Escape");
    page.see_no("[data-why]");
    // If no row has the focus, the question is about the event at the cursor.
    page.click("#events-title");
    page.press("y");
    page.see("[data-why='4']");
    page.read("#asked-words", "No earlier event led to this");
    // A focused row shows its button.
    page.press("Escape");
    page.tab_to(".event[data-event='4']");
    page.tab_and_enter("[data-row='4'] [data-ask=why]");
    page.see("[data-why='4']");
}

#[browser_test(LAPTOP.still())]
fn removing_a_fault_creates_a_branch_that_can_be_opened(page: &Page) {
    page.open_ready_sandbox("raft");
    page.set_up(3, 0, "");
    while page.leader().is_none() {
        page.forward();
    }
    let leader = page.leader_after(0);
    let crash = format!("crash {}", leader.node);
    page.act(&crash);
    page.open_drawer("state");
    page.just_did(&crash);
    let fault = page.clock().event;
    page.forward_by(12);
    let (clock, digest, branches) = (page.clock(), page.digest(), page.branches().len());
    page.click(&format!(".event[data-event='{fault}']"));
    page.at_event(fault);
    page.press("End");
    page.at_event(clock.event);
    page.value("one(arg).focus()", format!(".event[data-event='{fault}']"));
    page.click(&format!("[data-row='{fault}'] [data-ask=without]"));
    page.see(&format!("[data-without='{fault}'][data-same=false]"));
    page.focus_on("#asked-title");
    page.read("[data-outcome]", "mattered: without it");
    page.read("[data-compare=first]", "deliver");
    page.see("[data-compare=lost]");
    page.must_be_accessible("the report");
    assert_eq!((page.clock(), page.digest()), (clock, digest), "the cursor stays");
    page.click("[data-visit]");
    page.node_is(&leader.node, "up");
    page.see("[data-visit]:disabled");
    page.press("Escape");
    page.see_no("[data-without]");
    let branch = page.new_branch(branches + 1);
    assert!(branch.tooltip.contains(&format!("without “{crash}”")), "the tooltip names the fault: {}", branch.tooltip);
}

/// A pause changes nothing if no event was due during it, and the page says so.
#[browser_test(LAPTOP.still())]
fn a_fault_that_touched_nothing_did_not_matter(page: &Page) {
    page.open_sandbox();
    page.inspect("n2");
    for act in ["pause n2", "resume n2"] {
        page.click(&format!(".acts [data-act='{act}']"));
        page.just_did(act);
    }
    page.value("one(arg).focus()", ".event[data-event='1']");
    page.press("o");
    page.see("[data-without='1'][data-same=true]");
    page.read("[data-outcome]", "didn’t matter: without it");
    page.read("[data-compare=first]", "none");
    page.read("[data-passed-over]", "resume n2");
}

#[browser_test(PHONE.still(), PHONE.dark().still())]
fn asking_why_works_on_a_phone(page: &Page) {
    two_leaders(page);
    page.click("[data-why-false=election-safety]");
    page.see("[data-why='6']");
    page.must_be_accessible("the causes on a phone");
    page.click("[data-cause='5']");
    page.see("[data-cause='5'].at");
    page.click("[data-row='5'] [data-ask=why]");
    page.see("[data-why='5']");
}

#[browser_test(LAPTOP.still())]
fn closing_the_drawer_closes_the_answer(page: &Page) {
    page.open_step("test-election", "first-leader");
    page.press("ArrowRight");
    page.at_event(1);
    page.press("y");
    page.see("[data-why='1']");
    page.click("[data-action=details]");
    page.see_no(".drawer, [data-why]");
}
