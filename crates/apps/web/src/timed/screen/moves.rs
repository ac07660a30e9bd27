//! A step's moves. They keep their order for the whole step, and a move that isn't possible now is disabled.

use quorum_kernel::NodeId;
use quorum_lesson::{BudgetItem, Step, controls::Control};
use quorum_scene::{BudgetView, FlightView, LessonView, LinkView, NodeView, PuzzleOutcome, Scene, TaskView};

use crate::{
    files::button_name,
    platform::distinct,
    timed::run::{
        MESSAGE_VERBS, allows, budget_icon, chooses_events, crossing, is_free_play, of_link, verb_label, words_on_node,
    },
};

const NODE_VERBS: [&str; 11] =
    ["invoke", "crash", "restart", "pause", "resume", "isolate", "rejoin", "cut", "heal", "fire", "wipe"];

/// One way to make a move.
#[derive(Clone, Debug, PartialEq)]
pub struct Way {
    /// The cards that the learner chooses for it, in order.
    pub nodes: Vec<NodeId>,
    /// What distinguishes it from other ways with the same cards.
    pub words: String,
    /// The labels of its actions.
    pub labels: Vec<String>,
    /// Whether the learner types a part of the label, in the place of its `*`.
    pub is_typed: bool,
}

/// The thing that a move's button is on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Place {
    /// The letter in hand.
    Letter,
    Node(NodeId),
    /// Each node at which it can start.
    EachNode,
    /// None, so it's below the stage.
    Nowhere,
}

impl Way {
    /// The links that it reconnects, unless it does something else too.
    pub fn healed_links(&self) -> Option<Vec<(NodeId, NodeId)>> {
        let link = |label: &String| {
            let (a, b) = label.strip_prefix("heal ")?.split_once(['|', '>'])?;
            a.parse().ok().zip(b.parse().ok())
        };
        self.labels.iter().map(link).collect()
    }
}

impl Place {
    /// The node that all of a button's actions are about. Of a link's two ends, a person comes first.
    fn of_actions(labels: &[String], nodes: &[NodeId]) -> Self {
        let ends = |label: &String| {
            let names = label.split(' ').nth(1).unwrap_or_default().split(['|', '>']);
            Vec::from_iter(names.filter_map(|name| name.parse::<NodeId>().ok()))
        };
        let mut common = labels.first().map(ends).unwrap_or_default();
        common.retain(|node| nodes.contains(node) && labels.iter().all(|label| ends(label).contains(node)));
        common.iter().find(|node| node.is_client()).or(common.first()).map_or(Self::Nowhere, |node| Self::Node(*node))
    }

