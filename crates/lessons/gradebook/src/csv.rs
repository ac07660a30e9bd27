//! Writes CSV that spreadsheets can open safely.

/// A spreadsheet that expects one of these between cells splits ours there, even inside of our quotes.
const SEPARATORS: [char; 8] = [',', ';', ':', '|', '\t', ' ', '\r', '\n'];
/// The characters that begin a formula.
const SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

pub(super) fn csv_line(cells: &[String]) -> String {
    cells.iter().map(|cell| csv_cell(cell)).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Whether a text is a formula, or has a part that becomes one with some separator.
pub(super) fn is_formula(text: &str) -> bool {
    parts(text).any(|(_, is_formula)| is_formula)
}

/// Splits a text after each separator, and says whether each part can begin a formula.
fn parts(text: &str) -> impl Iterator<Item = (&str, bool)> {
    let mut follows_word = false;
    text.split_inclusive(SEPARATORS).map(move |part| {
        let visible = part.trim_start_matches(|c: char| c.is_whitespace() || c == '"');
        // The dash in `3 - Locks` is in the middle of a cell, or it's a whole cell if spaces separate them.
        let is_lone_sign = follows_word && part.strip_prefix(SIGNS) == Some(" ");
        follows_word = part.ends_with(' ') && (follows_word || !visible.is_empty());
        (part, visible.starts_with(SIGNS) && !is_lone_sign)
    })
}

/// Quotes a cell. An apostrophe keeps spreadsheets from running a student's text as a formula.
fn csv_cell(text: &str) -> String {
    let parts = parts(text).flat_map(|(part, is_formula)| [if is_formula { "'" } else { "" }, part]);
    format!("\"{}\"", parts.collect::<String>().replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_separator_leaves_a_formula() {
        for separator in [",", ";", "\t", "|", " ", "\n", "; ", ";\"", ";\u{a0}"] {
            for sign in ['=', '+', '-', '@'] {
                let line = csv_line(&[format!("{sign}1{separator}{sign}3+3{separator}")]);
                let cells = line.split(&separator[..1]).map(|cell| cell.trim_start_matches(['"', ' ', '\u{a0}']));
                assert_eq!(cells.filter(|cell| cell.starts_with(sign)).count(), 0, "{line}");
            }
        }
    }

    #[test]
    fn a_lone_sign_only_stays_after_a_word() {
        for text in ["Homework 3 - Locks (4711)", "Lab 2  + bonus", "Ada - Lovelace - final.json"] {
            assert_eq!((csv_cell(text), is_formula(text)), (format!("\"{text}\""), false));
        }
        for (text, expected) in [
            ("- 1+1", "'- 1+1"),
            (" = 1+1", " '= 1+1"),
            ("a; = 1+1", "a; '= 1+1"),
            ("a;\u{a0} = 1+1", "a;\u{a0} '= 1+1"),
            ("a;\" = 1+1", "a;\"\" '= 1+1"),
            ("a\n- 1+1", "a\n'- 1+1"),
            ("a - =1+1", "a - '=1+1"),
            ("a -1+1", "a '-1+1"),
            ("a -", "a '-"),
        ] {
            assert_eq!((csv_cell(text), is_formula(text)), (format!("\"{expected}\""), true));
        }
    }

    #[test]
    fn ordinary_names_and_addresses_stay() {
        for text in ["Lovelace, Ada", "Anne-Marie O’Neil", "ada+lab@example.edu", "2027-01-05 10:30", "张伟"] {
            assert_eq!(csv_cell(text), format!("\"{text}\""));
        }
    }
}
