//! Explains errors of the JSON parser to people who know JSON but not this program.

use serde_json::error::Category;

/// How the parser's messages begin, and what to say instead.
const MEANINGS: [(&str, &str); 8] = [
    (
        "expected value",
        "a value is missing here. Check for a missing or extra comma, quote or bracket, for curly quotes, and for text before the JSON",
    ),
    (
        "key must be a string",
        "a name in straight double quotes has to follow here. Check for curly quotes or an extra comma",
    ),
    ("trailing comma", "there’s a comma before the closing bracket. Remove it"),
    ("trailing characters", "there’s text after the end. Remove it, or check for an extra closing bracket before it"),
    ("recursion limit exceeded", "the brackets are nested more than 128 levels deep. Use fewer levels"),
    (
        "control character",
        "a text in quotes contains a line break or another control character. Write \\n instead, or close the quotes",
    ),
    ("invalid escape", "there’s a backslash before a character that can’t be escaped. For a backslash, write \\\\"),
    ("number out of range", "the number is too large to be read exactly. Use a smaller one"),
];
/// What the parser calls the types of values, and what people call them.
const KINDS: [(&str, &str); 10] = [
    ("expected a nonzero u8", "expected a whole number from 1 to 255"),
    ("expected u8", "expected a whole number from 0 to 255"),
    ("expected u16", "expected a whole number from 0 to 65535"),
    ("expected u32", "expected a whole number from 0 to 4294967295"),
    ("expected u64", "expected a whole number, 0 or more"),
    ("expected usize", "expected a whole number, 0 or more"),
    ("expected i32", "expected a whole number"),
    ("expected a sequence", "expected a list, […]"),
    ("sequence", "a list, […]"),
    ("map", "an object, {…}"),
];

/// Says what's wrong with a JSON text and how to fix it. Leaves out the line and column.
pub fn json_words(error: &serde_json::Error) -> String {
    let text = error.to_string();
    let what = text.rsplit_once(" at line ").map_or(text.as_str(), |(what, _)| what);
    if error.classify() == Category::Eof {
        return "the file ends too early. Part of it is missing, or only a closing bracket or quote".to_owned();
    }
    if let Some((_, meaning)) = MEANINGS.iter().find(|(begin, _)| what.starts_with(begin)) {
        return (*meaning).to_owned();
    }
    // The message first quotes the value that was found, which can contain any text. What was expected comes last.
    let Some((found, _)) = what.rsplit_once("expected ").filter(|_| what.starts_with("invalid ")) else {
        return what.to_owned();
    };
    let expected = &what[found.len()..];
    let plain =
        |text: &str| KINDS.iter().find(|(theirs, _)| text.starts_with(theirs)).map(|(_, ours)| (*ours).to_owned());
    // The name of a Rust type doesn't mean anything to the reader.
    let expected = if expected.starts_with("expected struct ") {
        "expected an object, {…}".to_owned()
    } else {
        plain(expected).unwrap_or_else(|| expected.to_owned())
    };
    let kind = found.strip_prefix("invalid type: ").and_then(|kind| plain(kind.trim_end_matches([',', ' '])));
    kind.map_or_else(|| format!("{found}{expected}"), |kind| format!("invalid type: {kind}, {expected}"))
}

#[cfg(test)]
mod tests {
    use super::json_words;

    fn words<T: serde::de::DeserializeOwned>(json: &str) -> String {
        json_words(&serde_json::from_str::<T>(json).map(|_| ()).expect_err("the JSON is invalid"))
    }

    #[test]
    fn parser_errors_say_what_to_do() {
        for (json, expected) in [
            ("300", "invalid value: integer `300`, expected a whole number from 0 to 255"),
            ("[]", "invalid type: a list, […], expected a whole number from 0 to 255"),
            ("{}", "invalid type: an object, {…}, expected a whole number from 0 to 255"),
            ("\"expected u8\"", "invalid type: string \"expected u8\", expected a whole number from 0 to 255"),
            ("", "the file ends too early. Part of it is missing, or only a closing bracket or quote"),
            ("1 2", "there’s text after the end. Remove it, or check for an extra closing bracket before it"),
        ] {
            assert_eq!(words::<u8>(json), expected);
        }
        for (pasted, cause) in [("{“a”: 1}", "curly quotes"), ("[“a”]", "curly quotes"), ("```json\n1", "text before")]
        {
            assert!(words::<serde_json::Value>(pasted).contains(cause), "{pasted}");
        }
        assert_eq!(words::<Vec<u8>>("7"), "invalid type: integer `7`, expected a list, […]");
        assert_eq!(words::<crate::Link>("7"), "invalid type: integer `7`, expected an object, {…}");
        let deep = words::<serde_json::Value>(&"[".repeat(1_000));
        assert_eq!(deep, "the brackets are nested more than 128 levels deep. Use fewer levels");
    }
}
