//! Prints what the solver has found, for `quorum lesson check`.

use quorum_lesson::PuzzleReport;
use quorum_text::say;

/// Prints the warnings about a lesson's puzzles. In detail, each puzzle's figures and ways to win come first.
pub fn print(puzzles: &[PuzzleReport], in_detail: bool) {
    for puzzle in puzzles {
        if in_detail {
            println!("  {}", say(&puzzle.summary()));
            puzzle.ways_in_words().for_each(|way| println!("    - {}", say(&way)));
        }
        puzzle.warnings.iter().for_each(|warning| println!("  warning: {}", say(warning)));
    }
}

pub fn print_totals(puzzles: &[PuzzleReport]) {
    let mut percents: Vec<_> = puzzles.iter().map(PuzzleReport::blind_percent).collect();
    percents.sort_unstable();
    let Some(median) = percents.get(percents.len() / 2) else { return };
    let warnings: usize = puzzles.iter().map(|puzzle| puzzle.warnings.len()).sum();
    println!("{} puzzles solved, {warnings} warnings, blind play wins {median} % in the median", puzzles.len());
}
