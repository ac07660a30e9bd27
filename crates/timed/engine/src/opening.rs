//! Opens a run from a scenario, a lesson or a recording.

use quorum_lesson::SavedProgress;
use quorum_lesson_runner::{AnyProtocol, BoundLesson};

use crate::{ParsedLesson, Problem, RunSource, bad_lesson, open_run::OpenRun};

pub fn open(source: RunSource, protocol: AnyProtocol) -> Result<OpenRun, Problem> {
    let (info, no_progress) = (protocol.info, SavedProgress::default());
    match source {
        RunSource::Run(scenario) => OpenRun::new(info, scenario, None, &no_progress),
        RunSource::Comparison(scenario) => {
            Ok(OpenRun { followed: Some(Vec::new()), ..OpenRun::new(info, scenario, None, &no_progress)? })
        }
        RunSource::Lesson(parsed) => {
            let scenario = parsed.lesson.scenario.clone();
            let (lesson, saved) = bind(protocol, parsed)?;
            OpenRun::new(info, scenario, Some(lesson), &saved)
        }
        RunSource::Recording(recording, None) => OpenRun::of_recording(info, &recording, None, &no_progress),
        RunSource::Recording(recording, Some(parsed)) => {
            let (lesson, saved) = bind(protocol, parsed)?;
            OpenRun::of_recording(info, &recording, Some(lesson), &saved)
        }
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
