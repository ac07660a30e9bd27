//! What the page does for a learner. It does less in work that an instructor has assigned.

use quorum_kernel::Text;
use quorum_lesson::Lesson;
use quorum_text::Language;

use super::{LessonFiles, fetch_curriculum};
use crate::platform::{Layout, Query};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Terms {
    /// Assigned work has no *Teach*, no solutions, and no way to the sandbox.
    pub is_assigned: bool,
    /// Whether a game leaves calls to the grader. That's also so in a problem set that nobody has assigned.
    pub is_graded: bool,
    pub has_hints: bool,
}

impl Terms {
    pub fn of(lesson: &Lesson, query: &Query) -> Self {
        let is_practice = query.practice && lesson.has_practice();
        let is_work = !is_practice && !query.layout.is_for_show();
        // No address gets more out of a copy for students.
        let is_assigned = lesson.student_copy || query.assigned && is_work;
        let is_graded = is_assigned || is_work && lesson.is_game() && lesson.has_student_seeds();
        Self {
            is_assigned,
            is_graded,
            has_hints: !is_graded || lesson.allow_hints || query.hints && !lesson.student_copy,
        }
    }
}

/// What's left of an address's query in an assignment: its step, and whether it's in a frame.
pub fn assigned_query(query: &Query) -> Query {
    let layout = if matches!(query.layout, Layout::Embed | Layout::EmbedStep) { query.layout } else { Layout::Normal };
    Query { step: query.step.clone(), layout, assigned: true, ..Query::default() }
}

/// Fails on a class build, where searches would solve homework that a student has rebuilt.
pub async fn allow_searches(language: &Language) -> Result<(), Text> {
    // Only a class build has the project's own lessons as copies for students.
    let first = async { LessonFiles::fetch(fetch_curriculum().await.ok()?.lessons().next()?, language).await.ok() };
    if first.await.is_some_and(|it| it.lesson.student_copy) { Err(Text::new("search-not-in-class")) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use quorum_lesson::student_copy;

    use super::*;

    const GAME: &str = include_str!("../../../../../lessons/split-brain/lesson.json");
    const SET: &str = include_str!("../../../../../lessons/problems-placing-data/lesson.json");

    #[test]
    fn only_the_instructor_can_give_an_assignment_hints() {
        let terms = |json: &str, query: &str| {
            let terms = Terms::of(&Lesson::parse(json).expect("a lesson"), &Query::parse(query));
            [terms.is_assigned, terms.is_graded, terms.has_hints]
        };
        assert_eq!(terms(GAME, ""), [false, false, true]);
        assert_eq!(terms(GAME, "?assigned"), [true, true, false]);
        assert_eq!(terms(GAME, "?assigned&hints"), [true, true, true]);
        for query in ["", "?hints", "?lecture", "?practice", "?embed"] {
            assert_eq!(terms(&student_copy(GAME), query), [true, true, false], "{query}");
        }
        assert_eq!(terms(&student_copy(&GAME.replacen('{', r#"{"allow-hints": true,"#, 1)), ""), [true, true, true]);
        assert_eq!(terms(SET, ""), [false, true, false]);
        assert_eq!(terms(SET, "?practice"), [false, false, true]);
        assert_eq!(terms(&student_copy(SET), "?practice"), [true, true, false]);
    }

    #[test]
    fn no_address_shows_an_assignment_in_another_way() {
        let plain = assigned_query(&Query::parse("?step=b"));
        for more in ["lecture", "answer-key", "handout", "sheet", "hints", "practice&position=1-review", "figure"] {
            assert_eq!(assigned_query(&Query::parse(&format!("?step=b&{more}"))), plain, "{more}");
        }
        assert_eq!(assigned_query(&Query::parse("?embed")).layout, Layout::Embed);
    }
}
