//! Work is never dropped: after random presses and any navigation, the page shows what the learner left.
//! `tests/tests/lessons/resuming.rs` checks the same for a game's session, after every press.

use std::collections::BTreeMap;

use quorum_e2e::{LAPTOP, Page, browser_test, visit};
use quorum_game::Press;
use quorum_lesson::{Lesson, SavedProgress};
use serde_json::{Value, json};

use crate::{
    board::{games, settle, solve},
    by_hand::{link, make},
    walk::{lesson, progress_key},
};

const RAFT: &str = "invent-raft";
/// The name of a game's last page among its steps.
const LAST_PAGE: &str = "the last page";

/// All words of a step, and the state of its buttons. They're sorted, because each visit shuffles the options.
const STEP: &str = "[[...one('.game-view, .ending h1').textContent].sort().join(''), one('.talk')?.textContent, one('.screen').dataset.done,
    all('.game-view :is(button, input, .transport, .medal, .hinted)').map(it =>
        JSON.stringify([Object.entries(it.dataset).sort(), it.disabled, it.checked, it.ariaPressed, it.matches('.hinted')])).sort()]";

/// Presses one of a step's buttons, and returns its name.
const PRESS: &str = "(() => {
    const leaves = '[data-action=next], [aria-haspopup], [popovertarget], [data-action=restart], [data-action=again]';
    const buttons = all('.game-view :is(button, [data-pick]):not(:disabled)').filter(it => visible(it) && !it.matches(leaves));
    const name = it => JSON.stringify([it.closest('[data-table]')?.dataset, it.closest('[data-case]')?.dataset, it.dataset]);
    const button = buttons.sort((a, b) => name(a) < name(b) ? -1 : 1)[arg % buttons.length];
    button?.click();
    return button ? name(button) : 'nothing';
})()";

fn draw(seed: u32, turn: u32, purpose: &str) -> usize {
    quorum_kernel::digest(&(seed, turn, purpose)) as usize % 1_000_003
}

fn go_back(page: &Page) {
    page.value(
        "new Promise(done => { addEventListener('popstate', () => done(), { once: true }); history.back(); })",
        "",
    );
}

/// A learner in a game whose steps are all open, and what they expect to see.
struct Learner<'a> {
    page: &'a Page,
    game: &'a Lesson,
    /// The step that each entry of the browser's history shows. The start page has none.
    history: Vec<Option<&'a str>>,
    left: BTreeMap<&'a str, Value>,
    log: Vec<String>,
}

impl<'a> Learner<'a> {
    fn new(page: &'a Page, game: &'a Lesson, step: usize) -> Self {
        let done = game.steps.iter().map(|step| step.id().to_owned()).collect();
        page.store(&progress_key(game), &SavedProgress { done, ..SavedProgress::default() }.write());
        let step = game.steps[step].id();
        page.go(&format!("lessons/{}/?step={step}", game.id));
        let mut learner = Self { page, game, history: vec![Some(step)], left: BTreeMap::new(), log: Vec::new() };
        learner.check("a link");
        learner
    }

