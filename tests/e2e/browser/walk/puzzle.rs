//! Plays a puzzle's solution as a learner does: lets time continue until it waits at the right moment, and makes the move.

use quorum_e2e::Page;
use quorum_sim::MESSAGE_VERBS;
use quorum_tests::plan::PuzzleMove;
use serde_json::json;

use super::controls;

/// Whether the outcome is below the stage and its caption, and a picture needs no scrolling.
const IS_WHOLE: &str = "(top => {
    const covered = all('.middle > :is(.canvas, .story)').find(part => visible(part) && part.getBoundingClientRect().bottom > top + 1);
    const hidden = (one('.subject .figure')?.scrollHeight ?? 0) - (one('.subject .figure')?.clientHeight ?? 0);
    if (covered || hidden > 8) throw covered ? `it covers .${covered.className}` : `${hidden} pixels of the picture are hidden`;
    return true;
})(one('.outcome').getBoundingClientRect().top)";

/// Makes the moves, and waits for the win.
pub fn solve(page: &Page, moves: &[PuzzleMove]) {
    page.show("Stage");
    for PuzzleMove { event, at, labels, button } in moves {
        let is_there = format!("Number(clock.event) === {event} && Number(clock.us) >= {at}");
        continue_until(page, &format!("time to wait for “{}”", labels[0]), &is_there);
        page.must_fit("the puzzle");
        match (button, labels[0].split(' ').collect::<Vec<_>>().as_slice()) {
            (Some(id), _) => page.click(&format!(".moves [data-button='{id}']")),
            (None, [verb, link, name, ..]) if MESSAGE_VERBS.contains(verb) => {
                by_hand(page, verb, &format!("{link} {name}"))
            }
            (None, _) => controls::perform(page, &labels[0]),
        }
        let happened = "one('.controls .clock').dataset.event >= arg";
        page.until(&format!("“{}” to happen", labels[0]), happened, *event as usize + labels.len());
    }
    continue_until(page, "the win", "one('[data-outcome=won]') != null");
    page.until("the outcome to leave the stage whole", IS_WHOLE, json!(null));
}

/// Releases every message that waits, and continues after every pause, until time waits with this condition true.
pub fn continue_until(page: &Page, what: &str, condition: &str) {
    // Time can also continue by itself, so looking and clicking have to be one step.
    let script = format!(
        "(clock => one('.app[data-playing=false]') != null
            && ({condition} || void one('.hand [data-move=release], .moves [data-continue]')?.click()))
        (one('.controls .clock').dataset)"
    );
    page.until(what, &script, json!(null));
}

fn by_hand(page: &Page, verb: &str, message: &str) {
    let hand = format!(".hand[data-hand='{message}']");
    if page.count(&hand) == 0 {
        controls::press_enter_on(page, &format!("[data-message='{message}']"));
    }
    page.click(&format!("{hand} [data-move={verb}]"));
}
