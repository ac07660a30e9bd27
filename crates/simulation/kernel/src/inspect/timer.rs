//! What a timer is for, so that captions can say it.

use serde::{Deserialize, Serialize};

use crate::NodeId;

/// What a timer is for. See [`Inspect::describe_timer`](crate::Inspect::describe_timer).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TimerPurpose {
    /// Its node waits for another node: “waits 20 ms for n2”.
    AwaitsNode(NodeId),
    /// A key expires with it: “expires in 20 ms”.
    ExpiresKey,
    /// Any other timer, with the name that the stage shows: “election in 20 ms”.
    Named(String),
}

impl TimerPurpose {
    /// The default for a timer with this label. If its only argument is a node, as in `silence n2`, it waits for that
    /// node. Otherwise, its name is the label without the numbers at its end: `patience` for `patience 3`.
    pub fn of_label(label: &str) -> Self {
        let is_number = |letter: char| letter == ' ' || letter.is_ascii_digit();
        match label.split_once(' ').and_then(|(_, argument)| argument.parse().ok()) {
            Some(node) => Self::AwaitsNode(node),
            None => Self::Named(label.trim_end_matches(is_number).to_owned()),
        }
    }
}
