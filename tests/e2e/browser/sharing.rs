//! Sharing runs as links and files, and opening them in a fresh profile and in the native engine.

use std::{collections::BTreeSet, fs, ops::RangeInclusive, path::PathBuf};

use quorum_e2e::{LAPTOP, PHONE, Page, visit};
use quorum_scene::{Command, Scene, link, link::LinkTarget, recorded_lesson};
use serde_json::{Value, json};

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
    for _ in 0..9 {
        page.forward();
    }
    page.back();
    page.back();
    page.click(".acts [data-act='crash n1']");
    page.just_did("crash n1");
    for _ in 0..5 {
        page.forward();
    }
    page.back();
}

/// Opens a recording in the native engine.
fn open_natively(json: &str) -> Scene {
    let reply = quorum_tests::engine().handle(Command::OpenRecording { json: json.to_owned(), lesson: None });
    reply.unwrap_or_else(|problem| panic!("{problem:?}")).into_scene().expect("an opened recording shows a scene")
}

fn unpack_link(link: &str) -> String {
    let LinkTarget { payload, .. } = link::linked(link).unwrap_or_else(|| panic!("{link} doesn't contain a run"));
    link::unpack(payload).unwrap_or_else(|bad| panic!("{link}: {bad:?}"))
}

/// Creates a temporary folder for one test.
fn folder(name: &str) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("quorum-e2e-{}-{name}", std::process::id()));
    fs::create_dir_all(&folder).unwrap_or_else(|why| panic!("{}: {why}", folder.display()));
    folder
}

#[test]
fn a_link_opens_the_same_moment_and_branch_in_a_fresh_profile() {
    let (mut link, mut state) = (String::new(), None);
    visit("share", LAPTOP.still(), |page| {
        fork_a_run(page);
        state = Some(RunState::of(page));
        page.click("[data-action=share]");
        page.must_be_accessible("the share dialog");
        page.must_fit("the share dialog");
        page.press("Escape");
        link = page.link();
    });
    let path = link.split_once('#').map(|(_, path)| format!("#{path}")).unwrap_or_default();
    visit("shared", LAPTOP.still(), |page| {
        page.go(&path);
        page.see(".clock");
        assert_eq!(Some(RunState::of(page)), state);
        assert_eq!(page.value("location.hash", Value::Null), json!(path), "the address stays the link");
        // Continuing the run doesn't change the address, so a reload returns to the shared moment.
        page.forward();
        page.click(".acts [data-act='crash n1'], .acts [data-act='restart n1']");
        page.reload();
        page.see(".clock");
        assert_eq!(Some(RunState::of(page)), state);
        assert_eq!(unpack_link(&page.link()), unpack_link(&link), "sharing again gives the same recording");
    });
    // The browser packed the link. Unpack and replay it natively.
    let scene = open_natively(&unpack_link(&link));
    assert_eq!(Some(scene.digest), state.map(|state| state.digest));
}

#[test]
fn a_link_is_copied_or_selected_if_the_clipboard_is_blocked() {
    // A headless browser has no usable clipboard, so record what the page writes to it.
    const ALLOW: &str =
        "navigator.clipboard.writeText = text => { window.handed = text; return Promise.resolve(); }, true";
    const FORBID: &str = "navigator.clipboard.writeText = () => Promise.reject(new Error('not allowed')), true";
    visit("copy", PHONE.still(), |page| {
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
        let selected = "(({ name, selectionStart, selectionEnd }) => [name, selectionEnd - selectionStart])(document.activeElement)";
        let length = link.as_str().unwrap_or_default().len();
        assert_eq!(page.value(selected, Value::Null), json!(["link", length]));
    });
}

#[test]
fn a_recording_is_saved_picked_and_dropped() {
    let folder = folder("recording");
    visit("recording", LAPTOP.still(), |page| {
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

        page.click("[data-action=start]");
        page.click("[data-action=share]");
        page.see("dialog [data-action=copy-link]");
        page.pick("input[name=recording]", &[&file]);
        page.see_no("dialog[open]");
        page.see(&format!(".clock[data-digest='{}']", state.digest));
        assert_eq!(RunState::of(page), state);

        // Dropping works on any page, with an in-memory file or a real one.
        page.go("#/");
        page.see(".hero");
        page.drop_text("run.json", &json);
        page.see(&format!(".transport .clock[data-digest='{}']", state.digest));
        assert_eq!(RunState::of(page), state);
        page.go("#/lesson/raft-election?edition=1");
        page.see(".screen .node-card");
        page.drop_paths(&[&file]);
        page.until("the recorded run", "one('.setup') && one('.clock')?.dataset.digest === arg", state.digest.as_str());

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
    });
    let _ignored = fs::remove_dir_all(&folder);
}

