//! Sorts the hand-ins by assignment, so that each table only has one.

use std::rc::Rc;

use quorum_lesson::HandIn;
use yew::{Callback, Html, html};

use crate::files::{LessonFiles, OpenedFiles, load_key};

/// Which assignment each hand-in is for.
pub struct Sorted {
    /// The keys that this browser has for them.
    keys: Vec<LessonFiles>,
    /// For each hand-in, the index of its key.
    places: Vec<Option<usize>>,
}

impl Sorted {
    pub fn new(opened: &OpenedFiles) -> Self {
        let (mut keys, mut places) = (Vec::<LessonFiles>::new(), Vec::new());
        for (_, json) in opened.hand_ins.iter() {
            let id = json.as_ref().ok().and_then(|json| HandIn::parse(json).ok()).map(|hand_in| hand_in.lesson);
            if let Some(id) = id.as_deref().filter(|id| keys.iter().all(|key| key.id != *id)) {
                keys.extend(load_key(id).or_else(|| opened.lesson(id).filter(|it| it.lesson.is_key()).cloned()));
            }
            places.push(keys.iter().position(|key| Some(&key.id) == id.as_ref()));
        }
        Self { keys, places }
    }

    /// The index of the assignment with this ID, or else of the one with the most hand-ins.
    pub fn place(&self, id: Option<&str>) -> usize {
        let most = || (0..self.keys.len()).max_by_key(|place| self.count(*place));
        self.keys.iter().position(|key| Some(key.id.as_str()) == id).or_else(most).unwrap_or(0)
    }

    fn count(&self, place: usize) -> usize {
        self.places.iter().filter(|own| **own == Some(place)).count()
    }

    /// The files without those that are for the other assignments.
    pub fn only(&self, place: usize, opened: &OpenedFiles) -> OpenedFiles {
        let files = opened.hand_ins.iter().zip(&self.places).filter(|(_, own)| own.is_none_or(|own| own == place));
        OpenedFiles { hand_ins: Rc::new(files.map(|(file, _)| file.clone()).collect()), ..opened.clone() }
    }

    /// A button for each assignment, if there are several.
    pub fn buttons(&self, open: usize, on_choose: &Callback<Option<String>>) -> Html {
        let button = |(place, key): (usize, &LessonFiles)| {
            let id = key.id.clone();
            html! {
                <button class={if place == open { "btn primary" } else { "btn" }} data-grade={id.clone()} aria-pressed={(place == open).to_string()}
                    onclick={on_choose.reform(move |_| Some(id.clone()))}>{ format!("{} ({})", key.prose.title, self.count(place)) }</button>
            }
        };
        html! { if self.keys.len() > 1 { <p class="line">{ for self.keys.iter().enumerate().map(button) }</p> } }
    }
}
