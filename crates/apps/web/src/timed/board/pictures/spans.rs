//! The trace of one request: a bar for each call, in one row per node.

use quorum_kernel::inspect::{Span, SpanRow, SpanState, Spans};
use quorum_text::say;
use yew::{Html, html};

use super::actor::Cast;

/// How many of a row's calls a screen reader lists. The row's status says how many there are.
const SPOKEN_MAX: usize = 3;

pub fn draw(cast: &Cast<'_>, Spans { title, length, deadline, rows }: &Spans) -> Html {
    let percent = |ms: u32| 100.0 * f64::from(ms) / f64::from(*length).max(1.0);
    let row = |SpanRow { node, status, depth, spans }: &SpanRow| {
        let lanes = lanes(spans);
        let bar = |(&Span { start, dequeued, end, state }, lane): (&Span, &usize)| {
            let queued = 100.0 * f64::from(dequeued - start) / f64::from(end - start).max(1.0);
            let (left, width) = (percent(start), percent(end - start));
            let style = format!("left:{left:.2}%;width:{width:.2}%;--lane:{lane};--queued:{queued:.1}%");
            html! { <i class="bar" data-state={describe(state).0} {style} /> }
        };
        let style = format!("--depth:{depth};--lanes:{}", lanes.iter().max().map_or(1, |last| last + 1));
        html! {
            <li key={node.to_string()} class="row" data-row={node.to_string()} {style}>
                { cast.actor(*node, status.as_ref()) }
                <p class="axis-part">
                    <span class="bars">{ for spans.iter().zip(&lanes).map(bar) }</span>
                    <span class="sr">{ for spans.iter().take(SPOKEN_MAX).map(spoken) }</span>
                </p>
            </li>
        }
    };
    let has = |state: &SpanState| rows.iter().flat_map(|row| &row.spans).any(|span| span.state == *state);
    let key = |state| {
        let (name, words) = describe(state);
        html! { <span><i class="bar" data-state={name} />{ words }</span> }
    };
    let now = deadline.map_or(-1.0, percent);
    html! {
        <div class="rows spans" style={format!("--rows:{};--now:{now:.2}%", rows.len())}>
            <p class="title">{ say(title) }</p>
            <p class="axis-part heads">
                <span>{ t!("picture-ms", ms = 0_u32) }</span>
                if let Some(ms) = *deadline { <b>{ t!("picture-deadline", ms = ms) }</b> } else { <span>{ t!("picture-ms", ms = *length) }</span> }
            </p>
            <ul>{ for rows.iter().map(row) }</ul>
            <p class="keys" aria-hidden="true">{ for [SpanState::Done, SpanState::Failed, SpanState::Wasted].into_iter().filter(has).map(key) }</p>
        </div>
    }
}

/// A state's name in the style sheet, and its words.
fn describe(state: SpanState) -> (&'static str, String) {
    match state {
        SpanState::Open => ("open", t!("picture-span-open")),
        SpanState::Done => ("done", t!("picture-span-done")),
        SpanState::Failed => ("failed", t!("picture-span-failed")),
        SpanState::Wasted => ("wasted", t!("picture-span-wasted")),
    }
}

fn spoken(&Span { start, dequeued, end, state }: &Span) -> String {
    t!("picture-span", start = start, end = end, queued = dequeued - start, state = describe(state).1) + " "
}

/// The line of each span. Spans that overlap get different ones.
fn lanes(spans: &[Span]) -> Vec<usize> {
    let mut ends: Vec<u32> = Vec::new();
    let lane = |span: &Span| {
        let free = ends.iter().position(|end| *end < span.start).unwrap_or(ends.len());
        ends.resize(ends.len().max(free + 1), 0);
        ends[free] = span.end;
        free
    };
    spans.iter().map(lane).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_span_takes_the_first_free_line() {
        let span = |(start, end)| Span { start, dequeued: start, end, state: SpanState::Done };
        assert_eq!(lanes(&[(0, 5), (2, 9), (3, 4), (6, 7)].map(span)), [0, 1, 2, 0]);
    }
}
