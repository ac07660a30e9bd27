//! The space-time diagram. The page gets a part of the run: a few hundred events around the cursor, or around the
//! position that the reader has scrolled to.

use std::sync::Arc;

use quorum_kernel::{Arg, LossReason, Text};
use quorum_sim::{FlightName, History, LabeledAction, ProtocolInfo, Run};

use super::lanes;
use crate::{
    ComparedBranch, DiagramBar, DiagramBranch, DiagramCursor, DiagramEvent, DiagramFate, DiagramMessage,
    DiagramOptions, DiagramPlace, SpaceTime,
    diagram::{
        BranchTrack, Diagram,
        track::{Journey, Track},
    },
    events,
    manual_action::is_manual,
    timeline::letter,
    view::stage,
};

/// The maximum number of events in a scene, without scheduled ones.
const EVENTS_MAX: usize = 300;
/// While the run continues, the beginning of the part moves by this many events at a time. The page then only has to draw
/// what's new.
const EVENTS_DROPPED: usize = 60;
/// How many of them come after the cursor, if there are that many.
const EVENTS_AHEAD: usize = 90;
/// The maximum number of messages in a scene. If there are more, the ones that were sent last are shown.
const MESSAGES_MAX: usize = 900;
/// The maximum number of scheduled events.
const SCHEDULED_MAX: usize = 16;
/// The space after the last event.
const END: u32 = 240;

/// Draws the diagram. [`Diagram::update`] has to be called first.
pub fn draw(diagram: &Diagram, history: &History) -> Option<Arc<SpaceTime>> {
    let BranchTrack { branch, track, .. } = diagram.current.as_ref()?;
    let run = history.run();
    let moved = diagram.scrolled_at != (history.branch(), history.index());
    let around = diagram.options.around.filter(|_| !moved);
    let picture = Picture { history, branch: *branch, track };
    let scheduled = if history.index() == history.len() { picture.scheduled(run) } else { Scheduled::default() };
    let ends = diagram.current.iter().chain(&diagram.compared).map(|known| known.track.x(known.track.len()));
    let width = END + ends.chain(scheduled.events.iter().map(|event| event.x)).max().unwrap_or(0);
    let part = part(track, around, history.index(), width);
    let cursor = cursor(track, history.index(), &scheduled);
    let mut drawn = picture.draw(part, 0, scheduled);
    drawn.bars = bars(run, track, part);
    let compared = diagram.compared.as_ref().map(|BranchTrack { branch: other, track: compared, .. }| {
        let shared = history.shared(*branch, *other);
        let firsts =
            [track, compared].into_iter().filter(|track| track.len() > shared).map(|track| track.x(shared + 1));
        ComparedBranch {
            letter: letter(*other),
            from: firsts.min().unwrap_or_else(|| track.x(shared)),
            shared,
            branch: Picture { history, branch: *other, track: compared }.draw(part, shared, Scheduled::default()),
        }
    });
    Some(Arc::new(SpaceTime {
        options: DiagramOptions {
            around,
            hidden: diagram.options.hidden.clone(),
            compared: diagram.options.compared.filter(|_| compared.is_some()),
        },
        width,
        part,
        cursor,
        nodes: run.world().members().iter().collect(),
        branch: drawn,
        compared,
    }))
}

/// The positions at which the part to show begins and ends. It's around a position or, without one, around the cursor.
fn part(track: &Track, around: Option<u32>, cursor: u32, width: u32) -> (u32, u32) {
    let drawn = track.drawn();
    let after = match around {
        Some(x) => drawn.partition_point(|event| track.x(*event) < x) + EVENTS_MAX / 2,
        None => drawn.partition_point(|event| *event <= cursor) + EVENTS_AHEAD,
    };
    let last = after.clamp(EVENTS_MAX.min(drawn.len()), drawn.len());
    let first = last.saturating_sub(EVENTS_MAX).next_multiple_of(EVENTS_DROPPED);
    let from = if first == 0 { 0 } else { track.x(drawn[first]) };
    let to = if last == drawn.len() { width } else { track.x(drawn[last - 1]) };
    (from, to)
}

