//! Draws the diagram: lanes, messages, events and their labels.

use quorum_kernel::{CompactSort, NodeId, inspect::Tone};
use quorum_scene::{
    DiagramBar, DiagramBranch, DiagramEvent, DiagramFate, DiagramMessage, DiagramPlace, EventIcon, Scene,
};
use quorum_text::say;
use yew::{Html, html};

use super::{
    causality::{Relation, Relations},
    event_mark::{EventMark, glyph_of},
    labels::{CLOCK, Label, LabelRequest, Spot, place},
    paper::{AXIS, Paper, Side, at_x},
};
use crate::{
    platform::{Point, Rect, Segment, distinct, point},
    timed::{
        details::views::lines::Lines,
        run::{Motion, Painters},
    },
    widgets::tone_class,
};

/// More messages in transit than this are only thin lines.
const CROWD_ABOVE: usize = 40;

/// The smallest distance between two times above the lanes.
const TIMES_APART: f64 = 66.0;
/// The smallest width of a folded wait that has a label.
const FOLD_MIN: f64 = 70.0;
/// How far a snapshot's cut stays vertical above and below a lane.
const CUT_REACH: f64 = 14.0;

/// Everything that decides what the diagram looks like.
pub struct Picture<'a> {
    pub paper: Paper<'a>,
    pub scene: &'a Scene,
    pub motion: Motion,
    /// The branch of the event that the reader points at, and what's related to it.
    pub pointed: Option<(Side, &'a Relations)>,
}

