//! A puzzle's moves. They keep their order for the whole step, and a move that isn't possible now is disabled.

use quorum_kernel::NodeId;
use quorum_lesson_core::{BudgetItem, Puzzle};
use quorum_scene_core::{FlightView, NodeView, PuzzleOutcome, Scene, i18n::name};

use crate::{
    controls::{allows, budget_label, puzzle_of, verb_label},
    stage::{StageAction, of_held_message, of_node},
    t,
};

/// What pressing a move's button does.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Performs the actions with these labels.
    Act(Vec<String>),
    /// Asks which of these nodes is meant. Each has the label of its action.
    Aim(Vec<(NodeId, String)>),
    Nothing,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Move {
    /// The ID of the lesson's button, or else the verb.
    pub id: String,
    pub icon: Option<&'static str>,
    pub words: String,
    /// How often it can still be made, if that's limited.
    pub left: Option<u32>,
    pub effect: Effect,
}

/// The moves, for the message `in_hand` and the `selected` node.
pub fn list(scene: &Scene, rules: &Puzzle, in_hand: Option<&FlightView>, selected: Option<NodeId>) -> Vec<Move> {
    let (Some(lesson), Some(puzzle)) = (&scene.lesson, puzzle_of(scene)) else { return Vec::new() };
    let is_open = puzzle.outcome == PuzzleOutcome::Open;
    let named = puzzle.buttons.iter().map(|button| {
        let effect =
            if is_open && !button.actions.is_empty() { Effect::Act(button.actions.clone()) } else { Effect::Nothing };
        Move { id: button.id.clone(), icon: None, words: name(&button.id), left: None, effect }
    });
    let has_button = |verb: &str| rules.buttons.iter().flat_map(|button| &button.acts).any(|act| has_verb(act, verb));
    let of_verb = |verb: &String| {
        let kind = BudgetItem::of_verb(verb).map(BudgetItem::word);
        let line = puzzle.budget.iter().find(|line| Some(line.kind.as_str()) == kind);
        let is_possible = is_open && allows(Some(&puzzle.verbs), verb);
        let on_message = in_hand.and_then(|flight| label_of(of_held_message(flight, puzzle), verb));
        // Crashing a person is rarely the point.
        let on_node =
            |node: &NodeView| Some((node.id, label_of(of_node(node), verb).filter(|_| !node.id.is_client())?));
        let targets: Vec<_> = scene.nodes.iter().filter_map(on_node).collect();
        let words = if verb == "delay" { t!("button-delay", ms = puzzle.delay_ms) } else { verb_label(verb) };
        let (words, effect) = match (on_message, targets.iter().find(|(node, _)| Some(*node) == selected)) {
            _ if !is_possible => (words, Effect::Nothing),
            (Some(label), _) => (words, Effect::Act(vec![label])),
            (None, Some((node, label))) => {
                (t!("screen-move-on", verb = words, node = *node), Effect::Act(vec![label.clone()]))
            }
            (None, None) if targets.is_empty() => (words, Effect::Nothing),
            (None, None) => (t!("screen-move-aim", verb = words), Effect::Aim(targets)),
        };
        let icon = kind.map_or("heal", |kind| budget_label(kind).0);
        Move {
            id: verb.clone(),
            icon: Some(icon),
            words,
            left: line.map(|line| line.of.saturating_sub(line.used)),
            effect,
        }
    };
    lesson.controls.iter().flatten().filter(|verb| !has_button(verb)).map(of_verb).chain(named).collect()
}

fn has_verb(label: &str, verb: &str) -> bool {
    label.split(' ').next() == Some(verb)
}

fn label_of(actions: Vec<StageAction>, verb: &str) -> Option<String> {
    actions.into_iter().flat_map(|action| action.labels).find(|label| has_verb(label, verb))
}
