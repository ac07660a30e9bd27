//! Shortens messages that quote other people's files.

/// The maximum number of characters in a message about a file.
const MESSAGE_MAX: usize = 600;
/// How many of them come from the end, which says how to fix the problem.
const END: usize = 200;

/// Shortens a message that's too long to read, by keeping its beginning and its end.
pub fn shorten(message: String) -> String {
    let count = message.chars().count();
    if count <= MESSAGE_MAX {
        return message;
    }
    let begin = message.chars().take(MESSAGE_MAX - END);
    begin.chain(" … ".chars()).chain(message.chars().skip(count - END)).collect()
}

#[cfg(test)]
mod tests {
    use super::shorten;

    #[test]
    fn a_long_message_keeps_its_beginning_and_its_end() {
        let long = format!("steps[3]: “{}” is too much: shorten it", "é".repeat(9_000));
        let short = shorten(long);
        assert!(short.starts_with("steps[3]: “éé") && short.ends_with("éé” is too much: shorten it"), "{short}");
        assert!(short.chars().count() < 610, "{short}");
        assert_eq!(shorten("as it is".to_owned()), "as it is");
    }
}
