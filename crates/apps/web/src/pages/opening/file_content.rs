//! Finds out what dropped or picked files are: hand-ins, a lesson, a recording, a history or a learner's progress.

use std::rc::Rc;

use quorum_kernel::{Arg, Text};
use quorum_lesson::{BoardRun, Bundle, HandIn, ProgressFile, assignment::sealed_payload, misnamed};
use quorum_scene::{Command, LessonSource, RECORDING_BYTES_MAX, recorded_lesson, saved::strict_json};

use crate::{
    files::{LessonFiles, LessonOrigin},
    platform::{HandInFile, browser::GivenFile, find_hand_ins},
    timed::EngineClient,
};

/// The maximum size of a file, in bytes. Lessons and hand-ins have lower limits, which are checked when they're parsed.
pub const FILE_MAX: usize = RECORDING_BYTES_MAX;

#[derive(Clone)]
pub enum FileContent {
    /// A recording, with the ID of its lesson if it has one.
    Run {
        lesson: Option<String>,
        json: String,
    },
    Lesson(LessonFiles),
    /// An assignment's file for students, with the payload of its link.
    Assignment(String),
    HandIns(Vec<HandInFile>),
    Progress(ProgressFile),
    History(GivenFile),
}

/// Why files can't be opened. If they're a lesson, it can still be checked.
pub struct Refusal(pub Text, pub Option<Rc<Bundle>>);

impl From<Text> for Refusal {
    fn from(why: Text) -> Self {
        Self(why, None)
    }
}

/// Returns the path of the main file, and the content. A separate engine opens the content first, so that a broken file
/// doesn't close the current run.
pub async fn read_content(files: &[GivenFile], is_grading: bool) -> Result<(String, FileContent), Refusal> {
    if let [file @ GivenFile { text: Ok(text), .. }] = files
        && let Some(payload) = sealed_payload(text)
    {
        if is_grading {
            return Err(refusal(file, Text::new("grades-not-the-key").into()).into());
        }
        LessonFiles::unpack(&payload, LessonOrigin::File).await.map_err(|why| refusal(file, why.into()))?;
        return Ok((file.path.clone(), FileContent::Assignment(payload)));
    }
    if let [GivenFile { path, text: Ok(text), is_too_long: false, .. }] = files
        && !is_grading
    {
        if ProgressFile::is_in(text) {
            return Ok((path.clone(), FileContent::Progress(ProgressFile::parse(text)?)));
        }
        // The sandbox says what's wrong with a damaged one, and the run that it replaces is kept.
        if BoardRun::is_in(text) {
            return Ok((path.clone(), FileContent::Run { lesson: None, json: text.clone() }));
        }
    }
    let lesson = files.iter().find(|file| name_of(file) == "lesson.json").or(files.iter().find(|file| is_lesson(file)));
    // If there's any hand-in, all files are. Otherwise, a student could hand in an easier lesson to be graded with.
    let has_zip = files.iter().any(is_zip);
    if let Some(first) =
        files.first().filter(|_| files.iter().any(is_hand_in) || (is_grading || has_zip) && lesson.is_none())
    {
        return Ok((first.path.clone(), FileContent::HandIns(hand_ins(files).await?)));
    }
    let main = lesson.or(files.iter().find(|file| !file.path.contains('/'))).ok_or_else(|| Text::new("file-none"))?;
    if lesson.is_none() && is_history(main) {
        return Ok((main.path.clone(), FileContent::History(main.clone())));
    }
    if main.path.ends_with(".js") {
        return Err(Text::new("file-is-code").with("file", main.path.as_str()).into());
    }
    let json = strict_json(text_of(main)?).into_owned();
    if lesson.is_none() && !["\"scenario\"", "\"format\""].iter().any(|name| has_field(&json, name)) {
        return Err(refusal(main, Text::new("file-unknown").into()).into());
    }
    let bundle = lesson.map(|main| bundle(main, files)).transpose()?;
    let refused = |why: Text| {
        // The message would say twice that the lesson can't be opened.
        let inner = why.args.iter().find(|_| why.id == "problem-lesson").map(|(_, inner)| inner.clone());
        Refusal(refusal(main, inner.unwrap_or_else(|| why.into())), bundle.clone())
    };
    let (command, content) = if let Some(bundle) = &bundle {
        let files = LessonFiles::unhosted(bundle.clone(), LessonOrigin::File).map_err(refused)?;
        (Command::OpenLesson(LessonSource::new(&files.id, &json)), FileContent::Lesson(files))
    } else {
        let lesson = recorded_lesson(&json);
        (Command::OpenRecording { json: json.clone(), lesson: None }, FileContent::Run { lesson, json: json.clone() })
    };
    // Code only runs after the reader has seen it, and a game is checked by its board.
    let is_game = matches!(&content, FileContent::Lesson(files) if files.lesson.is_game());
    if !is_game && quorum_scene::recorded_code(&json).is_none() {
        EngineClient::default().ask(command).await.map_err(|problem| refused(problem.text))?;
    }
    Ok((main.path.clone(), content))
}

