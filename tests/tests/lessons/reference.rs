//! Generates `docs/teaching/reference.md` from the code. `UPDATE_GOLDENFILES=1` writes it.

use quorum_dispatch::protocols;
use quorum_dispatch::schema::predicates;
use quorum_kernel::{LabProtocol, Mode, Text};
use quorum_lesson::schema::PredicateDoc;
use quorum_lesson_runner::facts;
use quorum_protocols::{Visitor, visit};
use quorum_scene::{ProtocolView, SettingView};
use quorum_text::say;

use super::{assert_current, teaching};

#[test]
fn the_reference_is_current() {
    let conditions: Vec<_> = protocols().iter().flat_map(|view| predicates(&view.id)).collect();
    let is_general = |doc: &&PredicateDoc| conditions.iter().all(|all| all.contains(doc));
    let mut text =
        "# Reference\n\nThe names that a lesson can use with each protocol. This page is generated from the code. The \
                    [guide](README.md) explains the format.\n\n## All protocols\n"
            .to_owned();
    text += &condition_table(conditions[0].iter().filter(is_general));
    text += &table("fact for stakes", facts::OF_CLIENTS.into_iter().map(|(name, about)| (name, about.to_owned())));
    for (view, own) in protocols().iter().zip(&conditions) {
        text += &visit(&view.id, Section(view)).expect("it's registered");
        text += &condition_table(own.iter().filter(|doc| !is_general(doc)));
    }
    assert_current(&teaching("reference.md"), &text);
}

struct Section<'a>(&'a ProtocolView);

impl Visitor for Section<'_> {
    type Output = String;

    fn visit<P: LabProtocol>(self) -> String {
        let ProtocolView { id, title, choice, settings, mutants, .. } = self.0;
        let scenario = format!(
            r#"{{ "protocol": "{id}", "servers": {}, "clients": {}, "seed": "1" }}"#,
            choice.servers, choice.clients
        );
        let messages: Vec<String> = P::legend().iter().map(|(_, name)| format!("`{{{{{}}}}}`", say(name))).collect();
        let safety = P::properties().iter().filter(|property| property.mode == Mode::Always);
        [
            format!("\n## {}\n\n- Scenario: `{scenario}`\n- Messages: {}\n", say(title), messages.join(", ")),
            format!("- Sample requests: `{}`\n", P::sample_requests().join("`, `")),
            table(
                "safety property",
                safety.map(|property| (property.id, say(&Text::new(format!("{id}-{}", property.id))))),
            ),
            table("buggy variant (`mutant`)", mutants.iter().map(|(id, about)| (id.as_str(), say(about)))),
            table("setting (`options`)", settings.iter().map(|view| (view.setting.id, setting(view)))),
            table("fact for stakes", P::FACTS.iter().map(|(name, about)| (*name, (*about).to_owned()))),
        ]
        .concat()
    }
}

fn setting(SettingView { setting, title, values }: &SettingView) -> String {
    let names: String =
        (setting.min..).zip(values).map(|(value, name)| format!("<br>{value}: {}", say(name))).collect();
    format!("{} ({} to {}, default {}){names}", say(title), setting.min, setting.max, setting.default)
}

fn condition_table<'a>(conditions: impl Iterator<Item = &'a PredicateDoc>) -> String {
    let row = |doc: &'a PredicateDoc| {
        let mut text = doc.about.clone();
        text.extend(doc.takes.iter().map(|takes| format!(" Takes {takes}.")));
        for argument in &doc.arguments {
            let required = if argument.is_required { ", required" } else { "" };
            text += &format!("<br>`{}` ({}{required}): {}", argument.name, argument.takes, argument.about);
        }
        (doc.name.as_str(), text)
    };
    table("condition", conditions.map(row))
}

fn table<'a>(title: &str, rows: impl Iterator<Item = (&'a str, String)>) -> String {
    let rows: String = rows.map(|(name, about)| format!("| `{name}` | {} |\n", about.replace('|', "\\|"))).collect();
    if rows.is_empty() { rows } else { format!("\n| {title} | meaning |\n|---|---|\n{rows}") }
}
