//! The tests' own lessons, `tests/fixtures/lessons/test-*`. The host serves them next to the built site's lessons.
//!
//! Only their own addresses lead to them, unless a test asks for [`listing`]. They're in no offline copy, and can't be games.

use std::{fs, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use quorum_lesson::{Lesson, Summary, summaries_file};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// It has the same layout as the site.
pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../fixtures");
/// The built page of a guided lesson, from which the fixtures' pages are made.
const MODEL_PAGE: &str = "lessons/majorities/index.html";

/// Whether a path in the site belongs to a fixture.
pub fn has(path: &str) -> bool {
    path.starts_with("lessons/test-")
}

fn source(id: &str, file: &str) -> Option<String> {
    fs::read_to_string(format!("{FOLDER}/lessons/{id}/{file}")).ok()
}

fn built(site: &Path, path: &str) -> String {
    fs::read_to_string(site.join(path)).unwrap_or_else(|why| panic!("{path}: {why}"))
}

/// The page at this path, if it's a fixture's. It starts like a built one, but shows the model's text until it's live.
pub fn page(site: &Path, path: &str) -> Option<String> {
    let folder = path.strip_suffix("index.html").filter(|folder| has(folder))?;
    let id = folder.strip_prefix("lessons/")?.strip_suffix('/')?;
    let lesson = Lesson::parse(&source(id, "lesson.json")?).unwrap_or_else(|fault| panic!("{id}: {fault}"));

    let model = built(site, MODEL_PAGE);
    let (_, rest) = model.split_once("<div id=\"static\"><script>").expect("the page has a start script");
    let (script, _) = rest.split_once("</script>").expect("the script ends");
    let (code, argument) = script.rsplit_once("})(").expect("the script ends with its settings");
    let mut settings: Value = argument.trim_end().trim_end_matches(");").parse().expect("the settings are JSON");
    settings["path"] = json!(folder);
    settings["lesson"] = json!(id);
    settings["engine"] = json!(quorum_protocol_list::family_of(&lesson.scenario.protocol));
    settings["files"] = json!(["lesson.json", "en.md"].map(|file| format!("{folder}{file}")));
    settings["pages"].as_array_mut().expect("a list of pages").push(json!(folder));
    let own = format!("{code}}})({settings});");

    // The content security policy names each script by its hash.
    let hash = |script: &str| STANDARD.encode(Sha256::digest(script));
    Some(model.replacen(script, &own, 1).replacen(&hash(script), &hash(&own), 1))
}

/// The site's files that change if a fixture is the last lesson of this unit, each with its new text.
pub fn listing(site: &Path, unit: &str, id: &str) -> Vec<(String, String)> {
    const INDEX: &str = "lessons/index.json";
    let mut index: Value = built(site, INDEX).parse().expect("the index is JSON");
    let found = index["units"].as_array_mut().into_iter().flatten().find(|other| other["id"] == unit);
    found.and_then(|unit| unit["lessons"].as_array_mut()).expect("the site has the unit").push(json!(id));

    let summaries = ["en", "zh"].into_iter().filter_map(|language| {
        let (json, text) = (source(id, "lesson.json")?, source(id, &format!("{language}.md"))?);
        let file = summaries_file(language);
        let mut all: Vec<Value> = serde_json::from_str(&built(site, &file)).expect("a list of summaries");
        all.push(json!(Summary::read(id, &json, language, &text).expect("the fixture has no faults")));
        Some((file, json!(all).to_string()))
    });
    summaries.chain([(INDEX.to_owned(), index.to_string())]).collect()
}
