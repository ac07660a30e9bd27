//! `quorum lesson grade`.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};
use quorum_kernel::Text;
use quorum_lesson::{HAND_IN_BYTES_MAX, HandIn, Lesson};
use quorum_scene::{Gradebook, GradedFile, edition_of, editions_of, link, most_common_lesson};

use crate::{Outcome, lesson_source::LessonSource, sources};

/// Each file's hand-in as JSON, or why it can't be read.
type HandIns = BTreeMap<String, Result<String, Text>>;

#[derive(clap::Args)]
pub struct Grade {
    /// The folder with the students' files. Its subfolders are read too.
    folder: PathBuf,
    /// The lesson's folder, file or ID [default: the lesson that most submissions are for].
    #[arg(long)]
    lesson: Option<PathBuf>,
    /// The folder for grades.csv, and for each student's results.json.
    #[arg(long, default_value = "grades")]
    out: PathBuf,
    /// Run as a Gradescope autograder: FOLDER has one student's upload, and the grade goes to OUT/results.json.
    #[arg(long, requires = "lesson")]
    gradescope: bool,
}

pub fn grade(Grade { folder, lesson, out, gradescope }: Grade) -> Result<Outcome> {
    let mut hand_ins = HandIns::new();
    let lesson = lesson.as_deref().map(LessonSource::find).transpose()?;
    let skipped = lesson.iter().filter_map(LessonSource::path).chain([&*out]);
    let skipped: Vec<PathBuf> = skipped.flat_map(Path::canonicalize).collect();
    read_folder(&folder, "", &skipped, &mut hand_ins).with_context(|| format!("{} can’t be read", folder.display()))?;
    let lesson = lesson.map_or_else(|| find_lesson(&hand_ins), Ok)?;
    let editions = editions(&lesson, &hand_ins)?;
    if lesson.path().is_none() {
        println!("Grading with the built-in lesson “{}”. For your own copy, give --lesson its path.", editions[0].0.id);
    }
    let mut graded = vec![Vec::new(); editions.len()];
    for (file, hand_in) in hand_ins {
        let is_own = |(lesson, _): &(Lesson, String)| {
            hand_in.as_ref().is_ok_and(|json| edition_of(&lesson.id, json) == Some(lesson.edition()))
        };
        let own = editions.iter().position(is_own).unwrap_or(0);
        let grade = hand_in.and_then(|hand_in| crate::any_protocol::grade(&editions[own].1, &hand_in));
        graded[own].push(GradedFile { file, grade });
    }
    let books: Vec<_> = editions.iter().zip(&graded).map(|((lesson, _), files)| Gradebook { lesson, files }).collect();
    for (index, book) in books.iter().enumerate() {
        book.files.iter().for_each(|graded| print(book, graded));
        let table =
            if index == 0 { "grades.csv".to_owned() } else { format!("grades-edition-{}.csv", book.lesson.edition()) };
        sources::write(&out.join(table), &book.csv())?;
    }
    let files = books.iter().flat_map(|book| book.files.iter().map(move |graded| (book, graded)));
    if gradescope {
        let nothing = GradedFile { file: String::new(), grade: Err(Text::new("hand-in-none")) };
        let best = files.max_by_key(|(_, graded)| (graded.hundredths(), graded.grade.is_ok()));
        let (book, graded) = best.unwrap_or((&books[0], &nothing));
        sources::write(&out.join("results.json"), &book.gradescope(graded))?;
    } else {
        for (book, graded) in files {
            sources::write(&out.join("gradescope").join(&graded.file).join("results.json"), &book.gradescope(graded))?;
        }
    }
    println!("The grades are in {}.", out.display());
    Ok(Outcome::Good)
}

/// The editions of a lesson that the hand-ins need, each with its JSON. The most common comes first, and there's at least one.
fn editions(source: &LessonSource, hand_ins: &HandIns) -> Result<Vec<(Lesson, String)>> {
    let read = |source: &LessonSource| -> Result<(Lesson, String)> {
        let json = source.bundle()?.json;
        Ok((Lesson::parse(&json)?, json))
    };
    let current = read(source)?;
    let mut editions = Vec::new();
    for edition in editions_of(&current.0.id, hand_ins.values().flatten()) {
        if edition == current.0.edition() {
            editions.push(current.clone());
        } else if let Some(earlier) = source.edition(&current.0.id, edition) {
            editions.push(read(&earlier)?);
        }
    }
    Ok(if editions.is_empty() { vec![current] } else { editions })
}

fn print(book: &Gradebook<'_>, graded: &GradedFile) {
    let result = graded
        .grade
        .as_ref()
        .map_or("not graded".to_owned(), |grade| format!("{}, {} of {}", grade.name, graded.score(), book.points()));
    let notes = book.notes(graded).into_iter().map(|note| format!("    {note}"));
    for line in [format!("{}: {result}", graded.file)].into_iter().chain(notes) {
        // Part of this text comes from students.
        println!("{}", line.replace(char::is_control, " "));
    }
}

fn find_lesson(hand_ins: &HandIns) -> Result<LessonSource> {
    let id = most_common_lesson(hand_ins.values().flatten()).context("the folder has no valid submission")?;
    LessonSource::with_id(&id).with_context(|| {
        format!(
            "the submissions are for “{id}”, which isn’t built in or in ./lessons. Add --lesson with its folder or file"
        )
    })
}

/// Reads all files but hidden ones. Doesn't follow symbolic links, which could lead out of the folder.
fn read_folder(folder: &Path, prefix: &str, skipped: &[PathBuf], found: &mut HandIns) -> Result<()> {
    for entry in fs::read_dir(folder.canonicalize()?)? {
        let entry = entry?;
        let (name, about) = (entry.file_name().to_string_lossy().into_owned(), entry.metadata()?);
        if name.starts_with('.') || skipped.contains(&entry.path()) {
            continue;
        }
        let file = format!("{prefix}{name}");
        let unreadable = || Text::new("hand-in-unreadable");
        let content = match about.is_dir().then(|| read_folder(&entry.path(), &format!("{file}/"), skipped, found)) {
            Some(Ok(())) => continue,
            _ if !about.is_file() => Err(unreadable()),
            _ if about.len() > HAND_IN_BYTES_MAX as u64 => Err(Text::new("hand-in-too-large")),
            _ => fs::read(entry.path()).map_err(|_| unreadable()),
        };
        found.insert(file, content.and_then(|bytes| hand_in(&String::from_utf8_lossy(&bytes))));
    }
    Ok(())
}

fn hand_in(text: &str) -> Result<String, Text> {
    // Some editors add a byte order mark.
    let text = text.trim_start_matches('\u{feff}');
    match HandIn::link_in(text) {
        Some(payload) => link::unpack(payload).map_err(|_| Text::new("hand-in-bad-link")),
        None => Ok(text.to_owned()),
    }
}
