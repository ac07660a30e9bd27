//! The actions that the learner can use in the open step of a lesson. The page hides the others, and the engine refuses
//! them.

use std::sync::Arc;

use quorum_kernel::{
    NodeId,
    inspect::{Item, Picture},
};
use quorum_scene::{
    Fate, FlightView, LessonView, NodeView, OpenView, PictureView, PropertyMode, PropertyView, PuzzleOutcome,
    PuzzleView, Scene, TaskView, ViewBody,
};

use super::selection::Selection;

pub const MESSAGE_VERBS: [&str; 4] = ["drop", "duplicate", "delay", "deliver"];

pub fn node_of(scene: &Scene, id: NodeId) -> Option<&NodeView> {
    scene.nodes.iter().find(|node| node.id == id)
}

pub fn is_isolated(scene: &Scene, id: NodeId) -> bool {
    node_of(scene, id).is_some_and(|node| node.isolated)
}

/// The first property that should always hold, but doesn't.
pub fn broken_property(scene: &Scene) -> Option<&PropertyView> {
    scene.properties.iter().find(|property| property.mode == PropertyMode::Always && !property.holds)
}

/// Whether the answer to a question about the run is open.
pub fn has_answer(scene: &Scene) -> bool {
    scene.why.is_some() || scene.without.is_some()
}

/// The open step's task.
pub fn task_of(scene: &Scene) -> Option<&TaskView> {
    Some(&scene.lesson.as_ref()?.task)
}

/// The open step, if it's a puzzle.
pub fn puzzle_of(scene: &Scene) -> Option<&PuzzleView> {
    scene.lesson.as_ref()?.puzzle.as_ref()
}

/// The protocol's picture of the moment at the cursor.
pub fn picture(scene: &Scene) -> Option<&Picture> {
    Some(&scene.cards.as_ref()?.picture.as_ref()?.picture)
}

/// The open view, if it's the protocol's picture.
pub fn picture_of(scene: &Scene) -> Option<(&OpenView, &PictureView)> {
    let view = scene.view.as_ref()?;
    if let ViewBody::Picture(picture) = &view.body { Some((view, picture)) } else { None }
}

/// Whether the learner makes moves in this step, but time doesn't wait for them as in a puzzle.
pub fn is_free_play(lesson: &LessonView) -> bool {
    lesson.puzzle.is_none() && matches!(lesson.task, TaskView::Reach { .. } | TaskView::Break { .. } | TaskView::Write)
}

/// Whether the learner chooses each event in the open step. A step that has no use for manual mode ends it.
pub fn chooses_events(scene: &Scene) -> bool {
    scene.actions.is_some() && scene.lesson.as_ref().is_some_and(|it| it.manual == Some(true) || is_free_play(it))
}

/// Whether the open step runs in real time. Outside lessons, load does, unless the learner chooses each event.
pub fn is_real_time(scene: &Scene) -> bool {
    scene.lesson.as_ref().map_or(scene.load.is_some() && scene.actions.is_none(), |lesson| lesson.real_time)
}

/// The message in the learner's hand while time stands still: the selected one, or else the one that waits.
pub fn in_hand<'a>(scene: &'a Scene, selected: Option<&Selection>) -> Option<&'a FlightView> {
    let waiting = puzzle_of(scene).and_then(|puzzle| puzzle.held.as_ref());
    let id = if let Some(Selection::Message(id)) = selected { Some(id) } else { waiting }?;
    let mut flights = scene.flights.iter().map(|flight| &**flight);
    flights.find(|flight| flight.id == *id && matches!(flight.fate, Fate::Flying | Fate::Held))
}

/// Whether the open step is a challenge in which the learner has a move left.
pub fn can_move(scene: &Scene) -> bool {
    let Some(lesson) = &scene.lesson else { return false };
    let Some(puzzle) = &lesson.puzzle else {
        return is_free_play(lesson) && !lesson.settled && lesson.task != TaskView::Write;
    };
    let has_buttons = puzzle.buttons.iter().any(|button| !button.actions.is_empty());
    puzzle.outcome == PuzzleOutcome::Open && (has_buttons || !puzzle.verbs.is_empty())
}

/// Whether the learner has a move left on a message.
pub fn can_move_letters(scene: &Scene) -> bool {
    let is_their_turn = scene.lesson.as_ref().is_none_or(|lesson| lesson.puzzle.is_some() || is_free_play(lesson));
    is_their_turn && MESSAGE_VERBS.iter().any(|verb| allows(scene.allowed_verbs(), verb))
}

/// Whether a message between cards is too common to be read, such as a heartbeat. A client's messages never are.
pub fn is_routine(scene: &Scene, flight: &FlightView) -> bool {
    let cards = scene.cards.as_ref().filter(|cards| !cards.letters.contains(&flight.kind));
    let picture = cards.and_then(|cards| cards.picture.as_ref());
    let is_hidden = picture.is_some_and(|picture| picture.messages.iter().all(|(id, _)| *id != flight.id));
    is_hidden && !flight.from.is_client() && !flight.to.is_client()
}

