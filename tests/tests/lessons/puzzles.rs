//! Puzzles, stakes and fixes, as a learner plays them and as the lesson check judges them.

use quorum_dispatch::{check_json, grade};
use quorum_lesson::{HandIn, StepGrade, StepSearchResult};
use quorum_scene::{
    Command, FixStatus, LessonSource, LessonView, PuzzleOutcome, PuzzleView, Reply, StakeContent, TaskView,
};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;
use serde_json::{Value, json};

const CALL: &str = "c1>n1 Call#1";
const REPLY: &str = "n1>c1 Reply#1";

/// A shop that sells a ticket again for each copy of an order, and three fixes.
pub fn shop() -> Value {
    let wallet = json!({"id": "wallet", "picture": "coin", "shows": "n1 sold", "style": "count", "from": 4, "broken-by": "at-most-once"});
    json!({
        "format": 1, "id": "shop", "minutes": 1, "stakes": [wallet],
        "scenario": {"protocol": "rpc", "servers": 1, "clients": 1, "seed": "1", "network": {"default": {"latency-us": 40_000, "jitter-us": 0}}},
        "steps": [
            {"break": {
                "id": "twice",
                "cluster": {"mutant": "forgets-calls"},
                "start": [{"act": "invoke c1 buy"}, {"run-to": "Call"}],
                "controls": ["drop", "duplicate"],
                "puzzle": {"hold": ["*"], "misses": [{"id": "once", "when": {"answered": {"client": "c1"}}}]},
                "property": "at-most-once",
                "budget": {"drops": 2, "duplicates": 1},
                "par": 1,
                "solution": [{"run-to": "Reply"}, {"act": format!("drop {REPLY}")}, {"run-until": {"sold": 2}}],
            }},
            {"fix": {
                "id": "fix",
                "fixes": [
                    {"id": "patient", "cluster": {"options": {"timeout": 300}}},
                    {"id": "silent", "cluster": {"mutant": "never-retries"}},
                    {"id": "numbers", "cluster": {"mutant": null}, "holds": true},
                ],
                "search": {"budget": {"drops": 1, "duplicates": 1, "fires": 1}},
            }},
        ],
    })
}

struct Learner {
    engine: Engine,
    lesson: LessonView,
}

impl Learner {
    fn new() -> Self {
        Self::of(&shop())
    }

    fn of(lesson: &Value) -> Self {
        let (engine, scene) = crate::start(Command::OpenLesson(LessonSource::new("shop", lesson.to_string())));
        Self { engine, lesson: scene.lesson.expect("it's a lesson") }
    }

    fn ask(&mut self, command: Command) -> &mut Self {
        self.lesson = crate::ask(&mut self.engine, command).lesson.expect("it's a lesson");
        self
    }

    fn act(&mut self, verb: &str, message: &str) -> &mut Self {
        self.ask(Command::Act { label: format!("{verb} {message}") })
    }

    /// Lets time run until it waits.
    fn wait(&mut self) -> &mut Self {
        self.ask(Command::Advance { to_us: 10_000_000 })
    }

    fn puzzle(&self) -> &PuzzleView {
        self.lesson.puzzle.as_ref().expect("it's a puzzle")
    }

    fn status(&self) -> Option<FixStatus> {
        let TaskView::Fix { chosen, .. } = &self.lesson.task else { panic!("it's a fix") };
        chosen.as_ref().map(|(_, status)| *status)
    }

    fn try_fix(&mut self, id: &str) -> Option<FixStatus> {
        self.ask(Command::Choose { answer: id.to_owned() }).wait().status()
    }
}

#[test]
fn time_waits_at_each_held_message_until_the_attempt_misses() {
    let mut learner = Learner::new();
    assert_eq!(learner.puzzle().held.as_deref(), Some(CALL));
    assert_eq!(learner.wait().puzzle().held.as_deref(), Some(REPLY));
    assert_eq!(learner.wait().puzzle().outcome, PuzzleOutcome::Missed(Some("once".to_owned())));
    assert!(!learner.lesson.done);
    assert_eq!(learner.ask(Command::Retry).puzzle().held.as_deref(), Some(CALL));
}

#[test]
fn a_win_breaks_the_stake_and_keeps_the_fewest_moves() {
    let mut learner = Learner::new();
    learner.act("drop", CALL).wait().wait().act("drop", REPLY).wait().wait();
    assert_eq!((&learner.puzzle().outcome, learner.lesson.steps[0].best), (&PuzzleOutcome::Won, Some(2)));
    let wallet = &learner.lesson.stakes[0];
    assert_eq!((&wallet.content, wallet.is_broken), (&StakeContent::Count { left: 2, gone: 2 }, true));
    assert!(!learner.ask(Command::Retry).lesson.stakes[0].is_broken);
    learner.wait().act("drop", REPLY).wait().wait();
    assert_eq!(learner.lesson.steps[0].best, Some(1));
}

