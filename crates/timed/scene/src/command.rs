//! What the page can ask the engine, and the answers. All of it is plain data, so that the engine can run in a worker:
//! the page sends a [`Command`] and gets a [`Reply`] or a [`Problem`].

use quorum_checker::search_job::SearchJob;
use quorum_kernel::NodeId;
use quorum_lesson::{Attempt, SavedProgress, StepSearchResult};
use quorum_sim::{Recording, Scenario, as_json};
use serde::{Deserialize, Serialize};

use crate::{DiagramOptions, Problem, Scene};

/// A command from the page to the engine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Starts a new run of a protocol, without a lesson.
    Open(#[serde(with = "as_json")] Box<Scenario>),
    /// Starts a run that's shown side by side with another one and follows it. See [`Command::Follow`].
    OpenComparison(#[serde(with = "as_json")] Box<Scenario>),
    /// Opens a lesson.
    OpenLesson(LessonSource),
    /// Replays a recording and puts the cursor where it was. If the run differs from the recording, it's opened up to
    /// that point, and [`Scene::departure`] says where.
    OpenRecording {
        /// The recording as JSON.
        json: String,
        /// The lesson in which the recording was made, which is then opened at the same step.
        /// [`recorded_lesson`](crate::recorded_lesson) returns its ID. `None` opens only the run.
        lesson: Option<LessonSource>,
    },
    /// Goes back to the run that the last [`Command::Open`] replaced.
    Reopen,
    /// Returns the scene without changing the run. The scene includes a new [`Scene::black_box`].
    Look,
    /// Opens a recording for the learner to look at. An open lesson stays open, but nothing in this run counts for it.
    Show {
        /// The recording as JSON.
        json: String,
        /// The ID of the safety property that the run breaks. The cursor goes to the event that makes it false. `None`:
        /// the cursor goes to its recorded position.
        property: Option<String>,
    },
    /// Asks for the search that the open protocol declares for itself or for a buggy variant. The answer is
    /// [`Reply::SearchJob`].
    DeclaredSearch {
        /// The ID of the buggy variant. `None` for the correct protocol.
        mutant: Option<String>,
    },
    /// Asks for the search that belongs to the lesson's open step. The answer is [`Reply::SearchJob`].
    StepSearch,
    /// Stores the result of a step's search.
    SearchEnded {
        /// The step's ID.
        step: String,
        /// The result of the search.
        search_result: StepSearchResult,
    },
    /// Repeats the run with a learner's new code, and goes to the first difference.
    SetCode(String),
    /// Stores the result of a `write` step's tests.
    TestsEnded {
        /// The step's ID.
        step: String,
        /// The ID of the first test that failed, or `None` if all passed.
        failed: Option<String>,
    },
    /// Asks for a recording of the current branch. The answer is [`Reply::Recording`].
    Save,
    /// Turns manual mode on or off. In manual mode, a scene lists all possible actions ([`Scene::actions`]), and
    /// choosing the next scheduled event lets time pass until then.
    Manual {
        /// Whether manual mode is on.
        on: bool,
    },
    /// Goes forward by one event: the next one that's recorded, or a new one at the end of the branch.
    Forward,
    /// Goes back by one event.
    Back,
    /// Lets the run continue until this time. The cursor ends there even if nothing is scheduled.
    Advance {
        /// The time, in microseconds.
        to_us: u64,
    },
    /// Puts the cursor right after an event of the current branch.
    Seek {
        /// The event's number. 0 is the start of the run.
        event: u32,
    },
    /// Puts the cursor at a time on the current branch, but not after the branch's last event.
    SeekTime {
        /// The time, in microseconds.
        to_us: u64,
    },
    /// Goes to the end of a branch.
    Branch {
        /// The branch's ID.
        id: u32,
    },
    /// Performs an action at the cursor. If the cursor is in the past, this creates a branch, or continues one that
    /// began with the same action at the same time. In manual mode, the next scheduled event happens at its scheduled
    /// time, and so does a crash in the middle of it.
    Act {
        /// The action's label: `crash n1`, `drop n5>n3 Vote#18`, `delay n5>n3 Vote#18 50ms`, `invoke c1 put x 1`, `cut
        /// n1|n2`, `cut n1>n2`, `heal n1|n2`, `isolate n3`, `rejoin n3`, `fire n2 election`.
        label: String,
    },
    /// Brings a run to the same point as the run that it's shown side by side with.
    Follow {
        /// The manual actions in the other run up to that time, in order.
        manual_actions: Vec<ManualAction>,
        /// The time of the other run, in microseconds.
        to_us: u64,
    },
    /// Asks for the causal past of an event on the current branch. The answer is in [`Scene::why`].
    Why {
        /// The event's number, from 1.
        event: u32,
    },
    /// Goes to the event before the cursor that made a property false, and asks for its causal past.
    WhyFalse {
        /// The property's ID: `election-safety`.
        property: String,
    },
    /// Replays the run without a manual action, up to the cursor's time, and compares the two. The answer is in
    /// [`Scene::without`]. The cursor stays where it is, and the new run becomes a branch.
    Without {
        /// The event's number on the current branch.
        event: u32,
    },
    /// Closes the answers to [`Command::Why`], [`Command::WhyFalse`] and [`Command::Without`].
    DismissExplanation,
    /// Opens or closes the protocol's rule sheet ([`Scene::rules`]).
    Rules {
        /// Whether it's open.
        shown: bool,
    },
    /// Selects the node to inspect.
    Inspect {
        /// The node, or `None` to close the inspector.
        node: Option<NodeId>,
    },
    /// Opens one of the [`Scene::views`], or the cluster again.
    View {
        /// The view's ID. `None` for the cluster.
        id: Option<String>,
    },
    /// Changes what the space-time diagram shows.
    Diagram(DiagramOptions),
    /// Asks for the current branch as a log that ShiViz can draw. The answer is [`Reply::Log`].
    Log,
    /// Restarts the run with the same protocol and cluster.
    Reset {
        /// The random seed as a decimal string. It can be the same as before.
        seed: String,
    },
    /// Opens a step of the lesson.
    Step {
        /// The index of the step.
        index: u32,
    },
    /// Chooses an answer in a `predict` or `quiz` step, or tries a fix.
    Choose {
        /// The ID of the answer.
        answer: String,
    },
    /// Presses the step's button, which starts the moves of a `do` step or locks in a prediction and runs it.
    Go,
    /// Takes back the last decision in a puzzle. If there was none, restarts the step.
    Undo,
    /// Shows an event of the puzzle's recap, or the end of the attempt again. The cursor stays where it is.
    Recall {
        /// The event's number.
        event: Option<u32>,
    },
    /// Gives the open `fix` step the learner's attack from an earlier visit, as a recording in JSON.
    RestoreAttack(String),
    /// Opens a step, and plays the attack with which the learner has solved it.
    ReplayAttack {
        /// The step's index.
        step: u32,
    },
    /// Restarts the open step. The history is kept, except in a puzzle.
    Retry,
    /// Plays the open step's moves or its solution at once.
    Solve,
    /// Starts the open step's moves or its solution, without waiting for an answer.
    Demonstrate,
    /// Opens a step in a new run. If the step continues the run of earlier steps, those are played first.
    StartAt {
        /// The index of the step.
        index: u32,
    },
    /// Asks for the learner's run in the open step. The answer is [`Reply::Attempt`].
    Attempt,
    /// Adds what only the page's stage needs to every scene of the open run: the content of the nodes' cards, and whether
    /// all requests were answered.
    ShowCards,
    /// Repeats the run's manual actions with these buggy variants, as far as they're possible. It has no effect in a lesson.
    SetVariant(Option<String>),
}

impl Command {
    /// Whether this command opens a new run. All others need an open one.
    pub fn opens_run(&self) -> bool {
        matches!(self, Self::Open(_) | Self::OpenComparison(_) | Self::OpenLesson(_) | Self::OpenRecording { .. })
    }

    /// The ID of the protocol whose run this command opens. `None` if it doesn't open one, or if its JSON can't be
    /// read.
    pub fn protocol(&self) -> Option<String> {
        match self {
            Command::Open(scenario) | Command::OpenComparison(scenario) => Some(scenario.protocol.clone()),
            Command::OpenLesson(LessonSource { json, .. }) | Command::OpenRecording { json, .. } => {
                Some(serde_json::from_str::<FileWithScenario>(json).ok()?.scenario.protocol)
            }
            _ => None,
        }
    }
}

/// The part of a lesson or a recording that names its protocol.
#[derive(Deserialize)]
struct FileWithScenario {
    scenario: ProtocolName,
}

#[derive(Deserialize)]
struct ProtocolName {
    protocol: String,
}

/// A lesson as the page has loaded it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonSource {
    /// The lesson's ID, which is also the name of its folder.
    pub id: String,
    /// The text of its `lesson.json`.
    pub json: String,
    /// The learner's progress on this device. Steps that the lesson doesn't have are ignored.
    pub saved: SavedProgress,
    /// The student's seed, for steps that work with any seed.
    pub seed: Option<u64>,
}

