//! A lesson's optional parts: notes, hints, restricted controls, and a property to break. The test lesson is in
//! `tests/fixtures/lessons/try-it`.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::{Value, json};

const JSON: &str = include_str!("../../fixtures/lessons/try-it/lesson.json");
const TEXT: &str = include_str!("../../fixtures/lessons/try-it/en.md");

/// Opens the lesson at one of its steps.
fn open_at(page: &Page, step: &str, done: &[&str]) {
    page.host_gives("/try-it/lesson.json", JSON);
    page.host_gives("/try-it/en.md", TEXT);
    let progress = json!({ "format": 2, "done": done, "open": step }).to_string();
    page.store("quorum.progress.try-it", &progress);
    page.go("#/lesson/try-it");
    page.see(&format!("[data-step={step}]"));
}

/// Checks that two elements don't overlap.
fn assert_no_overlap(page: &Page, one: &str, other: &str) {
    let script = "(() => { const [a, b] = arg.map(css => one(css).getBoundingClientRect());
        return a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top; })()";
    assert_eq!(page.value(script, json!([one, other])), true, "{one} covers {other}");
}

#[test]
fn notes_appear_next_to_their_subject() {
    visit("notes", LAPTOP.still(), |page| {
        open_at(page, "notes", &[]);
        page.see_no("[data-note]");
        page.play();
        // Playback holds for a moment, so that the note can be read.
        page.see("[data-note=stands]");
        page.pause();
        page.at_cursor("fire n3 election");
        page.read("[data-note=stands]", "stands for election");
        assert_no_overlap(page, "[data-note=stands]", "[data-node=n3] .node-body");
        page.see("line.tether[x1]");
        // The note also appears in the lesson pane, and is announced to screen readers.
        page.read("[data-note-words=stands]", "At n3");
        page.read("[data-announcement]", "At n3: The ring of n3 ran out, so it stands for election.");

        page.forward();
        page.see("[data-note=asked]");
        page.see_no("[data-note=stands]");
        page.read("[data-note-words=asked]", "RequestVote#1 from n3 to n1");
        // Stepping back shows the earlier note again.
        page.back();
        page.see("[data-note=stands]");
        page.see_no("[data-note=asked]");
        page.back();
        page.see_no("[data-note]");
        page.see_no("[data-note-words]");
        page.until("the announcement to be cleared", "one('[data-announcement]').textContent === ''", Value::Null);
    });
}

#[test]
fn closing_a_note_by_keyboard_keeps_its_text_in_the_lesson() {
    visit("notes-closed", LAPTOP.still(), |page| {
        open_at(page, "notes", &[]);
        page.forward();
        page.see("[data-note=stands]");
        page.tab_to("[data-note=stands] button");
        page.press("Enter");
        page.see_no("[data-note=stands]");
        page.focus_on("[data-node=n3]");
        page.read("[data-note-words=stands]", "stands for election");
        page.must_be_accessible("a note's text");
    });
}

/// A hint is announced to screen readers, doesn't take the focus, and only opens on request.
#[test]
fn a_hint_is_offered_when_its_condition_is_true() {
    visit("hints", LAPTOP.still(), |page| {
        open_at(page, "notes", &[]);
        page.value("one('[data-action=forward]').focus()", Value::Null);
        page.see_no("[data-hint-words]");
        while page.leader().is_none() {
            let at = page.clock().event;
            page.press("Enter");
            page.at_event(at + 1);
        }
        page.see("[data-hint-words=leader] summary");
        page.see_no("[data-hint-words=leader] p");
        page.read("[data-announcement]", "There’s a new hint.");
        page.focus_on("[data-action=forward]");
        page.press("ArrowLeft");
        page.click("[data-hint-words=leader] summary");
        page.see("[data-hint-words=leader] p");
        page.read("[data-hint-words=leader]", "There is a leader.");
    });
}

