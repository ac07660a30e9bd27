//! The parts of `lesson.json` that make a step a game: puzzles, fixes, stakes and incidents.

use serde::{Deserialize, Serialize};

use super::parts::{Cluster, Hint, Move, Statement};

/// The pictures that lessons and stakes can have. The page has a drawing for each.
pub const PICTURES: [&str; 24] = [
    "ballot", "bank", "bolt", "book", "box", "cart", "chat", "clock", "coin", "crown", "cup", "door", "file", "flask",
    "gift", "heart", "key", "lock", "pizza", "ring", "scales", "shop", "sushi", "ticket",
];

/// How a `reach` or `break` step is played as a puzzle. Time then runs by itself, and waits at every decision.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Puzzle {
    /// The messages that wait in the middle of their way: `Vote`, `n1>* Vote`, or `*` for all.
    pub hold: Vec<String>,
    /// Time also waits whenever one of these conditions becomes true.
    pub waits: Vec<Statement>,
    /// Moves that get a button below the stage.
    pub buttons: Vec<Button>,
    /// Conditions that end an attempt, because it has failed. Their text is below `#### Miss (id)`.
    pub misses: Vec<Hint>,
    /// How long the learner can delay a message with one move, in milliseconds. 50 if left out.
    pub delay_ms: Option<u32>,
    /// Time also waits after this many milliseconds without a move. 1,000 if left out.
    pub patience_ms: Option<u32>,
    /// After the win, the run plays on for this many milliseconds, so that the damage becomes visible.
    pub aftermath_ms: Option<u32>,
    /// Whether the puzzle is too large for the solver to rule out a win below `par`. The page then says so.
    pub par_unproved: bool,
}

/// A move with a button. Its label is in the list below `#### Names`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Button {
    /// Its ID.
    pub id: String,
    /// The actions that it performs: `["invoke c1 put x 1"]`. Together, they count as one move.
    pub acts: Vec<String>,
}

/// A run in which a fix has to get something done. Without one, a fix that does nothing at all would hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct ProgressCheck {
    /// Its ID. The text below `#### Miss (id)` tells what happens in the run.
    pub id: String,
    /// The requests and faults, from the start of a new run.
    pub moves: Vec<Move>,
    /// How many milliseconds pass after them.
    pub within_ms: u16,
    /// The condition that has to be true then.
    pub until: Statement,
}

/// One of the fixes that a `fix` step offers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct FixChoice {
    /// The ID of its answer in the Markdown file.
    pub id: String,
    /// How it changes the cluster that the learner has broken.
    pub cluster: Cluster,
    /// The moves that set its cluster up. If left out, the `start` of the `break` step.
    pub start: Option<Vec<Move>>,
    /// Whether it survives both the `break` step's solution and the search. The lesson check confirms this.
    #[serde(default)]
    pub holds: bool,
}

/// Something that the people in a lesson care about. It's drawn above the cluster, from the state of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Stake {
    /// Its ID. Its title is in the list below `#### Names`.
    pub id: String,
    /// The name of its picture.
    pub picture: String,
    /// The client that cares about it, such as `c1`.
    pub owner: Option<String>,
    /// A node and one of its facts, which the reference lists: `n1 value x`. Use either this or `cases`.
    pub shows: Option<String>,
    /// It shows the name of the first case whose condition is true. Use either this or `shows`.
    #[serde(default)]
    pub cases: Vec<Hint>,
    /// How the fact is drawn.
    #[serde(default)]
    pub style: StakeStyle,
    /// With the style `count`: how many there are at first. The fact then says how many of them are gone.
    pub from: Option<u8>,
    /// It breaks when the safety property with this ID does.
    pub broken_by: Option<String>,
    /// It's broken while this condition is true.
    pub broken_when: Option<Statement>,
}

/// How a stake is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum StakeStyle {
    /// As one value next to the picture.
    #[default]
    Value,
    /// As that many pictures.
    Count,
    /// As a list, like a chat or a cart. A `+` in a value starts a new item.
    List,
}

/// A real bug or outage. Its name and its damage are below `#### Incident`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Incident {
    /// When it happened or was reported: `2018-10-21`, `2018-10` or `2018`.
    pub date: String,
    /// The address of the report, which starts with `https://`.
    pub source: String,
    /// Whether the source describes the very mechanism that the run shows. If not, the page says “based on”.
    #[serde(default)]
    pub replay: bool,
}
