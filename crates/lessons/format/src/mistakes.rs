//! Mistakes that come back on a later day, in a new position.

use std::collections::BTreeMap;

use quorum_game::{
    Game,
    format::{Blocker, BoardStep, Challenge, Exam, ExamAnswer, Generator, Level},
    frame::Verb,
};
use quorum_kernel::digest;
use serde::{Deserialize, Serialize};

use crate::{
    Lesson,
    format::{STEPS_MAX, is_id},
};

/// The most random moves between the position that the learner got wrong and the new one.
const RANDOM_MOVES: u8 = 3;

/// The steps of one game that a learner got wrong, each with the day of the latest mistake: 20270131.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mistakes(pub BTreeMap<String, u32>);

impl Mistakes {
    /// How a game's key in the browser's storage begins. Its ID follows.
    pub const KEY: &str = "quorum.mistakes.";

    /// Reads a stored entry. `None` if it's damaged.
    pub fn parse(text: &str) -> Option<Self> {
        serde_json::from_str(text)
            .ok()
            .filter(|all: &Self| all.0.len() <= STEPS_MAX && all.0.keys().all(|id| is_id(id)))
    }

    /// Returns the text to store.
    pub fn write(&self) -> String {
        serde_json::to_string(self).unwrap_or_else(|bug| panic!("strings and numbers are JSON: {bug}"))
    }

    /// The IDs of the steps that the learner got wrong before today.
    pub fn due(&self, today: u32) -> impl Iterator<Item = &String> {
        self.0.iter().filter(move |(_, day)| **day < today).map(|(step, _)| step)
    }
}

impl Lesson {
    /// The game in which only this step has a generator. One that had none gets one that finds positions near its own, and
    /// an exam becomes a level whose goal is [one of its answers](answer_to_try).
    ///
    /// `None` for other steps, and for homework, which the hints there would solve.
    pub fn review(&self, step: &str, seed: u32) -> Option<Self> {
        let game = self.game().filter(|_| !self.student_copy)?;
        let index = game.steps.iter().position(|it| it.id() == step)?;
        let level = match &game.steps[index] {
            BoardStep::Level(level) if level.generator.is_some() => (**level).clone(),
            _ if self.has_student_seeds() => return None,
            BoardStep::Level(level) => with_generator(&game, index, (**level).clone()),
            BoardStep::Exam(exam) => {
                let Challenge { cluster, start, verbs, waits, goal, .. } = exam.challenge(answer_to_try(exam, seed)?);
                let (id, par) = (step.to_owned(), Some(Level::HIDDEN_PAR));
                with_generator(&game, index, Level { id, cluster, start, verbs, waits, goal, par, ..Level::default() })
            }
            BoardStep::Sheet(_) | BoardStep::Tour(_) => return None,
        };
        let mut lesson = Self { revision: None, ..self.clone() };
        for (step, other) in lesson.steps.iter_mut().zip(&game.steps) {
            if let Some(level) = other.level() {
                *step = BoardStep::Level(Box::new(Level { generator: None, ..level.clone() })).into();
            }
        }
        let level = Level { repair: None, misses: Vec::new(), blocker: Blocker::NoServer, ..level };
        lesson.steps[index] = BoardStep::Level(Box::new(level)).into();
        Some(lesson)
    }
}

/// The answer that a learner has to make happen when an exam comes back. For half of the seeds, it's a wrong one.
pub fn answer_to_try(exam: &Exam, seed: u32) -> Option<&ExamAnswer> {
    let is_right = digest(&(seed, &exam.id)).is_multiple_of(2);
    exam.answers.iter().filter(|it| (it.id == exam.right) == is_right).min_by_key(|it| digest(&(seed, &it.id)))
}

fn with_generator(game: &Game, index: usize, level: Level) -> Level {
    // A level that can't be won can also come back without the last repair, so that its answer isn't known.
    let repaired = game.steps[..index].iter().rposition(|it| it.level().is_some_and(|it| it.repair.is_some()));
    let earlier = repaired
        .filter(|_| level.par.is_none() && level.twin.is_empty())
        .into_iter()
        .flat_map(|repaired| game.options_at(repaired));
    let in_force = game.options_at(index);
    let bugs = earlier.filter(|id| !in_force.contains(id)).chain(in_force.first().cloned()).collect();
    let verbs = level.verbs.clone().into_iter().filter(|(verb, _)| verb != Verb::LetGo.word()).collect();
    // Random moves would only change one of two worlds.
    let moves = if level.twin.is_empty() { RANDOM_MOVES } else { 0 };
    let generator = Generator { bugs, start: level.start.clone(), verbs, moves, then: Vec::new() };
    Level { generator: Some(generator), ..level }
}
