//! Painters move things between renders. They set attributes through refs, so a frame doesn't need a render.
//!
//! Yew can run effects one frame after the render they belong to. Anything that a painter moves is therefore rendered
//! at its current position ([`Painters::now`]). Otherwise it would flash at the origin first.

use web_sys::Element;
use yew::{NodeRef, hook, use_context, use_effect};

use super::playback::Frames;

/// The painters of one drawing, collected while it's rendered.
#[derive(Default)]
pub struct Painters {
    now_us: f64,
    all: Vec<Box<dyn Fn(f64)>>,
}

impl Painters {
    /// An empty list for a drawing that's rendered at this view time.
    pub fn at(now_us: f64) -> Self {
        Self { now_us, all: Vec::new() }
    }

    /// The view time at which the drawing is rendered, in virtual microseconds.
    pub fn now(&self) -> f64 {
        self.now_us
    }

    /// Adds a painter. It's called with the view time in virtual microseconds.
    pub fn add(&mut self, paint: impl Fn(f64) + 'static) {
        self.all.push(Box::new(paint));
    }

    /// Adds a painter that keeps an attribute up to date. Returns the ref for its element.
    pub fn attribute(&mut self, name: &'static str, value: impl Fn(f64) -> String + 'static) -> NodeRef {
        let target = NodeRef::default();
        let painted = target.clone();
        self.add(move |now| set(&painted, name, &value(now)));
        target
    }
}

/// Calls `painters` now and in every frame in which view time moves, until the next render replaces them.
#[hook]
pub fn use_painters(painters: Painters) {
    let frames = use_context::<Frames>();
    use_effect(move || {
        let paint_all = move |now| painters.all.iter().for_each(|paint| paint(now));
        let unsubscribe = frames.map(|frames| frames.subscribe(paint_all));
        move || unsubscribe.into_iter().for_each(|unsubscribe| unsubscribe())
    });
}

/// Sets an attribute of the element behind a ref, if it's there.
pub fn set(target: &NodeRef, name: &str, value: &str) {
    // This only fails if the attribute's name is invalid, a bug that would show in the first frame.
    let _unset = target.cast::<Element>().map(|element| element.set_attribute(name, value));
}

/// Sets the text of the element behind a ref, if it's there. Changes the existing text node instead of replacing it,
/// because Yew updates the same node in the next render.
pub fn write(target: &NodeRef, words: &str) {
    if let Some(node) = target.get() {
        match node.first_child() {
            Some(text) => text.set_node_value(Some(words)),
            None => node.set_text_content(Some(words)),
        }
    }
}