/// On a phone, nothing covers the stage: the text below it shows the note.
#[test]
fn a_phone_shows_notes_below_the_stage() {
    visit("notes-phone", PHONE.still(), |page| {
        open_at(page, "notes", &[]);
        page.forward();
        page.read("[data-note-words=stands]", "The ring of n3 ran out");
        page.see("[data-note-words=stands]");
        page.see("[data-node=n3]");
        page.see_no(".bubble");
        page.must_fit("a note on a phone");
        page.must_be_accessible("a note on a phone");
    });
}

fn fire(page: &Page, node: &str) {
    page.click(&format!("[data-inspect={node}]"));
    page.click(&format!(".acts [data-act='fire {node} election']"));
    page.just_did(&format!("fire {node} election"));
}

fn deliver(page: &Page, message: &str) {
    page.open_card(&format!("[data-message='{message}']"));
    page.press_action('d');
}

/// Elects two leaders in one term. Also checks the message for going over budget.
#[test]
fn a_property_is_broken_within_its_budget() {
    visit("break", LAPTOP.still(), |page| {
        open_at(page, "two-leaders", &["notes"]);
        page.see("[data-task=break][data-holds=true][data-within=true]");
        page.read("[data-task=break]", "Election safety");
        page.read("[data-budget=fires]", "0 of 2");
        page.see_no("[data-retry]");
        page.show("Inspector");
        fire(page, "n1");
        page.read("[data-budget=fires]", "1 of 2");
        page.see("[data-retry]");
        deliver(page, "n1>n2 RequestVote#1");
        deliver(page, "n2>n1 Vote#1");
        page.read("[data-budget=deliveries]", "2 of 4");
        fire(page, "n3");
        // The budget allows one drop, so the second is too many.
        for message in ["n3>n1 RequestVote#1", "n3>n2 RequestVote#1"] {
            page.open_card(&format!("[data-message='{message}']"));
            page.press_action('x');
        }
        page.see("[data-task=break][data-within=false]");
        page.read("[data-budget=drops]", "2 of 1");
        page.read("[data-budget=drops]", "1 over budget");
        page.read("[data-task=break] [data-verdict=wrong]", "You went over budget.");
        page.must_be_accessible("an overspent budget");
        // Stepping back brings the run within budget again.
        page.back();
        page.see("[data-task=break][data-within=true]");
        page.back();
        page.read("[data-budget=drops]", "0 of 1");
        deliver(page, "n3>n4 RequestVote#1");
        deliver(page, "n4>n3 Vote#1");
        page.see("[data-task=break][data-holds=false][data-within=true]");
        page.read("[data-task=break]", "You broke the property with 6 manual actions.");
        page.read("[data-task=break]", "That’s the best known score.");
        page.see("[data-step=two-leaders][data-done=true]");
        page.see("[data-goal=reached]");
        page.must_be_accessible("a broken property");
        page.back();
        page.see("[data-step=two-leaders][data-done=true]");
        page.read("[data-task=break]", "Your best so far: 6 manual actions.");
        page.click("[data-retry]");
        page.at_event(0);
        page.read("[data-budget=fires]", "0 of 2");
        page.see(".foot [data-next]");
    });
}

/// Controls that a step doesn't allow are hidden, with an explanation. Their shortcuts show an error.
#[test]
fn a_step_only_offers_the_controls_it_allows() {
    visit("controls", LAPTOP.still(), |page| {
        open_at(page, "two-leaders", &["notes"]);
        page.read("[data-controls]", "Fire timer, Deliver now, Drop");
        page.show("Inspector");
        page.see(".acts [data-act='fire n1 election']");
        page.see_no(".acts [data-act='crash n1']");
        page.open_card("[data-node=n2]");
        page.see(".card [data-shortcut=t]");
        page.see_no(".card [data-shortcut=x]");
        page.read(".card [data-barred]", "Fire timer, Deliver now, Drop");
        page.must_be_accessible("a card with restricted controls");
        page.press("x");
        page.read(".toast", "You can only use fire, deliver and drop.");
        page.at_event(0);
        page.node_is("n2", "up");
    });
}

