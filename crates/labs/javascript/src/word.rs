//! Keys, values and items in a request's label. Spaces separate a label's parts, so a few signs stand in for what it can't hold.

use std::sync::Arc;

const EMPTY: &str = "∅";
const SPACE: &str = "␣";
const LINE_BREAK: &str = "␊";

/// Writes any of the tests' strings as one word.
pub fn of(text: &str) -> String {
    if text.is_empty() { EMPTY.to_owned() } else { text.replace(' ', SPACE).replace('\n', LINE_BREAK) }
}

/// The string that servers get for a word.
pub fn text(word: &Arc<str>) -> Arc<str> {
    match &**word {
        _ if word.is_ascii() => word.clone(),
        EMPTY => "".into(),
        word => word.replace(SPACE, " ").replace(LINE_BREAK, "\n").into(),
    }
}
