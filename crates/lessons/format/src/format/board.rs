//! The steps of a lesson that's played on the board. `quorum-game` has their fields, and plays them.

use std::sync::Arc;

use quorum_game::{
    Game, RULES_MAX,
    format::{BoardStep, Challenge, Level, LevelCluster, Milestone, RuleTable, Verbs},
};
use quorum_kernel::Text;

use super::{
    Frame, Lesson, LessonFault, Statement, Step, StepTask,
    board_words::words,
    shape::{ANSWERS_MAX, ASIDES_MAX, CheckResult, MOVES_MAX, check_count, check_id, check_ids, check_predicate},
    variation::VARIATIONS_MAX,
};
use crate::prose::{ExpectedSection, REVISION_SECTION};

/// The maximum number of options on a sheet.
const OPTIONS_MAX: usize = 60;
/// The most rules on a sheet, including the inherited ones.
const SHEET_RULES_MAX: usize = 30;
/// The maximum number of positions in one list for the gremlin.
const ATTACKS_MAX: usize = 60;

/// The most columns of a table, and the most choices in a case, that fit on a phone.
const COLUMNS_MAX: usize = 3;
const CHOICES_MAX: usize = 5;

/// The maximum number of random moves that lead to a generated position.
const RANDOM_MOVES_MAX: usize = 30;

impl From<BoardStep> for Step {
    fn from(step: BoardStep) -> Self {
        Self { frame: Frame { id: step.id().to_owned(), ..Frame::default() }, ask: StepTask::Board(Arc::new(step)) }
    }
}

impl Step {
    /// The step, if it's played on the board.
    pub fn on_board(&self) -> Option<&BoardStep> {
        if let StepTask::Board(step) = &self.ask { Some(step) } else { None }
    }

    /// The step, if it's a level.
    pub fn level(&self) -> Option<&Level> {
        self.on_board()?.level()
    }

    /// Gives a level whose `par` is hidden that of one that can't be won.
    pub fn make_impossible(&mut self) {
        if let Some(level) = self.level() {
            *self = BoardStep::Level(Box::new(Level { par: None, ..level.clone() })).into();
        }
    }
}

impl Lesson {
    /// Whether the lesson is played on the board.
    pub fn is_game(&self) -> bool {
        self.steps.iter().any(|step| step.on_board().is_some())
    }

    /// The lesson as a game, if it's played on the board.
    pub fn game(&self) -> Option<Game> {
        let steps = self.steps.iter().map(|step| step.on_board().cloned()).collect::<Option<_>>()?;
        let own = self.scenario.choice();
        let cluster = LevelCluster {
            servers: Some(own.servers),
            clients: Some(own.clients),
            mutant: own.mutant,
            options: own.options,
        };
        Some(Game { cluster, steps, sheet: self.sheet.clone() })
    }

    /// The ID of the section that has the text of the game's rules.
    pub fn sheet_id(&self) -> Option<&str> {
        let step = self.steps.iter().find(|step| step.kind() == "sheet");
        step.map(Step::id).or(self.sheet.as_ref().map(|sheet| sheet.id.as_str()))
    }

    /// Whether learners can get new positions for its levels. In a copy for students, hints there would solve homework.
    pub fn has_practice(&self) -> bool {
        !self.student_copy && self.steps.iter().filter_map(Step::level).any(|level| level.generator.is_some())
    }

    /// Checks that a game only has steps of a game, and only one sheet.
    pub(super) fn check_board_steps(&self) -> CheckResult {
        let mut sheets = (0..self.steps.len()).filter(|index| self.steps[*index].kind() == "sheet");
        if let Some(second) = sheets.nth(usize::from(self.sheet.is_none())) {
            return Err(LessonFault::new(self.place_of(second), Text::new("level-second-sheet")));
        }
        self.practice.iter().try_for_each(|id| check_id("practice", id))?;
        if let Some(sheet) = &self.sheet {
            check_id("sheet.id", &sheet.id)?;
            if self.steps.iter().any(|step| step.id() == sheet.id) {
                return Err(LessonFault::new("sheet.id", Text::new("json-id-taken").with("id", sheet.id.as_str())));
            }
            check_shape(&BoardStep::Sheet(sheet.clone()), "sheet", false)?;
        }
        if let Some(revision) = &self.revision {
            if self.sheet_id() == Some(REVISION_SECTION) || self.steps.iter().any(|it| it.id() == REVISION_SECTION) {
                return Err(LessonFault::new("revision", Text::new("json-id-taken").with("id", REVISION_SECTION)));
            }
            revision.check_shape()?;
        }
        let is_game = self.is_game() || self.sheet.is_some() || self.revision.is_some();
        match self.steps.iter().position(|step| step.on_board().is_none()).filter(|_| is_game) {
            Some(index) => Err(LessonFault::new(self.place_of(index), Text::new("level-mixed"))),
            None => Ok(()),
        }
    }
}

