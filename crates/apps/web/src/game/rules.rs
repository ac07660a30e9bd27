//! The rule sheet: each rule is a sentence with one blank.

use quorum_game::{
    Press,
    screen::{RuleView, Stage, Task, Verdict},
};
use quorum_lesson::{Lesson, Step, prose::Prose};
use yew::{Callback, Html, UseStateHandle, classes, html};

use super::{
    cases::{Cases, Tap},
    words::{Words, line, sentence},
};
use crate::{
    board::art,
    widgets::{draw_icon, on_single_click},
};

pub fn textbook_name(words: Words<'_>, rule: &RuleView) -> Option<Html> {
    let name = words.sheet()?.note(&rule.id)?.text.get(1..).filter(|name| rule.is_earned && !name.is_empty())?;
    Some(html! { <>{ " " }<span class="textbook">{ line(name) }</span></> })
}

/// The ID of the rule that a win has broken, if the learner can know it.
pub fn weak_rule(words: Words<'_>) -> Option<&String> {
    let has_repairs = words.lesson.steps.iter().filter_map(Step::level).any(|level| level.repair.is_some());
    let has_weak_rule = words.lesson.sheet.is_some() && !(words.lesson.is_assigned() && has_repairs);
    match &words.screen.task {
        Task::Repair { rule, .. } | Task::Write { rule, .. } | Task::Rule { rule, .. } => Some(rule),
        Task::Sheet { report: Some(report), .. } => words.blamed_rule(report).map(|rule| &rule.id),
        // Such a game has no repair that names the weak rule.
        Task::Won { .. } if has_weak_rule && words.screen.replay.is_none() => {
            words.screen.rules.iter().find(|rule| !rule.is_earned).map(|rule| &rule.id)
        }
        _ => None,
    }
}

/// The rules in force. The one that has just decided is lit, and after a win the one that was broken.
pub fn rule_list(words: Words<'_>) -> Html {
    let remarks = words.screen.frames.last().map_or(&[][..], |frame| &frame.remarks);
    let last = remarks.iter().find(|remark| remark.is_refusal).or(remarks.last());
    let lit = weak_rule(words).or(last.map(|remark| &remark.rule));
    let is_breaking = words.screen.saved.writing.stage == Stage::Breaking;
    let item = |rule: &RuleView| {
        let class = classes!((lit == Some(&rule.id)).then_some("lit"), rule.is_inherited.then_some("inherited"));
        html! {
            <li key={rule.id.clone()} {class} data-rule={rule.id.clone()}>
                if rule.is_new { <span class="new">{ t!("board-rule-new") }</span>{ " " } }
                { sentence(words.sheet(), &rule.id, rule.option.as_deref().or_else(|| broken_option(words, rule))) }
                { for textbook_name(words, rule) }
                { for rule.table.filter(|_| is_breaking).and_then(|level| Cases::of(words, level)).map(|it| it.draw(Tap::Nothing)) }
            </li>
        }
    };
    let rules = |is_inherited: bool| words.screen.rules.iter().filter(move |rule| rule.is_inherited == is_inherited);
    html! {
        <ul class="rule-list">
            <>{ for rules(false).map(&item) }</>
            <>if rules(true).next().is_some() { <li class="marks"><label><input type="checkbox" />{ " " }{ t!("board-rules-inherited") }</label></li> }</>
            <>{ for rules(true).map(&item) }</>
        </ul>
    }
}

/// Switches the board between everyday words and the paper's.
pub fn details_switch(has_details: &UseStateHandle<bool>) -> Html {
    let switch = has_details.clone();
    html! {
        <label class="switch">
            <input type="checkbox" name="details" checked={**has_details} onchange={move |_| switch.set(!*switch)} />{ t!("runs-details") }
        </label>
    }
}

/// While a win is on the board, the rule that it has broken still has the option that was in force.
fn broken_option<'a>(words: Words<'a>, rule: &RuleView) -> Option<&'a str> {
    let game = words.lesson.game().filter(|_| words.screen.stays_at_win())?;
    let is_its_own = |id: &String| game.option(id).is_some_and(|(own, _)| own.id == rule.id);
    Some(&words.option(&game.options_at(words.screen.step).into_iter().find(is_its_own)?)?.id)
}

