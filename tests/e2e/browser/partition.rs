//! A partition is drawn as one wall between its sides. Servers can cross it.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::{story::open_in_sandbox, walk::perform};

/// The servers on each side of the only wall.
const SIDES: &str = "all('.brick-wall').length === 1 && [true, false].map(isLeft => all('.seat[data-node^=n]')
    .filter(card => card.getBoundingClientRect().x < one('.brick-wall').getBoundingClientRect().x === isLeft)
    .map(card => card.dataset.node).join(' ')).join(' | ')";

#[browser_test(LAPTOP.still(), PHONE.still())]
fn cut_links_become_one_wall_once_they_separate_two_sides(page: &Page) {
    page.open_sandbox();
    for link in ["n1|n3", "n1|n4", "n1|n5", "n2|n3", "n2|n4", "n2|n5"] {
        page.see_no(".brick-wall");
        page.act(&format!("cut {link}"));
    }
    assert_eq!(page.until("a wall", SIDES, Value::Null), "n1 n2 | n3 n4 n5");
    assert_eq!(page.count(".scissors, [data-status=deaf]"), 0, "individual links aren't marked");
    page.must_be_accessible("a partition");
    page.click("[data-move=split]");
    page.at_event(12);
    page.see_no(".brick-wall, .scissors, [data-status=deaf]");
}

#[browser_test(LAPTOP.still())]
#[ignore = "takes over 15 seconds"]
fn a_server_can_cross_to_the_other_side(page: &Page) {
    open_in_sandbox(page, "test-election", "cut-off-the-leader");
    for (server, side) in [("n1", "n1 and n5 can’t reach n2, n3 and n4"), ("n2", "n1, n2 and n5 can’t reach n3 and n4")]
    {
        page.select_card(server);
        page.click(".narration :is([data-act^=cut], [data-act^=heal])");
        page.read(".story", side);
    }
    page.hurry();
    page.play();
    assert!(["n1", "n2", "n5"].contains(&page.leader_after(1).node.as_str()), "the larger side elects");
}

#[browser_test(LAPTOP.still())]
fn in_a_puzzle_an_isolated_node_gets_a_fence_and_all_nodes_keep_their_places(page: &Page) {
    page.go("#/lesson/test-logs?step=two-at-once");
    page.see(".seat[data-node=n3]");
    let places =
        || page.value("all('.seat').map(card => [card.offsetLeft, card.offsetTop, card.offsetHeight])", Value::Null);
    let before = places();
    perform(page, "isolate n3");
    page.node_is("n3", "isolated");
    assert_eq!(page.value("getComputedStyle(one(arg)).outlineStyle", "[data-node=n3]"), "dotted");
    assert_eq!(places(), before);
}
