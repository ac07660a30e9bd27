//! The lesson map on the start page: the next lesson, progress, the lines between cards, keyboard use, and the phone
//! layout.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, visit};
use serde_json::{Value, json};

const FIRST: &str = "[data-card=what-can-go-wrong]";
const ELECTION: &str = "[data-card=raft-election]";

/// Marks a lesson's first `steps` steps as done, or all of them if `steps` is `None`.
fn mark_done(page: &Page, lesson: &str, steps: Option<usize>) {
    let json: Value = serde_json::from_str(&page.site_file(&format!("lessons/{lesson}/lesson.json"))).expect("JSON");
    let all = json["steps"].as_array().expect("a lesson has steps").iter();
    let ids: Vec<&Value> =
        all.flat_map(|step| step.as_object().expect("a step").values()).map(|step| &step["id"]).collect();
    let progress = json!({ "format": 2, "done": ids[..steps.unwrap_or(ids.len())] });
    page.value("localStorage.setItem(`quorum.progress.${arg[0]}`, arg[1])", json!([lesson, progress.to_string()]));
}

/// The lesson IDs, in curriculum order.
fn curriculum(page: &Page) -> Value {
    let index: Value = serde_json::from_str(&page.site_file("lessons/index.json")).expect("JSON");
    let units = index["units"].as_array().expect("units").iter();
    units.flat_map(|unit| unit["lessons"].as_array().expect("lessons").clone()).collect()
}

#[test]
fn the_map_shows_progress_and_the_next_lesson() {
    visit("map-progress", LAPTOP.still(), |page| {
        page.read(&format!("{FIRST}.next .tag"), "Start here");
        page.read(".hero .btn.primary", "Start “What can go wrong?”");
        page.read("[data-unit=replicated-log] .sum", "0 of ");
        assert_eq!(page.count(".track.next"), 1);

        mark_done(page, "what-can-go-wrong", None);
        mark_done(page, "raft-election", None);
        page.reload();
        page.read(ELECTION, "finished");
        page.read("[data-unit=replicated-log] .sum", "1 of ");
        page.read("[data-card=raft-replication].next .tag", "Next");
        page.see(".ways .laid[data-way='raft-election raft-replication']");
        page.see(".ways path:not(.laid)[data-way='paxos-one-value paxos-why-adopt']");

        // A lesson in progress takes priority over one that isn't started.
        mark_done(page, "redis-lock", Some(2));
        page.reload();
        page.read("[data-card=redis-lock].next .tag", "Continue");
        page.read("[data-card=redis-lock]", "continue at step 3 of");
        page.read(".hero .btn.primary", "Continue “Redis lock: SET NX with an expiry”");

        // After a reset on its card, a different lesson is next.
        page.tab_to("[data-card=redis-lock] [data-action=forget]");
        page.press("Enter");
        page.read("[data-card=raft-replication].next .tag", "Next");
        page.focus_on("[data-card=redis-lock] [data-action=undo]");
        page.press("Enter");
        page.read("[data-card=redis-lock].next .tag", "Continue");
    });
}

/// Each line runs from one card's right edge to another's left edge.
#[test]
fn lines_connect_cards_without_crossing_any() {
    const PROBLEMS: &str = "(() => {
        const origin = one('.tracks').getBoundingClientRect();
        const card = id => one(`[data-card='${id}']`).getBoundingClientRect();
        const boxes = all('[data-card]').map(card => [card.dataset.card, card.getBoundingClientRect()]);
        return all('.ways path').flatMap(path => {
            const [from, to] = path.dataset.way.split(' '), wrong = [];
            const near = (a, b) => Math.abs(a - b) < 4;
            // The head is drawn after the line.
            const line = document.createElementNS('http://www.w3.org/2000/svg', 'path');
            line.setAttribute('d', 'M' + path.getAttribute('d').split('M')[1]);
            const at = length => { const { x, y } = line.getPointAtLength(length); return { x: x + origin.x, y: y + origin.y }; };
            const length = line.getTotalLength(), first = at(0), last = at(length);
            if (!near(first.x, card(from).right)) wrong.push(`${path.dataset.way} begins at ${first.x}`);
            if (!near(last.x, card(to).left)) wrong.push(`${path.dataset.way} ends at ${last.x}`);
            for (let done = 0; done < length; done += 3) {
                const { x, y } = at(done);
                const hit = boxes.find(([, b]) => x > b.left + 1 && x < b.right - 1 && y > b.top + 1 && y < b.bottom - 1);
                if (hit) { wrong.push(`${path.dataset.way} crosses ${hit[0]}`); break; }
            }
            return wrong;
        });
    })()";
    visit("map-lines", LAPTOP.still(), |page| {
        for (width, height) in [(1440, 900), (1024, 768), (1920, 1080)] {
            page.look_on(Screen { width, height, ..LAPTOP.still() });
            page.until("a line for each prerequisite", "all('.ways path').length >= 9", Value::Null);
            page.until(
                &format!("correct lines at {width}"),
                &format!("{PROBLEMS}.length === 0 || (() => {{ throw {PROBLEMS} }})()"),
                "",
            );
        }
    });
}

