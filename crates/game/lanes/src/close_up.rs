//! A win, one moment at a time. The board goes back to each, so its letters fly again, and the cast holds what it held then.

use quorum_game::{
    frame::{Frame, Place, Verb},
    trace::Trace,
};

use crate::{
    events::Event,
    moments::{MOMENTS_MAX, Moment, moments},
    piece::Focus,
    plan::cast,
    subject::{Mode, Subject},
};

/// The part of a win that ends with one moment and its results.
pub struct CloseUp {
    pub moment: Moment,
    pub frame: Frame,
    /// How many steps the close-up before it has shown.
    pub seen: usize,
}

/// The moments that a reader can step through. Unlike those in the whole run, they don't depend on the room.
pub fn stops(subject: &Subject<'_>) -> Vec<Moment> {
    let (Mode::Explaining(rule), [trace]) = (subject.mode, subject.traces) else { return Vec::new() };
    let nodes = Vec::from_iter(cast(subject).iter().map(|seat| seat.node));
    let all = moments(trace, &Event::all(trace, subject.frame.steps, &nodes), rule, MOMENTS_MAX);
    if all.len() < 2 || subject.frame.table.columns.is_empty() { Vec::new() } else { all }
}

impl CloseUp {
    /// `None` unless one moment is in focus.
    pub fn of(subject: &Subject<'_>, trace: &Trace) -> Option<Self> {
        let Some(Focus::Step(step)) = subject.focus else { return None };
        let stops = stops(subject);
        let at = stops.iter().position(|moment| moment.step == step)?;
        // A moment's results are the rest of its move. The way to a level's position has no moves.
        let end = |index: usize| {
            let (step, Some(next)) = (stops[index].step, stops.get(index + 1)) else { return subject.frame.steps };
            let is_over = |later: &usize| *later <= trace.start || trace.steps[*later].is_move;
            (step + 1..next.step).find(is_over).unwrap_or(next.step)
        };
        let moment = stops[at].clone();
        let frame = if at + 1 == stops.len() { subject.frame.clone() } else { frame_after(trace, end(at)) };
        let frame = Frame { remarks: trace.steps[moment.step].remarks.clone(), ..frame };
        Some(Self { frame, seen: at.checked_sub(1).map_or(trace.start.min(moment.step), end), moment })
    }
}

/// The board after this many steps, without the letters that wait.
pub fn frame_after(trace: &Trace, steps: usize) -> Frame {
    let (mut down, mut frozen, mut cuts) = (Vec::new(), Vec::new(), Vec::new());
    for step in &trace.steps[..steps] {
        match (step.verb, &step.place) {
            (Verb::Crash | Verb::Interrupt, Place::Node(node)) => down.push(*node),
            (Verb::Restart, Place::Node(node)) => down.retain(|other| other != node),
            (Verb::Freeze, Place::Node(node)) => frozen.push(*node),
            (Verb::Thaw, Place::Node(node)) => frozen.retain(|other| other != node),
            (Verb::Cut, Place::Link(a, b)) if !cuts.contains(&(*a, *b)) => cuts.push((*a, *b)),
            (Verb::Heal, Place::Link(a, b)) => cuts.retain(|other| *other != (*a, *b)),
            _ => {}
        }
    }
    let table = trace.table_after(steps).clone();
    let (letters, moves, buttons, budgets, quiet_ticks, clocks, last_move, remarks, details, twin) = Default::default();
    Frame {
        table,
        letters,
        moves,
        buttons,
        budgets,
        quiet_ticks,
        down,
        frozen,
        cuts,
        clocks,
        last_move,
        steps,
        remarks,
        details,
        twin,
    }
}
