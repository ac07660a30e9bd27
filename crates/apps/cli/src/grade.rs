//! `quorum lesson grade`.

mod earlier;
mod uploads;

use std::{
    io::IsTerminal,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, mpsc},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow, bail};
use quorum_class_import::{hand_ins::HandInFile, roster::ROSTER_BYTES_MAX};
use quorum_gradebook::{
    Gradebook, GradedFile, Import, Roster, Student, absent_students, edition_of, editions_of, most_common_lesson,
    refuse_classmates_files, with_titles,
};
use quorum_kernel::Text;
use quorum_lab_processes::{Grader, PROGRAM_TIME};
use quorum_lesson::{HandIn, Lesson, assignment::check_key, prose::Prose};
use quorum_text::say;

use crate::{
    Outcome,
    gradescope::{Uploaders, uploaded_project},
    lesson_source::LessonSource,
    output, sources,
};
use earlier::{RESULT, RESULTS_FOLDER};

/// The time between two lines of progress, if there's no terminal for a bar.
const REPORT_EVERY: Duration = Duration::from_secs(5);

/// Why a hand-in has no grade. On Gradescope, a student should read these rather than that another file is no hand-in.
const TELLING_ERRORS: [&str; 4] = ["hand-in-other-student", "hand-in-other-id", "hand-in-no-id", "hand-in-needs-key"];

#[derive(clap::Args)]
pub struct Grade {
    /// The students' files: a folder with any subfolders, or the zip from Moodle or Canvas.
    folder: PathBuf,
    /// The assignment's key. For other work, the lesson's folder, file, ID or link [default: the lesson that most
    /// submissions are for].
    #[arg(long = "key", visible_alias = "lesson", value_name = "FILE")]
    lesson: Option<PathBuf>,
    /// The folder for grades.csv, and for import.csv, which Moodle and Canvas can read.
    #[arg(long, default_value = "grades")]
    out: PathBuf,
    /// The gradebook or the list of participants from Canvas or Moodle, as CSV. import.csv then only has its students.
    #[arg(long, value_name = "FILE", conflicts_with = "gradescope")]
    roster: Option<PathBuf>,
    /// Part of the title of the assignment in Canvas's gradebook [default: the lesson's ID or title].
    #[arg(long, value_name = "TITLE", requires = "roster")]
    assignment: Option<String>,
    /// Run as a Gradescope autograder: FOLDER has one student's upload, and the grade goes to OUT/results.json.
    #[arg(long, requires = "lesson")]
    gradescope: bool,
    /// Build and run students' Go and Python programs. This needs Linux, which keeps them away from your files and from
    /// each other, but not perfectly. Do this in a virtual machine or a container that you'll throw away.
    #[arg(long)]
    run_untrusted_programs: bool,
}

