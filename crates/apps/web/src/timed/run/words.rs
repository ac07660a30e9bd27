//! The words for nodes, links and messages: their moves, their cuts and their fields.

use quorum_kernel::inspect::{Field, FieldValue};
use quorum_lesson::{CLOCK_BACK_MS, controls::Control};
use quorum_scene::{LinkView, NodeView};
use quorum_text::{name, say};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageAction {
    /// The button's text.
    pub words: String,
    /// What it does, such as `crash n1`.
    pub label: String,
}

pub fn words_on_node(node: &NodeView, Control { label, is_typed }: &Control) -> String {
    if let Some((words, _)) = node.request.as_ref().filter(|(_, request)| request == label) {
        return say(words);
    }
    let mut parts = label.splitn(3, ' ');
    let (verb, detail) = (parts.next().unwrap_or_default(), parts.nth(1).unwrap_or_default().to_owned());
    match verb {
        "invoke" if *is_typed => t!("screen-own-request"),
        "invoke" => name(&detail),
        "fire" => t!("button-fire", timer = detail),
        "clock" => t!("button-clock-back", ms = CLOCK_BACK_MS),
        "crash" => t!("button-crash"),
        "wipe" => t!("button-wipe"),
        "restart" => t!("button-restart"),
        "pause" => t!("button-pause"),
        "resume" => t!("button-resume"),
        "isolate" => t!("button-isolate"),
        "rejoin" => t!("button-rejoin"),
        other => other.to_owned(),
    }
}

pub fn of_link(link: &LinkView) -> Vec<StageAction> {
    let LinkView { a, b, .. } = *link;
    let cut = |Control { label, .. }| {
        let one_way = [(a, b), (b, a)].into_iter().find(|(from, to)| label == format!("cut {from}>{to}"));
        let words = one_way.map_or_else(|| t!("button-cut"), |(from, to)| t!("button-cut-from", from = from, to = to));
        StageAction { words, label }
    };
    let heal = |Control { label, .. }| StageAction { words: t!("button-heal"), label };
    link.controls("cut").into_iter().map(cut).chain(link.controls("heal").into_iter().map(heal)).collect()
}

/// A link's description for screen readers.
pub fn link_label(&LinkView { a, b, cut_ab, cut_ba }: &LinkView) -> String {
    match (cut_ab, cut_ba) {
        (false, false) => t!("stage-link", a = a, b = b),
        (true, true) => t!("stage-link-cut", a = a, b = b),
        (true, false) => t!("stage-link-cut-from", from = a, to = b),
        (false, true) => t!("stage-link-cut-from", from = b, to = a),
    }
}

/// A field's value on one line.
pub fn field_text(field: &Field) -> String {
    match &field.value {
        FieldValue::One(value) => value.clone(),
        FieldValue::Many(values) => format!("{{{}}}", values.join(", ")),
        FieldValue::Fields(fields) => field_list(fields, " ", ", "),
    }
}

/// The names and values of several fields on one line.
pub fn field_list(fields: &[Field], after_name: &str, between: &str) -> String {
    Vec::from_iter(fields.iter().map(|field| format!("{}{after_name}{}", field.name, field_text(field)))).join(between)
}
