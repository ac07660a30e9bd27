//! The space-time diagram: by mouse, by keyboard and by touch, with long runs, and as files.

use quorum_dispatch::protocols;
use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_scene::{Command, Reply};
use quorum_tests::Ask;
use serde_json::{Value, json};

use crate::walk::screen::{answer, go_on_until, press_main, wait_for_stop};

/// Opens a sandbox, elects a leader, and shows the diagram.
fn elect_leader(page: &Page) {
    crate::views::play_to_leader(page);
    page.pause();
    page.open_view("space-time");
    see_cursor(page);
}

/// Waits until the diagram has scrolled to the event at the cursor.
pub fn see_cursor(page: &Page) {
    let is_visible = "(([mark, frame]) => mark?.left > frame?.left && mark.right < frame.right)
        (['.mark.here', '.diagram-scroll'].map(css => one(css)?.getBoundingClientRect()))";
    page.until("the event at the cursor", is_visible, Value::Null);
}

/// The number of lines in the paths that match this selector.
pub fn count_lines(page: &Page, css: &str) -> u64 {
    let lines = "all(arg).flatMap(way => way.getAttribute('d').match(/M/g)).length";
    page.value(lines, css).as_u64().expect("a count")
}

fn mark(event: u64) -> String {
    format!("[data-mark='{event}']")
}

#[browser_test(LAPTOP.still())]
fn pointing_at_an_event_shows_its_causes_and_a_click_goes_there(page: &Page) {
    elect_leader(page);
    let end = page.clock().event;
    assert_eq!(page.count("[data-mark]"), end, "each event has its mark");
    assert!(page.count(".moving") > 0 && page.count(".way.open") > 0, "messages are in transit at the cursor");
    page.must_be_accessible("the diagram");
    page.point_at(&mark(end));
    page.see(".mark.pointed");
    page.read(".diagram-description", &format!("Event {end}, "));
    page.see(".way.related");
    let related = page.count(".mark.related");
    assert!(
        related > 1 && related < page.count(".mark"),
        "{related} events are related to the last one, and some aren't"
    );
    page.click(&mark(end - 3));
    page.at_event(end - 3);
    page.see(&format!("{}.here", mark(end - 3)));
    assert_eq!(page.count(".mark.ahead"), 3, "events after the cursor are still drawn");
    let marks = json!([mark(end - 3), mark(end - 1)]);
    let distance = "(([first, last]) => last.x - first.x)(arg.map(css => one(css).getBoundingClientRect()))";
    let before = page.value(distance, marks.clone()).as_f64().expect("a distance");
    page.click("[data-action=diagram-out]");
    page.until("the marks to move closer", &format!("{distance} < {before} * 0.9"), marks);
}

#[browser_test(LAPTOP.still())]
fn kinds_of_messages_can_be_hidden_and_branches_compared(page: &Page) {
    elect_leader(page);
    let (end, arrows) = (page.clock().event, count_lines(page, ".way"));
    page.click("[data-action=diagram-kinds]");
    page.must_be_accessible("the list of messages");
    page.click("[data-kind=RequestVote]");
    page.see("[data-kind=RequestVote][aria-pressed=false]");
    page.see_no(".way.tone-ask");
    page.press("Escape");
    page.see_no(".popover");
    page.focus_on("[data-action=diagram-kinds]");
    assert!(count_lines(page, ".way") < arrows && page.count("[data-mark]") < end);
    page.click("[data-action=diagram-kinds]");
    page.click("[data-kind=RequestVote]");
    page.see(".way.tone-ask");
    page.press("Escape");

    // Create another branch, in which n1 crashes.
    page.click(&mark(end - 2));
    page.at_event(end - 2);
    page.inspect("n1");
    page.click(".acts [data-act='crash n1']");
    page.open_view("space-time");
    page.see(".sheet .down");
    page.value("one('[data-action=compare]').selectedIndex = 1", Value::Null);
    page.value("one('[data-action=compare]').dispatchEvent(new Event('change', { bubbles: true }))", Value::Null);
    page.see(".branch.compared .mark");
    page.read(".difference", "first difference");
    page.must_fit("two branches");
}

