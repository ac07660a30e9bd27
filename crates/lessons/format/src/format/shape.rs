//! Checks a lesson's structure as far as possible without its protocol: IDs, limits, and fields that require each
//! other.

use quorum_kernel::{Arg, Text};
use quorum_sim::VERBS;
use serde_json::Value;

use super::{Hint, Lesson, LessonFault, Move, Note, SPAN_MS_MAX, Statement, Step, StepTask};

/// The maximum number of steps in a lesson.
pub(crate) const STEPS_MAX: usize = 40;
/// The maximum number of lessons in `requires`.
const REQUIRES_MAX: usize = 20;
/// The maximum number of moves in a script.
pub const MOVES_MAX: usize = 200;
/// The maximum number of answers to a question.
pub(super) const ANSWERS_MAX: usize = 8;
/// The maximum number of rules that a learner can switch off. The check searches each combination.
const SWITCHES_MAX: usize = 6;
/// The maximum number of hints in a step, and of notes.
pub(super) const ASIDES_MAX: usize = 20;
/// The maximum nesting of a condition, in objects and lists.
const DEPTH_MAX: usize = 16;
/// The maximum number of values in a condition. Conditions can be checked after every event, so they have to stay
/// small.
const VALUES_MAX: usize = 200;
/// The maximum weight of a test in `partial-credit`.
const WEIGHT_MAX: u32 = 100;
/// The maximum number of bugs in a repair task.
const BUGS_MAX: usize = 20;

pub(super) type CheckResult = Result<(), LessonFault>;

fn fault(place: &str, problem: Text) -> LessonFault {
    LessonFault::new(place, problem)
}

pub(crate) fn check_count(place: &str, min: usize, max: usize, count: usize) -> CheckResult {
    let problem = || Text::new("json-between").with("min", min).with("max", max).with("n", count);
    if (min..=max).contains(&count) { Ok(()) } else { Err(fault(place, problem())) }
}

/// Shortens text from a file so that an error can quote it.
pub fn quoted(text: &str) -> String {
    let mut shown: String = text.chars().take(60).collect();
    if shown.len() < text.len() {
        shown.push('…');
    }
    shown
}

impl Lesson {
    /// Checks everything but the content of the steps.
    pub(super) fn check_outline(&self) -> CheckResult {
        check_id("id", &self.id)?;
        check_count("minutes", 1, 240, self.minutes as usize)?;
        if self.requires.len() > REQUIRES_MAX {
            let problem = Text::new("json-many-lessons").with("n", self.requires.len()).with("max", REQUIRES_MAX);
            return Err(fault("requires", problem));
        }
        for (index, id) in self.requires.iter().enumerate() {
            check_id(&format!("requires[{index}]"), id)?;
        }
        check_count("steps", 1, STEPS_MAX, self.steps.len())?;
        for (index, step) in self.steps.iter().enumerate() {
            let place = self.place_of(index);
            check_id(&format!("{place}.id"), step.id())?;
            if self.steps[..index].iter().any(|other| other.id() == step.id()) {
                return Err(fault(&format!("{place}.id"), Text::new("json-id-taken").with("id", step.id())));
            }
        }
        self.check_programs()?;
        self.check_comparisons()
    }

    /// Checks that code only comes from `write` steps, and that no other step needs a run of it.
    fn check_programs(&self) -> CheckResult {
        if self.scenario.program.is_some() {
            return Err(fault("scenario.program", Text::new("json-write-protocol")));
        }
        let runs_programs = self.runs_programs();
        let fits = |step: &Step| match step.ask {
            StepTask::Quiz { .. } => true,
            StepTask::Write { .. } => runs_programs,
            _ => !runs_programs,
        };
        match self.steps.iter().position(|step| !fits(step)) {
            Some(index) => Err(fault(&self.place_of(index), Text::new("json-write-protocol"))),
            None => Ok(()),
        }
    }
}

