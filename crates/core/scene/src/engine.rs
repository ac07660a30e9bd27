//! The engine's entry point, which handles commands for any protocol.

use quorum_kernel::{Arg, Family, LabProtocol, Text, Visitor};
use quorum_lesson_core::{AnyProtocol, BoundLesson, Lesson, LessonFault, SavedProgress};
use quorum_sim::{Recording, Scenario};

use crate::{
    Answer, Command, LessonSource, Problem, Reply, any_open_run::AnyOpenRun, lesson_files::broken_structure,
    open_run::OpenRun, problem::bad_recording,
};

/// The engine, with at most one open run. It supports the protocols of one family, so that a program doesn't contain
/// the code of the others.
pub struct Engine {
    open_run: Option<Box<dyn AnyOpenRun>>,
    /// The run that the last [`Command::Open`] replaced, so that the learner can go back to it.
    replaced: Option<Box<dyn AnyOpenRun>>,
    open: fn(&str, RunSource) -> Option<OpenResult>,
    /// The IDs that errors suggest.
    known: &'static [&'static str],
}

impl Engine {
    /// Creates an engine for a protocol family. No run is open yet.
    pub fn of<F: Family>() -> Self {
        Self { open_run: None, replaced: None, open: F::visit, known: F::IDS }
    }

    /// Says what's wrong with a command that opens a run, but names none of the `known` protocols.
    ///
    /// # Errors
    /// Always.
    pub fn refuse(command: Command, known: &'static [&'static str]) -> Answer {
        Self { open_run: None, replaced: None, open: |_, _| None, known }.handle(command)
    }

    /// Handles a command and returns the result, which usually is the new scene.
    ///
    /// # Errors
    /// Returns a problem if the command fails. The run is then unchanged.
    pub fn handle(&mut self, command: Command) -> Answer {
        match command {
            Command::Open(scenario) => {
                let opened = self.open_scenario(*scenario, RunSource::Run)?;
                self.replaced = self.open_run.replace(opened);
            }
            Command::Reopen => {
                let replaced =
                    self.replaced.take().ok_or_else(|| Problem { text: Text::new("problem-nothing-open") })?;
                self.open_run.insert(replaced).handle(Command::Look)?;
            }
            Command::OpenComparison(scenario) => {
                self.open_run = Some(self.open_scenario(*scenario, RunSource::Comparison)?)
            }
            Command::OpenLesson(source) => {
                let parsed = ParsedLesson::of(source)?;
                let Lesson { id, scenario: Scenario { protocol, .. }, .. } = &parsed.lesson;
                let unknown = LessonFault::unknown_protocol("scenario.protocol", protocol, self.known);
                let (id, protocol, json) = (id.clone(), protocol.clone(), parsed.source.json.clone());
                let opened = (self.open)(&protocol, RunSource::Lesson(parsed));
                self.open_run = Some(opened.ok_or_else(|| bad_lesson(&id, &unknown.in_text(&json)))??);
            }
            Command::OpenRecording { json, lesson } => self.open_run = Some(self.open_recording(&json, lesson)?),
            Command::DeclaredSearch { mutant } => {
                return Ok(Reply::SearchJob(Box::new(self.open_run()?.declared(mutant.as_deref())?)));
            }
            Command::StepSearch => return Ok(Reply::SearchJob(Box::new(self.open_run()?.search_job()?))),
            Command::Save => return Ok(Reply::Recording(self.open_run()?.save()?)),
            Command::Attempt => return Ok(Reply::Attempt(self.open_run()?.attempt())),
            Command::Log => return Ok(Reply::Log(self.open_run()?.log()?)),
            command => self.open_run()?.handle(command)?,
        }
        Ok(Reply::Scene(Box::new(self.open_run()?.scene())))
    }

    fn open_scenario(&self, scenario: Scenario, source: impl FnOnce(Scenario) -> RunSource) -> OpenResult {
        let id = scenario.protocol.clone();
        let known: Arg = self.known.iter().copied().collect();
        let unknown =
            || Err(Problem { text: Text::new("problem-protocol").with("id", quoted(&id)).with("known", known) });
        (self.open)(&id, source(scenario)).unwrap_or_else(unknown)
    }

    fn open_recording(&self, json: &str, source: Option<LessonSource>) -> OpenResult {
        let recording = Recording::parse(json).map_err(|error| bad_recording(&error))?;
        let lesson = source.map(ParsedLesson::of).transpose()?;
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
        let id = recording.scenario.protocol.clone();
        let unknown = || Err(Problem { text: Text::new("problem-recording-protocol").with("id", quoted(&id)) });
        (self.open)(&id, RunSource::Recording(Box::new(recording), lesson)).unwrap_or_else(unknown)
    }

    fn open_run(&mut self) -> Result<&mut Box<dyn AnyOpenRun>, Problem> {
        self.open_run.as_mut().ok_or_else(|| Problem { text: Text::new("problem-nothing-open") })
    }
}

