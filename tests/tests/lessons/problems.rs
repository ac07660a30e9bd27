//! Every student gets problems that can be solved, and a classmate's solutions earn nothing.

use std::collections::BTreeSet;

use quorum_dispatch::{check, grade};
use quorum_lesson::{HandIn, Lesson, Move, Step, StepGrade, StepTask, prose::Prose, student_copy};
use quorum_lesson_runner::{AnyProtocol, BoundLesson, BoundStep, Task, play};
use serde_json::{Value, json};

use super::{
    check_error, curriculum, file, lesson, one_step_lesson, text_claims::bind, text_problems, two_leaders, with,
};

/// The problems that a student gets.
fn problems_of(set: &Lesson, student: usize) -> Lesson {
    set.clone().with_seed(HandIn { name: format!("Student {student}"), ..HandIn::new(&set.id) }.seed_in(set))
}

/// `homework.rs` tests those on the board.
pub fn problem_sets() -> Vec<Lesson> {
    Vec::from_iter(curriculum().lessons().map(lesson).filter(|set| set.has_variations() && !set.is_game()))
}

#[test]
fn each_unit_has_a_problem_set() {
    let sets = Vec::from_iter(curriculum().lessons().map(lesson).filter(Lesson::has_variations).map(|set| set.id));
    assert_eq!(sets, Vec::from_iter(curriculum().units.iter().map(|unit| format!("problems-{}", unit.id))));
}

fn check_students(count: usize) {
    for set in problem_sets() {
        for student in 0..count {
            assert_eq!(check(&problems_of(&set, student)), Ok(()), "{}, student {student}", set.id);
        }
    }
}

#[test]
fn the_problems_of_five_students_can_be_solved() {
    check_students(5);
}

#[test]
#[ignore = "takes a minute"]
fn the_problems_of_a_thousand_students_can_be_solved() {
    check_students(1_000);
}

#[test]
fn students_get_different_problems() {
    let set = lesson("problems-time");
    let start = |step: &Step| format!("{:?}", step.frame.start);
    let starts = |student| Vec::from_iter(problems_of(&set, student).steps.iter().map(start));
    assert_eq!(BTreeSet::from_iter((0..30).map(starts)).len(), 30);
}

fn actions(moves: &[Move]) -> Vec<&str> {
    moves.iter().filter_map(|one| if let Move::Act(action) = one { Some(action.as_str()) } else { None }).collect()
}

/// What tells two tasks apart. Their timing doesn't count.
fn essence(step: &Step) -> String {
    let bug = step.frame.cluster.as_ref().and_then(|cluster| cluster.mutant.clone());
    let script = step.script().map(|(_, moves)| actions(moves));
    format!("{} {bug:?} {:?} {script:?}", step.id(), step.frame.start.as_deref().map(actions))
}

/// How many students have the same problems as somebody else in their class of 30.
pub fn sharing_in_classes<T: PartialEq>(students: &[T]) -> usize {
    let shares = |class: &[T], own: &T| class.iter().filter(|other| *other == own).count() > 1;
    students.chunks(30).map(|class| class.iter().filter(|own| shares(class, own)).count()).sum()
}

#[test]
fn in_a_class_of_30_under_a_tenth_share_both_puzzles_with_somebody() {
    const CLASSES: usize = 20;
    for set in problem_sets() {
        let puzzles = |student: usize| {
            Vec::from_iter(problems_of(&set, student).steps.iter().filter(|step| step.is_graded()).map(essence))
        };
        let students = Vec::from_iter((0..30 * CLASSES).map(puzzles));
        assert_eq!(students[0].len(), 2, "{}", set.id);
        let sharing = sharing_in_classes(&students);
        println!("{}: {sharing} of {} students", set.id, students.len());
        assert!(10 * sharing < students.len(), "{}: {sharing} of {} students", set.id, students.len());
    }
}

/// Each task of a set once: the seed of a student who gets it, that student's lesson, and the step's index.
fn tasks(set: &Lesson) -> Vec<(u64, Lesson, usize)> {
    let (mut seen, mut tasks) = (BTreeSet::new(), Vec::new());
    for seed in 0..400 {
        let own = set.clone().with_seed(seed);
        let new = (0..own.steps.len()).filter(|index| seen.insert(essence(&own.steps[*index])));
        tasks.extend(new.map(|index| (seed, own.clone(), index)));
    }
    tasks
}

