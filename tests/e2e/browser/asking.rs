//! “Can this happen?”: building a condition in the sandbox, and searching for a run in which it's true.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};

use crate::search::{begin, choose};

fn open_dialog(page: &Page) {
    page.open_ready_sandbox("raft");
    page.click("[data-action=ask]");
    page.see(".condition");
}

/// Sets a field of the last condition.
fn set(page: &Page, name: &str, value: &str) {
    page.choose(&format!(".condition:last-of-type [name={name}]"), value);
}

#[browser_test(LAPTOP.still(), PHONE.dark().still())]
fn a_situation_that_can_happen_comes_with_its_shortest_run(page: &Page) {
    open_dialog(page);
    set(page, "predicate", "leader");
    set(page, "argument-node", "n2");
    page.must_be_accessible("the question");
    begin(page);
    page.read("[data-search=found] .end", "Yes, this can happen.");
    page.read(".search", "has 3 actions");
    page.must_be_accessible("the answer");
    page.hurry();
    page.click("[data-action=show-found]");
    page.see(".sandbox[data-playing=false][data-event='3'] [data-node=n2].leader");
    page.see_no("[data-verdict=wrong]");
}

#[browser_test(LAPTOP.still())]
fn a_situation_that_cannot_happen_says_how_far_the_search_went(page: &Page) {
    open_dialog(page);
    for (index, node) in ["n1", "n2"].into_iter().enumerate() {
        if index > 0 {
            page.click("[data-action=add-condition]");
        }
        set(page, "predicate", "role");
        set(page, "argument-node", node);
        set(page, "argument-role", "leader");
    }
    // Two leaders need two elections.
    page.click(".search-form summary");
    for (field, value) in [("fires", "1"), ("crashes", "0"), ("requests", "")] {
        choose(page, field, value);
    }
    begin(page);
    page.read("[data-search=complete] .end", "No. The search tried all ");
    page.read(".search", "Cluster: 3 servers and no clients. No client sends a new request. Allowed: one timeout.");
    page.see_no("[data-action=show-found]");
    page.must_be_accessible("the answer");
}

#[browser_test(PHONE.still())]
fn a_question_that_contradicts_itself_is_refused_and_kept(page: &Page) {
    open_dialog(page);
    page.read("[data-search-start]", "It starts from a new cluster");
    set(page, "argument-term", "1");
    page.click("[data-action=add-condition]");
    set(page, "argument-term", "2");
    begin(page);
    page.read("[data-search=failed] [role=alert]", "“leader” only means the leader with the newest term.");
    page.read("[data-question]", "A running server is the leader (term 2)");
    page.must_be_accessible("the refusal");
    page.click("[data-action=ask]");
    page.see(".condition + .condition");
}

#[browser_test(LAPTOP.still())]
fn the_search_waits_for_a_missing_value(page: &Page) {
    open_dialog(page);
    set(page, "predicate", "committed");
    for (value, is_wrong) in [("", true), ("many", true), ("1", false)] {
        page.choose(".condition input", value);
        page.see(&format!(".condition input[aria-invalid={is_wrong}]"));
        assert_eq!(page.count("[data-action=begin-search]:disabled"), u64::from(is_wrong), "“{value}”");
    }
}

#[browser_test(LAPTOP.still())]
fn a_question_can_have_a_later_moment_and_is_kept(page: &Page) {
    open_dialog(page);
    set(page, "predicate", "leader");
    set(page, "argument-node", "n2");
    page.click("[data-action=add-later]");
    page.choose(".conditions + .conditions [name=predicate]", "no-leader");
    page.must_be_accessible("a question with two moments");
    begin(page);
    page.read("[data-search=found] .end", "Yes, this can happen.");
    page.read("[data-question]", "Later:");
    page.read(".search", "has 4 actions");
    page.click("[data-action=ask]");
    page.see(".conditions + .conditions .condition");
}