/// Whether a rule of the finale is in no level, and has no blank. It could give the blanks away, so it comes with the answers.
pub fn is_untaught(rule: &RuleView) -> bool {
    rule.is_new && rule.choices.is_empty() && rule.table.is_none()
}

/// The rules that the whole protocol needs besides the sheet's. `None` if there are none.
pub fn left_out(lesson: &Lesson, prose: &Prose) -> Option<Html> {
    let (game, sheet) = (lesson.game()?, prose.section(lesson.sheet_id()?));
    let item = |id: &String| html! { <li data-left-out={id.clone()}>{ sentence(sheet, id, None) }</li> };
    (!game.left_out().is_empty()).then(|| {
        html! {
            <section class="left-out">
                <h2>{ t!("board-left-out") }</h2>
                <ul>{ for game.left_out().iter().map(item) }</ul>
            </section>
        }
    })
}

/// A button for an option or an answer. `result` says whether it has held, once it was tried.
pub fn choice(id: &str, text: Html, result: Option<bool>, is_current: bool, press: &Callback<Press>) -> Html {
    let chosen = id.to_owned();
    let onclick = on_single_click(press.reform(move |()| Press::Choose(chosen.clone())));
    html! {
        <button key={id.to_owned()} class="choice" data-choice={id.to_owned()} data-holds={result.map(|holds| holds.to_string())}
            aria-pressed={is_current.to_string()} {onclick}>
            <span>{ text }</span>
            if let Some(holds) = result {
                { draw_icon(if holds { "check" } else { "close" }) }
                <span class="sr">{ if holds { t!("board-choice-right") } else { t!("board-choice-wrong") } }</span>
            }
        </button>
    }
}

pub fn option_choice(
    words: Words<'_>,
    id: &str,
    result: Option<bool>,
    is_current: bool,
    press: &Callback<Press>,
) -> Html {
    choice(id, words.option(id).map(|option| line(&option.text)).unwrap_or_default(), result, is_current, press)
}

/// The sheet in place of the board, with all of its blanks to fill in. `None` unless that's the task.
pub fn whole_sheet(words: Words<'_>, press: &Callback<Press>) -> Option<Html> {
    let screen = words.screen;
    let (Task::Sheet { report, .. }, None) = (&screen.task, &screen.replay) else { return None };
    let holds = report.as_ref().is_some_and(|report| matches!(report.verdict, Verdict::Holds(_)));
    let item = |rule: &RuleView| {
        let ids = words.shuffled(rule.choices.iter().filter(|_| !holds));
        let option = |id: &String| option_choice(words, id, None, rule.option.as_ref() == Some(id), press);
        if let Some(cases) = rule.table.and_then(|level| Cases::of(words, level)) {
            return html! { <li key={rule.id.clone()} data-rule={rule.id.clone()}><p>{ cases.ask() }</p>{ cases.draw(Tap::Decides(press)) }</li> };
        }
        let filled = rule.option.as_deref().filter(|_| holds);
        html! {
            <li key={rule.id.clone()} data-rule={rule.id.clone()}>
                <p>{ sentence(words.sheet(), &rule.id, filled) }{ for textbook_name(words, rule) }</p>
                <div class="choices">{ for ids.into_iter().map(option) }</div>
            </li>
        }
    };
    let is_shown = |rule: &&RuleView| holds || !is_untaught(rule);
    let people = screen.frames.last().into_iter().flat_map(|frame| &frame.table.people).filter(|_| holds);
    // The key lets the earned sheet start at its top.
    Some(html! {
        <section key={holds.to_string()} class={classes!("whole-sheet", holds.then_some("earned"))} aria-label={t!("board-rules")} tabindex="0">
            <div class="cast">{ for people.map(|it| art::person(it.node, quorum_game::table::Mood::Happy)) }{ art::gremlin(holds) }</div>
            <div class="sentences">
                <ul>{ for screen.rules.iter().filter(is_shown).map(item) }</ul>
                if holds { { for left_out(words.lesson, words.prose) } }
            </div>
            <>if holds { { art::confetti() } }</>
        </section>
    })
}