#[browser_test(LAPTOP.still())]
fn arrow_keys_move_between_events(page: &Page) {
    elect_leader(page);
    let end = page.clock().event;
    page.tab_to(".diagram-scroll");
    let at = |event: u64| page.see(&format!("{}.pointed", mark(event)));
    page.press("ArrowLeft");
    at(end);
    page.press("ArrowLeft");
    at(end - 1);
    page.press("ArrowLeft");
    at(end - 2);
    page.press("ArrowRight");
    at(end - 1);
    assert_eq!(page.clock().event, end, "the keys moved in the diagram, not in the run");
    let value_text = page.value("one('.diagram-scroll').getAttribute('aria-valuetext')", Value::Null);
    let description = page.text(".diagram-description");
    assert_eq!(value_text.as_str().map(str::trim), Some(description.as_str()), "screen readers hear the same");
    let lane = "one('.mark.pointed').getBoundingClientRect().top";
    let before = page.value(lane, Value::Null);
    page.press("ArrowDown");
    page.press("ArrowUp");
    page.press("ArrowUp");
    page.until("up and down to change the lane", &format!("{lane} !== arg"), before);
    page.press("Home");
    at(1);
    page.press("Enter");
    page.at_event(1);
    page.focus_on(".diagram-scroll");
    page.press("Escape");
    page.see_no(".mark.pointed");
    page.press("Space");
    page.see(".screen[data-playing=true]");
}

#[browser_test(PHONE.still(), PHONE.dark().still())]
fn touch_scrolls_and_selects(page: &Page) {
    elect_leader(page);
    page.must_be_accessible("the diagram on a phone");
    let end = page.clock().event;
    let scrolled = || page.value("one('.diagram-scroll').scrollLeft", Value::Null).as_f64().unwrap_or_default();
    let before = scrolled();
    page.swipe(".diagram-scroll", -100);
    page.until("the diagram to scroll", "one('.diagram-scroll').scrollLeft > arg + 20", before);
    assert_eq!(page.clock().event, end, "scrolling doesn't move the cursor");
    page.see(".diagram-names .name");
    page.tap(&mark(end - 1));
    page.at_event(end - 1);
    page.read(".diagram-description", &format!("Event {}, ", end - 1));
}

#[browser_test(PHONE.still())]
fn a_hidden_diagram_scrolls_to_the_cursor_when_it_is_shown(page: &Page) {
    open_long_run(page, 1);
    see_cursor(page);
    page.close_drawer();
    page.press("End");
    page.until("the end", "one('.screen').dataset.event > 100", Value::Null);
    page.open_view("space-time");
    see_cursor(page);
}

/// Opens the diagram of a recorded run, with the cursor at this event.
fn open_long_run(page: &Page, event: u32) {
    let mut lab = quorum_tests::engine();
    let raft = protocols().into_iter().find(|protocol| protocol.id == "raft").expect("it's there");
    let mut scene = lab.ask(Command::Open(Box::new(raft.scenario(7)))).expect("a cluster");
    while scene.clock.events < event {
        scene = lab.ask(Command::Advance { to_us: scene.clock.now_us + 1_000_000 }).expect("time passes");
    }
    lab.ask(Command::Seek { event }).expect("it's on the branch");
    let Ok(Reply::Recording(json)) = lab.handle(Command::Save) else { panic!("no recording") };
    page.open_ready_sandbox("raft");
    page.drop_text("long.json", &json);
    page.at_event(event.into());
    page.open_view("space-time");
}

#[browser_test(LAPTOP.still())]
fn a_long_run_is_loaded_in_parts_while_the_reader_scrolls(page: &Page) {
    open_long_run(page, 10_000);
    page.see(&mark(10_000));
    see_cursor(page);
    let drawn = page.count("[data-mark]");
    assert!((200..=300).contains(&drawn), "{drawn} events are drawn");
    // Scroll to the middle, as if by dragging the scroll bar.
    page.value("one('.diagram-scroll').scrollLeft = one('.diagram-scroll').scrollWidth / 2", Value::Null);
    const VISIBLE: &str = "(frame => all('[data-mark]').filter(mark => {
        const x = mark.getBoundingClientRect().x;
        return x > frame.left && x < frame.right;
    }).map(mark => Number(mark.dataset.mark)))(one('.diagram-scroll').getBoundingClientRect())";
    let visible =
        page.until("events in the middle", &format!("(found => found.length > 10 && found)({VISIBLE})"), Value::Null);
    let middle = visible[0].as_u64().unwrap_or_default();
    assert!((3_000..7_000).contains(&middle), "{middle}");
    assert!(page.count("[data-mark]") <= 300, "the others are gone");
    page.click(&mark(middle + 8));
    page.at_event(middle + 8);
    // The diagram can still be scrolling to the cursor, so this keeps scrolling back.
    page.until("the first event", "(one('.diagram-scroll').scrollLeft = 0, one(arg) != null)", mark(1));
    page.click("[data-action=end]");
    page.at_event(page.clock().events);
    see_cursor(page);
}

