//! Games on the board, by mouse, touch and keyboard. `tests/tests/lessons/games.rs` tests their rules.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, visit};
use quorum_game::Press;
use quorum_lanes::{ROOMS, Size};
use quorum_lesson::Lesson;
use serde_json::{Value, json};

use crate::walk::{curriculum, lesson};

const PAXOS: &str = "lessons/invent-paxos/";

fn letter(name: &str) -> String {
    format!("[data-move^='deliver {name}']")
}

/// Waits until the board's program has answered.
pub fn settle(page: &Page) {
    page.see(".game-view:not([data-busy])");
}

/// Finishes the open step with the fewest presses, and calls `look` after each one.
pub fn solve(page: &Page, lesson: &Lesson, index: usize, look: impl Fn()) {
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == lesson.scenario.protocol);
    let way = lesson.game().expect("a game").shortest_way(board.expect("a board"), index).expect("a step");
    for (press, _) in way {
        if !matches!(press, Press::Move(_) | Press::GiveUp | Press::Seek(_)) {
            page.see_no(".floating [data-action=skip]");
        }
        if page.count("[data-action=repair]") > 0 {
            page.value("one('[data-action=repair]').click()", Value::Null);
            page.see(".repair");
            look();
        }
        let button = match &press {
            Press::Move(label) => format!("[data-move='{label}']"),
            Press::Choose(id) => format!("[data-action=why-not], [data-choice={id}]"),
            Press::Point(node) => format!("[data-point={node}]"),
            Press::Attack => "[data-action=attack], [data-action=quiz]".to_owned(),
            Press::Blame(case) => format!("[data-case='{case}'] button"),
            Press::Decide { level, case, choice } => {
                format!("[data-table='{level}'] [data-case='{case}'] [data-pick='{choice}']")
            }
            Press::Seek(_) => "[data-action=go-on]".to_owned(),
            _ => "[data-action=give-up]".to_owned(),
        };
        // A button can be in a card that opens on demand.
        page.until(&button, "one(arg) != null && (one(arg).click(), true)", button.as_str());
        if let Press::Seek(to) = press {
            page.see(&format!(".transport[data-at='{to}']"));
        }
        settle(page);
        look();
    }
}

#[browser_test(LAPTOP.still())]
fn a_level_is_won_on_the_picture_and_repaired_against_the_gremlin(page: &Page) {
    page.go(PAXOS);
    page.click(&letter("c1>n3"));
    page.read("[data-speaker=n3]", "I vote pizza");
    page.click(&letter("c2>n3"));
    page.read("[data-speaker=n3].refusal", "staying with pizza");
    page.see("[data-rule=accept].lit");
    page.click("[data-action=undo]");
    page.see_no(".refusal");

    page.reload();
    page.see("[data-node=n3] .cell.final");
    page.click(&letter("c2>n4"));
    page.read(".broken .alarm", "Two dinners");
    page.see(".talk [data-medal=gold]");
    page.see("[data-rule=quorum].lit");
    page.read(".callout", "Bob: “So it’s sushi!”");
    page.see_no(".repair");
    page.must_be_accessible("a win");
    page.click("[data-action=next-moment]");
    page.see_no(".alarm");
    page.read(".gameboard [role=status]", "pizza");
    page.must_be_accessible("a win's first moment");
    page.click("[data-action=previous-moment]");
    page.read(".broken .alarm", "Two dinners");
    page.reload();
    page.click("[data-action=repair]");
    page.must_be_accessible("a repair");

    page.click("[data-choice=pune-alone]");
    page.read(".talk", "its crash stops everything");
    page.see("[data-node=c1][data-mood=Hurt]");
    page.click("[data-action=replay-back]");
    page.see("[data-node=c1][data-mood=Waiting]");
    page.see_no("[data-action=next]");
    page.click("[data-choice=majority]");
    page.click("[data-action=next]");
    page.see("[data-step=tie] .levels .gold");
}

