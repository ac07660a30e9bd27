//! Sharing runs as links, embeds, pictures and files, and opening them in a fresh profile and in the native engine.

use std::{collections::BTreeSet, fs, ops::RangeInclusive};

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use quorum_scene::{Command, Scene, link};
use serde_json::{Value, json};

use crate::{class::empty_folder, sandbox::press, walk::screen::go_on_to_letter};

/// The state that has to be the same wherever a run is opened.
#[derive(Debug, PartialEq, Eq)]
struct RunState {
    digest: String,
    event: u64,
    events: u64,
    us: u64,
    /// The listed events, and whether each one is a manual action.
    listed: Value,
}

impl RunState {
    #[track_caller]
    fn of(page: &Page) -> Self {
        page.open_drawer("state");
        page.see(".events");
        let clock = page.clock();
        let listed = "all('.event[data-event]').map(row => [row.querySelector('.label').textContent, row.querySelector('.hand') != null])";
        Self {
            digest: page.digest(),
            event: clock.event,
            events: clock.events,
            us: clock.us,
            listed: page.value(listed, Value::Null),
        }
    }
}

/// Creates a run with a fork, and leaves the cursor inside the second branch.
fn fork_a_run(page: &Page) {
    page.open_sandbox();
    page.open_drawer("state");
    page.forward_by(9);
    page.back();
    page.back();
    page.click(".acts [data-act='crash n1']");
    page.just_did("crash n1");
    page.forward_by(5);
    page.back();
}

/// Opens a recording in the native engine.
pub fn open_natively(json: &str) -> Scene {
    let reply = quorum_tests::engine().handle(Command::OpenRecording { json: json.to_owned(), lesson: None });
    reply.unwrap_or_else(|problem| panic!("{problem:?}")).into_scene().expect("an opened recording shows a scene")
}

/// The run or the lesson that travels in a link.
pub fn unpack_link(link: &str) -> String {
    link::unpack(link.rsplit('/').next().expect("a payload")).unwrap_or_else(|bad| panic!("{link}: {bad:?}"))
}

#[test]
fn a_link_opens_the_same_moment_and_branch_in_a_fresh_profile() {
    let (mut link, mut state) = (String::new(), None);
    visit("share", LAPTOP.still(), |page| {
        fork_a_run(page);
        state = Some(RunState::of(page));
        page.click("[data-action=share]");
        page.see("dialog [name=link]");
        page.must_be_accessible("the share dialog");
        page.press("Escape");
        link = page.link();
    });
    let path = link.split_once('#').map(|(_, path)| format!("#{path}")).unwrap_or_default();
    visit("shared", LAPTOP.still(), |page| {
        page.go(&path);

        assert_eq!(Some(RunState::of(page)), state);
        assert_eq!(page.value("location.hash", Value::Null), json!(path), "the address stays the link");
        // A move makes it the reader's own run, which a reload keeps. The link still leads to the shared moment.
        page.forward();
        page.click(".acts [data-act='crash n1'], .acts [data-act='restart n1']");
        page.until("the run to be kept", "location.hash.startsWith('#/kept/')", Value::Null);
        let continued = RunState::of(page);
        page.reload();
        assert_eq!(RunState::of(page), continued);
        page.go("#/nowhere");
        page.see_no(".screen");
        page.go(&path);

        assert_eq!(Some(RunState::of(page)), state);
        assert_eq!(unpack_link(&page.link()), unpack_link(&link), "sharing again gives the same recording");
    });
    // The browser packed the link. Unpack and replay it natively.
    let scene = open_natively(&unpack_link(&link));
    assert_eq!(Some(scene.digest), state.map(|state| state.digest));
}

