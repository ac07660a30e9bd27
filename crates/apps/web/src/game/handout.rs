//! A game on paper: each step's position, and in the answer key, its shortest win and its reasons.

use quorum_game::{
    MOVES_MAX, Opening, Press, Request, Screen,
    format::BoardStep,
    screen::{RuleView, Saved, Task},
};
use quorum_kernel::Text;
use quorum_lesson::prose::Choice;
use quorum_text::{say, with_names};
use yew::{Html, html};

use super::{
    BoardProgram,
    cases::{Cases, Tap},
    rules::{is_untaught, left_out, rule_list},
    words::{Words, line, sentence},
};
use crate::{
    files::{LessonFiles, names_in},
    game::board::still,
    teach::levels::verb_words,
    widgets::Styled,
};

/// A step's first screen, and how the checker plays it.
#[derive(Clone)]
pub struct PrintedStep {
    screen: Screen,
    /// Each winning move, with the words on its letter.
    moves: Vec<(Text, Option<Text>)>,
    /// The screen after the win, or after the reason why there is none.
    end: Screen,
}

/// Opens each step, and lets the checker play it `with_answers`.
pub async fn play_for_print(files: LessonFiles, with_answers: bool) -> Result<Vec<PrintedStep>, Text> {
    let program = BoardProgram::start(&files.lesson.scenario.protocol).await?;
    let Some(game) = files.lesson.game() else { return Ok(Vec::new()) };
    program.screen(Request::Open(Box::new(Opening::new(game, Saved::default())))).await?;
    let mut steps = Vec::new();
    for index in 0..files.lesson.steps.len() {
        let screen = program.screen(Request::Press(Press::Open(index))).await?;
        let (mut moves, mut end) = (Vec::new(), screen.clone());
        for _ in (0..MOVES_MAX).filter(|_| with_answers) {
            if !matches!(end.task, Task::Play { .. } | Task::Point { .. } | Task::Reason { .. }) {
                break;
            }
            let next = program.screen(Request::Press(Press::Demonstrate)).await?;
            moves.extend(move_words(&end, &next));
            end = next;
        }
        steps.push(PrintedStep { screen, moves, end });
    }
    Ok(steps)
}

/// The move that leads from one screen to the next, with the words on its letter.
fn move_words(before: &Screen, after: &Screen) -> Option<(Text, Option<Text>)> {
    let label = format!("{} ", after.saved.moves.get(before.saved.moves.len())?);
    let letter = before.frames.last()?.letters.iter().find(|it| label.contains(&format!(" {} ", it.name)));
    Some((after.frames.last()?.last_move.clone()?, letter.map(|letter| letter.wording.words.clone())))
}

pub fn handout(files: &LessonFiles, steps: &[PrintedStep], with_answers: bool) -> Html {
    let step = |printed: &PrintedStep| {
        let screen = &printed.screen;
        let words = Words { lesson: &files.lesson, prose: &files.prose, screen, seed: 0, is_graded: false };
        let (section, is_sheet) = (words.section()?, matches!(screen.task, Task::Sheet { .. }));
        let is_level = matches!(screen.task, Task::Play { .. });
        let names = names_in(files, &section.id);
        Some(with_names(names.clone(), || {
            html! {
                <section data-printed={section.id.clone()}>
                    <h2>{ format!("{}. {}", screen.step + 1, section.title) }</h2>
                    <div class="prose"><p>{ line(&section.body) }</p><p><b>{ line(&section.goal) }</b></p></div>
                    if !is_sheet { <div class="game">{ still(screen, names) }</div> }
                    if is_level { { for allowed_moves(words) } }
                    if is_level || matches!(screen.task, Task::Exam { .. }) { { rule_list(words) } }
                    <div class="prose">
                        { for section.notes.iter().filter(|_| matches!(screen.task, Task::Tour { .. })).map(|note| crate::lesson::prose_blocks(&note.text)) }
                        if with_answers && is_level { { solution(words, printed) } }
                        if with_answers && !is_sheet { <p>{ line(&section.then) }</p> }
                        { questions(words, with_answers) }
                        if is_sheet && with_answers { { for left_out(words.lesson, words.prose) } }
                    </div>
                </section>
            }
        }))
    };
    html! {
        <Styled file="play.css">
            <>if files.lesson.has_variations() { <p class="prose">{ t!("print-one-variation") }</p> }</>
            <>{ for steps.iter().filter_map(step) }</>
        </Styled>
    }
}

/// A level's verbs with their budgets. Its picture only has the buttons of the first position.
fn allowed_moves(words: Words<'_>) -> Option<Html> {
    let item = |(verb, budget): (&String, &Option<u8>)| {
        let action = verb_words(verb, Some(words.screen));
        let words = match budget {
            Some(count) => t!("print-budget", action = action, count = *count),
            None => action,
        };
        html! { <li>{ words }</li> }
    };
    let verbs = &words.lesson.steps[words.screen.step].level()?.verbs;
    Some(html! { <div class="allowed-moves"><b>{ t!("print-moves") }</b><ul>{ for verbs.iter().map(item) }</ul></div> })
}