#[browser_test(PHONE.still())]
fn a_rule_is_written_as_a_table_broken_blamed_and_corrected(page: &Page) {
    page.go("lessons/invent-paxos/?step=two-votes");
    let (game, board) =
        (lesson("invent-paxos").game().expect("a game"), quorum_game::AnyBoard::of::<quorum_protocols::paxos::Paxos>());
    for (press, _) in game.shortest_way(board, 9).expect("a level") {
        let Press::Move(label) = press else { break };
        page.until("the move", "one(arg) != null && (one(arg).click(), true)", format!("[data-move='{label}']"));
    }
    page.tap("[data-action=repair]");
    page.see("[data-action=blanks]:disabled");
    page.tap("[data-case='0'] [data-pick='2']");
    page.tap("[data-case='1'] [data-pick='1']");
    page.must_be_accessible("a table");
    page.tap("[data-action=attack]");
    page.read(".talk", "Your rule can be broken");
    page.reload();
    page.tap("[data-action=watch]");
    page.see(".broken .alarm");
    page.must_be_accessible("the blame");
    page.must_fit("the blame");
    page.tap("[data-case='0'] button");
    page.tap(".guilty [data-pick='3']");
    page.tap("[data-action=attack]");
    page.read(".talk", "Flexible Paxos");
    page.see(".talk [data-medal=gold]");
    page.see("[data-action=next]");
}

#[browser_test(PHONE.still().dark())]
fn on_a_phone_every_move_is_large_enough_and_the_rules_are_one_tap_away(page: &Page) {
    const SMALLEST: &str = "Math.min(...all('.move:enabled, .key').map(it => it.getBoundingClientRect()).flatMap(it => [it.width, it.height].map(Math.round)))";
    for step in ["two-votes", "three-of-five", "late-bob"] {
        page.go(&format!("{PAXOS}?step={step}"));
        page.see(&format!("[data-step={step}] .move"));
        assert!(page.value(SMALLEST, Value::Null).as_f64() >= Some(40.0), "{step}");
        page.must_fit(step);
    }
    page.tap("[data-action=rules]");
    page.read("#game-rules:popover-open", "the votes of a majority");
    page.tap("[data-action=rules]");
    page.tap("[data-action=give-up]");
    page.tap("[data-point=n5]");
    page.read(".advice", "Even if Pune forgot");
    page.must_be_accessible("pointing at a server");
    page.tap("[data-point=n3]");
    page.see(".talk [data-medal=solved]");
    page.tap("[data-action=what-if]");
    page.read(".broken .alarm", "Two dinners");
}

#[browser_test(LAPTOP.still())]
fn arrow_keys_reach_the_moves_and_a_screen_reader_hears_the_result(page: &Page) {
    page.go("lessons/invent-raft/?step=safe-ticket");
    page.see("[data-move='timeout n2']");
    for label in ["timeout n2", "deliver n2>n3 ask#1"] {
        let is_focused = |_: &u8| {
            page.press("ArrowRight");
            page.value("document.activeElement.dataset.move === arg", label) == true
        };
        assert!((0..8).any(|tries| is_focused(&tries)), "{label}");
        page.press("Enter");
        settle(page);
    }
    page.until("the refusal", "one('.footer [role=status]').textContent.includes(arg)", "Pune: “No. My log");
}

#[browser_test(PHONE.still())]
fn a_crash_point_is_chosen_from_a_list_and_a_server_is_placed_on_the_ring(page: &Page) {
    page.go("lessons/invent-two-phase-commit/?step=said-not-saved");
    page.tap(&letter("n2>n1"));
    page.see_no(":popover-open");
    page.tap(".mail [popovertarget]");
    page.read(".unfolded:popover-open", "wait for the disk");
    page.must_be_accessible("a letter's steps");
    page.tap("[data-move$='after commit-n2']");
    page.see("[data-node=n1].down");
    page.see_no(":popover-open");

    page.go("lessons/invent-two-phase-commit/?step=rent-day");
    page.tap(".in-both [data-move*=abort]");
    page.see(".world.broken .alarm");
    assert_eq!(page.count(".world:not(.broken)"), 1);

    page.go("lessons/invent-ring/?step=rush-hour");
    page.tap(".ring-label[data-move$='join n5']");
    page.read(".ring-counts", "305");
    page.must_be_accessible("the ring");
}

/// All games but the problem sets, or those that `QUORUM_LESSON` lists.
pub fn games() -> Vec<Lesson> {
    let mut all = Vec::from_iter(curriculum().lessons().map(lesson).filter(|it| it.is_game() && !it.has_variations()));
    assert!(all.len() >= 32, "only {} games", all.len());
    if let Ok(named) = std::env::var("QUORUM_LESSON") {
        all.retain(|game| named.split(',').any(|id| id == game.id));
    }
    all
}

