//! The list below `#### Names`: what the page calls a lesson's nodes, messages, values, stakes and buttons.
//! `#### Moments` is such a list too, with moves as its IDs.

use quorum_game::frame::Verb;
use quorum_kernel::NodeId;
use serde::{Deserialize, Serialize};

use super::{Reference, Target, fault::ProseFault, markup::Findings};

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

    /// Reads lines of the form `- (drop n1>c1 ticket) Caption`.
    pub(super) fn read_moments(text: &str, line: u32, findings: &mut Findings) -> Self {
        let mut moments = Vec::new();
        for (number, line) in (line..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let moment = entry(line).filter(|_| moments.len() < NAMES_MAX);
            let Some(((label, caption), nodes)) = moment.and_then(|it| Some((it, nodes_of_move(it.0)?))) else {
                findings.push(ProseFault::BadMoment(NAME_MAX).at(number));
                break;
            };
            findings
                .references
                .extend(nodes.into_iter().map(|node| Reference { line: number, to: Target::Node(node) }));
            moments.push((label.to_owned(), caption.to_owned()));
        }
        Self(moments)
    }
}

/// The nodes in a move such as `drop n1>c1 ticket` or `crash n1`. `None` for any other text.
fn nodes_of_move(label: &str) -> Option<Vec<NodeId>> {
    let (verb, rest) = label.split_once(' ')?;
    let nodes = match Verb::ALL.into_iter().find(|(_, word)| *word == verb)?.0 {
        Verb::Deliver | Verb::Drop | Verb::Interrupt => {
            let (link, _) = rest.split_once(' ').filter(|(_, kind)| !kind.contains([' ', '#']))?;
            Vec::from(<[&str; 2]>::from(link.split_once('>')?))
        }
        Verb::Cut | Verb::Heal | Verb::Wait | Verb::LetGo => return None,
        _ => vec![rest],
    };
    nodes.into_iter().map(|node| node.parse().ok()).collect()
}

fn entry(line: &str) -> Option<(&str, &str)> {
    let (id, name) = line.strip_prefix(['-', '*', '+'])?.trim_start().strip_prefix('(')?.split_once(')')?;
    let longest = if id.parse::<NodeId>().is_ok() { NODE_NAME_MAX } else { NAME_MAX };
    (1..=longest).contains(&name.trim().chars().count()).then_some((id, name.trim()))
}
