//! A game that was parsed and checked when its site was built, so that the program that plays it needs no parser.
//!
//! Only the programs of the same site read these files. They aren't a stored format, and can change with each release.

use serde::{Deserialize, Serialize};

use crate::{Lesson, prose::Prose, read_lesson};

/// A game in one language.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct CompiledGame {
    /// Its `lesson.json`. A hand-in has digests of that text.
    pub json: String,
    /// The steps and their tasks.
    pub lesson: Lesson,
    /// The text.
    pub prose: Prose,
}

impl CompiledGame {
    /// Where a site has the file.
    pub fn path(id: &str, language: &str) -> String {
        format!("lessons/{id}/{language}.bin")
    }

    /// The file's content. `None` if the lesson isn't a game, or has a fault: the page then reads its sources, and says
    /// what's wrong.
    pub fn compile(id: &str, json: &str, language: &str, markdown: &str) -> Option<Vec<u8>> {
        let (lesson, prose, fault) = read_lesson(id, json, language, markdown).ok()?;
        let game = (lesson.is_game() && fault.is_none()).then(|| Self { json: json.to_owned(), lesson, prose })?;
        Some(postcard::to_vec(&game).expect("a lesson is plain data"))
    }

    /// `None` if the file is damaged.
    pub fn read(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}
