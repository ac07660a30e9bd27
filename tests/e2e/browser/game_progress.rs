//! Progress in a game is never lost or invented.

use quorum_e2e::{LAPTOP, Page, browser_test};
use quorum_lesson::{Lesson, SavedProgress};
use serde_json::{Value, json};

use crate::{
    board::{settle, solve},
    walk::lesson,
    walk::progress_key,
};

const FIRST: &str = "what-can-go-wrong";

fn stored(page: &Page, lesson: &Lesson) -> SavedProgress {
    let text = page.value("localStorage.getItem(arg)", progress_key(lesson));
    text.as_str().map(|text| SavedProgress::parse(text, &[]).expect("it's valid")).unwrap_or_default()
}

fn pips(page: &Page, class: &str) -> Value {
    page.value("all(`.levels .${arg} button`).map(it => it.dataset.goStep)", class)
}

fn open_step(page: &Page, lesson: &Lesson) -> usize {
    page.see(".screen[data-step] .lanes");
    settle(page);
    let id = page.value("one('.screen').dataset.step", "");
    lesson.steps.iter().position(|step| id == step.id()).expect("a step")
}

/// Follows the start page's link, without a reload.
fn go_home(page: &Page) {
    page.see("#app .lanes");
    if page.count(".screen") > 0 {
        page.click(".lesson-bar a");
    }
    page.see(".live .lanes");
    settle(page);
}

#[browser_test(LAPTOP.still())]
fn the_page_shows_what_is_stored_after_any_sequence_of_wins_reloads_deletes_and_imports(page: &Page) {
    let first = lesson(FIRST);
    let ids: Vec<_> = first.steps.iter().map(|step| step.id()).collect();
    let card = format!("[data-card={FIRST}]");
    // The model only counts how many of the first two levels are won.
    let (mut won, mut log) = (0, Vec::new());
    for turn in 0..24_u32 {
        let action =
            ["win", "win on the start page", "reload", "delete", "start over", "import", "delete elsewhere", "win"];
        log.push(action[(quorum_kernel::digest(&turn) % 8) as usize]);
        let place = stored(page, &first).resume(&ids);
        match log[log.len() - 1] {
            "win" if won < 2 => {
                page.go(&format!("lessons/{FIRST}/?step={}", ids[won]));
                assert_eq!(open_step(page, &first), won, "{log:?}");
                solve(page, &first, won, || {});
                page.click("[data-main=next]");
                page.see(&format!("[data-step={}]", ids[won + 1]));
                won += 1;
            }
            "win on the start page" => {
                go_home(page);
                if page.count(".live [data-action=again]") > 0 {
                    page.click(".live [data-action=again]");
                }
                solve(page, &first, 0, || {});
                page.see(".live [data-main=next]");
                assert_eq!(stored(page, &first).resume(&ids), place.or(Some(1)), "the place stays: {log:?}");
                won = won.max(1);
            }
            "delete" if won > 0 => {
                go_home(page);
                page.click("[data-station]");
                page.click(&format!("{card} [data-action=forget]"));
                page.see_no(".live [data-main=next]");
                won = 0;
            }
            "start over" if page.count(".screen") > 0 => {
                page.use_menu("forget");
                page.click("[data-action=start-over]");
                page.see(&format!("[data-step={}][data-done=false]", ids[0]));
                won = 0;
            }
            "delete elsewhere" => {
                let delete = "Object.keys(localStorage).filter(key => key.includes(arg)).forEach(key => localStorage.removeItem(key))";
                page.value(delete, FIRST);
                won = 0;
            }
            "import" => {
                let par = |index: usize| (ids[index].to_owned(), first.steps[index].par().expect("a par"));
                let (done, best) = (ids[..2].iter().map(|id| (*id).to_owned()).collect(), [par(0), par(1)].into());
                let entries =
                    json!({ progress_key(&first): SavedProgress { done, best, ..Default::default() }.write() });
                go_home(page);
                page.drop_text("progress.json", &json!({ "quorum-progress": 1, "entries": entries }).to_string());
                page.until(
                    "the import",
                    "localStorage[arg[0]]?.includes(`${arg[1]}\":`)",
                    json!([progress_key(&first), ids[1]]),
                );
                won = won.max(2);
            }
            _ => {}
        }
        page.reload();
        page.see("#app .lanes");
        if turn % 2 == 0 || page.count(".screen") > 0 {
            go_home(page);
            page.go(&format!("lessons/{FIRST}/"));
            open_step(page, &first);
            assert_eq!([pips(page, "done"), pips(page, "gold")], [json!(ids[..won]), json!(ids[..won])], "{log:?}");
        } else {
            go_home(page);
            assert!(won > 0 || page.count(".live [data-main=next]") == 0, "{log:?}");
        }
        let now = stored(page, &first);
        assert_eq!((now.done.len(), now.best.len()), (won, won), "{log:?}");
    }
}

#[browser_test(LAPTOP.still())]
fn a_medal_is_the_same_in_the_result_in_the_bar_and_after_a_reload(page: &Page) {
    let raft = lesson("invent-raft");
    let impossible =
        raft.steps.iter().find(|step| step.level().is_some_and(|level| level.par.is_none())).expect("one").id();
    page.go("lessons/invent-raft/");
    solve(page, &raft, 0, || {});
    page.see("[data-done=true] [data-main=next]");
    page.click("[data-main=next]");
    page.see(&format!("[data-step={}]", raft.steps[1].id()));
    page.reload();
    page.see(&format!(".levels .gold [data-go-step={}]", raft.steps[0].id()));

    page.go(&format!("lessons/invent-raft/?step={impossible}"));
    for (hints, medal) in [(2, "solved"), (0, "gold")] {
        for _ in 0..hints {
            page.click("[data-action=hint]");
            settle(page);
        }
        page.click("[data-action=give-up]");
        page.click("[data-point=n1]");
        page.see(&format!(".talk [data-medal={medal}]"));
        page.reload();
        page.see(&format!(".talk [data-medal={medal}]"));
        assert_eq!(page.count(&format!(".levels .gold [data-go-step={impossible}]")) > 0, medal == "gold");
        page.click("[data-action=what-if]");
        page.click("[data-action=again]");
    }
}

#[browser_test(LAPTOP.still())]
fn the_last_page_has_the_incident_and_says_what_is_left(page: &Page) {
    let game = lesson("split-brain");
    let ids: Vec<_> = game.steps.iter().map(|step| step.id().to_owned()).collect();
    let finish = |page: &Page| {
        page.go(&format!("lessons/split-brain/?step={}", ids[ids.len() - 1]));
        page.see(".game-view");
        solve(page, &game, ids.len() - 1, || {});
        page.click("[data-main=next]");
        page.read("[data-ending] .incident", "GitHub’s 43 seconds");
        page.must_be_accessible("a game's last page");
    };
    finish(page);
    page.read("[data-ending] .tag", &format!("1 of {}", ids.len()));
    page.click("[data-action=unfinished]");
    page.see(&format!("[data-step={}]", ids[0]));
    page.store(&progress_key(&game), &SavedProgress { done: ids.clone(), ..stored(page, &game) }.write());
    finish(page);
    page.reload();
    page.read("[data-ending] .tag", "You finished");
}
