//! Says which answer to a level a hand-in has, without judging it.

use quorum_lesson::{
    Lesson, StepWork,
    prose::{Prose, plain},
};

/// `None` if there's no answer. Without the lesson and its text, a reason or a rule is only mentioned.
pub fn answer_words(work: &StepWork, lesson: Option<(&Lesson, &Prose)>) -> Option<String> {
    let option = |id: &str| {
        let (lesson, prose) = lesson?;
        Some(plain(&prose.section(lesson.sheet_id()?)?.question.as_ref()?.choice(id)?.text))
    };
    if let Some(call) = &work.first_answer {
        return Some(match option(call) {
            Some(reason) => t!("answer-call-because", reason = reason),
            None => t!("hand-in-called"),
        });
    }
    let count = work.moves()?.len();
    Some(match work.rule.as_deref().map(option) {
        Some(Some(rule)) => t!("answer-win-and-option", count = count, rule = rule),
        Some(None) => t!("answer-win-and-rule", count = count),
        None => t!("answer-win", count = count),
    })
}
