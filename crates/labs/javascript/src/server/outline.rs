//! Describes a file's structure, so that `definition.js` can tell whether one of its functions could hide state.

use super::{
    locals::is_class_body,
    tokens::{Token, Tokens},
};

/// If a function's text isn't in `inner_code`, it can only use top-level variables and its class.
pub struct Outline {
    /// All code inside of functions, parameter lists and blocks. When in doubt, code is included.
    pub inner_code: String,
    /// How many classes the other code defines.
    pub classes: usize,
}

/// Returns `None` if the file has other places for state.
pub fn outline(code: &str, tokens: &Tokens<'_>) -> Option<Outline> {
    let has = |keyword| tokens.all.iter().any(|token| token.is(keyword));
    // `super` leads to an object that may have no name. A subclass can add its private names to any object.
    let uses_super = tokens.all.windows(2).any(|pair| pair[0].is("super") && !pair[1].is("("));
    let has_private_names = tokens.all.iter().any(|token| token.text.starts_with('#'));
    if !tokens.are_certain || uses_super || has_private_names && has("extends") {
        return None;
    }
    let (mut outline, mut index, mut class_end) = (Outline { inner_code: String::new(), classes: 0 }, 0, 0);
    while let Some(token) = tokens.all.get(index) {
        // Loops and class fields can run more than once, and an arrow function in a field remembers `this`.
        if token.is("for while") || index < class_end && token.is("class =>") {
            return None;
        }
        outline.classes += usize::from(token.is("class"));
        let previous = tokens.before(index);
        let last = match token.text {
            "{" if previous.is("= ( [ ,") || previous.is(":") && token.depth > 0 => index,
            "{" if !previous.is(")") && is_class_body(tokens, index) => {
                class_end = token.partner;
                index
            }
            "{" => token.partner,
            "(" if tokens.at(token.partner + 1).is("{ =>") => token.partner,
            "=>" if !tokens.at(index + 1).is("{") => end_of_expression(tokens, index),
            _ => index,
        };
        if last > index {
            outline.inner_code += &code[token.start..tokens.at(last).end()];
        }
        index = last.max(index) + 1;
    }
    Some(outline)
}

/// The index of the last token in the body of an arrow function without braces, or of a later one.
fn end_of_expression(tokens: &Tokens<'_>, arrow: usize) -> usize {
    let depth = tokens.at(arrow).depth;
    let ends = |token: &Token<'_>| token.depth < depth || token.depth == depth && token.is(", ; const let var export");
    arrow + tokens.all[arrow + 1..].iter().take_while(|token| !ends(token)).count()
}
