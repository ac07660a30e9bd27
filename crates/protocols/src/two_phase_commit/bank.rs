//! The bank's accounts, and what clients can ask for. Each participant stores one account.

use std::{fmt, str::FromStr};

use quorum_kernel::{LabelText, Members, NodeId, ParseLabelTextError};

/// Every account's balance at the start.
pub const OPENING: i64 = 100;
/// The largest amount of one transfer. It's small enough that no balance can overflow an `i64`.
const AMOUNT_MAX: u32 = 1_000_000;
/// The first participant's number. n1 is the coordinator and has no account.
const FIRST: u8 = 2;
/// The largest number of accounts, in a cluster of nine servers.
const ACCOUNTS_MAX: u8 = 8;

/// An account. n2 stores `A`, n3 stores `B`, and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Account(u8);

impl Account {
    /// The account that a participant stores, or `None` for the coordinator and clients.
    pub fn of(node: NodeId) -> Option<Self> {
        (!node.is_client() && node.number() >= FIRST).then(|| Self(node.number() - FIRST))
    }

    /// The participant that stores this account.
    pub fn participant(self) -> NodeId {
        NodeId::server(self.0 + FIRST)
    }
}

impl fmt::Display for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", char::from(b'A' + self.0))
    }
}

quorum_kernel::serialize_as_text!(Account, "account");

impl FromStr for Account {
    type Err = ParseLabelTextError;

    fn from_str(text: &str) -> Result<Self, ParseLabelTextError> {
        match text.as_bytes() {
            [letter] if (b'A'..b'A' + ACCOUNTS_MAX).contains(letter) => Ok(Self(letter - b'A')),
            _ => Err(NOT_A_REQUEST),
        }
    }
}

/// A client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
pub enum Request {
    /// Moves money from one account to another.
    #[label_text(inner)]
    Transfer(Transfer),
    /// `audit`: adds up all accounts.
    Audit,
}

impl Request {
    /// The participants that store the accounts involved.
    pub fn participants(self, members: Members) -> Vec<NodeId> {
        match self {
            Request::Transfer(transfer) => transfer.participants().into(),
            Request::Audit => members.server_ids().filter(|id| Account::of(*id).is_some()).collect(),
        }
    }
}

/// `transfer A B 30`: moves 30 from A to B, or does nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transfer {
    /// The account that pays.
    pub from: Account,
    /// The account that receives the money. Never the same as `from`.
    pub to: Account,
    /// The amount, from 1 to 1,000,000.
    pub amount: u32,
}

impl Transfer {
    /// Both participants, each with the amount to add to its account. The payer comes first.
    pub fn legs(self) -> [(NodeId, i64); 2] {
        let amount = i64::from(self.amount);
        [(self.from.participant(), -amount), (self.to.participant(), amount)]
    }

    /// The payer's participant, then the receiver's.
    pub fn participants(self) -> [NodeId; 2] {
        self.legs().map(|(node, _)| node)
    }
}

impl fmt::Display for Transfer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "transfer {} {} {}", self.from, self.to, self.amount)
    }
}

quorum_kernel::serialize_as_text!(Transfer, "transfer");

/// The error for a text that isn't a request. It shows examples.
const NOT_A_REQUEST: ParseLabelTextError = ParseLabelTextError(&["audit", "transfer A B 30"]);

impl FromStr for Transfer {
    type Err = ParseLabelTextError;

    fn from_str(text: &str) -> Result<Self, ParseLabelTextError> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let ["transfer", from, to, amount] = *words.as_slice() else { return Err(NOT_A_REQUEST) };
        let amount: u32 = amount.parse().map_err(|_| NOT_A_REQUEST)?;
        let transfer = Self { from: from.parse()?, to: to.parse()?, amount };
        let possible = transfer.from != transfer.to && (1..=AMOUNT_MAX).contains(&amount);
        if possible { Ok(transfer) } else { Err(NOT_A_REQUEST) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_transfer_prints_as_it_is_typed() {
        let transfer: Transfer = "transfer A C 30".parse().expect("a transfer");
        assert_eq!(transfer.to_string(), "transfer A C 30");
        assert_eq!(transfer.legs(), [(NodeId::server(2), -30), (NodeId::server(4), 30)]);
        for text in [
            "",
            "transfer A B",
            "transfer A B 0",
            "transfer A A 5",
            "transfer A I 5",
            "transfer a B 5",
            "transfer A B -5",
            "transfer A B 1000001",
            "pay A B 5",
        ] {
            assert_eq!(text.parse::<Transfer>(), Err(NOT_A_REQUEST), "{text}");
        }
    }

    #[test]
    fn an_audit_prints_as_it_is_typed() {
        assert_eq!("audit".parse::<Request>().map(|audit| audit.to_string()).as_deref(), Ok("audit"));
        assert!("audit A".parse::<Request>().is_err());
    }

    #[test]
    fn every_server_except_the_first_has_an_account() {
        let accounts = (1..=9).map(NodeId::server).chain([NodeId::client(3)]).map(Account::of);
        let accounts: Vec<_> = accounts.map(|account| account.map(|account| account.to_string())).collect();
        let named = ["A", "B", "C", "D", "E", "F", "G", "H"].map(|name| Some(name.to_owned()));
        assert_eq!(accounts[1..9], named);
        assert_eq!((&accounts[0], &accounts[9]), (&None, &None));
    }
}
