//! Reads Jepsen's events one at a time, from EDN, JSON or the columns of `history.txt`. They're maps, or vectors with
//! those columns. They're in one list, or simply follow each other.

use std::{collections::VecDeque, thread};

use clojure_reader::{
    edn::{self, Edn},
    error::Code,
};
use quorum_kernel::{Text, shorten, text};
use quorum_sim::{json_words, saved::strict_json};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::nesting::{DEPTH_MAX, first_form};

/// The longest event, in bytes. A parser only sees this much at a time, which limits its memory.
const EVENT_BYTES_MAX: usize = 1 << 20;

/// How many bytes a thread reads ahead at a time.
const SHARE_BYTES: usize = 1 << 19;

/// The names under which tools record who has sent an operation.
const PROCESS: [&str; 8] = ["process", "client", "client-id", "client_id", "clientId", "thread", "worker", "session"];
/// The same for what a read has returned.
const READ: [&str; 3] = ["value", "result", "output"];

/// The fields that matter. A keyword is a string without its colon, as in the JSON form.
#[derive(Default)]
pub struct Event {
    pub kind: Value,
    pub process: Value,
    pub f: Value,
    pub key: Value,
    pub value: Value,
    /// False if the field is missing, and not just `nil`.
    pub has_value: bool,
}

impl Event {
    /// `field` looks up a field by its name.
    fn of_fields(mut field: impl FnMut(&'static str) -> Option<Value>) -> Self {
        // The first of these fields that isn't `nil`, or else `nil` if there's any.
        let mut first = |names: &[&'static str]| {
            let mut found = None;
            for name in names {
                match field(name) {
                    Some(Value::Null) => found = Some(Value::Null),
                    None => {}
                    value => return value,
                }
            }
            found
        };
        let (kind, process) = (first(&["type"]).unwrap_or_default(), first(&PROCESS).unwrap_or_default());
        let (f, key) = (first(&["f"]).unwrap_or_default(), first(&["key", "k"]).unwrap_or_default());
        let is_read = f.as_str().is_some_and(|f| ["read", "get", "r"].contains(&f.trim_start_matches(':')));
        let value = first(if is_read { &READ } else { &["value"] });
        Self { kind, process, f, key, has_value: value.is_some(), value: value.unwrap_or_default() }
    }
}

pub struct Events<'a> {
    whole: &'a str,
    /// The byte at which reading continues.
    position: usize,
    /// The bracket that has to come at the end.
    closing: Option<char>,
    /// The events before `position` that haven't been returned yet.
    ahead: VecDeque<(usize, Event)>,
}

impl<'a> Events<'a> {
    /// `None` if the text is one JSON object that isn't an event, or has none of these formats.
    pub fn of(whole: &'a str) -> Option<Self> {
        let rest = skip_blanks(whole);
        let closing = match rest.chars().next()? {
            _ if vector_kind(rest).is_some() => None,
            '[' => Some(']'),
            '(' => Some(')'),
            '{' if is_json(rest) && !is_event(rest) => return None,
            '{' if rest[1..].trim_start().starts_with('}') => return None,
            '{' | '#' => None,
            _ => is_row(rest).then_some(None)?,
        };
        let position = whole.len() - skip_blanks(&rest[closing.map_or(0, char::len_utf8)..]).len();
        Some(Self { whole, position, closing, ahead: VecDeque::new() })
    }

    /// The next event, with the byte at which it starts.
    pub fn next(&mut self) -> Result<Option<(usize, Event)>, Text> {
        if self.ahead.is_empty() {
            self.read_ahead();
        }
        if self.ahead.is_empty() {
            // This is the end or a mistake.
            self.read(self.position).map_err(|(offset, why)| self.at(self.position + offset, why))?;
        }
        Ok(self.ahead.pop_front())
    }