    /// The only server that a button's actions name, as in a request to remove it.
    fn of_target(labels: &[String], nodes: &[NodeId]) -> Option<Self> {
        let words = labels.iter().flat_map(|label| label.split([' ', '|', '>']));
        let mut servers = words.filter_map(|word| word.parse::<NodeId>().ok()).filter(|node| !node.is_client());
        let first = servers.next().filter(|node| nodes.contains(node))?;
        servers.all(|other| other == first).then_some(Self::Node(first))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    /// The ID of the lesson's button, or else the verb.
    pub id: String,
    pub place: Place,
    pub icon: Option<&'static str>,
    pub words: String,
    /// How often it can still be made, if that's limited.
    pub left: Option<u32>,
    /// Empty if it isn't possible now.
    pub ways: Vec<Way>,
}

/// What's still open about a move.
#[derive(Debug, PartialEq)]
pub enum Question<'a> {
    Impossible,
    Settled(&'a Way),
    /// Which of `next` follows the cards that are `known`.
    WhichNode {
        known: Vec<NodeId>,
        next: Vec<NodeId>,
    },
    WhichWay(Vec<&'a Way>),
}

impl Move {
    /// What the learner has to say after they've chosen these cards. Nothing is asked that has only one answer.
    pub fn question(&self, chosen: &[NodeId]) -> Question<'_> {
        let ways: Vec<&Way> = self.ways.iter().filter(|way| way.nodes.starts_with(chosen)).collect();
        let next = distinct(ways.iter().filter_map(|way| way.nodes.get(chosen.len()).copied()));
        // Both ends of the only link lead to the same ways.
        let labels_at =
            |node| ways.iter().filter(move |way| way.nodes.get(chosen.len()) == Some(node)).map(|way| &way.labels);
        let makes_no_difference = next.windows(2).all(|pair| labels_at(&pair[0]).eq(labels_at(&pair[1])));
        match (&ways[..], &next[..]) {
            ([], _) => Question::Impossible,
            ([way], _) if !way.is_typed => Question::Settled(way),
            (_, []) => Question::WhichWay(ways),
            (_, [first, ..]) if makes_no_difference => self.question(&[chosen, &[*first]].concat()),
            _ => Question::WhichNode { known: chosen.to_vec(), next },
        }
    }

    /// The verb of its first action, or else its ID.
    pub fn verb(&self) -> &str {
        self.ways.first().and_then(|way| way.labels.first()).map_or(&self.id, |label| verb_of(label))
    }

    /// Whether the move can start at this card.
    pub fn is_on(&self, node: NodeId) -> bool {
        self.ways.iter().any(|way| way.nodes.first() == Some(&node))
    }
}

/// The step's verbs that have neither a button of the lesson nor a dial.
fn verbs(lesson: &LessonView, step: &Step) -> Vec<String> {
    let buttons = step.frame.puzzle.iter().flat_map(|puzzle| &puzzle.buttons);
    let dials = (!step.frame.dials.is_empty()).then_some("invoke");
    let taken: Vec<&str> = buttons.flat_map(|button| &button.acts).map(|act| verb_of(act)).chain(dials).collect();
    let all = || MESSAGE_VERBS.iter().chain(&NODE_VERBS).map(|verb| (*verb).to_owned()).collect();
    let mut verbs: Vec<String> = lesson.controls.clone().unwrap_or_else(all);
    verbs.retain(|verb| !taken.contains(&verb.as_str()));
    if lesson.puzzle.is_none() && ["cut", "heal"].iter().all(|verb| allows(Some(&verbs), verb)) {
        verbs.push("cross".to_owned());
    }
    verbs
}

/// The moves, for the message `in_hand`. If the board `is_about_servers`, a request is on the server that it names.
pub fn list(scene: &Scene, step: &Step, in_hand: Option<&FlightView>, is_about_servers: bool) -> Vec<Move> {
    let Some(lesson) = scene.lesson.as_ref().filter(|it| it.puzzle.is_some() || is_free_play(it)) else {
        return Vec::new();
    };
    // The list of manual mode has all moves.
    if chooses_events(scene) {
        return Vec::new();
    }
    let is_open = lesson.puzzle.as_ref().is_none_or(|puzzle| puzzle.outcome == PuzzleOutcome::Open);
    let nodes = Vec::from_iter(scene.nodes.iter().map(|node| node.id));
    let named = lesson.puzzle.iter().flat_map(|puzzle| &puzzle.buttons).map(|button| {
        let is_possible = is_open && !button.actions.is_empty();
        let ways = Vec::from_iter(is_possible.then(|| way(&[], String::new(), button.actions.clone())));
        let declared = step.frame.puzzle.iter().flat_map(|puzzle| &puzzle.buttons).find(|own| own.id == button.id);
        let labels = declared.map_or(&[][..], |own| &own.acts);
        let target = Place::of_target(labels, &nodes).filter(|_| is_about_servers);
        let place = target.unwrap_or_else(|| Place::of_actions(labels, &nodes));
        Move { id: button.id.clone(), place, icon: None, words: button_name(&button.id), left: None, ways }
    });
    let of_verb = |verb: String| {
        let kind = (verb != "cross").then(|| BudgetItem::of_verb(&verb)).flatten().map(BudgetItem::word);
        let line = budget(lesson).iter().find(|line| Some(line.kind.as_str()) == kind);
        let is_possible = is_open && (verb == "cross" || allows(scene.allowed_verbs(), &verb));
        Move {
            place: if MESSAGE_VERBS.contains(&verb.as_str()) { Place::Letter } else { Place::EachNode },
            icon: Some(budget_icon(kind)),
            words: match &lesson.puzzle {
                Some(puzzle) if verb == "delay" => t!("screen-delay", ms = puzzle.delay_ms),
                _ => verb_label(&verb),
            },
            left: line.map(|line| line.of.saturating_sub(line.used)),
            ways: if is_possible { ways(scene, &verb, in_hand) } else { Vec::new() },
            id: verb,
        }
    };
    verbs(lesson, step).into_iter().map(of_verb).chain(named).collect()
}

fn budget(lesson: &LessonView) -> &[BudgetView] {
    match (&lesson.puzzle, &lesson.task) {
        (Some(puzzle), _) => &puzzle.budget,
        (None, TaskView::Break { budget, .. }) => budget,
        _ => &[],
    }
}

fn verb_of(label: &str) -> &str {
    label.split(' ').next().unwrap_or_default()
}

fn way(nodes: &[NodeId], words: String, labels: Vec<String>) -> Way {
    Way { nodes: nodes.to_vec(), words, labels, is_typed: false }
}

fn ways(scene: &Scene, verb: &str, in_hand: Option<&FlightView>) -> Vec<Way> {
    match verb {
        _ if MESSAGE_VERBS.contains(&verb) => in_hand.map(|it| on_message(scene, verb, it)).unwrap_or_default(),
        "cut" | "heal" => on_links(&scene.links, verb),
        _ => scene.nodes.iter().flat_map(|node| on_node(scene, verb, node)).collect(),
    }
}

pub fn on_message(scene: &Scene, verb: &str, flight: &FlightView) -> Vec<Way> {
    let of_control = |Control { label, is_typed }| {
        let ms = label.rsplit(' ').next().and_then(|span| span.strip_suffix("ms")?.parse::<u32>().ok());
        let words = if is_typed { Some(t!("card-delay")) } else { ms.map(|ms| t!("button-delay", ms = ms)) };
        Way { is_typed, ..way(&[], words.unwrap_or_default(), vec![label]) }
    };
    scene.on_message(verb, flight).into_iter().map(of_control).collect()
}

/// The learner chooses a link by its ends, in either order.
fn on_links(links: &[LinkView], verb: &str) -> Vec<Way> {
    let actions = |link: &LinkView| of_link(link).into_iter().filter(|action| verb_of(&action.label) == verb);
    let of_ends = |link: &LinkView| {
        let orders = [vec![link.a, link.b], vec![link.b, link.a]];
        let own = |ends: &Vec<NodeId>| Vec::from_iter(actions(link).map(|it| way(ends, it.words, vec![it.label])));
        Vec::from_iter(orders.iter().flat_map(own))
    };
    links.iter().flat_map(of_ends).collect()
}

pub fn on_node(scene: &Scene, verb: &str, node: &NodeView) -> Vec<Way> {
    if verb == "cross" {
        return Vec::from_iter(crossing(scene, node.id).map(|labels| way(&[node.id], String::new(), labels)));
    }
    let of_control = |control: Control| Way {
        nodes: vec![node.id],
        words: words_on_node(node, &control),
        labels: vec![control.label],
        is_typed: control.is_typed,
    };
    scene.on_node(verb, node).into_iter().map(of_control).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(links: &[(u8, u8)]) -> Move {
        let link =
            |(a, b): &(u8, u8)| LinkView { a: NodeId::server(*a), b: NodeId::server(*b), cut_ab: false, cut_ba: false };
        let ways = on_links(&Vec::from_iter(links.iter().map(link)), "cut");
        Move { id: "cut".to_owned(), place: Place::EachNode, icon: None, words: String::new(), left: None, ways }
    }

    fn labels(question: Question<'_>) -> Vec<&str> {
        let Question::WhichWay(ways) = question else { panic!("{question:?}") };
        ways.iter().map(|way| way.labels[0].as_str()).collect()
    }

    #[test]
    fn a_link_is_chosen_by_its_ends_and_then_its_direction() {
        let ([n1, n2, n3], star) = ([1, 2, 3].map(NodeId::server), cut(&[(1, 2), (1, 3)]));
        assert_eq!(star.question(&[]), Question::WhichNode { known: vec![], next: vec![n1, n2, n3] });
        assert_eq!(star.question(&[n1]), Question::WhichNode { known: vec![n1], next: vec![n2, n3] });
        assert_eq!(labels(star.question(&[n1, n3])), ["cut n1|n3", "cut n1>n3", "cut n3>n1"]);
        assert_eq!(star.question(&[n2, n3]), Question::Impossible);
    }

    #[test]
    fn a_button_is_on_the_node_that_all_its_actions_are_about() {
        let nodes = [NodeId::server(1), NodeId::server(2), NodeId::server(3), NodeId::client(1)];
        let place = |labels: &str| Place::of_actions(&Vec::from_iter(labels.split("; ").map(str::to_owned)), &nodes);
        assert_eq!(place("crash n2; restart n2"), Place::Node(nodes[1]));
        assert_eq!(place("cut n1|n3; cut n2>n3"), Place::Node(nodes[2]));
        assert_eq!(place("cut n1|c1"), Place::Node(nodes[3]));
        for labels in ["crash n1; crash n2", "crash n9", "crash *", "heal"] {
            assert_eq!(place(labels), Place::Nowhere, "{labels}");
        }
    }

    #[test]
    fn a_request_can_be_on_the_only_server_that_it_names() {
        let nodes = [NodeId::server(1), NodeId::server(2), NodeId::client(1)];
        let place = |labels: &str| Place::of_target(&Vec::from_iter(labels.split("; ").map(str::to_owned)), &nodes);
        assert_eq!(place("invoke c1 work n2 20; invoke c1 visit"), Some(Place::Node(nodes[1])));
        for labels in ["invoke c1 visit", "invoke c1 leave n1; invoke c1 leave n2", "invoke c1 leave n9"] {
            assert_eq!(place(labels), None, "{labels}");
        }
    }

    #[test]
    fn a_way_only_repairs_links_if_it_does_nothing_else() {
        let links = |labels: &[&str]| {
            way(&[], String::new(), labels.iter().map(|it| (*it).to_owned()).collect()).healed_links()
        };
        let [n1, n2, n3] = [1, 2, 3].map(NodeId::server);
        assert_eq!(links(&["heal n1|n2", "heal n3>n1"]), Some(vec![(n1, n2), (n3, n1)]));
        assert_eq!(links(&["heal n1|n2", "crash n1"]), None);
    }

    #[test]
    fn nothing_is_asked_that_has_only_one_answer() {
        assert_eq!(labels(cut(&[(1, 2), (1, 3)]).question(&[NodeId::server(2)]))[0], "cut n1|n2");
        assert_eq!(labels(cut(&[(1, 2)]).question(&[])), ["cut n1|n2", "cut n1>n2", "cut n2>n1"]);
        assert!(cut(&[(1, 2)]).is_on(NodeId::server(2)));
    }
}