#[test]
fn a_lesson_is_shared_at_its_step() {
    let mut link = String::new();
    let mut digest = String::new();
    visit("share-lesson", LAPTOP.still(), |page| {
        page.go("#/lesson/raft-election?edition=1");
        page.see(".screen .node-card");
        for event in 1..=4 {
            page.press("ArrowRight");
            page.at_event(event);
        }
        digest = page.digest();
        link = page.link();
    });
    assert_eq!(recorded_lesson(&unpack_link(&link)).as_deref(), Some("raft-election"));
    let path = link.split_once('#').map(|(_, path)| format!("#{path}")).unwrap_or_default();
    assert!(path.starts_with("#/lesson/raft-election/"), "{path}");
    visit("shared-lesson", LAPTOP.still(), |page| {
        page.go(&path);
        page.see(&format!(".screen[data-digest='{digest}']"));
        page.see("[data-go-step=first-leader][aria-current=step]");
    });
}

#[test]
fn dropping_a_lesson_folder_opens_it() {
    let folder = folder("lesson").join("my-lesson");
    fs::create_dir_all(&folder).unwrap_or_else(|why| panic!("{why}"));
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).unwrap_or_else(|why| panic!("{why}"));
    let lesson = json!({
        "format": 1, "id": "my-lesson", "minutes": 2,
        "scenario": { "protocol": "raft", "servers": 3, "seed": "1" },
        "steps": [{ "watch": { "id": "elect", "until": { "leader": {} } } }],
    });
    write("lesson.json", &lesson.to_string());
    visit("drop-lesson", LAPTOP.still(), |page| {
        page.see(".hero");
        // Without the lesson's text, the page says which file is missing.
        page.drop_text("lesson.json", &lesson.to_string());
        page.read("[data-refused=true]", "en.md is missing");
        write(
            "en.md",
            "# A lesson of mine\nIt is short.\n\n## elect\n### Watch\nSomebody wins.\n\n## end\n### Done\nThat is all.\n",
        );
        page.drop_paths(&[&folder]);
        page.read(".lesson-bar", "A lesson of mine");
        page.see("[data-node=n3]");
        page.see_no("[data-refused] .toast");
    });
    let _ignored = fs::remove_dir_all(&folder);
}

#[test]
fn dropping_a_malformed_lesson_shows_an_error_and_keeps_the_run() {
    let folder = folder("malformed").join("my-lesson");
    fs::create_dir_all(&folder).unwrap_or_else(|why| panic!("{why}"));
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).unwrap_or_else(|why| panic!("{why}"));
    write("en.md", "# A lesson of mine\n");
    visit("drop-malformed", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.forward();
        let state = RunState::of(page);
        for (lesson, words) in [(r#"{"format": 9}"#, "format"), ("{", "line 1")] {
            write("lesson.json", lesson);
            page.drop_paths(&[&folder]);
            page.read("[data-refused=true]", "lesson.json couldn’t be opened");
            page.read("[data-refused=true]", words);
            let message = page.text("[data-refused=true]");
            assert!(
                !message.contains('⟦') && !message.contains("fault-"),
                "the message has an untranslated key: {message}"
            );
            assert_eq!(RunState::of(page), state);
            page.click("[data-refused=true] button");
            page.see_no("[data-refused] .toast");
        }
    });
    let _ignored = fs::remove_dir_all(&folder);
}

