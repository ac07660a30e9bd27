//! Malicious and corrupt files: the page reports the problem, doesn't run their scripts, and keeps working. The exact
//! error messages are in `tests/malformed`.

use quorum_e2e::{LAPTOP, Page, browser_test};
use serde_json::{Value, json};

const LESSON: &str = r#"{ "format": 1, "id": "broken", "minutes": 5, "scenario": { "protocol": "raft", "servers": 3, "seed": "1" },
  "steps": [{ "watch": { "id": "elect", "start": [], "until": { "leader": {} } } }] }"#;

/// Checks that no injected script has run and that the page is still visible.
#[track_caller]
fn assert_no_script_ran(page: &Page) {
    assert_eq!(page.value("window.harmed ?? null", Value::Null), Value::Null, "an injected script has run");
    page.see("[data-action=theme], [data-action=lesson-menu]");
}

#[browser_test(LAPTOP.still())]
fn a_malformed_lesson_shows_an_error_and_the_site_keeps_working(page: &Page) {
    page.see(".hero");
    page.host_gives("/broken/en.md", "# A lesson\n\nAbout.\n\n## elect\n### Electing\nWords.\n");
    for what in ["not-json", "newer-format", "unknown-predicate", "impossible-start"] {
        let [json, message] = ["json", "says"].map(|end| {
            let file = format!("{}/../malformed/lessons/{what}.{end}", env!("CARGO_MANIFEST_DIR"));
            std::fs::read_to_string(&file).expect(&file)
        });
        page.host_gives("/broken/lesson.json", &json);
        page.go("#/lesson/broken");
        page.read("body", message.trim());
        assert_no_script_ran(page);
        page.open_sandbox();
        page.forward();
        assert_eq!(page.clock().event, 1, "after {what} the sandbox runs");
    }
    page.host_gives("/broken/lesson.json", LESSON);
    page.host_gives("/broken/en.md", include_str!("../../malformed/prose/javascript-link.md"));
    page.go("#/lesson/broken");
    page.read("body", include_str!("../../malformed/prose/javascript-link.says").trim());
    page.go("#/lesson/test-election");
    page.see("[data-step=first-leader]");
}

/// Even if an attacker injects an element, the Content Security Policy blocks its scripts.
#[browser_test(LAPTOP.still())]
fn the_content_security_policy_blocks_injected_scripts(page: &Page) {
    page.see("[data-action=theme]");
    page.expect_in_console("Content Security Policy");
    // The image is invalid on purpose, to trigger its `onerror`.
    page.expect_in_console("ERR_INVALID_URL");
    let policy = page.value("one('meta[http-equiv=Content-Security-Policy]').content", Value::Null);
    let policy = policy.as_str().unwrap_or_default();
    for directive in ["default-src 'none'", "object-src 'none'", "base-uri 'none'", "form-action 'none'"] {
        assert!(policy.split("; ").any(|one| one == directive), "{directive} is not in {policy}");
    }
    let scripts = policy.split("; ").find(|one| one.starts_with("script-src ")).unwrap_or_default();
    assert!(scripts.contains("'sha256-") && !scripts.contains("'unsafe-"), "{scripts}");
    page.value(
        "(() => {
            window.blocked = [];
            addEventListener('securitypolicyviolation', event => window.blocked.push(`${event.effectiveDirective} ${event.blockedURI}`));
            const add = (tag, fields) => document.body.append(Object.assign(document.createElement(tag), fields));
            add('script', { textContent: 'window.harmed = 1' });
            add('script', { src: 'https://example.com/foreign.js' });
            add('script', { src: 'data:text/javascript,window.harmed=2' });
            add('div', { innerHTML: '<img src=data: onerror=window.harmed=3>' });
            add('iframe', { srcdoc: '<script>parent.harmed=4<' + '/script>' });
            add('object', { data: 'data:text/html,<script>parent.harmed=5<' + '/script>' });
            add('base', { href: 'https://example.com/' });
            return true;
        })()",
        Value::Null,
    );
    let all = json!([
        "script-src-elem inline",
        "script-src-elem https://example.com/foreign.js",
        "script-src-elem data",
        "script-src-attr inline",
        "base-uri https://example.com"
    ]);
    page.until("every attempt blocked", "arg.every(one => window.blocked.some(other => other.startsWith(one))) || (() => { throw JSON.stringify(window.blocked) })()", all);
    assert_no_script_ran(page);
}