impl Step {
    pub(crate) fn check_shape(&self, place: &str) -> CheckResult {
        let at = |name: &str| format!("{place}.{name}");
        let frame = &self.frame;
        if let Some(start) = &frame.start {
            check_moves(&at("start"), start)?;
        }
        if frame.cluster.is_some() && frame.start.is_none() {
            return Err(fault(&at("cluster"), Text::new("json-cluster-start")));
        }
        let searches = matches!(self.ask, StepTask::Search { .. } | StepTask::Break { search: Some(_), .. });
        if frame.any_seed && (frame.start.is_none() || searches) {
            return Err(fault(&at("any-seed"), Text::new("json-any-seed")));
        }
        for (index, verb) in frame.controls.iter().flatten().enumerate() {
            if !VERBS.contains(&verb.as_str()) {
                let actions = VERBS.iter().copied().collect::<Arg>();
                let problem = Text::new("json-no-act").with("act", quoted(verb)).with("acts", actions);
                return Err(fault(&at(&format!("controls[{index}]")), problem));
            }
        }
        if matches!(self.ask, StepTask::Break { .. } | StepTask::Search { .. }) && frame.start.is_none() {
            return Err(fault(&at("start"), Text::new("json-break-start")));
        }
        if matches!(self.ask, StepTask::Write { .. }) && frame.start.is_none() {
            return Err(fault(&at("start"), Text::new("json-write-start")));
        }
        if matches!(self.ask, StepTask::Turn { .. }) && frame.start.is_none() {
            return Err(fault(&at("start"), Text::new("json-turn-start")));
        }
        check_ids(&at("hints"), ".id", 0..=ASIDES_MAX, frame.hints.iter().map(|hint| hint.id.as_str()))?;
        check_ids(&at("notes"), ".id", 0..=ASIDES_MAX, frame.notes.iter().map(|note| note.id.as_str()))?;
        for (index, Hint { when, .. }) in frame.hints.iter().enumerate() {
            check_predicate(&at(&format!("hints[{index}].when")), when)?;
        }
        for (index, note) in frame.notes.iter().enumerate() {
            note.check_shape(&at(&format!("notes[{index}]")))?;
        }
        if let Some((name, moves)) = self.script() {
            check_moves(&at(name), moves)?;
        }
        if self.takes_apart() && frame.start.is_none() {
            return Err(fault(&at("start"), Text::new("json-take-apart")));
        }
        check_ids(&at("progress"), ".id", 0..=ANSWERS_MAX, self.progress().iter().map(|check| check.id.as_str()))?;
        for (index, check) in self.progress().iter().enumerate() {
            check_moves(&at(&format!("progress[{index}].moves")), &check.moves)?;
            check_predicate(&at(&format!("progress[{index}].until")), &check.until)?;
        }
        self.ask.check_shape(place)
    }
}

impl StepTask {
    fn check_shape(&self, place: &str) -> CheckResult {
        let at = |name: &str| format!("{place}.{name}");
        match self {
            StepTask::Watch { until } | StepTask::Do { until: Some(until), .. } | StepTask::Reach { until, .. } => {
                check_predicate(&at("until"), until)
            }
            StepTask::Predict { answers, .. } => {
                check_ids(&at("answers"), ".id", 2..=ANSWERS_MAX, answers.iter().map(|answer| answer.id.as_str()))?;
                for (index, answer) in answers.iter().enumerate() {
                    check_predicate(&at(&format!("answers[{index}].when")), &answer.when)?;
                }
                Ok(())
            }
            StepTask::Quiz { answers, right } => {
                check_ids(&at("answers"), "", 2..=ANSWERS_MAX, answers.iter().map(String::as_str))?;
                if answers.contains(right) {
                    return Ok(());
                }
                let problem = Text::new("json-no-answer").with("answer", quoted(right));
                Err(fault(&at("right"), problem.with("answers", answers.iter().map(String::as_str).collect::<Arg>())))
            }
            StepTask::Write { starter, solution, partial_credit, repair, .. } => {
                if let Some(repair) = repair {
                    check_ids(&at("repair.bugs"), ".id", 1..=BUGS_MAX, repair.bugs.iter().map(|bug| bug.id.as_str()))?;
                }
                let servers = repair.iter().flat_map(|repair| &repair.bugs).flat_map(|bug| &bug.file);
                for (id, weight) in partial_credit.iter().flatten() {
                    check_id(&at("partial-credit"), id)?;
                    check_count(&at(&format!("partial-credit.{id}")), 0, WEIGHT_MAX as usize, *weight as usize)?;
                }
                // The names become paths and addresses.
                let is_valid = |name: &&String| name.strip_suffix(".js").is_some_and(is_id);
                match starter.iter().chain(solution).chain(servers).find(|name| !is_valid(name)) {
                    Some(name) => Err(fault(place, Text::new("json-file-name").with("name", quoted(name)))),
                    None => Ok(()),
                }
            }
            StepTask::Fix { fixes, take_apart, .. } => {
                let max = if *take_apart == Some(true) { SWITCHES_MAX } else { ANSWERS_MAX };
                check_ids(&at("fixes"), ".id", 2..=max, fixes.iter().map(|fix| fix.id.as_str()))?;
                for (index, fix) in fixes.iter().enumerate() {
                    check_moves(&at(&format!("fixes[{index}].start")), fix.start.as_deref().unwrap_or_default())?;
                }
                if *take_apart == Some(true) || fixes.iter().any(|fix| fix.holds) {
                    Ok(())
                } else {
                    Err(fault(&at("fixes"), Text::new("json-fix-holds")))
                }
            }
            StepTask::Turn { answers: Some(answers), graded, .. } => {
                check_ids(&at("answers"), "", 2..=ANSWERS_MAX, answers.iter().map(String::as_str))?;
                match (answers.iter().any(|id| id == "right"), graded) {
                    (false, _) => Err(fault(&at("answers"), Text::new("json-turn-right"))),
                    (_, Some(true)) => Err(fault(&at("graded"), Text::new("json-turn-graded"))),
                    _ => Ok(()),
                }
            }
            StepTask::Do { .. }
            | StepTask::Break { .. }
            | StepTask::Search { .. }
            | StepTask::Turn { .. }
            | StepTask::Board(_) => Ok(()),
        }
    }
}