pub fn grade(
    Grade { folder, lesson, out, roster, assignment, gradescope, run_untrusted_programs }: Grade,
) -> Result<Outcome> {
    // On Gradescope, all files are one student's, and share the time.
    let deadline = gradescope.then(|| Instant::now() + PROGRAM_TIME);
    let lesson = lesson.as_deref().map(LessonSource::find).transpose()?;
    let skipped = lesson.iter().filter_map(LessonSource::path).chain([&*out]).chain(roster.as_deref());
    let skipped: Vec<PathBuf> = skipped.flat_map(Path::canonicalize).collect();
    let roster = roster.as_deref().map(read_roster).transpose()?;
    ["grades.csv", "import.csv"].into_iter().try_for_each(|name| output::refuse_input(&out.join(name)))?;
    let assignment = roster.as_ref().zip(assignment).map(|(roster, title)| roster.assignment(&title));
    let assignment = assignment.transpose().map_err(|why| anyhow!("--assignment: {}", say(&why)))?;
    let mut hand_ins = uploads::read(&folder, &skipped)?;
    if out.canonicalize().is_ok_and(|out| folder.canonicalize().is_ok_and(|folder| folder == out)) {
        hand_ins.retain(|(file, json)| json.is_ok() || !earlier::is_output(file));
    }
    let lesson = lesson.map_or_else(|| find_lesson(&hand_ins), Ok)?;
    let uploaders = if gradescope { Uploaders::beside(&folder)? } else { None };
    if gradescope {
        let project = uploaded_project(&folder, &lesson, uploaders.as_ref(), &hand_ins)?;
        // Source files are usually newer than a hand-in next to them, so they get the time first.
        hand_ins.splice(..0, project);
    }
    let editions = editions(&lesson, &hand_ins)?;
    if matches!(lesson, LessonSource::BuiltIn(_)) {
        println!("Grading with the built-in lesson “{}”. For your own copy, give --lesson its path.", editions[0].0.id);
    }
    let grader = (run_untrusted_programs && editions[0].0.runs_programs()).then(|| grader(&hand_ins));
    let mut graded = vec![Vec::new(); editions.len()];
    for (edition, GradedFile { file, grade }) in grade_all(hand_ins, &editions, grader.transpose()?.as_ref(), deadline)
    {
        let grade =
            if let Some(uploaders) = &uploaders { grade.and_then(|grade| uploaders.check(grade)) } else { grade };
        graded[edition].push(GradedFile { file, grade });
    }
    if let Some(roster) = &roster {
        roster.check_encoding(graded.iter().flatten()).map_err(|why| anyhow!("--roster: {}", say(&why)))?;
    }
    if !gradescope {
        graded.iter_mut().for_each(|files| refuse_classmates_files(files, roster.as_ref()));
    }
    let english = lesson.bundle()?.texts.remove("en").and_then(|text| Prose::read(&text).ok()).map(|(prose, _)| prose);
    let titled = |((lesson, _), files): (&(Lesson, String), &Vec<_>)| with_titles(lesson, english.as_ref(), files);
    let titled: Vec<_> = editions.iter().zip(&graded).map(titled).collect();
    let books: Vec<_> = titled.iter().map(|(lesson, files)| Gradebook { lesson, files }).collect();
    // Gradescope needs a result for every upload.
    if !gradescope && graded.iter().flatten().all(|graded| graded.grade.is_err()) {
        books.iter().for_each(|book| book.students().iter().for_each(|student| print(book, student)));
        let (folder, id) = (folder.display(), &editions[0].0.id);
        let flag = if editions[0].0.is_key() { "--key" } else { "--lesson" };
        bail!(
            "{folder} has no submission for “{id}” that can be graded, so nothing was written. Check the folder and {flag}"
        );
    }
    let title = english.as_ref().map_or("", |prose| &prose.title);
    let assignment = assignment.or_else(|| roster.as_ref()?.assignment_for(&editions[0].0.id, title));
    let (mut imports, mut tables) = (Vec::new(), Vec::new());
    for (index, book) in books.iter().enumerate() {
        book.students().iter().for_each(|student| print(book, student));
        let edition = if index == 0 { String::new() } else { format!("-edition-{}", book.lesson.edition()) };
        tables.push((out.join(format!("grades{edition}.csv")), book.csv()));
        let (name, import) = (format!("import{edition}.csv"), book.import(roster.as_ref(), assignment));
        tables.push((out.join(&name), import.csv.clone()));
        if !gradescope {
            book.caveat(roster.as_ref()).inspect(|caveat| println!("{}", say(caveat)));
            print_remarks(&name, &import);
        }
        imports.push(import);
    }
    if let Some(absent) = roster.as_ref().and_then(|roster| absent_students(roster, &imports)) {
        println!("{}", say(&absent));
    }
    let files = books.iter().flat_map(|book| book.files.iter().map(move |graded| (book, graded)));
    let results = if gradescope {
        let nothing = GradedFile { file: String::new(), grade: Err(Text::new("hand-in-none")) };
        let is_hand_in = |graded: &GradedFile| {
            let is_telling = |id: &str| id.starts_with("node-") || TELLING_ERRORS.contains(&id);
            graded.grade.as_ref().is_err_and(|why| is_telling(&why.id))
        };
        let best = files.max_by_key(|(_, graded)| (graded.rank(), is_hand_in(graded)));
        let (book, graded) = best.unwrap_or((&books[0], &nothing));
        vec![(out.join(RESULT), book.gradescope(graded))]
    } else {
        let folder = out.join(RESULTS_FOLDER);
        files.map(|(book, graded)| (folder.join(&graded.file).join(RESULT), book.gradescope(graded))).collect()
    };
    write(&out, &tables, &results)?;
    println!("The grades are in {}.", out.display());
    Ok(Outcome::Good)
}

/// Writes the tables, and then as many results as possible, because a name from a zip can be impossible on this system.
fn write(out: &Path, tables: &[(PathBuf, String)], results: &[(PathBuf, String)]) -> Result<()> {
    tables.iter().try_for_each(|(file, csv)| output::write(file, csv))?;
    earlier::set_aside(out, &tables.iter().chain(results).map(|(file, _)| &**file).collect())?;
    let failures = Vec::from_iter(results.iter().filter_map(|(file, json)| output::write(file, json).err()));
    let count = failures.len();
    failures.into_iter().next().map_or(Ok(()), Err).with_context(|| {
        format!(
            "the tables in {} are whole, but {count} of {} results for Gradescope weren’t written",
            out.display(),
            results.len()
        )
    })
}

/// Makes sure that the hand-ins' programs can be confined here, and that their languages work.
fn grader(hand_ins: &[HandInFile]) -> Result<Arc<Grader>> {
    let hand_ins = hand_ins.iter().flat_map(|(_, json)| json).map(String::as_str);
    Grader::for_hand_ins(hand_ins).map(Arc::new).map_err(|why| anyhow!(say(&why)))
}

