//! Checks the structure of puzzles, fixes, stakes and incidents, as far as possible without the protocol.

use quorum_kernel::{Arg, Text};

use super::{
    Hint, Incident, Lesson, LessonFault, Mode, PICTURES, Puzzle, SPAN_MS_MAX, Stake, Step, StepTask,
    shape::{ASIDES_MAX, CheckResult, STEPS_MAX, check_count, check_id, check_ids, check_predicate, quoted},
};

/// More stakes than this don't fit on a phone.
const STAKES_MAX: usize = 3;
/// The maximum number of buttons in a puzzle.
const BUTTONS_MAX: usize = 6;
/// The maximum number of patterns in `hold`. It has room for every kind of message in a protocol.
const HOLDS_MAX: usize = 64;
/// The maximum number of earlier editions.
const EDITIONS_MAX: usize = 20;

impl Lesson {
    /// Checks the lesson's own stakes, picture, incident and editions, and that each `fix` step has something to fix.
    pub(super) fn check_game_outline(&self) -> CheckResult {
        check_stakes("stakes", &self.stakes)?;
        self.picture.iter().try_for_each(|picture| check_picture("picture", picture))?;
        check_count("pictures", 0, ASIDES_MAX, self.pictures.len())?;
        self.pictures.values().try_for_each(|picture| check_picture("pictures", picture))?;
        self.incident.iter().try_for_each(|incident| incident.check_shape("incident"))?;
        check_count("earlier-editions", 0, EDITIONS_MAX, self.earlier_editions.len())?;
        for (index, steps) in self.earlier_editions.iter().enumerate() {
            check_ids(&format!("earlier-editions[{index}]"), "", 1..=STEPS_MAX, steps.iter().map(String::as_str))?;
        }
        let is_fix = |index: &usize| {
            let step = &self.steps[*index];
            matches!(step.ask, StepTask::Fix { .. }) && !step.takes_apart()
        };
        match (0..self.steps.len()).filter(is_fix).find(|index| self.attack_of(*index).is_none()) {
            Some(index) => Err(LessonFault::new(self.place_of(index), Text::new("json-fix-attack"))),
            None => Ok(()),
        }
    }
}

impl Step {
    pub(super) fn check_game_shape(&self, place: &str) -> CheckResult {
        let (at, frame) = (|name: &str| format!("{place}.{name}"), &self.frame);
        frame.stakes.iter().try_for_each(|stakes| check_stakes(&at("stakes"), stakes))?;
        frame.incident.iter().try_for_each(|incident| incident.check_shape(&at("incident")))?;
        let Some(puzzle) = &frame.puzzle else {
            let is_scored =
                matches!(&self.ask, StepTask::Reach { budget, par, .. } if budget.is_some() || par.is_some());
            return if is_scored { Err(LessonFault::new(place, Text::new("json-reach-score"))) } else { Ok(()) };
        };
        if !self.is_replayed() || frame.controls.is_none() || frame.mode == Some(Mode::Manual) {
            return Err(LessonFault::new(at("puzzle"), Text::new("json-puzzle-step")));
        }
        puzzle.check_shape(&at("puzzle"))
    }
}

impl Puzzle {
    fn check_shape(&self, place: &str) -> CheckResult {
        let at = |name: &str| format!("{place}.{name}");
        check_count(&at("hold"), 0, HOLDS_MAX, self.hold.len())?;
        check_count(&at("waits"), 0, ASIDES_MAX, self.waits.len())?;
        for (index, when) in self.waits.iter().enumerate() {
            check_predicate(&at(&format!("waits[{index}]")), when)?;
        }
        check_cases(&at("misses"), &self.misses)?;
        check_ids(&at("buttons"), ".id", 0..=BUTTONS_MAX, self.buttons.iter().map(|button| button.id.as_str()))?;
        for (index, button) in self.buttons.iter().enumerate() {
            check_count(&at(&format!("buttons[{index}].acts")), 1, ASIDES_MAX, button.acts.len())?;
        }
        let check_span = |(name, ms): (&str, Option<u32>)| {
            ms.map_or(Ok(()), |ms| check_count(&at(name), 1, SPAN_MS_MAX as usize, ms as usize))
        };
        [("delay-ms", self.delay_ms), ("patience-ms", self.patience_ms), ("aftermath-ms", self.aftermath_ms)]
            .into_iter()
            .try_for_each(check_span)
    }
}

impl Incident {
    fn check_shape(&self, place: &str) -> CheckResult {
        let has_form = |form: &str| {
            let fits = |(wanted, byte): (u8, u8)| if wanted == b'-' { byte == b'-' } else { byte.is_ascii_digit() };
            form.len() == self.date.len() && form.bytes().zip(self.date.bytes()).all(fits)
        };
        if !["0000", "0000-00", "0000-00-00"].into_iter().any(has_form) {
            let problem = Text::new("json-incident-date").with("date", quoted(&self.date));
            return Err(LessonFault::new(format!("{place}.date"), problem));
        }
        if !self.source.starts_with("https://") {
            return Err(LessonFault::new(format!("{place}.source"), Text::new("json-incident-source")));
        }
        Ok(())
    }
}

fn check_stakes(place: &str, stakes: &[Stake]) -> CheckResult {
    check_count(place, 0, STAKES_MAX, stakes.len())?;
    for (index, stake) in stakes.iter().enumerate() {
        let at = |name: &str| format!("{place}[{index}]{name}");
        check_id(&at(".id"), &stake.id)?;
        check_picture(&at(".picture"), &stake.picture)?;
        check_cases(&at(".cases"), &stake.cases)?;
        stake.broken_when.iter().try_for_each(|when| check_predicate(&at(".broken-when"), when))?;
        if stake.shows.is_some() != stake.cases.is_empty() {
            return Err(LessonFault::new(at(""), Text::new("json-stake-source")));
        }
    }
    Ok(())
}

fn check_cases(place: &str, cases: &[Hint]) -> CheckResult {
    check_ids(place, ".id", 0..=ASIDES_MAX, cases.iter().map(|case| case.id.as_str()))?;
    let check = |(index, case): (usize, &Hint)| check_predicate(&format!("{place}[{index}].when"), &case.when);
    cases.iter().enumerate().try_for_each(check)
}

pub(crate) fn check_picture(place: &str, picture: &str) -> CheckResult {
    if PICTURES.contains(&picture) {
        return Ok(());
    }
    let known: Arg = PICTURES.into_iter().collect();
    Err(LessonFault::new(place, Text::new("json-picture").with("id", quoted(picture)).with("known", known)))
}