/// The map is a list of links in curriculum order. Each one describes its lesson and the prerequisites.
#[test]
fn the_map_works_with_a_keyboard() {
    visit("map-keys", LAPTOP.still(), |page| {
        page.see(&format!("{FIRST}.next"));
        let ids = curriculum(page);
        assert_eq!(page.value("all('[data-card]').map(card => card.dataset.card)", Value::Null), ids);
        page.tab_to(&format!("{ELECTION} a"));
        page.see(&format!("{ELECTION} .q"));
        page.see(".ways .lit[data-way='raft-election raft-replication']");
        for id in ids.as_array().expect("ids").iter().skip_while(|id| *id != "raft-election").skip(1).take(3) {
            page.press("Tab");
            page.focus_on(&format!("[data-card={}] a", id.as_str().expect("an id")));
        }
        const DESCRIPTION: &str = "one(arg).getAttribute('aria-describedby').split(' ').map(id => document.getElementById(id).textContent).join(' ')";
        let description = page.value(DESCRIPTION, "[data-card=fencing-tokens] a");
        let description = description.as_str().expect("a description");
        for words in [
            "How can you stop a client that doesn’t know that its lock has expired?",
            "Builds on “Redis lock: SET NX with an expiry” and “Redlock: what a pause can break”.",
            "about 12 min",
            "not started",
        ] {
            assert!(description.contains(words), "{words}: {description}");
        }
        page.press("Enter");
        page.see(".lesson");
    });
}

#[test]
fn on_a_phone_the_map_is_one_column_and_lists_prerequisites() {
    for screen in [PHONE, PHONE.dark()] {
        visit("map-phone", screen.still(), |page| {
            page.see(&format!("{FIRST}.next"));
            page.see_no(".ways");
            let lefts = page
                .value("new Set(all('[data-card]').map(card => card.getBoundingClientRect().left)).size", Value::Null);
            assert_eq!(lefts, 1, "one column");
            page.read("[data-card=majorities] .after", "Builds on “Raft: electing a leader”.");
            page.see("[data-card=majorities] .after");
            page.see("[data-card=majorities] .q");
            mark_done(page, "raft-election", Some(3));
            page.reload();
            page.see(&format!("{ELECTION} [data-action=forget]"));
            page.must_fit("the map on a phone");
            page.must_be_accessible("the map on a phone");
        });
    }
}

/// Adding a lesson only takes a folder and an entry in `index.json`.
#[test]
fn a_new_lesson_appears_on_the_map() {
    visit("map-grows", LAPTOP.still(), |page| {
        page.see(ELECTION);
        let index =
            page.site_file("lessons/index.json").replace("\"raft-figure-8\"", "\"raft-figure-8\", \"one-more\"");
        let lesson = page.site_file("lessons/raft-figure-8/lesson.json").replace("\"raft-figure-8\"", "\"one-more\"");
        page.host_gives("/index.json", &index);
        page.host_gives("/one-more/lesson.json", &lesson.replace("\"raft-replication\"", "\"raft-figure-8\""));
        page.host_gives("/one-more/en.md", &page.site_file("lessons/raft-figure-8/en.md"));
        page.reload();
        page.see("[data-card=one-more]");
        page.see(".ways [data-way='raft-figure-8 one-more']");
        let right = "one('[data-card=one-more]').getBoundingClientRect().left > one('[data-card=raft-figure-8]').getBoundingClientRect().right";
        assert_eq!(page.value(right, Value::Null), true, "the card is to the right of its prerequisite");
    });
}

#[test]
fn a_double_click_on_a_card_selects_nothing_in_the_lesson() {
    visit("map-double-click", LAPTOP.still(), |page| {
        page.click(&format!("{FIRST} a"));
        page.see(".lesson");
        let second_click =
            "one('.lesson').dispatchEvent(new MouseEvent('mousedown', { detail: 2, bubbles: true, cancelable: true }))";
        assert_eq!(page.value(second_click, Value::Null), json!(false));
        // A double click within the lesson still selects a word.
        page.click(".lesson h1");
        assert_eq!(page.value(second_click, Value::Null), json!(true));
    });
}

#[test]
fn the_start_page_does_not_download_the_lessons() {
    for (screen, title) in [(LAPTOP, "Raft: electing a leader"), (LAPTOP.chinese(), "领导者")] {
        visit("map-summaries", screen.still(), |page| {
            page.read(ELECTION, title);
            let lessons =
                "performance.getEntriesByType('resource').filter(file => /lesson.json|[.]md/.test(file.name)).length";
            assert_eq!(page.value(lessons, Value::Null), 0);
        });
    }
}

#[test]
fn each_card_links_to_a_page_with_a_preview_of_its_own() {
    const PREVIEW: &str = "fetch(one(`[data-card='${arg}'] a[href$='/lessons/${arg}/']`).href).then(got => got.text())
        .then(html => html.match(/og:image.*?previews.(.*?)[.]png/)[1])";
    visit("map-links", LAPTOP.still(), |page| {
        page.see(FIRST);
        for lesson in curriculum(page).as_array().expect("a list") {
            assert_eq!(&page.value(PREVIEW, lesson.clone()), lesson, "run `cargo xtask screenshots`");
        }
    });
}