/// Grades on all cores, or one file after the other if they share a deadline. Returns the files in their order, each with
/// the index of its edition.
fn grade_all(
    hand_ins: Vec<HandInFile>,
    editions: &[(Lesson, String)],
    grader: Option<&Arc<Grader>>,
    deadline: Option<Instant>,
) -> Vec<(usize, GradedFile)> {
    let grade = |(file, hand_in): HandInFile| {
        let edition = hand_in.as_ref().ok().and_then(|json| edition_of(&editions[0].0.id, json));
        let own = editions.iter().position(|(lesson, _)| Some(lesson.edition()) == edition).unwrap_or(0);
        let grade = hand_in.and_then(|json| crate::any_protocol::grade(&editions[own].1, &json, grader, deadline));
        (own, GradedFile { file, grade })
    };
    let (all, waiting) = (hand_ins.len(), Mutex::new(hand_ins.into_iter().enumerate()));
    let next = || waiting.lock().expect("no thread has failed").next();
    let (sender, results) = mpsc::channel();
    let (bar, mut reported, mut graded) = (crate::progress::count(all as u64, "files"), Instant::now(), Vec::new());
    let threads = if deadline.is_some() { 1 } else { thread::available_parallelism().map_or(1, usize::from) };
    thread::scope(|scope| {
        for sender in vec![sender; threads] {
            scope
                .spawn(move || std::iter::from_fn(next).try_for_each(|(at, file)| sender.send((at, grade(file))).ok()));
        }
        for result in results {
            graded.push(result);
            bar.inc(1);
            if !std::io::stderr().is_terminal() && reported.elapsed() > REPORT_EVERY {
                eprintln!("graded {} of {all} files", graded.len());
                reported = Instant::now();
            }
        }
    });
    bar.finish_and_clear();
    graded.sort_by_key(|(at, _)| *at);
    graded.into_iter().map(|(_, result)| result).collect()
}

/// The editions of a lesson that the hand-ins need, each with its JSON. The most common comes first, and there's at least one.
fn editions(source: &LessonSource, hand_ins: &[HandInFile]) -> Result<Vec<(Lesson, String)>> {
    let read = |source: &LessonSource| -> Result<(Lesson, String)> {
        let json = source.bundle()?.json;
        let lesson = Lesson::parse(&json)?;
        crate::lesson::refuse_assigned(&lesson)?;
        check_key(&lesson, &json).map_err(|why| anyhow!(say(&why)))?;
        Ok((lesson, json))
    };
    let current = read(source)?;
    let mut editions = Vec::new();
    for edition in editions_of(&current.0.id, hand_ins.iter().flat_map(|(_, json)| json)) {
        if edition == current.0.edition() {
            editions.push(current.clone());
        } else if let Some(earlier) = source.edition(&current.0.id, edition) {
            editions.push(read(&earlier)?);
        }
    }
    Ok(if editions.is_empty() { vec![current] } else { editions })
}

fn print(book: &Gradebook<'_>, Student { best: graded, notes, .. }: &Student<'_>) {
    let result = graded
        .grade
        .as_ref()
        .map_or("not graded".to_owned(), |grade| format!("{}, {} of {}", grade.name, graded.score(), book.points()));
    let notes = notes.iter().map(|note| format!("    {note}"));
    for line in [format!("{}: {result}", graded.file)].into_iter().chain(notes) {
        // Part of this text comes from students.
        println!("{}", line.replace(char::is_control, " "));
    }
}

fn print_remarks(file: &str, import: &Import) {
    let heading = (!import.left_out.is_empty()).then(|| format!("{file}: {}", say(&Text::new("import-left-out"))));
    let advice = import.advice.iter().map(|advice| format!("{file}: {}", say(advice)));
    for line in advice.chain(heading).chain(import.left_out.iter().map(|why| format!("    {}", say(why)))) {
        println!("{}", line.replace(char::is_control, " "));
    }
}

fn read_roster(file: &Path) -> Result<Roster> {
    let bytes = sources::bytes(file, ROSTER_BYTES_MAX)?;
    quorum_class_import::roster::read(&bytes).map_err(|why| anyhow!("{}: {}", file.display(), say(&why)))
}

fn find_lesson(hand_ins: &[HandInFile]) -> Result<LessonSource> {
    let id = most_common_lesson(hand_ins.iter().flat_map(|(_, json)| json)).with_context(|| {
        let first = hand_ins.iter().find_map(|(file, json)| Some(format!(". {file}: {}", say(json.as_ref().err()?))));
        format!("there’s no valid submission{}", first.unwrap_or_default().replace(char::is_control, " "))
    })?;
    let mut all = hand_ins.iter().filter_map(|(_, json)| HandIn::parse(json.as_ref().ok()?).ok());
    if let Some(hand_in) = all.find(|hand_in| hand_in.lesson == id && hand_in.receipt.is_some())
        && LessonSource::with_id(&id).is_none()
    {
        bail!("{} Name it with --key", say(&hand_in.needs_key()));
    }
    LessonSource::with_id(&id).with_context(|| {
        format!(
            "the submissions are for “{id}”, which isn’t built in or in ./lessons. Add --lesson with its folder, file or link"
        )
    })
}
