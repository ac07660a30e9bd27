//! The verbs that a level can have, and their names.

use quorum_board::{Game, Screen, frame::Verb};
use quorum_kernel::{NodeId, Text};
use quorum_lesson::BoardRun;
use quorum_scene::i18n::{name, say};

use crate::t;

/// The verbs to choose from: the general ones, the game's verbs for people, and those that the run has already.
pub fn offered_verbs<'a>(game: &'a Game, run: &'a BoardRun) -> Vec<&'a str> {
    let in_game = || game.steps.iter().filter_map(|step| step.level()).flat_map(|level| level.verbs.keys());
    let is_general = |word: &&str| {
        !["request", "wait", "set-back", "set-ahead"].contains(word) || in_game().any(|verb| verb == word)
    };
    let names_person =
        |verb: &&String| verb.split(' ').nth(1).and_then(|it| it.parse().ok()).is_some_and(NodeId::is_client);
    let for_people = in_game().filter(names_person).filter(|verb| run.has_nodes_in(game, verb));
    let general = Verb::ALL.iter().map(|(_, word)| *word).filter(is_general);
    let mut verbs = Vec::new();
    for verb in general.chain(for_people.chain(&run.verbs).map(String::as_str)) {
        if !verbs.contains(&verb) {
            verbs.push(verb);
        }
    }
    verbs
}

/// A request has the words of its button, while the board shows that.
pub fn verb_words(verb: &str, screen: Option<&Screen>) -> String {
    let mut offers = screen.and_then(|screen| screen.frames.last()).into_iter().flat_map(|frame| &frame.moves);
    let (word, rest) = verb.split_once(' ').unwrap_or((verb, ""));
    let (node, request) = rest.split_once(' ').unwrap_or((rest, ""));
    let action = match word {
        "request" if let Some(offer) = offers.find(|it| it.label.split(" at ").next() == Some(verb)) => {
            say(&offer.words)
        }
        "let-go" => t!("runs-verb-let-go"),
        "request" => request.split(' ').map(name).collect::<Vec<_>>().join(" "),
        "timeout" => t!("runs-verb-timeout"),
        "interrupt" => t!("board-crash-during"),
        _ => say(&Text::new(format!("board-verb-{word}"))),
    };
    if node.is_empty() { action } else { t!("runs-verb-of", who = name(node), action = action) }
}
