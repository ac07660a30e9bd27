//! The lessons, in the order of `lessons/index.json`. If one is broken, only its own card says so.

use quorum_kernel::Text;
use quorum_lesson::{Curriculum, Summary};
use quorum_text::Language;
use yew::hook;

use crate::{
    files::{fetch_curriculum, fetch_summaries, summary},
    platform::{Loaded, join_all, use_refreshed, use_translation},
};

/// A unit of the curriculum, with its lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct CatalogUnit {
    pub id: String,
    /// The IDs of its lessons, each with the lesson's summary.
    pub lessons: Vec<(String, Result<Summary, Text>)>,
}

/// The curriculum with all its lessons.
#[derive(Clone, Debug, PartialEq)]
pub struct Catalog(pub Loaded<(Curriculum, Vec<CatalogUnit>)>);

impl Catalog {
    /// The title of a lesson, once it has loaded.
    pub fn title(&self, id: &str) -> Option<&str> {
        let (_, units) = self.0.ready()?;
        let (_, loaded) = units.iter().flat_map(|unit| &unit.lessons).find(|(lesson, _)| lesson == id)?;
        Some(&loaded.as_ref().ok()?.title)
    }
}

/// Loads the lessons, and loads them again when the language changes. They appear together, so the page is drawn once.
#[hook]
pub fn use_catalog() -> Catalog {
    let language = use_translation().languages.spoken;
    Catalog(use_refreshed(language.clone(), async move { fetch_units(&language).await }))
}

async fn fetch_units(language: &Language) -> Result<(Curriculum, Vec<CatalogUnit>), Text> {
    let curriculum = fetch_curriculum().await?;
    let summaries = fetch_summaries(language).await.unwrap_or_default();
    let summary = |id: &str| summary(id.to_owned(), language, &summaries);
    let mut loaded = join_all(curriculum.lessons().map(summary)).await.into_iter();
    let mut unit =
        |id: String, lessons: Vec<String>| CatalogUnit { id, lessons: lessons.into_iter().zip(&mut loaded).collect() };
    let units = curriculum.units.iter().cloned().map(|it| unit(it.id, it.lessons)).collect();
    Ok((curriculum, units))
}
