//! The layout of one scene. It places everything that depends on where other things are.
//!
//! Each thing avoids the ones before it: nodes, vote counts, captions, cut links, messages, labels of messages.
//! If that leaves no room for a label that has to be there, the scene is laid out again, with a [`Fit::Tight`].

use std::collections::BTreeMap;

use quorum_kernel::{CompactSort, NodeId, Text};
use quorum_scene_core::{Fate, FlightView, LinkView, Scene, i18n::say};

use crate::{stage_props::Selection, state::Motion};

use super::{
    caption::{Caption, Fit, place_captions},
    flight::label_widths,
    geometry::{Point, Rect},
    labels::{self, LabelRequest, LabelRule, Spots},
    layout::Layout,
    link::{CutMark, is_cut},
    node::{name_rect, pill_rect, pill_words},
    partition::Partition,
    queue::queue_rect,
    route::{Route, RoutedFlight, position},
    tally,
    text::text_width,
    tracks::{Tracks, progress},
    tray,
    wall::side_counts,
};

/// More messages than this are a crowd. They fly straight, and only the next few to arrive have labels and trails.
pub const CROWD_ABOVE: usize = 40;
/// How many messages of a crowd can have labels.
const LABELS_WHEN_CROWDED: usize = 6;
/// How many lost messages have labels. The latest ones do, the others are only in the event list.
const LOST_LABELS_MAX: usize = 3;
/// With more cut links than this, their marks have no text.
const CUT_WORDS_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub layout: Layout,
    pub motion: Motion,
    node_texts: Option<NodeTexts>,
    /// The marks of cut links, by their ends.
    pub cuts: BTreeMap<(NodeId, NodeId), CutMark>,
    /// The messages that have elements of their own.
    pub flights: Vec<RoutedFlight>,
    /// The other messages. While Play runs, they're too many or too fast to read.
    pub swarm: Vec<RoutedFlight>,
    /// The places of the messages' labels, by message ID.
    pub spots: Spots,
    /// The track of each message.
    pub tracks: Tracks,
    /// The keys, on a ring or below the captions.
    pub keys: Vec<KeyMark>,
    /// The boxes of all text that doesn't move.
    pub texts: Vec<Rect>,
}

/// The text that says what the nodes are doing, at its places.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeTexts {
    pub captions: BTreeMap<NodeId, Caption>,
    /// The area of each vote count.
    pub tallies: Vec<Rect>,
}

impl NodeTexts {
    /// Avoids the boxes in `texts`, and adds its own.
    fn new(scene: &Scene, layout: &Layout, fit: Fit, texts: &mut Vec<Rect>) -> Self {
        let tallies = tally::rooms(&scene.tallies, layout, texts);
        let obstacles: Vec<Rect> = shapes(layout).chain(texts.iter().copied()).collect();
        let captions = place_captions(&scene.nodes, layout, &obstacles, fit);
        texts.extend(captions.values().map(|caption| caption.rect));
        Self { captions, tallies }
    }
}

/// A key at its place.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyMark {
    pub name: String,
    pub at: Point,
    /// Whether there's room for its name.
    pub is_named: bool,
}

impl Picture {
    /// Lays out a scene on a stage of this size. Moves as little as possible compared to the previous layout, `before`.
    pub fn new(
        scene: &Scene,
        size: Point,
        selected: Option<&Selection>,
        motion: Motion,
        before: Option<&Self>,
    ) -> Self {
        let ids: Vec<NodeId> = scene.nodes.iter().map(|node| node.id).collect();
        let mut partition = Partition::of(&ids, &scene.links);
        if let Some(before) = before {
            partition = partition.aligned_with(&before.layout.partition);
        }
        let layout = Layout::new(&ids, &scene.arrangement, &scene.links, &partition, size);
        let with = |layout, fit| Self::arrange(scene, (layout, fit), selected, motion, before);
        let roomy = with(layout, Fit::Roomy);
        // While Play runs, captions would flicker between their two lengths.
        if motion != Motion::Paused || is_crowded(scene) || roomy.names_each_kind() {
            return roomy;
        }
        with(roomy.layout, Fit::Tight)
    }

