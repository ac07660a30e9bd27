//! Protocols and conditions without their types. Apart from the schema, nothing else in this crate is compiled per protocol.

use core::fmt;
use std::rc::Rc;

use quorum_game::{AnyBoard, Game};
use quorum_kernel::{CompactCollect, LabProtocol, Text};
use quorum_lesson::{Lesson, LessonFault};
use quorum_sim::{
    BadScenario, History, ProtocolInfo, Run, Scenario,
    run_condition::{ParseCondition, RunCondition, parse_condition},
};
use serde_json::Value;

use crate::games;

type CheckGame = fn(&'static ProtocolInfo, AnyBoard, &Lesson, &Game) -> Vec<LessonFault>;

/// Any protocol, as lessons see it.
#[derive(Clone, Debug)]
pub struct AnyProtocol {
    /// The protocol's ID.
    pub id: &'static str,
    /// What it declares.
    pub info: &'static ProtocolInfo,
    /// Its board, if the program can play games.
    board: Option<AnyBoard>,
    /// The check of its games. It's a pointer, so that only programs with a board contain that code.
    pub(crate) check_game: Option<CheckGame>,
    parse_condition: ParseCondition,
}

impl AnyProtocol {
    /// Describes the protocol `P`.
    pub fn of<P: LabProtocol>() -> Self {
        Self::from_parts(ProtocolInfo::of::<P>(), parse_condition::<P>)
    }

    /// The same from the parts that a family has compiled.
    pub fn from_parts(info: &'static ProtocolInfo, parse_condition: ParseCondition) -> Self {
        Self { id: info.id, info, board: None, check_game: None, parse_condition }
    }

    /// Lets the check and the grader play this protocol's games.
    #[must_use]
    pub fn with_board(self, board: AnyBoard) -> Self {
        Self { board: Some(board), check_game: Some(games::check), ..self }
    }

    /// Its board.
    ///
    /// # Errors
    /// If it has none.
    pub fn board(&self) -> Result<AnyBoard, LessonFault> {
        self.board.ok_or_else(|| LessonFault::new("scenario.protocol", Text::new("level-no-board").with("id", self.id)))
    }

    /// Creates a history without events.
    ///
    /// # Errors
    /// If the scenario isn't valid.
    pub fn start(&self, scenario: &Scenario) -> Result<History, BadScenario> {
        History::of(self.info, scenario.clone())
    }

    /// Parses a condition, such as `{"down": {"node": "n1"}}`.
    ///
    /// # Errors
    /// If it's neither one of the protocol's conditions nor a general one.
    pub fn condition(&self, json: &Value) -> serde_json::Result<AnyCondition> {
        let parse = self.parse_condition;
        parse(json).or_else(|error| parse(&with_quotes(json)).map_err(|_| error)).map(AnyCondition)
    }
}

/// Puts quotes around keys and values that were written as numbers.
fn with_quotes(json: &Value) -> Value {
    let field = |(name, value): (&String, &Value)| match value {
        Value::Number(number) if ["key", "value", "command", "post"].contains(&name.as_str()) => {
            (name.clone(), number.to_string().into())
        }
        _ => (name.clone(), with_quotes(value)),
    };
    match json {
        Value::Array(items) => items.iter().map(with_quotes).collect(),
        Value::Object(fields) => Value::Object(fields.iter().map(field).compact_collect()),
        _ => json.clone(),
    }
}

/// A [`Condition`](quorum_kernel::Condition) of any protocol. Its methods panic if they get a run of another protocol.
#[derive(Clone)]
pub struct AnyCondition(Rc<dyn RunCondition>);

impl AnyCondition {
    /// Whether the condition is true in a run.
    pub fn holds(&self, run: &Run) -> bool {
        self.0.holds_in(run)
    }

    /// How close the condition is to being true, if the protocol can tell.
    pub fn progress(&self, run: &Run) -> Option<Text> {
        self.0.progress_in(run)
    }
}

impl fmt::Debug for AnyCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AnyCondition").finish_non_exhaustive()
    }
}
