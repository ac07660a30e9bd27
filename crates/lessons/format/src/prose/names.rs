//! The list below `#### Names`: what the page calls a lesson's nodes, messages, values, stakes and buttons.

use serde::{Deserialize, Serialize};

use super::{fault::ProseFault, markup::Findings};

/// The maximum number of names in one list.
const NAMES_MAX: usize = 100;
/// The maximum length of a name, in characters.
const NAME_MAX: usize = 60;
/// The same for the name of a node, which has to fit into its circle.
const NODE_NAME_MAX: usize = 8;

/// IDs such as `c1`, each with its name in the language of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Names(pub Vec<(String, String)>);

impl Names {
    /// The name for an ID, if there is one.
    pub fn get(&self, id: &str) -> Option<&str> {
        self.0.iter().find(|(other, _)| other == id).map(|(_, name)| name.as_str())
    }

    /// Reads lines of the form `- (id) Name`. `line` is the number of the first one.
    pub(super) fn read(text: &str, line: u32, findings: &mut Findings) -> Self {
        let mut names = Vec::new();
        for (number, line) in (line..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let Some((id, name)) = entry(line).filter(|_| names.len() < NAMES_MAX) else {
                findings.push(ProseFault::BadName(NAME_MAX, NODE_NAME_MAX).at(number));
                break;
            };
            names.push((id.to_owned(), name.to_owned()));
        }
        Self(names)
    }
}

fn entry(line: &str) -> Option<(&str, &str)> {
    let (id, name) = line.strip_prefix(['-', '*', '+'])?.trim_start().strip_prefix('(')?.split_once(')')?;
    let longest = if id.parse::<quorum_kernel::NodeId>().is_ok() { NODE_NAME_MAX } else { NAME_MAX };
    (1..=longest).contains(&name.trim().chars().count()).then_some((id, name.trim()))
}
