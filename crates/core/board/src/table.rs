//! The subject of a board as plain data. Servers are columns, and their rows line up.

use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

/// The state that a protocol's argument depends on, and the people who depend on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    /// One person per client.
    pub people: Vec<Person>,
    /// The heads of the rows, such as ballots or places in a log.
    pub rows: Vec<Row>,
    /// The servers. Each has one cell per row.
    pub columns: Vec<Column>,
    /// The damage in a few words, if there is any: “Two dinners!”
    pub alarm: Option<Text>,
}

/// A small thing that's drawn in a cell, on a letter or in a person's hands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Token {
    /// A value, which the lesson can give a picture, or a client's ID for that person's face.
    pub thing: Option<String>,
    /// Words next to the thing, or instead of it.
    pub words: Option<Text>,
    /// The ballot or term that it's from, which also gives it its color.
    pub era: Option<u32>,
}

/// A client, together with the node that acts for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Person {
    /// The client.
    pub node: NodeId,
    /// What they're doing: “proposes pizza”.
    pub status: Text,
    /// Their face.
    pub mood: Mood,
    /// The answers that they rely on, each with its sender.
    pub heard: Vec<(NodeId, Token)>,
    /// What they were promised.
    pub prize: Option<Token>,
}

/// How a person feels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mood {
    /// They haven't asked for anything.
    Calm,
    /// They have no answer yet.
    Waiting,
    /// They have their answer.
    Happy,
    /// Their answer was wrong, or will never come.
    Hurt,
}

/// The head of a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// What the row is for: “round”.
    pub title: Token,
    /// Its number, if it has one.
    pub number: Option<u32>,
    /// A word for a row that's decided: “chosen”.
    pub verdict: Option<Text>,
}

/// A server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    /// The server's ID.
    pub node: NodeId,
    /// Whether it wears a crown.
    pub is_leader: bool,
    /// The term that it's in.
    pub badge: Option<Token>,
    /// A few words about it: “voted for Oslo”.
    pub status: Option<Text>,
    /// What it has in each row.
    pub cells: Vec<Cell>,
}

/// What a server has in one row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// How it's drawn.
    pub state: CellState,
    /// Its content.
    pub token: Option<Token>,
    /// The content that this has replaced.
    pub was: Option<Token>,
    /// Whether it's part of a decision, which makes it gold.
    pub is_final: bool,
}

/// How a cell is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum CellState {
    /// It's free.
    #[default]
    Empty,
    /// The server has promised to leave it empty.
    Shut,
    /// The server has this now.
    Filled,
    /// The server had this, and has forgotten it.
    Faded,
}

/// What's written on a letter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wording {
    /// What it asks for: “Vote pizza!”
    pub words: Text,
    /// The same in the paper's words: `Accept(2, pizza)`.
    pub formal: Text,
    /// The ballot or term of its sender.
    pub era: Option<u32>,
    /// The values that it carries. See [`Token::thing`].
    pub things: Vec<String>,
}

/// What a node says about a step that it has just taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Remark {
    /// The speaker.
    pub node: NodeId,
    /// One short sentence in the first person.
    pub words: Text,
    /// Whether it says no.
    pub is_refusal: bool,
    /// The ID of the sheet's rule that has decided.
    pub rule: String,
}

impl Token {
    /// A token that's only a value or a face.
    pub fn of(thing: &impl ToString) -> Self {
        Self { thing: Some(thing.to_string()), ..Self::default() }
    }

    /// A token that's only words.
    pub fn saying(words: Text) -> Self {
        Self { words: Some(words), ..Self::default() }
    }
}

impl Remark {
    /// The node agrees, or reports something.
    pub fn says(node: NodeId, rule: &str, words: Text) -> Self {
        Self { node, words, is_refusal: false, rule: rule.to_owned() }
    }

    /// The node says no, and why.
    pub fn refuses(node: NodeId, rule: &str, words: Text) -> Self {
        Self { is_refusal: true, ..Self::says(node, rule, words) }
    }
}
