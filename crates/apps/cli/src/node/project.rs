//! `quorum node new` and `quorum node hand-in`.

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    time::UNIX_EPOCH,
};

use anyhow::{Context, Result, bail, ensure};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorum_javascript::{Assignment, External, assignment};
use quorum_kernel::Text;
use quorum_lab_processes::{Files, Language, Launch, PROJECT_BYTES_MAX, read_project, working_python};
use quorum_lesson::{HandIn, Lesson, Receipt, prose::Prose};
use quorum_text::say;

use crate::{Outcome, lesson_source::LessonSource, output, sources};

const NO_STEP: &str =
    "the lesson has no `write` step, or only repair tasks in JavaScript. Choose a lab, such as lab-lock";

#[derive(clap::Args)]
pub struct New {
    /// The lab: a folder, a file, or an ID such as lab-raft.
    lesson: PathBuf,
    /// The language.
    #[arg(long, value_parser = language_parser())]
    language: Language,
    /// The folder to create [default: the lab's ID].
    #[arg(long)]
    out: Option<PathBuf>,
}

#[derive(clap::Args)]
pub struct Submission {
    /// The lab: a folder, a file, or an ID such as lab-raft.
    #[arg(long)]
    lesson: PathBuf,
    /// Your name, as your course knows it.
    #[arg(long)]
    name: String,
    /// Your student ID or email address. An assignment needs it.
    #[arg(long)]
    student: Option<String>,
    /// The file to write.
    #[arg(long, default_value = "hand-in.json")]
    out: PathBuf,
}

fn language_parser() -> impl TypedValueParser<Value = Language> {
    PossibleValuesParser::new(Language::ALL.map(Language::id))
        .map(|id| Language::ALL.into_iter().find(|language| language.id() == id).expect("it's one of them"))
}

pub fn new(New { lesson, language, out }: &New) -> Result<Outcome> {
    let source = LessonSource::find(lesson)?;
    let lab = Lesson::parse(&source.bundle()?.json)?;
    let steps = project_steps(&lab);
    let (_, first) = steps.first().context(NO_STEP)?;
    let advice = "Start from lab-at-most-once: its library works for every lab";
    let starter = language.starter(first.contract);
    let starter = starter.with_context(|| format!("{} has no starter in {}. {advice}", lab.id, language.id()))?;
    let folder = out.clone().unwrap_or_else(|| lab.id.clone().into());
    let is_empty = folder.read_dir().map_or(true, |mut entries| entries.next().is_none());
    ensure!(is_empty, "{} already has files. Choose a new folder with --out", folder.display());
    for (path, code) in language.support().chain([(language.main_file(), starter)]) {
        output::write(&folder.join(path), code)?;
    }
    let path = source.path().map(Path::canonicalize).transpose()?;
    let name = path.map_or(lab.id.clone(), |path| format!("\"{}\"", path.display()));
    let server = folder.join(language.main_file());
    println!("Your server is {}. To test it:\n\n    cd {}", server.display(), folder.display());
    let command = match (*language == Language::Python).then(working_python).flatten() {
        Some(python) => format!("{python} {}", language.main_file()),
        None => language.command().to_owned(),
    };
    steps.iter().for_each(|(step, _)| println!("    quorum node test --lesson {name} --step {step} -- {command}"));
    println!(
        "\nTo read the lab and watch your servers, run this, open the address that it prints, and choose the lab:\n"
    );
    println!("    quorum serve -- {command}");
    Ok(Outcome::Good)
}

/// Prepares a typed command. The page and the docs say `python3`, so that name means any Python that works here.
pub fn launch(typed: &[OsString]) -> Launch {
    match (typed[0] == "python3").then(working_python).flatten().filter(|python| *python != "python3") {
        Some(python) => {
            eprintln!("`python3` doesn’t start Python 3.9 or newer, so this uses `{python}`.");
            Launch::new(python.split(' ').map(Into::into).chain(typed[1..].iter().cloned()).collect())
        }
        None => Launch::new(typed.to_vec()),
    }
}

pub fn hand_in(Submission { lesson, name, student, out }: &Submission) -> Result<Outcome> {
    let lab = Lesson::parse(&LessonSource::find(lesson)?.bundle()?.json)?;
    ensure!(!project_steps(&lab).is_empty(), NO_STEP);
    ensure!(
        student.is_some() || lab.assignment.is_none(),
        "this assignment needs your student ID or email. Add --student"
    );
    let (files, left_out) = read_project(Path::new("."));
    if let Some(file) = left_out.first() {
        bail!(
            "the hand-in would lack {file}, which can’t be read or doesn’t fit into {} KB of code. Move the files that your server doesn’t need out of this folder",
            PROJECT_BYTES_MAX >> 10
        );
    }
    ensure!(Language::of_submission(&files).is_some(), say(&Text::new("node-program-layout")));
    files.keys().for_each(|file| sources::note_input(Path::new(file)));
    let paths = Vec::from_iter(files.keys().cloned()).join(", ");
    let hand_in = HandIn { student: student.clone().unwrap_or_default(), ..hand_in_of(&lab, name, files) };
    output::write(out, serde_json::to_string(&hand_in)?)?;
    println!("Hand in {}. It contains {paths}.", out.display());
    Ok(Outcome::Good)
}

/// A hand-in with the same program in each step of a lab, except in repair tasks.
pub fn hand_in_of(lab: &Lesson, name: &str, files: Files) -> HandIn {
    let mut hand_in = HandIn { name: name.to_owned(), edition: lab.edition(), ..HandIn::new(&lab.id) };
    hand_in.receipt = lab.assignment.as_ref().map(|_| {
        let at_ms = UNIX_EPOCH.elapsed().map_or(0, |time| time.as_millis() as u64);
        let english = lab.text.get("en").and_then(|lines| Prose::read(&lines.join("\n")).ok());
        english.map_or_else(|| Receipt { at_ms, ..Receipt::default() }, |(prose, _)| Receipt::new(lab, &prose, at_ms))
    });
    let code = External::new(files, None).code();
    project_steps(lab).iter().for_each(|(step, _)| hand_in.add_code(step, code.clone()));
    hand_in
}

/// The steps that a project can solve, each with its ID.
fn project_steps(lab: &Lesson) -> Vec<(&str, Assignment)> {
    let steps = lab.steps.iter().enumerate().filter(|(_, step)| step.repair().is_none());
    steps.filter_map(|(index, step)| Some((step.id(), assignment(lab, index)?))).collect()
}