/// The ID of the lesson in which a recording was made. `None` if it wasn't made in a lesson, or if `json` isn't a
/// recording.
pub fn recorded_lesson(json: &str) -> Option<String> {
    Recording::parse(json).ok()?.lesson
}

/// The learner's code in a recording, if it has any.
pub fn recorded_code(json: &str) -> Option<String> {
    Some(Recording::parse(json).ok()?.scenario.program?.code.to_string()).filter(|code| !code.is_empty())
}

/// What to open a run from.
enum RunSource {
    /// A scenario.
    Run(Scenario),
    /// The scenario of a run that follows another one.
    Comparison(Scenario),
    /// A lesson.
    Lesson(ParsedLesson),
    /// A recording, and the lesson in which it was made if that should be opened too.
    Recording(Box<Recording>, Option<ParsedLesson>),
}

type OpenResult = Result<Box<dyn AnyOpenRun>, Problem>;

impl Visitor for RunSource {
    type Output = OpenResult;

    fn visit<P: LabProtocol>(self) -> OpenResult {
        let open_run = match self {
            RunSource::Run(scenario) => OpenRun::<P>::new(scenario, None, &SavedProgress::default())?,
            RunSource::Comparison(scenario) => {
                OpenRun { followed: Some(Vec::new()), ..OpenRun::<P>::new(scenario, None, &SavedProgress::default())? }
            }
            RunSource::Lesson(parsed) => {
                let scenario = parsed.lesson.scenario.clone();
                let (lesson, saved) = bind(AnyProtocol::of::<P>(), parsed)?;
                OpenRun::<P>::new(scenario, Some(lesson), &saved)?
            }
            RunSource::Recording(recording, None) => {
                OpenRun::<P>::of_recording(&recording, None, &SavedProgress::default())?
            }
            RunSource::Recording(recording, Some(parsed)) => {
                let (lesson, saved) = bind(AnyProtocol::of::<P>(), parsed)?;
                OpenRun::<P>::of_recording(&recording, Some(lesson), &saved)?
            }
        };
        Ok(Box::new(open_run))
    }
}

/// A lesson and its source, which is needed to find the line of an error.
struct ParsedLesson {
    lesson: Lesson,
    source: LessonSource,
}

impl ParsedLesson {
    fn of(source: LessonSource) -> Result<Self, Problem> {
        let lesson = Lesson::parse(&source.json).map_err(|fault| bad_lesson(&source.id, &fault))?;
        if lesson.id != source.id {
            let text = Text::new("problem-lesson-id").with("id", lesson.id).with("folder", source.id.as_str());
            return Err(Problem { text });
        }
        let lesson = if let Some(seed) = source.seed { lesson.with_seed(seed) } else { lesson };
        Ok(Self { lesson, source })
    }
}

/// Parses the lesson's actions and conditions for its protocol, and returns it with the learner's progress.
fn bind(
    protocol: AnyProtocol,
    ParsedLesson { lesson, source }: ParsedLesson,
) -> Result<(BoundLesson, SavedProgress), Problem> {
    let bound =
        BoundLesson::new(protocol, lesson).map_err(|fault| bad_lesson(&source.id, &fault.in_text(&source.json)))?;
    Ok((bound, source.saved))
}

fn quoted(id: &str) -> String {
    id.chars().take(60).collect()
}

fn bad_lesson(id: &str, fault: &LessonFault) -> Problem {
    Problem::because("problem-lesson", broken_structure(id, fault))
}
