//! What an operation costs under the learner's rules and under their alternatives. Each figure is counted in a run.

use std::rc::Rc;

use quorum_game::{Opening, Request, screen::Saved, trace::Trace};
use quorum_kernel::Text;
use quorum_lesson::{CostedRun, Lesson, Operation};
use yew::{Callback, Html, Properties, component, html, use_state_eq};

use crate::{
    files::LessonFiles,
    game::{
        BoardProgram,
        board::Still,
        words::{line, revision_note},
    },
    platform::{set_state, use_task, use_translation},
    widgets::when_loaded,
};

/// A run's ID, and what happens in it.
pub type Runs = Rc<Vec<(String, Trace)>>;

/// Plays the runs of all of a game's operations.
pub async fn play_runs(program: &BoardProgram, lesson: &Lesson) -> Result<Runs, Text> {
    let mut runs = Vec::new();
    if let Some((revision, game)) = lesson.revision.as_ref().filter(|it| !it.costs.is_empty()).zip(lesson.game()) {
        program.screen(Request::Open(Box::new(Opening::new(revision.costed_game(&game), Saved::default())))).await?;
        for (index, (_, run)) in revision.runs().enumerate() {
            let trace = program.traces(index, run.moves.clone()).await?.into_iter().next();
            runs.extend(trace.filter(|trace| trace.is_won).map(|trace| (run.id.clone(), trace)));
        }
    }
    Ok(runs.into())
}

/// With a `choice`, each run's name is a button, and the one with that ID is pressed.
pub fn table(
    files: &LessonFiles,
    operations: &[&Operation],
    runs: &Runs,
    choice: Option<(&str, &Callback<String>)>,
) -> Html {
    let note = |id: &str, nth: usize| line(revision_note(&files.prose, id, nth));
    let row = |(nth, CostedRun { id, .. }): (usize, &CostedRun), has_others: bool| {
        let cost = runs.iter().find(|(own, _)| own == id)?.1.cost();
        let own = (nth == 0 && has_others)
            .then(|| html! { <>{ " " }<span class="textbook">{ t!("revision-yours") }</span></> });
        let name = match choice {
            Some((chosen, choose)) => {
                let wanted = id.clone();
                html! { <button aria-pressed={(chosen == id).to_string()} onclick={choose.reform(move |_| wanted.clone())}>{ note(id, 0) }</button> }
            }
            None => note(id, 0),
        };
        Some(html! {
            <tr data-run={id.clone()}>
                <th scope="row">{ name }{ for own }<small>{ note(id, 1) }</small></th>
                <td>{ cost.round_trips }</td><td>{ cost.letters }</td><td>{ cost.forced_writes }</td>
            </tr>
        })
    };
    let body = |operation: &&Operation| {
        html! {
            <tbody>
                <tr><th colspan="4" scope="rowgroup">{ note(&operation.id, 0) }</th></tr>
                { for operation.runs.iter().enumerate().filter_map(|run| row(run, operation.runs.len() > 1)) }
            </tbody>
        }
    };
    html! {
        <table class="costs">
            <caption>{ t!("revision-counted") }</caption>
            <thead><tr><td />{ for [t!("revision-round-trips"), t!("revision-letters"), t!("revision-forced-writes")].map(|it| html! { <th scope="col">{ it }</th> }) }</tr></thead>
            { for operations.iter().map(body) }
        </table>
    }
}

#[derive(Properties, PartialEq)]
pub struct CostsProps {
    pub files: LessonFiles,
    /// The ID of the level that the learner has finished.
    pub level: String,
}

/// The costs that belong to a level, and the chosen run as a diagram.
#[component]
pub fn Costs(CostsProps { files, level }: &CostsProps) -> Html {
    use_translation();
    let lesson = files.lesson.clone();
    let runs =
        use_task((), async move { play_runs(&BoardProgram::start(&lesson.scenario.protocol).await?, &lesson).await });
    let operations =
        Vec::from_iter(files.lesson.revision.iter().flat_map(|it| &it.costs).filter(|it| it.level == *level));
    let chosen = use_state_eq(|| {
        operations.first().and_then(|it| it.runs.first()).map(|run| run.id.clone()).unwrap_or_default()
    });
    when_loaded(&runs, t!("engine-starting"), |runs| {
        let shown = runs.iter().find(|(id, _)| *id == *chosen).map(|(_, trace)| trace.clone());
        let shown = shown.map(|trace| html! { <Still layout={move |width| quorum_lanes::operation(&trace, width)} /> });
        html! {
            <>
                { table(files, &operations, runs, Some((&chosen, &set_state(&chosen)))) }
                <h3>{ t!("revision-run", name = quorum_lesson::prose::plain(revision_note(&files.prose, &chosen, 0))) }</h3>
                { for shown }
            </>
        }
    })
}
