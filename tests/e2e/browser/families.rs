//! Each family of protocols has its own program. The page only loads the ones that a task needs.

use quorum_e2e::{LAPTOP, Page, browser_test, site_file, visit};
use quorum_kernel::Family;
use quorum_protocols::families::All;
use serde_json::{Value, json};

use crate::search;

/// The programs that the page has started, such as `raft` or `board-raft`, in alphabetical order.
fn programs(page: &Page) -> Value {
    page.value("[...new Set(workers.map(worker => worker.url.split('?')[1]))].sort()", Value::Null)
}

#[browser_test(LAPTOP.still())]
fn a_search_only_loads_its_own_familys_program(page: &Page) {
    page.go("#/sandbox/zab");
    page.see("[data-node=n1]");
    assert_eq!(programs(page), json!(["zab"]));
    search::open_dialog(page, "delivers-proposals");
    search::finish(page, "found");
    let mut files = page.requested();
    files.retain(|path| path.contains("/engine-"));
    assert!(files.iter().any(|path| path.ends_with("/engine-zab_bg.wasmz")), "{files:?}");
    assert!(files.iter().all(|path| path.contains("/engine-zab")), "{files:?}");
}

/// Drops a changed copy of the lesson that runs Raft, Paxos and Zab side by side. Checks it, and returns its only problem.
fn problem_after(page: &Page, change: impl FnOnce(&mut Value)) -> String {
    let mut lesson: Value = site_file("lessons/test-compared/lesson.json").parse().expect("JSON");
    lesson["text"] = json!({ "en": Vec::from_iter(site_file("lessons/test-compared/en.md").lines()) });
    change(&mut lesson);
    page.go("#/nowhere");
    page.drop_text("changed.json", &lesson.to_string());
    page.click("[data-action=check-draft], [data-action=check-refused]");
    page.see("[data-problems='1']");
    page.text(".problems li")
}

#[browser_test(LAPTOP.still())]
fn the_lesson_check_asks_the_family_of_each_compared_protocol(page: &Page) {
    page.go("#/lesson/consensus-compared");
    page.use_menu("teach");
    page.click("[data-action=check]");
    page.see("[data-problems='0']");
    assert_eq!(programs(page), json!(["paxos", "raft", "zab"]));
}

#[browser_test(LAPTOP.still())]
fn the_lesson_check_reports_a_comparison_that_cannot_run(page: &Page) {
    let problem = problem_after(page, |lesson| lesson["beside"][1]["requests"] = json!({ "put x 1": "dance" }));
    assert!(problem.contains("beside[1]") && problem.contains("dance"), "{problem}");
}

#[browser_test(LAPTOP.still())]
fn the_lesson_check_lists_all_protocols_if_one_is_unknown(page: &Page) {
    let problem = problem_after(page, |lesson| lesson["beside"][1]["protocol"] = json!("rumor"));
    let (what, known) = problem.split_once("Choose from").unwrap_or_else(|| panic!("{problem}"));
    assert!(what.contains("beside[1].protocol") && what.contains("“rumor”"), "{problem}");
    let known: Vec<&str> = known.split(|c: char| !c.is_alphanumeric() && c != '-').collect();
    assert!(All::IDS.len() > 1 && All::IDS.iter().all(|id| known.contains(id)), "{problem}");
}

#[test]
fn the_form_shows_another_familys_settings_and_variants_before_its_engine_loads() {
    for (screen, setting, variant) in [
        (LAPTOP, "Fencing by compare-and-set", "half of the servers count as a majority"),
        (LAPTOP.chinese(), "用“比较并设置”实现隔离", "把半数服务器也算作多数派"),
    ] {
        visit("family-form", screen.still(), |page| {
            page.open_ready_sandbox("raft");
            page.fill("protocol", "redlock");
            page.read("form.setup label:has([name=fencing])", setting);
            page.read("form.setup [name=variant] [value=counts-half]", variant);
            assert_eq!(programs(page), json!(["raft"]));
        });
    }
}
