//! Builds and tests the programs in hand-ins. The command and the library are ours, and only the source files are the student's.

use std::{
    cell::RefCell,
    collections::{BTreeMap, btree_map::Entry},
    time::Instant,
};

use quorum_javascript::External;
use quorum_kernel::{Text, text};
use quorum_lesson::{Grade, HandIn, StepGrade};

use crate::{
    Fault, Files, Language,
    confinement::can_confine,
    session::{PROGRAM_TIME, Session, too_slow},
    sources::BYTES_MAX,
    toolchain::Toolchain,
};

/// Grades a hand-in within about [`PROGRAM_TIME`].
///
/// # Errors
/// If the hand-in can't be read, or if this machine can't run its language, or confine its programs.
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    Grader::for_hand_ins([hand_in])?.grade(lesson, hand_in, Instant::now() + PROGRAM_TIME)
}

/// The languages that some hand-ins need.
pub struct Grader {
    toolchains: Vec<(Language, Toolchain)>,
}

impl Grader {
    /// # Errors
    /// If this machine can't confine programs, or if one of the languages doesn't work here. Grading would then blame the
    /// students for that.
    pub fn for_hand_ins<'a>(hand_ins: impl IntoIterator<Item = &'a str>) -> Result<Self, Text> {
        let mut toolchains = Vec::new();
        for language in hand_ins.into_iter().flat_map(programs).filter_map(|files| Language::of_submission(&files)) {
            if !can_confine() {
                return Err(text!("node-program-unconfined"));
            }
            if toolchains.iter().all(|(other, _)| *other != language) {
                toolchains.push((language, Toolchain::find(language)?));
            }
        }
        Ok(Self { toolchains })
    }

    /// Whether a hand-in has a program in another language than JavaScript.
    pub fn is_needed_for(hand_in: &str) -> bool {
        !programs(hand_in).is_empty()
    }

    /// Grades one of those hand-ins. Steps that are finished by the deadline keep their points.
    ///
    /// # Errors
    /// If the hand-in can't be read, or if this machine can't run it.
    pub fn grade(&self, lesson: &str, hand_in: &str, deadline: Instant) -> Result<Grade, Text> {
        // Most hand-ins have the same program in all steps.
        let builds = RefCell::new(BTreeMap::new());
        quorum_javascript::grade_with(lesson, hand_in, |External { files, .. }, test| {
            let language = Language::of_submission(&files);
            let Some((language, toolchain)) = self.toolchains.iter().find(|(other, _)| Some(*other) == language) else {
                return Ok(StepGrade::NotSolved(text!("node-program-layout")));
            };
            let mut builds = builds.borrow_mut();
            let build = match builds.entry(files.clone()) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(toolchain.build(&files, Some(deadline)).map_err(|why| {
                    text!("node-program-missing", command = language.command(), why = why.to_string())
                })?),
            };
            let tested = build.as_ref().map_err(Fault::clone).and_then(|build| {
                let program = External::new(files, Some(build.workspace.home().display().to_string()));
                Session::run(&build.launch, &program, |_| test(&program.code()))
            });
            match tested {
                Ok(grade) => grade,
                Err(_) if deadline < Instant::now() => Ok(StepGrade::NotSolved(too_slow())),
                Err(Fault { why, .. }) if why.id == "node-program-missing" => Err(why),
                Err(fault) => Ok(StepGrade::NotSolved(fault.into_text())),
            }
        })
    }
}

/// The files of each program in a hand-in.
fn programs(hand_in: &str) -> Vec<Files> {
    let steps = HandIn::parse(hand_in).into_iter().flat_map(|hand_in| hand_in.steps.into_values());
    let code = steps.flat_map(|work| work.code.into_iter().chain(work.later_code));
    code.filter_map(|code| Some(External::parse(&code)?.files)).collect()
}

impl Language {
    /// `None` if these files can't be graded.
    pub fn of_submission(files: &Files) -> Option<Self> {
        let is_name = |part: &str| {
            part.starts_with(|c: char| c.is_alphanumeric() || c == '_')
                && part.chars().all(|c| c.is_alphanumeric() || "_-. ()".contains(c))
        };
        let is_source =
            |path: &String| path.len() <= 200 && path.split('/').all(is_name) && Self::of_file(path).is_some();
        let is_valid = files.keys().all(is_source) && files.values().map(String::len).sum::<usize>() <= BYTES_MAX;
        [Self::Go, Self::Python].into_iter().find(|language| is_valid && files.contains_key(language.main_file()))
    }
}
