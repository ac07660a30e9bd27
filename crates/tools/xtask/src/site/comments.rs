//! Removes the comments from styles, scripts and translations, which every visitor would otherwise download.

/// Also removes the spaces around punctuation. That's only safe while no string has such punctuation.
pub fn out_of_css(css: &str) -> String {
    const SHORTER: [(&str, &str); 7] =
        [(" { ", "{"), ("; }", "}"), ("; ", ";"), (": ", ":"), (", ", ","), ("} ", "}"), (" }", "}")];
    let mut parts = css.split("/*");
    let first = parts.next().unwrap_or_default();
    let code = parts.fold(first.to_owned(), |kept, part| kept + part.split_once("*/").map_or("", |(_, after)| after));
    let line = Vec::from_iter(code.split_ascii_whitespace()).join(" ");
    SHORTER.iter().fold(line, |line, (long, short)| line.replace(long, short))
}

/// In Fluent, a line of text that starts with `#` has to be indented.
pub fn out_of_catalog(catalog: &str) -> String {
    catalog.split_inclusive('\n').filter(|line| !line.starts_with('#')).collect()
}

/// Removes comments that begin a line, and the indentation. That's only safe while no string of several lines has a line
/// that looks like a comment, or needs its indentation.
pub fn out_of_script(script: &str) -> String {
    let (mut kept, mut is_in_block) = (String::new(), false);
    for line in script.lines().map(str::trim) {
        is_in_block |= line.starts_with("/*");
        let code = match line.split_once("*/").filter(|_| is_in_block) {
            Some((_, after)) => {
                is_in_block = false;
                after.trim_start()
            }
            None if is_in_block => "",
            None => line,
        };
        if !code.is_empty() && !code.starts_with("//") {
            kept.extend([code, "\n"]);
        }
    }
    kept
}

/// Like [`out_of_script`], and also removes the spaces around punctuation wherever no string or regular expression can be:
/// before a line's first quote or slash, and after its last one.
pub fn and_spaces_out_of_script(script: &str) -> String {
    const QUOTES: [char; 4] = ['"', '\'', '`', '/'];
    let (mut kept, mut has_long_string) = (String::new(), false);
    for line in out_of_script(script).lines() {
        // After the start of a string of several lines, any line can be text.
        has_long_string |= line.matches('`').count() % 2 == 1;
        let (start, end) = line.find(QUOTES).zip(line.rfind(QUOTES)).unwrap_or_default();
        if has_long_string {
            kept += line;
        } else {
            kept.extend([&without_spaces(&line[..start]), &line[start..end], &without_spaces(&line[end..])]);
        }
        kept.push('\n');
    }
    kept
}

fn without_spaces(code: &str) -> String {
    let tighten = |code: String, mark: char| Vec::from_iter(code.split(mark).map(str::trim)).join(&mark.to_string());
    "=,;:?{}()<>&|*".chars().fold(code.to_owned(), tighten)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_catalog_keeps_text_that_looks_like_a_comment() {
        assert_eq!(super::out_of_catalog("# Ranks\nfirst =\n    # 1\n## More\n"), "first =\n    # 1\n");
    }

    #[test]
    fn a_style_sheet_keeps_the_spaces_that_mean_something() {
        let css = "/* one */\n@media (width: 1px) {\n  a :is(b, i) { top: calc(1px + 2%); margin: 0 auto; }\n}\n";
        assert_eq!(super::out_of_css(css), "@media (width:1px){a :is(b,i){top:calc(1px + 2%);margin:0 auto}}");
    }

    #[test]
    fn a_script_keeps_the_spaces_in_its_strings() {
        let script = "let a  = b ? c - -1 : 2;\nf(a, 'b, c', /d, e/, { g });\nh = `i, j\nk, l\n`;";
        let short = "let a=b?c - -1:2;\nf(a,'b, c', /d, e/,{g});\nh = `i, j\nk, l\n`;\n";
        assert_eq!(super::and_spaces_out_of_script(script), short);
        // `--from` gets scripts that went through this already, and they have to stay the same.
        assert_eq!(super::and_spaces_out_of_script(short), short);
    }

    #[test]
    fn a_script_keeps_all_of_its_code() {
        let script = "// one\n/**\n * two\n */\n  go('https://a/*');\r\n\n/** @type {A} */ (a).b();\nc(/* d */ e);";
        assert_eq!(super::out_of_script(script), "go('https://a/*');\n(a).b();\nc(/* d */ e);\n");
    }
}
