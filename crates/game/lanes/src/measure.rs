//! Measures text, and breaks it into lines. The page paints exactly these lines, so a native test knows what fits.

/// The advances of the characters from space to `~` in `www/fonts/figtree.woff2` at weight 600, in hundredths of an em.
const PLAIN_WIDTHS: [u8; 95] = [
    25, 31, 38, 63, 56, 81, 65, 23, 37, 37, 49, 63, 25, 42, 24, 42, 65, 42, 58, 56, 63, 58, 58, 55, 62, 58, 29, 29, 63,
    63, 63, 51, 100, 70, 62, 73, 70, 59, 55, 75, 75, 29, 54, 65, 53, 86, 78, 79, 60, 79, 64, 61, 58, 71, 72, 98, 66,
    63, 64, 34, 42, 34, 57, 44, 25, 53, 60, 55, 60, 56, 39, 60, 57, 25, 29, 52, 24, 87, 57, 59, 60, 59, 37, 47, 40, 57,
    55, 82, 52, 56, 49, 40, 26, 40, 63,
];
/// The same for `www/fonts/shantell.woff2`.
const HAND_WIDTHS: [u8; 95] = [
    35, 30, 50, 98, 70, 96, 67, 28, 47, 46, 51, 70, 29, 51, 30, 41, 70, 45, 70, 70, 70, 63, 70, 70, 70, 70, 30, 30, 70,
    70, 70, 51, 90, 76, 62, 62, 70, 66, 58, 79, 73, 56, 63, 67, 55, 101, 79, 74, 62, 76, 73, 57, 63, 68, 70, 99, 66,
    62, 63, 49, 41, 49, 61, 70, 36, 67, 62, 53, 68, 59, 39, 64, 66, 30, 29, 63, 34, 90, 65, 64, 59, 62, 52, 52, 47, 62,
    59, 90, 56, 60, 62, 54, 32, 54, 70,
];

/// A typeface and a size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Font {
    /// Whether it looks handwritten, as names and speech do.
    pub is_hand: bool,
    /// Its size in pixels.
    pub size: i32,
}

/// The smallest text on the board.
pub const SMALL: Font = Font::plain(12);

impl Font {
    pub(crate) const fn plain(size: i32) -> Self {
        Self { is_hand: false, size }
    }

    pub(crate) const fn hand(size: i32) -> Self {
        Self { is_hand: true, size }
    }

    /// The height of a line, in pixels.
    pub fn line_height(self) -> i32 {
        self.size * 6 / 5
    }

    /// The width of one line, in pixels.
    pub fn width(self, text: &str) -> i32 {
        let widths = if self.is_hand { &HAND_WIDTHS } else { &PLAIN_WIDTHS };
        let advance = |letter: char| match letter {
            ' '..='~' => i32::from(widths[letter as usize - 32]),
            '‘' | '’' | '·' | '\u{A0}' => 36,
            '“' | '”' => 52,
            '\u{A1}'..='\u{52F}' | '–' | '−' => 72,
            _ => 100,
        };
        (text.trim_end().chars().map(advance).sum::<i32>() * self.size + 99) / 100
    }

    /// The narrowest width into which a text can be broken.
    pub(crate) fn narrowest(self, text: &str) -> i32 {
        words(text).map(|word| self.width(word)).max().unwrap_or(0)
    }

    /// Breaks a text into as few lines as possible, of similar lengths. A word that's too wide for a line is divided.
    pub(crate) fn wrap(self, text: &str, width: i32) -> Vec<String> {
        let lines = self.fill(text, width);
        if lines.len() == 1 {
            return lines;
        }
        let even = (self.width(text) / lines.len() as i32).max(self.narrowest(text));
        let mut narrower = (even..width).step_by(8).map(|width| self.fill(text, width));
        narrower.find(|it| it.len() == lines.len()).unwrap_or(lines)
    }

    fn fill(self, text: &str, width: i32) -> Vec<String> {
        let mut lines = vec![String::new()];
        let mut add = |part: &str| match lines.last_mut() {
            Some(line) if line.is_empty() || self.width(&format!("{line}{part}")) <= width => line.push_str(part),
            _ => lines.push(part.to_owned()),
        };
        for word in words(text) {
            if self.width(word) <= width {
                add(word);
            } else {
                word.split_inclusive(|_| true).for_each(&mut add);
            }
        }
        lines
    }
}

/// The parts between which a line can break, each with the space after it.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = text;
    core::iter::from_fn(move || {
        let mut pairs = rest.chars().zip(rest.char_indices().skip(1));
        let end = pairs.find(|(before, (_, after))| can_break(*before, *after)).map_or(rest.len(), |(_, (at, _))| at);
        let word;
        (word, rest) = rest.split_at(end);
        (!word.is_empty()).then_some(word)
    })
}

/// Chinese can break anywhere, except inside its punctuation. A name such as `AppendEntries` can break before a capital.
fn can_break(before: char, after: char) -> bool {
    let is_chinese = |letter: char| letter >= '\u{2E80}';
    if " ，。！？：；、）”’…!?.,:;)".contains(after) || "（“‘(".contains(before) {
        return false;
    }
    before == ' '
        || is_chinese(before)
        || is_chinese(after)
        || before.is_lowercase() && (after.is_uppercase() || after == '(')
        || before == '-' && after.is_alphabetic()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_break_between_words_and_never_before_punctuation() {
        let wrap = |text: &str, width| SMALL.wrap(text, width).join("|");
        assert_eq!(wrap("I vote for Oslo.", 200), "I vote for Oslo.");
        assert_eq!(wrap("I vote for Oslo.", 70), "I vote |for Oslo.");
        assert_eq!(wrap("AppendEntries", 60), "Append|Entries");
        assert_eq!(wrap("我投Oslo。好！", 40), "我投|Oslo。|好！");
    }

    #[test]
    fn no_line_is_wider_than_its_room() {
        for width in 14..120 {
            for line in SMALL.wrap("Unterschleißheim votes for 披萨，再来一份！", width) {
                assert!(SMALL.width(&line) <= width, "{line} in {width}");
            }
        }
    }
}
