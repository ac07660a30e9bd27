//! No text on the sandbox's stage is covered, with any protocol.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::Value;

/// Checks the stage after each of a run's first events, and lists the text that can't be read.
const FIND_OVERLAPS: &str = include_str!("overlaps.js");

#[test]
fn every_text_of_two_protocols_can_be_read() {
    visit("overlaps-sample", LAPTOP.still(), |page| check_protocols(page, &["raft", "two-phase-commit"]));
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_laptop() {
    check_all_protocols("overlaps-laptop", LAPTOP);
}

#[test]
#[ignore = "takes minutes"]
fn every_text_can_be_read_on_a_phone() {
    check_all_protocols("overlaps-phone", PHONE);
}

#[test]
#[ignore = "takes minutes"]
fn every_chinese_text_can_be_read() {
    check_all_protocols("overlaps-chinese", LAPTOP.chinese());
}

fn check_all_protocols(name: &str, screen: Screen) {
    visit(name, screen.still(), |page| {
        page.open_sandbox();
        let listed = page.value("all('[name=protocol] option').map(option => option.value)", Value::Null);
        let protocols: Vec<&str> = strings(&listed).collect();
        assert!(protocols.len() > 1, "the form lists {listed}");
        check_protocols(page, &protocols);
    });
}

fn check_protocols(page: &Page, protocols: &[&str]) {
    let problems: Vec<String> = protocols.iter().flat_map(|protocol| find_overlaps(page, protocol)).collect();
    assert!(problems.is_empty(), "{} texts can't be read:\n{}", problems.len(), problems.join("\n"));
}

fn find_overlaps(page: &Page, protocol: &str) -> Vec<String> {
    // The previous run must be gone before the next one is checked. This page is the fastest to load.
    page.go("#/nowhere");
    page.see_no(".app");
    page.go(&format!("#/sandbox/{protocol}"));
    page.see(".transport");
    // An unknown ID would open the first protocol.
    assert_eq!(page.value("one('[name=protocol]').value", Value::Null), protocol);
    page.value("one('[data-view=cluster]')?.click()", Value::Null);
    page.see(".drawing [data-node]");
    let found = page.run(FIND_OVERLAPS);
    assert!(found["looks"].as_u64() > Some(0), "{protocol}: nothing was checked: {found}");
    strings(&found["problems"]).map(|problem| format!("{protocol}, {problem}")).collect()
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}
