//! A chapter's pseudocode, and the page with the real code that its lines lead to.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context, Result, ensure};
use maud::{Html, html};
use quorum_excerpts::function_around;

use super::sheet::Sheet;
use crate::course::read;

/// The first line of its code block, before the folders that have the real code.
pub const FENCE: &str = "```pseudocode ";

pub struct Pseudocode {
    /// The paragraphs. One that begins with a line like `[promise]` is about the rule with that ID.
    parts: Vec<Part>,
    /// Files and folders below `crates/protocols`.
    sources: Vec<String>,
}

struct Part {
    rules: Vec<String>,
    lines: String,
}

impl Pseudocode {
    /// `block` is what comes after [`FENCE`], up to the closing fence.
    pub fn parse(block: &str) -> Self {
        let (sources, text) = block.split_once('\n').unwrap_or((block, ""));
        let part = |paragraph: &str| {
            let tagged = paragraph.strip_prefix('[').and_then(|rest| rest.split_once("]\n"));
            let (rules, lines) = tagged.unwrap_or(("", paragraph));
            Part { rules: rules.split_whitespace().map(str::to_owned).collect(), lines: lines.trim_end().to_owned() }
        };
        Self { parts: text.split("\n\n").map(part).collect(), sources: sources.split(' ').map(str::to_owned).collect() }
    }

    /// `code` is the address of the page with the real code.
    pub fn draw(&self, sheet: &Sheet, prefix: &str, code: &str) -> Html {
        html! {
            div.pseudocode {
                @for part in &self.parts {
                    div {
                        p {
                            @for id in &part.rules {
                                span {
                                    a href={ "#" (prefix) "rule-" (id) } { (sheet.title(id)) }
                                    a.code href={ (code) "#" (id) } aria-label=(t!("chapters-code-of", rule = sheet.title(id))) { "Rust" }
                                }
                            }
                        }
                        pre { @for line in part.lines.lines() { (draw_line(line)) } }
                    }
                }
            }
        }
    }

    /// Each rule with the functions that follow it. `back` is the link to the pseudocode.
    pub fn code(&self, sheet: &Sheet, back: &Html) -> Result<Html> {
        let mut files = BTreeMap::new();
        for source in &self.sources {
            read_rust(&format!("crates/protocols/{source}"), &mut files)?;
        }
        let mut sections = Vec::new();
        for id in &sheet.rules {
            let listings: Vec<Html> = files.iter().flat_map(|(path, source)| listings(path, source, id)).collect();
            ensure!(!listings.is_empty(), "no handler in {:?} names the rule “{id}”", self.sources);
            sections.push(html! {
                section id=(id) { h2 { (sheet.title(id)) } p { (sheet.about(id)) " " (back) } @for listing in listings { (listing) } }
            });
        }
        Ok(html! { @for section in sections { (section) } })
    }
}

/// A line keeps its indentation when it wraps, and its comment is gray.
fn draw_line(line: &str) -> Html {
    let words = line.trim_start();
    let (words, comment) = words.split_at(words.find("//").unwrap_or(words.len()));
    html! { span style={ "--indent:" (line.len() - line.trim_start().len()) } { (words) i { (comment) } "\n" } }
}

/// The functions of a file that name a rule, with those lines marked. The file's functions that do the rule's work follow.
fn listings(path: &str, source: &str, rule: &str) -> Vec<Html> {
    let lines: Vec<&str> = source.lines().collect();
    let names_rule = |index: usize| lines[index].contains(".rule(") && lines[index].contains(&format!("\"{rule}\""));
    let marks: Vec<usize> = (0..lines.len()).filter(|index| names_rule(*index)).collect();
    let helpers = marks.iter().flat_map(|mark| called_under_rule(&lines, *mark));
    let mut functions = Vec::new();
    for function in marks.iter().copied().chain(helpers).map(|index| function_around(&lines, index)) {
        if !functions.contains(&function) {
            functions.push(function);
        }
    }
    let listing = |function: std::ops::Range<usize>| {
        let first = lines.get(function.start).copied().unwrap_or_default();
        let margin = &first[..first.len() - first.trim_start().len()];
        html! {
            p.path { (t!("rules-file", file = path, line = function.start + 1)) }
            pre.source lang="en" {
                @for index in function {
                    @let line = draw_line(lines[index].strip_prefix(margin).unwrap_or(lines[index]));
                    @if names_rule(index) { mark { (line) } } @else { (line) }
                }
            }
        }
    };
    functions.into_iter().map(listing).collect()
}

/// The first lines of the methods that are called after the line `mark`, until its function ends or names the next rule.
fn called_under_rule(lines: &[&str], mark: usize) -> Vec<usize> {
    let rest = lines.get(mark + 1..function_around(lines, mark).end).unwrap_or_default();
    let under_rule = rest.iter().take_while(|line| !line.contains(".rule("));
    let names =
        under_rule.flat_map(|line| line.split("self.").skip(1)).filter_map(|call| Some(call.split_once('(')?.0));
    names.filter_map(|name| lines.iter().position(|line| line.contains(&format!("fn {name}(")))).collect()
}

/// Reads a file, or the Rust files in a folder. The early drafts of the lessons that invent a protocol aren't its code.
fn read_rust(path: &str, files: &mut BTreeMap<String, String>) -> Result<()> {
    if Path::new(path).is_file() {
        files.insert(path.to_owned(), read(path)?);
        return Ok(());
    }
    for entry in fs::read_dir(path).with_context(|| format!("{path} doesn't exist"))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if !name.starts_with("drafts") && (name.ends_with(".rs") || entry.path().is_dir()) {
            read_rust(&format!("{path}/{name}"), files)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_has_the_methods_that_it_calls_but_not_those_of_the_next_rule() {
        let source = "fn handle() {\n    fx.rule(\"vote\");\n    self.save();\n    fx.rule(\"win\");\n    self.lead();\n}\n\
                      fn save() {\n}\nfn lead() {\n}";
        let code = |rule| listings("a.rs", source, rule).into_iter().map(Html::into_string).collect::<String>();
        assert!(code("vote").contains("fn save(") && !code("vote").contains("fn lead("));
        assert!(code("win").contains("fn lead(") && !code("win").contains("fn save("));
        assert_eq!(code("commit"), "");
    }
}
