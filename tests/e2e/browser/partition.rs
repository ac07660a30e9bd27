//! A partition is drawn as one wall between its sides. Clicking the wall heals it.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::{Value, json};

use crate::{story::open_in_sandbox, walk::perform};

/// Cuts n1 and n5 off from the other servers, with the links' keyboard shortcut.
fn split(page: &Page) {
    page.show("Stage");
    page.see("[data-node=n5]");
    for link in ["n1|n2", "n1|n3", "n1|n4", "n2|n5", "n3|n5", "n4|n5"] {
        page.see_no("[data-wall]");
        page.value("one(`[data-link='${arg}']`).focus()", link);
        page.press("x");
        page.until(&format!("{link} to be cut"), "one(`[data-link='${arg}'][data-cut=true]`)", link);
    }
    page.see("[data-wall]");
}

#[test]
fn a_wall_separates_a_partition_until_it_is_clicked() {
    for (screen, name, axis) in [(LAPTOP, "partition", "x"), (PHONE, "partition-phone", "y")] {
        visit(name, screen.still(), |page| {
            page.open_sandbox();
            page.show("Setup");
            page.fill("clients", "0");
            page.run_cluster();
            split(page);
            assert_eq!(page.count("[data-wall]"), 1, "one wall for all cut links");
            assert_eq!(page.count(".cut-mark"), 0, "individual links aren't marked");
            const APART: &str = "(() => {
                const middle = css => { const box = one(css).getBoundingClientRect(); return { x: box.x + box.width / 2, y: box.y + box.height / 2 }[arg]; };
                const wall = middle('[data-wall]');
                return ['n1', 'n5'].every(id => middle(`[data-node=${id}] .node-body`) < wall)
                    && ['n2', 'n3', 'n4'].every(id => middle(`[data-node=${id}] .node-body`) > wall);
            })()";
            page.until("each server to be on its side of the wall", APART, axis);
            page.must_be_accessible("a partition");
            page.click("[data-wall]");
            page.see_no("[data-wall]");
            assert_eq!(page.count("[data-link][data-cut=true]"), 0, "every link works again");
            assert_eq!(page.value("all('.cut-mark').length", Value::Null), json!(0));
        });
    }
}

#[test]
fn an_isolated_server_can_be_reconnected_by_keyboard() {
    visit("partition-keys", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.open_card("[data-node=n2]");
        page.press_action('i');
        page.tab_to("[data-wall]");
        page.press("Enter");
        page.just_did("rejoin n2");
        page.see_no("[data-wall]");
    });
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_server_can_be_dragged_across_the_wall() {
    const MIDDLE: &str = "(box => [box.x + box.width / 2, box.y + box.height / 2])(one(arg).getBoundingClientRect())";
    // A swipe goes sideways, so the touch screen is wide enough for an upright wall.
    let tablet = Screen { width: LAPTOP.width, height: LAPTOP.height, ..PHONE };
    for (screen, is_touch) in [(LAPTOP, false), (tablet, true)] {
        visit("drag-across", screen.still(), |page| {
            let middle = |server: &str| -> (f64, f64) {
                serde_json::from_value(page.value(MIDDLE, format!("[data-node={server}] .node-body"))).expect("a point")
            };
            let drag = |server: &str, right: f64| {
                let (x, y) = middle(server);
                if is_touch {
                    page.swipe(&format!("[data-node={server}] .node-body"), right as i32);
                } else {
                    page.drag((x, y), (x + right, y));
                }
            };
            open_in_sandbox(page, "editions/1/raft-election", 6);
            page.see("[data-wall]");
            let sides = |words: &str| page.see(&format!("[data-wall][aria-label$='{words}']"));
            drag("n2", -20.0);
            sides("n1, n2, n3, n4 to n5");
            page.see_no("[data-card]");
            drag("n1", middle("n5").0 - middle("n1").0);
            sides("n2, n3, n4 to n1, n5");
            page.read(".story", "n1 and n5 can’t reach n2, n3 and n4");
            page.open_card("[data-node=n2]");
            page.press_action('s');
            sides("n3, n4 to n1, n2, n5");
            page.hurry();
            page.play();
            assert!(["n1", "n2", "n5"].contains(&page.leader_after(1).node.as_str()), "the larger side elects");
        });
    }
}

#[test]
fn in_a_puzzle_an_isolated_node_gets_a_fence_and_all_nodes_keep_their_places() {
    visit("partition-fence", LAPTOP.still(), |page| {
        page.go("#/lesson/zab-is-not-an-election");
        page.see(".node-card[data-node=n3]");
        let places = || page.value("all('.node-card').map(card => card.getAttribute('style'))", Value::Null);
        let before = places();
        perform(page, "isolate n3");
        page.node_is("n3", "isolated");
        assert_eq!(page.count(".brick-wall"), 1);
        assert_eq!(places(), before);
    });
}