/// Plays a game, and looks at each screen.
fn play_through(screen: Screen, id: &str) {
    const SMALL: &str = "all('.move:enabled').filter(visible).map(it => it.getBoundingClientRect()).filter(it => Math.min(it.width, it.height) < 39.5).length";
    visit(&format!("board-{id}"), screen.still(), |page| {
        page.go(&format!("lessons/{id}/"));
        let game = lesson(id);
        for (index, step) in game.steps.iter().map(|step| step.id()).enumerate() {
            page.see(&format!("[data-step={step}] .game-view:not([data-busy])"));
            let look = || {
                assert_eq!(page.value(SMALL, Value::Null), 0, "{id}: {step}");
                page.must_fit(step);
            };
            look();
            page.must_be_accessible(step);
            solve(page, &game, index, look);
            page.must_be_accessible(step);
            page.click("[data-action=next]");
        }
        page.see(".ending");
    });
}

#[test]
#[ignore = "plays every game"]
fn every_game_can_be_finished_on_a_phone_and_on_a_laptop() {
    for game in games() {
        play_through(PHONE.chinese(), &game.id);
        play_through(LAPTOP.dark(), &game.id);
    }
}

/// `tests/tests/lessons/lanes.rs` checks that every level fits. It counts on this much room, and on the widths of letters.
fn unlike_the_layout(screen: Screen, room: Size) -> Vec<String> {
    const FAULTS: &str = "rendered().then(() => [
        outOfReach(),
        (({ clientWidth: x, clientHeight: y }) => x < arg[0] || y < arg[1] ? `a room of ${x} by ${y}` : '')(one('.room')),
        all('.lanes :has(> br)').filter(it => it.scrollWidth > it.clientWidth + 1).map(it => it.textContent).join(),
    ].join(''))";
    let mut faults = Vec::new();
    for game in games() {
        visit("board-reach", screen.still(), |page| {
            for step in game.steps.iter().filter(|step| step.level().is_some()).map(|it| it.id()) {
                page.go(&format!("lessons/{}/?step={step}", game.id));
                page.see(&format!("#app [data-step={step}] .game-view:not([data-busy]) .lanes"));
                page.click("[data-action=hint]");
                page.see(".advice");
                // A hint can change the room, and the new layout comes a frame later.
                page.until("the board to fit", "one('.lanes').offsetHeight <= one('.room').clientHeight", Value::Null);
                let found = page.value(FAULTS, json!([room.width, room.height]));
                let place = format!("{}/{step}, {} px, {}", game.id, screen.width, screen.language);
                faults.extend((found != "").then(|| format!("{place}: {found}")));
            }
        });
    }
    faults
}

