//! The page opens what earlier releases stored in the browser, and follows their links. The files are in `tests/compat`.

use std::{
    fs,
    path::{Path, PathBuf},
};

use quorum_e2e::{LAPTOP, Page, browser_test, site_has, visit};
use serde_json::{Map, Value};

use crate::{
    labs::{choose, wait_for_code},
    walk::screen::wait_for_stop,
};

const RELEASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../compat/releases");

/// A frozen file, and what its release said about it.
struct Frozen {
    release: PathBuf,
    text: String,
    expected: Value,
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

/// The files of all releases that this kind of check opens.
fn frozen(kind: &str) -> Vec<Frozen> {
    let mut found = Vec::new();
    for release in fs::read_dir(RELEASES).expect("the folder exists").flatten() {
        let release = release.path().canonicalize().expect("it exists");
        for line in read(&release.join("cases.jsonl")).lines() {
            let mut case: Value = line.parse().expect("JSON");
            if let Some(text) = case["check"][kind].as_str().map(|file| read(&release.join(file))) {
                found.push(Frozen { release: release.clone(), text, expected: case["expected"].take() });
            }
        }
    }
    assert!(!found.is_empty(), "no release has a check of this kind: {kind}");
    found.sort_by(|one, other| one.release.cmp(&other.release));
    found
}

/// Opens an edition of a lesson on the site, or else the release's own copy of the lesson.
fn open_lesson(page: &Page, release: &Path, id: &str, edition: Option<&&str>) {
    if site_has(&format!("lessons/{id}/lesson.json")) {
        page.go(&format!("#/lesson/{id}?edition={}", edition.unwrap_or(&"1")));
    } else {
        page.go("#/history");
        page.see(".grades");
        page.drop_paths(&[&release.join("lessons").join(id)]);
    }
    page.see(&format!("[data-lesson={id}]"));
}

/// Waits until the editor shows this code. It only draws the lines that are in view.
fn wait_for_start_of(page: &Page, code: &str) {
    wait_for_code(page, &code.lines().take(15).collect::<String>());
}

/// Checks a run's position and the caption there. A recording opens at its end, which has its last caption.
fn must_show_run(page: &Page, content: &Value) {
    let caption = match content["captions"].as_array() {
        Some(captions) => &captions.last().expect("the recording has captions")[1],
        None => {
            page.see(&format!(".by-hand[data-at='{}'] :is([data-node], .key-ring)", content["at"]));
            page.until("the run's name", "one('[name=run-name]').value === arg", content["name"].clone());
            &content["captions"][content["at"].to_string()]
        }
    };
    page.until("the caption", "one('[name=caption]')?.value === arg", caption.as_str().unwrap_or_default());
}

/// Checks that the page shows a stored entry. `content` is what the release found in it.
fn must_show(page: &Page, release: &Path, key: &str, text: &str, content: &Value) {
    match &key.split('.').collect::<Vec<_>>()[1..] {
        ["progress", id, edition @ ..] => {
            open_lesson(page, release, id, edition.first());
            for step in content["done"].as_array().expect("steps") {
                page.until(&format!("{step} to be done"), "one(`.done [data-go-step=${arg}]`) != null", step.clone());
            }
            if !content["gold"].is_null() {
                let gold = page.value("all('.levels .gold [data-go-step]').map(it => it.dataset.goStep)", Value::Null);
                assert_eq!(gold, content["gold"], "the gold medals");
            }
        }
        ["work", id, edition @ ..] => {
            open_lesson(page, release, id, edition.first());
            page.until("the dialog", "(one('dialog[open]') ?? one('[data-action=hand-in]').click()) != null", "");
            page.until("the name", "one('dialog [name=student]').value === arg", content["name"].clone());
            for (step, work) in content["steps"].as_object().expect("steps") {
                // An answered question also counts as done if only the progress says so.
                let done = if work["done"] == true { "[data-done=true]" } else { "" };
                page.see(&format!("[data-work={step}]{done}"));
            }
        }
        ["code" | "other-code", id, _step] => {
            open_lesson(page, release, id, None);
            wait_for_start_of(page, text);
        }
        ["code" | "other-code", id, _step, "versions"] => {
            open_lesson(page, release, id, None);
            choose(page, "switch-code");
            wait_for_start_of(page, &serde_json::from_str::<Vec<String>>(text).expect("versions")[0]);
        }
        ["attempt", id, _edition] => {
            page.value("sessionStorage.setItem(...arg)", [key, text].as_slice());
            page.go(&format!("#/lesson/{id}"));
            page.at_event(content["event"].as_u64().expect("a number"));
            page.see("[data-action=undo-move]:enabled");
        }
        // The key ends with the tab's address.
        ["board", id, edition, ..] => {
            let edition = edition.split(' ').next().expect("a number");
            open_lesson(page, release, id, Some(&edition));
            page.see(".lanes .move");
            let entry = [format!("quorum.board.{id}.{edition} "), text.to_owned()];
            page.value("sessionStorage.setItem(arg[0] + location.href, arg[1])", entry.as_slice());
            page.reload();
            page.see("[data-action=undo]:enabled");
        }
        ["step", id, rest] => {
            open_lesson(page, release, id, rest.split(' ').next().as_ref());
            page.see("[data-action=undo]:enabled");
        }
        ["mistakes", _id] => {
            page.go("#/");
            page.see("[data-today=mistakes]");
        }
        ["run", id] => {
            page.go(&format!("#/kept/{id}"));
            must_show_run(page, content);
        }
        ["draft", id] => {
            page.go("#/edit");
            page.see(&format!("[data-draft={id}] a"));
        }
        ["programming-language"] => {
            page.go("#/lesson/lab-lock");
            page.read(".local-setup", &format!("--language {text}"));
        }
        ["track"] => page.see(&format!("[data-track={text}][aria-pressed=true]")),
        ["language"] => drop(page.until("the language", "document.documentElement.lang === arg", text)),
        ["theme"] => drop(page.until("the theme", "document.documentElement.dataset.theme === arg", text)),
        _ => panic!("this test has to say where the page shows {key}"),
    }
}

/// Fills the browser's storage with each frozen file in turn, and looks at its entries.
#[test]
#[ignore = "takes a minute"]
fn the_page_shows_every_stored_entry() {
    for Frozen { release, text, expected } in frozen("storage") {
        let entries: Map<String, Value> = serde_json::from_str(&text).expect("keys and their texts");
        visit("released-storage", LAPTOP.still(), |page| {
            for (key, text) in &entries {
                page.store(key, text.as_str().expect("a text"));
            }
            for (key, text) in &entries {
                page.part(&format!("{key} of {}", release.display()), || {
                    page.in_new_tab("");
                    must_show(page, &release, key, text.as_str().expect("a text"), &expected[key]["content"]);
                });
            }
        });
    }
}

#[test]
fn a_run_on_the_board_opens_from_its_file_and_its_link() {
    for Frozen { text, expected, .. } in frozen("board-run") {
        visit("released-board-run", LAPTOP.still(), |page| {
            if text.starts_with('#') {
                page.go(text.trim());
            } else {
                page.go("#/nowhere");
                page.drop_text("run.json", &text);
            }
            must_show_run(page, &expected);
        });
    }
}

#[test]
fn a_challenge_opens_its_step_with_its_score() {
    for Frozen { text: link, .. } in frozen("challenge") {
        let parameter =
            |name: &str| link.trim().split(['?', '&']).find_map(|part| part.strip_prefix(name)).expect(name);
        visit("released-challenge", LAPTOP.still(), |page| {
            page.go(link.trim());
            page.see(&format!("[data-step={}]", parameter("step=")));
            wait_for_stop(page);
            let score = match parameter("beat=") {
                "1" => "one move".to_owned(),
                moves => format!("{moves} moves"),
            };
            page.read(".thought", &format!("Your friend did it with {score}"));
        });
    }
}

#[browser_test(LAPTOP.still())]
fn an_embedded_run_opens(page: &Page) {
    let link = read(&Path::new(RELEASES).join("6a23dbb1/runs/two-variants.link"));
    page.go(&format!("{}?embed-run", link.trim()));
    page.see("[data-layout=embed-run] .seat");
}
