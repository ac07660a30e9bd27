//! Linearizability as a property, for protocols that offer a key-value store.
//!
//! `quorum_checker::linear` judges a finished history. A search needs a verdict after every event, and has to recognize
//! states that it has seen before. So this property doesn't remember the history. It only remembers what a single copy
//! of the data could look like by now. Operations take effect as late as possible, which Gavin Lowe calls just-in-time
//! linearization ("Testing for Linearizability", 2017).

use std::{
    collections::{BTreeSet, VecDeque},
    iter,
    sync::Arc,
};

use quorum_kernel::{
    Arg, CompactCollect, LabProtocol, NodeId, Shared, Text, TraceEvent,
    operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning},
    text,
};
use serde::Serialize;

use crate::{SmallMap, property::Ghost};

/// The most states to consider for one answer. Concurrent appends can have exponentially many results.
const STATES_MAX: usize = 500;

/// Everything that a single copy of the data could have done with the clients' requests so far.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SingleCopy<R> {
    /// Each client's unanswered requests, oldest first. Only the first one has started.
    requests: SmallMap<NodeId, VecDeque<R>>,
    /// Each key's possible states.
    keys: SmallMap<Arc<str>, BTreeSet<KeyState>>,
    /// The keys that had too many.
    undecided: SmallMap<Arc<str>, Undecided>,
    /// The answer to each client's last read.
    last_reads: SmallMap<NodeId, Option<Arc<str>>>,
}

/// One possible state of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct KeyState {
    value: Option<Arc<str>>,
    /// The clients whose current request has already taken effect, and the answers that they have to get.
    answers: SmallMap<NodeId, KeyValueAnswer>,
    /// How many writes of each kind will never be answered, but can still take effect.
    abandoned: SmallMap<KeyValueVerb, u32>,
}

/// A key that isn't checked, until a read or a put has it to itself. That call shows its value.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Undecided {
    /// As in [`KeyState`], for any state that the key could be in.
    abandoned: SmallMap<KeyValueVerb, u32>,
    /// The clients whose current request was in progress when another one ended.
    overlapped: BTreeSet<NodeId>,
}

impl<R> Default for SingleCopy<R> {
    fn default() -> Self {
        Self {
            requests: SmallMap::new(),
            keys: SmallMap::new(),
            undecided: SmallMap::new(),
            last_reads: SmallMap::new(),
        }
    }
}

/// People never see it.
impl<R> Serialize for SingleCopy<R> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_unit()
    }
}

/// Updates a linearizability property with the events of one action. `copy` picks its part of the ghost state.
pub fn fold<P: LabProtocol, F: Clone>(
    ghost: &mut Shared<Ghost<F>>,
    happened: &[TraceEvent<P>],
    copy: fn(&mut F) -> &mut SingleCopy<P::Request>,
) {
    for event in happened {
        // Other events must not touch the ghost state, because a search would then copy it.
        let concerns_client = match event {
            TraceEvent::Invoked { .. } | TraceEvent::Replied { .. } => true,
            TraceEvent::Crashed { node, .. } => node.is_client(),
            _ => false,
        };
        if concerns_client && let Some(why) = copy(ghost).observe(event) {
            ghost.break_with(why);
        }
    }
}

impl<R: Clone> SingleCopy<R> {
    /// Takes in an event, using [`LabProtocol::meaning`]. If no single copy could have given an answer, returns why.
    pub fn observe<P: LabProtocol<Request = R>>(&mut self, event: &TraceEvent<P>) -> Option<Text> {
        match event {
            TraceEvent::Invoked { client, request } => {
                self.requests.entry(*client).or_default().push_back(request.clone());
            }
            TraceEvent::Crashed { node, .. } => {
                let (call, _) = key_value(P::meaning(*node, self.requests.remove(node)?.front()?, None))?;
                self.abandon(*node, call);
            }
            TraceEvent::Replied { client, reply } => {
                let mut requests = self.requests.remove(client)?;
                let meaning = key_value(P::meaning(*client, &requests.pop_front()?, Some(reply)));
                let started = self.requests.iter().filter_map(|(other, requests)| {
                    Some((*other, key_value(P::meaning(*other, requests.front()?, None))?.0))
                });
                let started = started.collect();
                self.requests.extend((!requests.is_empty()).then_some((*client, requests)));
                match meaning? {
                    (call, Some(answer)) => return self.answer(*client, call, &answer, started),
                    (call, None) => self.abandon(*client, call),
                }
            }
            _ => {}
        }
        None
    }

    /// Explains why nothing has been reported: that's `all_fit`, unless a key isn't checked right now.
    pub fn detail(&self, all_fit: Text) -> Text {
        self.undecided.keys().next().map_or(all_fit, |key| text!("linearizable-unchecked", key = key.to_string()))
    }

    /// Whether a key isn't checked right now, for [`Spec::is_excused`](quorum_kernel::Spec::is_excused).
    pub fn is_undecided(&self) -> bool {
        !self.undecided.is_empty()
    }

    /// Whether a client's last read returned this value. `None` means that the key had no value.
    pub fn has_read(&self, client: NodeId, value: Option<&str>) -> bool {
        self.last_reads.get(&client).is_some_and(|read| read.as_deref() == value)
    }

    fn states(&mut self, key: &Arc<str>) -> &mut BTreeSet<KeyState> {
        self.keys.entry(key.clone()).or_insert_with(|| iter::once(KeyState::default()).compact_collect())
    }

