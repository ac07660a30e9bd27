//! Checks and grades lessons with `write` steps. `quorum-lesson` does everything that doesn't need to run code.

mod partial_credit;
mod published;
mod repair;

use quorum_checker::search_job;
use quorum_kernel::{Budget, Contract, Text, digest, text};
use quorum_lesson::{Grade, HandIn, Lesson, LessonFault, Step, StepGrade, StepTask, WrongSolution, assignment::Order};
use quorum_lesson_runner::AnyProtocol;

use crate::{Assignment, External, JavaScript, Judge, judge::BUILT_IN_KEYS};
use partial_credit::{PartialCredit, explain, test_ids};
pub use repair::check_changes;

/// The tests that are newer than the first format of hand-ins, each with the first format that has to pass it. A new test
/// needs a new format, or it could change an earlier grade.
const NEWER_TESTS: [(&str, u32); 9] = [
    ("late-snapshot", 2),
    ("many-clients", 2),
    ("unusual-strings", 3),
    (BUILT_IN_KEYS, 3),
    ("many-waiting", 3),
    ("many-attempts", 3),
    ("many-requests", 3),
    ("many-client-ids", 3),
    ("search", 3),
];

/// What the step with this index asks for. `None` if it isn't a `write` step.
pub fn assignment(lesson: &Lesson, index: usize) -> Option<Assignment> {
    let step = lesson.steps.get(index)?;
    let StepTask::Write { contract, tests, budget, test_hints, .. } = &step.ask else { return None };
    let budget =
        budget.as_ref().map(|budget| budget.iter().fold(Budget::NONE, |all, (fault, times)| all.with(*fault, *times)));
    let servers = lesson.scenario_of(index).servers;
    let mut assignment = Assignment { contract: *contract, servers, tests: tests.clone(), budget };
    // Instructors' lessons have solutions that use keys as the names of an object's fields, and those have to stay valid.
    let is_named = test_hints.iter().flatten().any(|id| id == BUILT_IN_KEYS) || has_weight(step, BUILT_IN_KEYS);
    if *contract == Contract::Kv && tests.is_none() && !is_named {
        let others = |all: Vec<&str>| all.into_iter().filter(|id| *id != BUILT_IN_KEYS).map(str::to_owned).collect();
        assignment.tests = test_ids(&assignment).ok().map(others);
    }
    Some(assignment)
}

fn has_weight(step: &Step, test: &str) -> bool {
    step.partial_credit().is_some_and(|weights| weights.contains_key(test))
}

/// Whether a step chooses its tests. Such a list never grows.
fn lists_tests(task: &StepTask) -> bool {
    matches!(task, StepTask::Write { tests: Some(_), .. })
}

/// Checks a `lesson.json` whose files are attached. In each `write` step, the starter has to fail, the solution has to
/// pass, and each wrong solution or planted bug has to fail the test that it names. Returns everything that's wrong.
pub fn check_json(json: &str) -> Vec<Text> {
    let faults = Lesson::parse_outline(json).and_then(|lesson| {
        let mut faults = quorum_lesson_runner::check(
            &AnyProtocol::of::<JavaScript>(),
            search_job::begin_breadth_first::<JavaScript>,
            &lesson,
        )?;
        if faults.is_empty() {
            faults.extend((0..lesson.steps.len()).filter_map(|index| check_step(&lesson, index).err()));
        }
        Ok(faults)
    });
    faults.unwrap_or_else(|fault| vec![fault]).into_iter().map(|fault| fault.in_text(json).text()).collect()
}