    /// Reads a share of the text on each core. The later shares guess that an event starts on a new line. Such a share only
    /// counts if the one before it ends right there, so the result doesn't depend on the number of cores.
    fn read_ahead(&mut self) {
        let cores =
            if cfg!(target_arch = "wasm32") { 1 } else { thread::available_parallelism().map_or(1, usize::from) };
        let cut = |share: usize| {
            let text = &self.whole[self.whole.floor_char_boundary(self.position + share * SHARE_BYTES)..];
            self.after_blanks(self.whole.len() - text.len() + window(text).find('\n').unwrap_or(0))
        };
        let read = |start: usize, end: usize| {
            let (mut events, mut at) = (Vec::new(), start);
            while at < end
                && let Ok(Some((event, length))) = self.read(at)
            {
                events.push((at, event));
                at = self.after_blanks(at + length);
            }
            (start, events, at)
        };
        let later = (1..cores).map(|share| (cut(share), cut(share + 1))).filter(|(start, end)| start < end);
        let shares: Vec<_> = thread::scope(|scope| {
            let threads: Vec<_> = later.map(|(start, end)| scope.spawn(move || read(start, end))).collect();
            let first = read(self.position, cut(1));
            [first].into_iter().chain(threads.into_iter().map(|it| it.join().expect("reading doesn't panic"))).collect()
        });
        for (start, events, end) in shares {
            if start == self.position {
                self.ahead.extend(events);
                self.position = end;
            }
        }
    }

    fn after_blanks(&self, byte: usize) -> usize {
        self.whole.len() - skip_blanks(&self.whole[byte..]).len()
    }

    /// Like the parsers below, for the event that starts at a byte. `None` at the end.
    fn read(&self, start: usize) -> Result<Option<(Event, usize)>, (usize, Text)> {
        let rest = &self.whole[start..];
        Ok(Some(match self.closing {
            None if rest.is_empty() => return Ok(None),
            Some(end) if rest.strip_prefix(end).is_some_and(|rest| skip_blanks(rest).is_empty()) => return Ok(None),
            _ if rest.is_empty() => return Err((0, text!("history-cut"))),
            _ if is_json(rest) => json(window(rest))?,
            _ if let Some(kind) = vector_kind(rest) => vector(window(rest), kind)?,
            None if is_row(rest) => row(rest)?,
            _ => edn(window(rest), map)?,
        }))
    }

    /// Where clients invoke more than this many operations, if that's clear without parsing. The bare word isn't enough,
    /// because stack traces are full of it.
    pub fn invoke_beyond(&self, limit: usize) -> Option<usize> {
        let is_type = |at: &usize| {
            let before = &self.whole[..*at];
            before.ends_with(':') || before.trim_end_matches(['"', ' ', ':']).ends_with("\"type")
        };
        let mut beyond = self.whole.match_indices("invoke").map(|(at, _)| at).filter(is_type).skip(limit).peekable();
        beyond.peek()?;
        beyond.nth(self.whole.matches("nemesis").count())
    }

    /// Adds the line and the column of a byte to a problem.
    pub fn at(&self, byte: usize, why: Text) -> Text {
        let before = &self.whole[..self.whole.floor_char_boundary(byte)];
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        text!("history-syntax", line = before.split('\n').count(), column, why)
    }
}

/// Skips white space, commas and comments.
fn skip_blanks(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
        if text.starts_with(';') || text.starts_with("//") {
            text = text.split_once('\n').map_or("", |(_, rest)| rest);
        } else if let Some((_, rest)) = text.strip_prefix("/*").and_then(|comment| comment.split_once("*/")) {
            text = rest;
        } else {
            return text;
        }
    }
}

fn is_json(event: &str) -> bool {
    event.strip_prefix('{').is_some_and(|fields| fields.trim_start().starts_with(['"', '/']))
}

fn is_event(json_text: &str) -> bool {
    let is_broken_event = || {
        window(json_text)
            .lines()
            .next()
            .is_some_and(|line| ["\"process\"", "\"type\""].iter().any(|name| line.contains(name)))
    };
    let has_fields = |Event { kind, process, f, .. }: Event| [kind, process, f].iter().any(|field| !field.is_null());
    json(window(json_text)).map_or_else(|_| is_broken_event(), |(event, _)| has_fields(event))
}

fn window(text: &str) -> &str {
    &text[..text.floor_char_boundary(EVENT_BYTES_MAX)]
}

/// An event and its length, or the offset of a problem.
type Parsed = Result<(Event, usize), (usize, Text)>;

