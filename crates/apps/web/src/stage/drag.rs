//! Lets the reader drag a node across a partition's wall.

use std::rc::Rc;

use quorum_kernel::NodeId;
use quorum_scene_core::Scene;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::{Callback, MouseEvent, NodeRef, PointerEvent, hook, use_mut_ref};

use crate::stage_props::Selection;

use super::{
    crossing::{crossing, wall_to_cross},
    focus,
    geometry::{Point, point},
    picture::Picture,
};

/// A pointer that moves fewer pixels than this is clicking.
const DRAG_MIN: f64 = 8.0;

/// A node that the pointer holds.
struct Drag {
    node: NodeId,
    element: SvgElement,
    start: Point,
    has_moved: bool,
}

/// Returns the stage's handler for pointer events: down, move, up and cancel.
#[hook]
pub fn use_drag(
    scene: Rc<Scene>,
    picture: Option<Rc<Picture>>,
    drawing: NodeRef,
    on_action: Callback<String>,
) -> Callback<PointerEvent> {
    let drag = use_mut_ref(|| None::<Drag>);
    Callback::from(move |event: PointerEvent| {
        let (Some(picture), Some(drawing), true) = (&picture, drawing.cast::<Element>(), event.is_primary()) else {
            return;
        };
        let at = pointer_position(&event, &drawing, picture);
        let Some(mut held) = drag.take().or_else(|| grab(&event, &scene, picture, at)) else { return };
        let (style, offset) = (held.element.style(), at - held.start);
        if event.buttons() == 1 {
            held.has_moved |= offset.length() > DRAG_MIN;
            if held.has_moved {
                // The stage takes the pointer, so that letting go isn't a click on the node.
                let _ = drawing.set_pointer_capture(event.pointer_id());
                let _ = style.set_property("translate", &format!("{:.0}px {:.0}px", offset.x, offset.y));
            }
            drag.replace(Some(held));
            return;
        }
        let _ = style.remove_property("translate");
        let wall = wall_to_cross(&scene, picture, held.node);
        if event.type_() == "pointerup" && wall.is_some_and(|wall| wall.is_between(held.start, at)) {
            crossing(&scene, held.node).into_iter().flatten().for_each(|label| on_action.emit(label));
        }
    })
}

/// Where the pointer is in the picture.
pub fn pointer_position(event: &MouseEvent, drawing: &Element, picture: &Picture) -> Point {
    let bounds = drawing.get_bounding_client_rect();
    let on_page = point(f64::from(event.client_x()) - bounds.left(), f64::from(event.client_y()) - bounds.top());
    on_page * (picture.layout.size.x / bounds.width())
}

/// Starts a drag if the pointer was pressed on a node that can cross.
fn grab(event: &PointerEvent, scene: &Scene, picture: &Picture, start: Point) -> Option<Drag> {
    let Selection::Node(node) = focus::selection_of(event).filter(|_| event.type_() == "pointerdown")? else {
        return None;
    };
    wall_to_cross(scene, picture, node)?;
    let element = event.target()?.dyn_into::<Element>().ok()?.closest(".node").ok()??.dyn_into().ok()?;
    Some(Drag { node, element, start, has_moved: false })
}