#[test]
fn each_student_reads_the_hint_and_the_explanation_for_their_own_bug() {
    for set in problem_sets() {
        let texts = ["en", "zh"].map(|code| Prose::parse(&file(&format!("{}/{code}.md", set.id))).expect("it's valid"));
        for (seed, own, index) in tasks(&set) {
            let (step, bug) = (&own.steps[index], own.scenario_of(index).mutant.expect("each task has a bug"));
            for prose in &texts {
                let about = prose.section(&bug).filter(|about| !about.hint.is_empty() && !about.then.is_empty());
                let about = about.unwrap_or_else(|| panic!("{}: {bug} needs a hint and an explanation", set.id));
                let shown = set.prose_for(prose, Some(seed));
                let shown = shown.section(step.id()).expect("each step has text");
                assert_eq!(shown.then, about.then, "{}, {}", set.id, step.id());
                let is_quiz = matches!(step.ask, StepTask::Quiz { .. });
                assert_eq!(shown.hint.ends_with(&about.hint), !is_quiz, "{}, {}", set.id, step.id());
            }
        }
    }
}

#[test]
fn a_section_for_a_bug_that_no_task_has_is_a_problem() {
    let (set, text) = (lesson("problems-time"), file("problems-time/en.md"));
    assert_eq!(text_problems(&set, &text), [""; 0]);
    assert_eq!(text_problems(&set, &text.replace("## ignores-gaps", "## ignores-caps")).len(), 1);
}

#[test]
fn no_task_starts_on_an_empty_stage() {
    for set in problem_sets() {
        for (_, own, index) in tasks(&set) {
            let start = own.steps[index].frame.start.as_deref().unwrap_or_default();
            let request = start.iter().position(|one| matches!(one, Move::Act(action) if action.starts_with("invoke")));
            let has_traffic = request.is_some_and(|at| start[at..].iter().any(|one| matches!(one, Move::RunForMs(_))));
            // A quiz looks back at a whole run, which faults alone can have broken.
            let is_quiz = matches!(own.steps[index].ask, StepTask::Quiz { .. });
            assert!(has_traffic || is_quiz && !actions(start).is_empty(), "{}: {start:?}", set.id);
        }
    }
}

#[test]
fn each_bug_in_a_quiz_is_right_for_some_student() {
    for set in problem_sets() {
        let (mut offered, mut right_ones) = (BTreeSet::new(), BTreeSet::new());
        for (_, own, index) in tasks(&set) {
            if let StepTask::Quiz { answers, right } = &own.steps[index].ask {
                offered.extend(answers.clone());
                right_ones.insert(right.clone());
            }
        }
        assert!(offered.len() > 1, "{}", set.id);
        assert_eq!(offered, right_ones, "{}", set.id);
    }
}

#[test]
fn each_puzzle_needs_a_chosen_move_and_breaks_a_stake() {
    for set in problem_sets() {
        let puzzles = tasks(&set).into_iter().filter(|(_, own, index)| own.steps[*index].is_graded());
        for (number, (_, own, index)) in puzzles.enumerate() {
            let (source, name) = (&own.steps[index], format!("{}: {}", set.id, essence(&own.steps[index])));
            let is_fault =
                |action: &str| !["invoke", "restart", "resume", "rejoin"].iter().any(|it| action.starts_with(it));
            let has_fault = source.script().is_some_and(|(_, moves)| actions(moves).into_iter().any(is_fault));
            // A wrong merge does its harm without a fault, so the learner chooses a device and a request.
            assert!(has_fault || set.id == "problems-eventual", "{name}");

            let BoundLesson { protocol, steps, .. } = bind(own.clone()).expect("it's valid");
            let step = &steps[index];
            let mut history = protocol.start(&step.scenario).expect("it starts");
            let mut breaks_stake = |moves| {
                play(moves, &mut history).expect("the check has played it");
                step.stakes.iter().any(|stake| stake.view(&protocol, history.run()).is_broken)
            };
            let solution = step.task.script();
            assert!(!breaks_stake(step.start.as_deref().unwrap_or_default()) && breaks_stake(&solution), "{name}");
            // Solving takes a while, so this is a sample.
            assert!(number % 10 > 0 || step.is_good_puzzle(&protocol, 50), "{name}");
        }
    }
}

#[test]
fn pressing_every_button_wins_no_second_puzzle() {
    let mut won = Vec::new();
    for set in problem_sets() {
        let second = set.steps.iter().rposition(Step::is_graded).expect("it has puzzles");
        for (seed, own, _) in tasks(&set).into_iter().filter(|(_, _, index)| *index == second) {
            let BoundLesson { protocol, steps, .. } = bind(own).expect("it's valid");
            won.extend(steps[second].is_won_by_every_button(&protocol).then(|| format!("{}, seed {seed}", set.id)));
        }
    }
    assert_eq!(won, [""; 0]);
}