impl Note {
    fn check_shape(&self, place: &str) -> CheckResult {
        match (&self.on, &self.when) {
            (Some(_), Some(_)) => Err(fault(place, Text::new("json-note-both"))),
            (None, None) => Err(fault(place, Text::new("json-note-never"))),
            (None, Some(_)) if self.at.as_deref() == Some("message") => {
                Err(fault(&format!("{place}.at"), Text::new("json-note-message")))
            }
            (None, Some(when)) => check_predicate(&format!("{place}.when"), when),
            (Some(_), None) => Ok(()),
        }
    }
}

fn check_moves(place: &str, moves: &[Move]) -> CheckResult {
    if moves.len() > MOVES_MAX {
        return Err(fault(place, Text::new("json-moves").with("n", moves.len()).with("max", MOVES_MAX)));
    }
    for (index, one) in moves.iter().enumerate() {
        let too_long = |name: &str, ms: u64| {
            let problem = Text::new("json-span").with("ms", ms.to_string()).with("max", SPAN_MS_MAX.to_string());
            Err(fault(&format!("{place}[{index}].{name}"), problem))
        };
        match one {
            Move::RunForMs(ms) if *ms > SPAN_MS_MAX => return too_long("run-for-ms", *ms),
            Move::RunForUs(us) if *us > SPAN_MS_MAX * 1_000 => return too_long("run-for-us", us.div_ceil(1_000)),
            Move::RunUntil(value) => check_predicate(&format!("{place}[{index}].run-until"), value)?,
            Move::RunForMs(_) | Move::RunForUs(_) | Move::RunEvents(_) | Move::Act(_) | Move::RunTo(_) => {}
        }
    }
    Ok(())
}

/// Checks the number of IDs, that each is valid, and that there are no duplicates.
pub(super) fn check_ids<'a>(
    place: &str,
    field: &str,
    count: core::ops::RangeInclusive<usize>,
    ids: impl ExactSizeIterator<Item = &'a str>,
) -> CheckResult {
    check_count(place, *count.start(), *count.end(), ids.len())?;
    let mut seen = Vec::new();
    for (index, id) in ids.enumerate() {
        let place = format!("{place}[{index}]{field}");
        check_id(&place, id)?;
        if seen.contains(&id) {
            return Err(fault(&place, Text::new("json-twice").with("id", id)));
        }
        seen.push(id);
    }
    Ok(())
}

/// Whether `id` is valid for a lesson, a step or an answer: up to 48 lowercase letters, digits and hyphens.
pub fn is_id(id: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    (1..=48).contains(&id.len()) && id.chars().all(is_allowed)
}

pub(crate) fn check_id(place: &str, id: &str) -> CheckResult {
    if is_id(id) {
        return Ok(());
    }
    Err(fault(place, Text::new("json-no-id").with("id", quoted(id))))
}

/// Checks the size of a condition. Only the protocol knows whether it makes sense.
pub(super) fn check_predicate(place: &str, Statement(value): &Statement) -> CheckResult {
    fn count(value: &Value, depth: usize) -> Option<usize> {
        if depth > DEPTH_MAX {
            return None;
        }
        let children: Vec<&Value> = match value {
            Value::Array(values) => values.iter().collect(),
            Value::Object(fields) => fields.values().collect(),
            _ => Vec::new(),
        };
        children.into_iter().try_fold(1, |sum, value| count(value, depth + 1).map(|more| sum + more))
    }
    match count(value, 0) {
        None => Err(fault(place, Text::new("json-deep").with("max", DEPTH_MAX))),
        Some(values) if values > VALUES_MAX => {
            Err(fault(place, Text::new("json-values").with("n", values).with("max", VALUES_MAX)))
        }
        Some(_) => Ok(()),
    }
}