#[browser_test(PHONE.still())]
fn a_link_is_copied_or_selected_if_the_clipboard_is_blocked(page: &Page) {
    // A headless browser has no usable clipboard, so record what the page writes to it.
    const ALLOW: &str =
        "navigator.clipboard.writeText = text => { window.handed = text; return Promise.resolve(); }, true";
    const FORBID: &str = "navigator.clipboard.writeText = () => Promise.reject(new Error('not allowed')), true";
    page.open_sandbox();
    page.forward();
    page.click("[data-action=share]");
    let link = page.until("a link", "one('dialog [name=link]')?.value", Value::Null);
    page.value(ALLOW, Value::Null);
    page.click("[data-action=copy-link]");
    page.read("dialog [role=status]", "Copied.");
    assert_eq!(page.value("window.handed", Value::Null), link);
    page.value(FORBID, Value::Null);
    page.click("[data-action=copy-link]");
    page.read("dialog [role=status]", "copy it with your keyboard");
    let selected =
        "(({ name, selectionStart, selectionEnd }) => [name, selectionEnd - selectionStart])(document.activeElement)";
    let length = link.as_str().unwrap_or_default().len();
    assert_eq!(page.value(selected, Value::Null), json!(["link", length]));
}

#[browser_test(LAPTOP.still())]
fn a_recording_is_saved_picked_and_dropped(page: &Page) {
    let folder = empty_folder("share-recording");
    page.download_into(&folder);
    fork_a_run(page);
    let state = RunState::of(page);
    page.click("[data-action=share]");
    page.click("[data-action=download]");
    let file = folder.join("quorum-raft-42.json");
    let json = page.downloaded(&file);
    assert_eq!(open_natively(&json).digest, state.digest);
    page.press("Escape");
    page.see_no("dialog[open]");

    page.press_shortcut("Home");
    page.at_event(0);
    page.click("[data-action=share]");
    page.see("dialog [data-action=copy-link]");
    page.pick("input[name=recording]", &[&file]);
    page.see_no("dialog[open]");
    page.see(&format!(".screen[data-digest='{}']", state.digest));
    assert_eq!(RunState::of(page), state);

    // Dropping works on any page, with an in-memory file or a real one.
    page.go("#/");
    page.see(".hero");
    page.drop_text("run.json", &json);
    page.see(&format!(".sandbox[data-digest='{}']", state.digest));
    assert_eq!(RunState::of(page), state);
    page.go("#/lesson/test-election");
    page.see(".screen .seat");
    page.drop_paths(&[&file]);
    page.until("the recorded run", "one('.sandbox')?.dataset.digest === arg", state.digest.as_str());

    // An invalid file shows an error, and the current run is unchanged.
    for (name, text, words) in [
        ("notes.txt", "buy milk", "notes.txt couldn’t be opened"),
        ("later.json", &json.replacen("\"format\":2", "\"format\":99", 1), "later.json couldn’t be opened"),
        ("other.json", &json.replacen("raft", "rumor", 1), "other.json couldn’t be opened"),
    ] {
        page.drop_text(name, text);
        page.read("[data-refused=true]", words);
        page.read("[data-refused=true]", "your current run hasn’t changed.");
        assert_eq!(RunState::of(page), state);
        page.click("[data-refused=true] button");
        page.see_no("[data-refused] .toast");
    }
}

