//! Measures where the style sheet has put the things on the board, to draw lines and let letters fly between them.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{NodeRef, hook, use_effect, use_mut_ref};

type Point = (i32, i32);

/// Where each waiting letter is, by its name.
type Places = Vec<(String, Point)>;

/// Arranges the board after each render.
#[hook]
pub fn use_motion(board: &NodeRef) {
    let (board, places) = (board.clone(), use_mut_ref(Places::new));
    use_effect(move || {
        let arrange = move || {
            if let Some(board) = board.cast::<HtmlElement>().map(Board) {
                board.hold_rows();
                board.lay_cuts();
                places.replace_with(|before| board.send_letters(before));
            }
        };
        arrange();
        let listener = EventListener::new(&gloo::utils::window(), "resize", move |_| arrange());
        move || drop(listener)
    });
}

struct Board(HtmlElement);

impl Board {
    /// The elements that have an attribute, each with its value.
    fn all(&self, attribute: &str) -> Vec<(HtmlElement, String)> {
        let Ok(found) = self.0.query_selector_all(&format!("[{attribute}]")) else { return Vec::new() };
        // A path has the methods that are used on it here.
        let elements = (0..found.length()).filter_map(|index| Some(found.item(index)?.unchecked_into::<HtmlElement>()));
        elements.filter_map(|element| element.get_attribute(attribute).map(|value| (element, value))).collect()
    }

    /// Unlike a bounding box, this isn't changed by an animation or by a lecture's zoom.
    fn center(&self, element: &HtmlElement) -> Point {
        let parent = |element: &HtmlElement| element.offset_parent()?.dyn_into::<HtmlElement>().ok();
        let inside = core::iter::successors(Some(element.clone()), parent).take_while(|it| *it != self.0);
        let middle = (element.offset_width() / 2, element.offset_height() / 2);
        inside.fold(middle, |(x, y), it| (x + it.offset_left(), y + it.offset_top()))
    }

    /// A part of the node that one of the element's attributes names.
    fn node(&self, element: &Element, attribute: &str, part: &str) -> Option<HtmlElement> {
        let selector = format!("[data-node={}] {part}", element.get_attribute(attribute)?);
        self.0.query_selector(&selector).ok()??.dyn_into().ok()
    }

    fn portrait(&self, element: &Element, attribute: &str) -> Point {
        self.node(element, attribute, ".portrait").map(|it| self.center(&it)).unwrap_or_default()
    }

    /// The middle of that node's edge which faces the height `y`.
    fn edge(&self, element: &Element, attribute: &str, y: i32) -> Point {
        let Some(seat) = self.node(element, attribute, "") else { return Point::default() };
        let center = self.center(&seat);
        (center.0, center.1 + (y - center.1).signum() * (seat.offset_height() / 2 + 6))
    }

    fn sky(&self) -> Option<HtmlElement> {
        self.0.query_selector(".sky").ok()??.dyn_into().ok()
    }

    /// A row grows with what its nodes hold. It doesn't shrink again, unless the board changes its size.
    fn hold_rows(&self) {
        self.tighten();
        let size = format!("{} {}", self.0.offset_width(), self.0.offset_height());
        for (row, held_at) in self.all("data-held-at") {
            if held_at != size {
                let _unset = (row.style().remove_property("min-height"), row.set_attribute("data-held-at", &size));
            }
            let _unset = row.style().set_property("min-height", &format!("{}px", row.offset_height()));
        }
    }

    /// Lets the style sheet draw everything smaller once the rows have outgrown the board.
    fn tighten(&self) {
        let Ok(Some(board)) = self.0.closest(".scene") else { return };
        if !self.0.has_attribute("data-tight") && board.scroll_height() > board.client_height() {
            let _unset = self.0.set_attribute("data-tight", "");
            self.all("data-held-at").iter().for_each(|(row, _)| drop(row.style().remove_property("min-height")));
        }
    }

