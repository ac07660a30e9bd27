//! Reads the lessons and the glossary.

use std::collections::BTreeMap;

use anyhow::{Context, Result, anyhow, ensure};
use base64::{Engine, prelude::BASE64_STANDARD};
use quorum_lesson::read_lesson;
use quorum_lesson::{
    Bundle, CompiledGame, Curriculum, Glossary, Lesson, Summary, edition_folder, is_id, prose::Prose, summaries_file,
};
use quorum_text::{ENGLISH, say};

const INDEX: &str = "lessons/index.json";
const TRANSLATIONS: &str = "www/locales";
pub const GLOSSARY: &str = "lessons/glossary/en.json";

pub struct Course {
    pub curriculum: Curriculum,
    pub lessons: Vec<LessonText>,
    pub glossary: Glossary,
    /// The codes of English and of the translations.
    pub languages: Vec<String>,
}

pub struct LessonText {
    pub json: String,
    pub lesson: Lesson,
    pub prose: Prose,
}

impl Course {
    pub fn read() -> Result<Self> {
        let curriculum =
            Curriculum::parse(&read(INDEX)?).map_err(|fault| anyhow!("{INDEX}: {}", say(&fault.text())))?;
        let glossary =
            Glossary::parse(&read(GLOSSARY)?).map_err(|fault| anyhow!("{GLOSSARY}: {}", say(&fault.text())))?;
        let lessons = curriculum.lessons().map(LessonText::read).collect::<Result<_>>()?;
        Ok(Self { curriculum, lessons, glossary, languages: [vec![ENGLISH.to_owned()], translations()?].concat() })
    }

    /// The lessons that lists include.
    pub fn offered(&self) -> impl Iterator<Item = &LessonText> {
        self.lessons.iter().filter(|text| self.curriculum.is_offered(&text.lesson.id))
    }

    /// The lessons with these IDs. Unknown IDs are skipped.
    pub fn find<'a>(&'a self, ids: &'a [String]) -> impl Iterator<Item = &'a LessonText> {
        ids.iter().filter_map(|id| self.lessons.iter().find(|text| text.lesson.id == *id))
    }

    /// The files that the live page needs to list the lessons.
    pub fn files(&self) -> Vec<String> {
        vec![INDEX.to_owned(), summaries_file(ENGLISH)]
    }

    /// The path and the content of each file with summaries: one for English, and one for each translation of the site.
    pub fn summaries(&self) -> Result<BTreeMap<String, String>> {
        let file = |language: &String| {
            let summaries: Vec<Summary> = self.lessons.iter().filter_map(|text| text.summary(language)).collect();
            Ok((summaries_file(language), serde_json::to_string(&summaries)?))
        };
        self.languages.iter().map(file).collect()
    }
}

impl LessonText {
    fn read(id: &str) -> Result<Self> {
        ensure!(is_id(id), t!("index-no-id", id = id));
        let Bundle { json, mut texts } = Bundle::new(read(&format!("lessons/{id}/lesson.json"))?);
        let prose = texts.remove(ENGLISH).map_or_else(|| read(&format!("lessons/{id}/en.md")), Ok)?;
        let (lesson, prose, _) = read_lesson(id, &json, ENGLISH, &prose).map_err(|why| anyhow!(say(&why)))?;
        ensure!(lesson.id == id, t!("problem-lesson-id", id = lesson.id.as_str(), folder = id));
        for folder in (1..lesson.edition()).map(|edition| format!("lessons/{}", edition_folder(id, edition))) {
            ensure!(
                !std::path::Path::new(&folder).is_dir(),
                "{folder} is a folder, but the site needs one file. Run `quorum lesson pack {folder} > {folder}.json`, and delete the folder"
            );
        }
        Ok(Self { json, lesson, prose })
    }

    /// `None` if the lesson has no complete text in this language.
    pub fn summary(&self, language: &str) -> Option<Summary> {
        Summary::read(&self.lesson.id, &self.json, language, &self.markdown(&self.json, language)?)
    }

    /// A game's compiled files in Base64, by their paths. `json` is the lesson, or its copy for students.
    pub fn compiled(&self, json: &str, languages: &[String]) -> BTreeMap<String, String> {
        let file = |language: &String| {
            let bytes = CompiledGame::compile(&self.lesson.id, json, language, &self.markdown(json, language)?)?;
            Some((CompiledGame::path(&self.lesson.id, language), BASE64_STANDARD.encode(bytes)))
        };
        languages.iter().filter(|_| self.lesson.is_game()).filter_map(file).collect()
    }

    fn markdown(&self, json: &str, language: &str) -> Option<String> {
        let packed = Bundle::new(json.to_owned()).texts.remove(language);
        packed.or_else(|| read(&format!("{}{language}.md", self.path())).ok())
    }

    /// The address of its page.
    pub fn path(&self) -> String {
        format!("lessons/{}/", self.lesson.id)
    }

    /// The files that the live page needs to open it.
    pub fn files(&self) -> Vec<String> {
        let text = (!self.lesson.text.contains_key(ENGLISH)).then_some("en.md");
        ["lesson.json"].into_iter().chain(text).map(|file| self.path() + file).collect()
    }
}

/// The codes of the site's languages other than English.
pub fn translations() -> Result<Vec<String>> {
    let mut languages = Vec::new();
    for entry in std::fs::read_dir(TRANSLATIONS).with_context(|| format!("cannot read {TRANSLATIONS}"))? {
        languages.extend(entry?.file_name().to_string_lossy().strip_suffix(".ftl").map(str::to_owned));
    }
    // Folders list their files in any order.
    languages.sort();
    Ok(languages)
}

pub fn read(file: &str) -> Result<String> {
    let bytes = std::fs::read(file).with_context(|| format!("cannot read {file}"))?;
    let text = str::from_utf8(&bytes).with_context(|| format!("{file} isn’t in UTF-8. Save it as UTF-8"))?;
    Ok(text.trim_start_matches('\u{feff}').to_owned())
}
