//! Takes screenshots of the built site. `cargo xtask screenshots` builds the site and passes the output folder. Each
//! screenshot is deterministic, because it steps through a seeded run.

use std::{env, fs, path::PathBuf};

use base64::{Engine, engine::general_purpose::STANDARD};
use quorum_e2e::{LAPTOP, Page, Screen, palette, visit};

/// A narrower window would fold the start of the run away.
const FILM_SCREEN: Screen = Screen { width: 1_280, height: 780, ..LAPTOP };
/// They win Raft's Figure 8.
const FILM_MOVES: [&str; 7] = [
    "timeout n1",
    "deliver n1>n2 ask#2",
    "deliver n1>n3 ask#2",
    "deliver n1>n2 copy#3",
    "timeout n3",
    "deliver n3>n1 ask#2",
    "deliver n3>n1 copy#3",
];

fn main() {
    let folder = env::args_os().nth(1).map(PathBuf::from).unwrap_or_else(|| panic!("pass the output folder"));
    fs::create_dir_all(&folder).unwrap_or_else(|why| panic!("{}: {why}", folder.display()));
    visit("sandbox-parts", LAPTOP.still(), |page| {
        sandbox(page);
        label_parts(page);
        save(page, &folder, "sandbox-parts");
    });
    record_puzzle(&folder, "puzzle-light", FILM_SCREEN);
    record_puzzle(&folder, "puzzle-dark", FILM_SCREEN.dark());
    if let Some(folder) = env::args_os().nth(2) {
        take_previews(folder.as_ref());
    }
}

/// Saves a GIF of a level of Raft, from its start until it's won.
fn record_puzzle(folder: &std::path::Path, name: &str, screen: Screen) {
    visit(name, screen, |page| {
        page.go("#/lesson/invent-raft?step=figure-8");
        page.see(".game-view:not([data-busy]) .lanes");
        let encoded = page.value(include_str!("../record_puzzle.js"), FILM_MOVES.as_slice());
        let gif = STANDARD.decode(encoded.as_str().unwrap_or_default()).unwrap_or_else(|why| panic!("{name}: {why}"));
        let file = folder.join(format!("{name}.gif"));
        fs::write(&file, &gif).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
        println!("{:>8} bytes  {}", gif.len(), file.display());
    });
}

/// The pictures for link previews: the start page, and the first step of each lesson.
fn take_previews(folder: &std::path::Path) {
    visit("previews", Screen { width: 1200, height: 630, ..LAPTOP.still() }, |page| {
        page.see(".live [data-node]");
        save(page, folder, "home");
        // The map leaves out replaced lessons, but people still share links to them.
        let lessons = "fetch(arg).then(got => got.json()).then(index => index.units.flatMap(unit => unit.lessons))";
        let lessons = page.value(lessons, "lessons/index.json");
        for lesson in lessons.as_array().into_iter().flatten().filter_map(|id| id.as_str()) {
            page.go(&format!("lessons/{lesson}/"));
            if lesson.starts_with("problems-") || lesson.starts_with("repair-") {
                page.click("[name=student]");
                page.type_in("Ada");
                page.press("Enter");
            }
            page.see(".scene [data-node], .view-panel, .game-view:not([data-busy]) .lanes");
            page.wait_while("[data-loading]");
            let in_step = "all(arg).every(column => column.dataset.us === one('.screen').dataset.us)";
            page.until("the compared runs", in_step, "[data-run]");
            save(page, folder, lesson);
        }
    });
}

fn save(page: &Page, folder: &std::path::Path, name: &str) {
    let picture = palette(&page.picture()).unwrap_or_else(|why| panic!("{name}: {why}"));
    let file = folder.join(format!("{name}.png"));
    fs::write(&file, &picture).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    println!("{:>8} bytes  {}", picture.len(), file.display());
}

/// A leader that's replicating a write.
fn sandbox(page: &Page) {
    page.open_ready_sandbox("raft");
    page.click("[data-move=request]");
    while page.count(".letter.flying.open") < 3 {
        page.forward();
    }
}

/// Names the parts of the screen that `docs/sandbox.md` mentions.
fn label_parts(page: &Page) {
    const LABEL: &str = "(([css, name]) => {
        const part = one(css), { right, bottom } = part.getBoundingClientRect();
        part.style.outline = '3px solid #b0127a';
        document.body.appendChild(Object.assign(document.createElement('b'), { textContent: name })).style.cssText =
            `position: fixed; z-index: 99; left: ${right - 16}px; top: ${bottom}px; translate: -100%;
             padding: 4px 12px; border-radius: 0 0 8px 8px; font-size: 22px; color: white; background: #b0127a`;
    })(arg)";
    for part in [[".scene", "stage"], ["[data-node=c1]", "card"], [".letter.open", "letter"], [".thought", "narrator"]]
    {
        page.value(LABEL, part.as_slice());
    }
}
