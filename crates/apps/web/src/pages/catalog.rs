//! The lessons, in the order of `lessons/index.json`. If one is broken, only its own card says so.

use futures_channel::oneshot;
use quorum_kernel::Text;
use quorum_lesson::{Curriculum, Summary, is_id, summaries_file};
use quorum_scene::i18n::Language;
use wasm_bindgen_futures::spawn_local;
use yew::hook;

use crate::{
    files::{LessonFiles, fetch_curriculum},
    platform::{Loaded, fetch_text, use_refreshed, use_translation},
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
    let known = |id: &str| summaries.iter().find(|summary| summary.id == id).cloned();
    let start = |id: &str| start_download(id.to_owned(), language.clone(), known(id));
    let downloads: Vec<_> = curriculum.lessons().map(start).collect();
    let mut downloads = downloads.into_iter();
    let mut units = Vec::new();
    for unit in curriculum.units.clone() {
        let mut lessons = Vec::new();
        for (id, download) in unit.lessons.into_iter().zip(&mut downloads) {
            lessons.push((id, download.await.expect("every download sends its result")));
        }
        units.push(CatalogUnit { id: unit.id, lessons });
    }
    Ok((curriculum, units))
}

/// Development servers have no summaries.
async fn fetch_summaries(language: &Language) -> Option<Vec<Summary>> {
    let file = crate::platform::site::has_summaries(&language.code).then(|| summaries_file(&language.code))?;
    serde_json::from_str(&fetch_text(&file).await.ok()?).ok()
}

/// Only downloads the lesson if the site has no summary of it, or if an author has opened their own version in this tab.
fn start_download(id: String, language: Language, known: Option<Summary>) -> oneshot::Receiver<Result<Summary, Text>> {
    let (sender, receiver) = oneshot::channel();
    spawn_local(async move {
        let summary = match known {
            Some(summary) if !LessonFiles::is_in_tab(&id) => Ok(summary),
            _ if is_id(&id) => LessonFiles::fetch(&id, &language).await.map(|files| Summary {
                in_english: files.in_english.is_some(),
                ..Summary::of(&files.lesson, &files.prose)
            }),
            _ => Err(Text::new("index-no-id").with("id", id.as_str())),
        };
        let _unwanted = sender.send(summary);
    });
    receiver
}