    fn arrange(
        scene: &Scene,
        (layout, fit): (Layout, Fit),
        selected: Option<&Selection>,
        motion: Motion,
        before: Option<&Self>,
    ) -> Self {
        let bounds = layout.bounds();
        let mut texts = fixed_texts(scene, &layout);
        let mut keys = keys_on_ring(&layout, &mut texts);
        let swarms = motion == Motion::Fast || motion == Motion::Story && is_crowded(scene);
        // A swarm doesn't avoid any text. If nothing else has to, the text can be placed when it's drawn.
        let has_trays = scene.nodes.iter().any(|node| !layout.bucket(node.id).is_empty());
        let is_needed = has_trays || !(swarms && is_crowded(scene));
        let node_texts = is_needed.then(|| NodeTexts::new(scene, &layout, fit, &mut texts));
        keys.extend(node_texts.iter().flat_map(|placed| keys_in_trays(&layout, &placed.captions)));
        // In this order, a key's element stays where it is, so that it can glide to another server.
        keys.compact_sort_by_key(|key| key.name.clone());
        let cuts = cut_marks(scene, &layout, &mut texts);
        let path_length = |flight: &FlightView| {
            layout.path(flight.from, flight.to, 0).map_or(0.0, |path| (path.end - path.start).length())
        };
        let none = Tracks::default();
        let tracks = match motion {
            Motion::Fast => none,
            _ => before.map_or(&none, |before| &before.tracks).next(&scene.flights, path_length),
        };
        // Messages are sorted by link, so neighbors often have the same path.
        let (mut last_way, mut path) = (None, None);
        let (mut flights, mut swarm) = (Vec::new(), Vec::new());
        for (index, flight) in scene.flights.iter().enumerate() {
            let way = (flight.from, flight.to, tracks.of(index));
            if last_way.replace(way) != Some(way) {
                let cut = cuts.get(&(way.0, way.1)).or(cuts.get(&(way.1, way.0)));
                let cut = cut.filter(|_| is_cut(&scene.links, way.0, way.1));
                path = layout.path(way.0, way.1, way.2).map(|path| cut.map_or(path, |cut| cut.stop(path)));
            }
            let Some(path) = path else { continue };
            if swarms && !is_selected(flight, selected) {
                swarm.push((flight.clone(), Route::straight(path)));
            } else if is_crowded(scene) {
                flights.push((flight.clone(), Route::straight(path)));
            } else {
                flights.push((flight.clone(), Route::new(path, stops(scene, flight), &texts, &bounds)));
            }
        }
        let mut picture =
            Self { layout, motion, node_texts, cuts, flights, swarm, spots: Spots::new(), tracks, keys, texts };
        // Labels only keep their places while the nodes do.
        let before = before.filter(|before| before.layout == picture.layout);
        picture.spots = picture.place_labels(scene, selected, fit, before.map(|before| &before.spots));
        if !is_crowded(scene) {
            picture.hide_unnamed_losses(scene.clock.now_us);
        }
        picture
    }

    /// Whether each kind of message has a label, and no label covers anything.
    fn names_each_kind(&self) -> bool {
        let named = self.flights.iter().filter(|(flight, _)| self.spots.contains_key(&flight.id));
        let is_named = |kind: &str| named.clone().any(|(flight, _)| flight.kind == kind);
        self.spots.values().all(|spot| !spot.covers) && self.flights.iter().all(|(flight, _)| is_named(&flight.kind))
    }

    /// Leaves earlier losses to the event list if there's no room to say what was lost.
    fn hide_unnamed_losses(&mut self, now_us: u64) {
        let named = self.flights.iter().filter(|(flight, _)| self.spots.contains_key(&flight.id));
        let kinds: Vec<String> = named.map(|(flight, _)| flight.kind.clone()).collect();
        let is_earlier = |fate: &Fate| matches!(fate, Fate::Lost { at_us, .. } if *at_us < now_us);
        self.flights.retain(|(flight, _)| !is_earlier(&flight.fate) || kinds.contains(&flight.kind));
    }

    pub fn node_texts(&self, scene: &Scene) -> NodeTexts {
        self.node_texts
            .clone()
            .unwrap_or_else(|| NodeTexts::new(scene, &self.layout, Fit::Roomy, &mut self.texts.clone()))
    }

