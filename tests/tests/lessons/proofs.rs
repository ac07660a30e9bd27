//! “It can't be done” is a proof, so these tests judge the board's search from outside, by pressing its buttons.

use quorum_game::{
    AnyBoard, Arena, Game, Solution,
    format::{BoardStep, Level, Milestone},
    frame::Verb,
};
use quorum_kernel::digest;
use quorum_protocols::boards;
use quorum_text::say;
use serde_json::{Value, json};

use super::{curriculum, games::buttons, lesson, one_step_lesson};

/// The most sequences of moves that are tried in one level.
const SEQUENCES_MAX: usize = 300;

struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 = digest(&self.0);
        (self.0 % end as u64) as usize
    }

    fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }
}

fn games_on(board: AnyBoard) -> Vec<Game> {
    let game_on_board = |it: quorum_lesson::Lesson| if it.scenario.protocol == board.id { it.game() } else { None };
    curriculum().lessons().map(lesson).filter_map(game_on_board).collect()
}

fn open(game: &Game, board: AnyBoard, index: usize, level: &Level) -> Option<Box<dyn Arena>> {
    let mut game = game.clone();
    game.steps[index] = BoardStep::Level(level.clone().into());
    game.arena(board, index).ok()
}

/// Up to this many random moves.
fn walk(arena: &dyn Arena, count: usize, dice: &mut Dice) -> Vec<String> {
    let mut moves = Vec::new();
    while let Some(buttons) = Some(buttons(arena, &moves)).filter(|it| !it.is_empty() && moves.len() < count) {
        moves.push(dice.pick(&buttons));
    }
    moves
}

/// One of the game's levels after some random moves, with other verbs, and a goal that random moves have reached.
fn generated(game: &Game, board: AnyBoard, dice: &mut Dice) -> Option<(Level, Box<dyn Arena>)> {
    let index = dice.below(game.steps.len());
    let mut level = game.steps[index].level()?.clone();
    let levels = || game.steps.iter().filter_map(BoardStep::level);
    let conditions = levels().flat_map(|it| &it.misses).map(|miss| Some(miss.when.clone()));
    let misses = conditions.map(|when| Milestone { when, ..Milestone::default() });
    let goals: Vec<_> = levels().flat_map(|it| it.goal.clone()).chain(misses).collect();
    let words = Verb::ALL.into_iter().map(|(_, word)| word);
    let any_verb = words.filter(|word| !["request", "set-back", "set-ahead"].contains(word)).map(str::to_owned);
    let verbs: Vec<_> = levels().flat_map(|it| it.verbs.keys().cloned()).chain(any_verb).collect();
    (level.goal, level.misses) = (Vec::new(), Vec::new());
    if level.twin.is_empty() {
        let more = walk(&*open(game, board, index, &level)?, dice.below(4), dice);
        level.start.extend(more);
    }
    level.verbs.retain(|_, _| dice.below(3) > 0);
    let picked = [dice.pick(&verbs), dice.pick(&verbs), dice.pick(&["timeout", "timeout c1"]).to_owned()];
    level.verbs.extend(picked.into_iter().chain(["deliver", "drop"].map(str::to_owned)).map(|verb| (verb, None)));
    level.verbs.values_mut().for_each(|budget| *budget = Some(1 + dice.below(2) as u8));
    let moves = walk(&*open(game, board, index, &level)?, 4, dice);
    let mut fallback = None;
    for _ in 0..6 {
        level.goal = vec![dice.pick(&goals)];
        let Some(arena) = open(game, board, index, &level).filter(|arena| !arena.attempt(&[]).is_won) else { continue };
        if arena.attempt(&moves).is_won {
            return Some((level, arena));
        }
        fallback = Some((level.clone(), arena));
    }
    fallback
}

/// Tries all sequences of buttons, the shortest first, and merges none. Returns the length of the first win. Otherwise, the
/// error is the length up to which nothing wins.
fn try_everything(arena: &dyn Arena) -> Result<usize, usize> {
    let (mut sequences, mut length) = (vec![Vec::new()], 0);
    while !sequences.is_empty() {
        let extend = |moves: &Vec<String>| {
            Vec::from_iter(buttons(arena, moves).into_iter().map(|next| [&moves[..], &[next]].concat()))
        };
        sequences = sequences.iter().flat_map(extend).collect();
        if sequences.len() > SEQUENCES_MAX {
            return Err(length);
        }
        length += 1;
        if sequences.iter().any(|moves| arena.attempt(moves).is_won) {
            return Ok(length);
        }
    }
    Err(usize::MAX)
}

fn compare_on_all_boards(levels: usize) {
    assert_eq!(boards().len(), 19);
    for board in boards() {
        let (games, dice, mut wins, mut proofs) = (games_on(board), &mut Dice(1), 0, 0);
        let all = std::iter::repeat_with(|| generated(&games[dice.below(games.len())], board, dice));
        for (level, arena) in all.flatten().take(levels) {
            let level = format!("{}: {}", board.id, json!(level.challenge()));
            match (arena.solve(&[]), try_everything(&*arena)) {
                (Solution::Moves(way), tried) => {
                    assert!(arena.attempt(&way).is_won, "{level}");
                    assert!(
                        tried.map_or_else(|lost| way.len() > lost, |par| way.len() == par),
                        "{way:?}, {tried:?}: {level}"
                    );
                    wins += 1;
                }
                (Solution::Impossible(_), tried) => {
                    assert!(tried.is_err() && arena.random_wins(60) == 0, "a false proof: {level}");
                    proofs += 1;
                }
                (Solution::Unknown, _) => {}
            }
        }
        assert!(
            wins > 0 && proofs > 0 && 10 * (wins + proofs) >= 8 * levels,
            "{}: {wins} wins, {proofs} proofs",
            board.id
        );
    }
}

