//! `quorum lesson assign`.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, bail};
use quorum_gradebook::{rules_condition, step_title, step_worth};
use quorum_lesson::{
    Bundle, Lesson,
    assignment::{self, Order},
    prose::Prose,
};
use quorum_text::say;

use crate::{Outcome, any_protocol, lesson_source::LessonSource, output, progress, site};

#[derive(clap::Args)]
pub struct Assign {
    /// The lesson's folder, file or ID.
    lesson: PathBuf,
    /// The folder for the two files.
    #[arg(long, default_value = ".")]
    out: PathBuf,
    /// Give students hints. Those can solve a level.
    #[arg(long)]
    hints: bool,
    /// Also give points for the steps that are the same for everybody, or whose answers are public.
    #[arg(long)]
    count_all: bool,
    /// In a lab, give a share of the point for each test that passes.
    #[arg(long)]
    partial_credit: bool,
    /// The site's address. With it, the command also prints the link for students.
    #[arg(long, value_name = "URL")]
    url: Option<String>,
}

pub fn assign(Assign { lesson: name, out, hints, count_all, partial_credit, url }: Assign) -> Result<Outcome> {
    let Bundle { json, texts } = original(&name)?;
    let lesson = Lesson::parse(&json)?;
    let english = texts.get("en").context("en.md is missing. Add the lesson’s text")?;
    let prose = quorum_lesson::read_lesson(&lesson.id, &json, "en", english).map_err(|why| anyhow!(say(&why)))?;
    if let (.., Some(why)) = prose {
        bail!(say(&why));
    }
    let is_public = LessonSource::built_in(&lesson.id).is_some();
    let companion = assignment::companion(&lesson).filter(|_| is_public);
    let companion =
        companion.and_then(|id| original(&name.with_file_name(&id)).or_else(|_| original(id.as_ref())).ok());
    let (seed, has_hints, counts_all) = (site::random()?, hints || lesson.allow_hints, count_all);
    let order =
        Order { json, texts, seed, has_hints, counts_all, gives_partial_credit: partial_credit, is_public, companion };
    order.begin().map_err(|why| anyhow!("{}: {}", name.display(), say(&why)))?;
    if !is_built_in_game(&lesson) {
        let problems = progress::during("Checking the lesson", || any_protocol::check_json(&order.json));
        if let Some(problem) = problems.first() {
            bail!(
                "{}\nNothing was written. To see all problems, run: quorum lesson check {}",
                say(problem),
                name.display()
            );
        }
    }
    let key = progress::during("Making the positions", || any_protocol::assign(&order));
    write(&key.map_err(|why| anyhow!(say(&why)))?, &out, url.as_deref())
}

/// A lesson with its answers. This program lacks most of those, so an ID also names a lesson of the site next to it.
fn original(name: &Path) -> Result<Bundle> {
    let source = LessonSource::find(name)?;
    let beside = site::beside()?.join("lessons").join(name);
    if matches!(source, LessonSource::BuiltIn(_)) && beside.is_dir() {
        return LessonSource::Path(beside).bundle();
    }
    source.bundle()
}

/// The site's games have passed the check, which takes longer than assigning them.
fn is_built_in_game(lesson: &Lesson) -> bool {
    let built_in =
        LessonSource::built_in(&lesson.id).and_then(|source| Lesson::parse(&source.bundle().ok()?.json).ok());
    built_in.as_ref() == Some(lesson)
}

fn write(key: &str, out: &Path, url: Option<&str>) -> Result<Outcome> {
    let lesson = Lesson::parse(key)?;
    let payload = quorum_sim::link::pack(&assignment::for_students(key));
    let [key_file, students_file] =
        [assignment::key_file, assignment::students_file].map(|it| out.join(it(&lesson.id)));
    output::write(&key_file, key)?;
    output::write(&students_file, assignment::sealed(&lesson.id, &payload))?;
    let prose = Prose::read(&lesson.text["en"].join("\n")).map_err(|_| anyhow!("en.md has no title"))?.0;
    for index in 0..lesson.steps.len() {
        println!("  {}: {}", step_title(&lesson, index, &prose), say(&step_worth(&lesson, index)));
    }
    rules_condition(&lesson).inspect(|condition| println!("{}", say(condition)));
    match lesson.points() {
        0 => {
            println!("No step earns a point. To count those whose answers can be looked up or copied, add --count-all.")
        }
        points => println!("Points in all: {points}."),
    }
    println!("Give {} to your students. They drop it on the site.", students_file.display());
    if let Some(url) = url {
        println!("Or send this link: {}/#/open/{payload}", url.trim_end_matches('/'));
    }
    println!("Keep {0} private. To grade, run: quorum lesson grade SUBMISSIONS --key {0}", key_file.display());
    Ok(Outcome::Good)
}
