//! The names under which servers know their clients. A cluster has room for nine clients, so each of those can play many,
//! one at a time: c1 also plays c10, c19 and so on.

use std::{
    fmt,
    hash::{Hash, Hasher},
    str::FromStr,
};

use quorum_kernel::{Arg, Argument, Members, NodeId, ParseLabelTextError, ToArg};
use serde::{Serialize, Serializer};

/// The most clients in a cluster. They only play others in a cluster that has this many. `harness/api.js` has the same rule.
pub const CLIENTS_MAX: u8 = 9;
/// The highest number in a name.
const NUMBER_MAX: u32 = 999;

/// Which of its names a client uses. 0 is its own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Alias(u32);

impl Alias {
    pub fn is_own(self) -> bool {
        self.0 == 0
    }

    /// Tells this request from those with the same ID and another alias.
    pub fn qualify(self, id: u32) -> u64 {
        u64::from(self.0) << 32 | u64::from(id)
    }
}

/// A client's own name adds nothing, because stored runs have digests without aliases.
impl Hash for Alias {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if !self.is_own() {
            self.0.hash(state);
        }
    }
}

/// A client's name, such as `c1` or `c250`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientName {
    /// The cluster's client that plays it.
    pub(crate) node: NodeId,
    pub(crate) alias: Alias,
}

impl ClientName {
    /// The name with this number, from 1.
    pub(crate) fn numbered(number: u32) -> Self {
        let (alias, index) = ((number - 1) / u32::from(CLIENTS_MAX), (number - 1) % u32::from(CLIENTS_MAX));
        Self { node: NodeId::client(index as u8 + 1), alias: Alias(alias) }
    }

    /// Whether one of these clients can have this name.
    pub(crate) fn is_in(self, members: Members) -> bool {
        members.index(self.node).is_some() && (self.alias.is_own() || members.clients == CLIENTS_MAX)
    }
}

impl fmt::Display for ClientName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.alias.0 * u32::from(CLIENTS_MAX) + u32::from(self.node.number()))
    }
}

impl FromStr for ClientName {
    type Err = ParseLabelTextError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        // A name has only one spelling, but `+1` and `01` would also parse as numbers.
        let digits = text.strip_prefix('c').filter(|digits| !digits.starts_with(['+', '0']));
        let number = digits.and_then(|digits| digits.parse().ok()).filter(|number| *number <= NUMBER_MAX);
        number.map(Self::numbered).ok_or(ParseLabelTextError(&["c1"]))
    }
}

impl Argument for ClientName {
    fn read(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

impl Serialize for ClientName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl ToArg for ClientName {
    fn to_arg(&self) -> Arg {
        if self.alias.is_own() { self.node.to_arg() } else { Arg::Data(self.to_string()) }
    }
}
