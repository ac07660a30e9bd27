//! Recordings store a person's actions in a run. Everything else follows from the scenario and its seed.
//!
//! A recording has one branch, from the start of the run to the end of the branch, and the cursor's position. Format 1
//! had no lesson step and no cursor, which was always at the end.

use quorum_kernel::{Text, hex, shorten};
use serde::{Deserialize, Serialize};

use crate::{
    BadScenario, EVENTS_MAX, Event, History, LABEL_MAX, Micros, NotALabel, Origin, ProtocolInfo, Runnable, Scenario,
    TIME_MAX, json_words,
};

/// The version of the format that's written.
pub const FORMAT: u32 = 2;
/// The versions of the format that can be read.
pub const FORMATS: core::ops::RangeInclusive<u32> = 1..=FORMAT;
/// The longest recording that's read or written, in bytes.
pub const RECORDING_BYTES_MAX: usize = 4 << 20;
/// The most actions in a recording.
pub const ACTIONS_MAX: usize = 40_000;
/// The number of events between two marks, as long as there are few marks. A replay that differs is noticed after at
/// most this many events.
const MARK_EVERY: u32 = 64;
/// The most marks that are written. Links contain them too, so there are only a few.
const MARKS_WRITTEN: usize = 64;
/// The most marks that can be read.
const MARKS_MAX: usize = 10_000;
/// How many digits of a digest a mark has: enough to notice a difference, but short enough for links.
const MARK_DIGITS: usize = 8;
/// The longest ID of a lesson or a step.
const ID_MAX: usize = 100;

/// A run that can be replayed to the same state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "RecordingFile", rename_all = "kebab-case")]
pub struct Recording {
    /// The version of the format. New recordings have [`FORMAT`].
    pub format: u32,
    /// The version of the protocol's engine. Another version can behave differently.
    pub engine: u32,
    /// The ID of the lesson that the run belongs to, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lesson: Option<String>,
    /// The ID of the lesson step that was open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
    /// How many events came before the cursor when the step was opened. `None` if it was opened in another run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step_from: Option<u32>,
    /// What the run starts from.
    pub scenario: Scenario,
    /// Whether everything that was due happened before later actions. If `false`, as in runs that a search found, the
    /// actions are performed in the recorded order, even if something else is overdue. Events that aren't recorded
    /// happen by themselves in both cases.
    #[serde(skip_serializing_if = "is_yes")]
    pub automatic: bool,
    /// The manual actions, in order.
    #[serde(rename = "acts")]
    pub actions: Vec<RecordedAction>,
    /// The number of events in the run.
    pub events: u32,
    /// How many events come before the cursor. If left out, all of them do.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<u32>,
    /// The cursor's time.
    pub at_us: Micros,
    /// Marks that show where a replay starts to differ. Each has a number of events and the first digits of the run's
    /// digest after them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub marks: Vec<(u32, String)>,
}

/// A recording as it's read. The sandbox adds captions and the run on the board to its files, and a replay needs neither.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", expecting = "struct Recording")]
struct RecordingFile {
    format: u32,
    engine: u32,
    lesson: Option<String>,
    step: Option<String>,
    step_from: Option<u32>,
    scenario: Scenario,
    #[serde(default = "yes")]
    automatic: bool,
    acts: Vec<RecordedAction>,
    events: u32,
    cursor: Option<u32>,
    at_us: Micros,
    #[serde(default)]
    marks: Vec<(u32, String)>,
    #[serde(default, rename = "captions")]
    _captions: Vec<(u32, String)>,
    #[serde(default, rename = "board")]
    _board: serde::de::IgnoredAny,
}

impl From<RecordingFile> for Recording {
    fn from(file: RecordingFile) -> Self {
        let RecordingFile { format, engine, lesson, step, step_from, scenario, automatic, acts, .. } = file;
        let RecordingFile { events, cursor, at_us, marks, .. } = file;
        Self {
            format,
            engine,
            lesson,
            step,
            step_from,
            scenario,
            automatic,
            actions: acts,
            events,
            cursor,
            at_us,
            marks,
        }
    }
}

fn yes() -> bool {
    true
}

fn is_yes(value: &bool) -> bool {
    *value
}

/// A manual action in a recording.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct RecordedAction {
    /// The number of its event, from 1.
    pub event: u32,
    /// When it was done.
    pub at_us: Micros,
    /// The action's label, such as `crash n1`.
    #[serde(rename = "act")]
    pub action: String,
}