fn json(text: &str) -> Parsed {
    match first_json::<Map<String, Value>>(text) {
        Ok((mut fields, length)) => {
            let mut event =
                Event::of_fields(|name| Some(fields.iter_mut().find(|(other, _)| *other == name)?.1.take()));
            [&mut event.process, &mut event.key, &mut event.value].into_iter().for_each(drop_zero_fractions);
            Ok((event, length))
        }
        Err(error) if error.is_eof() => Err((0, text!("history-cut"))),
        Err(error) => Err((offset(text, &error), text!("json-words", why = shorten(json_words(&error))))),
    }
}

/// The first JSON value and its length. It can have comments and trailing commas.
fn first_json<T: DeserializeOwned>(text: &str) -> serde_json::Result<(T, usize)> {
    let parse = |text: &str| -> serde_json::Result<(T, usize)> {
        let mut values = serde_json::Deserializer::from_str(text).into_iter();
        let value = values.next().unwrap_or_else(|| serde_json::from_str(""))?;
        Ok((value, values.byte_offset()))
    };
    // Only parsing shows where the value ends, and making the whole text strict for each event would be slow.
    let mut length = 128;
    parse(text).or_else(|_| {
        loop {
            let start = &text[..text.floor_char_boundary(length)];
            let parsed = parse(&strict_json(start));
            let is_cut =
                |error: &serde_json::Error| error.is_eof() || start.as_bytes().get(offset(start, error)) == Some(&b'/');
            if length >= text.len() || !parsed.as_ref().is_err_and(is_cut) {
                return parsed;
            }
            length *= 2;
        }
    })
}

/// The byte that an error is about.
fn offset(text: &str, error: &serde_json::Error) -> usize {
    let lines: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    lines + error.column().saturating_sub(1)
}

/// The value, if the whole text is one in JSON or EDN.
pub fn literal(text: &str) -> Option<Value> {
    if let Ok(mut json) = text.parse() {
        drop_zero_fractions(&mut json);
        return Some(json);
    }
    let (form, rest) = edn::read(first_form(text).ok().filter(|form| *form == text)?).ok()?;
    // The parser also returns `nil` for a text without any form.
    value(&form, 0).filter(|value| rest.is_empty() && (text == "nil" || !value.is_null()))
}

/// Some tools write 1 as `1.0`.
fn drop_zero_fractions(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(drop_zero_fractions),
        Value::Number(number) if number.is_f64() => *value = float(number.as_f64().unwrap_or_default()),
        _ => {}
    }
}

fn float(number: f64) -> Value {
    if number.fract() == 0.0 && number.abs() < 1e15 { (number as i64).into() } else { number.into() }
}

/// Whether a line of `history.txt` starts here: a process, a type, an f, a value, and perhaps an error.
fn is_row(text: &str) -> bool {
    let words = || text[..text.floor_char_boundary(100)].lines().next().unwrap_or_default().split_whitespace();
    !text.starts_with(['{', '#'])
        && words().nth(1).is_some_and(|kind| [":invoke", ":ok", ":fail", ":info"].contains(&kind))
}

fn row(text: &str) -> Parsed {
    let mut lines = text.split_inclusive('\n');
    let line = lines.next().unwrap_or_default();
    let columns = Vec::from_iter(line.trim_end().splitn(5, '\t'));
    let is_nemesis = line.starts_with(":nemesis");
    // An error is any text, and can go on in the next lines. So can the nemesis's value.
    let more = lines.take_while(|line| (columns.len() == 5 || is_nemesis) && !is_row(line));
    let length = line.len() + more.map(str::len).sum::<usize>();
    if is_nemesis {
        return Ok((Event { process: "nemesis".into(), ..Event::default() }, length));
    }
    let list = format!("[{}]", columns[..columns.len().min(4)].join(" "));
    let (event, _) = edn(window(&list), |form| of_columns(value(form, 0)?, 4))?;
    Ok((event, length))
}

/// The type of the event, as it's written, if a vector such as `[0 :invoke :write 1]` starts here. Older versions of
/// Knossos write those.
fn vector_kind(text: &str) -> Option<&str> {
    let inside = text[..text.floor_char_boundary(200)].strip_prefix(['[', '('])?.trim_start();
    let mut words = inside.split(|c: char| c.is_whitespace() || c == ',').filter(|word| !word.is_empty());
    let kind = words.nth(1).filter(|_| !inside.starts_with(['[', '(', '{', '#', ';', '/']))?;
    ["invoke", "ok", "fail", "info"].contains(&kind.trim_matches([':', '"'])).then_some(kind)
}