#[browser_test(LAPTOP.still())]
fn a_dropped_lesson_folder_only_replaces_the_run_once_it_is_valid(page: &Page) {
    let folder = empty_folder("share-lesson").join("my-lesson");
    fs::create_dir_all(&folder).unwrap_or_else(|why| panic!("{why}"));
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).unwrap_or_else(|why| panic!("{why}"));
    let lesson = json!({
        "format": 1, "id": "my-lesson", "minutes": 2,
        "scenario": { "protocol": "raft", "servers": 3, "seed": "1" },
        "steps": [{ "watch": { "id": "elect", "until": { "leader": {} } } }],
    });
    page.open_sandbox();
    page.forward();
    let state = RunState::of(page);
    // Without the lesson's text, the page says which file is missing.
    page.drop_text("lesson.json", &lesson.to_string());
    page.read("[data-refused=true]", "en.md is missing");
    write(
        "en.md",
        "# A lesson of mine\nIt is short.\n\n## elect\n### Watch\nSomebody wins.\n\n## end\n### Done\nThat is all.\n",
    );
    for (json, words) in [(r#"{"format": 9}"#, "format"), ("{", "line 1")] {
        page.click("[data-refused=true] button");
        page.see_no("[data-refused] .toast");
        write("lesson.json", json);
        page.drop_paths(&[&folder]);
        page.read("[data-refused=true]", "lesson.json couldn’t be opened");
        page.read("[data-refused=true]", words);
        let message = page.text("[data-refused=true]");
        assert!(!message.contains('⟦') && !message.contains("fault-"), "an untranslated key: {message}");
        assert_eq!(RunState::of(page), state);
    }

    write("lesson.json", &lesson.to_string());
    page.drop_paths(&[&folder]);
    page.read(".lesson-bar", "A lesson of mine");
    page.see("[data-node=n3]");
    page.see_no("[data-refused] .toast");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn a_run_from_another_engine_version_shows_a_notice_and_where_it_diverges(page: &Page) {
    page.open_sandbox();
    page.forward_by(9);
    let mut recording: Value = unpack_link(&page.link()).parse().expect("a recording is JSON");
    let state = RunState::of(page);
    recording["engine"] = json!(999);
    // The replay matches, so there is only a notice, and the run is complete.
    page.in_new_tab(&format!("#/run/{}", link::pack(&recording.to_string())));
    page.read("[data-departure]", "999");
    assert_eq!(RunState::of(page), state);
    page.click("[data-departure] button");
    page.see_no("[data-departure]");
    // The replay diverges. The page keeps the part that matches, and says where the runs differ.
    let mark = recording["marks"].as_array_mut().and_then(|marks| marks.last_mut()).expect("a recording has marks");
    mark[1] = json!("00000000");
    page.go(&format!("#/run/{}", link::pack(&recording.to_string())));
    page.read("[data-departure]", "999");
    page.read("[data-departure]", "event");
    assert!(page.clock().event < 9, "the cursor is before the divergence");
    page.must_be_accessible("a run that diverges");
    page.forward();
}

#[browser_test(LAPTOP.still())]
fn a_damaged_link_shows_an_error_and_a_way_to_continue(page: &Page) {
    page.open_ready_sandbox("raft");
    let link = page.link();
    let payload = link.rsplit('/').next().unwrap_or_default().to_owned();
    // `tests/malformed/links` has the other errors.
    for (run, words) in [(payload[..payload.len() / 2].to_owned(), "link"), (link::pack("{}"), "recording")] {
        page.go("#/");
        page.go(&format!("#/run/{run}"));
        page.until(
            &format!("to read “{words}” about a link"),
            "all('.notice [role=alert], .canvas[role=alert]').some(found => found.textContent.includes(arg))",
            words,
        );
        page.click("a.btn[href$='#/sandbox']");
        page.see(".sandbox [data-main]");
    }
    page.go("#/lesson/majorities/1Zg");
    page.see(".notice [role=alert]");
    page.must_be_accessible("a damaged link");
    page.click("a.btn[href$='/lessons/majorities/']");
    page.see(".seat");
}

/// Opens the address in the embed code of the open share dialog, at the size of its frame.
fn open_embed(page: &Page) {
    const FRAME: &str = "(({ src, width, height }) => [src, Number(width), Number(height)])
        (new DOMParser().parseFromString(one('[name=embed-run]').value, 'text/html').querySelector('iframe'))";
    let (link, width, height): (String, u32, u32) =
        serde_json::from_value(page.until("the embed code", FRAME, Value::Null)).expect("a frame");
    page.look_on(Screen { width, height, ..LAPTOP.still() });
    page.in_new_tab(&link[link.find('#').expect("a route")..]);
    page.see("[data-layout=embed-run] .seat");
}

/// Checks that an embed starts at an event, plays until its digest, and offers no way to change the run.
fn must_only_play(page: &Page, start: u64, digest: &str) {
    page.at_event(start);
    page.see("[data-action=back][aria-disabled=true]");
    page.see("[data-action=exit][target=_blank]:not([href*=embed])");
    page.must_be_accessible("an embedded run");
    page.full_speed();
    page.play();
    page.see(&format!("[data-playing=false][data-digest='{digest}'] [data-action=step][aria-disabled=true]"));
    assert_eq!(page.count("[data-move], [data-act], .tap, [data-action=details]"), 0);
}

#[browser_test(LAPTOP.still())]
fn an_embed_plays_a_run_from_its_first_move_to_the_cursor(page: &Page) {
    page.open_ready_sandbox("raft");
    let start = page.clock().event;
    press(page, "[data-node=n4] [data-move=isolate]");
    press(page, "[data-move=request]");
    page.forward_by(4);
    let digest = page.digest();
    page.click("[data-action=share]");
    open_embed(page);
    must_only_play(page, start, &digest);
    page.see("[data-status=isolated]");
}

#[browser_test(LAPTOP.still())]
fn an_embed_of_a_lessons_run_has_its_names(page: &Page) {
    page.go("#/lesson/test-shop");
    page.see(".letter.in-hand");
    let start = page.clock().event;
    page.hurry();
    go_on_to_letter(page, "[data-message*=Reply]");
    page.click("[data-move=drop]");
    page.see(".letter.lost");
    page.use_menu("share");
    page.see("[data-playing=false]");
    let digest = page.digest();
    open_embed(page);
    page.read("[data-node=c1] .head", "Ada");
    must_only_play(page, start, &digest);
}

#[browser_test(LAPTOP.still())]
fn the_stage_is_saved_as_pictures_and_the_cursor_stays(page: &Page) {
    let folder = empty_folder("share-pictures");
    page.download_into(&folder);
    page.open_ready_sandbox("raft");
    for button in ["request", "request", "crash"] {
        press(page, &format!("[data-move={button}]"));
    }
    page.forward();
    page.back();
    let before = (page.clock(), page.digest());
    page.click("[data-action=share]");
    let save = |format: &str| {
        page.click(&format!("[data-action=save-{format}]"));
        page.wait_while("[data-action^=save-][aria-disabled]");
        let file = page.downloaded_bytes(&folder.join(format!("quorum-raft.{format}")));
        assert_eq!((page.clock(), page.digest()), before, "{format}");
        file
    };
    let png = save("png");
    assert!(png.starts_with(b"\x89PNG") && png.len() > 10_000, "{} bytes", png.len());
    let svg = String::from_utf8(save("svg")).expect("a text");
    assert!(svg.contains("<svg") && svg.contains(">n5<") && !svg.contains("var("), "{svg}");
    const BEGIN_AND_CLOSE: &str = "(create => {
        window.gifs = 0;
        URL.createObjectURL = blob => (window.gifs += blob.type === 'image/gif', create(blob));
        one('[data-action=save-gif]').click();
        one('dialog[open]').close();
    })(URL.createObjectURL)";
    page.value(BEGIN_AND_CLOSE, ());
    page.see_no("dialog");
    page.click("[data-action=share]");
    let gif = save("gif");
    assert_eq!(page.value("window.gifs", ()), 1, "closing the dialog stops the first one");
    // Each frame starts with a graphic control extension.
    let frames = gif.windows(3).filter(|bytes| bytes == b"\x21\xF9\x04").count();
    assert!(gif.starts_with(b"GIF89a") && frames >= 3, "{frames} frames");
    assert_eq!(page.text("[data-move=request]"), "Write x = 3", "the earlier writes still count");
}

