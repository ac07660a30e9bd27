//! The text that people read: catalogs in Fluent syntax, and the functions that turn a [`Text`] into a sentence.
//!
//! English is built in, and replaces every message that the chosen language doesn't have or that has an error. Other
//! languages are files that the page loads and passes to [`set_language`].
//!
//! Messages can use text, literals, arguments, selectors, and two functions: `TIME($us)` writes microseconds as seconds
//! (`1.425 s`), and `MS($us)` writes them as milliseconds (`23 ms`). The catalog also says how a language writes
//! numbers, units and lists: `number-*`, `unit-*`, `list-*`.

use std::{
    cell::{OnceCell, RefCell},
    rc::Rc,
};

use fluent_bundle::{FluentArgs, FluentValue};
use quorum_kernel::{Arg, Text};
use quorum_lesson::prose::Names;

mod catalog;
mod language;
mod legend;
mod lesson_check;
mod style;

pub use catalog::Catalog;
pub use language::{Direction, ENGLISH, Language, languages, pick};
pub use legend::earlier_legend_names;
pub use lesson_check::check_texts;
pub use quorum_fluent::{BYTES_MAX, CatalogError, Entry, entries, kebab_case};
use style::{STYLE, Style};

thread_local! {
    static TRANSLATOR: RefCell<Translator> = RefCell::new(Translator::default());
    static NAMES: RefCell<std::rc::Weak<Names>> = const { RefCell::new(std::rc::Weak::new()) };
}

/// The catalogs in use.
struct Translator {
    english: Catalog,
    /// The rest of the English text. It's read when a message is missing in `english`.
    more_english: OnceCell<Catalog>,
    chosen: Option<Catalog>,
}

impl Default for Translator {
    fn default() -> Self {
        let mut translator =
            Self { english: Catalog::english(&FIRST_ENGLISH), more_english: OnceCell::new(), chosen: None };
        translator.choose(None);
        translator
    }
}

/// The core's English text in Fluent syntax. Each protocol has its own.
pub fn english() -> Vec<&'static str> {
    [&FIRST_ENGLISH[..], &TIMED_ENGLISH, &LATER_ENGLISH].concat()
}

/// The part of it that the start page and a game need. The page's other programs add the rest with [`extend`].
pub const FIRST_ENGLISH: [&str; 4] = [
    include_str!("../locales/en.ftl"),
    include_str!("../locales/board.en.ftl"),
    include_str!("../locales/units.en.ftl"),
    include_str!("../locales/errors.en.ftl"),
];
/// What a lesson with a clock needs too.
pub const TIMED_ENGLISH: [&str; 2] =
    [include_str!("../locales/screen.en.ftl"), include_str!("../locales/engine.en.ftl")];
/// The rest, for the drawer and the tools.
pub const LATER_ENGLISH: [&str; 3] = [
    include_str!("../locales/panels.en.ftl"),
    include_str!("../locales/editor.en.ftl"),
    include_str!("../locales/tools.en.ftl"),
];

/// The first line of a translation that only has the messages of a first visit.
pub const SHORT_TRANSLATION: &str = "### short\n";

/// The English text of protocols that are linked into the program. Submit it with `inventory::submit!`, and every thread
/// can use it. The page has no protocols, and calls [`extend`] instead.
pub struct LinkedEnglish(pub fn() -> Vec<&'static str>);

inventory::collect!(LinkedEnglish);

/// The page has none of this, because its programs and its engines bring their own text.
fn more_english() -> Vec<&'static str> {
    if cfg!(all(target_family = "wasm", target_os = "unknown")) {
        return Vec::new();
    }
    let linked = inventory::iter::<LinkedEnglish>.into_iter().flat_map(|linked| linked.0());
    linked.chain(TIMED_ENGLISH).chain(LATER_ENGLISH).collect()
}

/// Adds English text that came with a download.
pub fn extend(source: &str) {
    TRANSLATOR.with_borrow_mut(|translator| translator.english.add_unchecked(source));
}

/// Sets the language for this thread. `None` is English.
pub fn set_language(chosen: Option<Catalog>) {
    TRANSLATOR.with_borrow_mut(|translator| translator.choose(chosen));
}

/// Makes sentences on this thread use a lesson's names, such as Ada for `c1`, for as long as the caller keeps them.
pub fn set_names(names: &Rc<Names>) {
    NAMES.set(Rc::downgrade(names));
}

/// Uses other names while `run` runs.
pub fn with_names<T>(names: Names, run: impl FnOnce() -> T) -> T {
    let names = Rc::new(names);
    let before = NAMES.replace(Rc::downgrade(&names));
    let result = run();
    NAMES.set(before);
    result
}