#[test]
#[ignore = "opens every level eight times"]
fn the_page_has_the_room_and_the_fonts_that_the_layout_counts_on() {
    let in_language = |language| {
        let screens = [(360, 640), (390, 720), (1366, 657), (1440, 900)];
        let screens = screens.map(|(width, height)| Screen { width, height, language, ..LAPTOP });
        Vec::from_iter(screens.into_iter().zip(ROOMS).flat_map(|(screen, room)| unlike_the_layout(screen, room)))
    };
    std::thread::scope(|scope| {
        let chinese = scope.spawn(|| in_language("zh-CN"));
        assert_eq!([in_language("en-US"), chinese.join().expect("the games can be played")].concat(), [""; 0]);
    });
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn each_move_leaves_an_arrow_and_a_tap_on_the_past_goes_back(page: &Page) {
    page.go("lessons/what-can-go-wrong/");
    page.click("#app [data-verb=deliver]");
    page.read(".tag", "One ticket, please");
    page.click(".lesson-bar > b");
    page.click("[data-verb=drop]");
    page.read(".tag", "Your ticket!");
    assert_eq!(page.count("path.arrow"), 2);
    page.click("[data-back='1']");
    page.see("[data-from=n1] [data-verb=drop]");
    assert_eq!(page.count("path.arrow"), 1);
}

#[browser_test(LAPTOP.still())]
fn one_switch_gives_a_level_the_papers_names(page: &Page) {
    page.go(PAXOS);
    page.see(&letter("c1>n3"));
    assert!(!page.text(".lanes").contains("Offer"));
    page.click("[name=details]");
    page.read(".lanes", "Offer");
}

#[browser_test(PHONE.still())]
fn a_button_keeps_its_place_and_a_wait_can_run_to_the_next_expiry(page: &Page) {
    const PLACE: &str =
        "JSON.stringify((({ x, width }) => [x, width].map(Math.round))(one(arg).getBoundingClientRect()))";
    page.go("lessons/invent-lock/?step=not-your-key");
    page.read(".budget", "Seconds left");
    let before = page.value(PLACE, "[data-move='freeze c1']");
    page.tap("[data-move='freeze c1']");
    page.see("[data-move='thaw c1']");
    assert_eq!(page.value(PLACE, "[data-move='thaw c1']"), before);
    page.tap("[data-action=long-wait]");
    page.see(".lock-key.free");

    const TOP: &str = "one(arg).getBoundingClientRect().top";
    page.go(PAXOS);
    page.see(&letter("c2>n3"));
    let before = page.value(TOP, letter("c2>n3"));
    page.tap(&letter("c1>n3"));
    page.see_no(&letter("c1>n3"));
    assert_eq!(page.value(TOP, letter("c2>n3")), before);
}

#[browser_test(LAPTOP.still())]
fn a_table_has_examples_and_the_key_has_every_move(page: &Page) {
    page.go("lessons/invent-raft/?answer-key");
    page.see("[data-printed=split-vote] [data-solution]");
    assert_eq!(page.count("[data-printed=split-vote] [data-solution] li"), 8);
    assert_eq!(page.count("[data-printed=split-vote] [data-solution] q"), 6);
    let examples = "all('[data-printed=empty-log] td > .example').map(it => it.textContent).join(' ')";
    assert_eq!(page.value(examples, Value::Null), "1 11 111 2 12 112 3 13 113");
}

#[browser_test(PHONE)]
fn a_letter_flies_along_its_arrow_and_a_replay_can_be_skipped(page: &Page) {
    page.go(PAXOS);
    page.tap(&letter("c1>n3"));
    page.tap(&letter("c2>n4"));
    const FOLLOWS: &str =
        "all('path.arrow').some(arrow => one('.flight')?.getAttribute('style').includes(arrow.getAttribute('d')))";
    page.until("a letter on its arrow", FOLLOWS, Value::Null);
    page.tap("[data-action=repair]");
    page.tap("[data-choice=pune-alone]");
    page.tap("[data-action=skip]");
    page.see(".transport[data-at='2']");
}

#[browser_test(LAPTOP.still())]
fn a_handout_of_a_game_has_each_position(page: &Page) {
    page.go(&format!("{PAXOS}?answer-key"));
    page.read("[data-printed=first-vote]", "reaches Oslo");
    page.see("[data-printed=exam-one-each] .lanes");
    page.see("[data-printed=first-vote] [data-solution] q");
    page.read("[data-printed=late-bob] [data-impossible]", "stops you");
    page.see("[data-printed=whole-sheet] [data-right]");
    page.go(&format!("{PAXOS}?handout"));
    page.see("[data-printed=whole-sheet] .paper-question li");
    page.see_no("[data-right], [data-solution], [data-impossible]");
}

#[browser_test(LAPTOP.still())]
fn only_the_key_has_a_finales_untaught_rules_and_what_it_leaves_out(page: &Page) {
    const UNTAUGHT: &str = "Each attempt has a new ID";
    page.go("lessons/invent-lock/?answer-key");
    page.read("[data-printed=whole-sheet]", UNTAUGHT);
    page.see("[data-printed=whole-sheet] [data-left-out=renew]");
    page.read("[data-printed=spare-redis] .lanes", "Spare");
    assert!(!page.text("[data-printed=spare-redis]").contains("n3"), "a step has its own names");
    page.go("lessons/invent-lock/?handout");
    page.see_no("[data-right]");
    page.see("[data-printed=whole-sheet] .paper-question li");
    assert!(!page.text("[data-printed=whole-sheet]").contains(UNTAUGHT));
    assert_eq!(page.count(".left-out"), 0);
}

#[browser_test(LAPTOP.still())]
fn a_handout_has_each_levels_moves_and_budgets(page: &Page) {
    page.go("lessons/invent-lock/?handout");
    for words in ["Wait 1 s ×7", "Wake ×1", "Ada: Freeze ×1", "Bob: Like ×1"] {
        page.read("[data-printed=not-your-key] .allowed-moves", words);
    }
}

#[browser_test(LAPTOP.still())]
fn a_games_key_fills_its_pages_and_shows_which_rules_are_new(page: &Page) {
    page.go("lessons/invent-lock/?answer-key");
    page.see(".rule-list .new");
    let background = page.value("getComputedStyle(one('.rule-list .new')).backgroundColor", Value::Null);
    assert_ne!(background, "rgba(0, 0, 0, 0)");
    let pages = page.printed_pages();
    assert!(pages <= 24, "{pages} pages");
}
