//! A worker runs one attempt at a time, and serves the output of its maps.

use std::{collections::BTreeMap, sync::Arc};

use quorum_kernel::{After, Effects, Input, NodeId, text};
use serde::Serialize;

use super::{
    Attempt, MASTER, MapReduce, Message, STORE, Task, Timer, WORK_MS,
    words::{self, Counts},
};
use crate::Handler;

const HEARTBEAT_MS: After = 200..=200;
const PATIENCE_MS: After = 300..=300;
const SLOWDOWN: u32 = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Worker {
    pub running: Option<Running>,
    /// The job that its output is for.
    pub job: u32,
    /// For each of its finished maps, one share per reduce.
    pub output: BTreeMap<u32, Vec<Counts>>,
    pub is_slow: bool,
    /// A piece of input that has arrived before its assignment.
    #[serde(skip_serializing_if = "Option::is_none")]
    early_input: Option<(Attempt, Vec<Arc<str>>)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Running {
    #[serde(flatten)]
    pub attempt: Attempt,
    /// A map's input.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    words: Vec<Arc<str>>,
    /// A reduce's input so far, and where the rest is, by map.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    fetched: BTreeMap<u32, Counts>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub missing: BTreeMap<u32, NodeId>,
    is_publishing: bool,
    /// Whether a map waits for the second piece of its input.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    is_reading: bool,
}

impl Worker {
    pub fn boot(fx: &mut Effects<'_, MapReduce>) -> Self {
        fx.set_timer(Timer::Heartbeat, HEARTBEAT_MS);
        Self::default()
    }
}

impl Handler<'_, '_, MapReduce, Worker> {
    pub(super) fn step(&mut self, input: Input<MapReduce>) {
        let running = self.state.running.as_ref();
        let missing = |from: Option<NodeId>| {
            running?.missing.iter().map(|(map, id)| (*map, *id)).find(|(_, id)| from.is_none_or(|from| from == *id))
        };
        match input {
            Input::Message { from, message } => self.receive(from, message),
            Input::Timer(Timer::Work) => self.finish_work(),
            Input::Timer(Timer::Patience) => self.fail(missing(None)),
            Input::Timer(_) => {
                self.fx.rule("heartbeat");
                self.fx.send(MASTER, Message::Heartbeat);
                self.fx.set_timer(Timer::Heartbeat, HEARTBEAT_MS);
            }
            Input::Disconnected(STORE) if running.is_some_and(|running| running.is_publishing) => self.fail(None),
            Input::Disconnected(peer) if missing(Some(peer)).is_some() => self.fail(missing(Some(peer))),
            _ => {}
        }
    }

    fn receive(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Assign { attempt, words, sources } => self.start(attempt, words, sources),
            Message::Input { attempt, words, .. } => self.read(attempt, words),
            Message::Fetch { attempt, map } => {
                self.fx.rule("fetch");
                self.fx.send(from, Message::Rows { attempt, map, counts: self.share(attempt, map) });
            }
            Message::Rows { attempt, map, counts } => self.add(attempt, (map, from), counts),
            Message::Renamed(attempt) if self.runs(attempt) => {
                self.fx.rule("reduce");
                self.end(Message::Done(attempt));
            }
            Message::Slow if !self.state.is_slow => {
                self.fx.rule("backup");
                self.state.is_slow = true;
                self.fx.note(text!("map-reduce-slows-down"));
                if self
                    .state
                    .running
                    .as_ref()
                    .is_some_and(|running| running.missing.is_empty() && !running.is_publishing && !running.is_reading)
                {
                    self.work();
                }
            }
            _ => {}
        }
    }

    fn runs(&self, attempt: Attempt) -> bool {
        self.state.running.as_ref().is_some_and(|running| running.attempt == attempt)
    }

    fn share(&self, attempt: Attempt, map: u32) -> Option<Counts> {
        let Task::Reduce(reduce) = attempt.task else { unreachable!("only reduces fetch") };
        Some(self.state.output.get(&map).filter(|_| self.state.job == attempt.job)?[reduce as usize - 1].clone())
    }

    /// It drops the attempt that it was running, because the master has given up on that one.
    fn start(&mut self, attempt: Attempt, words: Vec<Arc<str>>, sources: Vec<NodeId>) {
        self.fx.rule(if sources.is_empty() { "map" } else { "fetch" });
        self.stop();
        let missing: BTreeMap<u32, NodeId> = (1..).zip(sources).collect();
        let early = self.state.early_input.take_if(|(other, _)| *other == attempt).map(|(_, words)| words);
        let is_reading = self.config.has_pieces && missing.is_empty() && early.is_none();
        let words = [early.unwrap_or_default(), words].concat();
        self.state.running = Some(Running {
            attempt,
            words,
            fetched: BTreeMap::new(),
            missing: missing.clone(),
            is_publishing: false,
            is_reading,
        });
        if missing.is_empty() && !is_reading {
            return self.work();
        }
        self.fx.set_timer(Timer::Patience, PATIENCE_MS);
        for (map, source) in missing {
            if source == self.id {
                self.add(attempt, (map, source), self.share(attempt, map));
            } else if self.runs(attempt) {
                self.fx.send(source, Message::Fetch { attempt, map });
            }
        }
    }

    fn read(&mut self, attempt: Attempt, words: Vec<Arc<str>>) {
        self.fx.rule("map");
        let Some(running) = self.state.running.as_mut().filter(|running| running.attempt == attempt) else {
            return self.state.early_input = Some((attempt, words));
        };
        running.words.extend(words);
        running.is_reading = false;
        self.fx.cancel_timer(Timer::Patience);
        self.work();
    }

    fn add(&mut self, attempt: Attempt, (map, source): (u32, NodeId), counts: Option<Counts>) {
        let Some(running) = self.state.running.as_mut().filter(|running| running.attempt == attempt) else { return };
        self.fx.rule("fetch");
        let Some(counts) = counts else { return self.fail(Some((map, source))) };
        running.fetched.insert(map, counts);
        running.missing.remove(&map);
        if running.missing.is_empty() {
            self.fx.cancel_timer(Timer::Patience);
            self.work();
        }
    }

    fn work(&mut self) {
        let Running { attempt, missing, .. } = self.state.running.as_ref().expect("it only works on an attempt");
        assert!(missing.is_empty(), "a reduce only starts once it has every map's output");
        let length = self.config.dice.map_or(WORK_MS, |dice| dice.exponential(attempt, WORK_MS, 1));
        let ms = length * if self.state.is_slow { SLOWDOWN } else { 1 };
        self.fx.set_timer(Timer::Work, ms..=ms);
    }

    fn finish_work(&mut self) {
        let Running { attempt, words, fetched, is_publishing, .. } =
            self.state.running.as_mut().expect("it only works on an attempt");
        let (attempt, reduces) = (*attempt, self.config.reduces);
        let Task::Map(map) = attempt.task else {
            self.fx.rule("reduce");
            *is_publishing = true;
            let mut counts = words::reduce(fetched.values());
            let middle = counts.keys().nth(counts.len() / 2).filter(|_| self.config.has_pieces).cloned();
            let rest = middle.map(|word| counts.split_off(&word));
            self.fx.send(STORE, Message::WriteTemp { attempt, counts });
            rest.into_iter().for_each(|counts| self.fx.send(STORE, Message::AppendTemp { attempt, counts }));
            return self.fx.send(STORE, Message::Rename(attempt));
        };
        self.fx.rule("map");
        let output = if self.config.bugs.order_dependent_split {
            // In Spark, the order came from the network. Without pieces, every other worker reads backward instead.
            if !self.config.has_pieces && self.id.number().is_multiple_of(2) {
                words.reverse();
            }
            if self.config.bugs.deals_new_words {
                let mut different: Vec<&str> = Vec::new();
                for word in &*words {
                    if !different.contains(&&**word) {
                        different.push(word);
                    }
                }
                let turn = |word: &str| different.iter().take_while(|other| **other != word).count();
                words::map(words.iter(), reduces, |_, word| turn(word) % reduces as usize)
            } else {
                words::map(words.iter(), reduces, |position, _| position % reduces as usize)
            }
        } else {
            words::map(words.iter(), reduces, |_, word| words::partition(word, reduces))
        };
        if core::mem::replace(&mut self.state.job, attempt.job) != attempt.job {
            self.state.output.clear();
        }
        self.state.output.insert(map, output);
        self.fx.note(text!("map-reduce-has-mapped", task = attempt.task));
        self.end(Message::Done(attempt));
    }

    fn fail(&mut self, map: Option<(u32, NodeId)>) {
        self.fx.rule("blame");
        let attempt = self.state.running.as_ref().expect("only an attempt can fail").attempt;
        self.fx.note(match map {
            Some((map, source)) => text!("map-reduce-cannot-fetch", map = Task::Map(map), source),
            None => text!("map-reduce-cannot-publish"),
        });
        self.end(Message::Failed { attempt, map });
    }

    #[track_caller]
    fn end(&mut self, report: Message) {
        self.stop();
        self.fx.send(MASTER, report);
    }

    fn stop(&mut self) {
        self.state.running = None;
        self.fx.cancel_timer(Timer::Work);
        self.fx.cancel_timer(Timer::Patience);
    }
}