fn check_step(lesson: &Lesson, index: usize) -> Result<(), LessonFault> {
    let (Some(assignment), StepTask::Write { starter, solution, wrong, test_hints, .. }) =
        (assignment(lesson, index), &lesson.steps[index].ask)
    else {
        return Ok(());
    };
    let fault = |name: &str, problem| LessonFault::new(format!("{}.{name}", lesson.place_of(index)), problem);
    let file = |field: &str, name: Option<&String>| file(lesson, field, name).map_err(|why| fault(field, why));
    let judge = |code: &str| Judge::tests(&assignment, code).map_err(|why| fault("tests", why));
    let tests = judge("")?.report().tests.clone();
    if let Some(id) = test_hints.iter().flatten().find(|id| tests.iter().all(|test| test.id != **id)) {
        return Err(fault("test-hints", text!("node-check-hint", id)));
    }
    if let Some(task) = lesson.steps[index].repair() {
        if starter.is_some() || solution.is_some() || wrong.is_some() || lesson.steps[index].partial_credit().is_some()
        {
            return Err(fault("repair", text!("repair-check-fields")));
        }
        return repair::check(lesson, &assignment, task)
            .map_err(|(nth, why)| fault(&format!("repair.bugs[{nth}]"), why));
    }
    let earlier_solution = lesson.steps[..index].iter().rev().find_map(|step| match &step.ask {
        StepTask::Write { solution, .. } => solution.as_ref(),
        _ => None,
    });
    let starter = file("starter", starter.as_ref().or(earlier_solution))?;
    if judge(&starter)?.finish().failure.is_none() {
        return Err(fault("starter", text!("node-check-starter")));
    }
    if let Some(weights) = lesson.steps[index].partial_credit() {
        PartialCredit::new(&assignment, weights, lists_tests(&lesson.steps[index].ask))
            .and_then(|credit| credit.check(&starter))
            .map_err(|why| fault("partial-credit", why))?;
    }
    let solution = file("solution", solution.as_ref())?;
    if let Some(failure) = judge(&solution)?.finish().failure {
        return Err(fault("solution", explain(failure)));
    }
    for (nth, WrongSolution { replace, with, fails }) in wrong.iter().flatten().enumerate() {
        let field = format!("wrong[{nth}]");
        if replace.is_empty() || !solution.contains(replace) {
            return Err(fault(&field, text!("node-check-not-found")));
        }
        check_wrong(&assignment, &solution.replace(replace, with), fails).map_err(|why| fault(&field, why))?;
    }
    Ok(())
}

/// Checks that `fails` is the first test that the code fails.
fn check_wrong(assignment: &Assignment, code: &str, fails: &str) -> Result<(), Text> {
    match Judge::tests(assignment, code)?.finish().failure {
        None => Err(text!("node-check-survives")),
        Some(failure) if failure.test != fails => Err(text!("node-check-other-test", instead = explain(failure))),
        Some(_) => Ok(()),
    }
}

/// The code in the file that a step's field names.
fn file(lesson: &Lesson, field: &str, name: Option<&String>) -> Result<String, Text> {
    let name = name.ok_or_else(|| text!("node-check-required", field))?;
    lesson.files.get(name).map(|lines| lines.join("\n")).ok_or_else(|| text!("node-check-no-file", name))
}

/// Makes an assignment from a lab, and returns its key. That lists each step's tests, so all of them count, whatever a
/// hand-in's format is.
///
/// # Errors
/// If the lesson can't be assigned.
pub fn assign(order: &Order) -> Result<String, Text> {
    let mut making = order.begin()?;
    for index in 0..making.lesson.steps.len() {
        if let Some(assignment) = assignment(&making.lesson, index) {
            making.step(index)["tests"] = test_ids(&assignment)?.into();
            let step = &making.lesson.steps[index];
            if order.gives_partial_credit && step.partial_credit().is_none() && step.repair().is_none() {
                making.step(index)["partial-credit"] = serde_json::json!({});
            }
        }
    }
    if order.is_public {
        let repairs = order.companion.iter().filter_map(|bundle| Lesson::parse(&bundle.json).ok());
        let servers = repairs.flat_map(|lesson| lesson.files.into_values()).map(|lines| lines.join("\n"));
        making.published = published::fingerprints(&making.lesson, &Vec::from_iter(servers));
    }
    making.finish()
}

