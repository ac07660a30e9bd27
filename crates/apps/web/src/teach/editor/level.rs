//! Turns a position from the sandbox into a level, in a lesson of its own or in a draft.

use quorum_game::format::{Level, Sheet, SheetRule};
use quorum_kernel::{CompactCollect, CompactSort, Text};
use quorum_lesson::{BoardRun, Bundle, FORMAT, Lesson};
use serde_json::{Value, json};

use super::{
    draft::Draft,
    markdown::Spot,
    start::{drafts, new_id, store},
};
use crate::files::load_draft;

/// The ID of the rules' section in a lesson that's made here.
const SHEET: &str = "rules";

#[derive(Clone, PartialEq)]
pub struct LevelText {
    pub title: String,
    pub story: String,
    pub goal: String,
}

/// A level with its text.
#[derive(Clone, PartialEq)]
pub struct NewLevel {
    /// The lesson that it's played in, without any steps.
    empty: Draft,
    step: Value,
    pub text: LevelText,
    names: Names,
}

/// A level's own names, by language.
type Names = Vec<(String, Vec<(String, String)>)>;

/// The maker's fields take plain text, and a lesson can't have HTML.
fn as_markdown(text: &str) -> String {
    text.replace('<', "\\<")
}

impl NewLevel {
    /// `None` if the files aren't a game with a sheet.
    pub fn new(files: &Bundle, run: &BoardRun, level: Level) -> Option<Self> {
        let mut empty = Draft::open(files)?;
        let lesson = empty.lesson()?;
        let game = lesson.game()?;
        let right = game.options_at(game.steps.len());
        // Without repairs, a rule's first option counts as the right one.
        let always = |rule: &SheetRule| {
            let (first, others): (Vec<_>, _) = rule.options.iter().cloned().partition(|it| right.contains(&it.id));
            SheetRule { id: rule.id.clone(), since: None, inherited: false, options: [first, others].concat() }
        };
        let sheet = Sheet {
            id: SHEET.to_owned(),
            rules: game.rules().iter().map(always).collect(),
            left_out: game.left_out().to_vec(),
            attacks: Vec::new(),
        };
        empty.json = json!({
            "format": FORMAT, "minutes": 5, "pictures": lesson.pictures, "scenario": empty.get("/scenario"), "sheet": sheet, "steps": [],
        });
        let names =
            empty.texts.iter().map(|(language, text)| (language.clone(), text.names(&run.step))).compact_collect();
        let (sheet_id, question) = (lesson.sheet_id()?, &run.question);
        let text = LevelText { title: run.name.clone(), story: question.story.clone(), goal: question.goal.clone() };
        for markdown in empty.texts.values_mut() {
            markdown.keep_section(sheet_id);
            if sheet_id != SHEET {
                markdown.copy_section(sheet_id, SHEET);
                markdown.keep_section(SHEET);
            }
            markdown.set(&Spot::Title(String::new()), &as_markdown(&text.title));
            markdown.set(&Spot::Intro(String::new()), &as_markdown(&text.goal));
        }
        Some(Self { empty, step: json!({ "level": level }), text, names })
    }

    fn added_to(&self, mut draft: Draft) -> Draft {
        let step = draft.insert(usize::MAX, self.step.clone());
        for (language, text) in &mut draft.texts {
            text.set(&Spot::Title(step.clone()), &as_markdown(self.text.goal.trim_end_matches(['.', '。'])));
            text.set(&Spot::Intro(step.clone()), &as_markdown(&self.text.story));
            text.set(&Spot::Part(step.clone(), "Goal".to_owned()), &as_markdown(&self.text.goal));
            for (id, name) in self.names.iter().filter(|(own, _)| own == language).flat_map(|(_, names)| names) {
                text.set(&Spot::Name(step.clone(), id.clone()), name);
            }
        }
        draft
    }

    /// A lesson with only this level. Its ID follows from the level, so that another level has other progress.
    pub fn alone(&self) -> Bundle {
        let mut draft = self.added_to(self.empty.clone());
        let id = format!("level-{:08x}", quorum_kernel::digest(&draft.json.to_string()) as u32);
        draft.set("/id", id.into());
        draft.bundle()
    }

    /// The title and the ID of each draft that the level fits into.
    pub fn fitting_drafts(&self, language: &str) -> Vec<(String, String)> {
        // A level names all options that are in force, so their order doesn't matter.
        let fixed = |draft: &Draft| {
            let lesson = draft.lesson()?;
            let game = lesson.game()?;
            let mut options = Vec::from_iter(game.rules().iter().flat_map(|rule| rule.options.clone()));
            options[..].compact_sort_by_key(|option| option.id.clone());
            Some((lesson.scenario, options))
        };
        let own = fixed(&self.added_to(self.empty.clone().copy("level")));
        let fits = |draft: &Draft| fixed(draft) == own;
        let all = drafts(language).into_iter().filter(|(_, draft)| fits(draft));
        all.map(|(title, draft)| (title, draft.id().to_owned())).collect()
    }

    /// Adds the level to the draft with this ID, or else to a new one. Returns the IDs of the draft and of the step.
    pub fn store(&self, id: Option<&str>) -> Result<(String, String), Text> {
        let mut draft = id.and_then(|id| Draft::open(&load_draft(id)?)).unwrap_or_else(|| self.empty.clone());
        if *draft.get("/id") == Value::Null {
            draft.set("/id", new_id().into());
        }
        let draft = self.added_to(draft);
        Lesson::parse(&draft.bundle().json).map_err(|fault| fault.text())?;
        store(&draft)?;
        Ok((draft.id().to_owned(), draft.step_id(draft.step_count() - 1)))
    }
}