/// Why a text isn't a recording that can be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadRecording {
    /// It's longer than [`RECORDING_BYTES_MAX`]. Contains its length.
    Bytes(usize),
    /// It isn't valid JSON, or it doesn't have the fields of a recording.
    Json {
        /// The line, from 1.
        line: usize,
        /// The column, from 1.
        column: usize,
        /// What's wrong there.
        why: String,
    },
    /// Its format has a version that can't be read.
    Format(u32),
    /// A text or list is too long, or a number is too large.
    Bound {
        /// The field, such as `acts[3].act`.
        place: String,
        /// The largest allowed length or number.
        max: u64,
    },
    /// An action, a mark or the cursor has a position or time that's out of order.
    Order {
        /// The field, such as `acts[3]`.
        place: String,
    },
    /// An action isn't a valid label.
    Label {
        /// The field, such as `acts[3].act`.
        place: String,
        /// What's wrong with the label.
        why: NotALabel,
    },
    /// A mark isn't a digest.
    Mark {
        /// The field, such as `marks[3]`.
        place: String,
    },
    /// It's for another protocol, which has this ID.
    Protocol(String),
    /// Its scenario isn't valid.
    Scenario(BadScenario),
}

impl BadRecording {
    /// The error message for people: what's wrong, where, and how to fix it.
    pub fn text(&self) -> Text {
        let at = |id: &str, place: &str| Text::new(id).with("place", place);
        match self {
            BadRecording::Bytes(bytes) => {
                Text::new("recording-bytes").with("bytes", *bytes).with("max", RECORDING_BYTES_MAX)
            }
            BadRecording::Json { line, column, why } => {
                Text::new("recording-json").with("line", *line).with("column", *column).with("why", why.as_str())
            }
            BadRecording::Format(format) => Text::new("recording-format")
                .with("format", *format)
                .with("from", *FORMATS.start())
                .with("to", *FORMATS.end()),
            BadRecording::Bound { place, max } => at("recording-bound", place).with("max", *max),
            BadRecording::Order { place } => at("recording-order", place),
            BadRecording::Label { place, why } => at("recording-label", place).with("why", why.text()),
            BadRecording::Mark { place } => at("recording-mark", place),
            BadRecording::Protocol(id) => Text::new("recording-protocol").with("id", id.as_str()),
            BadRecording::Scenario(why) => Text::new("recording-scenario").with("why", why.text()),
        }
    }
}

impl Recording {
    /// Records the current branch of a history to its end, with the cursor.
    pub fn of<P: Runnable>(history: &History<P>) -> Self {
        Self { marks: marks(history.events_of(history.branch())), ..Self::brief(history) }
    }

    /// Like [`Recording::of`], but without marks, which aren't needed for a replay.
    pub fn brief<P: Runnable>(history: &History<P>) -> Self {
        Self {
            cursor: Some(history.index()),
            at_us: history.at(),
            ..Self::upto(history, history.branch(), history.len())
        }
    }

    /// Records the first `index` events of a branch, with the cursor after them.
    pub fn upto<P: Runnable>(history: &History<P>, branch: usize, index: u32) -> Self {
        let events = history.events_of(branch).take(index as usize);
        Self {
            automatic: history.is_in_time_order(),
            ..Self::empty(history.version(), Scenario::clone(history.run().scenario()))
                .with_events(history.protocol(), events)
        }
    }

    /// Adds a run's events to an [empty](Self::empty) recording, with their marks. The cursor is at the end.
    #[must_use]
    pub fn with_marked_events<P: Runnable>(self, protocol: &ProtocolInfo<P>, events: &[&Event<P>]) -> Self {
        Self { marks: marks(events.iter().copied()), ..self.with_events(protocol, events.iter().copied()) }
    }

