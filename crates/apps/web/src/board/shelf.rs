//! The things that a node holds, and the shelves that they're on.

use quorum_game::table::{Mood, ShelfForm};
use quorum_kernel::{
    NodeId,
    inspect::{Item, ItemState},
};
use quorum_text::{label, say, with_node_names};
use yew::{Html, classes, html};

use super::art;
use crate::{
    files::own_picture,
    widgets::{draw_icon, draw_picture},
};

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Condition {
    #[default]
    Open,
    Final,
    Wrong,
    /// A newer value exists elsewhere.
    Outdated,
    Lost,
}

#[derive(Default)]
pub struct Thing {
    /// The ID of its value.
    pub id: String,
    pub words: String,
    pub detail: Option<String>,
    /// The name of the lesson's picture for it.
    pub picture: Option<String>,
    /// The person whose face it has, if it has no picture.
    pub person: Option<NodeId>,
    /// Things with the same number have the same color.
    pub color: Option<u32>,
    pub condition: Condition,
    /// Shows how long its lease still runs.
    pub lease: Option<Html>,
}

/// Things that are kept in one place, oldest first.
pub struct Shelf {
    pub title: Option<String>,
    pub form: ShelfForm,
    pub things: Vec<Thing>,
    /// How many places it has at least.
    pub places: usize,
}

impl Thing {
    pub fn saying(words: String) -> Self {
        Self { words, ..Self::default() }
    }

    pub fn of(item: &Item) -> Self {
        let is_outdated = item.detail.as_ref().is_some_and(|detail| detail.id.ends_with("-outdated"));
        Self {
            id: item.value.clone(),
            words: label(item),
            detail: item.detail.as_ref().map(|detail| with_node_names(&say(detail))),
            picture: own_picture(&item.value),
            person: item.owner.filter(|owner| owner.is_client()),
            color: Some(item.color),
            condition: match item.state {
                ItemState::Open if is_outdated => Condition::Outdated,
                ItemState::Open => Condition::Open,
                ItemState::Final => Condition::Final,
                ItemState::Wrong => Condition::Wrong,
            },
            lease: None,
        }
    }

    pub fn lost(item: &Item) -> Self {
        Self { condition: Condition::Lost, detail: None, ..Self::of(item) }
    }

    /// `place` is its position on its shelf. A new thing gets a new element, which pops up.
    pub fn draw(&self, place: usize, number: Option<u64>) -> Html {
        let (state, mark) = match self.condition {
            Condition::Open => ("open", None),
            Condition::Outdated => ("outdated", None),
            Condition::Final => ("final", Some(("check", t!("picture-final")))),
            Condition::Wrong => ("wrong", Some(("bolt", t!("picture-wrong")))),
            Condition::Lost => ("lost", Some(("drop", t!("picture-lost", more = 0_u32)))),
        };
        let face = || self.person.map(|person| art::person(person, Mood::Calm));
        html! {
            <li key={format!("{place} {} {state}", self.words)} class={classes!("thing", art::era_class(self.color))} data-item={self.id.clone()} data-state={state}>
                { number.map(|number| html! { <i class="position">{ number }</i> }) }
                { self.picture.as_deref().map(draw_picture).or_else(face) }
                <span><b>{ &self.words }</b>if let Some(detail) = &self.detail { { " " }<small>{ detail }</small> }</span>
                if let Some(lease) = &self.lease { { lease.clone() } }
                if let Some((icon, words)) = mark { { draw_icon(icon) }<span class="sr">{ words }</span> }
            </li>
        }
    }
}

impl Shelf {
    pub fn plain(things: Vec<Thing>) -> Self {
        Self { title: None, form: ShelfForm::Plain, things, places: 0 }
    }

    pub fn draw(&self) -> Html {
        let (class, storage, first) = match self.form {
            ShelfForm::Plain => ("plain", None, None),
            ShelfForm::Disk => ("disk", Some(t!("screen-disk")), None),
            ShelfForm::Memory => ("memory", Some(t!("screen-memory")), None),
            ShelfForm::Log { first } => ("log", None, Some(first)),
            ShelfForm::Chat => ("chat", None, None),
        };
        let number = |place: usize| first.map(|first| first + place as u64);
        // What's lost has no place in a log anymore.
        let thing = |(place, thing): (usize, &Thing)| {
            thing.draw(place, number(place).filter(|_| thing.condition != Condition::Lost))
        };
        let kept = self.things.iter().filter(|thing| thing.condition != Condition::Lost).count();
        let vacant = |place: usize| {
            let number = number(place).filter(|_| kept == self.things.len());
            html! { <li key={place} class="vacant" aria-hidden="true">{ number.map(|number| html! { <i class="position">{ number }</i> }) }</li> }
        };
        let heading = match (&self.title, storage) {
            (Some(title), Some(storage)) => Some(html! { <>{ title }<span class="sr">{ " " }{ storage }</span></> }),
            (title, storage) => title.clone().or(storage).map(Html::from),
        };
        html! {
            <div class={classes!("shelf", class)}>
                if let Some(heading) = heading { <p>if self.form == ShelfForm::Disk { { draw_icon("store") } }{ heading }</p> }
                if self.things.is_empty() { <span class="sr">{ t!("screen-nothing-yet") }</span> }
                <ul>{ for self.things.iter().enumerate().map(thing).chain((self.things.len()..self.places).map(vacant)) }</ul>
            </div>
        }
    }
}
