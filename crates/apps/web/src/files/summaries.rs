//! Fetches what the start page and a lesson's last page say about other lessons.

use quorum_kernel::Text;
use quorum_lesson::{Summary, is_id};
use quorum_text::Language;
use yew::hook;

use super::{
    lesson_files::{LessonFiles, fetch_curriculum, fetch_summaries},
    progress::chosen_track,
};
use crate::platform::{use_refreshed, use_translation};

/// Only downloads the lesson if the site has no summary of it, or if an author has opened their own version in this tab.
pub async fn summary(id: String, language: &Language, known: &[Summary]) -> Result<Summary, Text> {
    match known.iter().find(|summary| summary.id == id) {
        Some(summary) if !LessonFiles::is_in_tab(&id) => Ok(summary.clone()),
        _ if is_id(&id) => {
            let files = LessonFiles::fetch(&id, language).await?;
            Ok(Summary { in_english: files.in_english.is_some(), ..Summary::of(&files.lesson, &files.prose) })
        }
        _ => Err(Text::new("index-no-id").with("id", id.as_str())),
    }
}

/// The lesson that comes next, and then the next one on the beginners' path if that's another. It leaves out those that
/// haven't loaded.
#[hook]
pub fn use_lessons_after(id: &str) -> Vec<Summary> {
    let (id, language) = (id.to_owned(), use_translation().languages.spoken);
    let after = use_refreshed((id.clone(), language.clone()), async move {
        // The lessons in the last language are better than none.
        let Ok(curriculum) = fetch_curriculum().await else { return std::future::pending().await };
        let known = fetch_summaries(&language).await.unwrap_or_default();
        let next = curriculum.next(&id, chosen_track().as_deref());
        let mut lessons = Vec::new();
        for next in next.into_iter().chain(curriculum.next_on_path(&id).filter(|other| Some(*other) != next)) {
            lessons.extend(summary(next.to_owned(), &language, &known).await.ok());
        }
        Ok(lessons)
    });
    after.ready().cloned().unwrap_or_default()
}
