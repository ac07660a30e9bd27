//! `quorum lesson autograder`, and the check of who has uploaded a hand-in.
//!
//! The files and folders are those of <https://gradescope-autograders.readthedocs.io/en/latest/specs/>.

use std::{
    io::{Cursor, Write},
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, anyhow, ensure};
use quorum_class_import::hand_ins::HandInFile;
use quorum_gradebook::{is_other_script, is_same_person};
use quorum_javascript::External;
use quorum_kernel::{Arg, Text};
use quorum_lab_processes::{Files, source_files};
use quorum_lesson::{
    Grade, HandIn, Lesson, StepWork, assignment::check_key, edition_file, grader_copy, plain_id,
    prose::without_comments,
};
use quorum_text::say;
use serde::Deserialize;
use serde_json::Value;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::{
    Outcome,
    lesson::{check_attached, refuse_assigned},
    lesson_source::LessonSource,
    node::project::hand_in_of,
    output, progress, sources,
};

const SETUP: &str = include_str!("gradescope/setup.sh");
/// What the setup of a lab adds.
const LANGUAGES: &str = include_str!("gradescope/languages.sh");
const RUN: &str = include_str!("gradescope/run_autograder");

#[derive(clap::Args)]
pub struct Autograder {
    /// The assignment's key, or else a lesson's folder, file or ID.
    lesson: PathBuf,
    /// The zip to write.
    #[arg(long, default_value = "autograder.zip")]
    out: PathBuf,
    /// The `quorum` program for Linux on x86-64, from the archive of `cargo xtask package` [default: this program].
    #[arg(long)]
    program: Option<PathBuf>,
}

pub fn autograder(Autograder { lesson, out, program }: Autograder) -> Result<Outcome> {
    let source = LessonSource::find(&lesson)?;
    let bundle = source.bundle()?;
    let lesson = Lesson::parse(&bundle.json)?;
    refuse_assigned(&lesson)?;
    check_key(&lesson, &bundle.json).map_err(|why| anyhow!(say(&why)))?;
    check_attached(&Lesson::parse(&grader_copy(&bundle.json))?)?;
    let program = program.map_or_else(std::env::current_exe, Ok)?;
    let code = sources::bytes(&program, usize::MAX)?;
    ensure!(
        code.starts_with(b"\x7fELF") && code.get(18..20) == Some(&[0x3e, 0]),
        "Gradescope runs Linux on x86-64, and {} isn’t built for that. Unpack the release for Linux, and name its \
         `quorum` with --program",
        program.display()
    );
    if code.windows(9).take(4096).any(|bytes| bytes == b"/ld-linux") {
        eprintln!(
            "This program needs this system’s C library. If it doesn’t start on Gradescope, give --program the one that `cargo xtask package` builds."
        );
    }
    let (languages, flag) = if lesson.runs_programs() { (LANGUAGES, " --run-untrusted-programs") } else { ("", "") };
    let mut files = vec![
        ("setup.sh".to_owned(), [SETUP, languages].concat().into()),
        ("run_autograder".to_owned(), RUN.replace("LESSON", &format!("{}{flag}", lesson.id)).into()),
        ("quorum".to_owned(), code),
        (format!("lessons/{}/lesson.json", lesson.id), grader_copy(&bundle.json).into()),
    ];
    // The text has the titles for the results.
    let english = bundle.texts.get("en").map(|text| without_comments(text));
    files.extend(english.map(|text| (format!("lessons/{}/en.md", lesson.id), text.into())));
    for edition in 1..lesson.edition() {
        let Some(earlier) = source.edition(&lesson.id, edition) else { continue };
        let copy = grader_copy(&earlier.bundle()?.json);
        files.push((format!("lessons/{}", edition_file(&lesson.id, edition)), copy.into()));
    }
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        zip.start_file(name, SimpleFileOptions::default().unix_permissions(0o755))?;
        progress::during("Compressing", || zip.write_all(&content))?;
    }
    output::write(&out, zip.finish()?.get_ref())?;
    let points = lesson.points();
    println!("Upload {} to a programming assignment, and set its autograder points to {points}.", out.display());
    Ok(Outcome::Good)
}

