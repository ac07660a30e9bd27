//! Splits JavaScript into tokens, and pairs their brackets. QuickJS checks the syntax, so any text is accepted here.

/// A word, a literal or punctuation. Comments and white space aren't tokens.
#[derive(Clone, Copy, Default)]
pub struct Token<'a> {
    pub text: &'a str,
    /// The position in the code, in bytes.
    pub start: usize,
    pub line: u32,
    /// How many pairs of brackets are around it.
    pub depth: usize,
    /// For a bracket, the index of the other one. For any other token, its own index.
    pub partner: usize,
    /// Whether it comes after a dot, so that it can't be a keyword or a variable.
    is_property: bool,
}

const RESERVED: &str = "await break case catch class const continue debugger default delete do else enum export \
    extends false finally for function if implements import in instanceof interface let new null package private \
    protected public return static super switch this throw true try typeof var void while with yield";
const LINE_ENDS: [char; 4] = ['\n', '\r', '\u{2028}', '\u{2029}'];

impl Token<'_> {
    /// Whether it's one of these keywords or signs, which are separated by spaces.
    pub fn is(&self, choices: &str) -> bool {
        !self.is_property && choices.split(' ').any(|choice| choice == self.text)
    }

    /// Whether it could name a variable or a private field.
    pub fn is_name(&self) -> bool {
        self.text.starts_with(|c: char| is_in_word(c) && !c.is_ascii_digit()) && !self.is_property && !self.is(RESERVED)
    }

    pub fn is_keyword(&self) -> bool {
        self.is(RESERVED)
    }

    pub fn end(&self) -> usize {
        self.start + self.text.len()
    }
}

/// The tokens of a file.
pub struct Tokens<'a> {
    pub all: Vec<Token<'a>>,
    /// False if only a full parser could be sure of them, as with the slash in `i++ / 2`.
    pub are_certain: bool,
}

impl<'a> Tokens<'a> {
    pub fn new(code: &'a str) -> Self {
        // Scripts have HTML comments, and modules don't.
        let mut tokens = Self { all: Vec::new(), are_certain: !code.contains("<!--") && !code.contains("-->") };
        let (mut start, mut line, mut open) = (0, 1, Vec::<usize>::new());
        while let Some(first) = code[start..].chars().next() {
            let rest = &code[start..];
            let in_template = open.last().is_some_and(|index| tokens.all[*index].text.ends_with("${"));
            let blank = blank_length(rest, first);
            let text = &rest[..blank.unwrap_or_else(|| tokens.length(rest, first, in_template))];
            if blank.is_none() {
                let index = tokens.all.len();
                let partner = if matches!(first, ')' | ']' | '}') { open.pop() } else { None };
                let is_property = is_in_word(first) && tokens.before(index).is(".");
                let depth = open.len();
                tokens.all.push(Token { text, start, line, depth, partner: partner.unwrap_or(index), is_property });
                if let Some(partner) = partner {
                    tokens.all[partner].partner = index;
                }
                if matches!(text, "(" | "[" | "{") || text.ends_with("${") {
                    open.push(index);
                }
            }
            start += text.len();
            line += text.matches('\n').count() as u32;
        }
        tokens
    }

    /// The token with this index, or an empty one.
    pub fn at(&self, index: usize) -> Token<'a> {
        self.all.get(index).copied().unwrap_or_default()
    }

    pub fn before(&self, index: usize) -> Token<'a> {
        self.at(index.wrapping_sub(1))
    }

    /// The length of the token at the start of `rest`.
    fn length(&mut self, rest: &str, first: char, in_template: bool) -> usize {
        match first {
            '"' | '\'' => literal_length(rest, &[&rest[..1]]),
            '`' => literal_length(rest, &["`", "${"]),
            '}' if in_template => literal_length(rest, &["`", "${"]),
            '/' if self.expects_value() => literal_length(rest, &["/"]),
            _ if is_in_word(first) => {
                let is_number = first.is_ascii_digit();
                let length = rest.find(|c| !(is_in_word(c) || is_number && c == '.')).unwrap_or(rest.len());
                self.are_certain &= !rest[..length].contains('\\');
                length
            }
            _ => ["...", "=>", "++", "--"].iter().find(|sign| rest.starts_with(**sign)).map_or(1, |sign| sign.len()),
        }
    }

    /// Whether a slash would start a regular expression here, instead of dividing.
    fn expects_value(&mut self) -> bool {
        let last = self.before(self.all.len());
        let before_bracket = self.before(last.partner);
        let is_label = self.before(self.all.len().wrapping_sub(1)).is("break continue");
        self.are_certain &= !(last.is("} ++ -- of await") || before_bracket.is("await") || is_label);
        match last.text {
            ")" => before_bracket.is("if for while"),
            "]" | "++" | "--" | "this" | "true" | "false" | "null" => false,
            text if text.ends_with("${") || last.is(RESERVED) => true,
            text => !(text.starts_with(is_in_word) || text.len() > 1 && text.ends_with(['"', '\'', '`', '/'])),
        }
    }
}

fn is_blank(c: char) -> bool {
    c.is_whitespace() || c == '\u{feff}'
}

fn is_in_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '$' | '#' | '\\') || !c.is_ascii() && !is_blank(c)
}

/// The length of the comment or white space at the start of `rest`, if there is any.
fn blank_length(rest: &str, first: char) -> Option<usize> {
    if rest.starts_with("//") || rest.starts_with("#!") {
        Some(rest.find(LINE_ENDS).unwrap_or(rest.len()))
    } else if let Some(comment) = rest.strip_prefix("/*") {
        Some(comment.find("*/").map_or(rest.len(), |length| length + 4))
    } else {
        is_blank(first).then(|| first.len_utf8())
    }
}

/// The length of a string, a piece of a template or a regular expression, including the first of its `ends`.
fn literal_length(rest: &str, ends: &[&str]) -> usize {
    let (mut characters, mut in_class) = (rest.char_indices().skip(1), false);
    while let Some((position, c)) = characters.next() {
        match c {
            '\\' => drop(characters.next()),
            '[' | ']' if rest.starts_with('/') => in_class = c == '[',
            _ if in_class => {}
            _ if let Some(end) = ends.iter().find(|end| rest[position..].starts_with(**end)) => {
                return position + end.len();
            }
            _ => {}
        }
    }
    rest.len()
}
