//! The solver, which tells an author how a puzzle can be won, and whether that takes any thought.

pub(crate) mod blind;
pub(crate) mod board;
mod screen;
pub(crate) mod ways;

use quorum_kernel::Text;
use quorum_lesson::{Lesson, LessonFault, PuzzleReport, TimedMove, in_words};

use self::board::Board;
use crate::{any_protocol::AnyProtocol, bound::BoundStep};

/// After a lesson's first puzzle, blind play should win less often than this, in percent.
const BLIND_PERCENT_MAX: u32 = 15;

/// Solves each puzzle of a lesson that passes the [check](crate::check). `json` is the lesson's file, for the line numbers
/// in warnings. A step's variations and its students' seeds aren't played.
pub fn solve(protocol: &AnyProtocol, lesson: &Lesson, json: &str) -> Vec<PuzzleReport> {
    let puzzles = (0..lesson.steps.len()).filter(|index| lesson.steps[*index].frame.puzzle.is_some());
    let report = |(earlier_puzzles, index): (usize, usize)| {
        let step = &lesson.steps[index];
        let mut board = Board::new(protocol, BoundStep::new(protocol, lesson, index).ok()?, &step.frame.dials)?;
        let par = u32::try_from(board.solution.len()).ok()?;
        let (ways, tried_moves) = ways::find(&mut board, par);
        let (blind_wins, blind_tries) = blind::play_at_random(&mut board, par);
        let mut report =
            PuzzleReport { step: step.id().to_owned(), ways, tried_moves, blind_wins, blind_tries, warnings: vec![] };
        let says_unproved = step.frame.puzzle.as_ref()?.par_unproved;
        let mut warnings: Vec<_> = par_warning(&report, par, says_unproved).into_iter().collect();
        if earlier_puzzles > 0 {
            warnings.extend(guessing_warning(&report, &mut board).map(|text| ("puzzle", text)));
        }
        let place = |(field, text)| LessonFault::new(format!("{}.{field}", lesson.place_of(index)), text);
        report.warnings = warnings.into_iter().map(|warning| place(warning).in_text(json).text()).collect();
        Some(report)
    };
    puzzles.enumerate().filter_map(report).collect()
}

/// Also returns the field that the warning is about.
fn par_warning(report: &PuzzleReport, par: u32, says_unproved: bool) -> Option<(&'static str, Text)> {
    let is_proved = report.tried_moves + 1 >= par;
    let (field, text) = match report.ways.first().filter(|way| way.len() <= par as usize) {
        None => ("solution", Text::new("solver-misses-solution")),
        Some(way) if way.len() < par as usize => ("solution", Text::new("solver-shorter").with("way", in_words(way))),
        Some(_) if is_proved && says_unproved => ("puzzle", Text::new("solver-proved")),
        Some(_) if !is_proved && !says_unproved => ("puzzle", Text::new("solver-unproved")),
        Some(_) => return None,
    };
    Some((field, text.with("par", par)))
}

fn guessing_warning(report: &PuzzleReport, board: &mut Board) -> Option<Text> {
    if report.blind_percent() >= BLIND_PERCENT_MAX {
        return Some(Text::new("solver-blind").with("percent", report.blind_percent()).with("max", BLIND_PERCENT_MAX));
    }
    blind::wins_with_every_button(board).then(|| Text::new("solver-every-button"))
}
