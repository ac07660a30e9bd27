//! A lesson with a clock on paper: its steps with pictures of their runs, and in the answer key, their answers.

use std::rc::Rc;

use quorum_kernel::{CompactSort, Text, digest};
use quorum_lesson::{
    Step, StepTask, Turn,
    prose::{Question, Section},
};
use quorum_scene::{Command, LessonSource, Scene, TaskView};
use quorum_text::time;
use quorum_timed_words::PlayedSolution;
use yew::{ContextProvider, Html, html};

use crate::{
    files::LessonFiles,
    lesson::ProseRenderer,
    platform::without_chinese_gaps,
    timed::{
        board::FloorProps,
        lesson::{breaking, controls, turn},
        run::{Frames, engine::EngineClient, task_of},
    },
};

/// A step's run before and after its moves or its solution.
#[derive(Clone)]
pub struct PlayedStep {
    before: Rc<Scene>,
    after: Rc<Scene>,
    /// Only the answer key has it.
    solution: Option<Rc<PlayedSolution>>,
}

pub fn handout(files: &LessonFiles, played: &[PlayedStep], with_answers: bool) -> Html {
    let draw = |((number, step), played): ((u32, &Step), &PlayedStep)| {
        let solution = played.solution.as_ref().map(|it| it.sentences(&files.lesson, &files.prose)).unwrap_or_default();
        Some(draw_step(number, step, files.prose.section(step.id())?, played, &solution, with_answers))
    };
    (1..).zip(&files.lesson.steps).zip(played).filter_map(draw).collect()
}

/// Opens each step, and plays its solution.
pub async fn play_for_print(files: LessonFiles, with_answers: bool) -> Result<Vec<PlayedStep>, Text> {
    let engine = EngineClient::default();
    let scene = async |command| {
        let reply = engine.ask(command).await.map_err(|problem| problem.text)?;
        reply.into_scene().map(Rc::new).ok_or_else(|| Text::new("problem-engine"))
    };
    scene(Command::OpenLesson(LessonSource::new(&files.id, &files.bundle.json))).await?;
    scene(Command::ShowCards).await?;
    let mut played = Vec::new();
    for index in (0..).take(files.lesson.steps.len()) {
        let before = scene(Command::Step { index }).await?;
        let after = match scene(Command::Solve).await {
            // The step can depend on a solution that was removed.
            Err(_) if files.lesson.student_copy => before.clone(),
            after => after?,
        };
        played.push(PlayedStep { before, after, solution: None });
    }
    // This comes last, because it leaves the run that the next step would continue.
    for (index, step) in played.iter_mut().enumerate().filter(|_| with_answers) {
        let solution = PlayedSolution::play(&files.lesson, index, async |command| engine.ask(command).await).await?;
        step.solution = Some(Rc::new(solution));
    }
    Ok(played)
}

fn draw_step(
    number: u32,
    step: &Step,
    section: &Section,
    played: &PlayedStep,
    solution: &[String],
    with_answers: bool,
) -> Html {
    let renderer = ProseRenderer { legend: played.before.legend.clone() };
    let shows_result = with_answers || matches!(step.ask, StepTask::Watch { .. } | StepTask::Do { .. });
    let has_run = !matches!(
        step.ask,
        StepTask::Quiz { .. } | StepTask::Search { .. } | StepTask::Write { .. } | StepTask::Fix { .. }
    );
    html! {
        <section data-printed={section.id.clone()}>
            <h2>{ format!("{number}. {}", section.title) }</h2>
            <div class="prose">
                { renderer.blocks(&section.body) }
                if !section.goal.is_empty() { <p><b>{ t!("task-goal") }</b>{ " " }{ renderer.line(&section.goal) }</p> }
            </div>
            { for played.before.lesson.as_ref().map(breaking) }
            { for played.before.lesson.as_ref().filter(|_| step.is_replayed()).map(controls) }
            if has_run && shows_result {
                { figure(&played.after, t!("print-after", number = number)) }
            } else if has_run || step.frame.start.is_some() {
                { figure(&played.before, t!("print-before", number = number)) }
            }
            if let Some(TaskView::Turn { turn, .. }) = task_of(&played.before) {
                { draw_turn(turn, section.question.as_ref(), with_answers, &renderer) }
            } else if let Some(asked) = &section.question {
                { question(asked, step, &played.after, with_answers, &renderer) }
            }
            if !solution.is_empty() {
                <div class="prose solution"><b>{ t!("print-solution") }</b><ol>{ for solution.iter().map(|sentence| html! { <li>{ without_chinese_gaps(sentence) }</li> }) }</ol></div>
            }
            if shows_result { <div class="prose">{ renderer.blocks(&section.then) }</div> }
        </section>
    }
}

fn figure(scene: &Rc<Scene>, caption: String) -> Html {
    // Each picture has its own clock, which stands still.
    let frames = Frames::default();
    frames.with_clock(|clock| clock.arrive(scene.clock.now_us, None));
    html! {
        <figure>
            <div class="picture" inert=true>
                <ContextProvider<Frames> context={frames}>{ super::screen::still(FloorProps::still(scene.clone())) }</ContextProvider<Frames>>
            </div>
            <figcaption>{ format!("{caption} ({})", time(scene.clock.now_us as i64)) }</figcaption>
        </figure>
    }
}

fn question(question: &Question, step: &Step, after: &Scene, with_answers: bool, renderer: &ProseRenderer) -> Html {
    let right = match (&step.ask, task_of(after)) {
        (StepTask::Quiz { right, .. }, _) => Some(right),
        (StepTask::Fix { fixes, .. }, _) => fixes.iter().find(|fix| fix.holds).map(|fix| &fix.id),
        (_, Some(TaskView::Predict { verdict: Some(verdict), .. })) => Some(&verdict.correct_answer),
        _ => None,
    };
    let mut answers = step.words().answers;
    // Authors tend to write the right fix last. The handout and its key get the same order.
    if let StepTask::Fix { .. } = step.ask {
        answers.compact_sort_by_key(|id| digest(&(id, step.id())));
    }
    let answers = answers.into_iter().filter_map(|id| question.choice(&id)).map(|choice| {
        let why = with_answers.then(|| html! { <blockquote>{ renderer.blocks(&choice.why) }</blockquote> });
        draw_answer(&choice.id, with_answers && right == Some(&choice.id), renderer.line(&choice.text), why)
    });
    html! { <div class="prose paper-question"><b>{ renderer.line(&question.ask) }</b><ol>{ for answers }</ol></div> }
}

fn draw_turn(asked: &Turn, question: Option<&Question>, with_answers: bool, renderer: &ProseRenderer) -> Html {
    let answers = asked.answers.iter().map(|answer| {
        draw_answer(&answer.id, with_answers && answer.is_right, turn::words(answer, question, renderer), None)
    });
    html! { <div class="prose paper-question turn">{ turn::situation(asked, question, renderer) }<ol>{ answers.collect::<Html>() }</ol></div> }
}

fn draw_answer(id: &str, is_right: bool, words: Html, why: Option<Html>) -> Html {
    html! { <li data-right={is_right.then(|| id.to_owned())}>if is_right { <b>{ t!("print-right") }{ " " }</b> }{ words }{ why }</li> }
}
