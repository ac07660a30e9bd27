//! Lists the messages of a catalog, and checks that they only use the supported part of Fluent.
//!
//! Translators can send any file. Some files would make the Fluent library panic or overflow the stack, so these checks
//! run first. They find deep nesting, too many placeholders, references to other messages, and unknown functions.

use std::collections::BTreeSet;

use fluent_bundle::FluentResource;
use fluent_syntax::{
    ast::{CallArguments, Entry as AstEntry, Expression, InlineExpression, Message, Pattern, PatternElement},
    parser::ParserError,
};
use quorum_kernel::Text;

/// The maximum size of a catalog, in bytes. All English messages together take half of it, and other scripts need more.
pub const BYTES_MAX: usize = 1 << 20;

/// How deep braces can be nested. The parser is recursive.
const DEPTH_MAX: usize = 16;

/// How many placeholders a message can have, in all its variants together. The library gives up at 100.
const GAPS_MAX: usize = 60;

/// The functions that a message can use.
const FUNCTIONS: [&str; 2] = ["TIME", "MS"];

/// One message of a catalog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The message's ID.
    pub id: String,
    /// The line where it begins, from 1.
    pub line: u32,
    /// The names of its arguments.
    pub args: BTreeSet<String>,
    /// Why the message can't be used, if that's the case.
    pub wrong: Option<Text>,
}

/// An error in a catalog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CatalogError {
    /// The line of the error, from 1.
    pub line: u32,
    /// What is wrong.
    pub why: Text,
}

/// The messages of a catalog in the order of the file, including duplicates, and the syntax errors.
pub fn entries(source: &str) -> (Vec<Entry>, Vec<CatalogError>) {
    if let Err(broken) = check_limits(source) {
        return (Vec::new(), vec![broken]);
    }
    match FluentResource::try_new(source.to_owned()) {
        Ok(resource) => (entries_of(&resource), Vec::new()),
        Err((resource, errors)) => {
            (entries_of(&resource), errors.iter().map(|error| syntax_error(source, error)).collect())
        }
    }
}

/// The messages of a catalog that has been parsed.
pub fn entries_of(resource: &FluentResource) -> Vec<Entry> {
    let messages = resource.entries().filter_map(|entry| match entry {
        AstEntry::Message(message) => Some(message),
        _ => None,
    });
    let source = resource.source();
    let (mut counted, mut line) = (0, 1);
    let with_line = |message: &Message<&str>| {
        // The name is a slice of the source, so its position is the difference between the two pointers.
        let at = (message.id.name.as_ptr() as usize).saturating_sub(source.as_ptr() as usize);
        line += line_breaks(source.get(counted..at).unwrap_or_default());
        counted = at;
        entry(message, line)
    };
    messages.map(with_line).collect()
}

fn entry(message: &Message<&str>, line: u32) -> Entry {
    let mut found = PatternFacts::default();
    match &message.value {
        Some(pattern) if message.attributes.is_empty() => found.pattern(pattern),
        _ => found.wrong = Some(Text::new("words-no-value")),
    }
    if found.gaps > GAPS_MAX {
        found.wrong = Some(Text::new("words-many-gaps").with("max", GAPS_MAX));
    }
    Entry { id: message.id.name.to_owned(), line, args: found.args, wrong: found.wrong }
}

/// Rejects a file that is too long or too deeply nested to be parsed.
pub fn check_limits(source: &str) -> Result<(), CatalogError> {
    if source.len() > BYTES_MAX {
        let why = Text::new("words-long").with("bytes", source.len()).with("max", BYTES_MAX);
        return Err(CatalogError { line: 1, why });
    }
    let mut depth = 0_usize;
    for (i, line) in source.lines().enumerate() {
        // A message begins in the first column. Apart from that, only its closing brace can be there.
        if !line.starts_with([' ', '}']) {
            depth = 0;
        }
        for c in line.chars() {
            match c {
                '{' | '(' => depth += 1,
                '}' | ')' => depth = depth.saturating_sub(1),
                _ => {}
            }
            if depth > DEPTH_MAX {
                return Err(CatalogError { line: number(i + 1), why: Text::new("words-deep").with("max", DEPTH_MAX) });
            }
        }
    }
    Ok(())
}

/// Describes an error that the parser found.
pub fn syntax_error(source: &str, error: &ParserError) -> CatalogError {
    let why = Text::new("words-syntax").with("why", error.kind.to_string());
    // The parser often reports the line after an open brace, so the start of the message is more helpful.
    let junk = error.slice.clone().and_then(|slice| source.get(slice)).unwrap_or_default();
    let begins =
        error.slice.as_ref().map_or(error.pos.start, |slice| slice.start + junk.len() - junk.trim_start().len());
    CatalogError { line: 1 + line_breaks(&source[..source.floor_char_boundary(begins)]), why }
}

/// Turns the name of a type or a field into a part of an ID: `RequestVote` and `request_vote` become `request-vote`.
pub fn kebab_case(name: &str) -> String {
    let mut id = String::new();
    for letter in name.chars() {
        if letter == '_' || letter.is_ascii_uppercase() && !id.is_empty() {
            id.push('-');
        }
        if letter != '_' {
            id.push(letter.to_ascii_lowercase());
        }
    }
    id
}

fn line_breaks(text: &str) -> u32 {
    number(text.bytes().filter(|byte| *byte == b'\n').count())
}

fn number(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

#[derive(Default)]
struct PatternFacts {
    args: BTreeSet<String>,
    gaps: usize,
    wrong: Option<Text>,
}

impl PatternFacts {
    fn pattern(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            if let PatternElement::Placeable { expression } = element {
                self.gaps += 1;
                self.expression(expression);
            }
        }
    }

    fn expression(&mut self, expression: &Expression<&str>) {
        match expression {
            Expression::Inline(inline) => self.inline(inline),
            Expression::Select { selector, variants } => {
                self.inline(selector);
                variants.iter().for_each(|variant| self.pattern(&variant.value));
            }
        }
    }

    fn inline(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::StringLiteral { .. } | InlineExpression::NumberLiteral { .. } => {}
            InlineExpression::VariableReference { id } => {
                self.args.insert(id.name.to_owned());
            }
            InlineExpression::FunctionReference { id, arguments } => {
                let CallArguments { positional, named } = arguments;
                if !FUNCTIONS.contains(&id.name) {
                    self.wrong = Some(Text::new("words-function").with("name", id.name));
                } else if positional.len() != 1 || !named.is_empty() {
                    self.wrong = Some(Text::new("words-function-args").with("name", id.name));
                }
                positional.iter().for_each(|argument| self.inline(argument));
            }
            InlineExpression::Placeable { expression } => self.expression(expression),
            InlineExpression::MessageReference { id, .. } | InlineExpression::TermReference { id, .. } => {
                self.wrong = Some(Text::new("words-reference").with("name", id.name));
            }
        }
    }
}
