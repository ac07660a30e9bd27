//! Finds where an EDN form ends without parsing it. The parser's time grows with the square of a form's depth, so it
//! never gets a deep one.

/// How deeply an event's values can be nested.
pub const DEPTH_MAX: usize = 64;

/// The text up to the bracket that closes the first one, or all of it. Fails with the offset at which it gets too deep.
pub fn first_form(text: &str) -> Result<&str, usize> {
    // A tag or a quote wraps the next form, so it's one more level until that form ends.
    let (mut open, mut depth, mut is_in_word) = (Vec::new(), 0, false);
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        let was_in_word = std::mem::take(&mut is_in_word);
        match c {
            '{' | '[' | '(' => {
                depth += 1;
                open.push(depth);
            }
            '}' | ']' | ')' => {
                open.pop();
                let Some(outer) = open.last() else { return Ok(&text[..=at]) };
                depth = *outer;
            }
            '"' => {
                while chars.find(|(_, c)| matches!(c, '"' | '\\')).is_some_and(|(_, c)| c == '\\') {
                    chars.next();
                }
                depth = open.last().copied().unwrap_or(0);
            }
            ';' => drop(chars.find(|(_, c)| matches!(c, '\n' | '\r'))),
            '\\' if !was_in_word => drop(chars.next()),
            '_' if text[..at].ends_with('#') => {}
            '#' | '^' | '\'' => (depth, is_in_word) = (depth + 1, c == '#'),
            _ if c == ',' || c.is_whitespace() => {}
            _ if was_in_word => is_in_word = true,
            _ => (depth, is_in_word) = (open.last().copied().unwrap_or(0), true),
        }
        // The event itself is a map, and can have a tag.
        if depth > DEPTH_MAX + 2 {
            return Err(at);
        }
    }
    Ok(text)
}