/// The winning moves, or why there are none.
fn solution(words: Words<'_>, PrintedStep { moves, end, .. }: &PrintedStep) -> Html {
    let item = |(sentence, letter): &(Text, Option<Text>)| {
        html! { <li>{ say(sentence) }if let Some(letter) = letter { { " " }<q>{ say(letter) }</q> }</li> }
    };
    if !moves.is_empty() {
        return html! { <><b>{ t!("print-solution") }</b><ol data-solution="">{ for moves.iter().map(item) }</ol></> };
    }
    let verdict = match end.task {
        Task::Won { blocker: Some(node), .. } => words.proof(node),
        _ => t!("print-impossible"),
    };
    let reason =
        end.saved.answers.iter().rev().find_map(|it| if let Press::Choose(id) = it { words.reason(id) } else { None });
    html! { <p data-impossible=""><b>{ verdict }</b>{ " " }{ t!("board-blocker") }{ " " }{ for reason }</p> }
}

/// The blanks of a repair or of the whole sheet, the reasons of a level, or the question of an exam.
fn questions(words: Words<'_>, with_answers: bool) -> Html {
    let (Some(game), index) = (words.lesson.game(), words.screen.step) else { return Html::default() };
    let blank = |rule: &str| sentence(words.sheet(), rule, None);
    match &game.steps[index] {
        BoardStep::Level(level) => {
            let repair = level.repair.as_ref().and_then(|repair| {
                if repair.table.is_some() {
                    return table(words, index, with_answers);
                }
                let ask =
                    html! { <><b>{ t!("board-repair") }</b>{ " " }{ blank(&game.option(&repair.right)?.0.id) }</> };
                let options = Vec::from_iter(repair.wrong.iter().chain([&repair.right]));
                Some(question(words, ask, options, with_answers.then_some(std::slice::from_ref(&repair.right))))
            });
            let reasons = level.reasons.iter().filter_map(|id| words.with_option(id));
            html! {
                <>
                    { for repair }
                    if !with_answers && !level.reasons.is_empty() {
                        <div class="paper-question"><p>{ t!("board-reason") }{ " " }{ t!("board-reasons") }</p><ol>{ for reasons.map(|it| html! { <li>{ it }</li> }) }</ol></div>
                    }
                </>
            }
        }
        BoardStep::Sheet(_) => {
            let right = game.options_at(index);
            let ask = |rule: &RuleView| {
                if let Some(table) = rule.table.and_then(|level| table(words, level, with_answers)) {
                    return table;
                }
                question(words, blank(&rule.id), rule.choices.iter().collect(), with_answers.then_some(&right))
            };
            words.screen.rules.iter().filter(|rule| with_answers || !is_untaught(rule)).map(ask).collect()
        }
        BoardStep::Exam(exam) => {
            let ask = words.section().and_then(|section| section.question.as_ref()).map(|question| line(&question.ask));
            let answers = exam.answers.iter().map(|answer| &answer.id).collect();
            question(words, ask.unwrap_or_default(), answers, with_answers.then_some(std::slice::from_ref(&exam.right)))
        }
        BoardStep::Tour(_) => Html::default(),
    }
}

/// The table of the level with this index. The answer key fills it in, and says each rule that holds in words.
fn table(words: Words<'_>, level: usize, with_answers: bool) -> Option<Html> {
    let ((repair, table), mut cases) = (words.lesson.steps[level].level()?.table()?, Cases::of(words, level)?);
    if with_answers {
        cases.choices = repair.right_cases()?.into_iter().map(Some).collect();
    }
    let others = table.holds.keys().filter(|id| **id != repair.right);
    let rule = |id: &String| {
        let why = line(&words.option(id)?.why);
        Some(html! { <li data-right={id.clone()}>{ words.with_option(id)? }<blockquote>{ why }</blockquote></li> })
    };
    Some(html! {
        <div class="paper-question">
            <p>{ cases.ask() }{ " " }<b>{ cases.legend() }</b></p>
            { cases.draw(Tap::Nothing) }
            if with_answers { <ul>{ for [&repair.right].into_iter().chain(others).filter_map(rule) }</ul> }
        </div>
    })
}

/// Only the answer key knows what's `right`.
fn question(words: Words<'_>, ask: Html, ids: Vec<&String>, right: Option<&[String]>) -> Html {
    let own = |id: &str| words.section()?.question.as_ref()?.choice(id);
    let item = |choice: &Choice| {
        html! {
            <li>
                if right.is_some_and(|right| right.contains(&choice.id)) { <b data-right={choice.id.clone()}>{ t!("print-right") }{ " " }</b> }
                { line(&choice.text) }
                if right.is_some() && !choice.why.is_empty() { <blockquote>{ line(&choice.why) }</blockquote> }
            </li>
        }
    };
    let choices = words.shuffled(ids.iter().copied()).into_iter().filter_map(|id| own(id).or(words.option(id)));
    html! { <div class="paper-question"><p>{ ask }</p>if !ids.is_empty() { <ol>{ for choices.map(item) }</ol> }</div> }
}
