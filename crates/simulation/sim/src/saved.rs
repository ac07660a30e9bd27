//! Files as people save them: of the wrong kind, or with the liberties that editors allow in JSON.

use std::{borrow::Cow, ops::Range};

use jsonc_parser::{Scanner, ScannerOptions, tokens::Token};
use quorum_kernel::Text;

/// Refuses a file that isn't plain text in any encoding.
///
/// # Errors
/// The error says which kind of file it is.
pub fn check_is_text(bytes: &[u8]) -> Result<(), Text> {
    match bytes {
        [b'%', b'P', b'D', b'F', ..] => Err(Text::new("saved-pdf")),
        [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Err(Text::new("saved-zip")),
        [b'{', b'\\', b'r', b't', b'f', ..] => Err(Text::new("saved-rich-text")),
        // Only UTF-16 has zeros.
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => Ok(()),
        _ if bytes.contains(&0) => Err(Text::new("saved-binary")),
        _ => Ok(()),
    }
}

/// The text with lines that end with LF or CR LF. Old Macs end them with CR alone, and a file that was converted for
/// Windows twice has CR CR LF.
pub fn with_line_feeds(text: Cow<'_, str>) -> Cow<'_, str> {
    if text.split('\r').skip(1).all(|rest| rest.starts_with('\n')) {
        return text;
    }
    let mut lines = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let content = line.strip_suffix('\n').map_or(line, |content| content.trim_end_matches('\r'));
        lines.extend(content.chars().map(|letter| if letter == '\r' { '\n' } else { letter }));
        lines.extend(line.ends_with('\n').then_some('\n'));
    }
    lines.into()
}

/// Turns comments, trailing commas, unusual spaces and the zeros in `1.0` into spaces. `serde_json` can then read the
/// JSON, and its errors still name the right line and column.
pub fn strict_json(json: &str) -> Cow<'_, str> {
    let json = json.trim_start_matches('\u{feff}');
    let mut strict = Cow::Borrowed(json.as_bytes());
    let mut blank = |range: Range<usize>| {
        range.filter(|at| !b" \t\r\n".contains(&json.as_bytes()[*at])).for_each(|at| strict.to_mut()[at] = b' ');
    };
    let (mut scanner, mut comma) = (Scanner::new(json, &ScannerOptions::default()), 0..0);
    loop {
        let (gap, token) = (scanner.token_end(), scanner.scan());
        let Range { start, end } = scanner.token_start()..scanner.token_end();
        blank(gap..start);
        match token {
            Ok(Some(Token::CommentLine(_) | Token::CommentBlock(_))) => blank(start..end),
            Ok(Some(Token::Comma)) => comma = start..end,
            Ok(Some(Token::CloseBrace | Token::CloseBracket)) => blank(std::mem::take(&mut comma)),
            Ok(Some(value)) => {
                comma = 0..0;
                if let Token::Number(number) = value
                    && let Some(whole) = number.trim_end_matches('0').strip_suffix('.')
                {
                    blank(start + whole.len()..end);
                }
            }
            // `serde_json` finds the same mistake, and reports it.
            Ok(None) | Err(_) => break,
        }
    }
    match strict {
        Cow::Borrowed(_) => json.into(),
        Cow::Owned(strict) => String::from_utf8(strict).expect("only whole characters were replaced").into(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    #[test]
    fn liberties_give_the_strict_value() {
        for (loose, strict) in [
            ("\u{feff}[1, // \"one\n 2, /* a\n] */ ]", "[1, 2]"),
            ("{\u{a0}\"a\":\u{3000}[1.0, -20.00, 1.05, 10, 1.0e2,],}\u{a0}", r#"{"a": [1, -20, 1.05, 10, 1.0e2]}"#),
            ("[\"“a”\", /* “ */ 1] // ”", r#"["“a”", 1]"#),
            (r#"["http://a/*b*/ 1.0,]", "\\", "\"//"] // end"#, r#"["http://a/*b*/ 1.0,]", "\\", "\"//"]"#),
        ] {
            assert_eq!(strict_json(loose).parse::<Value>().expect(loose), strict.parse::<Value>().expect(strict));
            assert!(matches!(strict_json(strict), Cow::Borrowed(_)));
        }
    }

    #[test]
    fn a_mistake_keeps_its_line_and_column() {
        for (broken, column) in [("1,,]", 10), ("1 /* a", 9), ("1 # a", 9), ("'a']", 7), ("“a”]", 7), ("1 2]", 9)] {
            let error = strict_json(&format!("[ /* é\n\n b */ {broken}")).parse::<Value>().expect_err(broken);
            assert_eq!((error.line(), error.column()), (3, column), "{broken}");
        }
    }
}
