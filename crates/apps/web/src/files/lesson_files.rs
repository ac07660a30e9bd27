//! Fetches the files of a lesson: its structure and its prose.

use std::{collections::BTreeMap, rc::Rc, sync::OnceLock};

use quorum_kernel::Text;
use quorum_lesson::{Bundle, CompiledGame, Curriculum, Lesson, Summary, edition_file, prose::Prose, summaries_file};
use quorum_text::{ENGLISH, Language};
use yew::{hook, use_mut_ref};

use super::{drafts::load_draft, earlier_progress, load_progress, stored_name};
use crate::platform::{
    Loaded, Query, Route,
    browser::{keys_in, tab_storage},
    fetch_text, pack,
    site::{self, fetch_bytes},
    switching::switch_page_to_full,
    unpack, use_refreshed, use_translation,
};

/// Empty in the program for games.
pub(super) static PARSERS: OnceLock<Parsers> = OnceLock::new();

type LessonWithText = (Lesson, Prose, Option<Text>);

pub(super) struct Parsers {
    pub bundle: fn(String) -> Bundle,
    /// The copy for students, as one file.
    pub for_link: fn(&Bundle) -> Result<String, Text>,
    pub structure: fn(&str) -> Result<Lesson, Text>,
    pub with_text: fn(&str, &str, &str, &str) -> Result<LessonWithText, Text>,
}

fn parsers() -> Result<&'static Parsers, Text> {
    PARSERS.get().ok_or_else(|| Text::new("problem-engine"))
}

/// Fetches the site's curriculum.
///
/// # Errors
/// If the file can't be fetched or isn't valid.
pub async fn fetch_curriculum() -> Result<Curriculum, Text> {
    let text = fetch_text("lessons/index.json").await?;
    Curriculum::parse(&text).map_err(|fault| Text::new("index-broken").with("why", fault.text()))
}

/// The parsed files of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonFiles {
    pub id: String,
    /// The files as their author wrote them.
    pub bundle: Rc<Bundle>,
    pub origin: LessonOrigin,
    /// The steps and their tasks.
    pub lesson: Rc<Lesson>,
    /// The text.
    pub prose: Rc<Prose>,
    /// Why the text is in English although the page isn't.
    pub in_english: Option<Text>,
    /// What's wrong with the text, where, and how to fix it. The parts that could be read are still shown.
    pub fault: Option<Text>,
}

/// Where a lesson comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum LessonOrigin {
    Site,
    /// The site's folder of earlier editions.
    EarlierEdition,
    File,
    /// A link with this payload.
    Link(String),
}

impl LessonFiles {
    /// Fetches both files of a lesson. The text is in this language if there's a complete translation, or else in
    /// English.
    ///
    /// # Errors
    /// If a file can't be fetched or isn't valid. The error says what's wrong, where, and how to fix it.
    pub async fn fetch(id: &str, language: &Language) -> Result<Self, Text> {
        let in_tab =
            tab_storage().and_then(|storage| serde_json::from_str(&storage.get_item(&tab_key(id)).ok()??).ok());
        let own = in_tab.or_else(|| load_draft(id));
        if PARSERS.get().is_none() {
            let compiled = if own.is_none() { Self::fetch_compiled(id, language).await } else { None };
            return if let Some(files) = compiled { Ok(files) } else { Err(switch_page_to_full().await) };
        }
        if let Some(bundle) = own {
            return Ok(Self::unhosted(Rc::new(bundle), LessonOrigin::File)?.in_language(language));
        }
        Self::fetch_from_site(id, language).await
    }

    /// Fetches another edition of this lesson. Returns this one if the site has no such earlier edition.
    ///
    /// # Errors
    /// Same as [`LessonFiles::fetch`].
    pub async fn in_edition(self, edition: usize, language: &Language) -> Result<Self, Text> {
        if self.origin != LessonOrigin::Site || !(1..self.lesson.edition()).contains(&edition) {
            return Ok(self);
        }
        if PARSERS.get().is_none() {
            return Err(switch_page_to_full().await);
        }
        let bundle = (parsers()?.bundle)(fetch_text(&format!("lessons/{}", edition_file(&self.id, edition))).await?);
        Ok(Self::read(&self.id, Rc::new(bundle), LessonOrigin::EarlierEdition, ENGLISH)?.in_language(language))
    }