    fn place_labels(&self, scene: &Scene, selected: Option<&Selection>, fit: Fit, old: Option<&Spots>) -> Spots {
        let now = scene.clock.now_us as f64;
        let requests: Vec<LabelRequest<'_>> = label_order(&self.flights, scene, selected)
            .into_iter()
            .map(|((flight, path), rule)| {
                let at = stops(scene, flight).map(|stop| path.at(stop));
                LabelRequest {
                    id: &flight.id,
                    kind: &flight.kind,
                    widths: label_widths(flight, now, self.layout.is_narrow()),
                    at,
                    path: path.line,
                    rule,
                }
            })
            .collect();
        let unlabeled =
            self.flights.iter().filter(|(flight, _)| requests.iter().all(|request| request.id != flight.id));
        let glyphs = unlabeled.map(|flight| position(flight, now));
        let mut obstacles = if fit == Fit::Tight { self.texts.clone() } else { self.obstacles().collect() };
        obstacles.extend(glyphs.map(|at| Rect::around(at, 24.0, 24.0)));
        labels::place(&requests, &obstacles, &self.layout.bounds(), old.unwrap_or(&Spots::new()))
    }

    /// The boxes of everything that doesn't move.
    fn obstacles(&self) -> impl Iterator<Item = Rect> {
        shapes(&self.layout).chain(self.texts.iter().copied()).chain(self.cuts.values().map(|cut| cut.rect))
    }

    /// The boxes that a card or a note shouldn't cover.
    pub fn keep_clear(&self, scene: &Scene, now_us: f64) -> Vec<Rect> {
        let glyphs = self.flights.iter().map(|flight| Rect::around(position(flight, now_us), 40.0, 40.0));
        let labels = self.flights.iter().filter_map(|routed @ (flight, _)| {
            let spot = self.spots.get(&flight.id)?;
            Some(spot.rect_at(position(routed, now_us), label_widths(flight, now_us, self.layout.is_narrow())))
        });
        let late = self.node_texts.is_none().then(|| self.node_texts(scene)).into_iter();
        let late = late.flat_map(|texts| texts.captions.into_values().map(|caption| caption.rect).chain(texts.tallies));
        self.obstacles().chain(late).chain(glyphs).chain(labels).collect()
    }

    /// Where an item is on the stage. `None` if it's no longer there.
    pub fn anchor(&self, selection: &Selection, now_us: f64) -> Option<Point> {
        match selection {
            Selection::Node(id) => Some(self.layout.place(*id)?.at),
            Selection::Link(a, b) => Some(self.layout.link(*a, *b)?.at(0.5)),
            Selection::Message(id) => {
                let flight = self.flights.iter().chain(&self.swarm).find(|(flight, _)| flight.id == *id)?;
                Some(position(flight, now_us))
            }
        }
    }
}

fn is_selected(flight: &FlightView, selected: Option<&Selection>) -> bool {
    matches!(selected, Some(Selection::Message(id)) if *id == flight.id)
}

pub fn is_crowded(scene: &Scene) -> bool {
    scene.flights.len() > CROWD_ABOVE
}

/// How far a message has come now and at the next event.
fn stops(scene: &Scene, flight: &FlightView) -> [f64; 2] {
    let now = scene.clock.now_us;
    [now, scene.clock.next_us.unwrap_or(now)].map(|time| progress(flight, time as f64))
}

/// The boxes of nodes and walls.
fn shapes(layout: &Layout) -> impl Iterator<Item = Rect> {
    layout.places().flat_map(|(_, place)| place.outline()).chain(layout.walls.iter().map(|wall| wall.rect))
}

