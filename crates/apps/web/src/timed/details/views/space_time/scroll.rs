//! Scrolls and zooms the diagram. The engine only sends the part around what's visible, so this asks for more in time.

use std::{cell::Cell, rc::Rc, sync::Arc};

use quorum_scene::{Clock, DiagramOptions, SpaceTime};
use web_sys::{HtmlElement, WheelEvent};
use yew::{Callback, NodeRef, UseStateHandle, hook, use_effect_with, use_memo, use_mut_ref, use_state_eq};

use super::paper::MARGIN;
use crate::platform::{intercept_as, use_after_layout, use_listeners, use_stable};

/// The smallest and the largest zoom.
const ZOOM: (f64, f64) = (0.5, 4.0);
/// The widest element that every browser can draw, in pixels.
const WIDTH_MAX: f64 = 16_000_000.0;
/// How far a wheel scrolls that counts in lines, in pixels per line.
const LINE: f64 = 24.0;
/// Where the cursor stays when the run continues, as a part of the visible width.
const FOLLOWED: f64 = 0.75;

/// How far the diagram is scrolled and zoomed. Cheap to clone.
#[derive(Clone)]
pub struct View {
    /// The element that scrolls.
    frame: NodeRef,
    /// How many pixels a unit of the diagram has.
    pub zoom: f64,
    chosen: UseStateHandle<f64>,
    /// After a zoom: the position that stays where it is, and how far that is from the left edge.
    fixed: Rc<Cell<Option<(f64, f64)>>>,
}

/// The view of a diagram.
#[hook]
pub fn use_view(frame: &NodeRef, diagram: &SpaceTime) -> View {
    let chosen = use_state_eq(|| 1.0_f64);
    let fixed = use_memo((), |()| Cell::new(None));
    let zoom = (*chosen).min(WIDTH_MAX / f64::from(diagram.width.max(1)));
    let view = View { frame: frame.clone(), zoom, chosen, fixed };
    let (zoomed, wheeled, frame) = (view.clone(), view.clone(), frame.clone());
    use_effect_with(zoom, move |zoom| {
        if let (Some((x, left)), Some(frame)) = (zoomed.fixed.take(), zoomed.element()) {
            frame.set_scroll_left((MARGIN + x * zoom - left) as i32);
        }
    });
    let wheel = use_stable(Callback::from(move |event| on_wheel(&wheeled, &event)));
    use_listeners(Box::new(move || Vec::from_iter(frame.get().map(|frame| intercept_as(&frame, "wheel", wheel)))));
    view
}

impl View {
    fn element(&self) -> Option<HtmlElement> {
        self.frame.cast::<HtmlElement>()
    }

    /// Zooms in or out. The point at `left` pixels from the left edge stays where it is, or the middle if it's `None`.
    pub fn zoom_by(&self, factor: f64, left: Option<f64>) {
        let Some(frame) = self.element() else { return };
        let left = left.unwrap_or_else(|| f64::from(frame.client_width()) / 2.0);
        self.fixed.set(Some(((f64::from(frame.scroll_left()) + left - MARGIN) / self.zoom, left)));
        self.chosen.set((self.zoom * factor).clamp(ZOOM.0, ZOOM.1));
    }

    /// Scrolls to a place, in pixels from the start, if it isn't visible. At the end of the run, there's always some
    /// space for what comes next.
    pub fn show(&self, x: f64, at_end: bool) {
        let Some(frame) = self.element() else { return };
        let width = f64::from(frame.client_width());
        let share = (x - f64::from(frame.scroll_left())) / width;
        let most = if at_end { FOLLOWED } else { 0.96 };
        let to = match share {
            share if share > most => most.min(FOLLOWED),
            share if share < 0.03 => 0.4,
            _ => return,
        };
        frame.set_scroll_left((x - width * to) as i32);
    }
}

