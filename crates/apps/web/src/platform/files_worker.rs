//! The connection to the worker that reads histories, hand-ins, rosters and other encodings than UTF-8 (`crates/timed/history-import`).

use quorum_gradebook::Roster;
use quorum_kernel::Text;
use quorum_scene::HistoryView;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;

use super::{
    browser::{GivenFile, files_request},
    worker::Answers,
};

/// A file's name, and the hand-in as JSON or why it can't be read.
pub type HandInFile = (String, Result<String, Text>);

pub async fn check_history(file: &GivenFile) -> Result<HistoryView, Text> {
    ask("history", std::slice::from_ref(file)).await
}

pub async fn read_roster(file: &GivenFile) -> Result<Roster, Text> {
    ask("roster", std::slice::from_ref(file)).await
}

/// Finds the hand-ins in files, also in their links and zips.
pub async fn find_hand_ins(files: &[GivenFile]) -> Result<Vec<HandInFile>, Text> {
    ask("hand-ins", files).await
}

/// Gives the files that aren't in UTF-8 their text, from their first `max_bytes`. If the worker can't be loaded, they keep
/// their error.
pub async fn convert_encodings(files: &mut [GivenFile], max_bytes: usize) {
    let is_other = |file: &&mut GivenFile| file.text.as_ref().is_err_and(|why| why.id == "saved-not-utf8");
    let others: Vec<_> = files.iter_mut().filter(is_other).collect();
    if others.is_empty() {
        return;
    }
    let start_of = |file: &&mut GivenFile| {
        let start = file.source.unchecked_ref::<web_sys::Blob>().slice_with_f64_and_f64(0.0, max_bytes as f64);
        GivenFile { source: start.map(Into::into).unwrap_or_default(), ..GivenFile::clone(file) }
    };
    let starts: Vec<_> = others.iter().map(start_of).collect();
    let texts: Vec<Result<String, Text>> = ask("texts", &starts).await.unwrap_or_default();
    others.into_iter().zip(texts).for_each(|(file, text)| file.text = text);
}

async fn ask<T: DeserializeOwned>(kind: &str, files: &[GivenFile]) -> Result<T, Text> {
    serde_json::from_str(&send(kind, files).await?).map_err(|_| Text::new("teach-no-worker"))?
}

async fn send(kind: &str, files: &[GivenFile]) -> Result<String, Text> {
    let request = files_request(kind, files).await.ok_or_else(|| Text::new("file-too-many"))?;
    let (answers, failed) = (Answers::new(), || Text::new("teach-no-worker"));
    let worker = answers.load("engine.js?files", |data| data.as_string(), |_| ()).await.ok_or_else(failed)?;
    worker.send_value(&request);
    answers.next().await.ok_or_else(failed)
}
