//! Measures where the things on the board are, so that CSS can draw threads and let letters fly between them.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

type Point = (f64, f64);

/// Where each waiting letter is, by its name.
pub type Places = Vec<(String, Point)>;

/// Lays out threads and flights. A letter that was waiting `before` starts its flight there.
pub fn arrange(board: &Element, before: &Places) -> Places {
    let origin = board.get_bounding_client_rect();
    // A lecture zooms the page, which changes what's measured but not the units of CSS.
    let scale = origin.width() / f64::from(board.client_width().max(1));
    let center = |element: &Element| {
        let rect = element.get_bounding_client_rect();
        ((rect.x() + rect.width() / 2.0 - origin.x()) / scale, (rect.y() + rect.height() / 2.0 - origin.y()) / scale)
    };
    let seat = |element: &Element, end: &str| {
        let selector = format!("[data-seat={}] .portrait", element.get_attribute(end)?);
        Some(center(&board.query_selector(&selector).ok()??))
    };

    let mut places = Places::new();
    for (mail, name) in all(board, "data-letter") {
        let (to, from) = (center(&mail), seat(&mail, "data-from").unwrap_or_default());
        set_point(&mail, "from", (from.0 - to.0, from.1 - to.1));
        for (thread, _) in all(board, "data-thread").into_iter().filter(|(_, own)| *own == name) {
            let _unset = thread.set_attribute("d", &curve(from, to));
        }
        places.push((name, to));
    }
    for (trip, name) in all(board, "data-trip") {
        let waited = before.iter().find(|(own, _)| *own == name).map(|(_, place)| *place);
        // Once it flies, it keeps its way.
        if !trip.has_attribute("data-flies") {
            set_point(&trip, "from", waited.or_else(|| seat(&trip, "data-from")).unwrap_or_default());
            set_point(&trip, "to", seat(&trip, "data-to").unwrap_or_default());
            let _unset = trip.set_attribute("data-flies", "");
        }
    }
    places
}

/// The elements that have an attribute, each with its value.
fn all(board: &Element, attribute: &str) -> Vec<(Element, String)> {
    let Ok(found) = board.query_selector_all(&format!("[{attribute}]")) else { return Vec::new() };
    let elements = (0..found.length()).filter_map(|index| found.item(index)?.dyn_into::<Element>().ok());
    elements.filter_map(|element| element.get_attribute(attribute).map(|value| (element, value))).collect()
}

fn set_point(element: &Element, name: &str, (x, y): Point) {
    let style = element.unchecked_ref::<HtmlElement>().style();
    let _unset = style.set_property(&format!("--{name}"), &format!("{}px {}px", x as i32, y as i32));
}

/// A thread hangs down from a person, and arches up from a server.
fn curve(from: Point, to: Point) -> String {
    let bend = if from.1 < to.1 { (from.1 + to.1) / 2.0 } else { to.1 - 30.0 - (to.0 - from.0).abs() / 5.0 };
    let [x1, y1, x2, y2, bend] = [from.0, from.1, to.0, to.1, bend].map(|number| number as i32);
    format!("M{x1} {y1}C{x1} {bend} {x2} {bend} {x2} {y2}")
}
