//! A lesson with all actions and conditions parsed for its protocol.

mod fixes;
mod game;

use std::collections::BTreeMap;

use quorum_kernel::{Arg, Members, Text};
use quorum_lesson::{
    BudgetItem, Lesson, LessonFault, Mode, Move, Note, Statement, StepSearch, StepTask, json_message, quoted, views,
};
use quorum_sim::{History, Label, Run, Scenario};

use crate::{
    any_protocol::{AnyCondition, AnyProtocol},
    pattern::{Pattern, parse_node},
    stakes::BoundStake,
};

pub use fixes::{BoundFix, BoundProgressCheck};
pub use game::BoundPuzzle;

/// A lesson whose actions and conditions have been parsed for its protocol.
#[derive(Clone, Debug)]
pub struct BoundLesson {
    /// The protocol that it runs.
    pub protocol: AnyProtocol,
    /// The lesson as its author wrote it.
    pub lesson: Lesson,
    /// The parsed steps, in order.
    pub steps: Vec<BoundStep>,
}

/// A parsed [`Step`](quorum_lesson::Step).
#[derive(Clone, Debug)]
pub struct BoundStep {
    /// The step's ID.
    pub id: String,
    /// The scenario of the run that the step uses: the lesson's own, with the changes from this step's `cluster`. A
    /// step without a `start` uses the scenario of the step before it.
    pub scenario: Scenario,
    /// The moves that lead to the start of the step. `None`: the learner's run continues.
    pub start: Option<Vec<BoundMove>>,
    /// The verbs of the actions that the learner can use. `None`: all of them.
    pub controls: Option<Vec<String>>,
    /// Manual or automatic, or `None` to keep the current mode.
    pub mode: Option<Mode>,
    /// The ID and the condition of each hint.
    pub hints: Vec<(String, AnyCondition)>,
    /// Notes that appear on the stage.
    pub notes: Vec<BoundNote>,
    /// How the step is played, if it's a puzzle.
    pub puzzle: Option<BoundPuzzle>,
    /// The stakes that it shows.
    pub stakes: Vec<BoundStake>,
    /// What the learner has to do.
    pub task: Task,
}

/// A parsed [`Note`].
#[derive(Clone, Debug)]
pub struct BoundNote {
    /// The note's ID.
    pub id: String,
    /// What makes the note appear.
    pub cue: NoteTrigger,
    /// Whether the run pauses when the note appears.
    pub pause: bool,
}

/// What makes a note appear.
#[derive(Clone, Debug)]
pub enum NoteTrigger {
    /// An event that matches the pattern.
    On(Pattern),
    /// The condition becoming true.
    When(AnyCondition),
}

/// A parsed [`StepTask`].
#[derive(Clone, Debug)]
pub enum Task {
    /// See [`StepTask::Watch`].
    Watch {
        /// The condition that has to become true.
        until: AnyCondition,
    },
    /// See [`StepTask::Do`].
    Do {
        /// What the button does.
        moves: Vec<BoundMove>,
        /// The condition that has to become true after the moves, if any.
        until: Option<AnyCondition>,
    },
    /// See [`StepTask::Predict`].
    Predict {
        /// The moves that run once the prediction is locked in.
        moves: Vec<BoundMove>,
        /// The ID of each answer, and the condition that's true if it's correct.
        answers: Vec<(String, AnyCondition)>,
    },
    /// See [`StepTask::Reach`].
    Reach {
        /// The condition that has to become true.
        until: AnyCondition,
        /// One way to do it.
        solution: Vec<BoundMove>,
        /// How many actions of each kind the learner can use, if that's limited.
        budget: Option<BTreeMap<BudgetItem, u32>>,
        /// The smallest number of actions known to do it.
        par: Option<u32>,
    },
    /// See [`StepTask::Fix`].
    Fix {
        /// The index of the step whose attack the fixes have to survive. It's this step's own if it has no attack.
        attack: usize,
        /// The ID of the first property that the fixes have to keep.
        property: &'static str,
        /// The fixes to choose from.
        fixes: Vec<BoundFix>,
        /// The search that attacks each of them.
        search: StepSearch,
    },
    /// See [`StepTask::Break`].
    Break {
        /// The ID of the property to violate.
        property: &'static str,
        /// How many actions of each kind the learner can use.
        budget: BTreeMap<BudgetItem, u32>,
        /// One way to do it.
        solution: Vec<BoundMove>,
        /// The smallest number of actions known to do it.
        par: Option<u32>,
        /// The search for the shortest run.
        search: Option<StepSearch>,
    },
    /// See [`StepTask::Search`].
    Search {
        /// The ID of the property to check. `None`: every safety property.
        property: Option<&'static str>,
        /// The search that the step runs.
        search: StepSearch,
    },
    /// See [`StepTask::Write`]. `quorum-javascript` runs its tests.
    Write {
        /// The IDs of the tests that have a hint.
        test_hints: Vec<String>,
    },
    /// See [`StepTask::Quiz`].
    Quiz {
        /// The IDs of the answers, in the order shown.
        answers: Vec<String>,
        /// The ID of the correct answer.
        right: String,
    },
    /// See [`StepTask::Turn`].
    Turn {
        /// The event to react to.
        on: Pattern,
        /// The moves after it.
        moves: Vec<BoundMove>,
        /// The names of the answers. Empty if the step doesn't list them.
        answers: Vec<String>,
    },
}

