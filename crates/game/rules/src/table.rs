//! The subject of a board as plain data. Servers are columns, and their rows line up.
//!
//! A protocol's picture describes what each node holds, mostly as [`Item`]s. A table lays that out, and adds a game's story.

use quorum_kernel::{
    NodeId, Text,
    inspect::{Item, ItemState},
};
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
    /// The ring on which the servers share their keys, if they do.
    pub ring: Option<Ring>,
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
    /// How long it lasts, if it expires.
    pub lease: Option<Lease>,
}

/// The time that something has left.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    /// The ticks until it expires.
    pub left: u32,
    /// The ticks that it had at first.
    pub of: u32,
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
    /// What they keep themselves, such as a wallet or a chat.
    pub exhibits: Vec<Exhibit>,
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
    /// What's drawn above its rows.
    pub exhibits: Vec<Exhibit>,
    /// What it has in each row.
    pub cells: Vec<Cell>,
}

/// A part of a node's state that has a picture of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exhibit {
    /// A lock's key.
    Key {
        /// The person that the server has given it to.
        holder: Option<NodeId>,
        /// Its time, unless it never expires.
        lease: Option<Lease>,
    },
    /// An account.
    Coins {
        /// The money in it.
        balance: i64,
        /// The changes that the server has promised, and not made.
        promised: Vec<i64>,
        /// Whether it has a padlock.
        is_locked: bool,
    },
    /// A count of things that people care about, drawn large.
    Score {
        /// What's counted. See [`Token::thing`].
        thing: String,
        /// How many there are.
        count: u32,
        /// How many there should be.
        due: u32,
    },
    /// A number in the color of a ballot or term.
    Era {
        /// What it is: “promised”.
        caption: Text,
        /// The number, or 0 for none.
        number: u32,
    },
    /// The phases of a protocol.
    Phases {
        /// Their names, in order.
        names: Vec<Text>,
        /// The index of the one that the server is in.
        at: Option<usize>,
    },
    /// Things that are kept in one place.
    Shelf(Shelf),
}

/// Things that are kept in one place, oldest first. A node's shelves are side by side if they're logs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shelf {
    /// Its name: “partition 0”.
    pub title: Option<Text>,
    /// How its things are drawn.
    pub form: ShelfForm,
    /// The things on it.
    pub items: Vec<Item>,
    /// The things that it has lost. They're crossed out.
    pub lost: Vec<Item>,
    /// How many places it has, including empty ones. Room for everything that a level can add keeps the board still.
    pub places: usize,
}

/// How a [`Shelf`] is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShelfForm {
    /// As a list.
    Plain,
    /// As a list that survives a crash.
    Disk,
    /// As a list that a crash loses.
    Memory,
    /// With a number at each place.
    Log {
        /// The number of the first place.
        first: u64,
    },
    /// As speech bubbles, each with its owner's face.
    Chat,
}

/// Keys on a ring. A place on it is a fraction of 2¹⁶, clockwise from the top.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ring {
    /// The servers, including those that could join.
    pub servers: Vec<RingServer>,
    /// How many keys all changes so far have moved.
    pub moved: u32,
    /// How many of those have moved between two servers that stayed.
    pub needless: u32,
    /// The places of the keys that people have stored, each with its [`Token::thing`].
    pub marks: Vec<(u16, String)>,
}

/// A server's part of a ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingServer {
    /// The server's ID.
    pub node: NodeId,
    /// Whether it's a member.
    pub is_member: bool,
    /// The places of its points, or of those that it would get. Some schemes have none.
    pub points: Vec<u16>,
    /// The places of the keys that it had before the last change too.
    pub kept: Vec<u16>,
    /// The places of the keys that the last change has given it.
    pub gained: Vec<u16>,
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
    /// The server has written this, but a crash would lose it.
    Unsaved,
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

impl Table {
    /// A table without rows.
    pub fn new(people: Vec<Person>, columns: Vec<Column>, alarm: Option<Text>) -> Self {
        Self { people, rows: Vec::new(), columns, ring: None, alarm }
    }
}

impl Shelf {
    /// A shelf that has no title, and has lost nothing.
    pub fn new(form: ShelfForm, items: Vec<Item>, places: usize) -> Self {
        Self { title: None, form, items, lost: Vec::new(), places }
    }
}

impl Cell {
    /// A cell with this content, or a free one.
    pub fn holding(token: Option<Token>) -> Self {
        Self { state: if token.is_some() { CellState::Filled } else { CellState::Empty }, token, ..Self::default() }
    }

    /// A cell with an item of the protocol's picture, or a free one.
    pub fn of(item: Option<&Item>) -> Self {
        let is_final = item.is_some_and(|item| item.state == ItemState::Final);
        Self { is_final, ..Self::holding(item.map(Token::from)) }
    }
}

/// The owner's face, or else the words. An item whose second line names its term or epoch has that as its color.
impl From<&Item> for Token {
    fn from(item: &Item) -> Self {
        let token = item.owner.map_or_else(|| Self::saying(item.words.clone()), |owner| Self::of(&owner));
        Self { era: item.detail.is_some().then_some(item.color), ..token }
    }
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

impl Person {
    /// A person who has nothing in their hands.
    pub fn new(node: NodeId, status: Text, mood: Mood) -> Self {
        Self { node, status, mood, heard: Vec::new(), prize: None, exhibits: Vec::new() }
    }
}

impl Column {
    /// A server that shows nothing but its name.
    pub fn of(node: NodeId) -> Self {
        Self { node, is_leader: false, badge: None, status: None, exhibits: Vec::new(), cells: Vec::new() }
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
