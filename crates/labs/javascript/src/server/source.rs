//! Turns a learner's module into a function that returns its class, and that lets `definition.js` read its variables.
//!
//! Nothing outside of the memory and the disk may survive a step, or going back in a run would go wrong. This file only
//! lists the names in the code. The interpreter finds out which of them are variables, and whether they change.

use std::collections::BTreeMap;

use quorum_kernel::text;
use serde_json::Value;

use super::{
    locals::watch,
    mistake::Problem,
    outline::outline,
    tokens::{Token, Tokens},
};

/// The most code, in bytes.
pub const CODE_BYTES_MAX: usize = 64 << 10;

/// Replaces the code between two positions.
type Edit = (usize, usize, String);

/// A learner's file.
pub struct Source<'a> {
    code: &'a str,
    tokens: Tokens<'a>,
}

impl<'a> Source<'a> {
    pub fn new(code: &'a str) -> Result<Self, Problem> {
        if code.len() > CODE_BYTES_MAX {
            return Err((text!("node-mistake-code-size", max = CODE_BYTES_MAX), None));
        }
        let tokens = Tokens::new(code);
        let is_import = |index: &usize| {
            let token = tokens.at(*index);
            token.depth == 0 && token.is("import") && !tokens.at(index + 1).is("( .")
        };
        match (0..tokens.all.len()).find(is_import) {
            Some(index) => Err((text!("node-mistake-import"), Some(tokens.at(index).line))),
            None => Ok(Self { code, tokens }),
        }
    }

    /// Returns a script whose value is the `SourceFile` of `definition.js`. Each line keeps its number. With
    /// `watches_closures`, local variables are reported too, which makes the code slower.
    pub fn script(&self, watches_closures: bool) -> String {
        let (mut edits, mut class) = (Vec::new(), "$class");
        if let Some((before, _)) =
            self.code.split_once("#!").filter(|(before, _)| before.len() < self.tokens.at(0).start)
        {
            edits.push((before.len(), before.len() + 2, "//".to_owned()));
        }
        for (index, token) in self.tokens.all.iter().enumerate() {
            if token.depth == 0 && token.is("export") {
                edits.push(self.without_export(index, &mut class));
            } else if watches_closures {
                edits.extend(watch(&self.tokens, index).map(|(position, text)| (position, position, text)));
            }
        }
        let (mut body, mut position) = (String::new(), 0);
        for (start, end, text) in edits {
            let Some(kept) = self.code.get(position..start) else { continue };
            body.extend([kept, &text].into_iter().chain(self.code[start..end].matches('\n')));
            position = end;
        }
        body += &self.code[position..];

        let (mut lines, mut cases) = (String::new(), String::new());
        for (name, token) in self.names() {
            lines += &format!("['{name}', {}],", token.line);
            if !name.contains('#') {
                cases += &format!("case '{name}': return () => {name};");
            }
        }
        let outline = outline(self.code, &self.tokens).map_or_else(
            || "null".to_owned(),
            |it| format!("{{ innerCode: {}, classes: {} }}", Value::from(it.inner_code), it.classes),
        );
        format!(
            "({{ define: ($watch, module, exports, $class, $isWatching = true) => (() => {{ {body}
            ;return [{class}, $name => {{ switch ($name) {{ {cases} }} }}, $on => $isWatching = $on]; }})(),
            lines: new Map([{lines}]), outline: {outline} }})"
        )
    }

    /// Only a module can export. Sets `class` if this is the default export and has a name.
    fn without_export(&self, index: usize, class: &mut &'a str) -> Edit {
        let token = |offset| self.tokens.at(index + offset);
        let replace = |last: Token<'_>, text: &str| (token(0).start, last.end().max(token(0).end()), text.to_owned());
        if token(1).is("{") {
            let mut list = index + 2..token(1).partner;
            if let Some(default) = list.find(|index| self.tokens.at(*index).is("default")) {
                *class = self.tokens.at(default - 2).text;
            }
            replace(self.tokens.at(token(1).partner), ";")
        } else if !token(1).is("default") {
            replace(token(0), ";")
        } else if token(2).is("class function") && token(3).is_name() {
            // It stays a declaration, so that other code can use its name.
            *class = token(3).text;
            replace(token(1), ";")
        } else {
            replace(token(1), ";$class =")
        }
    }

    /// Each name in the code, with the token that most likely declares it: the first of those in the fewest brackets.
    fn names(&self) -> BTreeMap<&'a str, Token<'a>> {
        let mut names = BTreeMap::<_, Token<'_>>::new();
        for token in self.tokens.all.iter().filter(|token| token.is_name() && !token.text.contains('\\')) {
            if names.get(token.text).is_none_or(|earlier| token.depth < earlier.depth) {
                names.insert(token.text, *token);
            }
        }
        names
    }
}