impl LessonSource {
    /// A lesson without any progress.
    pub fn new(id: impl Into<String>, json: impl Into<String>) -> Self {
        Self { id: id.into(), json: json.into(), saved: SavedProgress::default(), seed: None }
    }
}

/// The engine's answer to a command.
pub type Answer = Result<Reply, Problem>;

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    /// The scene after the command.
    Scene(Box<Scene>),
    /// A recording as JSON, to save in a file or to share as a link.
    Recording(String),
    /// A log for ShiViz, as text.
    Log(String),
    /// A run to hand in, if there is one.
    Attempt(Option<Attempt>),
    /// A search, to run in another worker.
    SearchJob(#[serde(with = "as_json")] Box<SearchJob>),
}

impl Reply {
    /// The scene. `None` if the reply is something else.
    pub fn into_scene(self) -> Option<Scene> {
        match self {
            Reply::Scene(scene) => Some(*scene),
            Reply::Recording(_) | Reply::Log(_) | Reply::Attempt(_) | Reply::SearchJob(_) => None,
        }
    }
}

/// A manual action and its time, so that it can be repeated in another run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualAction {
    /// When it happened, in microseconds since the start.
    pub at_us: u64,
    /// The action's label: `crash n3`.
    pub label: String,
}

/// The ID of the lesson in which a recording was made. `None` if it wasn't made in a lesson, or if `json` isn't a
/// recording.
pub fn recorded_lesson(json: &str) -> Option<String> {
    Recording::parse(json).ok()?.lesson
}

/// The learner's code in a recording, if it has any.
pub fn recorded_code(json: &str) -> Option<String> {
    Some(Recording::parse(json).ok()?.scenario.program?.code.to_string()).filter(|code| !code.is_empty())
}