/// Ctrl and the wheel zoom. A wheel that only turns up and down scrolls sideways, unless the page itself can scroll.
fn on_wheel(view: &View, event: &WheelEvent) {
    let Some(frame) = view.element() else { return };
    if event.ctrl_key() || event.meta_key() {
        event.prevent_default();
        let left = f64::from(event.client_x()) - frame.get_bounding_client_rect().left();
        view.zoom_by((-event.delta_y() / 400.0).exp().clamp(0.7, 1.4), Some(left));
        return;
    }
    let panel = frame.closest(".view-panel").ok().flatten();
    let panel_scrolls = panel.is_some_and(|panel| panel.scroll_height() > panel.client_height());
    if event.delta_x() == 0.0 && !event.shift_key() && !panel_scrolls {
        event.prevent_default();
        let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { LINE } else { 1.0 };
        frame.set_scroll_left(frame.scroll_left() + (event.delta_y() * unit) as i32);
    }
}

/// Follows the cursor, and asks for another part of the diagram when the reader gets close to the end of this one.
/// Returns whether the cursor is visible, and a callback for each scroll.
#[hook]
pub fn use_scrolling(
    view: &View,
    diagram: &Arc<SpaceTime>,
    clock: &Clock,
    on_options: &Callback<DiagramOptions>,
) -> (bool, Callback<()>) {
    let shows_cursor = use_state_eq(|| true);
    // The cursor that the diagram last scrolled to, and the part for which another one was already requested.
    let (followed, requested) = (use_mut_ref(|| None), use_mut_ref(|| None));
    let DiagramOptions { hidden, compared, .. } = diagram.options.clone();
    let cursor = (clock.branch, clock.event, hidden, compared);
    let update = {
        let (view, diagram, on_options) = (view.clone(), diagram.clone(), on_options.clone());
        let (cursor, shows_cursor, at_end) = (Some(cursor.clone()), shows_cursor.setter(), clock.event == clock.events);
        Callback::from(move |()| {
            let Some(frame) = view.element() else { return };
            let x = MARGIN + f64::from(diagram.cursor.last.1) * view.zoom;
            if followed.replace(cursor.clone()) != cursor {
                view.show(x, at_end);
            }
            let (left, width) = (f64::from(frame.scroll_left()), f64::from(frame.client_width()));
            shows_cursor.set((left..=left + width).contains(&x));
            if let Some(around) = missing(&diagram, (left / view.zoom, width / view.zoom))
                && requested.replace(Some(diagram.part)) != Some(diagram.part)
            {
                on_options.emit(DiagramOptions { around: Some(around), ..diagram.options.clone() });
            }
        })
    };
    let update = use_after_layout(&view.frame, update);
    let on_scroll = update.clone();
    // When a new part arrives, the reader might already have scrolled past it.
    use_effect_with((cursor, diagram.part), move |_| update.emit(()));
    (*shows_cursor, on_scroll)
}

/// The middle of the part to ask for, if too little is left on one side. `visible` is the left end and the width of
/// what's visible.
fn missing(diagram: &SpaceTime, (left, width): (f64, f64)) -> Option<u32> {
    let (from, to) = (f64::from(diagram.part.0), f64::from(diagram.part.1));
    let margin = width.min((to - from - width) / 4.0).max(0.0);
    let too_early = diagram.part.0 > 0 && left - margin < from;
    let too_late = diagram.part.1 < diagram.width && left + width + margin > to;
    (too_early || too_late).then_some((left + width / 2.0) as u32)
}

#[cfg(test)]
mod tests {
    use quorum_scene::{DiagramBranch, DiagramCursor};

    use super::*;

    #[test]
    fn more_is_requested_before_the_reader_reaches_the_end_of_the_part() {
        let diagram = SpaceTime {
            options: DiagramOptions::default(),
            width: 20_000,
            part: (5_000, 11_000),
            cursor: DiagramCursor { last: (0, 0), next: None },
            nodes: Vec::new(),
            branch: DiagramBranch::default(),
            compared: None,
        };
        assert_eq!(missing(&diagram, (7_500.0, 1_000.0)), None);
        assert_eq!(missing(&diagram, (5_500.0, 1_000.0)), Some(6_000));
        assert_eq!(missing(&diagram, (9_500.0, 1_000.0)), Some(10_000));
        let whole = SpaceTime { part: (0, 20_000), ..diagram };
        assert_eq!((missing(&whole, (0.0, 1_000.0)), missing(&whole, (19_000.0, 1_000.0))), (None, None));
    }
}
