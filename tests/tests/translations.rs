//! The Chinese lessons use the same terms as the English ones. The lesson check compares the rest, for any language.

use std::{collections::BTreeSet, sync::LazyLock};

use quorum_lesson::{Curriculum, Glossary, prose::Prose};
use regex::Regex;

use crate::lessons::file;

#[test]
fn terms_follow_the_glossary_and_are_introduced_with_their_english_name() {
    let english_terms = Glossary::parse(&file("glossary/en.json")).expect("it's valid");
    let mut chinese_terms = english_terms.clone();
    chinese_terms.translate(&file("glossary/zh.json")).expect("it's valid");
    let curriculum = Curriculum::parse(&file("index.json")).expect("it's valid");
    let mut problems = Vec::new();
    for id in curriculum.lessons() {
        let [english, chinese] = &["en", "zh"].map(|code| file(&format!("{id}/{code}.md")));
        let used = |glossary: &Glossary, text| glossary.mark(id, &mut Prose::parse(text).expect("it's valid"));
        let translated: BTreeSet<String> = used(&chinese_terms, chinese).into_iter().map(|term| term.id).collect();
        for term in used(&english_terms, english) {
            // “transaction (Zab)” is introduced as “transaction”.
            let name = term.term.split(" (").next().unwrap_or_default().to_lowercase();
            if !translated.contains(&term.id) {
                problems.push(format!("{id}/zh.md doesn’t use the glossary’s translation of “{name}”"));
            } else if term.lessons.iter().any(|lesson| lesson == id) && !has_word(chinese, &name) {
                problems.push(format!("{id}/zh.md teaches “{name}”, so add （{name}） after its first use"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Whether a word is in the text that learners see, and not just in an ID.
fn has_word(markdown: &str, word: &str) -> bool {
    static IDS: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"(?m)^## .*|^#### .*|\([^)]*\)").expect("it's valid"));
    IDS.replace_all(markdown, "").to_lowercase().contains(word)
}
