//! The timeline: the run's branches over virtual time, with a mark for each event and a cursor to drag.

mod branch_rows;

use std::rc::Rc;

use branch_rows::{BranchRows, LINE, ROW, TONES, marks};
use quorum_kernel::inspect::Tone;
use quorum_scene::{BranchView, CausalPastView, Command, MarkView, Scene};
use web_sys::{Element, PointerEvent, WheelEvent};
use yew::{Callback, Html, NodeRef, Properties, component, html, use_effect_with, use_node_ref};

use super::views::{Axis, Scale, draw_axis};
use crate::{
    platform::use_width,
    timed::run::{Painters, use_painters},
    widgets::tone_class,
};

#[derive(Properties, PartialEq)]
pub struct TimelineViewProps {
    /// The world at the cursor.
    pub scene: Rc<Scene>,
    /// The part of virtual time that is shown.
    pub axis: Axis,
    /// Moves the cursor.
    pub on_jump: Callback<Command>,
}

/// The approximate width of a character in a label, in pixels.
const CHAR_PX: f64 = 6.2;

/// The timeline below the controls.
#[component]
pub fn TimelineView(props: &TimelineViewProps) -> Html {
    crate::platform::use_translation();
    let TimelineViewProps { scene, axis, on_jump } = props;
    let (timeline, clock) = (&scene.timeline, &scene.clock);
    let place = use_node_ref();
    let width = use_width(&place, 600.0);
    let scale = axis.scale(scene, width);
    let rows = BranchRows::new(timeline, clock.branch);
    let cursor_row = rows.row_at(clock.now_us);
    let mut painters = Painters::default();
    let x = move |now_us| scale.x(now_us).clamp(-20.0, scale.width);
    let cursor = painters.attribute("transform", move |now_us| format!("translate({:.1} 0)", x(now_us)));
    use_painters(painters);
    use_row_in_view(&place, cursor_row);
    let height = timeline.branches.len() as f64 * ROW + 4.0;
    let scrub = scrubber(scene, scale, &place, on_jump.clone());
    let zooming = axis.clone();
    let on_zoom = Callback::from(move |span| zooming.zoom_to(span));
    let zoom_to = |span: u64| on_zoom.reform(move |_| span);
    // Each notch of the mouse wheel zooms by a quarter.
    let on_wheel =
        on_zoom.reform(move |event: WheelEvent| scale.zoomed(if event.delta_y() > 0.0 { 1.25 } else { 0.8 }));
    let value = t!("timeline-value", us = clock.now_us, event = clock.event);
    html! {
        <div class={if scene.why.is_some() { "timeline asking" } else { "timeline" }}>
            <div class="lanes-scroll">
                <div class="lanes" ref={place} onpointerdown={scrub.clone()} onpointermove={scrub}>
                    <svg width={width.to_string()} height={height.to_string()} aria-hidden="true">
                        { for (0..timeline.branches.len()).map(|row| draw_row(scene, &rows, &scale, row)) }
                        <>{ for draw_eras(scene, &rows, &scale) }</>
                        if let Some(why) = &scene.why { { draw_past(why, &rows, &scale) } }
                        <g ref={cursor} class="cursor"><path d={format!("M0 {:.1}v22", BranchRows::y(cursor_row) - 11.0)} />
                            <circle cy={BranchRows::y(cursor_row).to_string()} r="5.5" /></g>
                    </svg>
                    <div class="scrub" role="slider" tabindex="0" aria-label={t!("timeline")} data-timeline=""
                        aria-valuemin="0" aria-valuemax={clock.events.to_string()} aria-valuenow={clock.event.to_string()}
                        aria-valuetext={value} />
                </div>
                <div class="branches" role="group" aria-label={t!("branches")}>
                    { for timeline.branches.iter().map(|branch| branch_button(branch, clock.branch, on_jump)) }
                </div>
            </div>
            <div class="axis" onwheel={on_wheel}>
                <svg width={width.to_string()} height="18" aria-hidden="true">{ draw_axis(&scale) }</svg>
                <div class="zoom" role="group" aria-label={t!("zoom")}>
                    <button class="icon-btn tiny" aria-label={t!("zoom-out")} title={t!("zoom-out")} onclick={zoom_to(scale.zoomed(2.0))}>{ "−" }</button>
                    <button class="icon-btn tiny" aria-label={t!("zoom-in")} title={t!("zoom-in")} onclick={zoom_to(scale.zoomed(0.5))}>{ "+" }</button>
                    <button class="icon-btn tiny word" title={t!("zoom-fit-words")} onclick={zoom_to(u64::MAX)}>{ t!("zoom-fit") }</button>
                </div>
            </div>
        </div>
    }
}

