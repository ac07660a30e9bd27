//! Measures and wraps text, which SVG can't do by itself.

use std::{cell::RefCell, collections::BTreeMap};

use crate::typography::phrases;

thread_local! {
    /// The widths that were measured, by font size and boldness.
    static WIDTHS: RefCell<BTreeMap<(u8, bool), Widths>> = const { RefCell::new(BTreeMap::new()) };
}

/// The widths of characters. Most are ASCII, which is faster to look up in a list.
struct Widths {
    ascii: Vec<Option<f64>>,
    others: BTreeMap<char, f64>,
}

/// The width of a text in the reader's font.
pub fn text_width(text: &str, size: f64, bold: bool) -> f64 {
    // Native tests have no fonts.
    let measure =
        |c| if cfg!(target_arch = "wasm32") { crate::browser::char_width(c, size, bold) } else { 0.55 * size };
    WIDTHS.with_borrow_mut(|fonts| {
        let Widths { ascii, others } = fonts
            .entry((size as u8, bold))
            .or_insert_with(|| Widths { ascii: vec![None; 128], others: BTreeMap::new() });
        let width = |c| match ascii.get_mut(c as usize) {
            Some(known) => *known.get_or_insert_with(|| measure(c)),
            None => *others.entry(c).or_insert_with(|| measure(c)),
        };
        text.chars().map(width).sum()
    })
}

/// Breaks a text between words into lines of at most `width` pixels. The lines have about the same length, so that no
/// single word is left at the end. A word that's too long gets its own line.
pub fn wrap(text: &str, width: f64, size: f64, bold: bool) -> Vec<String> {
    let measure = |text| Phrase {
        text,
        width: text_width(text, size, bold),
        trimmed_width: text_width(text.trim_end(), size, bold),
    };
    let phrases: Vec<Phrase<'_>> = phrases(text).map(measure).collect();
    let (count, mut width) = (fill(&phrases, width).count(), width);
    let fits =
        |width| fill(&phrases, width).count() <= count && phrases.iter().all(|phrase| phrase.trimmed_width <= width);
    while count > 1 && width > size && fits(width - size / 2.0) {
        width -= size / 2.0;
    }
    let join = |line: &[Phrase<'_>]| line.iter().map(|phrase| phrase.text).collect::<String>().trim_end().to_owned();
    fill(&phrases, width).map(join).collect()
}

/// A part of a text that has to stay on one line, with the space after it.
struct Phrase<'a> {
    text: &'a str,
    width: f64,
    trimmed_width: f64,
}

/// Puts phrases on as few lines as possible.
fn fill<'a>(phrases: &'a [Phrase<'a>], width: f64) -> impl Iterator<Item = &'a [Phrase<'a>]> {
    let mut used = 0.0;
    phrases.chunk_by(move |last, next| {
        let fits = used + last.width + next.trimmed_width <= width;
        used = if fits { used + last.width } else { 0.0 };
        fits
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_caption_breaks_between_words() {
        assert_eq!(wrap("follower, voted n3", 60.0, 12.0, true), ["follower,", "voted n3"]);
        assert_eq!(wrap("跟随者，已投票", 30.0, 12.0, true), ["跟随者，", "已投票"]);
        assert_eq!(wrap("follower", 10.0, 12.0, true), ["follower"]);
        assert_eq!(wrap("waiting for an answer from n1", 180.0, 12.0, true), ["waiting for an", "answer from n1"]);
    }
}