#[test]
fn undo_returns_the_move_and_the_moment() {
    let mut learner = Learner::new();
    let before = learner.wait().puzzle().clone();
    assert!(!learner.act("duplicate", REPLY).puzzle().verbs.contains(&"duplicate".to_owned()));
    let refused = learner.engine.ask(Command::Act { label: format!("duplicate {REPLY}") });
    assert_eq!(refused.err().map(|problem| problem.text.id), Some("problem-no-moves".to_owned()));
    assert_eq!(learner.ask(Command::Undo).puzzle(), &before);
    assert_eq!(learner.wait().puzzle().moves, 0, "the move isn't repeated");
}

#[test]
fn undo_takes_back_a_release_before_the_move_that_came_earlier() {
    let mut learner = Learner::new();
    let retry = learner.act("drop", CALL).wait().puzzle().clone();
    assert_eq!(learner.wait().ask(Command::Undo).puzzle(), &retry);
    assert_eq!((learner.ask(Command::Undo).puzzle().moves, learner.puzzle().held.as_deref()), (0, Some(CALL)));
}

#[test]
fn a_won_puzzle_earns_its_point_only_in_its_own_edition() {
    let mut learner = Learner::new();
    learner.act("drop", CALL).ask(Command::Undo).wait().act("drop", REPLY).wait().wait();
    let Ok(Reply::Attempt(Some(attempt))) = learner.engine.handle(Command::Attempt) else { panic!("she has tried") };
    let mut hand_in = HandIn::new("shop");
    hand_in.add("twice", (&attempt).into());
    let mut lesson = shop();
    assert_eq!(grade(&lesson.to_string(), &hand_in.write()).map(|grade| grade.count(&StepGrade::Solved)), Ok(1));
    lesson["earlier-editions"] = json!([["twice"]]);
    let refused = grade(&lesson.to_string(), &hand_in.write()).err().map(|why| why.id);
    assert_eq!(refused.as_deref(), Some("hand-in-other-edition"));
}

#[test]
fn a_fix_faces_the_learners_own_attack() {
    // Never retrying stops the lesson's attack, but not a copied order.
    assert_eq!(Learner::new().ask(Command::Step { index: 1 }).try_fix("silent"), Some(FixStatus::Searching));
    let mut learner = Learner::new();
    learner.act("duplicate", CALL);
    while !learner.lesson.done {
        assert_eq!(learner.puzzle().outcome, PuzzleOutcome::Open);
        learner.wait();
    }
    assert_eq!(learner.ask(Command::Step { index: 1 }).try_fix("silent"), Some(FixStatus::FellToAttack));
    assert!(learner.lesson.stakes[0].is_broken && !learner.lesson.done);
}

#[test]
fn an_attack_waits_for_a_message_that_a_fix_sends_later_or_says_that_it_never_came() {
    let mut learner = Learner::new();
    learner.act("drop", CALL).wait().wait().act("drop", REPLY).wait().wait().ask(Command::Step { index: 1 });
    let skips = |learner: &Learner| matches!(learner.lesson.task, TaskView::Fix { skips_moves: true, .. });
    assert_eq!((learner.try_fix("patient"), skips(&learner)), (Some(FixStatus::FellToAttack), false));
    assert_eq!((learner.try_fix("numbers"), skips(&learner)), (Some(FixStatus::Searching), false));
    // Without a retry, there's no reply to drop.
    assert_eq!((learner.try_fix("silent"), skips(&learner)), (Some(FixStatus::Searching), true));
}

#[test]
fn a_recap_follows_the_learners_own_run_and_recalls_its_events() {
    let moves = |learner: &Learner| -> Vec<String> {
        let own = learner.puzzle().recap.iter().filter(|event| event.is_move);
        own.flat_map(|event| &event.headline).map(say).collect()
    };
    let mut learner = Learner::new();
    assert_eq!(learner.act("drop", CALL).wait().puzzle().recap, []);
    learner.wait().act("drop", REPLY).wait().wait();
    assert_eq!(moves(&learner), ["Call from c1 to n1 was dropped.", "Reply from n1 to c1 was dropped."]);
    let (won, event) = (learner.lesson.clone(), learner.puzzle().recap[0].event);
    let scene = learner.engine.ask(Command::Recall { event: Some(event) }).expect("a run is open");
    let then = scene.lesson.expect("it's a lesson");
    assert_eq!((scene.clock.event, then.stakes[0].is_broken), (event, false));
    assert_eq!(then.puzzle, Some(PuzzleView { recalled: Some(event), ..learner.puzzle().clone() }));
    assert_eq!(learner.ask(Command::Recall { event: None }).lesson, won);

    learner.ask(Command::Retry).wait().wait();
    assert!(matches!(learner.puzzle().outcome, PuzzleOutcome::Missed(_)));
    assert!(!learner.puzzle().recap.is_empty() && moves(&learner).is_empty());
}

