//! A lesson's text as HTML, for the lesson's own page.

use maud::{Html, html};
use quorum_lesson::prose::{Block, Inline};
use quorum_text::name;

pub fn blocks(content: &[Block]) -> Html {
    html! {
        @for block in content {
            @match block {
                Block::Paragraph(text) => { p { (inlines(text)) } }
                Block::Quote(quoted) => { blockquote { (blocks(quoted)) } }
                Block::Code(text) => { pre { code { (text) } } }
                Block::List { numbered: true, items } => { ol { @for item in items { li { (blocks(item)) } } } }
                Block::List { items, .. } => { ul { @for item in items { li { (blocks(item)) } } } }
            }
        }
    }
}

pub fn inlines(line: &[Inline]) -> Html {
    html! {
        @for inline in line {
            @match inline {
                Inline::Text(text) | Inline::Term { text, .. } => { (text) }
                Inline::Code(text) => { code { (text) } }
                Inline::Emphasis(text) => { em { (inlines(text)) } }
                Inline::Strong(text) => { b { (inlines(text)) } }
                Inline::Break => { br; }
                Inline::Link { href, text } => { a href=(href) rel="noreferrer" { (inlines(text)) } }
                Inline::Node(id) => { b { (name(id)) } }
                Inline::Kind(kind) => { span.kind { (name(kind)) } }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_authors_text_never_becomes_html() {
        let text = vec![Inline::Text("<script>".to_owned())];
        let link = Inline::Link { href: "https://a.b/\" onclick=\"c".to_owned(), text };
        assert_eq!(
            blocks(&[Block::Paragraph(vec![link])]).into_string(),
            r#"<p><a href="https://a.b/&quot; onclick=&quot;c" rel="noreferrer">&lt;script&gt;</a></p>"#
        );
    }
}
