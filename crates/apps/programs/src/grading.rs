//! Builds and tests the programs in hand-ins. The command and the library are ours, and only the source files are the student's.

use std::{
    env, fs, io,
    path::Path,
    time::{Duration, Instant},
};

use quorum_javascript::External;
use quorum_kernel::{Text, text};
use quorum_lesson_core::{Grade, StepGrade};

use crate::{Fault, Files, Language, Launch, session::Session, sources::BYTES_MAX};

/// How long the tests of one hand-in can take. A program has to be built, and Python is slower than JavaScript.
pub const PROGRAM_TIME: Duration = Duration::from_secs(480);
/// The user `nobody`.
#[cfg(unix)]
const NOBODY: u32 = 65_534;

/// Grades a hand-in within about [`PROGRAM_TIME`]. **Its programs can do whatever this user can**, or `nobody` if the user is root.
///
/// # Errors
/// If the hand-in can't be read, or if its language isn't installed.
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    let deadline = Instant::now() + PROGRAM_TIME;
    quorum_javascript::grade_with(lesson, hand_in, |program, test| {
        let Some(language) = Language::of_submission(&program.files) else {
            return Ok(StepGrade::NotSolved(text!("node-program-layout")));
        };
        let failed =
            |why: io::Error| text!("node-program-missing", command = language.command(), why = why.to_string());
        let folder = tempfile::Builder::new().prefix("quorum").tempdir().map_err(failed)?;
        let launch = prepare(language, &program.files, folder.path()).map_err(failed)?;
        let program = External::new(program.files, Some(folder.path().display().to_string()));
        match Session::run(&launch, &program, Some(deadline), |_| test(&program.code())) {
            Ok(grade) => grade,
            Err(Fault { why, .. }) if why.id == "node-program-missing" => Err(why),
            Err(Fault { why, details }) if details.is_empty() => Ok(StepGrade::NotSolved(why)),
            Err(Fault { why, details }) => {
                Ok(StepGrade::NotSolved(text!("node-program-details", why, details = details.join(" | "))))
            }
        }
    })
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

/// Writes the project. The program doesn't get the instructor's environment, which can have passwords.
fn prepare(language: Language, files: &Files, home: &Path) -> io::Result<Launch> {
    let folder = home.join("project");
    let write = |path: &str, code: &str| {
        let file = folder.join(path);
        file.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(file, code))
    };
    files.iter().try_for_each(|(path, code)| write(path, code))?;
    language.support().try_for_each(|(path, code)| write(path, code))?;
    let mut environment =
        vec![("GOPROXY", "off".into()), ("CGO_ENABLED", "0".into()), ("GOCACHE", home.join("cache").into())];
    environment.extend(["HOME", "TMPDIR", "TEMP"].map(|name| (name, home.into())));
    environment.extend(["PATH", "SYSTEMROOT"].into_iter().filter_map(|name| Some((name, env::var_os(name)?))));
    // On Gradescope, root could replace the results. Only root can give a folder away.
    #[cfg(unix)]
    let user = std::os::unix::fs::chown(home, Some(NOBODY), None).ok().map(|()| NOBODY);
    #[cfg(not(unix))]
    let user = None;
    let command = language.command().split(' ').map(Into::into).collect();
    Ok(Launch { command, folder: Some(folder), environment: Some(environment), user })
}
