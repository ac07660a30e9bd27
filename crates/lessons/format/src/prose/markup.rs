//! Turns Markdown into plain data. Lessons can use a few kinds of blocks and inline text, and two additions: `[[n3]]`
//! for a node and `{{Vote}}` for a message kind. Raw HTML and images are left out, and reported.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, TextMergeWithOffset};
use quorum_kernel::NodeId;
use serde::{Deserialize, Serialize};

use super::fault::{ProseFault, ProseProblem};

/// How deep lists, quotes and emphasis can be nested. Drawing or dropping a block is recursive, so this also limits the
/// stack.
const DEPTH_MAX: usize = 16;
/// The longest name in `[[…]]` or `{{…}}`, in characters. If the name is longer, the brackets are plain text.
const NAME_MAX: usize = 60;

/// A block of text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Block {
    /// A paragraph.
    Paragraph(Vec<Inline>),
    /// A list, numbered or not.
    List {
        /// Whether it is numbered.
        numbered: bool,
        /// Its items.
        items: Vec<Vec<Block>>,
    },
    /// A block quote.
    Quote(Vec<Block>),
    /// A code block, unchanged.
    Code(String),
}

/// A piece of text in a block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Inline {
    /// Plain text.
    Text(String),
    /// Inline code, unchanged.
    Code(String),
    /// Emphasis.
    Emphasis(Vec<Inline>),
    /// Strong emphasis.
    Strong(Vec<Inline>),
    /// A link to a web page (`http://…` or `https://…`) or to a place on this site (`#/…`).
    Link {
        /// The address.
        href: String,
        /// The text of the link.
        text: Vec<Inline>,
    },
    /// A node of the cluster, `[[n3]]`.
    Node(NodeId),
    /// A message kind, `{{Vote}}`.
    Kind(String),
    /// A line break that the author asked for.
    Break,
    /// A term from the glossary. Authors write it as plain text, and `Glossary::mark` finds it.
    Term {
        /// The term's ID.
        id: String,
        /// The text as the author wrote it.
        text: String,
    },
}

/// A mention of a node, a message kind or a term, and its line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// The line, from 1.
    pub line: u32,
    /// What is mentioned.
    pub to: Target,
}

/// What a [`Reference`] refers to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Target {
    /// A node, `[[n3]]`.
    Node(NodeId),
    /// A message kind, `{{Vote}}`.
    Kind(String),
    /// A term in the glossary, `[majority](#/glossary/quorum)`.
    Term(String),
}

/// What else was found while reading the text.
#[derive(Debug, Default)]
pub(super) struct Findings {
    pub problems: Vec<ProseProblem>,
    pub references: Vec<Reference>,
}

impl Findings {
    pub fn push(&mut self, problem: ProseProblem) {
        self.problems.push(problem);
    }
}

/// An element that has started but not ended yet.
enum Open {
    Blocks(Vec<Block>),
    Inlines(Vec<Inline>),
    List {
        numbered: bool,
        items: Vec<Vec<Block>>,
    },
    Code(String),
    /// An element whose content is left out.
    Skipped,
}

/// Reads Markdown into blocks. `first_line` is the line in the file where `markdown` begins.
pub(super) fn blocks(markdown: &str, first_line: u32, findings: &mut Findings) -> Vec<Block> {
    let mut reader = Reader { stack: vec![Open::Blocks(Vec::new())], ..Reader::default() };
    let events = Parser::new_ext(markdown, Options::empty()).into_offset_iter();
    let (mut counted, mut line) = (0, first_line);
    for (event, range) in TextMergeWithOffset::new(events) {
        let (before, from_here) = markdown.split_at_checked(range.start).unwrap_or_default();
        if event == Event::Start(Tag::Emphasis)
            && from_here.starts_with('*')
            && before.ends_with(|c: char| c.is_ascii_alphanumeric())
        {
            reader.faults.push(ProseFault::StarsInWord);
        }
        if event == Event::Start(Tag::HtmlBlock) {
            reader.faults.push(ProseFault::Html(from_here.lines().next().unwrap_or_default().to_owned()));
        }
        reader.event(event);
        if !reader.faults.is_empty() || !reader.targets.is_empty() {
            // Counts from the last finding on. Counting from the start each time would take quadratic time.
            line += lines_in(markdown.get(counted..range.start).unwrap_or_default());
            counted = counted.max(range.start);
            findings.problems.extend(reader.faults.drain(..).map(|fault| fault.at(line)));
            findings.references.extend(reader.targets.drain(..).map(|to| Reference { line, to }));
        }
    }
    match reader.stack.pop() {
        Some(Open::Blocks(blocks)) => blocks,
        _ => Vec::new(),
    }
}

fn lines_in(text: &str) -> u32 {
    u32::try_from(text.matches('\n').count()).unwrap_or(u32::MAX)
}

#[derive(Default)]
struct Reader {
    stack: Vec<Open>,
    /// Whether the text is nested too deeply, so that it's only reported once.
    too_deep_reported: bool,
    faults: Vec<ProseFault>,
    targets: Vec<Target>,
}

impl Reader {
    fn event(&mut self, event: Event<'_>) {
        if matches!(self.stack.last(), Some(Open::Skipped)) && !matches!(event, Event::Start(_) | Event::End(_)) {
            return;
        }
        match event {
            Event::Start(tag) => self.open(tag),
            Event::End(end) => self.close(end),
            Event::Text(text) => self.text(&text),
            Event::Code(code) => self.inline(Inline::Code(code.into_string())),
            Event::SoftBreak => self.inline(Inline::Text(" ".to_owned())),
            Event::HardBreak => self.inline(Inline::Break),
            Event::InlineHtml(html) => self.faults.push(ProseFault::Html(html.into_string())),
            // The remaining events belong to extensions that are turned off.
            _ => {}
        }
    }