impl Picture<'_> {
    /// Draws everything, and replaces the `labels` of the previous picture. `painters` move the cursor and the messages in
    /// transit.
    pub fn draw(&self, labels: &mut Vec<Label>, painters: &mut Painters) -> Html {
        *labels = if self.motion == Motion::Fast { Vec::new() } else { self.place_labels(labels) };
        html! {
            <>
                { self.draw_cursor(painters) }
                { for self.paper.branches().map(|(side, branch)| self.draw_branch(side, branch, painters)) }
                { self.draw_difference() }
                { self.draw_times() }
                <g class="labels">{ for labels.iter().map(draw_label) }</g>
            </>
        }
    }

    fn draw_branch(&self, side: Side, branch: &DiagramBranch, painters: &mut Painters) -> Html {
        let paper = &self.paper;
        // Up to the first difference, the lanes of the second branch only lead the eye.
        let same_until = match (&paper.diagram.compared, side) {
            (Some(compared), Side::Compared) => paper.x(compared.from).max(0.0),
            _ => 0.0,
        };
        let width = paper.width();
        let lines = |from: f64, to: f64| -> String {
            let line = |node: &NodeId| format!("M{from:.0} {:.1}H{to:.0}", paper.y(side, *node));
            paper.diagram.nodes.iter().map(line).collect()
        };
        // Each list has an element of its own, so that Yew can find its items by their keys.
        html! {
            <g class={if side == Side::Compared { "branch compared" } else { "branch" }}>
                if same_until > 0.0 { <path class="lane-line same" d={lines(0.0, same_until)} /> }
                <path class="lane-line" d={lines(same_until, width)} />
                <g>{ for self.bars(branch).map(|bar| self.draw_bar(side, bar)) }</g>
                <g>{ for branch.down.iter().map(|down| self.draw_down(side, *down)) }</g>
                { draw_cuts(&self.paper, side, branch) }
                { self.draw_related(side, branch) }
                { self.draw_messages(side, branch) }
                { self.draw_events(side, branch) }
                if side == Side::Current && !self.is_swarm(side, branch) { { self.draw_moving(branch, painters) } }
            </g>
        }
    }

    fn draw_bar(&self, side: Side, bar: &DiagramBar) -> Html {
        let from = self.paper.x(bar.from).max(0.0);
        let to =
            bar.to.map_or_else(|| self.cursor().x(self.scene.clock.now_us as f64), |to| self.paper.x(to)).max(from);
        let d = format!("M{from:.1} {:.1}H{to:.1}", self.paper.y(side, bar.node));
        html! { <path class={format!("period {}", tone_class(bar.tone))} {d} /> }
    }

    fn draw_down(&self, side: Side, (node, from, to): (NodeId, u32, Option<u32>)) -> Html {
        let paper = &self.paper;
        let left = paper.x(from).max(-4.0);
        let right = to.map_or(paper.width() + 4.0, |to| paper.x(to));
        let top = paper.y(side, node) - 7.0;
        let d = format!("M{left:.1} {top:.1}H{:.1}v14H{left:.1}z", right.max(left));
        html! { <g class="down"><path class="ground" d={d.clone()} /><path {d} /></g> }
    }

    /// Highlights the parts of lanes that connect related events.
    fn draw_related(&self, side: Side, branch: &DiagramBranch) -> Html {
        let Some((_, relations)) = self.pointed.filter(|(at, _)| *at == side) else { return Html::default() };
        let line = |node: NodeId, relation: Relation| {
            let in_lane = branch.events.iter().enumerate().filter(|(_, event)| event.place == DiagramPlace::Node(node));
            let related = in_lane.filter(|(index, _)| [relation, Relation::Same].contains(&relations.of(*index)));
            let mut places = related.map(|(_, event)| self.paper.x(event.x));
            let from = places.next()?;
            Some(format!("M{from:.1} {:.1}H{:.1}", self.paper.y(side, node), places.next_back().unwrap_or(from)))
        };
        let nodes = self.paper.diagram.nodes.iter();
        let lines = nodes.flat_map(|node| [line(*node, Relation::Cause), line(*node, Relation::Effect)]);
        html! { <path class="lane-related" d={lines.flatten().collect::<String>()} /> }
    }

    fn draw_messages(&self, side: Side, branch: &DiagramBranch) -> Html {
        let mut lines = Lines::default();
        for (message, way) in self.messages(side, branch) {
            let when = match side {
                Side::Current if message.sent > self.scene.clock.event => "ahead",
                _ if self.is_open(side, message) => "open",
                _ => "",
            };
            let related = if self.is_related(side, message) { "related" } else { "" };
            let lost = if is_lost(message) { "lost" } else { "" };
            lines.add(&[tone_class(message.look.tone), when, related, lost, "way"], way);
            if is_lost(message) {
                for arm in [point(4.0, 4.0), point(4.0, -4.0)] {
                    lines.add(&["cross", when, related, "way"], Segment { start: way.end - arm, end: way.end + arm });
                }
            }
        }
        html! { <g class={self.is_swarm(side, branch).then_some("thin")}>{ lines.draw() }</g> }
    }

    /// The messages that are drawn, each with its line.
    fn messages<'b>(
        &self,
        side: Side,
        branch: &'b DiagramBranch,
    ) -> impl Iterator<Item = (&'b DiagramMessage, Segment)> {
        let ways = branch.messages.iter().map(move |message| (message, self.paper.way(side, branch, message)));
        ways.filter(|(_, way)| self.paper.draws(way.start.x, way.end.x))
    }

    /// The events that are drawn, each with its index.
    fn events<'b>(&self, branch: &'b DiagramBranch) -> impl Iterator<Item = (usize, &'b DiagramEvent)> {
        let paper = &self.paper;
        branch.events.iter().enumerate().filter(|(_, event)| paper.draws(paper.x(event.x), paper.x(event.x)))
    }

    /// The periods that are drawn.
    fn bars<'b>(&self, branch: &'b DiagramBranch) -> impl Iterator<Item = &'b DiagramBar> {
        let paper = &self.paper;
        branch.bars.iter().filter(|bar| paper.draws(paper.x(bar.from), bar.to.map_or(f64::INFINITY, |to| paper.x(to))))
    }

    /// At high speeds, the events change with every scene. Routine ones are then dots.
    fn draw_events(&self, side: Side, branch: &DiagramBranch) -> Html {
        let (mut dots, mut marks) = (Lines::default(), Vec::new());
        for (index, event) in self.events(branch) {
            let is_routine =
                !event.is_manual && matches!(event.icon, EventIcon::Deliver | EventIcon::Timer | EventIcon::Lost);
            if self.motion != Motion::Fast || !is_routine {
                marks.push(self.draw_event(side, branch, index, event));
            } else if event.event.is_some() && event.icon != EventIcon::Lost {
                let (at, tone) =
                    (self.paper.place(side, branch, event), event.look.map_or(Tone::Calm, |look| look.tone));
                dots.add(&[tone_class(tone), "dots"], Segment { start: at, end: at });
            }
        }
        html! { <><g>{ dots.draw() }</g><g>{ for marks }</g></> }
    }

    fn draw_event(&self, side: Side, branch: &DiagramBranch, index: usize, event: &DiagramEvent) -> Html {
        let at = self.paper.place(side, branch, event);
        let cursor = self.scene.clock.event;
        let when = match event.event {
            None => "due",
            Some(number) if side == Side::Current && number > cursor => "ahead",
            Some(number) if side == Side::Current && number == cursor => "here",
            Some(_) => "",
        };
        let relation = self.pointed.filter(|(at, _)| *at == side).map(|(_, relations)| relations.of(index));
        let related = match relation {
            None | Some(Relation::None) => "",
            Some(Relation::Same) => "related pointed",
            Some(Relation::Cause | Relation::Effect) => "related",
        };
        let has_ring = when == "here" || relation == Some(Relation::Same);
        let span = matches!(event.place, DiagramPlace::Links(_)).then(|| self.paper.span(side, event));
        let key = event.event.map_or_else(|| format!("{} {}", event.label, event.time_us), |number| number.to_string());
        let DiagramEvent { icon, look, is_manual, .. } = *event;
        let number = event.event.filter(|_| side == Side::Current);
        html! { <EventMark {key} {at} state={[when, related]} {number} {span} {has_ring} {icon} {look} {is_manual} /> }
    }

    /// Whether a message is in transit at the cursor.
    fn is_in_transit(&self, message: &DiagramMessage) -> bool {
        let event = self.scene.clock.event;
        message.sent <= event && message.ended.is_none_or(|ended| ended > event)
    }

    /// Whether a message is still in transit: at the cursor or, on the compared branch, at its end.
    fn is_open(&self, side: Side, message: &DiagramMessage) -> bool {
        match side {
            Side::Current => self.is_in_transit(message),
            Side::Compared => message.ended.is_none(),
        }
    }

    /// Whether a branch's messages are too many or too fast to follow. They're then thin lines without labels or shapes.
    fn is_swarm(&self, side: Side, branch: &DiagramBranch) -> bool {
        self.motion == Motion::Fast
            || branch.messages.iter().filter(|message| self.is_open(side, message)).count() > CROWD_ABOVE
    }

    /// Whether a message connects events that are related to the one that the reader points at.
    fn is_related(&self, side: Side, message: &DiagramMessage) -> bool {
        self.pointed.is_some_and(|(at, relations)| at == side && relations.connects(message))
    }

    /// The messages that are in transit at the cursor: the way behind them, and their shape at the end of it.
    fn draw_moving(&self, branch: &DiagramBranch, painters: &mut Painters) -> Html {
        let moving = branch.messages.iter().filter(|message| self.is_in_transit(message));
        let moving = moving.map(|message| {
            let way = self.paper.way(Side::Current, branch, message);
            let cursor = self.cursor();
            let place = move |now_us: f64| at_x(&way, cursor.x(now_us));
            let line = move |Point { x, y }| format!("M{:.1} {:.1}L{x:.1} {y:.1}", way.start.x, way.start.y);
            let transform = |Point { x, y }| format!("translate({x:.1} {y:.1})");
            let trail = painters.attribute("d", move |now_us| line(place(now_us)));
            let glyph = painters.attribute("transform", move |now_us| transform(place(now_us)));
            let at = place(painters.now());
            let related = if self.is_related(Side::Current, message) { " related" } else { "" };
            html! {
                <g key={key(message)} class={format!("moving {}{related}", tone_class(message.look.tone))}>
                    <path ref={trail} d={line(at)} />
                    <g ref={glyph} transform={transform(at)}><circle class="ground" r="8" />{ glyph_of(message.look) }</g>
                </g>
            }
        });
        html! { <g>{ for moving }</g> }
    }

    /// The line of the cursor, and the ground behind everything that comes after it.
    fn draw_cursor(&self, painters: &mut Painters) -> Html {
        let cursor = self.cursor();
        let transform = move |now_us: f64| format!("translate({:.1} 0)", cursor.x(now_us));
        let (now, line) = (transform(painters.now()), painters.attribute("transform", transform));
        let (width, height) = (self.paper.width(), self.paper.height());
        html! {
            <g ref={line} class="now" transform={now}>
                <rect y={AXIS.to_string()} width={format!("{width:.0}")} height={format!("{:.0}", height - AXIS)} />
                <path d={format!("M0 {:.0}V{height:.0}", AXIS - 6.0)} />
            </g>
        }
    }

    fn cursor(&self) -> Cursor {
        let cursor = self.paper.diagram.cursor;
        let spot = |(us, x): (u64, u32)| (us as f64, self.paper.x(x));
        Cursor { last: spot(cursor.last), next: cursor.next.map(spot) }
    }

    /// A line where the two branches first differ.
    fn draw_difference(&self) -> Html {
        let Some(compared) = &self.paper.diagram.compared else { return Html::default() };
        let x = self.paper.x(compared.from) - 10.0;
        let y = self.paper.top(Side::Compared) - 8.0;
        html! {
            <g class="difference">
                <path d={format!("M{x:.1} {AXIS:.0}V{:.0}", self.paper.height())} />
                <text x={format!("{:.1}", x + 6.0)} y={format!("{y:.1}")}>{ t!("diagram-difference") }</text>
            </g>
        }
    }

    /// The times above the lanes, and how long folded waits were.
    fn draw_times(&self) -> Html {
        let events = &self.paper.diagram.branch.events;
        let (mut last, mut times, mut folds) = (f64::NEG_INFINITY, Vec::new(), Vec::new());
        for (index, event) in events.iter().enumerate() {
            let x = self.paper.x(event.x);
            let is_first = self.paper.diagram.part.0 == 0;
            let before = index.checked_sub(1).map(|before| events[before].x).or(is_first.then_some(0));
            let before = before.map(|x| self.paper.x(x));
            let fold = event.folded_us.zip(before).filter(|(_, before)| x - before >= FOLD_MIN);
            // Both ends of a folded wait have their time, so that its length makes sense.
            if x - last >= TIMES_APART {
                times.push((x, event.time_us));
                last = x;
            }
            if let Some((us, before)) = fold {
                folds.push(((x + before) / 2.0, us));
            }
        }
        for list in [&mut times, &mut folds] {
            list.retain(|(x, _)| self.paper.draws(*x, *x));
        }
        html! {
            <g class="times">
                { for times.into_iter().map(|(x, us)| html! {
                    <text x={format!("{x:.1}")} y="12" text-anchor="middle">{ t!("elapsed-s", us = us) }</text>
                }) }
                { for folds.into_iter().map(|(x, us)| html! {
                    <text class="fold" x={format!("{x:.1}")} y={format!("{:.1}", AXIS - 1.0)} text-anchor="middle">{ t!("diagram-folded", us = us) }</text>
                }) }
            </g>
        }
    }

    fn place_labels(&self, before: &[Label]) -> Vec<Label> {
        let paper = &self.paper;
        let (mut requests, mut taken) = (Vec::new(), Vec::new());
        for (side, branch) in paper.branches() {
            let events = || self.events(branch).map(|(_, event)| (event, paper.place(side, branch, event)));
            let lanes = paper.diagram.nodes.iter().map(|node| point(paper.width() / 2.0, paper.y(side, *node)));
            taken.extend(lanes.map(|middle| Rect::around(middle, paper.width(), 3.0)));
            taken.extend(events().map(|(_, at)| Rect::around(at, 15.0, 15.0)));
            requests.extend(self.bars(branch).map(|bar| {
                let at = point(paper.x(bar.from).max(0.0), paper.y(side, bar.node));
                LabelRequest { words: say(&bar.label), spot: Spot::Start(at), class: tone_class(bar.tone) }
            }));
            requests.extend(events().filter_map(|(event, at)| {
                Some(LabelRequest { words: event.logical_time.clone()?, spot: Spot::Mark(at), class: CLOCK })
            }));
            requests.extend(events().filter_map(|(event, at)| event_label(event, at)));
            // In a swarm, it wouldn't be clear which line a label belongs to. Only a loss has a cross to put it next to.
            let is_swarm = self.is_swarm(side, branch);
            let labels = self.messages(side, branch).filter(|(message, _)| !is_swarm || is_lost(message));
            requests.extend(labels.map(|(message, way)| message_label(message, way)));
        }
        place(requests, taken, &paper.bounds(), before)
    }
}