/// The boxes of the text that only has one possible place: names, pills, queues, titles, and sizes of sides.
fn fixed_texts(scene: &Scene, layout: &Layout) -> Vec<Rect> {
    let names = layout.places().map(|(_, place)| name_rect(place));
    let pills = scene
        .nodes
        .iter()
        .filter_map(|node| Some(pill_rect(&pill_words(node, layout)?, layout.place(node.id)?, &layout.bounds())));
    let queues = scene.nodes.iter().filter(|node| node.queue.is_some()).filter_map(|node| layout.place(node.id));
    let title = |(words, at): &(Text, Point)| Rect {
        left: at.x,
        top: at.y - 12.0,
        width: text_width(&say(words), 12.0, false),
        height: 16.0,
    };
    let counts = side_counts(layout).into_iter().map(|(_, rect)| rect);
    names.chain(pills).chain(queues.map(queue_rect)).chain(layout.titles.iter().map(title)).chain(counts).collect()
}

/// Returns the keys on the ring, and adds the boxes of their names to `texts`.
fn keys_on_ring(layout: &Layout, texts: &mut Vec<Rect>) -> Vec<KeyMark> {
    let mark = |(name, at): &(String, Point)| {
        let letter = Rect::around(*at, 8.0, 11.0);
        let is_named = name.chars().count() == 1 && letter.covers(&*texts) == 0.0;
        texts.extend(is_named.then_some(letter));
        KeyMark { name: name.clone(), at: *at, is_named }
    };
    layout.ring.iter().flat_map(|ring| &ring.keys).map(mark).collect()
}

fn keys_in_trays(layout: &Layout, captions: &BTreeMap<NodeId, Caption>) -> impl Iterator<Item = KeyMark> {
    let keys = captions.iter().flat_map(|(id, caption)| layout.bucket(*id).iter().zip(tray::points(caption.tray())));
    keys.map(|(name, at)| KeyMark { name: name.clone(), at, is_named: name.chars().count() == 1 })
}

/// Marks the cut links, and adds their text to `texts`. A mark has no text if that would cover another one.
fn cut_marks(scene: &Scene, layout: &Layout, texts: &mut Vec<Rect>) -> BTreeMap<(NodeId, NodeId), CutMark> {
    let isolated = |id: NodeId| scene.nodes.iter().any(|node| node.id == id && node.isolated);
    let has_text = |link: &&LinkView| (link.cut_ab || link.cut_ba) && !isolated(link.a) && !isolated(link.b);
    let quiet = layout.is_narrow() || scene.links.iter().filter(has_text).count() > CUT_WORDS_MAX;
    let mark = |link: &LinkView| {
        let path = layout.link(link.a, link.b)?;
        let mark = |quiet| CutMark::new(link, &path, &scene.nodes, quiet);
        let fits = |rect: Rect| rect.covers(&*texts) + rect.outside(&layout.bounds()) < 1.0;
        let mark = mark(quiet).filter(|mark| mark.text_rect().is_none_or(fits)).or_else(|| mark(true))?;
        texts.extend(mark.text_rect());
        Some(((link.a, link.b), mark))
    };
    // Links that cross a wall don't need their own marks.
    scene.links.iter().filter(|link| !layout.partition.separates(link)).filter_map(mark).collect()
}

/// The messages in the order in which their labels are placed: the selected one, then
/// the next ones to arrive, then the lost ones, latest first. For a crowd, only the first few are returned.
fn label_order<'a>(
    flights: &'a [RoutedFlight],
    scene: &Scene,
    selected: Option<&Selection>,
) -> Vec<(&'a RoutedFlight, LabelRule)> {
    let chosen = |flight: &FlightView| is_selected(flight, selected);
    let mut flights: Vec<&RoutedFlight> = flights.iter().collect();
    flights.compact_sort_by_key(|(flight, _)| match flight.fate {
        _ if chosen(flight) => (0, 0),
        Fate::Lost { at_us, .. } => (2, u64::MAX - at_us),
        _ => (1, flight.due_us),
    });
    if is_crowded(scene) {
        flights.truncate(LABELS_WHEN_CROWDED);
    }
    let mut lost = 0;
    let with_rule = |routed @ (flight, _): &'a RoutedFlight| {
        lost += usize::from(matches!(flight.fate, Fate::Lost { .. }));
        let rule = match lost {
            _ if chosen(flight) => LabelRule::Always,
            0..=LOST_LABELS_MAX => LabelRule::IfItFits,
            _ => LabelRule::IfKindUnlabeled,
        };
        (routed, rule)
    };
    flights.into_iter().map(with_rule).collect()
}