#[test]
fn the_search_agrees_with_trying_every_button() {
    compare_on_all_boards(8);
}

#[test]
#[ignore = "it takes a minute"]
fn the_search_agrees_with_trying_every_button_in_many_levels() {
    compare_on_all_boards(80);
}

#[test]
#[ignore = "plays each position 2,000 times"]
fn random_play_wins_no_impossible_level_or_homework() {
    let mut count = 0;
    for (board, game) in
        boards().into_iter().flat_map(|board| games_on(board).into_iter().map(move |game| (board, game)))
    {
        for (index, level) in game.steps.iter().enumerate().filter_map(|(index, step)| Some((index, step.level()?))) {
            let variations = level.variations.iter().map(|variation| level.with(variation.clone()));
            for level in variations.chain([level.clone()]).filter(|level| level.par.is_none()) {
                assert_eq!(open(&game, board, index, &level).expect("it opens").random_wins(2_000), 0, "{}", level.id);
                count += 1;
            }
        }
    }
    assert!(count > 100, "{count}");
}

/// What the check says about a lesson with one level.
fn problems(protocol: &str, servers: u8, clients: u8, mut level: Value) -> String {
    (level["id"], level["blocker"]) = (json!("only"), json!("no-server"));
    let scenario = json!({ "protocol": protocol, "servers": servers, "clients": clients, "seed": "1" });
    let lesson =
        json!({ "format": 1, "id": "mine", "minutes": 5, "scenario": scenario, "steps": [{ "level": level }] });
    quorum_dispatch::check_json(&lesson.to_string()).iter().map(say).collect()
}

#[test]
fn a_drop_that_only_allows_a_retry_is_a_move() {
    let level = json!({
        "id": "try",
        "start": ["request c1 produce order"],
        "verbs": {"deliver": null, "drop": 1, "timeout c1": 1},
        "waits": ["confirmation"],
        "goal": [{"breaks": "no-duplicates"}],
        "par": null,
        "blocker": "no-server",
    });
    let mut lesson: Value = one_step_lesson(json!({"level": level})).parse().expect("JSON");
    lesson["scenario"] =
        json!({"protocol": "kafka", "servers": 4, "clients": 1, "seed": "1", "mutant": "not-idempotent"});
    let errors = |lesson: &Value| quorum_dispatch::check_json(&lesson.to_string()).iter().map(say).collect::<String>();
    assert!(errors(&lesson).contains("Set `par` to 2"), "{}", errors(&lesson));
    lesson["steps"][0]["level"]["par"] = json!(2);
    assert_eq!(errors(&lesson), "");
}

#[test]
fn a_goal_can_only_name_what_its_level_has() {
    let raft = |when: Value| {
        let verbs = json!({ "request c1 put ada 1": 1, "request c1 append ada 2": 1 });
        problems("raft", 3, 1, json!({ "verbs": verbs, "goal": [{ "when": when }], "par": null }))
    };
    let value = |key: &str, value: &str| json!({ "value": { "node": "n1", "key": key, "value": value } });
    for right in [value("ada", "1"), value("ada", "12"), json!({ "role": { "node": "n2", "role": "candidate" } })] {
        assert_eq!(raft(right.clone()), "", "{right}");
    }
    let among = json!({ "all": [value("ada", "1"), { "no-leader": { "among": ["n1", "n7"] } }] });
    for (wrong, name) in [(value("Ada", "1"), "Ada"), (value("ada", "17"), "17"), (among, "n7")] {
        assert!(raft(wrong).contains(&format!("goal[0]: Nothing in this level has “{name}”")), "{name}");
    }
}

#[test]
fn a_search_through_an_endless_level_ends() {
    let goal = json!([{ "when": { "leader": {} } }]);
    let endless = problems("raft", 9, 1, json!({ "verbs": { "timeout n1": null }, "goal": goal, "par": null }));
    assert!(endless.contains("nothing is proved"), "{endless}");
}

#[test]
fn a_win_has_to_fit_into_an_attempt() {
    let level = json!({ "verbs": { "timeout n1": 250 }, "goal": [{ "when": { "term-at-least": 202 } }], "par": 202 });
    assert!(problems("raft", 3, 1, level).contains("an attempt can only have 200"));
}

#[test]
fn a_move_can_have_any_kind_of_space() {
    let (start, verbs) = (["timeout\u{a0}n1 ", "deliver  n1>n2\task"], json!({ "crash\u{a0}n1": 1 }));
    let level = json!({ "start": start, "verbs": verbs, "goal": [{ "when": { "down": { "node": "n1" } } }], "par": 1 });
    assert_eq!(problems("raft", 3, 1, level), "");
}
