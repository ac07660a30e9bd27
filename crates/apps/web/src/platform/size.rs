//! Measures an element and follows changes of its size.

use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, ResizeObserver};
use yew::{NodeRef, hook, use_effect_with, use_state_eq};

use super::geometry::{Point, point};

/// The size of the element behind a ref, in CSS pixels. `None` until it has been rendered.
#[hook]
pub fn use_size(target: NodeRef) -> Option<Point> {
    let size = use_state_eq(|| None);
    let setter = size.setter();
    let on_resize = move |element: &Element| {
        // Unlike a bounding box, this doesn't include the lecture view's zoom.
        let (width, height) = (element.client_width(), element.client_height());
        // A hidden pane has no size. The last known size stays valid.
        if width > 0 && height > 0 {
            setter.set(Some(point(width.into(), height.into())));
        }
    };
    use_resize(target, true, Box::new(on_resize));
    *size
}

/// The current width of an element in CSS pixels, or `guess` until it has been measured.
#[hook]
pub fn use_width(target: &NodeRef, guess: f64) -> f64 {
    let width = use_state_eq(|| guess);
    let setter = width.setter();
    let on_resize = move |element: &Element| {
        if element.client_width() > 0 {
            setter.set(f64::from(element.client_width()));
        }
    };
    use_resize(target.clone(), false, Box::new(on_resize));
    *width
}

/// Calls `on_resize` after each layout that changes the element's size. With `at_once`, it doesn't wait for the first one.
#[hook]
fn use_resize(target: NodeRef, at_once: bool, on_resize: Box<dyn Fn(&Element)>) {
    use_effect_with(target, move |target| {
        let element = target.cast::<Element>();
        let measured = element.clone();
        let measure = move || measured.iter().for_each(&on_resize);
        if at_once {
            measure();
        }
        let resized = Closure::<dyn Fn()>::new(measure);
        let observer = ResizeObserver::new(resized.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(resized);
        }
    });
}
