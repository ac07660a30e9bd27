//! Adds files to what is open, and goes to the page that shows them.

use std::rc::Rc;

use quorum_kernel::CompactSort;
use quorum_lesson::assignment::key_file;
use yew::Callback;

use super::{
    file_content::{FILE_MAX, FileContent, Refusal, read_content},
    keys::take_keys,
    roster::take_roster,
    state::{LATEST, Opening, Outcome, latest},
};
use crate::{
    files::{KeptRun, OpenedFiles, import_progress, save_key},
    platform::{Route, browser::GivenFile, convert_encodings, site},
    timed::recorded_step,
};

pub async fn open_files(Opening { opened, outcome, is_grading }: Opening, mut files: Vec<GivenFile>) {
    convert_encodings(&mut files, FILE_MAX).await;
    let keys = match take_keys(&mut files) {
        Ok(keys) => keys,
        Err(why) => return outcome.set(Some(Outcome::Refused(why, None))),
    };
    if let Some(last) = keys.last() {
        keys.iter().for_each(save_key);
        let name = key_file(&last.id);
        LATEST.with_borrow_mut(|latest| {
            latest.count += 1;
            latest.lessons.extend(keys);
        });
        opened.set(latest());
        if files.is_empty() {
            outcome.set(Some(Outcome::Opened(name)));
            return site::navigate(&Route::Grades(None).href());
        }
    }
    match take_roster(&mut files, is_grading).await {
        Ok(None) => {}
        Ok(Some((name, roster))) => {
            LATEST.with_borrow_mut(|latest| latest.roster = Some((name.clone(), roster)));
            opened.set(latest());
            if files.is_empty() {
                return outcome.set(Some(Outcome::Opened(name)));
            }
        }
        Err(why) => return outcome.set(Some(Outcome::Refused(why, None))),
    }
    match read_content(&files, is_grading).await {
        Ok((name, content)) => {
            let needs_confirmation = is_grading && matches!(content, FileContent::Lesson(_));
            let done = match &content {
                FileContent::Progress(file) => {
                    import_progress(file).map_or_else(|why| Outcome::Refused(why, None), Outcome::Imported)
                }
                _ => Outcome::Opened(name.clone()),
            };
            let (setter, file) = (outcome.setter(), name.clone());
            let open = Callback::from(move |()| {
                let (next, route) = add(LATEST.take(), &file, content.clone());
                LATEST.set(next.clone());
                opened.set(next);
                setter.set(Some(done.clone()));
                if !is_grading {
                    site::navigate(&route.href());
                }
            });
            if needs_confirmation { outcome.set(Some(Outcome::Unconfirmed(name, open))) } else { open.emit(()) }
        }
        Err(Refusal(why, lesson)) => outcome.set(Some(Outcome::Refused(why, lesson))),
    }
}

/// Also returns the page that shows the content.
fn add(mut opened: OpenedFiles, file: &str, content: FileContent) -> (OpenedFiles, Route) {
    opened.count += 1;
    let route = match content {
        FileContent::Run { lesson: None, json } if let Some(id) = KeptRun::keep_file(file, &json) => Route::Kept(id),
        FileContent::Run { lesson, json } => {
            let route = lesson.map_or(Route::Sandbox(None), Route::Lesson);
            opened.recorded_step = recorded_step(&json);
            opened.run = Some((route.clone(), json.into()));
            route
        }
        FileContent::Lesson(files) => {
            let route = Route::Lesson(files.id.clone());
            files.keep_in_tab();
            opened.run = None;
            opened.lessons.retain(|other| other.id != files.id);
            opened.lessons.push(files);
            route
        }
        FileContent::Assignment(lesson) => Route::Packed { lesson, run: None },
        FileContent::HandIns(files) => {
            let all = Rc::make_mut(&mut opened.hand_ins);
            all.extend(files);
            // Two students' files can have the same name, so only an equal file is left out.
            all.compact_sort_by_key(|(name, json)| (name.clone(), json.as_ref().ok().map(quorum_kernel::digest)));
            all.dedup();
            Route::Grades(None)
        }
        FileContent::Progress(_) => Route::Home,
        FileContent::History(file) => {
            opened.history = Some(file);
            Route::History
        }
    };
    (opened, route)
}
