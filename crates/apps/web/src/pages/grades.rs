//! The page that grades hand-ins. It gives the same results as `quorum lesson grade`.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson_core::{Lesson, StepGrade, ToolRequest};
use quorum_scene_core::{Gradebook, GradedFile, edition_of, editions_of, i18n::Language, most_common_lesson};
use yew::{Callback, Html, Properties, component, html};

use crate::{
    components::{Crumb, FilePicker, Header, when_loaded},
    hooks::{LessonFiles, LessonOrigin, OpenedFiles, use_task, use_title, use_translation},
    t,
    teach::{Tools, download_button, with_code},
};

#[derive(Properties, PartialEq)]
pub struct GradesPageProps {
    pub opened: OpenedFiles,
    /// Removes all hand-ins.
    pub on_clear: Callback<()>,
}

#[component]
pub fn GradesPage(props: &GradesPageProps) -> Html {
    let language = use_translation().languages.spoken;
    use_title(&t!("grades-title"));
    let count = props.opened.hand_ins.len();
    let grades = use_task((props.opened.count, count), grade_all(props.opened.clone(), language));
    html! {
        <div class="notice">
            <Header crumb={None::<Crumb>} />
            <main class="grades share">
                <h1>{ t!("grades-title") }</h1>
                <p>{ t!("grades-about") }</p>
                <p class="line">
                    <FilePicker />
                    if count > 0 { <button class="btn" data-action="clear" onclick={props.on_clear.reform(|_| ())}>{ t!("grades-clear") }</button> }
                </p>
                if count > 0 { { when_loaded(&grades, t!("grades-running"), |grades| grades.iter().map(|(lesson, files)| results(lesson, files)).collect()) } }
            </main>
        </div>
    }
}

/// Grades each hand-in with the edition that it was made for. The most common edition comes first.
async fn grade_all(opened: OpenedFiles, language: Language) -> Result<Rc<Vec<(LessonFiles, Vec<GradedFile>)>>, Text> {
    let Some(id) = most_common_lesson(opened.hand_ins.iter().flat_map(|(_, json)| json)) else {
        let first = opened.hand_ins.first().and_then(|(file, json)| {
            let why = json.clone().and_then(|json| quorum_lesson_core::HandIn::parse(&json)).err()?;
            Some(Text::new("grades-unreadable").with("file", file.as_str()).with("why", why))
        });
        return Err(first.unwrap_or_else(|| Text::new("hand-in-none")));
    };
    let lesson = match opened.lesson(&id) {
        Some(files) => files.clone(),
        None => LessonFiles::fetch(&id, &language)
            .await
            .map_err(|_| Text::new("grades-no-lesson").with("lesson", id.as_str()))?,
    };
    let protocol = Lesson::parse_outline(&lesson.bundle.json).map(|lesson| lesson.scenario.protocol);
    let mut tools = Tools::of(&protocol.unwrap_or_default());
    let mut books: Vec<(LessonFiles, Vec<GradedFile>)> = Vec::new();
    for edition in editions_of(&id, opened.hand_ins.iter().flat_map(|(_, json)| json)) {
        let lesson = lesson.clone().in_edition(edition, &language).await?;
        if books.iter().all(|(other, _)| other.lesson.edition() != lesson.lesson.edition()) {
            books.push((lesson, Vec::new()));
        }
    }
    let mut jsons = Vec::new();
    for (LessonFiles { lesson, bundle, .. }, _) in &books {
        // Partial credit depends on the starting code.
        let needs_code = lesson.steps.iter().any(|step| step.partial_credit().is_some());
        jsons.push(if needs_code { with_code(bundle).await } else { bundle.json.clone() });
    }
    for (file, hand_in) in opened.hand_ins.iter().cloned() {
        let edition = hand_in.as_ref().ok().and_then(|json| edition_of(&id, json));
        let own = books.iter().position(|(lesson, _)| Some(lesson.lesson.edition()) == edition).unwrap_or(0);
        let grade = match hand_in {
            Ok(hand_in) => tools.ask(&ToolRequest::Grade { lesson: jsons[own].clone(), hand_in }).await,
            Err(why) => Err(why),
        };
        books[own].1.push(GradedFile { file, grade });
    }
    Ok(Rc::new(books))
}

fn results(lesson: &LessonFiles, files: &[GradedFile]) -> Html {
    let book = Gradebook { lesson: &lesson.lesson, files };
    let (title, edition) = (lesson.prose.title.as_str(), lesson.lesson.edition());
    let has_editions = edition > 1 || lesson.origin == LessonOrigin::EarlierEdition;
    let heading = format!("graded-edition-{edition}");
    html! {
        <>
            <h2 id={heading.clone()}>{ if has_editions { t!("edition-title", title = title, n = edition) } else { title.to_owned() } }</h2>
            <p role="status">
                { if lesson.is_hosted() { t!("grades-from-site", n = files.len()) } else { t!("grades-from-file", n = files.len()) } }
                { " " }{ if book.points() > 0 { t!("grades-evidence") } else { t!("grades-no-points") } }
            </p>
            <p class="line">{ download_button("download-csv", t!("grades-csv"), format!("{}-grades.csv", lesson.id), book.csv()) }</p>
            <div class="grades-table" role="region" aria-labelledby={heading} tabindex="0">
                <table>
                    <thead><tr>{ for book.header().into_iter().chain([t!("grades-gradescope")]).map(|title| html! { <th scope="col">{ title }</th> }) }</tr></thead>
                    <tbody>{ for files.iter().map(|graded| row(&book, graded)) }</tbody>
                    <tfoot>{ totals(&book) }</tfoot>
                </table>
            </div>
        </>
    }
}

/// How many students got each step right.
fn totals(book: &Gradebook<'_>) -> Html {
    let (steps, grades) = (book.lesson.steps.len(), || book.files.iter().flat_map(|graded| &graded.grade));
    let total = |step: usize| {
        t!("grades-total", n = grades().filter(|grade| grade.steps[step].is_passed()).count(), of = grades().count())
    };
    html! {
        <tr>
            <td>{ t!("grades-class") }</td><td colspan={(book.header().len() - steps - 1).to_string()} />
            { for (0..steps).map(|step| html! { <td>{ total(step) }</td> }) }<td />
        </tr>
    }
}

fn row(book: &Gradebook<'_>, graded: &GradedFile) -> Html {
    let cells = book.row(graded);
    let first_step = cells.len() - book.lesson.steps.len();
    let class = |column: usize| match graded.grade.as_ref().ok()?.steps.get(column.checked_sub(first_step)?)? {
        StepGrade::Solved => Some("solved"),
        StepGrade::NotSolved(_) | StepGrade::PartlySolved { .. } => Some("not-solved"),
        StepGrade::NoReplay(_) => Some("no-replay"),
        _ => None,
    };
    let file = || "results.json".to_owned();
    html! {
        <tr data-file={graded.file.clone()}>
            { for cells.iter().enumerate().map(|(column, cell)| html! { <td class={class(column)}>{ cell }</td> }) }
            <td>{ download_button("download-results", file(), file(), book.gradescope(graded)) }</td>
        </tr>
    }
}