/// Whether the open step's cards leave out a field, a timer, the `details` or what was `lost`.
pub fn is_hidden(scene: &Scene, part: &str) -> bool {
    scene.cards.iter().flat_map(|cards| &cards.hides).any(|hidden| hidden == part)
}

/// Something of a client's that a node has lost since the last move.
pub fn lost_request(scene: &Scene) -> Option<(NodeId, &Item)> {
    let (Picture::Logs { logs: shelves, .. } | Picture::Shelves(shelves)) = picture(scene)? else { return None };
    let mut lost = shelves.iter().flat_map(|shelf| shelf.lost.iter().map(|item| (shelf.node, item)));
    lost.find(|(_, item)| item.owner.is_some_and(NodeId::is_client))
}

/// Whether time next stops for a letter that the puzzle holds, before anything else happens.
pub fn holds_letter_next(scene: &Scene) -> bool {
    let Some((next_us, event)) = scene.clock.next_us.zip(scene.next.first()) else { return false };
    let is_halfway = |flight: &Arc<FlightView>| {
        flight.fate == Fate::Flying && (flight.sent_us.midpoint(flight.due_us)..flight.due_us).contains(&next_us)
    };
    puzzle_of(scene).is_some()
        && can_move_letters(scene)
        && next_us < event.time_us
        && scene.flights.iter().any(is_halfway)
}

/// Whether an action is allowed. Only its verb counts, which is the first word of its label.
pub fn allows(allowed: Option<&[String]>, label: &str) -> bool {
    let verb = label.split(' ').next().unwrap_or_default();
    allowed.is_none_or(|allowed| allowed.iter().any(|other| other == verb))
}

/// The nodes that the learner can click to answer the open prediction. That works for answers whose ID is a node's name.
pub fn answer_nodes(scene: &Scene) -> Vec<NodeId> {
    let Some(TaskView::Predict { answers, verdict: None, running: false, .. }) = task_of(scene) else {
        return Vec::new();
    };
    let nodes: Vec<NodeId> = answers.iter().filter_map(|answer| answer.parse().ok()).collect();
    // A single marked node would look like a hint.
    if nodes.len() > 1 { nodes } else { Vec::new() }
}

/// Variants as a scenario names them. If two change the same rule, the later one counts, so their order is the protocol's.
pub fn join_variants(protocol: &str, chosen: &[String]) -> Option<String> {
    let known = quorum_protocol_list::listing(protocol)?.view.mutants.into_iter().map(|(id, _)| id);
    let ids = Vec::from_iter(known.filter(|id| chosen.contains(id)));
    (!ids.is_empty()).then(|| ids.join("+"))
}

/// A sentence that lists the allowed actions.
pub fn allowed_actions_text(allowed: &[String]) -> String {
    if allowed.is_empty() {
        return t!("controls-none");
    }
    let words: Vec<_> = allowed.iter().map(|verb| verb_label(verb)).collect();
    t!("controls-some", verbs = words.join(&t!("list-between")))
}

/// The icon of a kind of move in a budget. Repairs have no kind.
pub fn budget_icon(kind: Option<&str>) -> &'static str {
    match kind {
        Some("crashes") => "power",
        Some("wipes") => "wipe",
        Some("drops") => "drop",
        Some("duplicates") => "duplicate",
        Some("cuts") => "cut",
        Some("pauses") => "pause",
        Some("clocks") => "clock",
        Some("deliveries") => "forward",
        Some("delays" | "fires") => "timer",
        Some(_) => "client",
        None => "heal",
    }
}

/// The text of the button for a verb.
pub fn verb_label(verb: &str) -> String {
    match verb {
        "deliver" => t!("button-deliver"),
        "drop" => t!("button-drop"),
        "duplicate" => t!("button-duplicate"),
        "delay" => t!("card-delay-do"),
        "fire" => t!("act-fire"),
        "invoke" => t!("act-request"),
        "crash" => t!("act-crash"),
        "wipe" => t!("act-wipe"),
        "restart" => t!("act-restart"),
        "pause" => t!("act-pause"),
        "resume" => t!("act-resume"),
        "cut" => t!("move-cut"),
        "cross" => t!("screen-cross"),
        "heal" => t!("button-heal"),
        "isolate" => t!("act-isolate"),
        "clock" => t!("act-clock"),
        "rejoin" => t!("act-rejoin"),
        // An action without a button is called by its verb.
        other => other.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_verb_decides_whether_an_action_is_allowed() {
        let allowed = ["drop".to_owned(), "crash".to_owned()];
        assert!(allows(None, "wipe n1"));
        assert!(allows(Some(&allowed), "crash n1"));
        assert!(!allows(Some(&allowed), "crashes n1"));
        assert!(!allows(Some(&[]), "crash n1"));
    }
}
