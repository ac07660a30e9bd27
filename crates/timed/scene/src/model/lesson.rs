//! The open lesson as plain data: its steps, the current task, and the learner's progress.

use quorum_kernel::{Budget, Text};
pub use quorum_lesson::{FixStatus, StakeContent, StakeView};
use quorum_lesson::{StepSearchResult, Turn};
use quorum_sim::Scenario;
use serde::{Deserialize, Serialize};

use crate::ManualAction;

/// The open lesson, without its text. The page reads that itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonView {
    /// The lesson's ID: `raft-election`.
    pub id: String,
    /// All steps, in order.
    pub steps: Vec<StepMark>,
    /// The index of the open step.
    pub step: u32,
    /// The open step's task.
    pub task: TaskView,
    /// Whether the open step is finished, so that the next one is available.
    pub done: bool,
    /// Whether the step was finished since it was last opened. If not, the open run hasn't shown the result.
    pub settled: bool,
    /// Whether the learner has done anything since the step was opened, so that restarting it makes a difference.
    pub tried: bool,
    /// Whether the cursor is where the step started.
    pub at_start: bool,
    /// The IDs of the hints whose condition has been true since the step was opened, in the lesson's order.
    pub hints: Vec<String>,
    /// The notes to show at the cursor: those of the latest event, up to the cursor, that triggered any.
    pub notes: Vec<NoteView>,
    /// The verbs of the actions that the learner can use. `None`: all of them.
    pub controls: Option<Vec<String>>,
    /// Whether the step switches to manual (`true`) or automatic mode (`false`). `None`: the mode stays as it is.
    pub manual: Option<bool>,
    /// Whether Play runs in real time in this step.
    pub real_time: bool,
    /// The IDs of the views that the step uses. It starts in the first one.
    pub views: Vec<String>,
    /// The runs of other protocols to show side by side with this one.
    #[serde(with = "quorum_sim::as_json")]
    pub comparisons: Vec<Scenario>,
    /// The manual actions before the cursor, which those runs have to repeat. Empty if there are no other runs.
    pub manual_actions: Vec<ManualAction>,
    /// The same actions as each of those runs has to repeat them, with its own requests and nodes.
    pub compared_actions: Vec<Vec<ManualAction>>,
    /// The open step, if it's a puzzle.
    pub puzzle: Option<PuzzleView>,
    /// What the people in the lesson care about.
    pub stakes: Vec<StakeView>,
}

/// A puzzle at the cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PuzzleView {
    /// The number of moves before the cursor.
    pub moves: u32,
    /// How much of the budget was used. Leaves out the moves that have buttons, because those have other names.
    pub budget: Vec<BudgetView>,
    /// The verbs of the moves that are left on the stage. Those that only buttons or dials offer aren't among them.
    pub verbs: Vec<String>,
    /// The moves that have a button.
    pub buttons: Vec<ButtonView>,
    /// How long one move delays a message, in milliseconds.
    pub delay_ms: u32,
    /// The ID of the message that waits for a decision.
    pub held: Option<String>,
    /// Whether time waits for the learner.
    pub waits: bool,
    /// Whether the last event is a move after which time continues by itself.
    pub continues: bool,
    /// Whether the puzzle is won, but the run plays on to show the damage. The outcome stays open until it has.
    pub plays_on: bool,
    /// How the attempt stands.
    pub outcome: PuzzleOutcome,
    /// The few events that explain the outcome, oldest first. Empty while that's open.
    pub recap: Vec<RecapEvent>,
    /// The event of the recap that the scene shows instead of the cursor.
    pub recalled: Option<u32>,
}

/// An event that explains the outcome of an attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecapEvent {
    /// The event's number.
    pub event: u32,
    /// What it meant.
    pub headline: Vec<Text>,
    /// Whether it was one of the learner's moves.
    pub is_move: bool,
}

/// How an attempt stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PuzzleOutcome {
    /// It isn't decided yet.
    Open,
    /// The run is at the goal.
    Won,
    /// It has failed. Contains the ID of the lesson's text for that, if there is one.
    Missed(Option<String>),
}

/// A move with a button. The page finds its label by its ID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ButtonView {
    /// The button's ID.
    pub id: String,
    /// The labels of its actions that are possible now. If there are none, it's disabled.
    pub actions: Vec<String>,
}

/// A note that's visible on the stage. The page finds its text by its ID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteView {
    /// The note's ID.
    pub id: String,
    /// Whether the run has moved on, so that the stage no longer shows what the note describes.
    pub is_old: bool,
}