    /// Draws each cut link across the sky, and puts its mark in the middle.
    fn lay_cuts(&self) {
        for (mark, name) in self.all("data-cut") {
            let Some(sky) = mark.offset_parent().and_then(|it| it.dyn_into::<HtmlElement>().ok()) else { continue };
            let (center, origin) = (self.center(&sky), (sky.offset_left(), sky.offset_top()));
            let (from, to) = (self.edge(&mark, "data-from", center.1), self.edge(&mark, "data-to", center.1));
            let reach = (50 + (to.0 - from.0).abs() / 6).min(sky.offset_height() * 3 / 4);
            let bend = if from.1 == to.1 { from.1 + reach * (center.1 - from.1).signum() } else { center.1 };
            set_point(&mark, "at", ((from.0 + to.0) / 2 - origin.0, (from.1 + to.1 + 6 * bend) / 8 - origin.1));
            self.draw("data-gap", &name, &curve(from, bend, to));
        }
    }

    /// Lays out threads and flights. A letter that was waiting `before` starts its flight there.
    fn send_letters(&self, before: &Places) -> Places {
        // Flights stay in the sky, where they cover no name.
        let sky = self.sky().map_or(0, |sky| self.center(&sky).1);
        let start = |element: &Element, name: &str| {
            let waited = before.iter().find(|(own, _)| own == name).map(|(_, place)| *place);
            waited.unwrap_or_else(|| self.edge(element, "data-from", sky))
        };
        let mut places = Places::new();
        for (letter, name) in self.all("data-letter") {
            let paper = letter.first_element_child().and_then(|it| it.dyn_into::<HtmlElement>().ok());
            // There can be dozens of letters without words, and they stay where they are.
            if paper.as_ref().is_some_and(|paper| paper.child_element_count() == 0) {
                continue;
            }
            let at = self.center(paper.as_ref().unwrap_or(&letter));
            let (from, to) = (self.portrait(&letter, "data-from"), self.edge(&letter, "data-to", at.1));
            // Between two nodes of one row, a thread is an arch.
            let away = (at.1 - from.1).signum();
            let is_arch = away == (at.1 - to.1).signum();
            let bend = if is_arch { at.1 + away * (30 + (at.0 - from.0).abs() / 5) } else { from.1.midpoint(at.1) };
            if self.has_ends(&letter) {
                self.draw("data-thread", &name, &curve(from, bend, at));
            }
            let back = 8 * (at.1 - to.1).signum();
            let arrow = format!("m-7 {back}l7 {}l7 {back}", -back);
            self.draw("data-onward", &name, &(curve(at, at.1.midpoint(to.1), to) + &arrow));
            if is_new(&letter) {
                let start = start(&letter, &name);
                set_point(&letter, "from", (start.0 - at.0, start.1 - at.1));
                take_off(&letter);
            }
            places.push((name, at));
        }
        for (trip, name) in self.all("data-trip").into_iter().filter(|(trip, _)| self.has_ends(trip) && is_new(trip)) {
            set_point(&trip, "from", start(&trip, &name));
            set_point(&trip, "to", self.edge(&trip, "data-to", sky));
            take_off(&trip);
        }
        places
    }

    /// A board can leave out nodes that don't matter.
    fn has_ends(&self, letter: &Element) -> bool {
        ["data-from", "data-to"].iter().all(|end| self.node(letter, end, "").is_some())
    }

    /// Gives the path whose attribute has this value its shape.
    fn draw(&self, attribute: &str, value: &str, shape: &str) {
        if let Ok(Some(path)) = self.0.query_selector(&format!("[{attribute}={value:?}]")) {
            let _unset = path.set_attribute("d", shape);
        }
    }
}

/// Once an element flies, it keeps its way.
fn is_new(element: &Element) -> bool {
    !element.has_attribute("data-flies")
}

/// Starts the animation. Set its points first, because Chromium doesn't update one that waits for its delay.
fn take_off(element: &Element) {
    let _unset = element.set_attribute("data-flies", "");
}

fn set_point(element: &HtmlElement, name: &str, (x, y): Point) {
    let _unset = element.style().set_property(&format!("--{name}"), &format!("{x}px {y}px"));
}

/// It leaves and arrives vertically, toward the height `bend`.
fn curve((x1, y1): Point, bend: i32, (x2, y2): Point) -> String {
    format!("M{x1} {y1}C{x1} {bend} {x2} {bend} {x2} {y2}")
}
