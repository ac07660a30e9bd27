//! Leaves sections and parts out of a Markdown file.

use super::{sections::heading, without_comments};

/// What [`excerpt`] calls the explanations of a question's answers.
pub const EXPLANATION: &str = ">";

/// The lines that `keep` wants. It gets their section's ID, and their part, such as `Note (save)`. The part is empty for
/// a section's title and introduction. Everything before the first section stays, and comments don't.
pub fn excerpt(markdown: &str, keep: impl Fn(&str, &str) -> bool) -> Vec<String> {
    let markdown = without_comments(markdown);
    let (mut section, mut part, mut is_fenced, mut is_explanation) = (None, "", false, false);
    let mut lines = Vec::new();
    for line in markdown.lines() {
        is_fenced ^= line.trim_start().starts_with("```");
        match heading(line).filter(|_| !is_fenced) {
            Some((2, id)) => (section, part) = (Some(id), ""),
            Some((4, name)) => part = name,
            _ => {}
        }
        let goes_on = is_explanation && !line.starts_with(['-', '*', '+']);
        is_explanation = part == "Question" && (line.starts_with('>') || goes_on);
        if section.is_none_or(|id| keep(id, part) && (!is_explanation || keep(id, EXPLANATION))) {
            lines.push(line.to_owned());
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_wanted_sections_parts_and_explanations_stay() {
        let text =
            "# T\n## a\n```\n## b\n```\n#### Hint\nh\n#### Question\n- (x) x\n> (x) why\nand why\n- (y) y\n## b\nb";
        let kept = excerpt(text, |section, part| section == "a" && !["Hint", EXPLANATION].contains(&part));
        assert_eq!(kept.join("\n"), "# T\n## a\n```\n## b\n```\n#### Question\n- (x) x\n- (y) y");
    }
}
