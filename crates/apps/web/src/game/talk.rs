//! The text above the board: a level's goal and story, and then how it has turned out.

use quorum_game::{
    Press,
    screen::{Report, Task, Verdict},
};
use quorum_lesson::prose::Section;
use yew::{Html, classes, html};

use super::words::{Talk, Words, line};
use crate::{
    board::art,
    widgets::{Medal, draw_medal},
};

/// `is_settled` says whether the board has come to the end of the last move.
pub fn talk(words: Words<'_>, is_settled: bool, heading_tag: &'static str) -> Html {
    let Some(section) = words.section() else { return Html::default() };
    let heading = if section.goal.is_empty() { section.title.clone().into() } else { line(&section.goal) };
    let opening = Talk { heading, text: line(&section.body), ..Talk::default() };
    let plain = |heading: String, text: String| Talk { heading: heading.into(), text: text.into(), ..Talk::default() };
    let Talk { picture, tone, heading, text } = match &words.screen.task {
        Task::Repair { report: Some(report), .. } | Task::Sheet { report: Some(report), .. } => {
            verdict(words, section, report)
        }
        Task::Write { report: Some(report), is_gold, .. } => super::writing::talk(words, report, *is_gold),
        Task::Won { blocker: Some(node), .. } if words.screen.replay.is_some() => {
            plain(words.what_if(*node), t!("board-what-if-about"))
        }
        Task::Won { .. }
            if let Some(Press::Choose(id)) =
                words.screen.saved.answers.last().filter(|_| words.screen.replay.is_some()) =>
        {
            let text = html! { <>{ t!("board-reason-shown") }{ " " }{ words.with_option(id) }</> };
            Talk { text, ..result(words, section, words.screen.first_answer == Some(true)) }
        }
        _ if !is_settled => opening,
        Task::Reason { .. } => plain(t!("board-reason"), t!("board-reason-about")),
        Task::Called { .. } => plain(t!("board-called"), t!("board-called-about")),
        Task::Point { .. } if words.blocker_is_down() => plain(t!("board-point-down"), t!("board-point-down-about")),
        Task::Point { .. } => plain(t!("board-point"), t!("board-point-about")),
        Task::Won { is_gold, .. } | Task::Repair { is_gold, .. } => result(words, section, *is_gold),
        // The medal depends on the table too.
        Task::Write { .. } | Task::Rule { .. } => Talk { picture: Html::default(), ..result(words, section, false) },
        Task::Tour { stop, .. } => stop.as_ref().and_then(|id| section.note(id)).map_or(opening, |note| {
            let (heading, text) = note.text.split_at(note.text.len().min(1));
            Talk { heading: line(heading), text: line(text), ..Talk::default() }
        }),
        Task::Sheet { .. } if words.screen.is_done => plain(t!("board-break-rule"), t!("board-break-rule-about")),
        Task::Play { .. } | Task::Sheet { .. } | Task::Exam { .. } => opening,
    };
    html! {
        <div class={classes!("talk", tone)} aria-live="polite" tabindex="0">
            <>{ picture }</>
            <div><@{heading_tag} class="aim">{ heading }</@><p>{ text }</p></div>
        </div>
    }
}

fn result(words: Words<'_>, section: &Section, is_gold: bool) -> Talk {
    let (moves, par) = (words.screen.saved.moves.len(), words.screen.par);
    let heading = match (&words.screen.task, par) {
        (Task::Won { blocker: Some(node), .. }, _) => words.proof(*node).into(),
        (_, None) if !words.is_graded => html! { t!("board-proved-alone") },
        (Task::Won { .. } | Task::Repair { .. }, Some(_)) if words.screen.first_answer == Some(false) => {
            html! { <>{ t!("board-won", count = moves) }{ " " }<small data-no-gold="">{ t!("board-won-after-call") }</small></> }
        }
        (_, Some(par)) if moves > par as usize => {
            html! { <>{ t!("board-won", count = moves) }{ " " }<small>{ t!("board-won-par", par = par) }</small></> }
        }
        _ => html! { t!("board-won", count = moves) },
    };
    let picture = draw_medal(if is_gold { Medal::Gold } else { Medal::Solved });
    Talk { picture, tone: None, heading, text: line(&section.then) }
}

fn verdict(words: Words<'_>, section: &Section, report: &Report) -> Talk {
    let table = words.screen.rules.iter().find(|rule| rule.option == report.option).and_then(|rule| rule.table);
    let reason = match table.filter(|_| report.position.is_some()) {
        Some(level) => super::writing::position_text(words, level, report).into_iter().next_back(),
        None => report.option.as_ref().and_then(|id| words.option(id)).map(|choice| line(&choice.why)),
    };
    let holds = matches!(report.verdict, Verdict::Holds(_));
    // A learner who has found the right option is only curious about this one.
    let is_aside = !holds && words.screen.is_done;
    let is_broken = words.screen.frames.last().is_some_and(|frame| frame.table.alarm.is_some());
    let heading = match report.verdict {
        Verdict::Unknown => t!("board-unknown"),
        Verdict::Repeated(_) | Verdict::Found | Verdict::Stuck if is_aside => t!("board-other-falls"),
        Verdict::Repeated(index) if index == words.screen.step => t!("board-repeated-here"),
        Verdict::Repeated(index) => t!("board-repeated", number = index + 1),
        Verdict::Found => t!("board-found"),
        Verdict::Stuck => t!("board-stuck"),
        Verdict::Holds(_) if report.option.is_none() => t!("board-sheet-holds"),
        Verdict::Holds(_) if is_broken => t!("board-holds-but"),
        Verdict::Holds(_) => t!("board-holds"),
    };
    Talk {
        picture: art::gremlin(holds),
        tone: (!(is_aside || holds && is_broken)).then_some(if holds { "good" } else { "bad" }),
        heading: heading.into(),
        text: reason.or_else(|| holds.then(|| line(&section.then))).unwrap_or_default(),
    }
}
