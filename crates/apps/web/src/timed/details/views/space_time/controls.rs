//! What the mouse, a finger and the keyboard do in the diagram.

use quorum_scene::Command;
use web_sys::{Element, KeyboardEvent, MouseEvent, PointerEvent};
use yew::{Callback, NodeRef, UseStateHandle};

use super::{
    marks::{Mark, MarkedEvent, Marks},
    paper::Side,
    scroll::View,
};
use crate::{
    platform::{Point, point},
    timed::run::Session,
};

/// Everything that the controls need. Cheap to clone.
#[derive(Clone)]
pub struct Controls {
    pub session: Session,
    pub marks: Marks,
    /// The event that the reader points at.
    pub pointed: UseStateHandle<Option<MarkedEvent>>,
    pub view: View,
    /// The ID of the branch below the current one.
    pub compared: Option<u32>,
    /// The drawing, and where it begins in the whole diagram.
    pub sheet: (NodeRef, f64),
}

impl Controls {
    /// The mouse highlights the event below it. A finger that moves only scrolls.
    pub fn on_move(&self) -> Callback<PointerEvent> {
        let controls = self.clone();
        Callback::from(move |event: PointerEvent| {
            if event.pointer_type() == "mouse" {
                let leaves = event.type_() == "pointerleave";
                let mark = controls.mark_at(&event).filter(|_| !leaves);
                controls.pointed.set(mark.map(|mark| mark.event));
            }
        })
    }

    /// A click or a tap goes to the event.
    pub fn on_click(&self) -> Callback<MouseEvent> {
        let controls = self.clone();
        Callback::from(move |event: MouseEvent| {
            let mark = controls.mark_at(&event);
            controls.pointed.set(mark.map(|mark| mark.event));
            if let Some(mark) = mark {
                controls.go_to(mark.event);
            }
        })
    }

    /// The arrow keys select another event, and Enter goes there. `event` is the event at the cursor.
    pub fn on_key(&self, event: u32) -> Callback<KeyboardEvent> {
        let (controls, here) = (self.clone(), event);
        Callback::from(move |event: KeyboardEvent| {
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            let selected = (*controls.pointed).and_then(|event| controls.marks.find(event));
            let to = match (event.key().as_str(), selected) {
                ("Enter", Some(mark)) => {
                    controls.go_to(mark.event);
                    Some(mark)
                }
                ("Escape", Some(_)) => None,
                (key, Some(mark)) => match controls.marks.step(key, &mark) {
                    Some(next) => Some(next),
                    None => return,
                },
                // The first arrow key selects the event at the cursor.
                (key, None) if key.starts_with("Arrow") => controls.marks.until(here),
                _ => return,
            };
            event.prevent_default();
            controls.pointed.set(to.map(|mark| mark.event));
            if let Some(mark) = to {
                controls.view.show(controls.sheet.1 + mark.at.x, false);
            }
        })
    }

    fn mark_at(&self, event: &MouseEvent) -> Option<Mark> {
        let bounds = self.sheet.0.cast::<Element>()?.get_bounding_client_rect();
        let at: Point = point(f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top());
        self.marks.nearest(at)
    }

    /// Puts the cursor right after an event. A scheduled event happens first.
    fn go_to(&self, event: MarkedEvent) {
        match (event.side, event.number) {
            (Side::Current, Some(event)) => self.session.jump(Command::Seek { event }),
            (Side::Current, None) => self.session.jump(Command::Advance { to_us: event.time_us }),
            (Side::Compared, number) => {
                if let (Some(id), Some(event)) = (self.compared, number) {
                    self.session.jump(Command::Branch { id });
                    self.session.jump(Command::Seek { event });
                }
            }
        }
    }
}
