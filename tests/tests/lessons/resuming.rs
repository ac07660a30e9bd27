//! Work is never dropped: after any press, a reload and a look at another step both lead back to the same screen.

use quorum_game::{
    AnyBoard, Difficulty, Game, Opening, Order, Press, Screen, Session,
    format::BoardStep,
    screen::{Advice, Saved, Stage, Task},
};
use quorum_kernel::digest;

use super::{
    games::{after, all_games, game, open, play, reopen},
    is_wanted,
};

/// The presses that a screen has buttons for, by kind.
fn buttons(game: &Game, screen: &Screen) -> Vec<Vec<Press>> {
    let frame = screen.frames.last().expect("a frame");
    let moves = frame.moves.iter().filter(|offer| offer.is_possible).map(|offer| Press::Move(offer.label.clone()));
    let undo = Vec::from_iter(screen.moves().len().checked_sub(1).map(Press::Rewind));
    let choose = |ids: Vec<&String>| Vec::from_iter(ids.into_iter().cloned().map(Press::Choose));
    let cases = |level| 0..game.table(level).expect("a table").1.cases();
    let decide = |level: usize| {
        let choices = 0..game.table(level).expect("a table").1.choices.len() as u8;
        Vec::from_iter(
            cases(level).flat_map(|case| choices.clone().map(move |choice| Press::Decide { level, case, choice })),
        )
    };
    let mut all = match &screen.task {
        Task::Play { .. } => vec![moves.collect(), undo, vec![Press::Hint], vec![Press::Hint, Press::GiveUp]],
        Task::Point { .. } => vec![frame.table.columns.iter().map(|column| Press::Point(column.node)).collect()],
        Task::Won { blocker, .. } => vec![blocker.iter().copied().map(Press::Point).collect(), undo],
        Task::Called { .. } => vec![vec![Press::Rewind(screen.moves().len())]],
        Task::Rule { .. } => panic!("only an assignment has this task"),
        Task::Reason { options } => vec![choose(options.iter().map(|(id, _)| id).collect())],
        Task::Repair { options, .. } => vec![choose(options.iter().map(|(id, _)| id).collect())],
        Task::Write { .. } => match screen.saved.writing.stage {
            Stage::Deciding => vec![decide(screen.step), vec![Press::Attack]],
            Stage::Breaking => vec![moves.collect(), undo, vec![Press::Hint]],
            Stage::Blaming | Stage::Quiz => vec![cases(screen.step).map(Press::Blame).collect()],
            Stage::Held | Stage::Passed => vec![vec![if screen.is_done { Press::Rewrite } else { Press::Attack }]],
        },
        Task::Sheet { .. } => vec![
            choose(screen.rules.iter().flat_map(|rule| &rule.choices).collect()),
            screen.rules.iter().filter_map(|rule| rule.table).flat_map(decide).collect(),
            vec![Press::Attack],
        ],
        Task::Exam { .. } => {
            let BoardStep::Exam(exam) = &game.steps[screen.step] else { panic!("it's an exam") };
            vec![choose(exam.answers.iter().map(|answer| &answer.id).collect())]
        }
        Task::Tour { .. } => Vec::new(),
    };
    all.extend(screen.replay.as_ref().map(|replay| (0..=replay.of).map(Press::Seek).collect()));
    all.retain(|kind| !kind.is_empty());
    all
}

/// A screen without the frames that lead to its last one. A step that opens doesn't show those.
fn settled(mut screen: Screen) -> Screen {
    screen.frames.drain(..screen.frames.len() - 1);
    screen
}