/// The lesson's name for a node, a kind of message or a value, if it has one.
pub fn own_name(id: &str) -> Option<String> {
    NAMES.with_borrow(|names| Some(names.upgrade()?.get(id)?.to_owned()))
}

/// The same, or else the ID itself.
pub fn name(id: &(impl ToString + ?Sized)) -> String {
    let id = id.to_string();
    own_name(&id).unwrap_or(id)
}

/// Gives the lesson's names to the nodes that a sentence quotes inside a value, such as “add n4”.
pub fn with_node_names(sentence: &str) -> String {
    let parts = sentence.split_inclusive(|letter: char| !letter.is_ascii_alphanumeric()).map(|part| {
        let (word, rest) =
            part.split_at(part.find(|letter: char| !letter.is_ascii_alphanumeric()).unwrap_or(part.len()));
        if word.parse::<quorum_kernel::NodeId>().is_ok() { name(word) + rest } else { part.to_owned() }
    });
    parts.collect()
}

/// An item's label, in the lesson's words if it has any.
pub fn label(item: &quorum_kernel::inspect::Item) -> String {
    own_name(&item.value).unwrap_or_else(|| with_node_names(&say(&item.words)))
}

/// Turns a text into a sentence in the chosen language, or in English if the message is missing there. If English
/// doesn't have it either, the result is the message's ID in brackets. A missing argument also puts the sentence in
/// brackets.
pub fn say(text: &Text) -> String {
    TRANSLATOR.with_borrow(|translator| translator.say(text))
}

/// The same, but `None` if no catalog has the message or if an argument is missing.
pub fn known(text: &Text) -> Option<String> {
    TRANSLATOR.with_borrow(|translator| translator.try_say(text).ok())
}

/// Whether the English text has a message, whatever its arguments are.
pub(crate) fn exists(id: &str) -> bool {
    TRANSLATOR.with_borrow(|translator| translator.english.has(id) || translator.more_english().has(id))
}

/// Returns a message in English, whichever language is chosen.
pub fn say_in_english(text: &Text) -> String {
    let chosen = TRANSLATOR.with_borrow_mut(|translator| translator.chosen.take());
    let sentence = say(text);
    TRANSLATOR.with_borrow_mut(|translator| translator.chosen = chosen);
    sentence
}

/// Writes microseconds as seconds with three digits: `1.425 s`.
pub fn time(us: i64) -> String {
    // The translator sets the style when it's first used.
    TRANSLATOR.with(|_| STYLE.with_borrow(|style| style.time(us)))
}

impl Translator {
    fn more_english(&self) -> &Catalog {
        self.more_english.get_or_init(|| Catalog::english(&more_english()))
    }

    fn choose(&mut self, chosen: Option<Catalog>) {
        self.chosen = chosen;
        STYLE.set(Style::of(|id, args| self.format(id, args)));
    }

    /// Formats a message in the chosen language, or else in English.
    fn format(&self, id: &str, args: &FluentArgs) -> Result<String, String> {
        let chosen = self.chosen.as_ref().and_then(|catalog| catalog.say(id, args).ok());
        let english = || {
            if self.english.has(id) { &self.english } else { self.more_english() }
        };
        chosen.map_or_else(|| english().say(id, args), Ok)
    }

    fn say(&self, text: &Text) -> String {
        self.try_say(text).unwrap_or_else(|visible| visible)
    }

    fn try_say(&self, text: &Text) -> Result<String, String> {
        let args: FluentArgs = text.args.iter().map(|(name, arg)| (name.as_str(), self.value(arg))).collect();
        self.format(&text.id, &args)
    }

    fn value<'a>(&self, arg: &'a Arg) -> FluentValue<'a> {
        match arg {
            Arg::Number(n) => FluentValue::from(*n),
            Arg::Data(data) => own_name(data).map_or_else(|| FluentValue::from(data.as_str()), FluentValue::from),
            Arg::Text(text) => FluentValue::from(self.say(text)),
            Arg::List(items) => FluentValue::from(self.list(items)),
        }
    }

    fn list(&self, items: &[Arg]) -> String {
        let mut out = String::new();
        for (i, item) in items.iter().enumerate() {
            if i > 0 {
                let join = if i + 1 == items.len() { "list-last" } else { "list-between" };
                out.push_str(&self.say(&Text::new(join)));
            }
            match item {
                Arg::Number(n) => out.push_str(&STYLE.with_borrow(|style| style.whole(*n))),
                Arg::Data(data) => out.push_str(&name(data)),
                Arg::Text(text) => out.push_str(&self.say(text)),
                Arg::List(inner) => out.push_str(&self.list(inner)),
            }
        }
        out
    }
}

#[cfg(test)]
mod tests;
