//! The engine's entry point, which handles commands for any protocol.

use quorum_kernel::{Family, LabProtocol, Text, Visitor};
use quorum_lesson_runner::AnyProtocol;

use crate::{
    Answer, Command, EngineRequest, Problem, Reply, RunSource,
    open_run::OpenRun,
    opening,
    operations::{Operations, ReadCall, read_call},
    shiviz,
};

/// The engine, with at most one open run. It supports the protocols of one family, so that a program doesn't contain
/// the code of the others.
pub struct Engine {
    open_run: Option<OpenRun>,
    /// The run that the last [`Command::Open`] replaced, so that the learner can go back to it.
    replaced: Option<OpenRun>,
    /// Returns the protocol with an ID.
    protocol: fn(&str) -> Option<(AnyProtocol, ReadCall)>,
    /// The IDs that errors suggest.
    known: &'static [&'static str],
}

impl Engine {
    /// Creates an engine for a protocol family. No run is open yet.
    pub fn of<F: Family>() -> Self {
        Self { open_run: None, replaced: None, protocol: |id| F::visit(id, Describe), known: F::IDS }
    }

    /// Handles a command and returns the result, which usually is the new scene.
    ///
    /// # Errors
    /// Returns a problem if the command fails. The run is then unchanged.
    pub fn handle(&mut self, command: Command) -> Answer {
        self.answer(EngineRequest::new(command)?)
    }

    /// Like [`Engine::handle`], without the code that reads lessons.
    pub fn answer(&mut self, request: EngineRequest) -> Answer {
        match request.command {
            Command::Open(_) => {
                let opened = self.open(request)?;
                self.replaced = self.open_run.replace(opened);
            }
            Command::Reopen => {
                let replaced =
                    self.replaced.take().ok_or_else(|| Problem { text: Text::new("problem-nothing-open") })?;
                self.open_run.insert(replaced).handle(Command::Look)?;
            }
            Command::OpenComparison(_) | Command::OpenLesson(_) | Command::OpenRecording { .. } => {
                self.open_run = Some(self.open(request)?);
            }
            Command::DeclaredSearch { mutant } => {
                return Ok(Reply::SearchJob(Box::new(self.open_run()?.declared(mutant.as_deref())?)));
            }
            Command::StepSearch => return Ok(Reply::SearchJob(Box::new(self.open_run()?.search_job()?))),
            Command::Save => return Ok(Reply::Recording(self.open_run()?.saved()?)),
            Command::Attempt => return Ok(Reply::Attempt(self.open_run()?.attempt())),
            Command::Log => return Ok(Reply::Log(shiviz::log(&self.open_run()?.history)?)),
            command => self.open_run()?.handle(command)?,
        }
        Ok(Reply::Scene(Box::new(self.open_run()?.scene())))
    }

    fn open(&self, request: EngineRequest) -> Result<OpenRun, Problem> {
        let source = RunSource::of(request)?;
        let (protocol, read_call) =
            (self.protocol)(source.protocol()).ok_or_else(|| source.unknown_protocol(self.known))?;
        Ok(OpenRun { operations: Operations::new(read_call), ..opening::open(source, protocol)? })
    }

    fn open_run(&mut self) -> Result<&mut OpenRun, Problem> {
        self.open_run.as_mut().ok_or_else(|| Problem { text: Text::new("problem-nothing-open") })
    }
}

struct Describe;

impl Visitor for Describe {
    type Output = (AnyProtocol, ReadCall);

    fn visit<P: LabProtocol>(self) -> Self::Output {
        (AnyProtocol::of::<P>(), read_call::<P>)
    }
}