    fn step(&self) -> &'a str {
        self.history[self.history.len() - 1].expect("the game is open")
    }

    fn go_to(&mut self, step: &'a str) {
        self.history.pop();
        self.history.push(Some(step));
    }

    /// Waits until the step is open, and nothing plays by itself.
    fn look(&self) -> Value {
        const IS_OPEN: &str = "one(arg) && !one('[data-busy]')";
        let open = match self.step() {
            LAST_PAGE => ".ending".to_owned(),
            step => format!(".screen[data-step={step}] .game-view"),
        };
        let mut last = Value::Null;
        loop {
            self.page.until(&format!("{} after {:#?}", self.step(), self.log), IS_OPEN, open.as_str());
            self.page.value("new Promise(done => requestAnimationFrame(() => setTimeout(done, 20)))", "");
            let now = self.page.value(&format!("{IS_OPEN} ? {STEP} : null"), open.as_str());
            if now == last && !now.is_null() {
                return now;
            }
            last = now;
        }
    }

    fn check(&mut self, way: &str) {
        self.log.push(format!("{way} to {}", self.step()));
        let now = self.look();
        assert_eq!(
            *self.left.entry(self.step()).or_insert_with(|| now.clone()),
            now,
            "{}: {:#?}",
            self.game.id,
            self.log
        );
    }

    fn note(&mut self, work: String) {
        let now = self.look();
        // The gremlin repeats the learner's wins, so a new one can change what it does in later steps.
        if work.contains("move") && self.page.count("[data-action=undo]") == 0 {
            let later = self.game.steps.iter().map(|step| step.id()).skip_while(|id| *id != self.step());
            Vec::from_iter(later).into_iter().for_each(|id| drop(self.left.remove(id)));
        }
        self.left.insert(self.step(), now);
        self.log.push(work);
    }

    fn press(&mut self, number: usize) {
        let name = self.page.value(PRESS, number);
        self.note(name.as_str().expect("a name").to_owned());
    }

    /// Makes the moves that win the open level, if it's at its start.
    fn win(&mut self) {
        let index = self.game.steps.iter().position(|step| step.id() == self.step());
        let Some(index) = index.filter(|_| self.page.count("[data-action=restart]:disabled") > 0) else { return };
        win(self.page, self.game, index);
        self.note("the winning moves".to_owned());
    }

    fn open(&mut self, index: usize) {
        let step = self.game.steps[index].id();
        self.page.go_to_step(step);
        self.go_to(step);
        self.check("the bar");
    }

    fn return_by_card(&mut self) {
        self.page.click(".lesson-bar a");
        self.page.click(&format!("[data-card={}] a", self.game.id));
        self.history.extend([None, Some(self.step())]);
        self.check("the card");
    }

    fn go_back(&mut self) {
        while self.history.len() > 1 {
            go_back(self.page);
            self.history.pop();
            if self.history[self.history.len() - 1].is_some() {
                return self.check("Back");
            }
            self.page.see(".landing");
        }
    }

    fn finish(&mut self) {
        let last = self.game.steps.len() - 1;
        self.open(last);
        if self.page.count("[data-action=next]") == 0 {
            // Otherwise, a level would have to be won from wherever it is.
            if self.game.steps[last].kind() != "exam" {
                return;
            }
            solve(self.page, self.game, last, || {});
            self.note("the right answer".to_owned());
        }
        self.page.click("[data-action=next]");
        self.go_to(LAST_PAGE);
        self.check("Finish");
    }

    /// Follows one of the last page's links to a level.
    fn follow_argument(&mut self, number: usize) {
        let argument = self.game.revision.iter().flat_map(|revision| &revision.argument);
        let Some(step) = argument.cycle().nth(number % 10) else { return };
        self.page.click(&format!("[data-argued={}] a", step.id));
        self.history.push(Some(&step.level));
        self.check("the argument");
    }
}

/// Makes a level's winning moves, if it has any.
fn win(page: &Page, game: &Lesson, index: usize) {
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == game.scenario.protocol);
    for (press, _) in game.game().expect("a game").shortest_way(board.expect("a board"), index).expect("a step") {
        settle(page);
        let (Press::Move(label), 1) = (press, page.count("[data-action=give-up]")) else { return };
        page.until(&label, "one(arg) != null && (one(arg).click(), true)", format!("[data-move='{label}']"));
    }
}

