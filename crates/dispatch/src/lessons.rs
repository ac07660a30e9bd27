//! Checks and grades lessons of any protocol, and makes steps from runs.

use quorum_kernel::{Arg, LabProtocol, Text};
use quorum_lesson::{AnyProtocol, CapturedStep, Grade, HandIn, Lesson, LessonFault};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::{BadRecording, Recording};

/// The protocol with this ID, if there is one.
fn protocol(id: &str) -> Option<AnyProtocol> {
    struct Describe;
    impl Visitor for Describe {
        type Output = AnyProtocol;
        fn visit<P: LabProtocol>(self) -> AnyProtocol {
            AnyProtocol::of::<P>()
        }
    }
    visit(id, Describe)
}

fn protocol_of(lesson: &Lesson) -> Result<AnyProtocol, LessonFault> {
    let id = lesson.scenario.protocol.as_str();
    protocol(id).ok_or_else(|| {
        let problem = Text::new("json-protocol").with("id", id).with("known", IDS.iter().copied().collect::<Arg>());
        LessonFault { place: "scenario.protocol".to_owned(), problem: problem.shortened() }
    })
}

/// Plays a lesson and checks all its claims. First checks that the protocols it runs side by side with its own can run.
/// Returns everything that's wrong.
pub fn check_all(lesson: &Lesson) -> Vec<LessonFault> {
    let checked = protocol_of(lesson).and_then(|protocol| {
        check_comparisons(lesson)?;
        quorum_lesson::check(&protocol, crate::begin, lesson)
    });
    checked.unwrap_or_else(|fault| vec![fault])
}

/// Reads and checks a `lesson.json`. Returns everything that's wrong, with line numbers.
pub fn check_json(json: &str) -> Vec<Text> {
    match Lesson::parse_outline(json) {
        Ok(lesson) => check_all(&lesson).into_iter().map(|fault| fault.in_text(json).text()).collect(),
        Err(fault) => vec![fault.text()],
    }
}

/// Does the same as [`check_all`], but only returns the first fault.
///
/// # Errors
/// The first claim that's false, with its place.
pub fn check(lesson: &Lesson) -> Result<(), LessonFault> {
    check_all(lesson).into_iter().next().map_or(Ok(()), Err)
}

fn check_comparisons(lesson: &Lesson) -> Result<(), LessonFault> {
    for (index, comparison) in lesson.comparisons.iter().enumerate() {
        let protocol = protocol(&comparison.protocol).expect("the lesson's shape was checked");
        if let Err(wrong) = protocol.start(&comparison.scenario(&lesson.scenario)) {
            return Err(LessonFault { place: format!("beside[{index}]"), problem: wrong.text() });
        }
    }
    Ok(())
}

/// Grades a student's file with the instructor's `lesson.json`.
///
/// # Errors
/// If either can't be read, or if the file is for another lesson.
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    let (lesson, hand_in) = HandIn::parse_for(lesson, hand_in)?;
    let graded = protocol_of(&lesson).and_then(|protocol| quorum_lesson::grade(&protocol, &lesson, &hand_in));
    graded.map_err(LessonFault::into_problem)
}

/// Makes a step from a recording in JSON.
///
/// # Errors
/// If the recording can't be read, or can't be written as moves.
pub fn capture(json: &str) -> Result<CapturedStep, Text> {
    let recording = Recording::parse(json).map_err(|bad| bad.text())?;
    let id = &recording.scenario.protocol;
    let protocol = protocol(id).ok_or_else(|| BadRecording::Protocol(id.clone()).text())?;
    quorum_lesson::capture(&protocol, &recording)
}
