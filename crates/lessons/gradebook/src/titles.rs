//! The editor makes up IDs such as `lesson-0084bba3` and `puzzle-1`, which its authors never see. They get their titles instead.
//! So do the steps of a game and of an assignment. Any other ID stays, because scripts read it.

use quorum_kernel::{Arg, Text};
use quorum_lesson::{
    Lesson, StepGrade,
    prose::{Prose, plain},
};

use super::GradedFile;

fn is_generated(id: &str, prefix: &str) -> bool {
    let number = id.strip_prefix(prefix).and_then(|rest| rest.strip_prefix('-')).unwrap_or_default();
    match prefix {
        "lesson" => number.len() == 8 && number.bytes().all(|digit| digit.is_ascii_hexdigit()),
        _ => number.parse::<u32>().is_ok(),
    }
}

/// How the names of a lesson's downloads begin.
pub fn file_stem(id: &str, title: &str) -> String {
    let words: Vec<_> = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).take(10).collect();
    if is_generated(id, "lesson") && !words.is_empty() { words.join("-") } else { id.to_owned() }
}

/// What a table calls the step with this index.
pub fn step_title(lesson: &Lesson, index: usize, prose: &Prose) -> String {
    let step = &lesson.steps[index];
    let is_hidden = lesson.assignment.is_some()
        || step.on_board().is_some()
        || ["puzzle", step.kind()].iter().any(|it| is_generated(step.id(), it));
    match prose.section(step.id()).filter(|section| is_hidden && !section.title.is_empty()) {
        // Steps often have the same title.
        Some(section) => format!("{}. {}", index + 1, section.title),
        None => step.id().to_owned(),
    }
}

/// A lesson and its grades with titles in place of generated IDs, only for a [`Gradebook`](super::Gradebook).
pub fn with_titles(lesson: &Lesson, prose: Option<&Prose>, files: &[GradedFile]) -> (Lesson, Vec<GradedFile>) {
    let (mut titled, mut files) = (lesson.clone(), files.to_vec());
    for index in files.iter().flat_map(|graded| &graded.grade).take(1).flat_map(|grade| &grade.without_points) {
        titled.steps[*index].make_impossible();
    }
    let Some(prose) = prose else { return (titled, files) };
    if (is_generated(&lesson.id, "lesson") || lesson.is_key()) && !prose.title.is_empty() {
        titled.id.clone_from(&prose.title);
    }
    let options = lesson.sheet_id().and_then(|id| prose.section(id)?.question.as_ref());
    for (index, step) in lesson.steps.iter().enumerate() {
        let title = step_title(lesson, index, prose);
        let question = prose.section(step.id()).and_then(|section| section.question.as_ref());
        for grade in files.iter_mut().flat_map(|graded| &mut graded.grade) {
            let compared = grade.code.iter_mut().chain(&mut grade.long_runs).map(|(id, _)| id);
            let ids = grade.hints.iter_mut().chain(&mut grade.solutions).chain(compared);
            ids.filter(|id| *id == step.id()).for_each(|id| id.clone_from(&title));
            if let Some(StepGrade::WrongAnswer(Some(answer))) = grade.steps.get_mut(index)
                && let Some(choice) =
                    question.and_then(|it| it.choice(answer)).filter(|_| is_generated(answer, "answer"))
            {
                *answer = plain(&choice.text);
            }
        }
        titled.steps[index].frame.id = title;
    }
    for result in files.iter_mut().flat_map(|graded| &mut graded.grade).flat_map(|grade| &mut grade.steps) {
        let StepGrade::NotSolved(why) = result else { continue };
        for (_, arg) in why.args.iter_mut().filter(|(name, _)| name == "given" || name == "right") {
            let option = if let Arg::Data(id) = arg { options.and_then(|it| it.choice(id)) } else { None };
            option.into_iter().for_each(|option| *arg = Arg::Data(plain(&option.text)));
        }
    }
    (titled, files)
}

/// What the step with this index is worth in an assignment.
pub fn step_worth(lesson: &Lesson, index: usize) -> Text {
    let has_rule = lesson.graded_rules().any(|(level, _)| level == index);
    Text::new(match (lesson.earns_point(index), has_rule) {
        (true, true) if lesson.steps[index].is_personal() => "assign-point-own-and-rule",
        (true, true) => "assign-point-and-rule",
        (true, false) if lesson.steps[index].is_personal() => "assign-point-own",
        (true, false) => "assign-point",
        (false, true) => "assign-rule",
        (false, false) => "assign-no-point",
    })
}

/// Says how many of their own positions a student has to win before their rules count, if that's any.
pub fn rules_condition(lesson: &Lesson) -> Option<Text> {
    let own = lesson.own_positions().count();
    let condition = Text::new("assign-rules-condition").with("n", lesson.wins_for_rules()).with("of", own);
    (own > 0 && lesson.graded_rules().next().is_some()).then_some(condition)
}
