//! The text that a step on the board needs.

use quorum_game::format::BoardStep;

use crate::prose::ExpectedSection;

/// What the step's section in the Markdown file has to contain.
pub(super) fn words(step: &BoardStep) -> ExpectedSection {
    let mut words = ExpectedSection { step: step.id().to_owned(), ..ExpectedSection::default() };
    match step {
        BoardStep::Level(level) => {
            words.misses.extend(level.misses.iter().map(|miss| miss.id.clone()));
            if let Some((repair, table)) = level.table() {
                words.notes.extend(repair.attacks.iter().map(|attack| attack.id.clone().unwrap_or_default()));
                let choices = table.choices.iter().filter(|id| id.parse::<u32>().is_err());
                words.answers.extend(table.rows.iter().chain(&table.columns).chain(choices).cloned());
            }
        }
        BoardStep::Sheet(sheet) => {
            words.notes.extend(sheet.rules.iter().map(|rule| &rule.id).chain(&sheet.left_out).cloned());
            words.answers.extend(sheet.rules.iter().flat_map(|rule| &rule.options).map(|option| option.id.clone()));
        }
        BoardStep::Tour(tour) => words.notes.extend(tour.stops.iter().map(|stop| stop.id.clone())),
        BoardStep::Exam(exam) => words.answers.extend(exam.answers.iter().map(|answer| answer.id.clone())),
    }
    words
}
