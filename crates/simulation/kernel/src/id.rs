//! The names of a cluster's members.

use core::{fmt, str::FromStr};

use quorum_derive::Display;
use serde::{Serialize, Serializer};

/// A member of the cluster: `n1`, `n2`, … are servers, `c1`, `c2`, … are clients.
///
/// It only takes one byte, so that sets and tables of members stay small: the high bit marks clients, and the rest is
/// the number, from 1 to 127. Servers sort before clients.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u8);

const CLIENT: u8 = 0x80;

impl NodeId {
    /// The server `n{number}`.
    ///
    /// # Panics
    /// If `number` isn't in 1..=127. Check numbers that people typed first.
    pub const fn server(number: u8) -> Self {
        assert!(number >= 1 && number < CLIENT, "servers are numbered 1 to 127");
        Self(number)
    }

    /// The client `c{number}`.
    ///
    /// # Panics
    /// If `number` isn't in 1..=127.
    pub const fn client(number: u8) -> Self {
        assert!(number >= 1 && number < CLIENT, "clients are numbered 1 to 127");
        Self(CLIENT | number)
    }

    /// Whether this is a client. Only clients receive requests and reply to them.
    pub const fn is_client(self) -> bool {
        self.0 & CLIENT != 0
    }

    /// The number after the letter, from 1.
    pub const fn number(self) -> u8 {
        self.0 & !CLIENT
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let letter = if self.is_client() { 'c' } else { 'n' };
        write!(f, "{letter}{}", self.number())
    }
}

impl fmt::Debug for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The error for text that isn't a node's name. Contains the beginning of that text.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("“{_0}” names no node: write n1 for a server, c1 for a client")]
pub struct NotANode(pub String);

impl core::error::Error for NotANode {}

impl FromStr for NodeId {
    type Err = NotANode;

    fn from_str(text: &str) -> Result<Self, NotANode> {
        let wrong = || NotANode(text.chars().take(40).collect());
        let digits = text.get(1..).ok_or_else(wrong)?;
        // A name has only one spelling, but `+1` and `01` would also parse as numbers.
        if !digits.starts_with(|c: char| ('1'..='9').contains(&c)) {
            return Err(wrong());
        }
        let number = digits.parse().ok().filter(|number| *number < CLIENT).ok_or_else(wrong)?;
        match text.as_bytes()[0] {
            b'n' => Ok(Self::server(number)),
            b'c' => Ok(Self::client(number)),
            _ => Err(wrong()),
        }
    }
}

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

crate::deserialize_from_text!(
    NodeId,
    "A node's name: a server `n1`, a client `c1`.",
    "^[nc]([1-9][0-9]?|1[01][0-9]|12[0-7])$"
);