    /// The edition that has this step, or else the one in which the learner stopped halfway, or else this one.
    fn edition_for(&self, step: Option<&str>) -> usize {
        let (earlier, current) = (&self.lesson.earlier_editions, self.lesson.edition());
        match step {
            Some(step) if self.steps().contains(&step) => current,
            Some(step) => {
                earlier.iter().rposition(|steps| steps.iter().any(|id| id == step)).map_or(current, |at| at + 1)
            }
            None => {
                let is_new = load_progress(&self.stored_name(), &self.steps()).is_ok_and(|saved| saved.is_empty());
                let begun = earlier_progress(&self.id, earlier).filter(|earlier| is_new && earlier.resume.is_some());
                let attempted = (1..current).rfind(|edition| has_attempt(&stored_name(&self.id, *edition)));
                begun.map(|earlier| earlier.edition).or(attempted.filter(|_| is_new)).unwrap_or(current)
            }
        }
    }

    /// The name under which the browser stores the learner's progress and work.
    pub fn stored_name(&self) -> String {
        stored_name(&self.id, self.lesson.edition())
    }

    /// The query that leads to a step of this edition.
    pub fn query(&self, step: Option<String>) -> Query {
        let edition = u8::try_from(self.lesson.edition()).ok().filter(|_| self.origin == LessonOrigin::EarlierEdition);
        Query { step, edition, ..Query::default() }
    }

    /// `None` unless the site has it as a game with a complete text in this language.
    async fn fetch_compiled(id: &str, language: &Language) -> Option<Self> {
        // Only games have such a file, and asking for a missing one would be an error in the console.
        let is_game = |all: Vec<Summary>| all.iter().any(|summary| summary.id == id && summary.is_game);
        (site::is_page_of(id) || fetch_summaries(language).await.is_some_and(is_game)).then_some(())?;
        let bytes = fetch_bytes(&CompiledGame::path(id, &language.code)).await.ok()?;
        let CompiledGame { json, lesson, prose } = CompiledGame::read(&bytes)?;
        let (bundle, lesson, prose) =
            (Rc::new(Bundle { json, texts: BTreeMap::new() }), Rc::new(lesson), Rc::new(prose));
        Some(Self {
            id: id.to_owned(),
            bundle,
            origin: LessonOrigin::Site,
            lesson,
            prose,
            in_english: None,
            fault: None,
        })
    }

    async fn fetch_from_site(id: &str, language: &Language) -> Result<Self, Text> {
        let mut bundle = (parsers()?.bundle)(fetch_text(&format!("lessons/{id}/lesson.json")).await?);
        for code in [ENGLISH, &language.code] {
            if !bundle.texts.contains_key(code) {
                match fetch_text(&format!("lessons/{id}/{code}.md")).await {
                    Ok(text) => drop(bundle.texts.insert(code.to_owned(), text)),
                    Err(why) if code == ENGLISH => return Err(why),
                    Err(_) => {}
                }
            }
        }
        Ok(Self::read(id, Rc::new(bundle), LessonOrigin::Site, ENGLISH)?.in_language(language))
    }

    /// Parses a lesson from files or from a link, in English.
    ///
    /// # Errors
    /// If a file isn't valid. The error says what's wrong, where, and how to fix it.
    pub fn unhosted(bundle: Rc<Bundle>, origin: LessonOrigin) -> Result<Self, Text> {
        let lesson = (parsers()?.structure)(&bundle.json)?;
        Self::read(&lesson.id, bundle, origin, ENGLISH)
    }

    /// Like [`LessonFiles::unhosted`], for a link's payload.
    pub async fn unpack(payload: &str, origin: LessonOrigin) -> Result<Self, Text> {
        let json = unpack(payload).await.map_err(|_| Text::new("lesson-bad-link"))?;
        Self::unhosted(Rc::new((parsers()?.bundle)(json)), origin)
    }

    /// Switches from English to another language, if there's a complete translation.
    #[must_use]
    pub fn in_language(self, language: &Language) -> Self {
        if language.code == ENGLISH {
            return self;
        }
        let why = match Self::read(&self.id, self.bundle.clone(), self.origin.clone(), &language.code) {
            _ if !self.bundle.texts.contains_key(&language.code) => {
                Text::new("lesson-in-english").with("language", language.name.as_str())
            }
            // A complete English text is better than a translation with gaps.
            Ok(Self { fault: Some(why), .. }) | Err(why) => Text::new("lesson-english-instead").with("why", why),
            Ok(translated) => return translated,
        };
        Self { in_english: Some(why), ..self }
    }

