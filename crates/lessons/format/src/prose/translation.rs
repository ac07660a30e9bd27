//! Compares a translation with the English text. Each step has to have the same parts, and mention the same nodes,
//! messages, numbers, code and links.

use std::collections::BTreeSet;

use super::{Block, Inline, Names, Prose, ProseFault, ProseProblem, Section};

/// What has to be the same in every language, as it's written in Markdown.
type Facts = BTreeSet<String>;

impl Prose {
    /// Finds what this translation leaves out or adds. [`Prose::check`] compares the steps, answers, hints and notes.
    pub fn check_translation(&self, english: &Self) -> Vec<ProseProblem> {
        let summary = |prose: &Self| {
            let mut facts = Facts::new();
            add_text(&prose.title, &mut facts);
            add_blocks(&prose.summary, &mut facts);
            add_names(&prose.names, &mut facts);
            facts.extend(prose.end.as_ref().map(|end| format!("## {}", end.id)));
            facts
        };
        let mut problems = differences(&summary(self), &summary(english), 1);
        let sections = self.sections.iter().map(|section| (section, english.section(&section.id)));
        for (section, original) in sections.chain(self.end.iter().map(|end| (end, english.end.as_ref()))) {
            if let Some(original) = original {
                problems.extend(differences(&facts(section), &facts(original), section.line));
            }
        }
        problems
    }
}

fn differences(translated: &Facts, english: &Facts, line: u32) -> Vec<ProseProblem> {
    let missing = english.difference(translated).cloned().map(ProseFault::NotTranslated);
    let added = translated.difference(english).cloned().map(ProseFault::NotInEnglish);
    missing.chain(added).map(|fault| fault.at(line)).collect()
}

fn facts(section: &Section) -> Facts {
    let mut facts = Facts::new();
    add_text(&section.title, &mut facts);
    add_blocks(&section.body, &mut facts);
    if let Some(button) = &section.button {
        facts.insert("#### Button".to_owned());
        add_text(button, &mut facts);
    }
    for (name, part) in [
        ("Goal", &section.goal),
        ("Hint", &section.hint),
        ("Then", &section.then),
        ("Rule", &section.rule),
        ("Incident", &section.incident),
    ] {
        facts.extend((!part.is_empty()).then(|| format!("#### {name}")));
        add_blocks(part, &mut facts);
    }
    if let Some(question) = &section.question {
        add_blocks(&question.ask, &mut facts);
        for answer in &question.answers {
            facts.extend((!answer.why.is_empty()).then(|| format!("> ({})", answer.id)));
            add_blocks(&answer.text, &mut facts);
            add_blocks(&answer.why, &mut facts);
        }
    }
    let asides = section.hints.iter().chain(&section.notes).chain(&section.misses);
    asides.for_each(|aside| add_blocks(&aside.text, &mut facts));
    add_names(&section.names, &mut facts);
    add_names(&section.moments, &mut facts);
    facts
}

fn add_names(names: &Names, facts: &mut Facts) {
    facts.extend(names.0.iter().map(|(id, _)| format!("- ({id})")));
}

fn add_blocks(blocks: &[Block], facts: &mut Facts) {
    for block in blocks {
        match block {
            Block::Paragraph(text) => add_inlines(text, facts),
            Block::Quote(blocks) => add_blocks(blocks, facts),
            Block::List { items, .. } => items.iter().for_each(|item| add_blocks(item, facts)),
            Block::Code(code) => add_text(code, facts),
        }
    }
}

fn add_inlines(inlines: &[Inline], facts: &mut Facts) {
    for inline in inlines {
        match inline {
            Inline::Text(text) | Inline::Term { text, .. } => add_text(text, facts),
            Inline::Emphasis(text) | Inline::Strong(text) => add_inlines(text, facts),
            Inline::Link { href, text } => {
                facts.insert(href.clone());
                add_inlines(text, facts);
            }
            Inline::Code(code) => facts.extend([format!("`{code}`")]),
            Inline::Node(node) => facts.extend([format!("[[{node}]]")]),
            Inline::Kind(kind) => facts.extend([format!("{{{{{kind}}}}}")]),
            Inline::Break => {}
        }
    }
}

/// Adds numbers, and names such as `n3`. Separators and endings don't count, because languages write 1,000.5 and 101st
/// in different ways.
fn add_text(text: &str, facts: &mut Facts) {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '.' && c != ',');
    let numbers = words.filter(|word| word.contains(|c: char| c.is_ascii_digit()));
    let numbers =
        numbers.map(|word| word.trim_start_matches(['.', ',']).trim_end_matches(|c: char| !c.is_ascii_digit()));
    facts.extend(numbers.map(|number| number.replace(',', ".")));
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = "# T\n\n## a\n### A\n\n[[n1]] sends {{Vote}} to n2 after 1,500 ms ([paper](https://a.b)).\n\n\
                           #### Then\nType `put x`.\n\n## end\n### E\n\nDone.\n";
    const CHINESE: &str = "# 题\n\n## a\n### 甲\n\n1,500 ms 后，[[n1]] 向 n2 发送 {{Vote}}（[论文](https://a.b)）。\n\n\
                           #### Then\n输入 `put x`。\n\n## end\n### 完\n\n完成。\n";

    fn faults(translation: &str) -> Vec<ProseFault> {
        let [translation, english] = [translation, ENGLISH].map(|text| Prose::parse(text).expect("it's valid"));
        translation.check_translation(&english).into_iter().map(|problem| problem.fault).collect()
    }

    #[test]
    fn a_faithful_translation_passes() {
        assert_eq!(faults(CHINESE), []);
    }

    #[test]
    fn each_change_is_found() {
        for (from, to, missing, added) in [
            ("[[n1]]", "[[n3]]", "[[n1]]", "[[n3]]"),
            ("n2", "n4", "n2", "n4"),
            ("Vote", "Ping", "{{Vote}}", "{{Ping}}"),
            ("1,500", "150", "1.500", "150"),
            ("a.b", "a.c", "https://a.b", "https://a.c"),
            ("put", "get", "`put x`", "`get x`"),
            ("Then", "Hint", "#### Then", "#### Hint"),
        ] {
            let expected = [ProseFault::NotTranslated(missing.into()), ProseFault::NotInEnglish(added.into())];
            assert_eq!(faults(&CHINESE.replace(from, to)), expected);
        }
        let (without_end, _) = CHINESE.split_once("## end").expect("it has an end");
        assert_eq!(faults(without_end), [ProseFault::NotTranslated("## end".into())]);
    }
}