fn vector(text: &str, kind: &str) -> Parsed {
    match kind.starts_with('"').then(|| first_json::<Value>(text)) {
        Some(Ok((mut columns, length))) => {
            drop_zero_fractions(&mut columns);
            Ok((of_columns(columns, 3).ok_or_else(|| (0, text!("history-not-an-event")))?, length))
        }
        _ => edn(text, |form| of_columns(value(form, 0)?, 3)),
    }
}

/// An event from a process, a type, an f and a value, of which it needs the first `required`.
fn of_columns(columns: Value, required: usize) -> Option<Event> {
    let Value::Array(columns) = columns else { return None };
    let (is_complete, has_value) = (columns.len() >= required, columns.len() > 3);
    let mut columns = columns.into_iter();
    let mut next = || columns.next().unwrap_or_default();
    is_complete.then(|| Event { process: next(), kind: next(), f: next(), value: next(), key: Value::Null, has_value })
}

/// Parses the first form, from which `event` takes the fields.
fn edn(text: &str, event: fn(&Edn<'_>) -> Option<Event>) -> Parsed {
    let text = first_form(text).map_err(|at| (at, text!("history-too-deep", max = DEPTH_MAX)))?;
    let parse = |text: &str| {
        let (form, rest) = edn::read(text).map_err(|error| match error.code {
            Code::UnexpectedEOF => (0, text!("history-cut")),
            code => (error.ptr.unwrap_or(0), text!("history-not-edn", why = format!("{code:?}"))),
        })?;
        Ok((event(&form).ok_or_else(|| (0, text!("history-not-an-event")))?, text.len() - rest.len()))
    };
    parse(text).or_else(|error| first_form(&without_clojure(text)).ok().and_then(|text| parse(text).ok()).ok_or(error))
}

fn map(form: &Edn<'_>) -> Option<Event> {
    // Newer versions of Jepsen write records: `#jepsen.history.Op{…}`.
    let form = if let Edn::Tagged(_, fields) = form { fields } else { form };
    let Edn::Map(fields) = form else { return None };
    let mut is_too_deep = false;
    let event = Event::of_fields(|name| {
        // Comparing whole forms, as `get` does, is much slower.
        let found = value(fields.iter().find(|(key, _)| matches!(key, Edn::Key(key) if key == name))?.1, 0);
        is_too_deep |= found.is_none();
        found
    });
    (!is_too_deep).then_some(event)
}

/// The text, with the forms that only Clojure can read changed to harmless ones of the same length. They're mostly in
/// errors, which don't matter.
fn without_clojure(text: &str) -> String {
    let mut chars: Vec<char> = text.chars().collect();
    let mut at = 0;
    while at + 1 < chars.len() {
        let ends_after = chars.get(at + 2).is_none_or(|next| " ,]})".contains(*next));
        match (chars[at], chars[at + 1]) {
            ('\\', '\\' | '"' | 'n' | 'r' | 't') => at += 1,
            ('\\', _) | ('#', '#' | '\'') => chars[at] = '_',
            ('#', '"') => chars[at] = ' ',
            ('0'..='9', 'N' | 'M') if ends_after => chars[at + 1] = ' ',
            _ => {}
        }
        at += 1;
    }
    chars.into_iter().collect()
}

/// `None` if it's nested too deeply.
fn value(form: &Edn<'_>, depth: usize) -> Option<Value> {
    let inner = |form| value(form, depth + 1);
    Some(match form {
        _ if depth > DEPTH_MAX + 2 => return None,
        Edn::Nil => Value::Null,
        Edn::Bool(truth) => (*truth).into(),
        Edn::Int(number) => (*number).into(),
        Edn::Double(number) => float(number.0),
        Edn::Str(text) | Edn::Key(text) | Edn::Symbol(text) => (**text).into(),
        Edn::Vector(items) | Edn::List(items) => items.iter().map(inner).collect::<Option<_>>()?,
        Edn::Set(items) => items.iter().map(inner).collect::<Option<_>>()?,
        Edn::Map(fields) => {
            let pair = |(key, item)| Some(Value::from([inner(key)?, inner(item)?]));
            fields.iter().map(pair).collect::<Option<_>>()?
        }
        Edn::Tagged(_, form) => inner(form)?,
        other => other.to_string().into(),
    })
}