/// Where the cursor is, after event `index`.
fn cursor(track: &Track, index: u32, scheduled: &Scheduled) -> DiagramCursor {
    let (before, after) = track.drawn().split_at(track.drawn().partition_point(|event| *event <= index));
    let spot = |event: u32| (track.at(event), track.x(event));
    let due = scheduled.events.first().map(|event| (event.time_us, event.x));
    DiagramCursor {
        last: spot(before.last().copied().unwrap_or(0)),
        next: after.first().map(|event| spot(*event)).or(due),
    }
}

/// What the protocol draws in the lanes of its own view, up to the cursor.
fn bars(run: &Run, track: &Track, (from, to): (u32, u32)) -> Vec<DiagramBar> {
    let lanes = run.protocol().lanes.iter().flat_map(|info| lanes::draw(run, info.who).lanes);
    let bars = lanes.flat_map(|lane| lane.bars.into_iter().map(move |bar| (lane.node, bar)));
    let bars = bars.map(|(node, bar)| DiagramBar {
        node,
        from: track.x_at(bar.from_us),
        to: bar.to_us.map(|us| track.x_at(us)),
        label: bar.label,
        tone: bar.tone,
    });
    bars.filter(|bar| bar.from <= to && bar.to.is_none_or(|end| end >= from)).collect()
}

/// What's due next, at the end of a branch.
#[derive(Default)]
struct Scheduled {
    events: Vec<DiagramEvent>,
    /// Where messages will arrive or be lost.
    arrivals: Vec<(FlightName, u32)>,
}

/// One branch, as it's drawn.
struct Picture<'a> {
    history: &'a History,
    branch: usize,
    track: &'a Track,
}

