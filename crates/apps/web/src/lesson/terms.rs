//! Definitions of the terms that are marked in a lesson's text. Each is a popover, so the browser shows one at a time,
//! above everything else, and closes it on Escape or a click elsewhere.

use std::{cell::RefCell, rc::Rc};

use gloo::timers::callback::Timeout;
use quorum_lesson::Term;
use quorum_text::ENGLISH;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement};
use yew::{Html, Properties, component, html};

use crate::platform::{Route, find, intercept, use_listeners};

/// How long the pointer has to rest on a term. With a shorter time, definitions would flicker while the pointer crosses
/// the text.
const OPEN_MS: u32 = 150;
/// How long the pointer can take from a term to its definition.
const CLOSE_MS: u32 = 300;

/// The ID of the element that describes a term to screen readers.
pub fn definition_id(term: &str) -> String {
    format!("definition-{term}")
}

/// The English name of a translated term, unless it's the same.
pub fn english_name(term: &Term) -> Html {
    let english = term.english.as_ref().filter(|english| **english != term.term);
    english.map_or_else(Html::default, |name| html! { <span class="english" lang={ENGLISH}>{ name }</span> })
}

#[derive(Properties, PartialEq)]
pub struct DefinitionsProps {
    /// The terms that are marked in the text.
    pub terms: Rc<[Term]>,
}

/// The definitions, all closed at first.
#[component]
pub fn Definitions(props: &DefinitionsProps) -> Html {
    crate::platform::use_translation();
    use_listeners(Box::new(|| {
        let open = Rc::new(OpenTerm::default());
        let listen = |kind| {
            let open = open.clone();
            intercept(&gloo::utils::document(), kind, move |event| OpenTerm::react(&open, event))
        };
        ["pointerover", "focusin", "click"].map(listen).into()
    }));
    let card = |term: &Term| {
        html! {
            <div key={term.id.clone()} class="term-card" popover="auto" data-definition={term.id.clone()}
                lang={term.english.is_none().then_some(ENGLISH)}>
                <b>{ &term.term }</b>{ english_name(term) }
                <p id={definition_id(&term.id)}>{ &term.definition }</p>
                <a href={Route::Glossary(Some(term.id.clone())).href()} target="_blank">{ t!("glossary-open") }</a>
            </div>
        }
    };
    html! { <div class="term-cards">{ for props.terms.iter().map(card) }</div> }
}

/// The term whose definition was shown last, and what happens to it next.
#[derive(Default)]
struct OpenTerm {
    term: RefCell<Option<Element>>,
    next: RefCell<Option<Timeout>>,
}

impl OpenTerm {
    fn react(this: &Rc<Self>, event: &Event) {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let term = target.and_then(|target| target.closest("a.term").ok().flatten());
        if event.type_() == "click" {
            // The first click or tap shows the definition. Enter follows the link, because the definition is already there.
            if term.is_some_and(|term| !is_shown(&term) && this.show(&term)) {
                event.prevent_default();
            }
            return;
        }
        let known = this.clone();
        let next = match term.filter(is_wanted) {
            Some(term) => Timeout::new(OPEN_MS, move || {
                let _shown = known.show(&term);
            }),
            None if this.term.borrow().is_some() => Timeout::new(CLOSE_MS, move || known.hide()),
            None => return drop(this.next.take()),
        };
        this.next.replace(Some(next));
    }

    /// Shows a term's definition. Returns false if the browser can't.
    fn show(&self, term: &Element) -> bool {
        let Some(card) = card_of(term) else { return false };
        if let Some(last) = self.term.replace(Some(term.clone())) {
            let _unchanged = last.remove_attribute("data-open");
        }
        // The style sheet places the card next to the term with this attribute.
        let _unchanged = term.set_attribute("data-open", "");
        is_shown(term) || card.show_popover().is_ok()
    }

    /// Hides the definition, unless the pointer or the focus is still on it or on its term.
    fn hide(&self) {
        let Some(term) = self.term.borrow().clone() else { return };
        let Some(card) = card_of(&term) else { return };
        if !is_wanted(&term) && !card.matches(":hover, :focus-within").unwrap_or(false) {
            let _hidden = card.hide_popover();
            self.term.take();
        }
    }
}

fn card_of(term: &Element) -> Option<HtmlElement> {
    find(&format!("[data-definition='{}']", term.get_attribute("data-term")?))
}

fn is_shown(term: &Element) -> bool {
    card_of(term).is_some_and(|card| card.matches(":popover-open").unwrap_or(false))
}

/// Whether the pointer or the keyboard focus is on a term.
fn is_wanted(term: &Element) -> bool {
    term.matches(":hover, :focus-visible").unwrap_or(false)
}
