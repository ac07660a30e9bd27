//! Measures text, which SVG can't do by itself.

use std::cell::RefCell;

use litemap::LiteMap;

thread_local! {
    /// The widths that were measured, by font size and boldness.
    static WIDTHS: RefCell<LiteMap<(u8, bool), Widths>> = const { RefCell::new(LiteMap::new_vec()) };
}

/// The widths of characters. Most are ASCII, which is faster to look up in a list.
struct Widths {
    ascii: Vec<Option<f64>>,
    others: LiteMap<char, f64>,
}

/// The width of a text in the reader's font.
pub fn text_width(text: &str, size: f64, bold: bool) -> f64 {
    // Native tests have no fonts.
    let measure = |c| {
        if cfg!(target_arch = "wasm32") { crate::platform::browser::char_width(c, size, bold) } else { 0.55 * size }
    };
    WIDTHS.with_borrow_mut(|fonts| {
        let Widths { ascii, others } = fonts
            .entry((size as u8, bold))
            .or_insert_with(|| Widths { ascii: vec![None; 128], others: LiteMap::new_vec() });
        let width = |c| match ascii.get_mut(c as usize) {
            Some(known) => *known.get_or_insert_with(|| measure(c)),
            None => *others.entry(c).or_insert_with(|| measure(c)),
        };
        text.chars().map(width).sum()
    })
}
