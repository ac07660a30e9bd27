//! Replays a recording, as far as the run matches it.

use quorum_kernel::{LabProtocol, Text, hex};

use crate::{
    ActionError, BadRecording, Erased, History, Label, Micros, ProtocolInfo, Recording, Run, Runnable, Scenario,
    earlier_versions,
};

/// A replayed recording.
#[derive(Debug)]
pub struct Replay<P: Runnable = Erased> {
    /// The replayed history. The cursor is where it was recorded, or at the last event that's known to match if that
    /// comes first.
    pub history: History<P>,
    /// Where the replay started to differ from the recording, if it did.
    pub departure: Option<Departure>,
}

/// Where and why a replay differs from its recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    /// The last event up to which the replay is known to match.
    pub agreed: u32,
    /// The event at which the difference was noticed.
    pub departed: u32,
    /// What differs.
    pub why: DepartureReason,
}

/// Why a replay differs from its recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DepartureReason {
    /// The events up to here were different.
    DifferentEvents,
    /// The recording continues, but nothing more is due.
    NothingDue,
    /// An action's recorded time is before the last event, or after something else that's due.
    Moment {
        /// The action's label, such as `crash n1`.
        action: String,
        /// The recorded time.
        at: Micros,
    },
    /// An action isn't possible.
    Refused {
        /// The action's label, such as `crash n1`.
        action: String,
        /// Why the action isn't possible.
        why: ActionError,
    },
}

impl Departure {
    /// Says where and why the replay differs, for people.
    pub fn text(&self) -> Text {
        let why = match &self.why {
            DepartureReason::DifferentEvents => Text::new("departure-other-way"),
            DepartureReason::NothingDue => Text::new("departure-nothing-due"),
            DepartureReason::Moment { action, at } => {
                Text::new("departure-moment").with("act", action.as_str()).with("us", *at)
            }
            DepartureReason::Refused { action, why } => {
                Text::new("departure-refused").with("act", action.as_str()).with("why", why.text())
            }
        };
        Text::new("departure").with("agreed", self.agreed).with("departed", self.departed).with("why", why)
    }
}

impl<P: Runnable> History<P> {
    /// The version of the protocol that runs.
    pub fn version(&self) -> u32 {
        self.run().prepared.version
    }

    /// Whether that version has since been corrected.
    pub fn is_outdated(&self) -> bool {
        self.version() < self.protocol().version
    }

    /// Lets a history without events behave like this version of the protocol, or like the closest one that's kept.
    pub fn set_version(&mut self, version: u32) {
        let protocol = self.protocol();
        let version = version.max(protocol.oldest_version).min(protocol.version);
        if version != self.version() {
            let run = Run::of_version(protocol, Scenario::clone(self.run().scenario()), version);
            *self = Self::starting_with(run.expect("the same scenario has started before"));
        }
    }

    /// The digest of the events up to the cursor, as this version of the protocol computed it. `before` is that digest
    /// one event earlier.
    fn chain_in_version(&self, version: u32, before: u64) -> u64 {
        let event = self.event(self.branch(), self.index()).filter(|_| version < self.protocol().version);
        let Some(event) = event else { return self.run().chain() };
        earlier_versions::chain(self.protocol(), version, before, event.at, &event.action)
    }
}

impl Recording {
    /// Replays the recording with its own version of the protocol, as far as the run matches it.
    ///
    /// # Errors
    /// If the recording is for another protocol, or if its scenario or one of its labels isn't valid. There's no run at
    /// all then.
    pub fn replay<P: LabProtocol>(&self) -> Result<Replay<P>, BadRecording> {
        self.replay_with(ProtocolInfo::typed())
    }

    /// Like [`Recording::replay`], for a protocol that's given as a value.
    ///
    /// # Errors
    /// The same.
    pub fn replay_with<P: Runnable>(&self, protocol: &'static ProtocolInfo<P>) -> Result<Replay<P>, BadRecording> {
        if self.scenario.protocol != protocol.id {
            return Err(BadRecording::Protocol(self.scenario.protocol.clone()));
        }
        let mut history = History::of(protocol, self.scenario.clone()).map_err(BadRecording::Scenario)?;
        let departure = self.replay_in(&mut history)?;
        Ok(Replay { history, departure })
    }

    /// Like [`Recording::replay`], in an empty history of the recording's scenario. Returns where the replay differs.
    ///
    /// # Errors
    /// If one of the labels isn't valid.
    pub fn replay_in<P: Runnable>(&self, history: &mut History<P>) -> Result<Option<Departure>, BadRecording> {
        history.set_version(self.engine);
        let mut actions = Vec::new();
        for (index, recorded) in self.actions.iter().enumerate() {
            let wrong = |why| BadRecording::Label { place: format!("acts[{index}].act"), why };
            actions.push((recorded.event, recorded.at_us, history.parse(&recorded.action).map_err(wrong)?));
        }
        let departure = self.play(history, actions).err();
        history.seek(departure.as_ref().map_or(self.cursor(), |departure| departure.agreed.min(self.cursor())));
        if departure.is_none() {
            history.set_time(self.at_us);
        }
        Ok(departure)
    }

    /// Says how a replay in this history relates to the recording, unless it's the same run of the latest version.
    pub fn remark<P: Runnable>(&self, history: &History<P>, departure: Option<&Departure>) -> Option<Text> {
        let latest = history.protocol().version;
        let versions = |id: &str| Text::new(id).with("made", self.engine).with("here", latest);
        match departure.map(Departure::text) {
            departure if self.engine == latest => departure,
            None if history.is_outdated() => Some(versions("departure-earlier")),
            None => Some(versions("departure-same")),
            Some(what) => Some(versions("departure-made").with("what", what)),
        }
    }

    fn play<P: Runnable>(&self, history: &mut History<P>, actions: Vec<(u32, Micros, Label)>) -> Result<(), Departure> {
        let (mut agreed, mut actions) = (0, actions.into_iter().peekable());
        // Format 1 had another kind of digest, which can't be compared.
        let mut marks = if self.format == 1 { &[][..] } else { &self.marks[..] }.iter().peekable();
        let mut chain = history.run().chain();
        loop {
            let here = history.index();
            while let Some((_, mark)) = marks.next_if(|(at, _)| *at <= here) {
                if !hex(chain).starts_with(mark.as_str()) {
                    return Err(Departure { agreed, departed: here, why: DepartureReason::DifferentEvents });
                }
                agreed = here;
            }
            if here >= self.events {
                return Ok(());
            }
            let next = match actions.next_if(|(event, ..)| *event == here + 1) {
                Some((_, at, action)) => self.act(history, at, action),
                None => forward(history),
            };
            next.map_err(|why| Departure { agreed, departed: here + 1, why })?;
            chain = history.chain_in_version(self.engine, chain);
        }
    }

    fn act<P: Runnable>(&self, history: &mut History<P>, at: Micros, action: Label) -> Result<(), DepartureReason> {
        let due = history.next_at().filter(|_| self.automatic);
        if at < history.run().now() || due.is_some_and(|due| at > due) {
            return Err(DepartureReason::Moment { action: action.0, at });
        }
        history.act_labeled(at, &action).map_err(|why| DepartureReason::Refused { action: action.0, why })
    }
}

fn forward<P: Runnable>(history: &mut History<P>) -> Result<(), DepartureReason> {
    match history.forward() {
        Ok(true) => Ok(()),
        Ok(false) => Err(DepartureReason::NothingDue),
        Err(why) => Err(DepartureReason::Refused { action: "run".to_owned(), why }),
    }
}