fn draw_label(Label { request, at }: &Label) -> Html {
    let LabelRequest { words, class, .. } = request;
    let (x, y) = (format!("{:.1}", at.x), format!("{:.1}", at.y));
    html! { <text key={format!("{x} {y}")} class={*class} {x} {y}>{ words }</text> }
}

fn is_lost(message: &DiagramMessage) -> bool {
    matches!(message.fate, DiagramFate::Lost { .. })
}

/// The cursor's place between two events, which depends on the time.
#[derive(Clone, Copy)]
struct Cursor {
    last: (f64, f64),
    next: Option<(f64, f64)>,
}

impl Cursor {
    fn x(&self, now_us: f64) -> f64 {
        let (from_us, from) = self.last;
        let Some((to_us, to)) = self.next else { return from };
        let share = if to_us > from_us { (now_us - from_us) / (to_us - from_us) } else { 0.0 };
        from + (to - from) * share.clamp(0.0, 1.0)
    }
}

/// What tells messages apart. The name of a copy can be used again once the first one has arrived.
fn key(message: &DiagramMessage) -> String {
    format!("{} {}", message.id, message.sent)
}

/// The label of an event that isn't a delivery: its action without the node's name, such as `crash` or `put x 1`.
fn event_label(event: &DiagramEvent, at: Point) -> Option<LabelRequest> {
    let (verb, rest) = event.label.split_once(' ')?;
    let words = match (&event.place, event.icon) {
        (DiagramPlace::Node(_), EventIcon::Deliver) | (DiagramPlace::Message(_), _) => return None,
        (DiagramPlace::Links(links), _) if links.len() == 1 => event.label.clone(),
        (DiagramPlace::Links(links), _) => sides(links).unwrap_or_else(|| verb.to_owned()),
        (DiagramPlace::Node(_), _) => rest.split_once(' ').map_or(verb, |(_, what)| what).to_owned(),
    };
    let class = match event.icon {
        EventIcon::Crash | EventIcon::Cut => "fault",
        EventIcon::Timer => "quiet",
        _ => "",
    };
    Some(LabelRequest { words, spot: Spot::Mark(at), class })
}

