//! `quorum lesson new`, `check`, `stats`, `pack` and `schema`.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::{Mutex, mpsc},
    thread,
};

use anyhow::{Result, anyhow, bail, ensure};
use quorum_dispatch::english;
use quorum_game::{LevelStats, Stats};
use quorum_kernel::Text;
use quorum_lesson::{
    Bundle, Curriculum, Glossary, Lesson, LessonFault, PuzzleReport, Requires, edition_file, is_id, student_copy,
};
use quorum_text::{entries, say};
use serde_json::json;

use crate::{Outcome, lesson_source::LessonSource, output, progress, puzzle_reports, sources};

const GLOSSARY: &str = include_str!("../../../../lessons/glossary/en.json");
/// The files of a new lesson. The guide offers the same ones for download.
const STARTER: [(&str, &str); 2] = [
    ("lesson.json", include_str!("../../../../lessons/starter/my-level/lesson.json")),
    ("en.md", include_str!("../../../../lessons/starter/my-level/en.md")),
];
const STARTER_WITH_CLOCK: [(&str, &str); 2] = [
    ("lesson.json", include_str!("../../../../lessons/starter/my-lesson/lesson.json")),
    ("en.md", include_str!("../../../../lessons/starter/my-lesson/en.md")),
];
/// The same as a main thread's stack, in bytes. The labs' interpreter needs it.
const STACK_BYTES: usize = 8 << 20;

/// Creates a folder with a lesson that works.
pub fn new(folder: &Path, has_clock: bool) -> Result<Outcome> {
    let id = folder.file_name().unwrap_or_default().to_string_lossy();
    ensure!(is_id(&id), say(&Text::new("json-no-id").with("id", &*id)));
    ensure!(!folder.exists(), "{} already exists. Choose another name", folder.display());
    let (files, own_id) = if has_clock { (STARTER_WITH_CLOCK, "my-lesson") } else { (STARTER, "my-level") };
    for (name, content) in files {
        output::write(&folder.join(name), content.replace(own_id, &id))?;
    }
    println!("Created {0}. Drop the folder on the site to try it, or run: quorum lesson check {0}", folder.display());
    Ok(Outcome::Good)
}

/// Prints a lesson as a single file.
pub fn pack(path: &Path, for_students: bool) -> Result<Outcome> {
    let file = packed(&LessonSource::find(path)?.bundle()?)?;
    print!("{}", if for_students { student_copy(&file) } else { file });
    Ok(Outcome::Good)
}

/// A lesson as a single file that can be opened again.
pub fn packed(bundle: &Bundle) -> Result<String> {
    let lesson = Lesson::parse(&bundle.json)?;
    refuse_assigned(&lesson)?;
    check_attached(&lesson)?;
    let file = bundle.single_file();
    // With the text inside, the file can be over the size limit.
    Lesson::parse(&file)?;
    Ok(file)
}

/// Fails for an assignment's file for students, whose positions a command would show or solve.
pub fn refuse_assigned(lesson: &Lesson) -> Result<()> {
    ensure!(!lesson.is_assigned(), "this is an assignment’s file for students. Name its key or the lesson instead");
    Ok(())
}

/// Fails if a copy of a lab would lack some of its code.
pub fn check_attached(lesson: &Lesson) -> Result<()> {
    if let Some(name) = lesson.file_names().find(|name| !lesson.files.contains_key(*name)) {
        bail!("the lesson needs {name}, which is missing or can’t be read. Put it next to lesson.json");
    }
    Ok(())
}

/// Checks one lesson, or all lessons in a folder and their `index.json`.
pub fn check(path: &Path) -> Result<Outcome> {
    let is_index = !path.join("lesson.json").is_file() && path.join("index.json").is_file();
    let lesson_index = is_index.then(|| LessonIndex::read(path)).transpose()?;
    let folders = lesson_index.as_ref().map_or_else(|| vec![path.to_owned()], |index| index.folders.clone());
    let mut count = 0;
    let mut report = |file: &Path, problems: &[String]| {
        for problem in problems {
            if file.is_file() {
                println!("{}: {}", file.display(), problem.trim_start_matches("lesson.json: "));
            } else {
                println!("{}/{problem}", file.display());
            }
        }
        count += problems.len();
        problems.is_empty()
    };
    let mut all_puzzles = Vec::new();
    check_on_all_cores(&folders, lesson_index.as_ref(), |folder, Findings { problems, puzzles, warnings }| {
        if report(folder, &problems) {
            println!("{}: every step works and has its text", folder.display());
        }
        puzzle_reports::print(&puzzles, !is_index);
        warnings.iter().for_each(|warning| println!("  warning: {warning}"));
        all_puzzles.extend(puzzles);
    })?;
    if let Some(lesson_index) = &lesson_index {
        report(path, &lesson_index.missing_names());
        report_missing_translations(&folders)?;
    }
    puzzle_reports::print_totals(&all_puzzles);
    println!("The check plays each step. It can’t tell whether the text is true.");
    println!("{} lessons checked, {count} problems", folders.len());
    Ok(if count == 0 { Outcome::Good } else { Outcome::Wrong })
}

