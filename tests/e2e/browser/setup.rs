//! The sandbox's form: it runs any valid cluster, and explains invalid input.

use quorum_e2e::{LAPTOP, PHONE, Page, visit};
use serde_json::{Value, json};

#[test]
fn an_invalid_field_shows_an_error_and_keeps_the_current_run() {
    visit("form", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.forward();
        let before = page.digest();
        for (field, typed, message) in [
            ("servers", "12", "Choose 1 to 9 servers."),
            ("clients", "many", "whole number"),
            ("latency", "-5", "a time from 0 to 60,000 ms"),
            ("loss", "250", "a percentage from 0 to 100"),
            ("seed", "forty-two", "whole number"),
        ] {
            let good = page.value("one(`form.setup [name=${arg}]`).value", field);
            page.fill(field, typed);
            page.read(&format!("#fault-{field}"), message);
            page.see(&format!("[name={field}][aria-invalid=true]"));
            page.click("[data-action=run-cluster]");
            page.focus_on(&format!("[name={field}]"));
            page.fill(field, good.as_str().unwrap_or_default());
            page.see(&format!("[name={field}][aria-invalid=false]"));
        }
        assert_eq!((page.digest(), page.clock().event), (before, 1), "the current run is unchanged");
    });
}

#[test]
fn a_custom_cluster_uses_the_forms_settings() {
    visit("form-run", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.click("[data-preset=network-lossy]");
        page.see("[data-preset=network-lossy][aria-pressed=true]");
        page.fill("latency", "100");
        page.see_no("[data-preset][aria-pressed=true]");
        page.fill("loss", "100");
        page.fill("jitter", "0");
        page.click("[data-action=draw-seed]");
        page.fill("seed", "7");
        page.set_up(3, 0, "counts-half");
        page.read("[data-action=seed]", "7");
        // Every message is lost, 100 ms after it was sent.
        page.press("]");
        for _ in 0..4 {
            page.forward();
        }
        page.until(
            "a lost message",
            "all('[data-event] .label').some(l => l.textContent.startsWith('lost'))",
            Value::Null,
        );
        // Submitting the same settings again restarts the run.
        page.run_cluster();
    });
}

#[test]
fn a_new_cluster_starts_immediately_and_the_previous_run_can_be_restored() {
    for screen in [LAPTOP.still(), PHONE.still()] {
        visit("form-undo", screen, |page| {
            page.open_sandbox();
            page.show("Stage");
            for _ in 0..6 {
                page.forward();
            }
            page.back();
            page.open_card("[data-node=n1]");
            page.press_action('x');
            page.just_did("crash n1");
            let (digest, branches) = (page.digest(), page.branches());
            page.show("Setup");
            page.click("[data-action=run-cluster]");
            page.see(".app[data-playing=true]");
            page.node_is("n1", "up");
            page.pause();
            page.see("[data-replaced]");
            page.must_fit("the undo notice");
            page.must_be_accessible("the undo notice");
            page.click("[data-replaced] [data-action=undo]");
            page.see(&format!(".clock[data-digest='{digest}']"));
            page.see_no("[data-replaced]");
            assert_eq!(page.branches(), branches);
            // Undo also works after switching to another family's engine.
            page.show("Setup");
            page.fill("protocol", "zab");
            page.click("[data-action=run-cluster]");
            // On a phone, the property is in another pane.
            page.until("Zab to run", "one('[data-property=total-order]') != null", Value::Null);
            page.click("[data-replaced] [data-action=undo]");
            page.see(&format!(".clock[data-digest='{digest}']"));
            page.until("Raft again", "one('[data-property=election-safety]') != null", Value::Null);
        });
    }
}

/// Waits until a form field has this value.
fn wait_for_field(page: &Page, field: &str, value: &str) {
    let what = format!("{field} to be {value}");
    page.until(&what, "one(`form.setup [name=${arg[0]}]`)?.value === arg[1]", json!([field, value]));
}

/// Reruns the cluster with a different seed, without using the form.
fn rerun_with_seed(page: &Page, seed: &str) {
    page.click("[data-action=seed]");
    page.focus_on(".popover input");
    page.type_in(seed);
    page.press("Enter");
    page.read("[data-action=seed] .mono", seed);
}

#[test]
fn the_form_follows_the_current_run_until_it_is_edited() {
    visit("form-told", LAPTOP.still(), |page| {
        page.open_sandbox();
        rerun_with_seed(page, "9");
        wait_for_field(page, "seed", "9");
        page.fill("servers", "3");
        rerun_with_seed(page, "11");
        wait_for_field(page, "servers", "3");
        wait_for_field(page, "seed", "9");
        page.run_cluster();
        page.read("[data-action=seed] .mono", "9");
        rerun_with_seed(page, "12");
        wait_for_field(page, "seed", "12");
    });
}

#[test]
fn the_address_selects_the_sandboxs_protocol() {
    visit("form-address", LAPTOP.still(), |page| {
        page.go("#/sandbox/hash-ring");
        page.see(".transport");
        page.read(".crumbs", "Consistent hashing");
        wait_for_field(page, "protocol", "hash-ring");
        page.read(".tries", "join n6");
        page.go("#/sandbox/zab");
        page.read(".crumbs", "Zab");
        wait_for_field(page, "protocol", "zab");
        assert!(!page.text(".tries").contains("n6"), "each protocol has its own things to try");
        page.go("#/sandbox/nonsense");
        page.see_no("form.setup");
        page.see("main h1");
    });
}

/// A setting that isn't a quantity is selected by name.
#[test]
fn a_hashing_scheme_is_selected_by_name() {
    visit("form-named", LAPTOP.still(), |page| {
        page.go("#/sandbox/hash-ring");
        page.see("select[name=placement]");
        page.read("select[name=placement]", "rendezvous");
        page.fill("placement", "1");
        page.click("[data-action=run-cluster]");
        page.click("[data-view=moved]");
        page.read("[data-open-view=moved]", "Nothing has moved yet");
        page.click("[data-view=placements]");
        // The chart highlights the cluster's hashing scheme.
        page.see(".plot-bar.tone-lead");
    });
}