    fn open(&mut self, tag: Tag<'_>) {
        let too_deep = self.stack.len() > DEPTH_MAX;
        if too_deep && !core::mem::replace(&mut self.too_deep_reported, true) {
            self.faults.push(ProseFault::TooDeep);
        }
        let open = match tag {
            _ if too_deep => Open::Skipped,
            Tag::BlockQuote(_) | Tag::Item => Open::Blocks(Vec::new()),
            Tag::List(first) => Open::List { numbered: first.is_some(), items: Vec::new() },
            Tag::CodeBlock(_) => Open::Code(String::new()),
            Tag::Paragraph | Tag::Heading { .. } | Tag::Emphasis | Tag::Strong => Open::Inlines(Vec::new()),
            Tag::Link { dest_url, .. } => {
                if !link_allowed(&dest_url) {
                    self.faults.push(ProseFault::BadLink(dest_url.to_string()));
                }
                self.targets.extend(dest_url.strip_prefix("#/glossary/").map(|id| Target::Term(id.to_owned())));
                // Keeps the address as the first item until the link ends.
                Open::Inlines(vec![Inline::Link { href: dest_url.into_string(), text: Vec::new() }])
            }
            Tag::Image { .. } => {
                self.faults.push(ProseFault::Image);
                Open::Skipped
            }
            _ => Open::Skipped,
        };
        self.stack.push(open);
    }

    fn close(&mut self, end: TagEnd) {
        let Some(open) = self.stack.pop() else { return };
        match (end, open) {
            (TagEnd::BlockQuote(_), Open::Blocks(blocks)) => self.block(Block::Quote(blocks)),
            (TagEnd::Item, Open::Blocks(blocks)) => {
                if let Some(Open::List { items, .. }) = self.stack.last_mut() {
                    items.push(blocks);
                }
            }
            (TagEnd::List(_), Open::List { numbered, items }) => self.block(Block::List { numbered, items }),
            (TagEnd::CodeBlock, Open::Code(code)) => self.block(Block::Code(code)),
            (TagEnd::Emphasis, Open::Inlines(text)) => self.inline(Inline::Emphasis(text)),
            (TagEnd::Strong, Open::Inlines(text)) => self.inline(Inline::Strong(text)),
            (TagEnd::Link, Open::Inlines(mut text)) => match text.remove(0) {
                Inline::Link { href, .. } if link_allowed(&href) => self.inline(Inline::Link { href, text }),
                _ => text.into_iter().for_each(|piece| self.inline(piece)),
            },
            (_, Open::Inlines(text)) => self.block(Block::Paragraph(text)),
            _ => {}
        }
    }

    fn block(&mut self, block: Block) {
        if let Some(Open::Blocks(blocks)) = self.stack.last_mut() {
            blocks.push(block);
        }
    }

    fn inline(&mut self, inline: Inline) {
        match self.stack.last_mut() {
            Some(Open::Inlines(inlines)) => inlines.push(inline),
            // The text of a tight list item has no paragraph around it.
            Some(Open::Blocks(blocks)) => match blocks.last_mut() {
                Some(Block::Paragraph(inlines)) => inlines.push(inline),
                _ => blocks.push(Block::Paragraph(vec![inline])),
            },
            _ => {}
        }
    }

    fn text(&mut self, text: &str) {
        if let Some(Open::Code(code)) = self.stack.last_mut() {
            code.push_str(text);
            return;
        }
        let mut rest = text;
        while let Some((before, mark, after)) = next_mark(rest) {
            if !before.is_empty() {
                self.inline(Inline::Text(before.to_owned()));
            }
            match mark {
                Mark::Kind(kind) => {
                    self.targets.push(Target::Kind(kind.to_owned()));
                    self.inline(Inline::Kind(kind.to_owned()));
                }
                Mark::Node(name) => match name.parse() {
                    Ok(node) => {
                        self.targets.push(Target::Node(node));
                        self.inline(Inline::Node(node));
                    }
                    Err(_) => self.faults.push(ProseFault::BadNode(name.to_owned())),
                },
            }
            rest = after;
        }
        if !rest.is_empty() {
            self.inline(Inline::Text(rest.to_owned()));
        }
    }
}

enum Mark<'a> {
    Node(&'a str),
    Kind(&'a str),
}

/// The first `[[node]]` or `{{Kind}}` in a text, with the text before and after it.
fn next_mark(text: &str) -> Option<(&str, Mark<'_>, &str)> {
    text.match_indices(['[', '{']).find_map(|(at, open)| {
        let (marks, close) = if open == "[" { ("[[", "]]") } else { ("{{", "}}") };
        let rest = text[at..].strip_prefix(marks)?;
        let near = rest.char_indices().nth(NAME_MAX + close.len()).map_or(rest, |(end, _)| &rest[..end]);
        let name = &near[..near.find(close)?];
        let mark = if open == "[" { Mark::Node(name.trim()) } else { Mark::Kind(name.trim()) };
        Some((&text[..at], mark, &rest[name.len() + close.len()..]))
    })
}

fn link_allowed(href: &str) -> bool {
    ["https://", "http://", "#/"].iter().any(|start| href.starts_with(start))
}