/// Plays a run with the page's controls. A seed determines the cluster, the network and the actions. It's a single
/// script, because sending every input from the test would take minutes.
const PLAY: &str = "
    const [seed, done] = [SEED, arguments[arguments.length - 1]];
    let state = seed * 2654435761 >>> 0;
    const draw = most => {
        state ^= state << 13; state >>>= 0; state ^= state >>> 17; state ^= state << 5; state >>>= 0;
        return state % most;
    };
    const one = css => document.querySelector(css), all = css => [...document.querySelectorAll(css)];
    const until = async look => {
        for (;;) {
            await window.settled();
            const found = look();
            if (found) return found;
            await new Promise(next => setTimeout(next, 5));
        }
    };
    const fill = (name, value) => {
        const field = one(`form.setup [name=${name}]`);
        field.value = value;
        for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, { bubbles: true }));
        return new Promise(next => setTimeout(next));
    };
    const settled = async act => {
        act();
        await new Promise(next => setTimeout(next, 12));
        await window.settled();
    };
    const press = key => settled(() => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
    (async () => {
        await fill('servers', 1 + draw(5));
        await fill('clients', draw(3));
        one(`[data-preset]:nth-of-type(${1 + draw(3)})`).click();
        const variants = all('form.setup [name=variant] option').map(option => option.value);
        await fill('variant', variants[draw(variants.length)]);
        await fill('seed', String(draw(1e9)));
        one('[data-action=run-cluster]').click();
        // It runs at once, unless nothing is scheduled.
        await until(() => !one('.drawer'));
        await until(() => one('[data-playing=false]') ?? one('[data-main=pause]')?.click());
        await press('Home');
        await until(() => one(`.sandbox[data-event='0'][data-us='0']`));
        one('[data-action=details]').click();
        (await until(() => one('[data-tab=state]'))).click();
        await until(() => one('.acts'));
        for (let i = 0; i < 14 + draw(10); i++) {
            const what = draw(10);
            if (what < 5) await press('ArrowRight');
            else if (what < 6) await press('ArrowLeft');
            else if (what < 7) await press('m');
            else {
                const choices = all('.action:not(.no), .acts [data-act], [data-next], [data-move]');
                if (choices.length) await settled(() => choices[draw(choices.length)].click());
            }
        }
        one('[data-action=share]').click();
        const link = (await until(() => one('dialog [name=link]'))).value;
        one('dialog [aria-label]').closest('dialog').close();
        const { digest, event, events, us } = one('.screen').dataset;
        done({ link, digest, event, events, us });
    })().catch(why => done({ why: String(why) }));";

#[test]
#[ignore = "takes over 15 seconds"]
fn links_to_random_sessions_reproduce_their_digests() {
    check_session_links(1..=10);
}

#[test]
#[ignore = "takes a minute: `cargo xtask test --full` runs it"]
fn links_to_forty_more_random_sessions_reproduce_their_digests() {
    check_session_links(11..=50);
}

fn check_session_links(seeds: RangeInclusive<u32>) {
    let mut played = Vec::new();
    visit("sessions", LAPTOP.still(), |page| {
        for seed in seeds.clone() {
            page.open_ready_sandbox("raft");
            page.open_drawer("setup");
            let session = page.run(&PLAY.replace("SEED", &seed.to_string()));
            assert!(session["link"].is_string(), "session {seed}: {session}");
            played.push(session);
            page.go("#/");
        }
    });
    let digests: BTreeSet<_> = played.iter().map(|session| session["digest"].to_string()).collect();
    let most = played.len() * 4 / 5;
    assert!(digests.len() >= most, "the sessions are too similar: only {} digests", digests.len());
    let acts =
        played.iter().filter(|session| unpack_link(session["link"].as_str().unwrap_or_default()).contains("\"act\""));
    assert!(acts.count() >= most, "most sessions have a manual action");
    // A fresh profile, with its storage cleared before each link.
    visit("sessions-shared", LAPTOP.still(), |page| {
        for (seed, session) in seeds.zip(&played) {
            let link = session["link"].as_str().unwrap_or_default();
            let path = link.split_once('#').map(|(_, path)| format!("#{path}")).unwrap_or_default();
            page.value("localStorage.clear()", Value::Null);
            page.go(&path);
            page.reload();
            let look = "one('.sandbox [data-main]') && (({ digest, event, events, us }) => ({ digest, event, events, us }))(one('.screen').dataset)";
            let found = page.until(&format!("the run of session {seed}"), look, Value::Null);
            for key in ["digest", "event", "events", "us"] {
                assert_eq!(found[key], session[key], "session {seed}: {key} of {link}");
            }
            assert_eq!(page.count("[data-departure]"), 0, "session {seed} diverges");
        }
    });
}