/// Students can upload a project's source files instead of a hand-in, with or without their folder. It's `None` if
/// one of the uploaded `hand_ins` has the same program, because testing it twice would take twice as long.
pub fn uploaded_project(
    folder: &Path,
    lesson: &LessonSource,
    uploaders: Option<&Uploaders>,
    hand_ins: &[HandInFile],
) -> Result<Option<HandInFile>> {
    let (lesson, files) = (Lesson::parse(&lesson.bundle()?.json)?, source_files(folder));
    let Some(top) = files.keys().filter(|_| lesson.runs_programs()).min_by_key(|path| path.matches('/').count()) else {
        return Ok(None);
    };
    let prefix = &top[..top.rfind('/').map_or(0, |slash| slash + 1)];
    let inside = files.iter().filter_map(|(path, code)| Some((path.strip_prefix(prefix)?.to_owned(), code.clone())));
    let user = uploaders.map(|all| &all.users[0]);
    let mut hand_in = hand_in_of(&lesson, user.map_or("Student", |user| &user.name), Files::from_iter(inside));
    if lesson.is_key() {
        hand_in.student = user.and_then(|user| user.ids().next()).unwrap_or_else(|| hand_in.name.clone());
    }
    let is_same = |other: HandIn| {
        let owner = Grade { name: other.name.clone(), student: other.student.clone(), ..Grade::default() };
        let has_code =
            |(step, own): (&String, &StepWork)| other.steps.get(step).is_some_and(|it| code(it).eq(code(own)));
        (&other.lesson, other.edition) == (&hand_in.lesson, hand_in.edition)
            && hand_in.steps.iter().all(has_code)
            && uploaders.is_none_or(|uploaders| uploaders.check(owner).is_ok())
    };
    if hand_ins.iter().filter_map(|(_, json)| HandIn::parse(json.as_ref().ok()?).ok()).any(is_same) {
        return Ok(None);
    }
    Ok(Some((top.clone(), Ok(serde_json::to_string(&hand_in)?))))
}

/// The source files of a step's programs.
fn code(work: &StepWork) -> impl Iterator<Item = Option<Files>> {
    work.code.iter().chain(&work.later_code).map(|code| Some(External::parse(code)?.files))
}

/// The students who have uploaded a submission. There are several in a group.
#[derive(Deserialize)]
pub struct Uploaders {
    users: Vec<User>,
}

#[derive(Deserialize)]
struct User {
    name: String,
    email: Option<String>,
    /// The student ID, as a text or a number.
    #[serde(default)]
    sid: Value,
}

impl User {
    /// The email address and the student ID.
    fn ids(&self) -> impl Iterator<Item = String> {
        let sid = self.sid.as_str().map(str::to_owned).or_else(|| self.sid.as_number().map(ToString::to_string));
        self.email.clone().into_iter().chain(sid).filter(|id| !id.is_empty())
    }
}

impl Uploaders {
    /// Reads the file that Gradescope puts next to the submission's folder. It's `None` in an instructor's own trial.
    pub fn beside(submission: &Path) -> Result<Option<Self>> {
        let file = submission.canonicalize()?.with_file_name("submission_metadata.json");
        if !file.exists() {
            eprintln!("{} is missing, so the student’s name isn’t checked.", file.display());
            return Ok(None);
        }
        // It contains the results of all earlier submissions, so it can be large.
        let json = sources::bytes(&file, 1 << 30)?;
        let all: Self = serde_json::from_slice(&json).with_context(|| format!("{} is damaged", file.display()))?;
        Ok(Some(all).filter(|all| !all.users.is_empty()))
    }

    /// Refuses a classmate's file. If the ID has picked a student's tasks, it has to be the uploader's. Otherwise, the name
    /// has to be, and the ID only counts if the names are in different scripts.
    pub fn check(&self, grade: Grade) -> Result<Grade, Text> {
        if grade.is_by_id {
            let ids = || self.users.iter().flat_map(User::ids);
            if ids().any(|id| plain_id(&id) == plain_id(&grade.student)) {
                return Ok(grade);
            }
            return Err(Text::new("hand-in-other-id").with("id", grade.student).with("own", ids().collect::<Arg>()));
        }
        let is_own = |user: &User| {
            let User { name, email, .. } = user;
            let has_id = user.ids().any(|id| id.eq_ignore_ascii_case(&grade.student));
            is_same_person(&without_accents(name), &without_accents(&grade.name))
                || email.as_ref().is_some_and(|email| email.eq_ignore_ascii_case(&grade.name))
                || has_id && is_other_script(name, &grade.name)
        };
        if self.users.iter().any(is_own) {
            return Ok(grade);
        }
        let uploaders: Arg = self.users.iter().map(|user| user.name.as_str()).collect();
        Err(Text::new("hand-in-other-student").with("name", grade.name).with("uploader", uploaders))
    }
}

fn without_accents(name: &str) -> String {
    name.nfkd().filter(|c| !is_combining_mark(*c)).collect()
}
