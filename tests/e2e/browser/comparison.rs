//! Protocols side by side, with one clock and the same faults, and what each one costs.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_scene::{Command, LessonSource};
use quorum_tests::Ask;
use quorum_timed_engine::Engine;
use serde_json::json;

use crate::walk::screen::go_on_until;

const PROTOCOLS: [&str; 3] = ["raft", "paxos", "zab"];

/// Puts a run on the stage, and waits until its n1 has this status.
fn see_run(page: &Page, protocol: &str, status: &str) {
    page.click(&format!("[data-run={protocol}] > button"));
    page.see(&format!("[data-run={protocol}].open [data-node=n1][data-status={status}]"));
}

/// Each protocol's messages and forced writes up to this time, computed independently of the page.
fn costs(page: &Page, at_us: u64) -> Vec<(u32, u32)> {
    let ask = |lab: &mut Engine, command| lab.ask(command).expect("the command succeeds");
    let (id, json) = ("test-compared", page.site_file("lessons/test-compared/lesson.json"));
    let lesson = LessonSource::new(id, json);
    let opened = ask(&mut quorum_tests::engine(), Command::OpenLesson(lesson));
    let comparisons = opened.lesson.expect("a lesson").comparisons;
    let scenarios = [(*opened.scenario).clone()].into_iter().chain(comparisons);
    let costs = scenarios.map(|scenario| {
        let mut lab = quorum_tests::engine();
        ask(&mut lab, Command::Open(Box::new(scenario)));
        let meters = ask(&mut lab, Command::Advance { to_us: at_us }).meters;
        (meters.messages, meters.forced_writes)
    });
    costs.collect()
}

fn open(page: &Page) {
    page.go("#/lesson/test-compared");
    for protocol in PROTOCOLS {
        page.see(&format!("[data-run={protocol}] [data-summary=c1]"));
    }
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn three_clusters_fit_a_laptop_and_a_phone(page: &Page) {
    open(page);
    for protocol in PROTOCOLS {
        see_run(page, protocol, "up");
        page.must_fit(protocol);
    }
    page.must_be_accessible("protocols side by side");
}

/// The step is done when Raft reaches its goal. By then, the other protocols have run independently to the same time.
#[browser_test(LAPTOP.still())]
fn all_runs_share_the_clock_and_the_manual_actions(page: &Page) {
    open(page);
    page.full_speed();
    go_on_until(page, "the step to be done", "clock.done === 'true'");
    // Stepping forward one event syncs the engines with the time at which playback stopped.
    crate::keyboard::step(page, "ArrowRight");
    for (protocol, (messages, writes)) in PROTOCOLS.into_iter().zip(costs(page, page.clock().us)) {
        page.until(
            &format!("{protocol} to show {messages} messages and {writes} forced writes"),
            "one(`[data-run=${arg[0]}] [data-messages]`).textContent.match(/\\d+/g).join() === arg[1]",
            json!([protocol, format!("{messages},{writes}")]),
        );
    }

    page.inspect("n1");
    page.click(".acts [data-act='crash n1']");
    page.click("[data-action=close-drawer]");
    for protocol in PROTOCOLS {
        see_run(page, protocol, "down");
    }
    // Step back to before the crash: n1 is up in every run.
    page.press("ArrowLeft");
    for protocol in PROTOCOLS {
        see_run(page, protocol, "up");
    }
}

#[browser_test(LAPTOP.still())]
fn each_runs_summary_follows_its_own_client(page: &Page) {
    page.open_step("test-compared", "n3-crashes");
    let summaries = PROTOCOLS.map(|protocol| format!("[data-run={protocol}] [data-summary=c1]"));
    let waiting = || summaries.iter().filter(|css| page.text(css).contains("waiting")).count();
    assert_eq!(waiting(), 0);
    while !page.text(&summaries[0]).contains("waiting") {
        crate::keyboard::step(page, "ArrowRight");
    }
    for css in &summaries {
        page.read(&format!("{css}:not(.answered)"), "waiting");
    }
    page.full_speed();
    go_on_until(page, "the step to be done", "clock.done === 'true'");
    page.read(&format!("{}.answered", summaries[1]), "has an answer");
}
