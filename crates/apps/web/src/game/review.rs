//! A step that the learner got wrong comes back on a later day, in a new position.

use std::rc::Rc;

use quorum_game::{
    Difficulty, Screen,
    format::BoardStep,
    screen::{Advice, Task},
};
use quorum_lesson::{
    Lesson, answer_to_try,
    prose::{Block, Inline, Section},
};

use crate::files::LessonFiles;

/// Whether the open step has to come back. `None` if the screen changes nothing about that.
pub fn comes_back(lesson: &Lesson, screen: &Screen) -> Option<bool> {
    let is_mistake = match &screen.task {
        Task::Play { advice, .. } => *advice == Some(Advice::WrongCall),
        Task::Point { harmless } => !harmless.is_empty(),
        Task::Reason { options } => options.iter().any(|(_, is_wrong)| *is_wrong),
        Task::Exam { tried } => !tried.is_empty() && !screen.is_done,
        _ => false,
    };
    if screen.saved.order.is_some_and(|order| order.difficulty == Difficulty::Review) && screen.is_done {
        return Some(screen.saved.is_helped || screen.first_answer == Some(false));
    }
    (is_mistake && lesson.review(&screen.saved.step, 0).is_some()).then_some(true)
}

/// The game in which a step has new positions. Its story and its hint were about the old one, so only its goal stays.
pub fn for_review(files: &LessonFiles, step: &str, seed: u32) -> Option<LessonFiles> {
    let (lesson, mut prose) = (files.lesson.review(step, seed)?, (*files.prose).clone());
    let section = prose.sections.iter_mut().find(|section| section.id == step)?;
    let paragraph = |words: String| Block::Paragraph(vec![Inline::Text(words)]);
    let goal = match files.lesson.steps.iter().find(|it| it.id() == step)?.on_board()? {
        BoardStep::Exam(exam) => {
            let answer = section.question.as_ref()?.choice(&answer_to_try(exam, seed)?.id)?;
            [&[paragraph(t!("second-try-goal"))], &answer.text[..]].concat()
        }
        _ => section.goal.clone(),
    };
    let Section { id, title, names, .. } = std::mem::take(section);
    *section = Section { id, title, names, goal, body: vec![paragraph(t!("second-try-story"))], ..Section::default() };
    Some(LessonFiles { lesson: Rc::new(lesson), prose: Rc::new(prose), ..files.clone() })
}
