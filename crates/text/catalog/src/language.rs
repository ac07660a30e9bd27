//! The list of languages, `www/locales/languages.json`.

use quorum_kernel::Text;
use serde::{Deserialize, Serialize};

/// The code of the built-in language.
pub const ENGLISH: &str = "en";

/// The maximum number of languages in the list.
const LANGUAGES_MAX: usize = 100;

/// A language that the page can be shown in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Language {
    /// The language's tag, as in HTML's `lang`: `en`, `zh-Hant`. Its text is in `locales/<code>.ftl`.
    pub code: String,
    /// The name in the language itself, such as `Deutsch`.
    pub name: String,
    /// The direction of its script.
    #[serde(default)]
    pub dir: Direction,
}

/// The direction of a script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Direction {
    /// From left to right.
    #[default]
    Ltr,
    /// From right to left.
    Rtl,
}

impl Direction {
    /// The value for HTML's `dir`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ltr => "ltr",
            Self::Rtl => "rtl",
        }
    }
}

impl Language {
    /// English, which is always available.
    pub fn english() -> Self {
        Self { code: ENGLISH.to_owned(), name: "English".to_owned(), dir: Direction::Ltr }
    }

    /// Checks the code and the name. The code is part of a path that the page fetches, so no other characters are
    /// allowed.
    fn is_valid(&self) -> bool {
        let code = self.code.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        code && (2..=20).contains(&self.code.len()) && (1..=60).contains(&self.name.chars().count())
    }
}

/// Reads the list of languages, and adds English if it's missing.
///
/// # Errors
/// Returns what is wrong with the list.
pub fn languages(json: &str) -> Result<Vec<Language>, Text> {
    let wrong = |why: String| Text::new("languages-broken").with("why", why);
    let mut listed: Vec<Language> = serde_json::from_str(json).map_err(|why| wrong(why.to_string()))?;
    if listed.len() > LANGUAGES_MAX {
        return Err(Text::new("languages-many").with("max", LANGUAGES_MAX));
    }
    for (i, language) in listed.iter().enumerate() {
        let twice = listed[..i].iter().any(|other| other.code == language.code);
        if twice || !language.is_valid() {
            let code = language.code.chars().take(40).collect::<String>();
            return Err(Text::new("languages-bad").with("code", code).with("place", i + 1));
        }
    }
    if !listed.iter().any(|language| language.code == ENGLISH) {
        listed.insert(0, Language::english());
    }
    Ok(listed)
}

/// Picks the language for a reader: the one they chose before (`stored`), or else the first of their browser's
/// `preferred` languages that is in the list, or else English. `zh` also serves readers who prefer `zh-TW`.
///
/// # Panics
/// Panics if `all` doesn't contain English. The result of [`languages`] always does.
pub fn pick<'a>(all: &'a [Language], stored: Option<&str>, preferred: &[String]) -> &'a Language {
    let exactly = |tag: &str| all.iter().find(|language| language.code.eq_ignore_ascii_case(tag));
    let main = |tag: &str| tag.split('-').next().and_then(exactly);
    let picked = stored.and_then(exactly);
    let picked = picked.or_else(|| preferred.iter().find_map(|tag| exactly(tag).or_else(|| main(tag))));
    let picked = picked.or_else(|| exactly(ENGLISH));
    picked.unwrap_or_else(|| panic!("English is always in the list of languages"))
}
