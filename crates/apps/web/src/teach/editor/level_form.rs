//! The fields for a level on the board: its verbs, its rules and its repair.

use std::rc::Rc;

use quorum_game::{
    Game, Request,
    format::{SheetRule, Verbs},
};
use quorum_lesson::{BoardRun, author::Work};
use serde_json::{Value, json};
use yew::{Callback, Html, Properties, component, html};

use super::{markdown::Spot, state::Editor};
use crate::{
    platform::{Query, Route, board_program::BoardProgram, use_refreshed, use_translation},
    teach::levels::{Budgets, offered_verbs},
    widgets::Styled,
};

/// A level of the open draft.
struct LevelForm<'a> {
    editor: &'a Editor,
    game: &'a Game,
    step: usize,
    /// The ID of the section with the rules' text.
    sheet: &'a str,
}

/// `None` unless the step is a level.
pub fn level_fields(editor: &Editor, step: usize) -> Option<Html> {
    let (draft, lesson) = (editor.draft(), editor.draft().lesson()?);
    let (game, level) = (lesson.game()?, lesson.steps.get(step)?.level()?);
    let (run, path) = (BoardRun::of_level(&lesson, &level.id)?, format!("{}/verbs", draft.path(step)));
    let on_change =
        editor.on(move |editor, verbs: Verbs| editor.edit_step(step, |draft| draft.set(&path, json!(verbs))));
    let form = LevelForm { editor, game: &game, step, sheet: lesson.sheet_id().unwrap_or_default() };
    let blanks = Vec::from_iter(game.rules().iter().filter(|rule| rule.options.len() > 1));
    let sandbox = Route::Board(lesson.id.clone()).href()
        + &Query { step: Some(run.step.clone()), make_level: true, ..Query::default() }.suffix();
    Some(html! {
        <>
            <Styled file="details.css">
                <LevelBudgets protocol={draft.protocol().to_owned()} game={Rc::new(game.clone())} run={run.clone()} verbs={level.verbs.clone()} {on_change} />
            </Styled>
            <p class="note" data-par={level.par.map_or_else(|| "none".to_owned(), |par| par.to_string())}>
                { level.par.map_or_else(|| t!("editor-level-impossible"), |par| t!("editor-level-par", count = par)) }
                { " " }<a data-action="change-position" href={sandbox}>{ t!("editor-level-position") }</a>
            </p>
            if !blanks.is_empty() {
                <fieldset><legend>{ t!("board-rules") }</legend>{ for blanks.iter().map(|rule| form.rule(rule)) }</fieldset>
                { form.repair() }
            }
        </>
    })
}

#[derive(Properties, PartialEq)]
struct LevelBudgetsProps {
    protocol: String,
    game: Rc<Game>,
    /// The level's position.
    run: BoardRun,
    verbs: Verbs,
    on_change: Callback<Verbs>,
}

/// Only the board's program knows the words on a request's button, so it's asked for a board that has all requests.
#[component]
fn LevelBudgets(LevelBudgetsProps { protocol, game, run, verbs, on_change }: &LevelBudgetsProps) -> Html {
    use_translation();
    let offered = offered_verbs(game, run);
    let requests = offered.iter().filter(|verb| verb.starts_with("request ")).map(|verb| (*verb).to_owned());
    let position = BoardRun { verbs: requests.collect(), ..run.clone() }.position();
    let (protocol, request) = (protocol.clone(), Request::Show(Box::new(((**game).clone(), position.clone()))));
    let screen = use_refreshed(position, async move { BoardProgram::start(&protocol).await?.screen(request).await });
    Budgets { verbs, offered: &offered, screen: screen.ready(), on_change: on_change.clone() }.draw()
}

impl LevelForm<'_> {
    fn sentence(&self, rule: &SheetRule) -> String {
        let note = self.editor.text(&Spot::Part(self.sheet.to_owned(), format!("Note ({})", rule.id)));
        note.lines().next().unwrap_or_default().to_owned()
    }

    fn option(&self, id: &str) -> (String, String) {
        (id.to_owned(), self.editor.text(&Spot::Answer(self.sheet.to_owned(), id.to_owned())))
    }

    /// Chooses the option that's in force.
    fn rule(&self, rule: &SheetRule) -> Html {
        let (game, step, in_force) = (self.game.clone(), self.step, self.game.options_at(self.step));
        let options = Vec::from_iter(rule.options.iter().map(|option| self.option(&option.id)));
        let current = options.iter().find(|(id, _)| in_force.contains(id)).cloned().unwrap_or_default();
        self.editor.list((&format!("rule-{}", rule.id), self.sentence(rule)), current, options, move |editor, id| {
            let rules = json!(game.with_option(in_force.clone(), &id));
            // Some of the moves that lead to the position may be impossible under the other rule.
            let start = game.steps[step].level().into_iter().flat_map(|level| &level.start);
            let start = Vec::from_iter(start.map(|it| if it.ends_with('?') { it.clone() } else { format!("{it}?") }));
            editor.edit_step(step, |draft| {
                draft.set(&format!("{}/rules", draft.path(step)), rules);
                draft.set(&format!("{}/start", draft.path(step)), json!(start));
            });
        })
    }

    /// Chooses one of the rules that are too weak. The checker finds out which options fall.
    fn repair(&self) -> Html {
        let Self { editor, game, step, sheet } = *self;
        let (in_force, right) = (game.options_at(step), game.options_at(game.steps.len()));
        let entry = |id: &String| Some((Some(id.clone()), self.sentence(game.option(id)?.0)));
        let none = (None, t!("editor-none"));
        let weak = right.iter().filter(|id| !in_force.contains(id)).filter_map(entry);
        let repair = game.steps[step].level().and_then(|level| level.repair.as_ref());
        let current = repair.and_then(|repair| entry(&repair.right)).unwrap_or_else(|| none.clone());
        let choose = move |editor: &Editor, right: Option<String>| match right {
            Some(right) => editor.rewrite(step, Work::Repair(right)),
            None => editor.edit(|draft| {
                draft.keeping_rules(|draft| draft.set(&format!("{}/repair", draft.path(step)), Value::Null));
            }),
        };
        let answer = |(index, id): (usize, &String)| {
            html! {
                <fieldset class="answer" data-answer-id={id.clone()}>
                    <legend>{ if index == 0 { t!("editor-holds") } else { t!("editor-falls") } }</legend>
                    { editor.text_field("answer", t!("editor-answer-text"), Spot::Answer(sheet.to_owned(), id.clone()), None) }
                    { editor.text_field("why", t!("editor-why"), Spot::Why(sheet.to_owned(), id.clone()), None) }
                </fieldset>
            }
        };
        html! {
            <>
                { editor.list(("repair", t!("editor-repair")), current, [none].into_iter().chain(weak).collect(), choose) }
                <>{ for repair.into_iter().flat_map(|it| [&it.right].into_iter().chain(&it.wrong)).enumerate().map(answer) }</>
            </>
        }
    }
}