#[test]
fn a_step_switches_to_manual_mode() {
    visit("step-mode", LAPTOP.still(), |page| {
        open_at(page, "by-hand", &["notes", "two-leaders"]);
        page.see("[data-action=manual][aria-pressed=true]");
        page.see_no("[data-controls]");
        page.click("[data-go]");
        page.node_is("n1", "down");
        page.see(".lesson[data-done=true]");
    });
}

/// Checks every step of the test lesson with axe.
#[test]
#[ignore = "takes over 15 seconds"]
fn every_part_is_accessible() {
    let narrow = Screen { width: 320, height: 640, ..PHONE };
    for (name, screen) in [
        ("parts-light", LAPTOP),
        ("parts-dark", LAPTOP.dark()),
        ("parts-phone", PHONE.dark()),
        ("parts-narrow", narrow),
    ] {
        visit(name, screen.still(), |page| {
            for (step, done) in
                [("notes", &[][..]), ("two-leaders", &["notes"]), ("by-hand", &["notes", "two-leaders"])]
            {
                open_at(page, step, done);
                page.must_be_accessible(&format!("the step {step}"));
                if screen.width < LAPTOP.width {
                    page.show("Stage");
                    page.must_be_accessible(&format!("the stage of {step}"));
                }
                page.go("#/nowhere");
                page.see_no(".lesson");
            }
        });
    }
}

/// In an untrusted lesson, HTML and scripts have no effect, and unsafe links become plain text.
#[test]
fn html_and_unsafe_links_in_a_lesson_have_no_effect() {
    const HOSTILE: &str = "# <img src=x onerror=\"window.owned=1\"> Title\n\
        <script>window.owned=2</script>\n\nSummary [out](javascript:window.owned=3) and [data](data:text/html,<script>parent.owned=4</script>).\n\n\
        ## notes\n### <svg onload=\"window.owned=5\"> Step\n\
        <iframe srcdoc=\"<script>parent.owned=6</script>\"></iframe>\n\n\
        <a href=\"javascript:window.owned=7\" onclick=\"window.owned=8\">raw</a> ![picture](x\" onerror=\"window.owned=9) and\n\
        [a fine link](https://example.org/) and [out](JavaScript:window.owned=10) and [file](file:///etc/passwd) and [up](../x).\n\n\
        ## two-leaders\n### Two\nMore.\n\n## by-hand\n### Three\nMore.\n";
    visit("hostile-words", LAPTOP.still(), |page| {
        page.see(".hero");
        page.host_gives("/index.json", r#"{"units":[{"id":"locks","lessons":["try-it","raft-election"]}]}"#);
        page.host_gives("/try-it/lesson.json", JSON);
        page.host_gives("/try-it/en.md", HOSTILE);
        page.reload();
        page.see("[data-card=try-it] a[title*=Summary]");
        page.go("#/lesson/try-it");
        page.see("[data-step=notes]");
        page.read(".lesson .prose", "a fine link");
        page.see(".lesson .prose a[href='https://example.org/']");
        // The unsafe links are plain text. Only the safe one is still a link.
        page.read(".lesson .prose", "out");
        let links = page.value("all('.lesson .prose a').map(one => one.getAttribute('href'))", Value::Null);
        assert_eq!(links, json!(["https://example.org/"]));
        page.read("[data-notice]", "try-it/en.md, line 4: the link to “javascript:");
        page.value(
            "all('.lesson .prose *').forEach(one => one.click && one.tagName !== 'A' && one.click())",
            Value::Null,
        );
        assert_eq!(page.value("window.owned ?? null", Value::Null), Value::Null, "a script in the lesson ran");
        assert_eq!(page.count(".lesson :is(script, iframe, img, svg[onload])"), 0);
        page.go("#/");
        page.read("[data-card=raft-election]", "Raft: electing a leader");
    });
}