/// Grades a hand-in by testing its code. The lesson has to come from the instructor. For partial credit and repair
/// tasks, its files have to be attached.
///
/// # Errors
/// If either can't be read, or if the hand-in is for another lesson or in another language.
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    grade_with(lesson, hand_in, |_, _| Err(text!("node-program-not-graded")))
}

/// The same, also for programs in other languages. `run` starts one, and passes its code to the function that tests it.
///
/// # Errors
/// Also if `run` fails.
pub fn grade_with(
    lesson: &str,
    hand_in: &str,
    run: impl Fn(External, &dyn Fn(&str) -> Result<StepGrade, Text>) -> Result<StepGrade, Text>,
) -> Result<Grade, Text> {
    let (lesson, hand_in) = HandIn::parse_for(lesson, hand_in)?;
    let mut grade = quorum_lesson_runner::grade(&AnyProtocol::of::<JavaScript>(), &lesson, &hand_in)
        .map_err(LessonFault::into_problem)?;
    for (index, (step, result)) in lesson.steps.iter().zip(&mut grade.steps).enumerate() {
        let Some(mut assignment) = assignment(&lesson, index) else { continue };
        *result = StepGrade::Missing;
        if !lists_tests(&step.ask) {
            // A lesson that gives a test a weight isn't older than that test.
            let is_newer = |id: &String| {
                NEWER_TESTS.iter().any(|(test, since)| test == id && *since > hand_in.format) && !has_weight(step, id)
            };
            let all = test_ids(&assignment)?.into_iter().map(str::to_owned);
            let (mut newer, older): (Vec<_>, _) = all.partition(is_newer);
            newer.retain(|id| !grade.newer_tests.contains(id));
            grade.newer_tests.append(&mut newer);
            assignment.tests = Some(older);
        }
        let versions =
            hand_in.steps.get(step.id()).into_iter().flat_map(|work| work.code.iter().chain(&work.later_code));
        let mut counted = None;
        for code in versions {
            let test = |code: &str| grade_code(&lesson, &step.ask, &assignment, code);
            let new = match (step.repair(), External::parse(code)) {
                (Some(_), Some(_)) => StepGrade::NotSolved(text!("repair-only-javascript")),
                (Some(task), None) => {
                    let given = step.planted_bug(Some(hand_in.seed_in(&lesson))).and_then(|bug| bug.code(&lesson));
                    match check_changes(task, &given.ok_or_else(|| text!("repair-no-server"))?, code) {
                        Ok(()) => test(code)?,
                        Err(why) => StepGrade::NotSolved(why),
                    }
                }
                // Recorded answers prove nothing, so only the files count.
                (None, Some(program)) => run(External::new(program.files, None), &test)?,
                (None, None) if published::is_copy(&lesson, code) => StepGrade::NotSolved(text!("node-published")),
                (None, None) => test(code)?,
            };
            if counted.is_none() || new.hundredths() > result.hundredths() {
                (*result, counted) = (new, Some(code));
            }
            if *result == StepGrade::Solved {
                break;
            }
        }
        let without_spaces = |code: &String| digest(&code.split_whitespace().collect::<String>());
        // Honest repairs of the same server are often equal.
        let compared = counted.filter(|_| result.hundredths() > 0 && step.repair().is_none());
        grade.code.extend(compared.map(|code| (step.id().to_owned(), without_spaces(code))));
    }
    grade.keep_points_of(&lesson);
    Ok(grade)
}

fn grade_code(lesson: &Lesson, task: &StepTask, assignment: &Assignment, code: &str) -> Result<StepGrade, Text> {
    if let StepTask::Write { partial_credit: Some(weights), starter, .. } = task {
        let starter = starter.as_ref().map(|name| file(lesson, "starter", Some(name))).transpose()?;
        return PartialCredit::new(assignment, weights, lists_tests(task))?.grade(code, starter.as_deref());
    }
    let failure = Judge::tests(assignment, code)?.finish().failure;
    Ok(failure.map_or(StepGrade::Solved, |failure| StepGrade::NotSolved(explain(failure))))
}