    /// A client will never learn the result of its call. So a write can take effect at any later time, or never.
    fn abandon(&mut self, client: NodeId, call: KeyValueCall) {
        if let Some(Undecided { abandoned, overlapped }) = self.undecided.get_mut(&call.key) {
            overlapped.remove(&client);
            if call.verb != KeyValueVerb::Get {
                *abandoned.entry(call.verb).or_default() += 1;
            }
            return;
        }
        let states = self.states(&call.key);
        for mut state in std::mem::take(states) {
            if state.answers.remove(&client).is_none() && call.verb != KeyValueVerb::Get {
                *state.abandoned.entry(call.verb.clone()).or_default() += 1;
            }
            insert_unless_covered(states, state);
        }
    }

    /// Keeps the states in which a client gets this answer. The `others` calls can take effect before its call.
    fn answer(
        &mut self,
        client: NodeId,
        call: KeyValueCall,
        answer: &KeyValueAnswer,
        mut others: SmallMap<NodeId, KeyValueCall>,
    ) -> Option<Text> {
        if let KeyValueAnswer::Value(value) = answer {
            self.last_reads.insert(client, value.clone());
        }
        others.retain(|_, other| other.key == call.key);
        if self.undecided.contains_key(&call.key) {
            self.try_to_resume(client, call, answer, others.keys().copied().compact_collect());
            return None;
        }
        let states = self.states(&call.key);
        let (mut seen, mut queue) = (states.clone(), VecDeque::from_iter(states.iter().cloned()));
        let (mut fitting, mut expected) = (BTreeSet::new(), BTreeSet::new());
        let mut considered = 0;
        while let Some(mut state) = queue.pop_front() {
            considered += 1;
            if considered + queue.len() > STATES_MAX {
                let mut undecided =
                    Undecided { overlapped: others.keys().copied().compact_collect(), ..Undecided::default() };
                for (verb, count) in std::mem::take(states).into_iter().flat_map(|state| state.abandoned) {
                    let most = undecided.abandoned.entry(verb).or_default();
                    *most = count.max(*most);
                }
                self.undecided.insert(call.key, undecided);
                return None;
            }
            if !state.answers.contains_key(&client) {
                let successors = state.successors(&others);
                queue.extend(successors.filter(|next| insert_unless_covered(&mut seen, next.clone())));
            }
            let given = state.answers.remove(&client).unwrap_or_else(|| call.verb.apply(&mut state.value));
            if given == *answer {
                insert_unless_covered(&mut fitting, state);
            }
            expected.insert(given);
        }
        if fitting.is_empty() {
            let (key, answer) = (call.key.to_string(), answer.to_string());
            let expected = expected.iter().map(ToString::to_string).collect::<Arg>();
            return Some(text!("linearizable-broken", client, key, answer, expected));
        }
        *states = fitting;
        None
    }

    /// Checks a key again if this call shows its value. The `others` have calls in progress on the same key.
    fn try_to_resume(&mut self, client: NodeId, call: KeyValueCall, answer: &KeyValueAnswer, others: Vec<NodeId>) {
        let Some(Undecided { abandoned, overlapped }) = self.undecided.get_mut(&call.key) else { return };
        let is_alone = !overlapped.remove(&client) && others.is_empty();
        overlapped.extend(others);
        let value = match (call.verb, answer) {
            (KeyValueVerb::Put(value), _) if is_alone => Some(value),
            (_, KeyValueAnswer::Value(value)) if is_alone => value.clone(),
            _ => return,
        };
        let state = KeyState { value, answers: SmallMap::new(), abandoned: std::mem::take(abandoned) };
        self.undecided.remove(&call.key);
        self.states(&call.key).insert(state);
    }
}

impl KeyState {
    /// The states after one more call has taken effect: one of `started`, or an abandoned one.
    fn successors<'a>(&'a self, started: &'a SmallMap<NodeId, KeyValueCall>) -> impl Iterator<Item = Self> + 'a {
        let waiting = started.iter().filter(|(client, _)| !self.answers.contains_key(client)).map(|(client, call)| {
            let mut next = self.clone();
            let answer = call.verb.apply(&mut next.value);
            next.answers.insert(*client, answer);
            next
        });
        waiting.chain(self.abandoned.keys().map(|verb| {
            let mut next = self.clone();
            verb.apply(&mut next.value);
            next.abandoned.entry(verb.clone()).and_modify(|count| *count -= 1);
            next.abandoned.retain(|_, count| *count > 0);
            next
        }))
    }

    /// Whether this state allows every future that the other one allows.
    fn covers(&self, other: &Self) -> bool {
        let has = |(verb, count)| self.abandoned.get(verb).is_some_and(|own| own >= count);
        self.value == other.value && self.answers == other.answers && other.abandoned.iter().all(has)
    }
}

/// Adds a state and removes the ones that it covers. Returns `false` if the set already covers it.
fn insert_unless_covered(states: &mut BTreeSet<KeyState>, state: KeyState) -> bool {
    if states.iter().any(|other| other.covers(&state)) {
        return false;
    }
    states.retain(|other| !state.covers(other));
    states.insert(state)
}

fn key_value(meaning: Option<Meaning>) -> Option<(KeyValueCall, Option<KeyValueAnswer>)> {
    if let Meaning::KeyValue(call, answer) = meaning? { Some((call, answer)) } else { None }
}