/// A parsed [`Move`].
#[derive(Clone, Debug)]
pub enum BoundMove {
    /// Performs an action.
    Act(Label),
    /// Lets this many microseconds of virtual time pass.
    RunFor(u64),
    /// Lets this many events happen.
    RunEvents(u32),
    /// Lets the run continue until a condition is true.
    RunUntil(AnyCondition),
    /// Lets the run continue until a message that matches is in the middle of its way.
    RunTo(Pattern),
}

impl Task {
    /// The moves that complete the task.
    pub fn script(&self) -> Vec<BoundMove> {
        match self {
            Task::Watch { until } => vec![BoundMove::RunUntil(until.clone())],
            Task::Do { moves, until } => moves.iter().cloned().chain(until.clone().map(BoundMove::RunUntil)).collect(),
            Task::Predict { moves, .. } | Task::Reach { solution: moves, .. } | Task::Break { solution: moves, .. } => {
                moves.clone()
            }
            Task::Turn { moves, .. } => [&[BoundMove::RunEvents(1)], &moves[..]].concat(),
            Task::Quiz { .. } | Task::Search { .. } | Task::Write { .. } | Task::Fix { .. } => Vec::new(),
        }
    }

    /// How many actions of each kind the learner can use, if that's limited.
    pub fn budget(&self) -> Option<&BTreeMap<BudgetItem, u32>> {
        match self {
            Task::Reach { budget, .. } => budget.as_ref(),
            Task::Break { budget, .. } => Some(budget),
            _ => None,
        }
    }

    /// Whether a run is at the goal of a `reach` or `break` step, no matter how it got there.
    pub fn is_solved_in(&self, run: &Run) -> bool {
        match self {
            Task::Reach { until, .. } => until.holds(run),
            Task::Break { property, .. } => run.verdict(property).is_some_and(|verdict| !verdict.holds),
            _ => false,
        }
    }
}

impl BoundMove {
    /// The action, if the move performs one.
    pub fn act(&self) -> Option<&Label> {
        match self {
            BoundMove::Act(action) => Some(action),
            BoundMove::RunFor(_) | BoundMove::RunEvents(_) | BoundMove::RunUntil(_) | BoundMove::RunTo(_) => None,
        }
    }
}

impl BoundStep {
    pub(crate) fn new(protocol: &AnyProtocol, lesson: &Lesson, index: usize) -> Result<Self, LessonFault> {
        let place = lesson.place_of(index);
        BoundCluster::new(protocol, &format!("{place}.cluster"), &lesson.scenario_of(index))?.bind_step(lesson, index)
    }

    /// Whether the learner can use an action in this step.
    pub fn allows(&self, action: &Label) -> bool {
        // Requests and restarts never happen by themselves, so a crash in the middle of one must not smuggle it in.
        if let Some(step) = action.interrupted_step()
            && matches!(step.verb(), "invoke" | "restart")
            && !self.allows(&step)
        {
            return false;
        }
        self.controls.as_ref().is_none_or(|verbs| verbs.iter().any(|verb| verb == action.verb()))
    }

    /// Whether the step depends on the events before the cursor, and not only on the state at the cursor.
    pub(crate) fn needs_events(&self) -> bool {
        !self.notes.is_empty()
            || !self.hints.is_empty()
            || self.puzzle.is_some()
            || matches!(self.task, Task::Break { .. })
    }
}

