//! The text of one language, read with Project Fluent's own crates.

use std::collections::BTreeSet;

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use quorum_kernel::Text;

use super::{CatalogError, Direction, ENGLISH, style::STYLE};

/// The text of one language.
pub struct Catalog {
    bundle: FluentBundle<FluentResource>,
    /// The IDs of messages that use unsupported parts of Fluent. They are treated as missing.
    refused: BTreeSet<String>,
}

impl Catalog {
    /// Reads the catalog of a language. Returns the valid messages, and the errors in the others. `code` is the
    /// language's tag, such as `de`.
    pub fn read(code: &str, dir: Direction, sources: &[&str]) -> (Self, Vec<CatalogError>) {
        // An unknown code gets the plural rules of English.
        let mut bundle = FluentBundle::new(vec![code.parse().unwrap_or_default()]);
        // Adds invisible marks around arguments if the language is written from right to left, because node names
        // aren't.
        bundle.set_use_isolating(dir == Direction::Rtl);
        bundle.set_formatter(Some(|value, _| match value {
            FluentValue::Number(n) if n.value.fract() == 0.0 => {
                Some(STYLE.with_borrow(|style| style.whole(n.value as i64)))
            }
            _ => None,
        }));
        // A new bundle has no functions yet, so adding these can't fail.
        let _new =
            bundle.add_function("TIME", |args, _| format_time(args, |us| STYLE.with_borrow(|style| style.time(us))));
        let _new = bundle.add_function("MS", |args, _| format_time(args, |us| STYLE.with_borrow(|style| style.ms(us))));
        let mut catalog = Self { bundle, refused: BTreeSet::new() };
        let broken = sources.iter().flat_map(|source| catalog.add(source)).collect();
        (catalog, broken)
    }

    /// Reads the built-in text. It skips the checks, which are slow, because the tests run them.
    pub(super) fn english(sources: &[&str]) -> Self {
        let (mut catalog, _) = Self::read(ENGLISH, Direction::Ltr, &[]);
        sources.iter().for_each(|source| catalog.add_unchecked(source));
        catalog
    }

    pub(super) fn add_unchecked(&mut self, source: &str) {
        let resource = FluentResource::try_new(source.to_owned()).unwrap_or_else(|(valid_part, _)| valid_part);
        self.bundle.add_resource_overriding(resource);
    }

    fn add(&mut self, source: &str) -> Vec<CatalogError> {
        if let Err(broken) = quorum_fluent::check_limits(source) {
            return vec![broken];
        }
        let (resource, mut broken) = match FluentResource::try_new(source.to_owned()) {
            Ok(resource) => (resource, Vec::new()),
            Err((resource, errors)) => {
                let describe = |error: &_| quorum_fluent::syntax_error(source, error);
                (resource, errors.iter().map(describe).collect())
            }
        };
        let mut seen = BTreeSet::new();
        for entry in quorum_fluent::entries_of(&resource) {
            if seen.contains(&entry.id) || self.bundle.has_message(&entry.id) {
                broken.push(CatalogError { line: entry.line, why: Text::new("words-twice").with("id", entry.id) });
                continue;
            }
            if let Some(why) = entry.wrong {
                broken.push(CatalogError { line: entry.line, why });
                self.refused.insert(entry.id.clone());
            }
            seen.insert(entry.id);
        }
        // Duplicates were reported above. The first one stays.
        let _noted = self.bundle.add_resource(resource);
        broken
    }

    pub(super) fn has(&self, id: &str) -> bool {
        self.bundle.has_message(id)
    }

    /// Formats the message with this ID.
    ///
    /// # Errors
    /// Returns the ID in brackets if the message is missing, or the incomplete sentence in brackets if an argument is.
    pub(super) fn say(&self, id: &str, args: &FluentArgs) -> Result<String, String> {
        let message = self.bundle.get_message(id).filter(|_| !self.refused.contains(id));
        let Some(pattern) = message.and_then(|message| message.value()) else {
            return Err(format!("⟦{id}⟧"));
        };
        let mut errors = Vec::new();
        let sentence = self.bundle.format_pattern(pattern, Some(args), &mut errors);
        if errors.is_empty() { Ok(sentence.into_owned()) } else { Err(format!("⟦{sentence}⟧")) }
    }
}

/// Formats the argument of `TIME` or `MS`. Returns it unchanged if it isn't a number.
fn format_time<'a>(args: &[FluentValue<'a>], say: impl Fn(i64) -> String) -> FluentValue<'a> {
    match args.first() {
        Some(FluentValue::Number(us)) => FluentValue::from(say(us.value as i64)),
        Some(other) => other.clone(),
        None => FluentValue::Error,
    }
}