/// What the check has found in one lesson. Its puzzles are only solved if its steps work.
struct Findings {
    problems: Vec<String>,
    puzzles: Vec<PuzzleReport>,
    warnings: Vec<String>,
}

/// Passes each lesson's findings to `report`, in the order of `folders`. Stops at the first lesson that can't be read.
fn check_on_all_cores(
    folders: &[PathBuf],
    lesson_index: Option<&LessonIndex>,
    mut report: impl FnMut(&Path, Findings),
) -> Result<()> {
    let (senders, results): (Vec<_>, Vec<_>) = folders.iter().map(|_| mpsc::channel()).unzip();
    let waiting = Mutex::new(folders.iter().zip(senders));
    let next = || waiting.lock().expect("nothing panics with the lock").next();
    let work = || std::iter::from_fn(next).all(|(folder, sender)| sender.send(findings(folder, lesson_index)).is_ok());
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from).min(folders.len()) {
            thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work)?;
        }
        let line = progress::count(folders.len() as u64, "lessons");
        for (folder, result) in line.wrap_iter(folders.iter().zip(results)) {
            let findings = result.recv()??;
            progress::hidden(|| report(folder, findings));
        }
        Ok(())
    })
}

/// Names the lessons that lack a language that other lessons have. This doesn't fail the check, because the page can show
/// the English text.
fn report_missing_translations(folders: &[PathBuf]) -> Result<()> {
    let bundles = folders.iter().map(|folder| sources::bundle(folder)).collect::<Result<Vec<_>>>()?;
    let languages: BTreeSet<&String> = bundles.iter().flat_map(|bundle| bundle.texts.keys()).collect();
    for (folder, bundle) in folders.iter().zip(&bundles) {
        for language in languages.iter().filter(|language| !bundle.texts.contains_key(**language)) {
            println!("{}: {language}.md is missing, so the page shows this lesson in English", folder.display());
        }
    }
    Ok(())
}

/// Prints how much of a lesson is play.
pub fn stats(path: &Path, as_json: bool) -> Result<Outcome> {
    let json = LessonSource::find(path)?.bundle()?.json;
    let fault = |fault: LessonFault| anyhow!(say(&fault.in_text(&json).text()));
    let lesson = Lesson::parse(&json).map_err(|fault| anyhow!(say(&fault.text())))?;
    refuse_assigned(&lesson)?;
    let jobs = quorum_protocols::jobs();
    // A level's par only means something once it's proved.
    let faults = lesson.is_game().then(|| progress::during("Checking the lesson", || jobs.check(&lesson)));
    if let Some(first) = faults.into_iter().flatten().next() {
        return Err(fault(first));
    }
    let stats = if lesson.runs_programs() {
        quorum_lesson_runner::stats_of_steps(&lesson)
    } else {
        progress::during("Playing random games", || jobs.stats(&lesson)).map_err(fault)?
    };
    let share = |level: &LevelStats| f64::from(level.random_wins) / f64::from(Stats::RANDOM_GAMES);
    if as_json {
        let level = |level: &LevelStats| json!({ "id": level.id, "par": level.par, "random-wins": share(level) });
        let levels: Vec<_> = stats.levels.iter().map(level).collect();
        let repairs =
            Vec::from_iter(stats.repairs.iter().map(|it| json!({ "id": it.id, "rules": it.rules, "hold": it.hold })));
        let costs = Vec::from_iter(stats.costs.iter().map(|(id, cost)| {
            json!({ "id": id, "round-trips": cost.round_trips, "letters": cost.letters, "forced-writes": cost.forced_writes })
        }));
        let Stats { presses, decisions, .. } = stats;
        println!(
            "{:#}",
            json!({ "presses": presses, "decisions": decisions, "levels": levels, "repairs": repairs, "costs": costs })
        );
        return Ok(Outcome::Good);
    }
    println!("{}: {} presses, of which {} are decisions", lesson.id, stats.presses, stats.decisions);
    for level in &stats.levels {
        match level.par {
            Some(par) => println!("  {}: par {par}, random play wins {:.1} %", level.id, 100.0 * share(level)),
            None => println!("  {}: can’t be won", level.id),
        }
        for repair in stats.repairs.iter().filter(|repair| repair.id == level.id) {
            println!("    its repair: {} possible rules, {} right", repair.rules, repair.hold);
        }
    }
    for (id, cost) in &stats.costs {
        println!(
            "  the cost of {id}: round trips {}, letters {}, forced writes {}",
            cost.round_trips, cost.letters, cost.forced_writes
        );
    }
    Ok(Outcome::Good)
}

/// Prints the schema of `lesson.json`.
pub fn schema() -> Result<Outcome> {
    println!("{}", serde_json::to_string_pretty(&quorum_dispatch::schema::schema())?);
    Ok(Outcome::Good)
}

/// A folder of lessons, in the order of its `index.json`.
struct LessonIndex {
    json: String,
    curriculum: Curriculum,
    folders: Vec<PathBuf>,
    requires: Requires,
}

