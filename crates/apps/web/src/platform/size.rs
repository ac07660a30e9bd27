//! Measures an element and follows changes of its size.

use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, ResizeObserver};
use yew::{NodeRef, hook, use_effect_with, use_state_eq};

use super::geometry::{Point, point};

/// The size of the element behind a ref, in CSS pixels. `None` until it has been rendered.
#[hook]
pub fn use_size(target: NodeRef) -> Option<Point> {
    let size = use_state_eq(|| None);
    let known = size.clone();
    use_effect_with(target, move |target| {
        let element = target.cast::<Element>();
        let measured = element.clone();
        let measure = move || {
            if let Some(element) = &measured {
                // Unlike a bounding box, this doesn't include the lecture view's zoom.
                let (width, height) = (element.client_width(), element.client_height());
                // A hidden pane has no size. The last known size stays valid.
                if width > 0 && height > 0 {
                    size.set(Some(point(width.into(), height.into())));
                }
            }
        };
        measure();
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
    *known
}
