//! Other protocols that run side by side with the lesson's own, in the same cluster with the same faults.

use std::collections::BTreeMap;

use quorum_kernel::{Arg, NodeId, Options, Program, Text};
use quorum_sim::{Scenario, ScriptedAction};
use serde::{Deserialize, Serialize};

use super::{Lesson, LessonFault, Move, StepTask, quoted, shape::check_count};

/// The maximum number of other protocols. Five clusters fit on a screen.
const COMPARISONS_MAX: usize = 4;
/// The maximum number of requests to translate.
const REQUESTS_MAX: usize = 20;

/// Another protocol that runs side by side with the lesson's own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Comparison {
    /// Its ID.
    pub protocol: String,
    /// Its number of servers, if that differs from the lesson's.
    #[serde(default)]
    pub servers: Option<u8>,
    /// Its settings: `{"fencing": 0}`.
    #[serde(default)]
    pub options: Options,
    /// Translates client requests into this protocol's requests: `{"put x 1": "propose A"}`. Other requests are sent
    /// unchanged.
    #[serde(default)]
    pub requests: BTreeMap<String, String>,
    /// Directs actions to the node that has the same role here: with `{"n3": "n1"}`, `crash n3` crashes n1.
    #[serde(default)]
    pub nodes: BTreeMap<NodeId, NodeId>,
}

impl Comparison {
    /// The scenario for this protocol: the same clients, seed, network, clocks and script as in the lesson's own run.
    pub fn scenario(&self, own: &Scenario) -> Scenario {
        let translate = |line: &ScriptedAction| ScriptedAction { action: self.translate(&line.action), ..line.clone() };
        Scenario {
            protocol: self.protocol.clone(),
            servers: self.servers.unwrap_or(own.servers),
            mutant: None,
            options: self.options.clone(),
            script: own.script.iter().map(translate).collect(),
            ..own.clone()
        }
    }

    /// Translates an action from the lesson's own run for this protocol.
    pub fn translate(&self, action: &str) -> String {
        if let Some((client, request)) = action.strip_prefix("invoke ").and_then(|rest| rest.split_once(' ')) {
            return format!("invoke {client} {}", self.requests.get(request).map_or(request, String::as_str));
        }
        const AFTER_NAME: [char; 3] = [' ', '|', '>'];
        let translate_part = |part: &str| {
            let (name, end) = part.split_at(part.trim_end_matches(AFTER_NAME).len());
            let other = name.parse().ok().and_then(|node| self.nodes.get(&node));
            other.map_or_else(|| part.to_owned(), |other| format!("{other}{end}"))
        };
        action.split_inclusive(AFTER_NAME).map(translate_part).collect()
    }
}

impl LessonFault {
    /// The fault of a lesson that names the protocol `id` at `place`, although it can only choose from `known`.
    pub fn unknown_protocol(place: &str, id: &str, known: &[&str]) -> Self {
        let known: Arg = known.iter().copied().collect();
        Self {
            place: place.to_owned(),
            problem: Text::new("json-protocol").with("id", quoted(id)).with("known", known),
        }
    }
}

impl Lesson {
    /// Checks that the lesson only names protocols that exist.
    ///
    /// # Errors
    /// The place of the first ID that isn't one of `known`.
    pub fn check_protocols(&self, known: &[&str]) -> Result<(), LessonFault> {
        let own = &self.scenario.protocol;
        if !known.contains(&own.as_str()) && own != Program::PROTOCOL {
            return Err(LessonFault::unknown_protocol("scenario.protocol", own, known));
        }
        let Some(index) = self.comparisons.iter().position(|other| !known.contains(&other.protocol.as_str())) else {
            return Ok(());
        };
        Err(LessonFault::unknown_protocol(
            &format!("beside[{index}].protocol"),
            &self.comparisons[index].protocol,
            known,
        ))
    }

    /// Checks the list of other protocols. If there are any, only a puzzle can have actions: the other runs repeat a
    /// learner's moves, but the check doesn't play them there.
    pub(super) fn check_comparisons(&self) -> Result<(), LessonFault> {
        check_count("beside", 0, COMPARISONS_MAX, self.comparisons.len())?;
        for (index, comparison) in self.comparisons.iter().enumerate() {
            let at = |name: &str| format!("beside[{index}].{name}");
            let others = self.comparisons[..index].iter().map(|other| &other.protocol).chain([&self.scenario.protocol]);
            if others.into_iter().any(|other| *other == comparison.protocol) {
                let problem = Text::new("json-twice").with("id", comparison.protocol.as_str());
                return Err(LessonFault::new(at("protocol"), problem));
            }
            check_count(&at("requests"), 0, REQUESTS_MAX, comparison.requests.len())?;
        }
        for (index, step) in self.steps.iter().enumerate().filter(|_| !self.comparisons.is_empty()) {
            let has_actions = |moves: &[Move]| moves.iter().any(|one| matches!(one, Move::Act(_)));
            let own = step.frame.start.as_deref().is_some_and(has_actions)
                || step.frame.puzzle.is_none() && step.script().is_some_and(|(_, moves)| has_actions(moves));
            if own || matches!(step.ask, StepTask::Break { .. } | StepTask::Search { .. }) {
                return Err(LessonFault::new(self.place_of(index), Text::new("json-comparison-actions")));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actions_go_to_the_nodes_with_the_same_roles() {
        let json = r#"{"protocol": "zab", "nodes": {"n1": "n3", "n3": "n1"}, "requests": {"lock": "put n1 1"}}"#;
        let comparison: Comparison = serde_json::from_str(json).expect("a comparison");
        let actions = ["cut n1|n3", "drop n10>n3 Vote#1", "clock n1 +5ms", "invoke c1 lock"];
        let expected = ["cut n3|n1", "drop n10>n1 Vote#1", "clock n3 +5ms", "invoke c1 put n1 1"];
        assert_eq!(actions.map(|action| comparison.translate(action)), expected);
    }

    #[test]
    fn other_protocols_get_the_same_faults_and_their_own_requests() {
        let lesson = include_str!("../../../../../lessons/consensus-compared/lesson.json");
        let lesson = Lesson::parse(lesson).expect("a lesson");
        let own = &lesson.scenario;
        for comparison in &lesson.comparisons {
            let scenario = comparison.scenario(own);
            assert_eq!(scenario.protocol, comparison.protocol);
            assert_eq!((scenario.seed, scenario.servers, scenario.clients), (own.seed, own.servers, own.clients));
            assert_eq!(scenario.script.len(), own.script.len());
            for (line, other) in own.script.iter().zip(&scenario.script) {
                assert_eq!(line.at_us, other.at_us);
                let (client, lesson_request) =
                    line.action.strip_prefix("invoke ").and_then(|rest| rest.split_once(' ')).unzip();
                match lesson_request.and_then(|lesson_request| comparison.requests.get(lesson_request)) {
                    Some(words) => assert_eq!(other.action, format!("invoke {} {words}", client.expect("a client"))),
                    None => assert_eq!(other.action, line.action),
                }
            }
        }
        assert!(lesson.comparisons.iter().any(|comparison| !comparison.requests.is_empty()));
    }
}