fn check_game(game: &Lesson, seed: u32, turns: u32) {
    visit(&format!("resuming-{}-{seed}", game.id), LAPTOP.still(), |page| {
        // A few steps are enough, and the learner then comes back to each of them.
        let steps = [0, 1, 2].map(|nth| draw(seed, nth, "step") % game.steps.len());
        let mut learner = Learner::new(page, game, steps[0]);
        for turn in 0..turns {
            let number = draw(seed, turn, "number");
            if learner.step() != LAST_PAGE {
                if number.is_multiple_of(2) {
                    learner.win();
                }
                (0..3).for_each(|nth| learner.press(draw(seed + nth, turn, "press")));
            }
            match draw(seed, turn, "way") % 8 {
                0 | 1 if learner.step() == LAST_PAGE => learner.follow_argument(number),
                0..=2 => learner.open(steps[number % steps.len()]),
                3 => learner.return_by_card(),
                4 | 5 if learner.history.len() > 1 => learner.go_back(),
                6 => learner.finish(),
                _ => {
                    page.reload();
                    learner.check("a reload");
                }
            }
        }
        steps.into_iter().for_each(|step| learner.open(step));
    });
}

#[test]
fn a_game_shows_what_the_learner_left() {
    check_game(&lesson(RAFT), 1, 10);
}

#[test]
#[ignore = "plays every game"]
fn every_game_shows_what_the_learner_left() {
    for (seed, game) in (2..).zip(games()) {
        check_game(&game, seed, 30);
    }
}

#[browser_test(LAPTOP.still())]
fn half_a_table_and_the_last_page_survive_each_way_out(page: &Page) {
    let raft = lesson(RAFT);
    let table = raft.steps.iter().position(|step| step.level().is_some_and(|it| it.table().is_some())).expect("one");
    let mut learner = Learner::new(page, &raft, table);
    learner.win();
    page.click("[data-action=repair]");
    page.click("[data-case='0'] [data-pick='1']");
    learner.note("a case".to_owned());
    learner.return_by_card();
    learner.open(0);
    learner.open(table);
    page.in_new_tab(&format!("lessons/{RAFT}/?step={}", learner.step()));
    learner.history = vec![Some(learner.step())];
    learner.check("a new tab");

    learner.finish();
    for number in 0..raft.revision.iter().flat_map(|it| &it.argument).count() {
        learner.follow_argument(number);
        learner.go_back();
    }
    learner.open(raft.steps.len() - 1);
    page.use_menu("replay-step");
    page.see(".screen[data-done=false]");
    page.use_menu("forget");
    page.click("[data-action=start-over]");
    page.see(&format!("[data-step={}]", raft.steps[0].id()));
    page.go(&format!("lessons/{RAFT}/?step={}", raft.steps[table].id()));
    page.see("[data-action=undo]:disabled");
}

#[browser_test(LAPTOP.still())]
fn a_game_follows_the_work_in_another_tab(page: &Page) {
    const AS_OTHER_TAB: &str = "(Object.assign(localStorage, arg), dispatchEvent(new StorageEvent('storage')))";
    page.go(&format!("lessons/{RAFT}/"));
    page.click(".move:enabled");
    page.see("[data-action=undo]:enabled");
    let after_move = page.value("({ ...localStorage })", "");
    page.click("[data-action=undo]");
    page.see("[data-action=undo]:disabled");
    page.value(AS_OTHER_TAB, after_move);
    page.see("[data-action=undo]:enabled");
}

#[browser_test(LAPTOP.still())]
fn a_wrong_call_costs_the_gold_medal_and_the_win_says_so(page: &Page) {
    page.go(&format!("lessons/{RAFT}/"));
    page.click("[data-action=give-up]");
    page.read(".advice", "costs you this level’s gold medal");
    page.reload();
    page.read(".advice", "costs you this level’s gold medal");
    win(page, &lesson(RAFT), 0);
    page.read(".talk:has([data-medal=solved])", "you had said that it can’t be done");
}

#[browser_test(LAPTOP.still())]
fn quick_clicks_on_one_move_all_count_but_not_on_the_button_that_replaces_it(page: &Page) {
    page.go("#/board/raft");
    page.see(".by-hand .move");
    let at = page.value("+one('.by-hand').dataset.at", "").as_u64().expect("a number");
    page.click_repeatedly("[data-move='timeout n1']", 3);
    page.see(&format!(".by-hand[data-at='{}']", at + 3));
    page.click_repeatedly("[data-move='crash n2']", 2);
    page.see(&format!(".by-hand[data-at='{}'] [data-node=n2].down", at + 4));
}

