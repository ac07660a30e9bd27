//! The space-time diagram: a lane per node, with time to the right and an arrow for each message.
//!
//! The engine decides where events are along the time axis, and sends the part around what's visible. The page decides
//! everything else. Pointing at an event highlights what led to it and what it led to, and a click goes there.

mod causality;
mod controls;
mod event_mark;
mod labels;
mod marks;
mod names;
mod paper;
mod picture;
mod scroll;
mod tools;

use std::{rc::Rc, sync::Arc};

use quorum_scene::{Command, DiagramEvent, Scene, SpaceTime};
use quorum_text::say;
use web_sys::{Element, MouseEvent};
use yew::{Callback, Html, NodeRef, Properties, component, html, use_context, use_mut_ref, use_node_ref, use_state_eq};

use self::{
    causality::{Relation, Relations},
    controls::Controls,
    marks::{Mark, Marks},
    paper::Paper,
    picture::Picture,
    scroll::{use_scrolling, use_view},
    tools::tools,
};
use crate::{
    platform::{browser, use_size, use_width},
    timed::run::{Deferred, Frames, Motion, Painters, Session, Turn, use_painters},
};

#[derive(Properties, PartialEq)]
pub struct SpaceTimeProps {
    pub session: Session,
    /// The state at the cursor.
    pub scene: Rc<Scene>,
    pub diagram: Arc<SpaceTime>,
}

/// The diagram with its tools.
#[component]
pub fn SpaceTimeView(props: &SpaceTimeProps) -> Html {
    crate::platform::use_translation();
    let SpaceTimeProps { session, scene, diagram } = props;
    let (area, frame, sheet) = (use_node_ref(), use_node_ref(), use_node_ref());
    let height = use_size(area.clone()).map_or(420.0, |size| size.y);
    let width = use_width(&frame, 600.0);
    let pointed = use_state_eq(|| None);
    let view = use_view(&frame, diagram);
    let on_options = session.callback(|session, options| session.ask_here(Command::Diagram(options)));
    let (shows_cursor, on_scroll) = use_scrolling(&view, diagram, &scene.clock, &on_options);
    let on_export = exporter(session, scene, &area);
    let zooming = view.clone();
    let on_zoom = Callback::from(move |factor| zooming.zoom_by(factor, None));

    let draw_tools = {
        let (scene, diagram) = (scene.clone(), diagram.clone());
        move |()| tools(&scene, &diagram.options, &on_options, &on_zoom, &on_export)
    };

    let motion = session.state.motion();
    let paper = Paper::new(diagram, view.zoom, width, height);
    let paper = if motion != Motion::Paused && shows_cursor { paper.near_cursor() } else { paper };
    // Once the drawn area moves with the cursor, old labels drop out of it. That must not move the others.
    let labels = use_mut_ref(Vec::new);
    if paper.draws(0.0, 0.0) {
        labels.borrow_mut().clear();
    }
    let marks = Marks::new(&paper);
    // The event can be gone, because the run or the part has changed.
    let mark = (*pointed).and_then(|event| marks.find(event));
    let related = mark.and_then(|mark| {
        let (_, branch) = paper.branches().find(|(side, _)| *side == mark.event.side)?;
        Some((mark, Relations::new(branch, mark.index), described(&branch.events[mark.index])))
    });
    let mut painters = Painters::at(use_context::<Frames>().map_or(scene.clock.now_us as f64, |frames| frames.now()));
    let pointed_at = related.as_ref().map(|(mark, relations, _)| (mark.event.side, relations));
    let past = paper.branches().next().zip(scene.why.as_ref());
    let past = past.map(|((side, branch), past)| (side, Relations::of_past(branch, past)));
    let pointed_at = pointed_at.or(past.as_ref().map(|(side, relations)| (*side, relations)));
    let drawn = Picture { paper, scene, motion, pointed: pointed_at }.draw(&mut labels.borrow_mut(), &mut painters);
    use_painters(painters);

    let (session, compared) = (session.clone(), diagram.options.compared);
    let controls = Controls { session, marks, pointed, view, compared, sheet: (sheet.clone(), paper.left()) };
    let on_move = controls.on_move();
    let number = mark.and_then(|mark: Mark| mark.event.number);
    let led = related.as_ref().map(|(_, relations, _)| {
        t!("diagram-related", causes = relations.count(Relation::Cause), effects = relations.count(Relation::Effect))
    });
    let description = related.map(|(.., description)| description);
    let value = description.iter().chain(&led).cloned().collect::<Vec<_>>().join(" ");
    let (width, height) = (format!("{:.0}", paper.width()), format!("{:.0}", paper.height()));
    html! {
        <div class="diagram">
            // At high speeds, idle frames are too rare for buttons.
            <Deferred turn={(motion == Motion::Story).then_some(Turn::Idle)} draw={draw_tools} />
            <div class="diagram-area" ref={area} style={format!("min-height:{:.0}px;--names:{:.0}px", Paper::height_min(diagram), names::width(scene))}>
                { names::draw(scene, &paper) }
                <div class="diagram-scroll" ref={frame} role="slider" tabindex="0" aria-label={t!("diagram-walk")}
                    aria-valuemin="0" aria-valuemax={scene.clock.events.to_string()}
                    aria-valuenow={number.unwrap_or(scene.clock.event).to_string()}
                    aria-valuetext={if value.is_empty() { t!("diagram-walk-none") } else { value }}
                    data-row={number.map(|event| event.to_string())} onscroll={on_scroll.reform(|_| ())}
                    onkeydown={controls.on_key(scene.clock.event)} onclick={controls.on_click()}
                    onpointermove={on_move.clone()} onpointerleave={on_move}>
                    // A click doesn't move the focus, so that the arrow keys still control the run.
                    <div class="diagram-paper" onmousedown={|event: MouseEvent| event.prevent_default()}
                        style={format!("width:{:.0}px;height:{height}px", paper.width_of_all())}>
                        <svg ref={sheet} class={if description.is_some() || past.is_some() { "sheet asking" } else { "sheet" }} aria-hidden="true"
                            {width} {height} style={format!("left:{:.1}px", paper.left())}>
                            { drawn }
                        </svg>
                    </div>
                </div>
            </div>
            <p class="diagram-description" aria-hidden="true">
                if let Some(description) = description { <b>{ description }</b>{ " " }{ led } } else {
                    { scene.happened.iter().map(say).collect::<Vec<_>>().join(" ") }
                }
            </p>
        </div>
    }
}

/// What happened, with the event's number and time.
fn described(event: &DiagramEvent) -> String {
    match event.event {
        Some(number) => t!("diagram-event", n = number, us = event.time_us, words = (*event.words).clone()),
        None => format!("{} {}", say(&event.words), t!("elapsed-s", us = event.time_us)),
    }
}

/// Saves the visible part of the diagram as `svg` or `png`, or the whole branch as a log for `shiviz`.
fn exporter(session: &Session, scene: &Scene, area: &NodeRef) -> Callback<&'static str> {
    let name = format!("quorum-{}-{}", scene.protocol, scene.seed);
    let (session, area) = (session.clone(), area.clone());
    Callback::from(move |format| {
        if format == "shiviz" {
            let name = format!("{name}.log");
            session.log(move |log| browser::save_text(&name, &log));
        } else if let Some(area) = area.cast::<Element>() {
            browser::save_diagram(&area, &name, format == "png");
        }
    })
}
