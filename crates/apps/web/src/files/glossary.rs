//! Fetches the glossary.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::{Glossary, LessonFault};
use quorum_text::ENGLISH;
use yew::hook;

use crate::platform::{Loaded, fetch_text, use_refreshed};

/// The glossary, and what is wrong with its translation.
#[derive(Clone, Debug, PartialEq)]
pub struct LoadedGlossary {
    /// The terms: translated as far as possible, the others in English.
    pub glossary: Rc<Glossary>,
    /// Why the whole glossary is in English, if its translation has a fault.
    pub fault: Option<Text>,
}

pub async fn fetch_glossary(language: &str) -> Result<LoadedGlossary, Text> {
    let broken =
        |file: &str, fault: LessonFault| Text::new("glossary-broken").with("file", file).with("why", fault.text());
    let file = format!("{ENGLISH}.json");
    let english = fetch_text(&format!("lessons/glossary/{file}")).await?;
    let mut glossary = Glossary::parse(&english).map_err(|fault| broken(&file, fault))?;
    let mut fault = None;
    if language != ENGLISH {
        let file = format!("{language}.json");
        // Without a translation, all terms stay in English.
        if let Ok(translation) = fetch_text(&format!("lessons/glossary/{file}")).await {
            fault = glossary.translate(&translation).err().map(|fault| broken(&file, fault));
        }
    }
    Ok(LoadedGlossary { glossary: Rc::new(glossary), fault })
}

/// The glossary in a language, fetched when the language changes. Without a language, it waits.
#[hook]
pub fn use_glossary(language: Option<&str>) -> Loaded<LoadedGlossary> {
    let language = language.map(str::to_owned);
    use_refreshed(language.clone(), async move {
        let Some(language) = language else { return std::future::pending().await };
        fetch_glossary(&language).await
    })
}
