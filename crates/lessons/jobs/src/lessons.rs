//! Checks, solves and grades lessons, and makes steps from runs.

use quorum_kernel::Text;
use quorum_lesson::{CapturedStep, Grade, HandIn, Lesson, LessonFault, PuzzleReport, assignment::Order, author};
use quorum_sim::{BadRecording, Recording};

use crate::jobs::{Entry, Jobs};

impl Jobs {
    /// Plays a lesson and checks all its claims. First checks that the protocols it runs side by side with its own can
    /// run. Returns everything that's wrong.
    pub fn check(&self, lesson: &Lesson) -> Vec<LessonFault> {
        let known = self.entry_of(lesson).and_then(|_| lesson.check_protocols(&self.ids()));
        known.map_or_else(|fault| vec![fault], |()| self.check_own_part(lesson))
    }

    /// Like [`check`](Self::check), but skips the protocols that aren't here. The page asks each family that a lesson
    /// names.
    pub fn check_own_part(&self, lesson: &Lesson) -> Vec<LessonFault> {
        for (index, comparison) in lesson.comparisons.iter().enumerate() {
            if let Some(entry) = self.entry(&comparison.protocol)
                && let Err(wrong) = entry.protocol.start(&comparison.scenario(&lesson.scenario))
            {
                return vec![LessonFault { place: format!("beside[{index}]"), problem: wrong.text() }];
            }
        }
        let Some(entry) = self.entry(&lesson.scenario.protocol) else { return Vec::new() };
        quorum_lesson_runner::check(&entry.protocol, entry.begin, lesson).unwrap_or_else(|fault| vec![fault])
    }

    /// Solves the puzzles of a `lesson.json` that passes the check.
    pub fn solve(&self, json: &str) -> Vec<PuzzleReport> {
        let solve = |lesson: Lesson| {
            Some(quorum_lesson_runner::solve(self.protocol(&lesson.scenario.protocol)?, &lesson, json))
        };
        Lesson::parse_outline(json).ok().and_then(solve).unwrap_or_default()
    }

    /// Counts the presses and the decisions in a lesson that passes the check.
    ///
    /// # Errors
    /// If it can't be played.
    pub fn stats(&self, lesson: &Lesson) -> Result<quorum_game::Stats, LessonFault> {
        quorum_lesson_runner::stats(&self.entry_of(lesson)?.protocol, lesson)
    }

    /// Makes an assignment, and returns its key.
    ///
    /// # Errors
    /// If the lesson can't be assigned.
    pub fn assign(&self, order: &Order) -> Result<String, Text> {
        let making = order.begin()?;
        let entry = self.entry_of(&making.lesson).map_err(LessonFault::into_problem)?;
        quorum_lesson_runner::assign(&entry.protocol, entry.begin, making)
    }

    /// Grades a student's file with the instructor's `lesson.json`.
    ///
    /// # Errors
    /// If either can't be read, or if the file is for another lesson.
    pub fn grade(&self, lesson: &str, hand_in: &str) -> Result<Grade, Text> {
        let (lesson, hand_in) = HandIn::parse_for(lesson, hand_in)?;
        let graded =
            self.entry_of(&lesson).and_then(|entry| quorum_lesson_runner::grade(&entry.protocol, &lesson, &hand_in));
        graded.map_err(LessonFault::into_problem)
    }

    /// Makes a step from a recording in JSON.
    ///
    /// # Errors
    /// If the recording can't be read, or can't be written as moves.
    pub fn capture(&self, json: &str) -> Result<CapturedStep, Text> {
        let recording = Recording::parse(json).map_err(|bad| bad.text())?;
        let id = &recording.scenario.protocol;
        let entry = self.entry(id).ok_or_else(|| BadRecording::Protocol(id.clone()).text())?;
        quorum_lesson_runner::capture(&entry.protocol, &recording)
    }

    /// Works for the lesson editor.
    ///
    /// # Errors
    /// If the lesson can't be read, or if its run doesn't allow what was asked for.
    pub fn author(&self, request: &author::Request) -> Result<author::Answer, Text> {
        let id = request.lesson["scenario"]["protocol"].as_str().unwrap_or_default();
        let entry = self.entry(id).ok_or_else(|| BadRecording::Protocol(id.to_owned()).text())?;
        quorum_lesson_runner::author::answer(&entry.protocol, entry.begin, request)
    }

    fn entry_of(&self, lesson: &Lesson) -> Result<&Entry, LessonFault> {
        let id = &lesson.scenario.protocol;
        self.entry(id).ok_or_else(|| LessonFault::unknown_protocol("scenario.protocol", id, &self.ids()))
    }
}

/// Reads a `lesson.json` and checks it with `check`. Returns everything that's wrong, with line numbers.
pub fn check_json(json: &str, check: impl FnOnce(&Lesson) -> Vec<LessonFault>) -> Vec<Text> {
    match Lesson::parse_outline(json) {
        Ok(lesson) => check(&lesson).into_iter().map(|fault| fault.in_text(json).text()).collect(),
        Err(fault) => vec![fault.text()],
    }
}
