//! The page's languages: which ones there are, which one the reader uses, and how to switch while the page is open.

use std::{cell::Cell, rc::Rc};

use quorum_kernel::Text;
use quorum_text::{Catalog, ENGLISH, Language, SHORT_TRANSLATION, languages, pick, set_language};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::{Callback, Reducible, UseReducerDispatcher, hook, use_context, use_effect_with, use_reducer_eq};

use super::{
    browser::{store, stored},
    site::{self, fetch_text},
};

/// The storage key for the code of the language that the reader has chosen.
const LANGUAGE: &str = "quorum.language";

/// All languages and the current one.
#[derive(Clone, Debug, PartialEq)]
pub struct Languages {
    /// All languages. Only English until the list has loaded.
    pub all: Rc<[Language]>,
    /// The current language.
    pub spoken: Language,
    /// What's wrong with the translation, until the reader dismisses it.
    pub problem: Option<Text>,
    /// Whether the reader's language is still loading.
    pub waiting: bool,
    /// How many catalogs were loaded, so that the page is drawn again when a whole translation replaces a short one.
    loads: u32,
}

impl Default for Languages {
    fn default() -> Self {
        let english = Language::english();
        let is_translated =
            stored(LANGUAGE).or_else(|| preferred().into_iter().next()).is_some_and(|code| !code.starts_with(ENGLISH));
        let waiting = is_translated || site::is_in_development();
        Self { all: Rc::new([english.clone()]), spoken: english, problem: None, waiting, loads: 0 }
    }
}

/// An action on [`Languages`].
pub enum LanguageAction {
    /// The list of languages has loaded.
    Listed(Vec<Language>),
    /// The page now uses this language. The text says what's wrong with its translation, if anything is.
    Changed(Language, Option<Text>),
    /// A file couldn't be loaded, so the language stays the same.
    Failed(Text),
    /// The reader dismissed the problem.
    Dismissed,
}

impl Reducible for Languages {
    type Action = LanguageAction;

    fn reduce(self: Rc<Self>, action: LanguageAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            LanguageAction::Listed(all) => next.all = all.into(),
            LanguageAction::Changed(spoken, problem) => {
                next.loads += u32::from(spoken.code != ENGLISH);
                (next.spoken, next.problem, next.waiting) = (spoken, problem, false)
            }
            LanguageAction::Failed(why) => (next.problem, next.waiting) = (Some(why), false),
            LanguageAction::Dismissed => next.problem = None,
        }
        Rc::new(next)
    }
}

/// The languages, and the dispatcher that changes them. Only for the root component. All others call [`use_translation`].
#[hook]
pub fn use_languages() -> (Languages, UseReducerDispatcher<Languages>) {
    let state = use_reducer_eq(Languages::default);
    let dispatch = state.dispatcher();
    use_effect_with((), move |()| spawn_local(load_list(dispatch)));
    ((*state).clone(), state.dispatcher())
}

/// Loads the list of languages, and then the reader's own.
async fn load_list(dispatch: UseReducerDispatcher<Languages>) {
    // Without the list, the page stays in English, which is built in. That's only a problem if the reader chose another
    // language.
    let text = match fetch_text("locales/languages.json").await {
        Err(_) if stored(LANGUAGE).is_none() => return finish_switch(Language::english(), None, &dispatch),
        text => text,
    };
    let all = match text.and_then(|text| languages(&text)) {
        Ok(all) => all,
        Err(why) => return dispatch.dispatch(LanguageAction::Failed(why)),
    };
    let wanted = pick(&all, framed().or_else(|| stored(LANGUAGE)).as_deref(), &preferred()).clone();
    dispatch.dispatch(LanguageAction::Listed(all));
    load_first_language(wanted, &dispatch).await;
}

/// Switches to the language with this code and remembers the choice.
pub fn choose(code: &str, all: &[Language], dispatch: &UseReducerDispatcher<Languages>) {
    let Some(wanted) = all.iter().find(|language| language.code == code).cloned() else { return };
    store(LANGUAGE, code);
    let dispatch = dispatch.clone();
    spawn_local(async move { _ = load_language(wanted, &dispatch).await });
}

thread_local! {
    static CHOICES: Cell<u32> = const { Cell::new(0) };
}

/// A first visit gets a short translation (`www/built/start.js`), so it loads the whole one once it can play.
async fn load_first_language(language: Language, dispatch: &UseReducerDispatcher<Languages>) {
    let is_short = load_language(language.clone(), dispatch).await;
    if is_short {
        let turn = CHOICES.get();
        let _due = JsFuture::from(site::page_has_settled()).await;
        if CHOICES.get() == turn {
            load_language(language, dispatch).await;
        }
    }
}

/// Loads a language's text and switches to it. Returns whether that was a short translation.
async fn load_language(language: Language, dispatch: &UseReducerDispatcher<Languages>) -> bool {
    // If the reader chooses twice in a row, the second choice wins, no matter which file loads first.
    let turn = CHOICES.get() + 1;
    CHOICES.set(turn);
    // A development server has the English text as a file too, so that an edit shows without a compiler.
    if language.code == ENGLISH && !site::is_in_development() {
        set_language(None);
        site::share_translation("");
        finish_switch(language, None, dispatch);
        return false;
    }
    let file = format!("locales/{}.ftl", language.code);
    let text = fetch_text(&file).await;
    let is_short = text.as_ref().is_ok_and(|text| text.starts_with(SHORT_TRANSLATION));
    match text {
        _ if CHOICES.get() != turn => {}
        Ok(text) => {
            let (catalog, broken) = Catalog::read(&language.code, language.dir, &[&text]);
            let problem = broken.first().map(|first| {
                let text = Text::new("words-broken").with("file", file).with("line", first.line);
                text.with("why", first.why.clone()).with("n", broken.len())
            });
            set_language(Some(catalog));
            site::share_translation(&text);
            finish_switch(language, problem, dispatch);
        }
        Err(why) => dispatch.dispatch(LanguageAction::Failed(why)),
    }
    is_short
}

fn finish_switch(language: Language, problem: Option<Text>, dispatch: &UseReducerDispatcher<Languages>) {
    let root = gloo::utils::document_element();
    for (name, value) in [("lang", language.code.as_str()), ("dir", language.dir.name())] {
        let _unchanged = root.set_attribute(name, value);
    }
    dispatch.dispatch(LanguageAction::Changed(language, problem));
}

/// The language that a page of the same site asks for, if it shows this one in a frame.
fn framed() -> Option<String> {
    gloo::utils::window().frame_element().ok()??.get_attribute("lang")
}

/// The codes of the reader's languages from the browser's settings, the preferred one first.
fn preferred() -> Vec<String> {
    gloo::utils::window().navigator().languages().iter().filter_map(|tag| tag.as_string()).collect()
}

/// The page's languages. Every component with text has to call this, so that it's redrawn when the language changes. A
/// test checks it.
#[hook]
pub fn use_translation() -> CurrentLanguage {
    use_context::<CurrentLanguage>().unwrap_or_default()
}

/// The page's languages, and a way to switch.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CurrentLanguage {
    pub languages: Languages,
    /// Switches to the language with this code.
    pub choose: Callback<String>,
}
