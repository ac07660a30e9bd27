//! Performs an action, given as its label, with the controls that a learner would use.

use quorum_e2e::Page;
use quorum_sim::{MESSAGE_VERBS, parse_span};
use serde_json::{Value, json};

/// Uses the list of manual mode or a dial if they have the action, and otherwise the moves.
pub fn perform(page: &Page, label: &str) {
    page.see_no(".ask [data-loading]");
    page.until("any control", "one(arg) != null", ".actions [data-choice], [data-move], [data-dial], [data-message]");
    let row = format!(".actions [data-choice={}]", json!(label));
    if page.count(&row) > 0 {
        // A group's heading sticks to the top of the list, and can cover the row.
        page.value("one(arg).scrollIntoView({ block: 'center' }) ?? true", row.as_str());
        return page.click(&row);
    }
    let before = page.value("one('[data-event]').dataset.event", Value::Null);
    let (verb, nodes, typed) = match label.splitn(3, ' ').collect::<Vec<_>>()[..] {
        ["invoke", _, request]
            if dial_of(request).is_some_and(|dial| page.count(&format!("[data-dial={dial}]")) > 0) =>
        {
            return turn_dial(page, dial_of(request).unwrap_or_default(), label);
        }
        [verb, link, rest] if MESSAGE_VERBS.contains(&verb) => {
            let (name, span) = rest.split_once(' ').unwrap_or((rest, "0ms"));
            take_letter(page, &format!("{link} {name}"));
            (verb, Vec::new(), (parse_span(span).unwrap_or_default() / 1_000).to_string())
        }
        [verb, nodes] => (verb, nodes.split(['|', '>']).collect(), String::new()),
        [verb, node, rest] => (verb, vec![node], rest.to_owned()),
        _ => page.fail(&format!("a control for “{label}”"), "it isn't a label"),
    };
    let button = format!("[data-move={verb}]");
    let on_card = nodes.iter().map(|node| format!("[data-node={node}] {button}")).find(|css| page.count(css) > 0);
    press_move(page, &format!("{}:enabled", on_card.unwrap_or(button)));
    answer_questions(page, label, &nodes, &typed, &before);
}

/// Clicks a move's button. On a crowded node, it's in a menu.
pub fn press_move(page: &Page, css: &str) {
    let menu = page.until(css, "one(arg) && (one(arg).closest('[popover]')?.id ?? true)", css);
    if let Some(id) = menu.as_str() {
        page.click(&format!("[popovertarget={id}]"));
    }
    page.click(css);
}

/// Chooses the cards and the way that a move asks for, until it has happened.
fn answer_questions(page: &Page, label: &str, nodes: &[&str], typed: &str, event_before: &Value) {
    const NEXT: &str = "(([before, label, nodes]) => {
        if (one('[data-event]').dataset.event !== before) return 'done';
        const other = label.replace(/(\\w+)\\|(\\w+)/, '$2|$1'), open = nodes.find(node => one(`[data-target=${node}]`));
        const way = all('.way-list [data-act]').find(way => [label, other].includes(way.dataset.act));
        if (way) return `.way-list [data-act='${way.dataset.act}']`;
        if (open) return one('.aiming') ? `[data-node=${open}] .tap` : `[data-target=${open}]`;
        return one('.way-list input') && 'type';
    })(arg)";
    loop {
        let next = page.until(&format!("a control for “{label}”"), NEXT, json!([event_before, label, nodes]));
        match next.as_str().unwrap_or_default() {
            "done" => return,
            "type" => {
                page.type_into(".way-list input", typed);
                page.press("Enter");
            }
            control => page.click(control),
        }
    }
}

fn dial_of(request: &str) -> Option<&str> {
    request.strip_prefix("set ")?.split(' ').next()
}

/// Other letters can cover it, so this uses the keyboard.
fn take_letter(page: &Page, id: &str) {
    let letter = format!("[data-message='{id}']");
    if page.count(&format!("{letter}.in-hand")) == 0 {
        page.until(&format!("the focus on {id}"), "(one(arg).focus(), document.activeElement === one(arg))", letter);
        page.press("Enter");
    }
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