fn name_of(file: &GivenFile) -> &str {
    file.path.rsplit('/').next().unwrap_or_default()
}

pub fn is_hand_in(file: &GivenFile) -> bool {
    file.text.as_deref().is_ok_and(HandIn::is_in)
}

pub fn is_zip(file: &GivenFile) -> bool {
    file.path.to_lowercase().ends_with(".zip")
}

/// Whether a file is meant as a lesson, even if it isn't valid JSON.
fn is_lesson(file: &GivenFile) -> bool {
    file.path.ends_with(".json") && file.text.as_deref().is_ok_and(|text| has_field(text, "\"steps\""))
}

/// Whether a file is meant as a history, even if it's damaged.
fn is_history(file: &GivenFile) -> bool {
    let has_history = |text: &str| {
        ["\"operations\"", "\"process\""].iter().any(|name| has_field(text, name))
            || has_field(text, "\"type\"") && ["\"value\"", "\"f\""].iter().any(|name| has_field(text, name))
            || [":process ", ":invoke", ":type :", "\t:ok\t"].iter().any(|words| text.contains(words))
    };
    [".edn", ".edn.gz", ".json.gz", ".txt.gz"].iter().any(|end| file.path.ends_with(end))
        || name_of(file) == "history.txt"
        || file.text.as_deref().is_ok_and(|text| has_history(text) && !has_field(text, "\"scenario\""))
}

fn has_field(json: &str, name: &str) -> bool {
    json.split(name).skip(1).any(|rest| rest.trim_start().starts_with(':'))
}

/// A lesson with the texts and the code next to it.
fn bundle(main: &GivenFile, files: &[GivenFile]) -> Result<Rc<Bundle>, Text> {
    let mut bundle = Bundle::new(text_of(main)?.to_owned());
    let folder = main.path.strip_suffix(name_of(main));
    let beside = || files.iter().filter(|file| file.path.strip_suffix(name_of(file)) == folder);
    for file in beside().filter(|file| file.path.ends_with(".md")) {
        bundle.add_text(name_of(file), text_of(file)?);
    }
    if let Some(why) = misnamed("en.md", beside().map(name_of)).filter(|_| bundle.texts.is_empty()) {
        return Err(why);
    }
    bundle.attach(|name| text_of(beside().find(|file| name_of(file) == name)?).ok().map(str::to_owned));
    Ok(Rc::new(bundle))
}

async fn hand_ins(files: &[GivenFile]) -> Result<Vec<HandInFile>, Text> {
    // Names don't include the folder that all files are in, as on the command line.
    let folder = files.first().and_then(|file| file.path.get(..=file.path.find('/')?));
    let folder = folder.filter(|folder| files.iter().all(|file| file.path.starts_with(folder))).unwrap_or_default();
    let inside = |file: &GivenFile| GivenFile { path: file.path[folder.len()..].to_owned(), ..file.clone() };
    find_hand_ins(&files.iter().map(inside).collect::<Vec<_>>()).await
}

fn text_of(file: &GivenFile) -> Result<&str, Text> {
    if file.is_too_long {
        return Err(Text::new("file-too-long").with("file", file.path.as_str()).with("mb", (FILE_MAX >> 20) as u32));
    }
    file.text.as_deref().map_err(|why| refusal(file, why.clone().into()))
}

fn refusal(file: &GivenFile, why: Arg) -> Text {
    Text::new("file-refused").with("file", file.path.as_str()).with("why", why)
}
