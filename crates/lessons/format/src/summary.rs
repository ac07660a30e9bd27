//! Summaries of lessons, for their cards on the start page. A built site has one file of them per language, so that the start
//! page doesn't have to download every lesson.

use serde::{Deserialize, Serialize};

use crate::{
    Incident, Lesson,
    prose::{Prose, Section, plain},
};

/// The path of a built site's list of summaries in a language. A lesson that's missing there is read from its own files.
pub fn summaries_file(language: &str) -> String {
    format!("lessons/summaries/{language}.json")
}

/// The content of a lesson's card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The lesson's ID.
    pub id: String,
    /// The lesson's title.
    pub title: String,
    /// The text under the title, without formatting.
    pub text: String,
    /// About how long the lesson takes.
    pub minutes: u32,
    /// The IDs of the lessons that it builds on.
    pub requires: Vec<String>,
    /// The IDs of its steps, in order.
    pub steps: Vec<String>,
    /// The IDs of the steps in each earlier edition.
    #[serde(default)]
    pub earlier_editions: Vec<Vec<String>>,
    /// The name of its picture.
    #[serde(default)]
    pub picture: Option<String>,
    /// The ID and the fewest known moves of each step that has a par.
    #[serde(default)]
    pub pars: Vec<(String, u32)>,
    /// The incidents that it names.
    #[serde(default)]
    pub incidents: Vec<IncidentSummary>,
    /// The ID of its protocol.
    pub protocol: String,
    /// Whether it's played on the board.
    #[serde(default)]
    pub is_game: bool,
    /// Whether its generators find endless levels.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_practice: bool,
    /// Whether it's in English although the reader chose another language.
    #[serde(skip)]
    pub in_english: bool,
}

/// An incident in the list on the start page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IncidentSummary {
    /// Its name.
    pub name: String,
    /// When it happened.
    pub date: String,
    /// Whether the lesson replays it, and isn't only based on it.
    pub replay: bool,
}

impl IncidentSummary {
    fn of(incident: Option<&Incident>, section: Option<&Section>) -> Option<Self> {
        let Incident { date, replay, .. } = incident?;
        Some(Self { name: plain(section?.incident.get(..1)?), date: date.clone(), replay: *replay })
    }
}

impl Summary {
    /// Reads it from a lesson's files. `None` if they have a fault.
    pub fn read(id: &str, json: &str, language: &str, markdown: &str) -> Option<Self> {
        let (lesson, prose, fault) = crate::read_lesson(id, json, language, markdown).ok()?;
        fault.is_none().then(|| Self::of(&lesson, &prose))
    }

    /// Summarizes a lesson.
    pub fn of(lesson: &Lesson, prose: &Prose) -> Self {
        let in_steps = lesson.steps.iter().map(|step| (step.frame.incident.as_ref(), prose.section(step.id())));
        let incidents = in_steps.chain([(lesson.incident.as_ref(), prose.end.as_ref())]);
        Self {
            id: lesson.id.clone(),
            title: prose.title.clone(),
            text: plain(&prose.summary),
            minutes: lesson.minutes,
            requires: lesson.requires.clone(),
            steps: lesson.steps.iter().map(|step| step.id().to_owned()).collect(),
            earlier_editions: lesson.earlier_editions.clone(),
            picture: lesson.picture.clone(),
            pars: lesson.steps.iter().filter_map(|step| Some((step.id().to_owned(), step.par()?))).collect(),
            incidents: incidents.filter_map(|(incident, section)| IncidentSummary::of(incident, section)).collect(),
            protocol: lesson.scenario.protocol.clone(),
            is_game: lesson.is_game(),
            has_practice: lesson.has_practice(),
            in_english: false,
        }
    }

    /// The IDs of the steps, in order.
    pub fn step_ids(&self) -> Vec<&str> {
        self.steps.iter().map(String::as_str).collect()
    }
}