impl Picture<'_> {
    /// Draws the events between two positions that come after event `after`, and the messages that they're about.
    fn draw(&self, (from, to): (u32, u32), after: u32, scheduled: Scheduled) -> DiagramBranch {
        let Self { history, track, .. } = self;
        let drawn = track.drawn();
        let first = drawn.partition_point(|event| track.x(*event) < from || *event <= after);
        let last = drawn.partition_point(|event| track.x(*event) <= to).min(first + EVENTS_MAX).max(first);
        let before = first.checked_sub(1).map_or(0, |before| drawn[before]);
        let pairs = core::iter::once(before).chain(drawn[first..last].iter().copied());
        let mut events: Vec<_> =
            pairs.zip(&drawn[first..last]).filter_map(|(before, event)| self.event(*event, before)).collect();
        let in_view = track.journeys(from, to).filter(|journey| journey.ended.is_none_or(|(end, _)| end > after));
        let mut messages: Vec<_> = in_view.map(|journey| self.message(journey, &scheduled.arrivals)).collect();
        messages.drain(..messages.len().saturating_sub(MESSAGES_MAX));
        let world = history.run().world();
        let starts_down = world.members().iter().filter(|node| world.starts_down(*node)).collect();
        let mut down = track.outages(starts_down);
        down.retain(|(_, begin, end)| *begin <= to && end.is_none_or(|end| end >= from));
        events.extend(scheduled.events.into_iter().filter(|event| event.x <= to));
        DiagramBranch { events, messages, down, bars: Vec::new() }
    }

    fn event(&self, index: u32, before: u32) -> Option<DiagramEvent> {
        let (protocol, event) = (self.history.protocol(), self.history.event(self.branch, index)?);
        let waited = event.at - self.track.at(before);
        // Links that were cut or healed at the same time are drawn as one event.
        let joined = core::iter::successors(Some(index), |index| self.track.joined(*index));
        let links: Vec<_> = joined
            .filter_map(|index| match &self.history.event(self.branch, index)?.action {
                LabeledAction::Cut(ends) | LabeledAction::Heal(ends) => Some(*ends),
                _ => None,
            })
            .collect();
        let place = match &event.action {
            LabeledAction::Cut(_) | LabeledAction::Heal(_) => {
                DiagramPlace::Links(links.iter().map(|ends| (ends.a, ends.b)).collect())
            }
            action => place(protocol, action)?,
        };
        let words = if links.len() > 1 {
            let links = links.iter().rev().map(ToString::to_string).collect::<Arg>();
            let cut = matches!(event.action, LabeledAction::Cut(_));
            Text::new(if cut { "happened-cut-many" } else { "happened-healed-many" }).with("links", links)
        } else {
            events::sentence(protocol, event)
        };
        Some(DiagramEvent {
            event: Some(index),
            x: self.track.x(index),
            time_us: event.at,
            place,
            icon: events::icon(&event.action),
            look: event.look,
            label: protocol.label(&event.action),
            words: words.into(),
            logical_time: event.notes.iter().rev().find_map(|(_, note)| self.history.run().world().logical_time(note)),
            cut: event.notes.iter().rev().find_map(|(_, note)| (protocol.cut)(note)),
            is_manual: is_manual(event),
            folded_us: self.track.folds(waited).then_some(waited),
        })
    }

    /// The next scheduled events, at the end of the branch.
    fn scheduled(&self, run: &Run) -> Scheduled {
        let last = self.track.last_drawn();
        let (mut at, mut x) = (self.track.at(last), self.track.x(last));
        let mut scheduled = Scheduled::default();
        for (time_us, action, _) in run.upcoming() {
            let look = run.look_of(&action);
            let Some(place) = place(run.protocol(), &action) else { continue };
            if look.is_some_and(|look| self.track.hidden().contains(&look)) {
                continue;
            }
            if scheduled.events.len() == SCHEDULED_MAX {
                break;
            }
            let waited = time_us.saturating_sub(at);
            x += self.track.distance(waited);
            at = time_us;
            if let LabeledAction::Deliver(name) | LabeledAction::Lose(name) = &action {
                scheduled.arrivals.push((*name, x));
            }
            let label = run.protocol().label(&action);
            scheduled.events.push(DiagramEvent {
                event: None,
                x,
                time_us,
                place,
                icon: events::icon(&action),
                look,
                words: Text::new("diagram-scheduled").with("label", label.as_str()).into(),
                label,
                logical_time: None,
                cut: None,
                is_manual: false,
                folded_us: self.track.folds(waited).then_some(waited),
            });
        }
        scheduled
    }

    fn message(&self, journey: &Journey, arrivals: &[(FlightName, u32)]) -> DiagramMessage {
        let (protocol, name) = (self.history.protocol(), journey.name);
        let fate = match journey.ended {
            None => DiagramFate::InTransit,
            Some((_, None)) => DiagramFate::Delivered,
            Some((_, Some(why))) => {
                DiagramFate::Lost { why: stage::loss(why, name), halfway: why == LossReason::Dropped }
            }
        };
        let arrival = || arrivals.iter().find(|(other, _)| *other == name).map(|(_, x)| *x);
        DiagramMessage {
            id: protocol.message_label(name),
            from: name.from,
            to: name.to,
            look: journey.look,
            tag: journey.tag.clone(),
            sent: journey.sent,
            sent_x: self.track.x(journey.sent),
            copy_of: (name.copy > 0).then(|| protocol.message_label(FlightName { copy: 0, ..name })),
            ended: journey.ended.map(|(event, _)| event),
            end_x: journey.ended.map_or_else(arrival, |(event, _)| Some(self.track.x(event))),
            fate,
        }
    }
}

/// Where an action is drawn.
fn place(protocol: &ProtocolInfo, action: &LabeledAction) -> Option<DiagramPlace> {
    match action {
        LabeledAction::Lose(name)
        | LabeledAction::Drop(name)
        | LabeledAction::Duplicate(name)
        | LabeledAction::Delay(name, _) => Some(DiagramPlace::Message(protocol.message_label(*name))),
        LabeledAction::Cut(ends) | LabeledAction::Heal(ends) => Some(DiagramPlace::Links(vec![(ends.a, ends.b)])),
        action => action.happens_to().map(DiagramPlace::Node),
    }
}