/// Makes random presses in one step. Half of them are the checker's, so that they get somewhere.
fn check_step(game: &Game, board: AnyBoard, index: usize, is_graded: bool, presses: u32) {
    let open =
        |saved| Session::open(board, Opening { is_graded, ..Opening::new(game.clone(), saved) }).expect("it opens");
    let id = game.steps[index].id();
    let (mut session, mut log) = (open(Saved { step: id.to_owned(), ..Saved::default() }), Vec::new());
    for turn in 0..presses {
        let draw = |purpose: &str, count: usize| digest(&(id, turn, purpose)) as usize % count;
        let (screen, kinds) = (session.screen(), buttons(game, &session.screen()));
        if kinds.is_empty() && screen.is_done {
            return;
        }
        let kind =
            kinds.get(draw("kind", kinds.len().max(1))).filter(|_| is_graded || screen.is_done || draw("who", 2) == 0);
        log.push(kind.map_or(Press::Demonstrate, |kind| kind[draw("press", kind.len())].clone()));
        let left = settled(after(&mut session, log[log.len() - 1].clone()));
        let back = if draw("way", 2) == 0 || game.steps.len() == 1 {
            let stored = serde_json::to_string(&left.saved).expect("plain data");
            open(serde_json::from_str(&stored).expect("it can be read")).screen()
        } else {
            session.press(Press::Open((index + 1) % game.steps.len()));
            let back = after(&mut session, Press::Open(index));
            // The next presses go to the step that was never left, so that nothing that it has forgotten stays hidden.
            (0..2).for_each(|_| session.press(Press::Back));
            back
        };
        assert_eq!((&back.saved, &back.task, back.is_done), (&left.saved, &left.task, left.is_done), "{id}: {log:?}");
        assert!(settled(back) == left, "{id}: {log:?}");
    }
}

fn check_game(id: &str, presses: u32) {
    let (game, board) = game(id);
    for index in 0..game.steps.len() {
        let is_sheet = matches!(game.steps[index], BoardStep::Sheet(_));
        check_step(&game, board, index, false, if is_sheet { 2 * presses } else { presses });
        check_step(&game, board, index, true, presses / 6);
    }
}

#[test]
fn after_any_press_in_one_game_a_step_opens_as_it_was_left() {
    check_game("invent-two-phase-commit", 30);
}

#[test]
#[ignore = "repeats the gremlin's searches after each press, in all games"]
fn after_any_press_in_any_game_a_step_opens_as_it_was_left() {
    all_games().iter().filter(|id| is_wanted(id)).for_each(|id| check_game(id, 30));
}

#[test]
fn the_gremlin_blames_the_same_rule_in_whatever_order_the_blanks_were_filled() {
    let rules = open("invent-paxos", "whole-sheet").screen().rules;
    let (game, _) = game("invent-paxos");
    let right = game.options_at(game.steps.len());
    let mut presses = Vec::new();
    for rule in &rules {
        let wrong = rule.choices.iter().find(|id| !right.contains(id)).or(rule.choices.first());
        presses.extend(wrong.cloned().map(Press::Choose));
        if let Some(level) = rule.table {
            let cases = 0..game.table(level).expect("a table").1.cases();
            presses.extend(cases.map(|case| Press::Decide { level, case, choice: 0 }));
        }
    }
    let [forward, backward] = [presses.clone(), presses.into_iter().rev().collect()].map(|presses| {
        let mut session = open("invent-paxos", "whole-sheet");
        presses.into_iter().for_each(|press| session.press(press));
        after(&mut session, Press::Attack).task
    });
    assert!(matches!(forward, Task::Sheet { report: Some(_), .. }));
    assert_eq!(forward, backward);
}

#[test]
fn an_undo_survives_a_reload() {
    let mut session = open("invent-raft", "split-vote");
    let tied = play(&mut session, &["timeout n1", "timeout n2", "deliver n1>n3 ask#1", "deliver n2>n4 ask#1"]);
    let undone = after(&mut session, Press::Rewind(tied.saved.moves.len() - 1));
    assert_eq!(reopen("invent-raft", undone.saved.clone()).screen(), undone);
}

#[test]
fn a_wrong_call_in_practice_still_counts_after_a_reload() {
    const SET: &str = "problems-replicated-log";
    let (set, board) = game(SET);
    let is_winnable = |order: &Order| set.practice(board, *order).is_some_and(|(_, level)| level.par.is_some());
    let order = (0..).map(|seed| Order { seed, difficulty: Difficulty::Easy }).find(is_winnable);
    let mut session = reopen(SET, Saved { order, ..Saved::default() });
    let Task::Reason { options } = after(&mut session, Press::GiveUp).task else { panic!("it has reasons") };
    assert_eq!(after(&mut session, Press::Choose(options[0].0.clone())).advice(), Some(&Advice::WrongCall));

    let mut reloaded = reopen(SET, after(&mut session, Press::Rewind(0)).saved);
    while let Some(label) = after(&mut session, Press::Demonstrate).saved.moves.get(reloaded.screen().moves().len()) {
        reloaded.press(Press::Move(label.clone()));
    }
    assert_eq!(reloaded.screen().task, Task::Won { is_gold: false, blocker: None });
}
