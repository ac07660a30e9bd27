//! What the glossary accepts, and which terms it marks in a text.

use super::*;

/// A glossary with these terms: ID, forms, and the fields that only this test needs.
fn glossary(terms: &[(&str, &str, &str)]) -> Glossary {
    let term = |(id, forms, more): &(&str, &str, &str)| {
        let (term, forms) = forms.split_once(',').unwrap_or((forms, ""));
        let forms: Vec<String> = forms.split_terminator(',').map(|form| format!("{form:?}")).collect();
        let forms = forms.join(",");
        format!(r#"{{"id":"{id}","term":"{term}","forms":[{forms}],"definition":"It is.","source":"s"{more}}}"#)
    };
    let terms: Vec<String> = terms.iter().map(term).collect();
    let source = r#"{"s":{"name":"A paper","url":"https://example.org"}}"#;
    let json = format!(r#"{{"format":1,"sources":{source},"terms":[{}]}}"#, terms.join(","));
    Glossary::parse(&json).unwrap_or_else(|fault| panic!("{fault:?}\n{json}"))
}

/// Marks a lesson with one step, and writes its text with the marked terms in ⟨angle brackets⟩.
fn marked(glossary: &Glossary, text: &str) -> String {
    let mut prose =
        Prose::parse(&format!("# Lesson\n\nAbout.\n\n## step\n### Title\n{text}\n")).expect("the text is valid");
    let _terms = glossary.mark("lesson", &mut prose);
    prose.sections[0].body.iter().map(block).collect::<Vec<_>>().join(" / ")
}

fn block(block: &Block) -> String {
    match block {
        Block::Paragraph(text) => inlines(text),
        Block::Quote(blocks) => blocks.iter().map(self::block).collect(),
        Block::List { items, .. } => items.iter().flatten().map(self::block).collect::<Vec<_>>().join(" / "),
        Block::Code(code) => code.clone(),
    }
}

fn inlines(text: &[Inline]) -> String {
    text.iter()
        .map(|inline| match inline {
            Inline::Term { text, .. } => format!("⟨{text}⟩"),
            Inline::Text(text) | Inline::Code(text) | Inline::Kind(text) => text.clone(),
            Inline::Emphasis(text) | Inline::Strong(text) | Inline::Link { text, .. } => inlines(text),
            Inline::Node(node) => node.to_string(),
            Inline::Break => "\n".to_owned(),
        })
        .collect()
}

#[test]
fn the_first_use_of_a_term_is_marked() {
    let terms = glossary(&[("leader", "leader,leaders", ""), ("vote", "vote", "")]);
    assert_eq!(
        marked(&terms, "A leader needs a vote. The leader votes."),
        "A ⟨leader⟩ needs a ⟨vote⟩. The leader votes."
    );
    assert_eq!(
        marked(&terms, "Leaders, and a leader"),
        "⟨Leaders⟩, and a leader",
        "in any form, uppercase or lowercase"
    );
    assert_eq!(marked(&terms, "Two\n\n- a\n- leader\n\n> vote"), "Two / a / ⟨leader⟩ / ⟨vote⟩");
}

#[test]
fn only_whole_words_count() {
    let terms = glossary(&[("log", "log", ""), ("lock", "lock", "")]);
    assert_eq!(marked(&terms, "Catalogs, clocks, locked, login"), "Catalogs, clocks, locked, login");
    assert_eq!(marked(&terms, "(log)."), "(⟨log⟩).");
    assert_eq!(marked(&terms, "n1’s log-based lock’s"), "n1’s ⟨log⟩-based ⟨lock⟩’s");
}

#[test]
fn the_longest_term_wins_and_hides_the_terms_inside_it() {
    let terms = glossary(&[("commit", "commit", ""), ("2pc", "two-phase commit", ""), ("timeout", "timeout", "")]);
    assert_eq!(
        marked(&terms, "Two-phase commit, then two-phase commit."),
        "⟨Two-phase commit⟩, then two-phase commit."
    );
    assert_eq!(marked(&terms, "Two-phase commit can commit."), "⟨Two-phase commit⟩ can ⟨commit⟩.");
}

#[test]
fn a_term_can_continue_on_the_next_line() {
    let terms = glossary(&[("timeout", "election timeout", "")]);
    assert_eq!(marked(&terms, "The election\ntimeout ends."), "The ⟨election timeout⟩ ends.");
    assert_eq!(marked(&terms, "The election\n\ntimeout ends."), "The election / timeout ends.");
}

#[test]
fn code_links_nodes_and_message_kinds_are_left_alone() {
    let terms = glossary(&[("vote", "vote", ""), ("n1", "n1", "")]);
    let text = "`vote`, [a vote](#/sandbox), {{Vote}}, [[n1]], **a vote**\n\n```\nvote\n```";
    assert_eq!(marked(&terms, text), "vote, a vote, Vote, n1, a ⟨vote⟩ / vote\n");
}

#[test]
fn phrases_and_other_lessons_can_be_left_out() {
    let terms = glossary(&[
        ("lock", "lock,locks", r#","except":["lock in"]"#),
        ("view", "view", r#","only-in":["another-lesson"]"#),
        ("state", "view", r#","only-in":["lesson"]"#),
    ]);
    assert_eq!(marked(&terms, "Lock in your answer and lock the view."), "Lock in your answer and ⟨lock⟩ the ⟨view⟩.");
    let mut prose = Prose::parse("# L\n\n## step\n### T\nA view.\n").expect("the text is valid");
    assert_eq!(terms.mark("lesson", &mut prose)[0].id, "state");
}

#[test]
fn languages_without_spaces_have_no_whole_words() {
    let terms = glossary(&[("leader", "领导者", "")]);
    assert_eq!(marked(&terms, "每个任期只有一个领导者。"), "每个任期只有一个⟨领导者⟩。");
}

#[test]
fn a_term_is_marked_again_after_text_that_only_some_learners_see() {
    let terms = glossary(&[("quorum", "quorum", ""), ("leader", "leader", "")]);
    let text = "# L\n\n## a\n### T\nA leader.\n\n#### Question\nQ?\n\n- (a) A quorum\n- (b) B\n\n> (a) A quorum has a leader.\n\
        > (b) No quorum.\n\n#### Then\nA quorum.\n\n## end\n### T\nA quorum.\n";
    let mut prose = Prose::parse(text).expect("the text is valid");
    assert_eq!(terms.mark("lesson", &mut prose).len(), 2);
    let section = &prose.sections[0];
    let question = section.question.as_ref().expect("it has a question");
    let all = |blocks: &[Block]| blocks.iter().map(block).collect::<String>();
    assert_eq!(all(&question.answers[0].text), "A quorum", "a link inside an answer would be hard to click");
    assert_eq!(all(&question.answers[0].why), "A ⟨quorum⟩ has a leader.");
    assert_eq!(all(&question.answers[1].why), "No ⟨quorum⟩.");
    assert_eq!(all(&section.then), "A ⟨quorum⟩.");
    assert_eq!(all(&prose.end.as_ref().expect("it has an end").body), "A quorum.");
}

#[test]
fn a_translation_replaces_the_terms_that_it_has() {
    let mut terms = glossary(&[("leader", "leader", r#","lessons":["raft-election"]"#), ("vote", "vote", "")]);
    let german = r#"{"format":1,"terms":[{"id":"leader","term":"Anführer","definition":"Er führt."}]}"#;
    terms.translate(german).expect("a translation needs no sources");
    assert_eq!((terms.terms[0].term.as_str(), terms.terms[0].english.as_deref()), ("Anführer", Some("leader")));
    assert_eq!(terms.terms[0].lessons, ["raft-election"]);
    assert_eq!((terms.terms[1].term.as_str(), terms.terms[1].english.as_deref()), ("vote", None));
}

#[test]
fn a_search_looks_at_names_forms_and_definitions() {
    let terms = glossary(&[("timeout", "timeout,timed out", "")]);
    let found = ["TIME", " timed out ", "it is", "", "vote"].map(|text| terms.terms[0].is_found_by(text));
    assert_eq!(found, [true, true, true, true, false]);
}