#[test]
fn a_run_plays_on_after_the_win_until_the_damage_is_visible() {
    let mut lesson = shop();
    lesson["steps"][0]["break"]["puzzle"]["aftermath-ms"] = json!(30);
    let mut learner = Learner::of(&lesson);
    learner.wait().act("drop", REPLY).wait().wait();
    let state = |learner: &Learner| (learner.puzzle().outcome.clone(), learner.lesson.stakes[0].is_broken);
    assert!(learner.lesson.done && learner.puzzle().plays_on && learner.puzzle().verbs.is_empty());
    assert_eq!(state(&learner), (PuzzleOutcome::Open, false));
    let scene = learner.engine.ask(Command::Advance { to_us: 10_000_000 }).expect("time passes");
    assert_eq!(scene.clock.now_us - scene.clock.event_us, 30_000);
    assert_eq!(state(learner.ask(Command::Look)), (PuzzleOutcome::Won, true));
    assert_eq!(learner.ask(Command::Undo).ask(Command::Undo).puzzle().outcome, PuzzleOutcome::Open);
    assert!(!learner.puzzle().plays_on);
}

#[test]
fn a_fix_only_holds_after_the_search() {
    let mut learner = Learner::new();
    learner.ask(Command::Step { index: 1 });
    for (fix, found, status) in [
        ("silent", Some(3), FixStatus::FellToSearch),
        ("numbers", None, FixStatus::Holds { states: 9, complete: true }),
    ] {
        assert_eq!((learner.try_fix(fix), learner.lesson.done), (Some(FixStatus::Searching), false));
        let search_result = StepSearchResult { found, states: 9, complete: true };
        learner.ask(Command::SearchEnded { step: "fix".to_owned(), search_result });
        assert_eq!((learner.status(), learner.lesson.done), (Some(status), found.is_none()));
    }
    assert_eq!(learner.lesson.steps[1].right, Some(false), "the first choice counts");
}

#[test]
fn the_check_finds_mistakes_in_puzzles_fixes_and_stakes() {
    assert_eq!(check_json(&shop().to_string()), []);
    let drop_reply = shop()["steps"][0]["break"]["solution"].clone();
    let start = json!([{"act": "invoke c1 buy"}, drop_reply[0], drop_reply[1]]);
    for (place, value, says) in [
        ("/steps/0/break/puzzle/hold", json!(["Call"]), "time doesn’t wait for this action"),
        ("/steps/0/break/puzzle/hold", json!(["Hello"]), "no message called “Hello”"),
        ("/steps/0/break/puzzle/misses/0/when", json!({"sold": 1}), "this miss ends the solution"),
        ("/steps/0/break/puzzle", json!({"buttons": [{"id": "b", "acts": ["crash n1"]}]}), "this button uses “crash”"),
        ("/steps/0/break/start", start, "steps[0].break."),
        ("/steps/0/break/controls", Value::Null, "a puzzle has to be"),
        ("/steps/1/fix/fixes/2/holds", json!(false), "no fix holds"),
        ("/steps/1/fix/fixes/2/cluster", json!({}), "the solution of the “break” step still breaks it"),
        ("/steps/1/fix/fixes/2/cluster", json!({"mutant": "never-retries"}), "but the search breaks it"),
        ("/steps/1/fix/fixes/0/cluster", json!({"mutant": null}), "this fix should fall"),
        ("/stakes/0/shows", json!("n1 mood"), "isn’t a node followed by a fact"),
        ("/stakes/0/picture", json!("cat"), "there’s no picture called “cat”"),
    ] {
        let mut lesson = shop();
        *lesson.pointer_mut(place).expect(place) = value;
        let found = check_json(&lesson.to_string()).iter().map(say).collect::<Vec<_>>().join("\n");
        assert!(found.contains(says), "{place}: {found}");
    }
}

#[test]
fn a_race_can_be_won_by_delaying_first() {
    let races = [("stale-cache", 2, 2, "120ms", "put pizza 12"), ("redis-lock", 3, 1, "30ms", "increment")];
    for (id, edition, index, delay, request) in races {
        let folder = quorum_lesson::edition_folder(id, edition);
        let (mut engine, json) = (quorum_tests::engine(), super::file(&format!("{folder}/lesson.json")));
        let mut ask = |command| engine.ask(command).expect(id).lesson.and_then(|lesson| lesson.puzzle);
        ask(Command::OpenLesson(LessonSource::new(id, json)));
        ask(Command::StartAt { index });
        let delayed = ask(Command::Act { label: format!("delay c1>n1 Set#1 {delay}") }).expect(id);
        assert!(delayed.waits && !delayed.continues, "{id}: time waits for Bob's button");
        assert!(ask(Command::Act { label: format!("invoke c2 {request}") }).expect(id).continues, "{id}");
        let mut later = (0..10).filter_map(|_| ask(Command::Advance { to_us: 1_000_000 }));
        let outcome = later.find(|puzzle| puzzle.outcome != PuzzleOutcome::Open).map(|puzzle| puzzle.outcome);
        assert_eq!(outcome, Some(PuzzleOutcome::Won), "{id}");
    }
}