    fn with_events<'a, P: Runnable>(
        mut self,
        protocol: &ProtocolInfo<P>,
        events: impl Iterator<Item = &'a Event<P>>,
    ) -> Self {
        for event in events {
            self.events += 1;
            self.at_us = event.at;
            if event.origin == Origin::Manual {
                let action = protocol.label(&event.action);
                self.actions.push(RecordedAction { event: self.events, at_us: event.at, action });
            }
        }
        self
    }

    /// A recording without events. `engine` is the version of the protocol.
    pub fn empty(engine: u32, scenario: Scenario) -> Self {
        Self {
            format: FORMAT,
            engine,
            lesson: None,
            step: None,
            step_from: None,
            scenario,
            automatic: true,
            actions: Vec::new(),
            events: 0,
            cursor: None,
            at_us: 0,
            marks: Vec::new(),
        }
    }

    /// Returns the same recording without any events.
    #[must_use]
    pub fn begun(&self) -> Self {
        Self {
            automatic: true,
            actions: Vec::new(),
            events: 0,
            cursor: None,
            at_us: 0,
            step_from: None,
            marks: Vec::new(),
            ..self.clone()
        }
    }

    /// The number of events before the cursor.
    pub fn cursor(&self) -> u32 {
        self.cursor.unwrap_or(self.events)
    }

    /// Parses a recording. Anything that depends on the protocol is only checked when it's replayed.
    ///
    /// # Errors
    /// If the text isn't a recording. The error says what's wrong and where.
    pub fn parse(json: &str) -> Result<Self, BadRecording> {
        /// The version is read first, because other formats can differ in everything else.
        #[derive(Deserialize)]
        struct Version {
            format: u32,
        }
        if json.len() > RECORDING_BYTES_MAX {
            return Err(BadRecording::Bytes(json.len()));
        }
        let json = &*crate::saved::strict_json(json);
        let wrong = |error: serde_json::Error| BadRecording::Json {
            line: error.line(),
            column: error.column(),
            why: shorten(json_words(&error)),
        };
        let Version { format } = serde_json::from_str(json).map_err(wrong)?;
        if !FORMATS.contains(&format) {
            return Err(BadRecording::Format(format));
        }
        let recording: Self = serde_json::from_str(json).map_err(wrong)?;
        recording.check()?;
        Ok(recording)
    }

    fn check(&self) -> Result<(), BadRecording> {
        let limit = |place: &str, value: u64, max: u64| {
            if value <= max { Ok(()) } else { Err(BadRecording::Bound { place: place.to_owned(), max }) }
        };
        let bound = |place: &str, value: usize, max: usize| limit(place, value as u64, max as u64);
        limit("events", self.events.into(), EVENTS_MAX.into())?;
        bound("acts", self.actions.len(), ACTIONS_MAX)?;
        bound("marks", self.marks.len(), MARKS_MAX)?;
        bound("lesson", self.lesson.as_ref().map_or(0, String::len), ID_MAX)?;
        bound("step", self.step.as_ref().map_or(0, String::len), ID_MAX)?;
        let order = |place: String, good: bool| if good { Ok(()) } else { Err(BadRecording::Order { place }) };
        order("cursor".to_owned(), self.cursor() <= self.events)?;
        order("step-from".to_owned(), self.step_from.is_none_or(|from| from <= self.events))?;
        let (mut last, mut last_us) = (0, 0);
        for (index, action) in self.actions.iter().enumerate() {
            let good = action.event > last && action.event <= self.events && action.at_us >= last_us;
            order(format!("acts[{index}]"), good)?;
            bound(&format!("acts[{index}].act"), action.action.len(), LABEL_MAX)?;
            limit(&format!("acts[{index}].at-us"), action.at_us, TIME_MAX)?;
            (last, last_us) = (action.event, action.at_us);
        }
        let mut last = 0;
        for (index, (event, digits)) in self.marks.iter().enumerate() {
            let place = || format!("marks[{index}]");
            order(place(), *event >= last && *event <= self.events)?;
            let hex = digits.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'));
            if !hex || !(MARK_DIGITS..=16).contains(&digits.len()) {
                return Err(BadRecording::Mark { place: place() });
            }
            last = *event;
        }
        Ok(())
    }
}

/// Digests of the run at regular intervals, before each manual action, and at the end. If there are too many, some are
/// left out.
fn marks<'a, P: Runnable>(events: impl Iterator<Item = &'a Event<P>>) -> Vec<(u32, String)> {
    let mut marks = Vec::new();
    let (mut count, mut before) = (0_u32, None);
    for event in events {
        if let Some(chain) = before
            && (event.origin == Origin::Manual || count.is_multiple_of(MARK_EVERY))
        {
            marks.push((count, chain));
        }
        count += 1;
        before = Some(event.chain);
    }
    let stride = marks.len().div_ceil(MARKS_WRITTEN - 1).max(1);
    let mut marks: Vec<_> = marks.into_iter().step_by(stride).collect();
    marks.extend(before.map(|chain| (count, chain)));
    marks.into_iter().map(|(count, chain)| (count, hex(chain)[..MARK_DIGITS].to_owned())).collect()
}