#[test]
fn a_run_from_another_engine_version_shows_a_notice_and_where_it_diverges() {
    for viewport in [LAPTOP, PHONE] {
        let (mut recording, mut state) = (Value::Null, None);
        visit("engine", viewport.still(), |page| {
            page.open_sandbox();
            for _ in 0..9 {
                page.forward();
            }
            recording = serde_json::from_str(&unpack_link(&page.link())).expect("a recording is JSON");
            state = Some(RunState::of(page));
        });
        recording["engine"] = json!(999);
        visit("other-engine", viewport.still(), |page| {
            // The replay matches, so there is only a notice, and the run is complete.
            page.go(&format!("#/run/{}", link::pack(&recording.to_string())));
            page.read("[data-departure]", "999");
            assert_eq!(Some(RunState::of(page)), state);
            page.click("[data-departure] button");
            page.see_no("[data-departure]");
            // The replay diverges. The page keeps the part that matches, and says where the runs differ.
            let marks = recording["marks"].as_array_mut().expect("a recording has marks");
            let (last, digest) = (marks.len() - 1, json!("00000000"));
            marks[last][1] = digest;
            page.go(&format!("#/run/{}", link::pack(&recording.to_string())));
            page.read("[data-departure]", "999");
            page.read("[data-departure]", "event");
            assert!(page.clock().event < 9, "the cursor is before the divergence");
            page.must_be_accessible("a run that diverges");
            page.must_fit("a run that diverges");
            page.forward();
        });
    }
}

#[test]
fn a_damaged_link_shows_an_error_and_a_way_to_continue() {
    visit("damaged-link", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.forward();
        let link = page.link();
        let payload = link.rsplit('/').next().unwrap_or_default().to_owned();
        let half = &payload[..payload.len() / 2];
        let changed = format!("{}{}", &payload[..payload.len() - 20], "A".repeat(20));
        let bomb = link::pack(&" ".repeat(50 << 20));
        for (run, words) in [
            (half.to_owned(), "link"),
            (changed, "changed"),
            (format!("{payload}!"), "an invalid character"),
            (format!("9{}", &payload[1..]), "uses format"),
            (bomb, "too large"),
            (link::pack("{}"), "recording"),
        ] {
            page.go("#/");
            page.go(&format!("#/run/{run}"));
            page.until(
                &format!("to read “{words}” about a link"),
                "all('.notice [role=alert], .canvas[role=alert]').some(found => found.textContent.includes(arg))",
                words,
            );
            page.click("a.btn[href$='#/sandbox']");
            page.see(".transport");
        }
        page.go("#/lesson/raft-election/1Zg");
        page.see(".notice [role=alert]");
        page.must_be_accessible("a damaged link");
        page.click("a.btn[href$='/lessons/raft-election/']");
        page.see(".node-card");
    });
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
    (async () => {
        await fill('servers', 1 + draw(5));
        await fill('clients', draw(3));
        one(`[data-preset]:nth-of-type(${1 + draw(3)})`).click();
        const variants = all('form.setup [name=variant] option').map(option => option.value);
        await fill('variant', variants[draw(variants.length)]);
        await fill('seed', String(draw(1e9)));
        one('[data-action=run-cluster]').click();
        // It runs at once.
        await until(() => one('[data-action=play] use[href$=pause]'));
        one('[data-action=play]').click();
        await until(() => one('[data-action=play] use[href$=play]'));
        one('[data-action=start]').click();
        await until(() => one(`.clock[data-event='0'][data-us='0']`));
        for (let i = 0; i < 14 + draw(10); i++) {
            const what = draw(10);
            if (what < 5) await settled(() => one('[data-action=forward]').click());
            else if (what < 6) await settled(() => one('[data-action=back]').click());
            else if (what < 7) await settled(() => one(`[data-action=${draw(2) ? 'manual' : 'auto'}]`).click());
            else {
                const choices = all('.action:not(.no), .acts [data-act], [data-next]');
                if (choices.length) await settled(() => choices[draw(choices.length)].click());
            }
        }
        one('[data-action=auto]').click();
        await until(() => one('[data-action=auto][aria-pressed=true]'));
        one('[data-action=share]').click();
        const link = (await until(() => one('dialog [name=link]'))).value;
        one('dialog [aria-label]').closest('dialog').close();
        const { digest, event, events, us } = one('.clock').dataset;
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
            page.open_sandbox();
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
            let look = "one('.transport .clock') && (({ digest, event, events, us }) => ({ digest, event, events, us }))(one('.clock').dataset)";
            let found = page.until(&format!("the run of session {seed}"), look, Value::Null);
            for key in ["digest", "event", "events", "us"] {
                assert_eq!(found[key], session[key], "session {seed}: {key} of {link}");
            }
            assert_eq!(page.count("[data-departure]"), 0, "session {seed} diverges");
        }
    });
}
