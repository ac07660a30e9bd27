//! The charts and dials below the stage of a run under load.

use quorum_kernel::inspect::Dial;
use quorum_scene::{LoadView, Trend, TrendLine};
use quorum_text::say;
use yew::{Callback, Event, Html, InputEvent, Properties, classes, component, html, use_state_eq};

use crate::{
    platform::{field_value, set_state},
    widgets::tone_class,
};

/// The height of a chart in its own units.
const HEIGHT: u64 = 100;

pub fn draw_trends(load: &LoadView) -> Html {
    let chart = |trend: &Trend| html! { <TrendChart trend={trend.clone()} /> };
    html! { if !load.trends.is_empty() { <div class="trends" role="group" aria-label={t!("trends")}>{ for load.trends.iter().map(chart) }</div> } }
}

/// `on_action` performs the action with a label.
pub fn draw_dials(load: &LoadView, on_action: Callback<String>) -> Html {
    let slider =
        |dial: &Dial| html! { <Slider key={dial.id.clone()} dial={dial.clone()} on_action={on_action.clone()} /> };
    html! { if !load.dials.is_empty() { <div class="dials">{ for load.dials.iter().map(slider) }</div> } }
}

#[derive(Properties, PartialEq)]
struct TrendChartProps {
    trend: Trend,
}

/// A chart, with the latest value of each line as text. It's a component, because most scenes leave it as it is.
#[component]
fn TrendChart(TrendChartProps { trend: Trend { title, top, lines } }: &TrendChartProps) -> Html {
    crate::platform::use_translation();
    let width = lines.first().map_or(0, |line| line.points.len().saturating_sub(1));
    let latest = |TrendLine { name, tone, points }: &TrendLine| {
        let value = points.last().copied().flatten().map_or_else(|| "–".to_owned(), |value| value.to_string());
        html! { <span class={classes!(tone_class(*tone))} data-line={name.id.clone()}>{ say(name) }{ " " }<b>{ value }</b></span> }
    };
    html! {
        <div class="trend">
            <p class="title">{ say(title) }<span aria-hidden="true">{ top }</span></p>
            <svg viewBox={format!("0 0 {width} {HEIGHT}")} preserveAspectRatio="none" aria-hidden="true">
                { for lines.iter().map(|line| html! { <path class={classes!(tone_class(line.tone))} d={path(&line.points, *top)} /> }) }
            </svg>
            <p>{ for lines.iter().map(latest) }</p>
        </div>
    }
}

/// A line through the points, with gaps where they're missing.
fn path(points: &[Option<u32>], top: u32) -> String {
    let part = |(x, point): (usize, &Option<u32>)| {
        let y = HEIGHT - (u64::from((*point)?) * HEIGHT / u64::from(top.max(1))).min(HEIGHT);
        let continues = x > 0 && points[x - 1].is_some();
        Some(if continues { format!("L{x} {y}") } else { format!("M{x} {y}h0") })
    };
    points.iter().enumerate().filter_map(part).collect()
}

#[derive(Properties, PartialEq)]
struct SliderProps {
    dial: Dial,
    on_action: Callback<String>,
}

/// A dial. Dragging it shows the values on the way, and letting go is one action.
#[component]
fn Slider(SliderProps { dial, on_action }: &SliderProps) -> Html {
    crate::platform::use_translation();
    let dragged = use_state_eq(|| None::<usize>);
    let oninput = set_state(&dragged).reform(|event: InputEvent| field_value(event).parse().ok());
    let (stops, on_action, setter) = (dial.stops.clone(), on_action.clone(), dragged.setter());
    let onchange = move |event: Event| {
        if let Some((_, label)) = field_value(event).parse().ok().and_then(|at: usize| stops.get(at)) {
            on_action.emit(label.clone());
        }
        setter.set(None);
    };
    let value = say(dragged.and_then(|at| dial.stops.get(at)).map_or(&dial.value, |(value, _)| value));
    let list = format!("stops-{}", dial.id);
    html! {
        <label class="dial">
            <span>{ say(&dial.title) }{ " " }<b>{ &value }</b></span>
            if !dial.stops.is_empty() {
                <datalist id={list.clone()}>
                    { for dial.stops.iter().enumerate().map(|(at, (_, label))| html! { <option value={at.to_string()} data-act={label.clone()} /> }) }
                </datalist>
                <input type="range" {list} data-dial={dial.id.clone()} min="0" max={(dial.stops.len() - 1).to_string()} aria-label={say(&dial.title)}
                    value={dragged.unwrap_or(dial.position as usize).to_string()} aria-valuetext={value.clone()} {oninput} {onchange} />
            }
        </label>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_has_gaps_where_nothing_was_measured() {
        assert_eq!(path(&[None, Some(0), Some(5), None, Some(20)], 20), "M1 100h0L2 75M4 0h0");
    }
}