#[test]
fn a_puzzle_that_any_move_wins_is_not_a_good_one() {
    let is_good = |controls: Value, budget: Value, solution: Value| {
        let start = json!([{"act": "invoke c1 buy"}, {"run-for-ms": 15}]);
        let step = json!({"id": "a", "start": start, "controls": controls, "budget": budget, "solution": solution,
            "property": "at-most-once", "puzzle": {"patience-ms": 300}});
        let network = json!({"default": {"latency-us": 10_000, "jitter-us": 0}});
        let scenario = json!({"protocol": "rpc", "servers": 1, "clients": 1, "seed": "1", "mutant": "forgets-calls", "network": network});
        let json = json!({"format": 1, "id": "a", "minutes": 1, "scenario": scenario, "steps": [{"break": step}]});
        let bound = bind(Lesson::parse(&json.to_string()).expect("it's valid")).expect("it's valid");
        [25, 101].map(|percent| bound.steps[0].is_good_puzzle(&bound.protocol, percent))
    };
    let (drop, wait) = (json!({"act": "drop n1>c1 Reply#1"}), json!({"run-for-ms": 150}));
    assert_eq!(is_good(json!(["drop"]), json!({"drops": 1}), json!([drop, wait])), [false, true]);
    let longer = json!([{"act": "pause n1"}, {"act": "resume n1"}, drop, wait]);
    assert_eq!(is_good(json!(["drop", "pause", "resume"]), json!({"drops": 1, "pauses": 1}), longer), [false, false]);
}

/// A step whose variation only differs in its budget, so the same moves solve it for every student.
fn varied() -> Value {
    with(two_leaders(), "variations", json!([{"budget": {"cuts": 5}}]))
}

#[test]
fn a_copied_file_earns_nothing_even_if_the_problem_is_the_same() {
    let json = one_step_lesson(varied());
    let work = super::grading::play(&varied(), &super::learner::HALVES);
    let work = HandIn::parse(&work.to_string()).expect("a hand-in");
    let graded = |work: &HandIn| grade(&json, &json!(work).to_string()).expect("it can be read").steps.remove(0);
    assert!(matches!(graded(&work), StepGrade::Solved));
    for student in 0..300 {
        let copy = HandIn { name: format!("Student {student}"), ..work.clone() };
        assert!(matches!(graded(&copy), StepGrade::NoReplay(_)), "{}", copy.name);
    }
}

#[test]
fn the_check_plays_each_variation() {
    let error = |variation: Value| check_error(with(two_leaders(), "variations", json!([{}, variation])));
    assert!(error(json!({"budget": {"cuts": 3}})).starts_with("steps[0].break.variations[1]"));
    assert!(error(json!({"right": "a"})).contains("a field that its kind of step doesn’t have"));
    assert!(check_error(with(varied(), "start", Value::Null)).contains("needs a “start”"));
}

#[test]
fn the_copy_for_students_has_no_solution_of_any_variation() {
    let copy = Lesson::parse(&student_copy(&file("problems-time/lesson.json"))).expect("it's valid");
    let puzzles = (0..100).flat_map(|seed| copy.clone().with_seed(seed).steps);
    let moves = puzzles
        .filter_map(|step| if let StepTask::Break { solution, .. } = step.ask { Some(solution.len()) } else { None });
    assert_eq!(BTreeSet::from_iter(moves), [0].into());
}

/// A script can let time pass while nothing is due, but a learner can't.
#[test]
fn no_solution_depends_on_time_in_which_nothing_happens() {
    let mut failed = BTreeSet::new();
    for set in problem_sets() {
        let mut seen = BTreeSet::new();
        for own in (0..200).map(|seed| set.clone().with_seed(seed)) {
            let BoundLesson { protocol, steps, .. } = bind(own.clone()).expect("it's valid");
            for (step, bound) in own.steps.iter().zip(&steps) {
                let StepTask::Break { solution, .. } = &step.ask else { continue };
                let name = format!("{} {:?} {solution:?}", set.id, step.frame.start);
                if seen.insert(name.clone()) && !is_won_without_idling(&protocol, bound) {
                    failed.insert(name);
                }
            }
        }
    }
    assert!(failed.is_empty(), "{failed:#?}");
}

fn is_won_without_idling(protocol: &AnyProtocol, step: &BoundStep) -> bool {
    let Task::Break { solution, .. } = &step.task else { return false };
    let mut history = protocol.start(&step.scenario).expect("it starts");
    play(step.start.as_deref().unwrap_or_default(), &mut history).expect("the check has played it");
    let is_possible = solution.iter().enumerate().all(|(index, next)| {
        if index > 0 && history.due_at().is_none() {
            history.seek(history.index());
        }
        play(std::slice::from_ref(next), &mut history).is_ok()
    });
    is_possible && step.task.is_solved_in(history.run())
}
