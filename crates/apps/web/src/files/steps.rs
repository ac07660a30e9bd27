//! The work in each step of a game, and the place at which the learner has left it. Neither is the record of any progress.

use quorum_game::{Order, screen::Saved};
use serde::{Deserialize, Serialize};
use web_sys::Storage;

use crate::platform::{
    browser::{keys_in, storage, tab_storage},
    note_in_history, site,
};

/// How a game is played. Each way has work of its own, because the same press can mean something else there.
#[derive(Clone, Copy, PartialEq)]
pub enum Playing {
    Lesson,
    Graded,
    /// There's no end to practice levels, so only the tab keeps them.
    Practice,
    /// The start page's level is new on each visit, so only the tab keeps it.
    Teaser,
}

/// What a game shows.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Place {
    /// The step's ID.
    pub step: String,
    /// The practice level, if it is one.
    pub order: Option<Order>,
    /// Whether the last page is in front of it.
    pub has_ended: bool,
}

/// One entry per step, whatever the address. Without storage, it keeps nothing, and the game can still be played.
pub struct KeptSteps {
    lesson: String,
    playing: Playing,
}

impl KeptSteps {
    /// `lesson` is the lesson's [`stored_name`](super::stored_name).
    pub fn new(lesson: String, playing: Playing) -> Self {
        Self { lesson, playing }
    }

    fn storage(&self) -> Option<Storage> {
        if matches!(self.playing, Playing::Lesson | Playing::Graded) { storage() } else { tab_storage() }
    }

    fn key(&self, name: &str) -> String {
        let playing = match self.playing {
            Playing::Lesson => "lesson",
            Playing::Graded => "graded",
            Playing::Practice => "practice",
            Playing::Teaser => "teaser",
        };
        format!("{}{playing} {name}", prefix(&self.lesson))
    }

    pub fn all(&self) -> Vec<Saved> {
        keys_in(self.storage(), &self.key("work ")).iter().filter_map(|key| read(self.storage(), key)).collect()
    }

    /// Returns false if the browser refuses.
    pub fn save(&self, saved: &Saved) -> bool {
        let order = saved.order.map(|order| format!(" {}-{}", order.seed, order.difficulty as u8)).unwrap_or_default();
        write(self.storage(), &self.key(&format!("work {}{order}", saved.step)), saved)
    }

    /// Takes over the work that earlier versions of the page have kept in this tab, by address. Returns where it is.
    pub fn take_over(&self) -> Option<Place> {
        let mut place = None;
        for key in keys_in(tab_storage(), &earlier_prefix(&self.lesson)) {
            let is_own = |saved: &Saved| saved.order.is_some() == (self.playing == Playing::Practice);
            if let Some(saved) = read(tab_storage(), &key).filter(is_own)
                && self.save(&saved)
            {
                let _missing = tab_storage().map(|storage| storage.remove_item(&key));
                place = Some(Place { step: saved.step, order: saved.order, has_ended: false });
            }
        }
        place
    }

    /// Where the learner was when they last saw this entry of the browser's history, before a reload or Back.
    pub fn place_in_history(&self) -> Option<Place> {
        serde_json::from_str(site::history_note()?.strip_prefix(&self.key(""))?).ok()
    }

    pub fn set_place_in_history(&self, place: &Place) {
        note_in_history(&self.key(&serde_json::to_string(place).expect("it's plain data")));
    }

    /// Where they were last in this tab.
    pub fn last_place(&self) -> Option<Place> {
        read(tab_storage(), &self.key("place"))
    }

    pub fn set_last_place(&self, place: &Place) {
        write(tab_storage(), &self.key("place"), place);
    }
}

fn read<T: serde::de::DeserializeOwned>(storage: Option<Storage>, key: &str) -> Option<T> {
    serde_json::from_str(&storage?.get_item(key).ok()??).ok()
}

fn write(storage: Option<Storage>, key: &str, value: &impl Serialize) -> bool {
    let json = serde_json::to_string(value).expect("it's plain data");
    storage.is_some_and(|storage| storage.set_item(key, &json).is_ok())
}

/// The keys of a lesson's work that outlasts the tab.
pub(super) fn step_keys(lesson: &str) -> Vec<String> {
    keys_in(storage(), &prefix(lesson))
}

/// Removes all that this tab keeps about a lesson.
pub fn forget_in_tab(lesson: &str) {
    for key in [prefix(lesson), earlier_prefix(lesson)].iter().flat_map(|prefix| keys_in(tab_storage(), prefix)) {
        let _missing = tab_storage().map(|storage| storage.remove_item(&key));
    }
}

fn prefix(lesson: &str) -> String {
    format!("quorum.step.{lesson} ")
}

fn earlier_prefix(lesson: &str) -> String {
    format!("quorum.board.{lesson} ")
}