/// Scrolls to the current branch if there are more branches than fit. If there's room, the branch above it stays visible.
#[yew::hook]
fn use_row_in_view(place: &NodeRef, row: usize) {
    let place = place.clone();
    use_effect_with(row, move |row| {
        let Some(scroll) = place.cast::<Element>().and_then(|rows| rows.parent_element()) else { return };
        let top = *row as f64 * ROW;
        let (start, height) = (f64::from(scroll.scroll_top()), f64::from(scroll.client_height()));
        if !(start..=start + height - ROW).contains(&top) {
            let above = if height < 2.0 * ROW { 0.0 } else { ROW };
            scroll.set_scroll_top((top - above) as i32);
        }
    });
}

/// Moves the cursor when the reader presses or drags. A press on another branch switches to that branch first.
fn scrubber(scene: &Rc<Scene>, scale: Scale, place: &NodeRef, on_jump: Callback<Command>) -> Callback<PointerEvent> {
    let (scene, place) = (scene.clone(), place.clone());
    Callback::from(move |event: PointerEvent| {
        let Some(rows) = place.cast::<Element>() else { return };
        let down = event.type_() == "pointerdown";
        if event.buttons() & 1 == 0 {
            return;
        }
        let bounds = rows.get_bounding_client_rect();
        let to_us = scale.us(f64::from(event.client_x()) - bounds.left());
        if down {
            let _not_captured = rows.set_pointer_capture(event.pointer_id());
            let row = ((f64::from(event.client_y()) - bounds.top()) / ROW).max(0.0) as usize;
            let is_hit = |it: &&BranchView| it.id != scene.clock.branch && to_us > it.from_us && to_us <= it.to_us;
            let other = scene.timeline.branches.get(row).filter(is_hit);
            // The current run includes the start of its parent branches. A press there doesn't switch branches.
            let on_run = BranchRows::new(&scene.timeline, scene.clock.branch).shared_until(row);
            if let Some(branch) = other.filter(|_| on_run.is_none_or(|until| to_us > until)) {
                on_jump.emit(Command::Branch { id: branch.id });
            }
        }
        on_jump.emit(Command::SeekTime { to_us });
    })
}

fn branch_button(branch: &BranchView, current: u32, on_jump: &Callback<Command>) -> Html {
    let id = branch.id;
    let here = id == current;
    let default_text = if branch.parent.is_none() { t!("trunk") } else { t!("left-alone") };
    let words = first_action(branch).unwrap_or_else(|| default_text.clone());
    let description = match (&branch.without, branch.first_action.as_deref()) {
        (Some(_), _) => t!("trunk-words", letter = branch.letter.as_str(), words = words.as_str()),
        (None, Some(action)) => t!("branch-words", letter = branch.letter.as_str(), act = action, us = branch.from_us),
        (None, None) => t!("trunk-words", letter = branch.letter.as_str(), words = default_text),
    };
    html! {
        <button key={id} data-branch={id.to_string()} aria-pressed={here.to_string()} title={description}
            onclick={on_jump.reform(move |_| Command::Branch { id })}>
            <b>{ &branch.letter }</b><span>{ words }</span>
        </button>
    }
}

fn draw_row(scene: &Scene, rows: &BranchRows<'_>, scale: &Scale, row: usize) -> Html {
    let branch = &scene.timeline.branches[row];
    let (from, to) = (branch.from_us, branch.to_us);
    let current = branch.id == scene.clock.branch;
    let shared = rows.shared_until(row);
    let until = shared.unwrap_or(from).min(to);
    let end = scale.from_us + scale.span_us;
    let y = BranchRows::y(row);
    let fork = rows.parent_row(branch).map(|parent| (scale.x(from as f64), BranchRows::y(parent)));
    let fork = fork.filter(|(x, _)| (0.0..=scale.width).contains(x));
    html! {
        <g key={branch.id} class={if current { "lane now" } else { "lane" }}>
            if !current { <path class="rest" d={rows.line(scale, row, from, to)} /> }
            if current && to < end { <path class="unrun" d={format!("M{:.1} {y:.1}H{:.1}", scale.x(to as f64).max(0.0), scale.width)} /> }
            if shared.is_some() { <path class={if current { "own" } else { "shared" }} d={rows.line(scale, row, from, until)} /> }
            { draw_marks(branch, scale, row, shared) }
            if to < scale.from_us {
                // The whole branch is earlier than the visible part.
                <text x="2" y={format!("{:.1}", y + 4.0)}>{ t!("timeline-earlier", us = to) }</text>
            }
            if let Some((x, above)) = fork {
                <circle class="fork" cx={format!("{x:.1}")} cy={format!("{above:.1}")} r="4.5" />
                if let Some(action) = first_action(branch).filter(|action| x > action.chars().count() as f64 * CHAR_PX + 12.0) {
                    <text class="made-by" x={format!("{:.1}", x - 6.0)} y={format!("{:.1}", y + 4.0)} text-anchor="end">{ action }</text>
                }
            }
        </g>
    }
}