impl BoundLesson {
    /// Parses a lesson's actions and conditions for its protocol.
    ///
    /// # Errors
    /// Returns the first invalid action, condition, property or number, and its place.
    ///
    /// # Panics
    /// Panics if the lesson is for another protocol.
    pub fn new(protocol: AnyProtocol, lesson: Lesson) -> Result<Self, LessonFault> {
        assert_eq!(lesson.scenario.protocol, protocol.id, "a lesson is bound to the protocol it names");
        BoundCluster::new(&protocol, "scenario", &lesson.scenario)?;
        let steps = (0..lesson.steps.len()).map(|index| BoundStep::new(&protocol, &lesson, index));
        Ok(Self { steps: steps.collect::<Result<_, _>>()?, protocol, lesson })
    }
}

/// A step's cluster. Its history is only used to check that the scenario is valid, and to look up nodes and actions.
struct BoundCluster<'a> {
    protocol: &'a AnyProtocol,
    history: History,
}

impl<'a> BoundCluster<'a> {
    fn new(protocol: &'a AnyProtocol, place: &str, scenario: &Scenario) -> Result<Self, LessonFault> {
        let history =
            History::of(protocol.info, scenario.clone()).map_err(|error| LessonFault::new(place, error.text()))?;
        Ok(Self { protocol, history })
    }

    fn members(&self) -> Members {
        self.history.run().world().members()
    }

    fn bind_step(&self, lesson: &Lesson, index: usize) -> Result<BoundStep, LessonFault> {
        let (step, place) = (&lesson.steps[index], lesson.place_of(index));
        let at = |name: &str| format!("{place}.{name}");
        let frame = &step.frame;
        let views = views::ids(self.protocol.info, self.history.run().world());
        if let Some(unknown) = frame.views.iter().find(|id| !views.contains(id)) {
            let problem = Text::new("json-view").with("id", unknown.as_str()).with("known", views.join(", "));
            return Err(LessonFault::new(at("views"), problem));
        }
        let can_invoke = frame.controls.as_ref().is_none_or(|verbs| verbs.iter().any(|verb| verb == "invoke"));
        for id in &frame.dials {
            let known: Vec<_> = self.history.run().world().dials().into_iter().map(|dial| dial.id).collect();
            let problem = match () {
                () if !known.contains(id) => {
                    Text::new("json-dial").with("count", known.len()).with("known", known.join(", "))
                }
                () if !can_invoke => Text::new("json-dial-controls"),
                () => continue,
            };
            return Err(LessonFault::new(at("dials"), problem.with("id", quoted(id))));
        }
        if let Some(kind) = frame.letters.iter().find(|kind| !self.protocol.info.kinds.contains(&kind.as_str())) {
            let kinds = self.protocol.info.kinds.join(", ");
            return Err(LessonFault::new(
                at("letters"),
                Text::new("json-no-kind").with("kind", quoted(kind)).with("kinds", kinds),
            ));
        }
        let notes =
            frame.notes.iter().enumerate().map(|(index, note)| self.bind_note(&at(&format!("notes[{index}]")), note));
        Ok(BoundStep {
            id: frame.id.clone(),
            scenario: Scenario::clone(self.history.run().scenario()),
            start: frame.start.as_ref().map(|moves| self.bind_moves(&at("start"), moves)).transpose()?,
            controls: if let StepTask::Turn { .. } = step.ask { Some(Vec::new()) } else { frame.controls.clone() },
            mode: frame.mode,
            hints: self.bind_cases(&at("hints"), &frame.hints)?,
            notes: notes.collect::<Result<_, _>>()?,
            puzzle: frame.puzzle.as_ref().map(|puzzle| self.bind_puzzle(&at("puzzle"), puzzle)).transpose()?,
            stakes: self.bind_stakes(lesson, index)?,
            task: self.bind_task(lesson, index)?,
        })
    }

    fn bind_note(&self, place: &str, note: &Note) -> Result<BoundNote, LessonFault> {
        let fault_at = |name: &str| {
            let place = format!("{place}.{name}");
            move |why: Text| LessonFault::new(place, why)
        };
        let cue = match (&note.on, &note.when) {
            (Some(on), _) => {
                NoteTrigger::On(Pattern::parse(on, self.protocol, self.members()).map_err(fault_at("on"))?)
            }
            (None, Some(when)) => NoteTrigger::When(self.parse_condition(&format!("{place}.when"), when)?),
            (None, None) => unreachable!("the shape of notes was checked"),
        };
        let about_message = matches!(&cue, NoteTrigger::On(pattern) if pattern.has_message());
        match note.at.as_deref() {
            Some("message") if !about_message => return Err(fault_at("at")(Text::new("json-note-no-message"))),
            Some("message") | None => {}
            Some(nodes) => {
                for node in nodes.splitn(2, ['|', '>']) {
                    parse_node(node, self.members()).map_err(fault_at("at"))?;
                }
            }
        }
        Ok(BoundNote { id: note.id.clone(), cue, pause: note.pause })
    }

