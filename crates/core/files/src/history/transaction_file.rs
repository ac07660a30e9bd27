//! A history of transactions in the types of [`quorum_checker::transactions`], for programs that were written against them.
#![allow(deprecated)]

use std::collections::BTreeMap;

use quorum_checker::transactions::{Access, Level, RepeatedWrite, Transaction, Verdict, judge};
use quorum_isolation::{Step, Value};
use quorum_kernel::{Text, text};

use super::{fault, read_transactions};

/// The content of a history file with transactions.
#[deprecated = "use `read_transactions` and `judge_transactions`, which know lists and decide long histories"]
#[derive(Debug, PartialEq, Eq)]
pub struct TransactionFile {
    /// The transactions. Their times are the positions of their events, from 0.
    pub transactions: Vec<Transaction>,
    /// The process that ran each one.
    pub clients: Vec<String>,
}

impl TransactionFile {
    /// Reads a history.
    ///
    /// # Errors
    /// Says what's wrong, where, and how to fix it.
    pub fn read(bytes: &[u8]) -> Result<Self, Text> {
        let history = read_transactions(bytes)?;
        // An append comes right after the item before it in a list, so it's as if it had read that item.
        let mut previous = BTreeMap::<&Value, Vec<Option<&Value>>>::new();
        for step in history.transactions.iter().flat_map(|transaction| &transaction.steps) {
            if let Step::Read(key, items) = step
                && history.is_list(*key)
            {
                for (at, item) in items.iter().enumerate() {
                    let (known, before) = (previous.entry(item).or_default(), items[..at].last());
                    known.extend((!known.contains(&before) && known.len() < 2).then_some(before));
                }
            }
        }
        let name = |value: &Value| history.value_name(*value).clone();
        let read = |key, value: Option<&Value>| Access::Read(history.key_name(key).clone(), value.map(name));
        let accesses = |step: &Step| match step {
            Step::Read(key, values) => vec![read(*key, values.last())],
            Step::Write(key, value) => {
                let reads = previous.get(value).into_iter().flatten().map(|before| read(*key, *before));
                reads.chain([Access::Write(history.key_name(*key).clone(), name(value))]).collect()
            }
        };
        let converted = history.transactions.iter().map(|transaction| {
            let accesses = transaction.steps.iter().flat_map(accesses).collect();
            (
                Transaction { call: transaction.position, ending: transaction.ending, accesses },
                transaction.client.to_string(),
            )
        });
        let (transactions, clients) = converted.unzip();
        Ok(Self { transactions, clients })
    }

    /// Where the transaction with this index begins in the file: `events[3]`.
    pub fn place(&self, index: usize) -> String {
        format!("events[{}]", self.transactions[index].call)
    }

    /// The same as a text, for explanations.
    pub fn name(&self, index: usize) -> Text {
        text!("operations-call", call = self.place(index))
    }

    /// The verdicts for [`Level::ALL`], with at most this many steps each.
    ///
    /// # Errors
    /// If a value is written to a key twice.
    pub fn judge(&self, steps: u64) -> Result<[Verdict; 2], Text> {
        let repeated = |RepeatedWrite(first, second)| {
            fault(self.place(second), text!("history-repeated-write", first = self.place(first)))
        };
        let strict = judge(&self.transactions, Level::Strict, steps).map_err(repeated)?;
        let serializable = match strict {
            Verdict::Allowed(_) => strict.clone(),
            _ => judge(&self.transactions, Level::Serializable, steps).map_err(repeated)?,
        };
        Ok([strict, serializable])
    }
}
