//! Reads the commands that open a run: from a scenario, a lesson or a recording.

use quorum_kernel::{Arg, Text};
use quorum_lesson::{Lesson, LessonFault};
use quorum_sim::{Recording, Scenario};

use crate::{Answer, Command, EngineRequest, LessonSource, Problem, bad_lesson, bad_recording};

/// What to open a run from.
pub enum RunSource {
    /// A scenario.
    Run(Scenario),
    /// The scenario of a run that follows another one.
    Comparison(Scenario),
    /// A lesson.
    Lesson(ParsedLesson),
    /// A recording, and the lesson in which it was made if that should be opened too.
    Recording(Box<Recording>, Option<ParsedLesson>),
}

impl RunSource {
    /// Reads a request, as far as that's possible without its protocol.
    pub fn of(EngineRequest { command, lesson }: EngineRequest) -> Result<Self, Problem> {
        let parsed = |source| ParsedLesson { lesson: *lesson.expect("the request has read it"), source };
        match command {
            Command::Open(scenario) => Ok(Self::Run(*scenario)),
            Command::OpenComparison(scenario) => Ok(Self::Comparison(*scenario)),
            Command::OpenLesson(source) => Ok(Self::Lesson(parsed(source))),
            Command::OpenRecording { json, lesson } => Self::of_recording(&json, lesson.map(parsed)),
            _ => Err(Problem { text: Text::new("problem-nothing-open") }),
        }
    }

    /// Says what's wrong with a command that opens a run, but names none of the `known` protocols.
    ///
    /// # Errors
    /// Always.
    pub fn refuse(command: Command, known: &'static [&'static str]) -> Answer {
        Err(Self::of(EngineRequest::new(command)?)?.unknown_protocol(known))
    }

    fn of_recording(json: &str, lesson: Option<ParsedLesson>) -> Result<Self, Problem> {
        let recording = Recording::parse(json).map_err(|error| bad_recording(&error))?;
        if let Some(ParsedLesson { lesson, .. }) = &lesson
            && (recording.lesson.as_ref() != Some(&lesson.id)
                || recording.scenario.protocol != lesson.scenario.protocol)
        {
            let text = match &recording.lesson {
                Some(made_in) => Text::new("problem-recording-lesson").with("lesson", made_in.as_str()),
                None => Text::new("problem-recording-no-lesson"),
            };
            return Err(Problem { text: text.with("opened", lesson.id.as_str()) });
        }
        Ok(Self::Recording(Box::new(recording), lesson))
    }

    /// The protocol's ID.
    pub fn protocol(&self) -> &str {
        match self {
            RunSource::Run(scenario) | RunSource::Comparison(scenario) => &scenario.protocol,
            RunSource::Lesson(parsed) => &parsed.lesson.scenario.protocol,
            RunSource::Recording(recording, _) => &recording.scenario.protocol,
        }
    }

    /// Says that the protocol is none of the `known` ones.
    pub fn unknown_protocol(&self, known: &[&'static str]) -> Problem {
        let id = quoted(self.protocol());
        match self {
            RunSource::Run(_) | RunSource::Comparison(_) => {
                let known: Arg = known.iter().copied().collect();
                Problem { text: Text::new("problem-protocol").with("id", id).with("known", known) }
            }
            RunSource::Lesson(ParsedLesson { lesson, source }) => {
                let fault = LessonFault::unknown_protocol("scenario.protocol", self.protocol(), known);
                bad_lesson(&lesson.id, &fault.in_text(&source.json))
            }
            RunSource::Recording(..) => Problem { text: Text::new("problem-recording-protocol").with("id", id) },
        }
    }
}

/// A lesson and its source, which is needed to find the line of an error.
pub struct ParsedLesson {
    /// The lesson, with the student's seed.
    pub lesson: Lesson,
    /// What it was read from.
    pub source: LessonSource,
}

fn quoted(id: &str) -> String {
    id.chars().take(60).collect()
}
