//! Performs an action, given as its label, with the controls that a learner would use.

use quorum_e2e::Page;
use quorum_sim::parse_span;
use serde_json::{Value, json};

/// Uses the list of manual mode if it has the action, and otherwise a card on the stage.
pub fn perform(page: &Page, label: &str) {
    let row = format!(".actions [data-choice={}]", json!(label));
    if page.count(&row) > 0 {
        // A group's heading sticks to the top of the list, and can cover the row.
        page.value("one(arg).scrollIntoView({ block: 'center' }) ?? true", row.as_str());
        return page.click(&row);
    }
    if let ["invoke", _, "set", dial, _] = label.split(' ').collect::<Vec<_>>()[..]
        && page.count(&format!("[data-dial={dial}]")) > 0
    {
        return turn_dial(page, dial, label);
    }
    // A step that starts with the picture has to offer its moves there.
    if page.count(".drawing, [data-open-view=picture]") == 0 {
        // If the step doesn't list the cluster among its views, its tab comes with the details.
        if page.count("[data-view=cluster]") == 0 {
            page.show("Inspector");
        }
        page.click("[data-view=cluster]");
    }
    use_card(page, label);
    page.see_no(".card");
}

/// Clicks the stop of a dial that has this action.
pub fn turn_dial(page: &Page, dial: &str, label: &str) {
    const STOP: &str = "(slider => {
        const { left, top, width, height } = slider.getBoundingClientRect(), thumb = 16;
        const index = [...slider.list.options].findIndex(stop => stop.dataset.act === arg[1]);
        return index >= 0 && [left + thumb / 2 + (width - thumb) * index / slider.max, top + height / 2];
    })(one(`[data-dial=${arg[0]}]`))";
    let at = page.until(&format!("a stop for “{label}”"), STOP, json!([dial, label]));
    let at: (f64, f64) = serde_json::from_value(at).expect("a point");
    page.drag(at, at);
}

fn use_card(page: &Page, label: &str) {
    let (verb, subject) = label.split_once(' ').unwrap_or((label, ""));
    let (first, rest) = subject.split_once(' ').unwrap_or((subject, ""));
    let open_node = || page.open_card(&format!("[data-node='{first}']"));
    let on_node = |key: char| {
        open_node();
        page.press_action(key);
    };
    let on_message = |key: char| {
        open_by_keyboard(page, &format!("[data-message='{subject}']"));
        page.press_action(key);
    };
    match (verb, rest) {
        ("crash", "") => on_node('x'),
        ("restart", "") => on_node('r'),
        ("wipe", "") => on_node('w'),
        ("pause" | "resume", "") => on_node('p'),
        ("isolate" | "rejoin", "") => on_node('i'),
        ("clock", "-300ms") => on_node('b'),
        ("deliver", _) => on_message('d'),
        ("drop", _) => on_message('x'),
        ("duplicate", _) => on_message('c'),
        ("cut" | "heal", "") => change_link(page, verb, subject),
        ("delay", _) => {
            let (message, span) = subject.rsplit_once(' ').unwrap_or_default();
            open_by_keyboard(page, &format!("[data-message='{message}']"));
            let ms = parse_span(span).expect("the plan has played it") / 1_000;
            submit(page, ".card-delay input", &ms.to_string());
        }
        ("fire", timer) => {
            const KEY: &str = "all('.card [data-shortcut]').filter(button => /[t1-9]/.test(button.dataset.shortcut))
                .find((button, _, timers) => timers.length === 1 || button.textContent.includes(arg))?.dataset.shortcut";
            open_node();
            let key = page.until(&format!("a button for the timer {timer}"), KEY, timer);
            page.click(&format!(".card [data-shortcut={key}]"));
        }
        ("invoke", request) => {
            open_node();
            let sample = page.value("all('.card .samples button').findIndex(one => one.textContent === arg)", request);
            match sample.as_u64() {
                Some(index) => page.click(&format!(".card .samples button:nth-child({})", index + 1)),
                None => submit(page, ".card-request input", request),
            }
        }
        _ => page.fail(&format!("a control for “{label}”"), "no card offers this action"),
    }
}

/// Cuts or heals a link, such as `n1|n3` or `n3>n1`. The page names each link in only one of the two orders.
fn change_link(page: &Page, verb: &str, link: &str) {
    let (from, to) = link.split_once(['|', '>']).unwrap_or_default();
    let is_in_order = page.count(&format!("[data-link='{from}|{to}']")) > 0;
    let (a, b) = if is_in_order { (from, to) } else { (to, from) };
    open_by_keyboard(page, &format!("[data-link='{a}|{b}']"));
    page.press_action(match (verb, link.contains('|'), is_in_order) {
        ("heal", ..) => 'h',
        (_, true, _) => 'x',
        (_, false, true) => '1',
        (_, false, false) => '2',
    });
}

/// Opens the card of a link or a message, which other messages can cover.
fn open_by_keyboard(page: &Page, css: &str) {
    press_enter_on(page, css);
    page.see(".card");
}

pub fn press_enter_on(page: &Page, css: &str) {
    page.until(&format!("the focus on {css}"), "(one(arg).focus(), document.activeElement === one(arg))", css);
    page.press("Enter");
}

/// Replaces the text in a field, and presses Enter.
fn submit(page: &Page, field: &str, text: &str) {
    page.click(field);
    page.value("document.activeElement.select()", Value::Null);
    page.type_in(text);
    page.press("Enter");
}
