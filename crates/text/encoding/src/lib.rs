//! Turns bytes into text. The tables of the older encodings have 170 KB, so the page only gets them with the worker for files.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;
use quorum_kernel::{Text, text};
use quorum_sim::saved::{check_is_text, with_line_feeds};

/// Reads UTF-8, UTF-16 with a byte order mark, or an older encoding such as Windows-1252 or GBK. Lines end with
/// LF or CR LF afterward.
///
/// # Errors
/// If the file isn't text, or has bytes that its encoding doesn't allow.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, Text> {
    check_is_text(bytes)?;
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    // The detector would be slow for a long history. Without input, it says UTF-8, and `decode` follows a byte order mark.
    if has_unknown_encoding(bytes) {
        detector.feed(bytes, true);
    }
    let (text, _, is_damaged) = detector.guess(None, Utf8Detection::Allow).decode(bytes);
    let text = with_line_feeds(text);
    if is_damaged {
        let line = text.chars().take_while(|c| *c != char::REPLACEMENT_CHARACTER).filter(|c| *c == '\n').count() + 1;
        return Err(text!("saved-encoding", line));
    }
    Ok(text)
}

/// Whether [`decode`] has to guess the encoding. In a short text, the guess can be wrong.
pub fn has_unknown_encoding(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_none() && str::from_utf8(bytes).is_err()
}