/// Checks a step's IDs and limits. In an assignment's file for students, a table has no answers.
pub(super) fn check_shape(step: &BoardStep, place: &str, is_assigned: bool) -> CheckResult {
    let at = |name: &str| format!("{place}.{name}");
    let ExpectedSection { misses, notes, answers, .. } = words(step);
    let check = |name, count, ids: &[String]| check_ids(&at(name), ".id", count, ids.iter().map(String::as_str));
    match step {
        BoardStep::Level(level) => {
            check("misses", 0..=ASIDES_MAX, &misses)?;
            for (index, miss) in level.misses.iter().enumerate() {
                check_predicate(&at(&format!("misses[{index}].when")), &Statement(miss.when.clone()))?;
            }
            if let Some(repair) = &level.repair {
                let (min, max) = if repair.table.is_some() { (0, 0) } else { (1, ANSWERS_MAX) };
                check_count(&at("repair.wrong"), min, max, repair.wrong.len())?;
                check_attacks(&at("repair.attacks"), &repair.attacks)?;
            }
            if let Some((_, table)) = level.table() {
                let answers_min = usize::from(!is_assigned);
                check("repair.attacks", answers_min..=ASIDES_MAX, &notes)?;
                check_table(&at("repair.table"), table, answers_min)?;
                check_ids(&at("repair.table"), "", 1..=OPTIONS_MAX, answers.iter().map(String::as_str))
                    .map_err(|fault| LessonFault { place: at("repair.table"), ..fault })?;
            }
            check_other_positions(level, place)?;
            check_count(&at("twin"), 0, MOVES_MAX, level.twin.len())?;
            check_position(place, &level.start, &level.verbs).and_then(|()| check_goal(&at("goal"), &level.goal))
        }
        BoardStep::Sheet(sheet) => {
            check_attacks(&at("attacks"), &sheet.attacks)?;
            check("rules", 1..=SHEET_RULES_MAX, &notes[..sheet.rules.len()])?;
            check_ids(&at("left-out"), "", 0..=ASIDES_MAX, sheet.left_out.iter().map(String::as_str))?;
            if let Some(rule) = sheet.rules.iter().find(|rule| sheet.left_out.contains(&rule.id)) {
                return Err(LessonFault::new(at("left-out"), Text::new("json-id-taken").with("id", rule.id.as_str())));
            }
            if answers.len() > OPTIONS_MAX {
                let problem = Text::new("level-too-many-options").with("count", answers.len()).with("max", OPTIONS_MAX);
                return Err(LessonFault::new(at("rules"), problem));
            }
            check_ids(&at("rules"), "", 0..=OPTIONS_MAX, answers.iter().map(String::as_str))
                .map_err(|fault| LessonFault { place: at("rules"), ..fault })
        }
        BoardStep::Tour(tour) => {
            check("stops", 1..=ASIDES_MAX, &notes)?;
            check_count(&at("stops"), 1, MOVES_MAX, tour.stops.iter().map(|stop| stop.moves.len()).sum())
        }
        BoardStep::Exam(exam) => {
            check("answers", 2..=ANSWERS_MAX, &answers)?;
            for (index, answer) in exam.answers.iter().enumerate() {
                check_goal(&at(&format!("answers[{index}].goal")), &answer.goal)?;
            }
            check_position(place, &exam.start, &exam.verbs)
        }
    }
}

fn check_table(place: &str, table: &RuleTable, holds_min: usize) -> CheckResult {
    check_count(&format!("{place}.rows"), 1, ANSWERS_MAX, table.rows.len())?;
    check_count(&format!("{place}.columns"), 0, COLUMNS_MAX, table.columns.len())?;
    check_count(&format!("{place}.choices"), 2, CHOICES_MAX, table.choices.len())?;
    if table.rules() > RULES_MAX {
        let problem = Text::new("table-too-large").with("cases", table.cases()).with("choices", table.choices.len());
        return Err(LessonFault::new(place, problem.with("max", RULES_MAX)));
    }
    check_count(&format!("{place}.holds"), holds_min, OPTIONS_MAX, table.holds.values().map(Vec::len).sum())
}

fn check_attacks(place: &str, attacks: &[Challenge]) -> CheckResult {
    check_count(place, 0, ATTACKS_MAX, attacks.len())?;
    attacks.iter().enumerate().try_for_each(|(index, attack)| {
        check_position(&format!("{place}[{index}]"), &attack.start, &attack.verbs)?;
        check_count(&format!("{place}[{index}].twin"), 0, MOVES_MAX, attack.twin.len())?;
        check_goal(&format!("{place}[{index}].goal"), &attack.goal)
    })
}

fn check_other_positions(level: &Level, place: &str) -> CheckResult {
    let at = |name: &str| format!("{place}.{name}");
    check_count(&at("reasons"), 0, ANSWERS_MAX, level.reasons.len())?;
    if let Some(generator) = &level.generator {
        check_position(&at("generator"), &generator.start, &generator.verbs)?;
        check_count(&at("generator.bugs"), 1, OPTIONS_MAX, generator.bugs.len())?;
        check_count(&at("generator.moves"), 1, RANDOM_MOVES_MAX, generator.moves.into())?;
        check_count(&at("generator.then"), 0, RANDOM_MOVES_MAX, generator.then.len())?;
    }
    check_count(&at("variations"), 0, VARIATIONS_MAX, level.variations.len())?;
    level.variations.iter().enumerate().try_for_each(|(index, variation)| {
        check_count(&at(&format!("variations[{index}].start")), 0, MOVES_MAX, variation.start.len())?;
        check_count(&at(&format!("variations[{index}].reasons")), 0, ANSWERS_MAX, variation.reasons.len())
    })
}

fn check_position(place: &str, start: &[String], verbs: &Verbs) -> CheckResult {
    check_count(&format!("{place}.start"), 0, MOVES_MAX, start.len())?;
    check_count(&format!("{place}.verbs"), 1, ASIDES_MAX, verbs.len())
}

pub(super) fn check_goal(place: &str, goal: &[Milestone]) -> CheckResult {
    check_count(place, 1, ANSWERS_MAX, goal.len())?;
    let mut conditions =
        goal.iter().enumerate().filter_map(|(index, milestone)| Some((index, milestone.when.clone()?)));
    conditions.try_for_each(|(index, when)| check_predicate(&format!("{place}[{index}].when"), &Statement(when)))
}
