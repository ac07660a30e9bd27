//! A chart of a flow's servers over time, against the work that arrives.

use quorum_kernel::inspect::Capacity;
use yew::{Html, html};

/// `most` is the number of servers that could run.
pub fn draw(rounds: &[Capacity], most: usize) -> Html {
    let Some(&Capacity { load, ready, booting }) = rounds.last() else { return Html::default() };
    let top = most as f64 + 0.3;
    let work = |round: &Capacity| (f64::from(round.load) / 100.0).min(top);
    let path = |shape: &dyn Fn(usize, &Capacity) -> String| -> String {
        rounds.iter().enumerate().map(|(x, round)| shape(x, round)).collect()
    };
    let blocks = |x: usize, from: u32, count: u32| -> String {
        (from..from + count).map(|y| format!("M{x}.06 -{y}.06h.88v-.88h-.88z")).collect()
    };
    let excess = path(&|x, round| format!("M{x} -{}h1V-{:.2}h-1z", round.ready, work(round).max(round.ready.into())));
    let line = path(&|x, round| format!("{}{x} -{:.2}h1", if x == 0 { 'M' } else { 'L' }, work(round)));
    let is_short = load > 100 * ready;
    html! {
        <div class="capacity" data-ready={ready.to_string()} data-short={is_short.to_string()}>
            <svg viewBox={format!("0 -{top} {} {top}", rounds.len())} preserveAspectRatio="none" aria-hidden="true">
                <path class="ready" d={path(&|x, round| blocks(x, 0, round.ready))} />
                <path class="excess" d={excess} />
                <path class="booting" d={path(&|x, round| blocks(x, round.ready, round.booting))} />
                <path class="work" d={line} />
            </svg>
            <p class="keys">
                <span><i class="work" />{ t!("picture-work", servers = format!("{:.1}", f64::from(load) / 100.0)) }</span>{ " " }
                <span><i class="ready" />{ t!("picture-ready", n = ready) }</span>{ " " }
                <span><i class="booting" />{ t!("picture-booting", n = booting) }</span>{ " " }
                <span aria-hidden="true"><i class="excess" />{ t!("picture-excess") }</span>
            </p>
        </div>
    }
}