#[browser_test(LAPTOP.still())]
fn while_play_runs_the_diagram_is_only_drawn_near_the_cursor_unless_the_reader_scrolls_away(page: &Page) {
    open_long_run(page, 1_000);
    see_cursor(page);
    assert!(page.count("[data-mark]") > 200);

    page.play();
    page.until("three more events", "one('[data-mark].here')?.dataset.mark >= 1003", Value::Null);
    see_cursor(page);
    let fills_the_frame =
        "all('[data-mark]')[1].getBoundingClientRect().left < one('.diagram-scroll').getBoundingClientRect().left";
    assert_eq!(page.value(fills_the_frame, Value::Null), true);
    assert!(page.count("[data-mark]") < 100 && page.count(".labels text") > 0);

    // Each event scrolls back to the cursor.
    page.type_in("[[");
    let scroll_away = "all('[data-mark]').length > 200 || void (one('.diagram-scroll').scrollLeft -= 50)";
    page.until("the other events", scroll_away, Value::Null);
    page.until("the cursor", "all('[data-mark]').length < 100", Value::Null);
    page.pause();
    page.until("all events", "all('[data-mark]').length > 200", Value::Null);
}

#[browser_test(LAPTOP.still())]
fn the_diagram_can_be_saved_as_a_picture_and_as_a_log(page: &Page) {
    let folder = crate::class::empty_folder("diagram");
    page.download_into(&folder);
    elect_leader(page);
    let name = page.value("`quorum-raft-${one('[data-action=seed] .mono').textContent}`", Value::Null);
    let file = |end: &str| folder.join(format!("{}.{end}", name.as_str().unwrap_or_default()));
    page.click("[data-action=diagram-export]");
    page.click("[data-export=svg]");
    let svg = page.downloaded(&file("svg"));
    assert!(svg.contains("RequestVote") && svg.contains(">n3<"), "{svg}");
    for unknown in ["var(", "class=", "light-dark", "NaN"] {
        assert!(!svg.contains(unknown), "{unknown} means nothing outside of the page");
    }
    page.click("[data-export=png]");
    let png = page.downloaded_bytes(&file("png"));
    assert!(png.starts_with(b"\x89PNG") && png.len() > 10_000, "{} bytes", png.len());
    page.click("[data-export=shiviz]");
    let log = page.downloaded(&file("log"));
    assert!(log.contains("(?<event>.*)\n\nn1 {\"n1\":1}\nstart n1\n"), "{log}");
    let events = page.clock().events as usize;
    assert_eq!(log.lines().skip(2).count(), 2 * (events + 4), "three servers and a client start, then each event");
}

#[browser_test(LAPTOP.still())]
fn names_from_a_lesson_fit_next_to_their_lanes(page: &Page) {
    page.go("#/lesson/test-checkout");
    page.open_drawer("timeline");
    page.read(".diagram-names", "Payments");
    let fits = "(names => [...names.querySelectorAll('.name')].every(name =>
        name.getBoundingClientRect().right <= names.getBoundingClientRect().right))(one('.diagram-names'))";
    assert_eq!(page.value(fits, Value::Null), true);
}

#[browser_test(PHONE.still())]
fn a_long_badge_is_whole_on_a_phone(page: &Page) {
    page.open_ready_sandbox("two-phase-commit");
    page.open_view("space-time");
    page.read(".diagram-names", "balance");
    let cut_off = "(frame => all('.diagram-names .badge').filter(badge =>
        (box => box.right > frame.right || box.bottom > frame.bottom)(badge.getBoundingClientRect())
    ).map(badge => badge.textContent))(one('.diagram-names').getBoundingClientRect())";
    assert_eq!(page.value(cut_off, Value::Null), json!([]));
}

#[browser_test(LAPTOP.still())]
fn events_and_messages_show_logical_clocks(page: &Page) {
    page.go("#/lesson/test-clocks");
    page.see(".screen[data-step=one-counter-per-node]");
    wait_for_stop(page);
    press_main(page, "start");
    page.read(".letter", "[1,0,0]");
    page.full_speed();
    go_on_until(page, "the end of the step", "main === 'leave'");
    page.read("[data-node=c3]", "[1,1,0]");
    press_main(page, "leave");
    let labels = "all('.sheet .labels text').map(label => `${label.classList.contains('clock')} ${label.textContent}`)";
    page.until(
        "both kinds of label",
        &format!("arg.every(label => {labels}.includes(label))"),
        json!(["true [1,1,0]", "false Post [1,0,0]"]),
    );
}

#[browser_test(LAPTOP.still())]
fn a_snapshots_cut_goes_through_every_lane(page: &Page) {
    page.open_step("moving-money", "markers");
    answer(page, "twenty");
    go_on_until(page, "the end of the step", "main === 'leave'");
    page.open_view("space-time");
    page.see("[data-cut='1']");
    assert_eq!(page.value("one('[data-cut]').getAttribute('d').match(/v/g).length", Value::Null), 2);
}