/// The board's run as the reader sees it, once it's drawn.
fn shown_run(page: &Page) -> Value {
    const RUN: &str =
        "[one('[data-action=play] small').textContent, one('[name=caption]').value, one('[name=run-name]').value,
        one('.lanes').textContent, all('.time-slider i').map(mark => mark.style.getPropertyValue('--at'))]";
    page.see(".by-hand .lanes [data-node]");
    page.value(RUN, "")
}

/// Plays a run on the board at random, leaves it in every way, and opens its link in a fresh profile.
fn check_sandbox(id: &str, seed: u32, turns: u32) {
    const KEPT: &str = "Object.keys(localStorage).filter(key => key.startsWith('quorum.run.')).sort().map(key => [key, JSON.parse(JSON.parse(localStorage[key]).json)])";
    const MOVE: &str =
        "(moves => moves[arg % moves.length].dataset.move)(all('.lanes [data-move]:enabled').filter(visible))";
    let (mut shared, mut left) = (String::new(), Value::Null);
    visit(&format!("resuming-{id}-{seed}"), LAPTOP.still(), |page| {
        page.go(&format!("#/board/{id}"));
        let mut log = Vec::new();
        for turn in 0..turns {
            shown_run(page);
            let label = page.value(MOVE, draw(seed, turn, "move"));
            make(page, label.as_str().expect("a label"));
            match draw(seed, turn, "work") % 4 {
                0 => page.click("[data-action=back]"),
                _ => page.type_into("[name=caption]", &format!("c{turn}")),
            }
            let (before, kept, way) = (shown_run(page), page.value(KEPT, ""), draw(seed, turn, "way") % 4);
            log.push(json!([label, way]));
            let has_clock = way >= 2;
            if has_clock {
                page.click("[data-action=with-clock]");
                page.see(".sandbox [data-main]");
            }
            match way {
                0 | 3 => page.reload(),
                1 => {
                    page.click(".lesson-bar a");
                    page.see(".landing");
                    go_back(page);
                }
                _ => {}
            }
            if has_clock {
                page.see(".sandbox [data-main]");
                page.click("[role=switch][aria-checked=true]");
            }
            assert_eq!(shown_run(page), before, "{id}: {log:?}");
            assert_eq!(page.value(KEPT, ""), kept, "{id}: {log:?}");
        }
        left = shown_run(page);
        page.click("[data-action=share]");
        shared = link(page, "link");
    });
    visit("resuming-shared", LAPTOP.still(), |page| {
        page.go(&shared[shared.find('#').expect("a fragment")..]);
        assert_eq!(shown_run(page), left, "{shared}");
    });
}

#[test]
fn the_sandbox_shows_what_the_reader_left() {
    check_sandbox("raft", 1, 5);
}

#[test]
#[ignore = "opens every board"]
fn every_boards_sandbox_shows_what_the_reader_left() {
    let protocols = std::collections::BTreeSet::from_iter(games().into_iter().map(|game| game.scenario.protocol));
    for (seed, id) in (2..).zip(protocols) {
        check_sandbox(&id, seed, 12);
    }
}

#[browser_test(LAPTOP.still())]
fn another_move_with_the_clock_leaves_the_boards_run_in_the_list(page: &Page) {
    page.go("#/board/raft");
    make(page, "crash n1");
    let (board, address) = (shown_run(page), page.value("location.href", ""));
    page.click("[data-action=with-clock]");
    page.see(".sandbox [data-node=n1][data-status=down]");
    crate::sandbox::press(page, "[data-node=n2] [data-move=crash]");
    page.until("a second run", "!location.href.startsWith(arg)", address.clone());
    page.go_to(address.as_str().expect("an address"));
    page.node_is("n2", "up");
    page.click("[role=switch][aria-checked=true]");
    assert_eq!(shown_run(page), board);
}
