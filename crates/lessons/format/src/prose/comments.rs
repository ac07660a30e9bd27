//! Removes an author's comments from Markdown. They aren't shown, so they can have solutions.

/// The text without `<!-- … -->` and `[//]: # (…)`, except in code. Every line keeps its number.
pub fn without_comments(markdown: &str) -> String {
    let (mut kept, mut rest) = (String::new(), markdown);
    let mut has_ends = true;
    while let Some(first) = rest.chars().next() {
        let line = || rest.split('\n').next().unwrap_or_default();
        let starts_line = || kept.trim_end_matches(' ').chars().next_back().is_none_or(|last| last == '\n');
        let (length, is_comment) = match first {
            '`' => (code_length(rest, line(), starts_line()), false),
            '<' if has_ends && rest.starts_with("<!--") => {
                let end = rest[2..].find("-->");
                has_ends = end.is_some();
                end.map_or((1, false), |end| (end + 5, true))
            }
            '[' if starts_line() && ["[//]:", "[comment]:"].iter().any(|it| rest.starts_with(it)) => {
                (line().len(), true)
            }
            _ => (first.len_utf8(), false),
        };
        let (part, after) = rest.split_at(length);
        kept.extend(part.chars().filter(|c| !is_comment || *c == '\n'));
        rest = after;
    }
    kept
}

/// The length of the block or the span of code at the start of `rest`, or of its backticks if it isn't one.
fn code_length(rest: &str, line: &str, starts_line: bool) -> usize {
    let ticks = &line[..line.len() - line.trim_start_matches('`').len()];
    let within = if starts_line && ticks.len() >= 3 { rest } else { line };
    within[ticks.len()..].find(ticks).map_or(ticks.len(), |end| end + 2 * ticks.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_go_and_code_stays() {
        for (text, expected) in [
            ("a <!-- b --> c <!--> d", "a  c  d"),
            ("a\n<!-- b\n## c\n-->\nd", "a\n\n\n\nd"),
            ("[//]: # (b)\n[a](#/c) ` <!-- d -->", "\n[a](#/c) ` "),
        ] {
            assert_eq!(without_comments(text), expected);
        }
        for text in ["`<!-- a -->`", "```html\n<!-- a -->\n```", "a <!-- b", "a [//]: b"] {
            assert_eq!(without_comments(text), text);
        }
    }
}