/// A step in the bar above the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepMark {
    /// The step's ID, which is also the name of its section in the Markdown file.
    pub id: String,
    /// Whether it's finished.
    pub done: bool,
    /// Whether the first graded answer was right. `None` if there is no question or it hasn't been answered.
    pub right: Option<bool>,
    /// The fewest moves with which the learner has solved it.
    pub best: Option<u32>,
    /// The fewest moves that are known to solve it.
    pub par: Option<u32>,
}

/// The task of a step. The page finds the text of questions and answers by their IDs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TaskView {
    /// Let the run continue until a condition is true.
    Watch {
        /// Whether the condition is true or has been true.
        reached: bool,
    },
    /// Press a button that does something.
    Do {
        /// Whether the button was pressed.
        started: bool,
        /// Whether the goal has been reached.
        reached: bool,
    },
    /// Predict what will happen, then let the run show it.
    Predict {
        /// The IDs of the answers, in order.
        answers: Vec<String>,
        /// The ID of the chosen answer.
        chosen: Option<String>,
        /// The result, once the run has shown it.
        verdict: Option<Verdict>,
        /// Whether the run is still showing the result.
        running: bool,
    },
    /// Make a condition true, by any means.
    Reach {
        /// Whether the condition is true or has been true.
        reached: bool,
        /// How close the goal is: “n3 has 2 of 3 votes”.
        detail: Option<Text>,
    },
    /// Make a property false, within a budget of faults.
    Break {
        /// The property's name.
        property: Text,
        /// Whether the property holds at the cursor.
        holds: bool,
        /// Why it holds or doesn't.
        detail: Text,
        /// How much of the budget was used before the cursor.
        budget: Vec<BudgetView>,
        /// The number of manual actions that it took to make the property false. `None` if it holds.
        violated: Option<u32>,
        /// Whether the learner stayed within the budget.
        within: bool,
        /// The smallest number of actions with which the learner broke the property within the budget, since the lesson
        /// was opened.
        best: Option<u32>,
        /// The smallest number of actions known to break it.
        par: Option<u32>,
        /// The number of events since the start of the step. `None` if the run was restarted since.
        events: Option<u32>,
        /// Whether the checker can search for the shortest run, as a score to match.
        searchable: bool,
        /// The result of that search.
        search_result: Option<StepSearchResult>,
    },
    /// Choose a fix that survives the learner's attack and a search.
    Fix {
        /// The IDs of the fixes, in order.
        answers: Vec<String>,
        /// The ID of the chosen fix, and how it has fared so far.
        chosen: Option<(String, FixStatus)>,
        /// Whether the attack is the learner's own. If not, it's the lesson's.
        is_own_attack: bool,
        /// Whether a move of the attack is impossible with the chosen fix.
        skips_moves: bool,
        /// The ID of the check of progress that the chosen fix fails.
        stalled: Option<String>,
    },
    /// Let the checker search for a run that breaks a property.
    Search {
        /// The name of the property to check. `None`: every safety property.
        property: Option<Text>,
        /// The faults that the search allows, and how often.
        budget: Budget,
        /// The client requests that the search includes.
        requests: Vec<String>,
        /// The result of the search.
        search_result: Option<StepSearchResult>,
    },
    /// Write the servers' code, until it passes the tests.
    Write,
    /// Answer a question that doesn't depend on the run.
    Quiz {
        /// The IDs of the answers, in order.
        answers: Vec<String>,
        /// The ID of the chosen answer.
        chosen: Option<String>,
        /// Whether the chosen answer is right. `None` before there is one.
        right: Option<bool>,
    },
    /// Choose how a node reacts.
    Turn {
        /// The moment and its answers.
        turn: Box<Turn>,
        /// The ID of the chosen answer.
        chosen: Option<String>,
        /// Whether the run is still showing what follows from it.
        running: bool,
        /// Why a safety property is false at the cursor, if one is.
        harm: Option<Text>,
        /// Whether only the grader judges the answer.
        is_secret: bool,
    },
}

/// One line of a budget.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BudgetView {
    /// The kind of action: `crashes`, `wipes`, `drops`, `duplicates`, `cuts`, `pauses`, `clocks`, `deliveries`,
    /// `delays`, `fires` or `requests`.
    pub kind: String,
    /// How many were used before the cursor.
    pub used: u32,
    /// How many are allowed. 0 for a fault that was used but isn't in the budget.
    pub of: u32,
}

/// The result of a prediction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The ID of the correct answer, which the run has shown.
    pub correct_answer: String,
    /// Whether the learner chose this answer.
    pub right: bool,
}
