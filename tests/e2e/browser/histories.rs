//! A history from another system opens in the page.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};

const STALE_READ: &str = include_str!("../../histories/stale-read.edn");

#[browser_test(LAPTOP.still(), PHONE.still())]
fn a_history_opens_at_the_first_answer_that_cannot_be_explained(page: &Page) {
    page.go("#/history");
    page.read("main", "Drop a history");
    page.drop_text("history.edn", STALE_READ);
    page.read("main > .finding.faulty", "events[5]: read → 1");
    page.until(
        "the operation to be in view",
        "one(arg)?.getBoundingClientRect().right <= innerWidth",
        ".history .faulty",
    );
    assert_eq!(page.count(".history li"), 3);
    page.read("[data-model=consistency-sequential]", "read → 1");
    page.must_be_accessible("a history");
    page.drop_text("events.json", include_str!("../../histories/timeout-took-effect.edn"));
    page.read("main > .finding", "These 3 requests are linearizable");
    page.drop_text("cut.edn", &STALE_READ[..STALE_READ.len() - 5]);
    page.read("main [role=alert]", "cut.edn: line 8, column 1: the file ends too early");
}

#[browser_test(LAPTOP.still())]
fn a_check_that_takes_long_can_be_canceled(page: &Page) {
    page.go("#/history");
    page.read("main", "Drop a history");
    page.value("void (Worker.prototype.postMessage = () => {})", ());
    page.drop_text("history.edn", STALE_READ);
    page.see("main progress");
    page.click("[data-action=cancel]");
    page.read("main", "Drop a history");
    page.see_no("main progress");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn transactions_get_a_drawn_cycle_and_a_verdict_for_each_level(page: &Page) {
    let skew = "{:type :ok :value [[:r :x nil] [:w :z 3] [:w :y 1]]} {:type :ok :value [[:r :y nil] [:w :x 2]]}";
    page.go("#/history");
    page.read("main", "Drop a history");
    page.drop_text("skew.edn", skew);
    page.read("main > .finding.faulty", "Write skew (G2-item)");
    page.read(".cycle", "events[1] read nil from key y, and didn’t see that events[0] wrote 1 to key y");
    assert_eq!([".cycle li", ".cycle mark", ".models .faulty"].map(|what| page.count(what)), [2, 4, 2]);
    page.read("[data-model=isolation-snapshot-isolation]", "Yes");
    page.must_be_accessible("a cycle");
    page.drop_text("run-7.txt", include_str!("../../histories/jepsen/history.txt"));
    page.read("main > .finding.faulty", "events[2]: read → 2");
}
