//! A history without its times. Only the order of each client's own calls is left.

use std::sync::Arc;

use quorum_kernel::{
    CompactSort,
    operation::{KeyValueAnswer, KeyValueVerb, Meaning},
};

use crate::linear::MachineCall;

/// A call to a key-value store. Clients and keys are numbered from 0.
#[derive(Clone, Copy)]
pub struct Call<'a> {
    pub client: usize,
    pub key: usize,
    pub verb: &'a KeyValueVerb,
    /// The answer that has to be explained.
    pub answer: Option<&'a KeyValueAnswer>,
    /// When the client got an answer. Without one, the call doesn't have to take effect.
    pub returned: Option<u64>,
    /// The client's last call that returned before this one.
    pub previous: Option<usize>,
}

impl<'a> Call<'a> {
    /// The value that a put or a delete leaves.
    pub fn written(&self) -> Option<Option<&'a Arc<str>>> {
        match self.verb {
            KeyValueVerb::Put(value) => Some(Some(value)),
            KeyValueVerb::Delete => Some(None),
            _ => None,
        }
    }

    /// The value that a read returned.
    pub fn read(&self) -> Option<Option<&'a Arc<str>>> {
        if let Some(KeyValueAnswer::Value(value)) = self.answer { Some(value.as_ref()) } else { None }
    }
}

/// The calls of a history, with the same indexes.
#[derive(Clone)]
pub struct Calls<'a> {
    calls: Vec<Call<'a>>,
    pub clients: usize,
    pub keys: usize,
    /// The value that each key has before the first call.
    pub initial: Option<Arc<str>>,
}

impl<'a> core::ops::Deref for Calls<'a> {
    type Target = [Call<'a>];

    fn deref(&self) -> &Self::Target {
        &self.calls
    }
}

impl<'a> Calls<'a> {
    /// Returns `None` if the history has calls to something other than a key-value store.
    pub fn new(start: Option<&Meaning>, history: &'a [MachineCall]) -> Option<Self> {
        let mut initial = None;
        if let Some(Meaning::KeyValue(request, _)) = start {
            request.verb.apply(&mut initial);
        }
        let clients = distinct(history.iter().map(|call| call.client.as_str()));
        let keys = distinct(history.iter().map(|call| call.meaning.part()));
        let call = |call: &'a MachineCall| {
            let Meaning::KeyValue(request, answer) = &call.meaning else { return None };
            let (returned, answer) = call.returned.zip(answer.as_ref()).unzip();
            let client = clients.binary_search(&call.client.as_str()).ok()?;
            let key = keys.binary_search(&&*request.key).ok()?;
            Some(Call { client, key, verb: &request.verb, answer, returned, previous: None })
        };
        let mut calls: Vec<Call<'a>> = history.iter().map(call).collect::<Option<_>>()?;
        let mut in_order: Vec<usize> = (0..calls.len()).collect();
        in_order.compact_sort_by_key(|at| (history[*at].call, calls[*at].returned.unwrap_or(u64::MAX)));
        let mut last = vec![None; clients.len()];
        for at in in_order {
            let call = &mut calls[at];
            call.previous = last[call.client];
            if call.returned.is_some() {
                last[call.client] = Some(at);
            }
        }
        Some(Self { calls, clients: clients.len(), keys: keys.len(), initial })
    }

    /// Whether there are only gets, puts and deletes.
    pub fn only_read_and_write(&self) -> bool {
        self.iter().all(|call| *call.verb == KeyValueVerb::Get || call.written().is_some())
    }

    /// The calls that have an answer, in the order in which they returned.
    pub fn answers(&self) -> Vec<usize> {
        let mut answered: Vec<usize> = (0..self.len()).filter(|at| self[*at].answer.is_some()).collect();
        answered.compact_sort_by_key(|at| self[*at].returned);
        answered
    }

    /// The same history, in which these calls could have had any answer.
    pub fn forgetting(&self, answers: &[usize]) -> Self {
        let mut history = self.clone();
        answers.iter().for_each(|at| history.calls[*at].answer = None);
        history
    }

    /// The calls that the same client completed before this one, latest first.
    pub fn earlier(&self, at: usize) -> impl Iterator<Item = usize> {
        core::iter::successors(self[at].previous, |at| self[*at].previous)
    }
}

fn distinct<'a>(names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut names: Vec<&str> = names.collect();
    names.compact_sort();
    names.dedup();
    names
}
