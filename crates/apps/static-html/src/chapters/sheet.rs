//! A protocol's rule sheet, in the words of its own text.

use maud::{Html, html};
use quorum_kernel::Text;
use quorum_text::say;
use serde::Deserialize;

#[derive(Default, Deserialize)]
pub struct Sheet {
    /// How the names of the protocol's texts begin.
    texts: String,
    /// The IDs of its rules.
    pub rules: Vec<String>,
}

impl Sheet {
    fn text(&self, end: &str) -> String {
        say(&Text::new(format!("{}-{end}", self.texts)))
    }

    /// A rule's title, without its period.
    pub fn title(&self, id: &str) -> String {
        self.text(&format!("rule-{id}")).trim_end_matches(['.', '。']).to_owned()
    }

    pub fn about(&self, id: &str) -> String {
        self.text(&format!("rule-{id}-about"))
    }

    pub fn draw(&self, prefix: &str) -> Html {
        html! {
            div.sheet {
                p { (self.text("rules-state")) }
                ul {
                    @for id in &self.rules {
                        li id={ (prefix) "rule-" (id) } { b { (self.text(&format!("rule-{id}"))) } " " (self.about(id)) }
                    }
                }
            }
        }
    }
}
