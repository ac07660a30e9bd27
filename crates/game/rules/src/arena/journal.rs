//! What has happened on the way to a position. Searches don't keep one.

use quorum_kernel::{Action, NodeId, Step, Text, TraceEvent, World};

use crate::{Event, Playable, table::Remark};

/// A message that was sent, and hasn't arrived.
#[derive(Clone)]
pub struct Mail<P: Playable> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: P::Message,
    /// How many messages were sent before it.
    pub serial: usize,
    /// Whether it arrives as soon as it can. Such a letter has no moves, and isn't drawn while it waits.
    pub travels_alone: bool,
}

impl<P: Playable> Mail<P> {
    pub fn delivery(&self) -> Step<P> {
        Step::Deliver { from: self.from, to: self.to, message: self.message.clone() }
    }
}

/// A part of a move that's drawn as one frame.
#[derive(Clone)]
pub struct Beat<P: Playable> {
    pub has_arrival: bool,
    pub remarks: Vec<Remark>,
    /// The world and the letters at its end, and how many actions led there. `None` until the next beat begins.
    pub end: Option<(World<P>, Vec<Mail<P>>, usize)>,
}

#[derive(Clone)]
pub struct Journal<P: Playable> {
    /// The kernel's actions, each with the number of events before it.
    pub actions: Vec<(Action<P>, usize)>,
    pub events: Vec<TraceEvent<P>>,
    /// Each move as a sentence, with the number of actions before it.
    pub moves: Vec<(usize, Text)>,
    /// For each letter that was sent, whether it waits for a move.
    pub waits: Vec<bool>,
    /// The serial number of each letter that has arrived or was lost, with the index of that action.
    pub ends: Vec<(usize, usize)>,
    /// The last move as a sentence.
    pub last_move: Option<Text>,
    /// The beats of the last move.
    pub beats: Vec<Beat<P>>,
    /// The journal of the position's other world.
    pub twin: Option<Box<Self>>,
}

impl<P: Playable> Default for Beat<P> {
    fn default() -> Self {
        Self { has_arrival: false, remarks: Vec::new(), end: None }
    }
}

impl<P: Playable> Default for Journal<P> {
    fn default() -> Self {
        Self {
            actions: Vec::new(),
            events: Vec::new(),
            moves: Vec::new(),
            waits: Vec::new(),
            ends: Vec::new(),
            last_move: None,
            beats: vec![Beat::default()],
            twin: None,
        }
    }
}

impl<P: Playable> Journal<P> {
    pub fn begin(&mut self, sentence: Option<Text>) {
        if let Some(twin) = &mut self.twin {
            twin.begin(sentence.clone());
        }
        self.moves.extend(sentence.clone().map(|sentence| (self.actions.len(), sentence)));
        self.last_move = sentence;
        self.beats = vec![Beat::default()];
    }

    pub fn beat(&mut self) -> &mut Beat<P> {
        self.beats.last_mut().expect("a move has a beat")
    }

    /// Ends the beat, unless nothing has happened in it.
    pub fn pause(&mut self, world: &World<P>, letters: &[Mail<P>]) {
        let actions = self.actions.len();
        let beat = self.beat();
        if beat.has_arrival || !beat.remarks.is_empty() {
            beat.end = Some((world.clone(), letters.to_vec(), actions));
            self.beats.push(Beat::default());
        }
    }

    pub fn add(&mut self, action: &Action<P>, event: &Event<'_, P>) {
        self.actions.push((action.clone(), self.events.len()));
        self.events.extend(event.happened.iter().cloned());
        self.beat().remarks.extend(P::remarks(event));
    }

    /// A message's number among those of its kind on its link, from 1.
    pub fn ordinal(&self, mail: &Mail<P>) -> usize {
        let sent = self.events.iter().filter_map(|event| match event {
            TraceEvent::Sent { from, to, message } => Some((*from, *to, P::letter(message))),
            _ => None,
        });
        sent.take(mail.serial + 1).filter(|other| *other == (mail.from, mail.to, P::letter(&mail.message))).count()
    }
}