    fn read(id: &str, bundle: Rc<Bundle>, origin: LessonOrigin, language: &str) -> Result<Self, Text> {
        let missing = || Text::new("file-no-words").with("file", format!("{language}.md"));
        let text = bundle.texts.get(language).ok_or_else(missing)?;
        let (lesson, prose, fault) = (parsers()?.with_text)(id, &bundle.json, language, text)?;
        let (lesson, prose) = (Rc::new(lesson), Rc::new(prose));
        Ok(Self { id: id.to_owned(), bundle, origin, lesson, prose, in_english: None, fault })
    }

    /// Keeps a lesson from files until the tab is closed, so that it survives a reload.
    pub fn keep_in_tab(&self) {
        if let (Some(storage), Ok(json)) = (tab_storage(), serde_json::to_string(&*self.bundle)) {
            let _full = storage.set_item(&tab_key(&self.id), &json);
        }
    }

    /// Whether [`LessonFiles::keep_in_tab`] has kept a lesson with this ID.
    pub fn is_in_tab(id: &str) -> bool {
        tab_storage().is_some_and(|storage| matches!(storage.get_item(&tab_key(id)), Ok(Some(_))))
    }

    /// Whether these are an author's own files.
    pub fn is_draft(&self) -> bool {
        self.origin == LessonOrigin::File && !self.lesson.student_copy
    }

    /// How the names of its downloads begin.
    pub fn file_stem(&self) -> String {
        quorum_gradebook::file_stem(&self.id, &self.prose.title)
    }

    pub fn is_hosted(&self) -> bool {
        matches!(self.origin, LessonOrigin::Site | LessonOrigin::EarlierEdition)
    }

    /// The lesson's route in this tab.
    pub fn route(&self) -> Route {
        match &self.origin {
            LessonOrigin::Site | LessonOrigin::EarlierEdition | LessonOrigin::File => Route::Lesson(self.id.clone()),
            LessonOrigin::Link(lesson) => Route::Packed { lesson: lesson.clone(), run: None },
        }
    }

    /// A route that works for everybody. A lesson from files travels in it, without its solutions.
    ///
    /// # Errors
    /// If the lesson is too large.
    pub async fn public_route(&self) -> Result<Route, Text> {
        if self.origin != LessonOrigin::File {
            return Ok(self.route());
        }
        let json = (parsers()?.for_link)(&self.bundle)?;
        Ok(Route::Packed { lesson: pack(&json).await?, run: None })
    }

    /// The IDs of the steps, in order.
    pub fn steps(&self) -> Vec<&str> {
        self.lesson.steps.iter().map(quorum_lesson::Step::id).collect()
    }
}

/// Development servers have no summaries.
pub async fn fetch_summaries(language: &Language) -> Option<Vec<Summary>> {
    let file = site::has_summaries(&language.code).then(|| summaries_file(&language.code))?;
    serde_json::from_str(&fetch_text(&file).await.ok()?).ok()
}

/// How the keys begin under which the tab keeps an edition's unfinished puzzle.
pub fn attempt_prefix(stored_name: &str) -> String {
    format!("quorum.attempt.{stored_name} ")
}

fn has_attempt(stored_name: &str) -> bool {
    !keys_in(tab_storage(), &attempt_prefix(stored_name)).is_empty()
}

fn tab_key(lesson: &str) -> String {
    format!("quorum.lesson.{lesson}")
}

/// Fetches the files of a lesson. If the language changes, the old text stays on the page until the new one has loaded,
/// so that the run next to it isn't interrupted. The `wanted` edition or step says which edition to fetch. Another lesson
/// needs another component.
#[hook]
pub fn use_lesson_files(id: &str, wanted: Query) -> Loaded<LessonFiles> {
    // Once it's chosen, the edition stays, whatever the learner does.
    let edition = use_mut_ref(|| wanted.edition.map(usize::from));
    let is_shown = use_mut_ref(|| false);
    let (id, language) = (id.to_owned(), use_translation().languages.spoken);
    use_refreshed((id.clone(), language.clone()), async move {
        let mut fetched = LessonFiles::fetch(&id, &language).await;
        if let Ok(current) = fetched {
            let edition = *edition.borrow_mut().get_or_insert_with(|| current.edition_for(wanted.step.as_deref()));
            fetched = current.in_edition(edition, &language).await;
        }
        // If a translation can't be loaded, the open run has to stay.
        *is_shown.borrow_mut() |= fetched.is_ok();
        if fetched.is_err() && *is_shown.borrow() { std::future::pending().await } else { fetched }
    })
}