/// The two sides of a partition, such as `n1 n2 | n3 n4 n5`. `None` if the links don't separate two groups.
fn sides(links: &[(NodeId, NodeId)]) -> Option<String> {
    let (a, b) = links.first()?;
    let across = |node: &NodeId| -> Vec<NodeId> {
        let other =
            |&(one, other): &(NodeId, NodeId)| (*node == one).then_some(other).or((*node == other).then_some(one));
        let mut nodes = Vec::from_iter(links.iter().filter_map(other));
        nodes.compact_sort();
        nodes.dedup();
        nodes
    };
    let (left, right) = (across(b), across(a));
    let separates = left.iter().all(|node| across(node) == right) && left.len() * right.len() == links.len();
    let names = |side: Vec<NodeId>| side.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    separates.then(|| format!("{} | {}", names(left), names(right)))
}

/// The label of a message: its kind, or why it was lost.
fn message_label(message: &DiagramMessage, way: Segment) -> LabelRequest {
    if let DiagramFate::Lost { why, .. } = &message.fate {
        // The line already shows which link it is.
        let words = if why.id == "lost-cut" { t!("diagram-cut") } else { say(why) };
        return LabelRequest { words, spot: Spot::Mark(way.end), class: "fault" };
    }
    let name = message.id.split_once(' ').map_or(message.id.as_str(), |(_, name)| name);
    let kind = name.split_once('#').map_or(name, |(kind, _)| kind);
    let words = message.tag.as_ref().map_or_else(|| kind.to_owned(), |tag| format!("{kind} {tag}"));
    LabelRequest { words, spot: Spot::Way(way), class: tone_class(message.look.tone) }
}