/// The action that created a branch, or the one that was left out.
fn first_action(branch: &BranchView) -> Option<String> {
    let left_out = branch.without.as_ref().map(|action| t!("branch-without", act = action.as_str()));
    left_out.or_else(|| branch.first_action.clone())
}

/// Draws the marks of a branch. Those on the current run have the color of their message, and the others are gray.
fn draw_marks(branch: &BranchView, scale: &Scale, row: usize, shared: Option<u64>) -> Html {
    let until = shared.unwrap_or(0);
    let all = &branch.marks;
    let grey = marks(scale, row, all, &|mark| mark.time_us > until && !mark.is_manual);
    let plain = marks(scale, row, all, &|mark| mark.time_us <= until && mark.tone.is_none() && !mark.is_manual);
    let y = BranchRows::y(row);
    let manual_marks = all.iter().filter(|mark| mark.is_manual).map(|mark| {
        let x = scale.x(mark.time_us as f64);
        let class = if mark.time_us <= until { "by-hand" } else { "by-hand off" };
        html! { <path key={mark.event} {class} d={format!("M{x:.1} {:.1}l4.5 4.5-4.5 4.5-4.5-4.5z", y - 4.5)} /> }
    });
    html! {
        <>
            <path class="marks grey" d={grey} />
            <path class="marks plain" d={plain} />
            { for TONES.iter().map(|tone| {
                let d = marks(scale, row, all, &|mark| mark.time_us <= until && mark.tone == Some(*tone) && !mark.is_manual);
                html! { if !d.is_empty() { <path class={format!("marks {}", tone_class(*tone))} {d} /> } }
            }) }
            <>{ for manual_marks }</>
        </>
    }
}

/// Draws the names of eras above the current run, where there's enough room.
fn draw_eras(scene: &Scene, rows: &BranchRows<'_>, scale: &Scale) -> Vec<Html> {
    let mut drawn = Vec::new();
    // Where the last name on each row ends, so that the next one doesn't overlap it.
    let mut taken = vec![f64::NEG_INFINITY; scene.timeline.branches.len().max(1)];
    for era in &scene.timeline.eras {
        let ends = era.to_us.map_or(f64::INFINITY, |to_us| scale.x(to_us as f64));
        let start = scale.x(era.from_us as f64);
        let description = quorum_text::say(&era.words);
        let long = crate::platform::columns(&description) as f64 * CHAR_PX;
        // If an era began before the visible part, its name is at the left edge.
        let x = start.max(2.0);
        let other_row = era.to_us.is_some_and(|to_us| rows.row_at(to_us) != rows.row_at(era.from_us));
        if start > scale.width - 20.0 || ends < 0.0 || (x + long + 8.0 > ends && !other_row) {
            continue;
        }
        let row = rows.row_at(era.from_us);
        let (tick, baseline) = (BranchRows::y(row) - 16.0, row as f64 * ROW + LINE - 9.0);
        let x = x.min(scale.width - long).max(2.0);
        if x < taken[row] + 8.0 {
            continue;
        }
        taken[row] = x + long;
        drawn.push(html! {
            <g key={format!("era {}", era.from_us)} class="era">
                if era.from_us > 0 && start > 0.0 { <path d={format!("M{start:.1} {tick:.1}v16")} /> }
                <text x={format!("{:.1}", x + 5.0)} y={format!("{baseline:.1}")}>{ description }</text>
            </g>
        });
    }
    drawn
}

/// Draws the marks of an event's causal past, and a ring around that event. They stand out, because all others are faded.
fn draw_past(why: &CausalPastView, rows: &BranchRows<'_>, scale: &Scale) -> Html {
    let shown = |us: u64| Some(scale.x(us as f64)).filter(|x| (0.0..=scale.width).contains(x));
    let place = |mark: &MarkView| Some((shown(mark.time_us)?, BranchRows::y(rows.row_at(mark.time_us))));
    let path = |tone: Option<Tone>| -> String {
        let marks = why.marks.iter().filter(|mark| mark.tone == tone && !mark.is_manual).filter_map(place);
        marks.map(|(x, y)| format!("M{x:.1} {:.1}v14", y - 7.0)).collect()
    };
    let manual_marks: String = (why.marks.iter().filter(|mark| mark.is_manual).filter_map(place))
        .map(|(x, y)| format!("M{x:.1} {:.1}l5.5 5.5-5.5 5.5-5.5-5.5z", y - 5.5))
        .collect();
    html! {
        <g class="past" data-past={why.marks.len().to_string()}>
            <path class="marks plain" d={path(None)} />
            { for TONES.iter().map(|tone| html! { <path class={format!("marks {}", tone_class(*tone))} d={path(Some(*tone))} /> }) }
            <path class="by-hand" d={manual_marks} />
            if let Some(x) = shown(why.time_us) {
                <circle class="effect" cx={format!("{x:.1}")} cy={format!("{:.1}", BranchRows::y(rows.row_at(why.time_us)))} r="7.5" />
            }
        </g>
    }
}
