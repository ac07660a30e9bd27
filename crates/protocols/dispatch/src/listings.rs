//! What every protocol declares, and its English text.

use quorum_kernel::Family;
use quorum_lesson::{Bundle, Glossary};
use quorum_protocols::families::All;
use quorum_sim::{Listing, ProtocolView};
use quorum_text::LinkedEnglish;

/// The English text about servers that learners write.
pub const FOR_PROGRAMS: &str = include_str!("../../../labs/javascript/src/locales/en.ftl");

/// The English text in Fluent syntax: for the page, the engine and every protocol.
pub fn english() -> Vec<&'static str> {
    [quorum_text::english(), protocols_english()].concat()
}

fn protocols_english() -> Vec<&'static str> {
    [All::english(), vec![FOR_PROGRAMS]].concat()
}

inventory::submit!(LinkedEnglish(protocols_english));

/// All protocols, in the order of the list of families.
pub fn protocols() -> Vec<ProtocolView> {
    quorum_protocols::IDS.iter().filter_map(|id| protocol(id)).collect()
}

/// The protocol with this ID.
pub fn protocol(id: &str) -> Option<ProtocolView> {
    Some(Listing::of::<All>(id)?.view)
}

/// Returns the problems in a lesson's text, in every language, as `FILE: line N: PROBLEM`.
pub fn check_texts(bundle: &Bundle, glossary: &Glossary) -> Vec<String> {
    quorum_text::check_texts(bundle, glossary, Listing::of::<All>)
}