    fn bind_task(&self, lesson: &Lesson, index: usize) -> Result<Task, LessonFault> {
        let place = lesson.place_of(index);
        let at = |name: &str| format!("{place}.{name}");
        Ok(match &lesson.steps[index].ask {
            StepTask::Watch { until } => Task::Watch { until: self.parse_condition(&at("until"), until)? },
            StepTask::Do { moves, until } => Task::Do {
                moves: self.bind_moves(&at("moves"), moves)?,
                until: until.as_ref().map(|until| self.parse_condition(&at("until"), until)).transpose()?,
            },
            StepTask::Predict { moves, answers } => {
                let answer = |(index, answer): (usize, &quorum_lesson::Outcome)| {
                    let place = at(&format!("answers[{index}].when"));
                    Ok((answer.id.clone(), self.parse_condition(&place, &answer.when)?))
                };
                let answers = answers.iter().enumerate().map(answer).collect::<Result<_, LessonFault>>()?;
                Task::Predict { moves: self.bind_moves(&at("moves"), moves)?, answers }
            }
            StepTask::Fix { fixes, search, search_from, .. } => {
                self.bind_fixes((lesson, index), fixes, search, search_from.as_deref().unwrap_or_default())?
            }
            StepTask::Reach { until, solution, budget, par } => Task::Reach {
                budget: budget.clone(),
                par: *par,
                until: self.parse_condition(&at("until"), until)?,
                solution: self.bind_moves(&at("solution"), solution)?,
            },
            StepTask::Search { property, search } => Task::Search {
                property: property.as_ref().map(|id| self.bind_property(&at("property"), id)).transpose()?,
                search: search.clone(),
            },
            StepTask::Break { property, budget, solution, par, search } => Task::Break {
                property: self.bind_property(&at("property"), property)?,
                budget: budget.clone(),
                solution: self.bind_moves(&at("solution"), solution)?,
                par: *par,
                search: search.clone(),
            },
            StepTask::Write { test_hints, .. } => Task::Write { test_hints: test_hints.clone().unwrap_or_default() },
            StepTask::Board(_) => return Err(LessonFault::new(place, Text::new("level-needs-board"))),
            StepTask::Quiz { answers, right } => Task::Quiz { answers: answers.clone(), right: right.clone() },
            StepTask::Turn { .. } if self.history.run().scenario().mutant.is_some() => {
                return Err(LessonFault::new(at("cluster"), Text::new("json-turn-mutant")));
            }
            StepTask::Turn { on, moves, answers, .. } => Task::Turn {
                on: Pattern::parse(on, self.protocol, self.members()).map_err(|why| LessonFault::new(at("on"), why))?,
                moves: self.bind_moves(&at("moves"), moves.as_deref().unwrap_or_default())?,
                answers: answers.clone().unwrap_or_default(),
            },
        })
    }

    fn bind_property(&self, place: &str, id: &str) -> Result<&'static str, LessonFault> {
        let known = self.protocol.info.safety_properties().into_iter();
        if let Some(property) = known.clone().find(|property| *property == id) {
            return Ok(property);
        }
        let known = known.collect::<Arg>();
        Err(LessonFault::new(place, Text::new("json-property").with("id", quoted(id)).with("known", known)))
    }

    fn bind_moves(&self, place: &str, moves: &[Move]) -> Result<Vec<BoundMove>, LessonFault> {
        let bind = |(index, one): (usize, &Move)| {
            let at = |name: &str| format!("{place}[{index}].{name}");
            Ok(match one {
                Move::Act(label) => BoundMove::Act(
                    self.history.parse(label).map_err(|error| LessonFault::new(at("act"), error.text()))?,
                ),
                Move::RunForMs(ms) => BoundMove::RunFor(ms * 1_000),
                Move::RunForUs(us) => BoundMove::RunFor(*us),
                Move::RunEvents(count) => BoundMove::RunEvents(*count),
                Move::RunTo(text) => BoundMove::RunTo(self.bind_messages(&at("run-to"), text)?),
                Move::RunUntil(value) => BoundMove::RunUntil(self.parse_condition(&at("run-until"), value)?),
            })
        };
        moves.iter().enumerate().map(bind).collect()
    }

    fn parse_condition(&self, place: &str, Statement(value): &Statement) -> Result<AnyCondition, LessonFault> {
        self.protocol.condition(value).map_err(|error| LessonFault::new(place, json_message(&error)))
    }
}
