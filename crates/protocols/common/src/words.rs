//! Splits the texts that people type.

use std::sync::Arc;

use quorum_kernel::ParseLabelTextError;

/// The words after a request's verb, in lowercase. Punctuation separates them, and each Chinese character is a word.
///
/// # Errors
/// Returns `form`, which starts with the verb, if there are none, more than `most`, or more than ten times as many bytes.
pub fn after_verb(
    request: &str,
    form: ParseLabelTextError,
    most: usize,
) -> Result<Arc<[Arc<str>]>, ParseLabelTextError> {
    let is_verb = |(verb, _): &(&str, &str)| form.0.iter().any(|form| form.split(' ').next() == Some(*verb));
    let (_, text) = request.trim().split_once(char::is_whitespace).filter(is_verb).ok_or(form)?;
    let mut spaced = String::new();
    for letter in text.to_lowercase().chars() {
        match letter {
            '\u{3400}'..='\u{9fff}' => spaced.extend([' ', letter, ' ']),
            '\'' | '’' => {}
            _ => spaced.push(if letter.is_alphanumeric() { letter } else { ' ' }),
        }
    }
    let words: Arc<[Arc<str>]> = spaced.split_whitespace().map(Arc::from).collect();
    let is_small = words.len() <= most && words.iter().map(|word| word.len()).sum::<usize>() <= 10 * most;
    if is_small && !words.is_empty() { Ok(words) } else { Err(form) }
}