impl LessonIndex {
    /// Reads `index.json`. It's an error if a lesson in it has no folder, or if it leaves out a lesson.
    fn read(path: &Path) -> Result<Self> {
        let index = path.join("index.json");
        let json = sources::text(&index)?;
        let curriculum = Curriculum::parse(&json).map_err(|fault| broken_index(&fault))?;
        let folders: Vec<PathBuf> = curriculum.lessons().map(|id| path.join(id)).collect();
        let found: BTreeSet<PathBuf> = std::fs::read_dir(path)?
            .filter_map(|entry| Some(entry.ok()?.path()))
            .filter(|folder| folder.join("lesson.json").is_file())
            .collect();
        let named: BTreeSet<PathBuf> = folders.iter().cloned().collect();
        if let Some(missing) = named.difference(&found).next() {
            bail!(
                "{} lists a lesson that has no lesson.json. Add the file, or remove the line: {}",
                index.display(),
                missing.display()
            );
        }
        if let Some(left_out) = found.difference(&named).next() {
            bail!("{} doesn’t list a lesson. Add its ID to a unit: {}", index.display(), left_out.display());
        }
        // Ignore lessons that can't be read here. They're reported when it's their turn to be checked.
        let requires = curriculum.lessons().zip(&folders).filter_map(|(id, folder)| {
            let lesson = Lesson::parse(&sources::text(&folder.join("lesson.json")).ok()?).ok()?;
            Some((id.to_owned(), lesson.requires))
        });
        let requires = requires.collect();
        Ok(Self { json, curriculum, folders, requires })
    }

    /// The problems of units without a name or a description in English, and of tracks without a name.
    fn missing_names(&self) -> Vec<String> {
        let known: BTreeSet<String> =
            english().iter().flat_map(|words| entries(words).0).map(|entry| entry.id).collect();
        let mut faults = Vec::new();
        for (index, unit) in self.curriculum.units.iter().enumerate() {
            let id = format!("unit-{}", unit.id);
            if !known.contains(&id) || !known.contains(&format!("{id}-about")) {
                let problem = Text::new("index-no-words").with("id", id);
                faults.push(LessonFault { place: format!("units[{index}].id"), problem });
            }
        }
        for (index, track) in self.curriculum.tracks.iter().enumerate() {
            let id = format!("track-{}", track.id);
            if !known.contains(&id) {
                let problem = Text::new("index-no-track-name").with("id", id);
                faults.push(LessonFault { place: format!("tracks[{index}].id"), problem });
            }
        }
        faults.into_iter().map(|fault| format!("index.json: {}", say(&fault.in_text(&self.json).text()))).collect()
    }
}

pub fn broken_index(fault: &LessonFault) -> anyhow::Error {
    anyhow!(say(&Text::new("index-broken").with("why", fault.text())))
}

/// Checks a lesson, and writes its problems as `FILE: PLACE: PROBLEM`. If all lessons are checked, the lessons that this one requires
/// have to come before it.
fn findings(path: &Path, lesson_index: Option<&LessonIndex>) -> Result<Findings> {
    let source = LessonSource::find(path)?;
    let (bundle, path) = (source.bundle()?, source.path().unwrap_or(path));
    let mut problems = Vec::new();
    if let Ok(lesson) = Lesson::parse_outline(&bundle.json) {
        refuse_assigned(&lesson)?;
        let Lesson { id, earlier_editions, .. } = lesson;
        for (edition, steps) in (1..).zip(&earlier_editions).filter(|_| lesson_index.is_some()) {
            let earlier =
                source.edition(&id, edition).and_then(|earlier| Lesson::parse(&earlier.bundle().ok()?.json).ok());
            let earlier = earlier.filter(|earlier| earlier.edition() == edition);
            if !earlier.is_some_and(|earlier| earlier.steps.iter().map(quorum_lesson::Step::id).eq(steps)) {
                problems.push(format!(
                    "earlier-editions[{}]: {} has to contain edition {edition}, with exactly these steps",
                    edition - 1,
                    edition_file(&id, edition)
                ));
            }
        }
        // Only a site finds a lesson by its folder.
        if lesson_index.is_some() && !path.canonicalize()?.ends_with(&id) {
            problems.push(format!(
                "id: “{id}” doesn’t match the folder’s name. Rename the folder to {id}, also in index.json"
            ));
        }
        let misplaced = lesson_index.into_iter().flat_map(|index| index.curriculum.misplaced(&id, &index.requires));
        problems.extend(misplaced.map(|fault| say(&fault.in_text(&bundle.json).text())));
    }
    problems.extend(crate::any_protocol::check_json(&bundle.json).iter().map(say));
    let puzzles = if problems.is_empty() { quorum_dispatch::solve(&bundle.json) } else { Vec::new() };
    let in_texts = match sources::misnamed_in(path, "en.md").filter(|_| bundle.texts.is_empty()) {
        Some(advice) => vec![advice],
        None => quorum_dispatch::check_texts(&bundle, &Glossary::parse(GLOSSARY)?),
    };
    let problems = problems.iter().map(|problem| format!("lesson.json: {problem}")).chain(in_texts).collect();
    Ok(Findings { problems, puzzles, warnings: crate::level_sizes::warnings(&bundle).unwrap_or_default() })
}
