//! The game's rules. Each blank can get another option, and the same moves are then made under it.

use quorum_game::{Press, Screen, format::SheetRule};
use yew::{Callback, Html, UseStateHandle, classes, html};

use super::state::OpenRun;
use crate::{
    game::{choice, rules::details_switch, sentence},
    lesson::ProseRenderer,
};

pub fn rules(open: &OpenRun, screen: Option<&Screen>, has_details: &UseStateHandle<bool>) -> Html {
    let (game, lesson) = (&open.game, &open.files.lesson);
    let (sheet, right) =
        (lesson.sheet_id().and_then(|id| open.files.prose.section(id)), game.options_at(game.steps.len()));
    let remarks = screen.and_then(|screen| screen.frames.last()).map_or(&[][..], |frame| &frame.remarks);
    let lit = remarks.iter().find(|remark| remark.is_refusal).or(remarks.last()).map(|remark| &remark.rule);
    let (choosing, own) = (open.clone(), game.clone());
    let press = Callback::from(move |press| {
        let Press::Choose(id) = press else { return };
        choosing.change(|run| run.rules = own.with_option(run.rules.clone(), &id));
    });
    // The board knows what runs if the run names no option.
    let option_of = |rule: &SheetRule| {
        let named = open.run.rules.iter().find(|id| rule.options.iter().any(|option| option.id == **id));
        named.or_else(|| screen?.rules.iter().find(|view| view.id == rule.id)?.option.as_ref())
    };
    let item = |rule: &SheetRule| {
        let chosen = option_of(rule);
        let words = sentence(sheet, &rule.id, chosen.map(String::as_str));
        let option = |id: &String| {
            let text = sheet.and_then(|sheet| sheet.question.as_ref()?.choice(id));
            let text = text.map(|it| ProseRenderer::default().line(&it.text)).unwrap_or_default();
            choice(id, text, right.contains(id).then_some(true), chosen == Some(id), &press)
        };
        let offered = rule.options.iter().filter(|option| !option.early || chosen == Some(&option.id));
        let class = classes!(
            (lit == Some(&rule.id)).then_some("lit"),
            chosen.filter(|id| !right.contains(id)).map(|_| "buggy")
        );
        // The key closes the options after a choice.
        html! {
            <li key={format!("{} {chosen:?}", rule.id)} {class} data-rule={rule.id.clone()}>
                if rule.options.is_empty() { { words } } else {
                    <details name="blank"><summary>{ words }</summary><div class="choices">{ for offered.map(|it| option(&it.id)) }</div></details>
                }
            </li>
        }
    };
    // The run's cluster has the last word on a setting.
    let is_in_force = |rule: &&SheetRule| {
        rule.options.iter().flat_map(|it| it.options.keys()).all(|id| !open.run.cluster.options.contains_key(id))
            && (rule.options.is_empty() || option_of(rule).is_some())
    };
    html! {
        <>
            { details_switch(has_details) }
            <ul class="rule-list">{ for game.rules().iter().filter(is_in_force).map(item) }</ul>
        </>
    }
}