/// The cut of a snapshot: a line through the events at which the nodes recorded their states.
fn draw_cuts(paper: &Paper<'_>, side: Side, branch: &DiagramBranch) -> Html {
    let events = || branch.events.iter().filter_map(|event| Some((event.cut?, paper.place(side, branch, event))));
    let line = |number: u32| {
        let in_lane = |node| events().find(|(other, at)| *other == number && at.y == paper.y(side, node));
        let points = paper.diagram.nodes.iter().copied().filter_map(in_lane);
        let parts: String =
            points.map(|(_, at)| format!("L{:.1} {:.1}v{}", at.x, at.y - CUT_REACH, 2.0 * CUT_REACH)).collect();
        html! { <path class="snapshot-cut" data-cut={number.to_string()} d={format!("M{}", parts.trim_start_matches('L'))} /> }
    };
    html! { <g>{ for distinct(events().map(|(number, _)| number)).into_iter().map(line) }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_is_named_by_its_sides() {
        let [a, b, c, d] = [1, 2, 3, 4].map(NodeId::server);
        assert_eq!(sides(&[(a, c), (a, d), (b, c), (b, d)]).as_deref(), Some("n1 n2 | n3 n4"));
        assert_eq!(sides(&[(a, b), (c, d)]), None);
        assert_eq!(sides(&[(a, b), (b, c), (a, c)]), None);
    }
}
