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

    /// Adds a painter that keeps an attribute up to date. Returns the ref for its element.
    pub fn attribute(&mut self, name: &'static str, value: impl Fn(f64) -> String + 'static) -> NodeRef {
        // This only fails if the attribute's name is invalid, a bug that would show in the first frame.
        self.add(move |element, now| drop(element.set_attribute(name, &value(now))))
    }

    /// The same for an element's text. It changes the existing text node instead of replacing it, because Yew updates the
    /// same node in the next render.
    pub fn text(&mut self, words: impl Fn(f64) -> String + 'static) -> NodeRef {
        self.add(move |element, now| match element.first_child() {
            Some(text) => text.set_node_value(Some(&words(now))),
            None => element.set_text_content(Some(&words(now))),
        })
    }

    /// `paint` is called with the view time in virtual microseconds, while the element is there.
    fn add(&mut self, paint: impl Fn(Element, f64) + 'static) -> NodeRef {
        let target = NodeRef::default();
        let painted = target.clone();
        self.all.push(Box::new(move |now| painted.cast().into_iter().for_each(|element| paint(element, now))));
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
