//! Makes a file report its local variables to `definition.js`, because a closure can keep them alive between handlers.
//!
//! This is only for error messages. A variable that's missed here loses its value, and does no other harm.

use std::ops::Range;

use super::tokens::{Token, Tokens};

/// If this token starts a declaration or a function's body, returns the code that reports its variables, and its position.
pub fn watch(tokens: &Tokens<'_>, index: usize) -> Option<(usize, String)> {
    let (token, previous) = (tokens.at(index), tokens.before(index));
    let starts_statement = previous.is("{ } ;") || previous.line < token.line && !previous.is("( else");
    if token.is("=>") && !tokens.at(index + 1).is("{") {
        // The body is an expression, so the calls have to be part of one too.
        let calls = calls(tokens, parameters(tokens, index.checked_sub(1)?))?;
        return Some((token.end(), format!(" ({calls}, false) ? 0 : ")));
    }
    let (position, names) = if token.is("const let") || token.is("var") && previous.is("{ } ;") {
        let is_declaration = token.depth > 0 && starts_statement && !tokens.at(index + 1).is(": ( = ;");
        let ends =
            |next: &Token<'_>| next.depth < token.depth || next.depth == token.depth && next.is("; const let var");
        let length = tokens.all[index + 1..].iter().take_while(|next| !ends(next)).count();
        is_declaration.then_some((token.start, index + 1..index + 1 + length))?
    } else {
        let close = if previous.is("=>") { index.checked_sub(2)? } else { index.checked_sub(1)? };
        let open = tokens.at(close).partner;
        let is_body = token.is("{") && (previous.is("=>") || previous.is(")") && !tokens.before(open).is("switch"));
        (is_body && !is_class_body(tokens, index)).then_some((token.end(), parameters(tokens, close)))?
    };
    Some((position, format!(";{};", calls(tokens, names)?)))
}

/// The indices of the parameters that end with this token.
fn parameters(tokens: &Tokens<'_>, last: usize) -> Range<usize> {
    let open = tokens.at(last).partner;
    if open < last { open + 1..last } else { last..last + 1 }
}

/// An expression that reports the names in a list of declarations or parameters, if there are any.
fn calls(tokens: &Tokens<'_>, list: Range<usize>) -> Option<String> {
    let call = |Token { text, line, .. }| format!("$watch('{text}', {line}, () => {text})");
    let calls: Vec<_> = bindings(tokens, list).into_iter().map(call).collect();
    (!calls.is_empty()).then(|| format!("$isWatching && ({})", calls.join(",")))
}

/// Finds the names in a list of declarations or parameters, such as `a = f(x), { b, c: [d] }`.
fn bindings<'a>(tokens: &Tokens<'a>, list: Range<usize>) -> Vec<Token<'a>> {
    let (mut found, mut index, mut is_value) = (Vec::new(), list.start, false);
    while index < list.end {
        let token = tokens.at(index);
        is_value = token.is("=") || is_value && !token.is(",");
        let is_first = index == list.start || tokens.before(index).is("{ [ , : ...");
        if is_value {
            index = index.max(token.partner);
        } else if is_first && token.is_name() && !token.text.contains(['#', '\\']) {
            found.push(token);
        }
        index += 1;
    }
    found
}

/// Whether this brace comes after `class A` or `class A extends B`.
pub fn is_class_body(tokens: &Tokens<'_>, brace: usize) -> bool {
    let mut index = brace;
    loop {
        let token = tokens.before(index);
        if !(token.is(") . extends") || token.is_name() || tokens.before(index.wrapping_sub(1)).is(".")) {
            return token.is("class") && !tokens.at(index).is("(");
        }
        index = token.partner.min(index - 1);
    }
}
