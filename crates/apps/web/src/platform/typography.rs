//! Counts and splits text in a way that also works for Chinese, which has wide characters and no spaces between words.

/// Chinese, Japanese and Korean characters start at U+2E80, and are as wide as two Latin letters.
fn is_wide(c: char) -> bool {
    c >= '\u{2E80}'
}

/// Whether a line can break next to this character.
pub fn separates_words(c: char) -> bool {
    c.is_whitespace() || is_wide(c) && c.is_alphabetic()
}

/// The length of a text, in Latin letters.
pub fn columns(text: &str) -> usize {
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}

/// The number of words in a text. Three Chinese characters take about as long to read as two English words.
pub fn word_count(text: &str) -> usize {
    let wide = text.chars().filter(|c| is_wide(*c) && c.is_alphabetic()).count();
    text.split(|c| c == ' ' || is_wide(c)).filter(|word| !word.is_empty()).count() + wide * 2 / 3
}

/// Removes each space between two Chinese characters. A template has spaces around a name, which only a Latin one needs.
pub fn without_chinese_gaps(text: &str) -> String {
    // Korean comes later in Unicode, and has spaces between its words.
    let is_chinese = |c: char| ('\u{3000}'..='\u{9FFF}').contains(&c);
    let mut joined = String::new();
    for (index, part) in text.split(' ').enumerate() {
        if index > 0 && !(joined.ends_with(is_chinese) && part.starts_with(is_chinese)) {
            joined.push(' ');
        }
        joined.push_str(part);
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_latin_name_keeps_its_spaces() {
        assert_eq!(without_chinese_gaps("现在 裁判 告诉 Ada 了。 它 崩溃了。"), "现在裁判告诉 Ada 了。它崩溃了。");
    }

    #[test]
    fn chinese_is_measured_by_its_characters() {
        assert_eq!((columns("n1 votes"), word_count("n1 votes for n3")), (8, 4));
        assert_eq!((columns("n1 投票。"), word_count("n1 删除了日志条目，随后崩溃")), (9, 8));
    }
}
