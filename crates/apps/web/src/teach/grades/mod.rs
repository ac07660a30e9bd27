//! The page that grades hand-ins. It gives the same results as `quorum lesson grade`.

mod assignments;
mod import;
mod lesson_link;
mod receipt;
mod sorting;
mod work;

use std::{cell::RefCell, rc::Rc};

use quorum_gradebook::{
    Gradebook, GradedFile, Import, absent_students, edition_of, editions_of, most_common_lesson,
    refuse_classmates_files, step_title, with_titles,
};
use quorum_kernel::Text;
use quorum_lesson::{Grade, HandIn, Lesson, Step, StepGrade, ToolRequest};
use quorum_text::{Language, say};
use yew::{Callback, Html, Properties, component, html, use_memo, use_state};

use crate::{
    files::{LessonFiles, LessonOrigin, OpenedFiles, load_key},
    platform::{Loaded, join_all, set_state, use_task, use_title, use_translation},
    teach::{Tools, download_button, progress_bar, with_code},
    widgets::{FilePicker, Header, alert, when_loaded},
};
use assignments::Assignments;
use import::{assignment_field, remarks};
use lesson_link::LessonLink;
use receipt::{own_hand_in, receipt};
use sorting::Sorted;
pub use work::LevelWork;
use work::{ShownWork, WorkDialog};

/// The most workers that grade at the same time.
const WORKERS_MAX: usize = 16;

/// The grades for one edition of a lesson.
#[derive(Clone)]
struct Book {
    lesson: LessonFiles,
    files: Vec<GradedFile>,
    /// For each file, its index among the opened hand-ins.
    sources: Vec<usize>,
}

#[derive(Properties, PartialEq)]
pub struct GradesPageProps {
    pub opened: OpenedFiles,
    /// Removes all hand-ins and the roster.
    pub on_clear: Callback<()>,
    /// Draws a student's work in a game.
    pub watch: Callback<LevelWork, Html>,
}

#[component]
pub fn GradesPage(props: &GradesPageProps) -> Html {
    let language = use_translation().languages.spoken;
    use_title(&t!("grades-title"));
    let chosen = use_state(|| None::<String>);
    let files = (props.opened.count, props.opened.hand_ins.len());
    let sorted = use_memo(files, |_| Sorted::new(&props.opened));
    let place = sorted.place(chosen.as_deref());
    let own_files = use_memo((files, place), |_| sorted.only(place, &props.opened).hand_ins);
    let opened = &OpenedFiles { hand_ins: (*own_files).clone(), ..props.opened.clone() };
    let count = opened.hand_ins.len();
    let (done, shown) = (use_state(|| 0), use_state(|| None::<ShownWork>));
    let progress = done.setter();
    let links = use_state(|| 0_u32);
    let all = grade_all(opened.clone(), language, move |n| progress.set(n));
    let grades = use_task((files, place, *links), all);
    let needs_lesson = matches!(&grades, Loaded::Failed(why) if why.id == "grades-no-lesson");
    let needs_key = matches!(&grades, Loaded::Failed(why) if why.id == "grades-no-key");
    let own = needs_key.then(|| own_hand_in(&props.opened.hand_ins)).flatten();
    let running = if *done == 0 { t!("grades-running") } else { t!("grades-progress", n = *done, of = count) };
    let show = set_state(&shown);
    let assignment = use_state(|| None::<String>);
    let on_choose = set_state(&assignment).reform(Some);
    let (column, choose) = (assignment.setter(), chosen.setter());
    // Canvas has another column for each assignment.
    let on_switch = Callback::from(move |id| {
        column.set(None);
        choose.set(id);
    });
    let setter = assignment.setter();
    let on_clear = props.on_clear.reform(move |_| setter.set(None));
    let roster = match &props.opened.roster {
        Some((file, roster)) => t!("roster-loaded", file = file.as_str(), n = roster.members.len()),
        None => t!("roster-about"),
    };
    html! {
        <div class="notice">
            <Header />
            <main class="grades share">
                if let Some(hand_in) = &own { { receipt(hand_in) }<h2>{ t!("instructors") }</h2> } else { <h1>{ t!("grades-title") }</h1> }
                <p>{ t!("grades-about") }</p>
                <p data-import="roster">{ roster }</p>
                <p class="line">
                    <FilePicker />
                    if count > 0 || props.opened.roster.is_some() { <button class="btn" data-action="clear" onclick={on_clear}>{ t!("grades-clear") }</button> }
                </p>
                { sorted.buttons(place, &on_switch) }
                if count > 0 {
                    { when_loaded(&grades, running, |books| all_results(books, opened, assignment.as_deref(), &on_choose, &show)) }
                    { progress_bar(&grades, (*done > 0).then(|| *done as f64 / count as f64)) }
                }
                if own.is_none() { <Assignments key={props.opened.count} /> }
                if needs_lesson { <LessonLink on_open={move |()| links.set(*links + 1)} /> }
            </main>
            if let Some(shown) = (*shown).clone() { <WorkDialog {shown} watch={props.watch.clone()} on_close={show.reform(|()| None)} /> }
        </div>
    }
}

/// Grades each hand-in with the edition that it was made for. The most common edition comes first.
async fn grade_all(
    opened: OpenedFiles,
    language: Language,
    on_progress: impl Fn(usize),
) -> Result<Rc<Vec<Book>>, Text> {
    on_progress(0);
    let Some(id) = most_common_lesson(opened.hand_ins.iter().flat_map(|(_, json)| json)) else {
        let first = opened.hand_ins.first().and_then(|(file, json)| {
            let why = json.clone().and_then(|json| HandIn::parse(&json)).err()?;
            Some(Text::new("grades-unreadable").with("file", file.as_str()).with("why", why))
        });
        return Err(first.unwrap_or_else(|| Text::new("hand-in-none")));
    };
    let hand_ins = opened.hand_ins.iter().filter_map(|(_, json)| HandIn::parse(json.as_ref().ok()?).ok());
    let needs_key = hand_ins
        .filter(|it| it.lesson == id)
        .try_fold(None, |_, it| it.receipt.is_some().then(|| Some(it.needs_key())));
    let lesson = match load_key(&id).or_else(|| opened.lesson(&id).cloned()) {
        Some(files) => files,
        None if let Some(why) = needs_key.flatten() => return Err(Text::new("grades-no-key").with("why", why)),
        None => LessonFiles::fetch(&id, &language)
            .await
            .map_err(|_| Text::new("grades-no-lesson").with("lesson", id.as_str()))?,
    };
    // With their own copy, students could try each answer on this page.
    let has_answers = |step: &Step| {
        step.level().is_some_and(|level| !level.reasons.is_empty()) || step.kind() == "turn" && step.is_graded()
    };
    if lesson.lesson.is_assigned() || lesson.lesson.student_copy && lesson.lesson.steps.iter().any(has_answers) {
        return Err(Text::new("grades-only-copy").with("lesson", id));
    }
    let protocol = Lesson::parse_outline(&lesson.bundle.json).map(|lesson| lesson.scenario.protocol);
    let mut books: Vec<Book> = Vec::new();
    for edition in editions_of(&id, opened.hand_ins.iter().flat_map(|(_, json)| json)) {
        let lesson = lesson.clone().in_edition(edition, &language).await?;
        if books.iter().all(|other| other.lesson.lesson.edition() != lesson.lesson.edition()) {
            books.push(Book { lesson, files: Vec::new(), sources: Vec::new() });
        }
    }
    let mut jsons = Vec::new();
    for Book { lesson: LessonFiles { lesson, bundle, .. }, .. } in &books {
        // Partial credit and repair tasks depend on the starting code.
        let needs_code = lesson.steps.iter().any(|step| step.partial_credit().is_some() || step.repair().is_some());
        jsons.push(if needs_code { with_code(bundle).await } else { bundle.json.clone() });
    }
    let book_of = |hand_in: &Result<String, Text>| {
        let edition = hand_in.as_ref().ok().and_then(|json| edition_of(&id, json));
        books.iter().position(|book| Some(book.lesson.lesson.edition()) == edition).unwrap_or(0)
    };
    let places: Vec<_> = opened.hand_ins.iter().map(|(_, hand_in)| book_of(hand_in)).collect();
    let request = |at: usize| {
        Ok(ToolRequest::Grade { lesson: jsons[places[at]].clone(), hand_in: opened.hand_ins[at].1.clone()? })
    };
    let grades = on_all_cores(&protocol.unwrap_or_default(), places.len(), &request, &on_progress).await;
    for (at, grade) in grades.into_iter().flatten().enumerate() {
        books[places[at]].files.push(GradedFile { file: opened.hand_ins[at].0.clone(), grade });
        books[places[at]].sources.push(at);
    }
    Ok(Rc::new(books))
}

/// Sends each request to the next worker that's free.
async fn on_all_cores(
    protocol: &str,
    count: usize,
    request: &dyn Fn(usize) -> Result<ToolRequest, Text>,
    on_progress: &dyn Fn(usize),
) -> Vec<Option<Result<Grade, Text>>> {
    let (waiting, finished, grades) = (RefCell::new(0..count), RefCell::new(1..), RefCell::new(vec![None; count]));
    let work = || async {
        let mut tools = Tools::of(protocol);
        while let Some(at) = waiting.try_borrow_mut().ok().and_then(|mut waiting| waiting.next()) {
            let grade = async { tools.ask(&request(at)?).await }.await;
            grades.borrow_mut()[at] = Some(grade);
            finished.borrow_mut().next().into_iter().for_each(on_progress);
        }
    };
    let cores = gloo::utils::window().navigator().hardware_concurrency() as usize;
    join_all((0..cores.clamp(1, WORKERS_MAX)).map(|_| work())).await;
    grades.take()
}

/// `chosen` is the title of the assignment in Canvas, once the instructor has chosen one.
fn all_results(
    books: &[Book],
    opened: &OpenedFiles,
    chosen: Option<&str>,
    on_choose: &Callback<String>,
    show: &Callback<Option<ShownWork>>,
) -> Html {
    let roster = opened.roster.as_ref().map(|(_, roster)| &**roster);
    if let Some(Err(why)) = roster.map(|roster| roster.check_encoding(books.iter().flat_map(|book| &book.files))) {
        return alert(&why);
    }
    let assignment = roster.and_then(|roster| match chosen {
        Some(title) => roster.assignments.iter().find(|assignment| assignment.title == title),
        None => {
            let own = &books.first()?.lesson;
            roster.assignment_for(&own.id, &own.prose.title)
        }
    });
    let (mut books, mut imports) = (books.to_vec(), Vec::new());
    for Book { lesson, files, .. } in &mut books {
        refuse_classmates_files(files, roster);
        let (lesson, files) = &with_titles(&lesson.lesson, Some(&lesson.prose), files);
        imports.push(Gradebook { lesson, files }.import(roster, assignment));
    }
    html! {
        <>
            if let Some(roster) = roster { { assignment_field(roster, assignment, on_choose) } }
            { for books.iter().zip(&imports).map(|(book, import)| results(book, import, opened, show)) }
            if let Some(absent) = roster.and_then(|roster| absent_students(roster, &imports)) { <p data-import="absent">{ say(&absent) }</p> }
        </>
    }
}

fn results(
    Book { lesson, files, sources }: &Book,
    import: &Import,
    opened: &OpenedFiles,
    show: &Callback<Option<ShownWork>>,
) -> Html {
    let (titled, files) = &with_titles(&lesson.lesson, Some(&lesson.prose), files);
    let (book, stem) = (Gradebook { lesson: titled, files }, lesson.file_stem());
    let (title, edition) = (lesson.prose.title.as_str(), lesson.lesson.edition());
    let has_editions = edition > 1 || lesson.origin == LessonOrigin::EarlierEdition;
    let (heading, header, rows) = (format!("graded-edition-{edition}"), book.header(), book.rows());
    let n = files.iter().flat_map(|graded| &graded.grade).count();
    let draw_row = |(graded, cells): &(&GradedFile, Vec<String>)| {
        let source = files.element_offset(graded).map_or(0, |at| sources[at]);
        let (hand_ins, lesson) = (opened.hand_ins.clone(), lesson.clone());
        let open = show.reform(move |result: usize| {
            let mut steps = (0..lesson.lesson.steps.len()).chain(lesson.lesson.graded_rules().map(|(level, _)| level));
            let step = steps.nth(result)?;
            let (mut hand_in, own) =
                (HandIn::parse(hand_ins.get(source)?.1.as_ref().ok()?).ok()?, &lesson.lesson.steps[step]);
            let title = format!("{} · {}", hand_in.name, step_title(&lesson.lesson, step, &lesson.prose));
            let work = hand_in.steps.remove(own.id())?;
            let seeded = Rc::new((*lesson.lesson).clone().with_seed(hand_in.seed_in(&lesson.lesson)));
            let files = LessonFiles { lesson: seeded, ..lesson.clone() };
            Some(ShownWork { title, level: LevelWork { files, step, work } })
        });
        row(graded, cells, &open)
    };
    html! {
        <>
            <h2 id={heading.clone()}>{ if has_editions { t!("edition-title", title = title, n = edition) } else { title.to_owned() } }</h2>
            <p role="status">
                { match () {
                    () if titled.is_key() => t!("grades-from-key", n = n),
                    () if lesson.is_hosted() => t!("grades-from-site", n = n),
                    () => t!("grades-from-file", n = n),
                } }
                if n < files.len() { { " " }{ t!("grades-ungraded", n = files.len() - n) } }
                { " " }{ if book.points() > 0 || titled.is_key() { t!("grades-evidence") } else { t!("grades-no-points") } }
            </p>
            if let Some(caveat) = book.caveat(opened.roster.as_ref().map(|(_, roster)| &**roster)) { <p class="lost-ink" data-caveat="">{ say(&caveat) }</p> }
            <p class="line">
                { download_button("download-csv", t!("grades-csv"), format!("{stem}-grades.csv"), book.csv()) }
                { download_button("download-import", t!("grades-import"), format!("{stem}-import.csv"), import.csv.clone()) }
            </p>
            { remarks(import) }
            <div class="grades-table" role="region" aria-labelledby={heading} tabindex="0">
                <table>
                    <thead><tr>{ for header.iter().map(|title| html! { <th scope="col">{ title }</th> }) }</tr></thead>
                    <tbody>{ for rows.iter().map(draw_row) }</tbody>
                    <tfoot>{ totals(&rows, header.len(), titled.steps.len() + titled.graded_rules().count()) }</tfoot>
                </table>
            </div>
        </>
    }
}

/// How many students got each step right.
fn totals(rows: &[(&GradedFile, Vec<String>)], columns: usize, steps: usize) -> Html {
    let grades = || rows.iter().flat_map(|(graded, _)| &graded.grade);
    let total = |step: usize| {
        t!("grades-total", n = grades().filter(|grade| grade.steps[step].is_passed()).count(), of = grades().count())
    };
    let cell = |column: usize| column.checked_sub(Gradebook::FIRST_STEP).filter(|step| *step < steps).map(total);
    html! { <tr><td>{ t!("grades-class") }</td>{ for (1..columns).map(|column| html! { <td>{ cell(column) }</td> }) }</tr> }
}

/// `open` shows the work behind the result with an index.
fn row(graded: &GradedFile, cells: &[String], open: &Callback<usize>) -> Html {
    let class = |step: usize| match graded.grade.as_ref().ok()?.steps.get(step)? {
        StepGrade::Solved => Some("solved"),
        StepGrade::NotSolved(_) | StepGrade::PartlySolved { .. } => Some("not-solved"),
        StepGrade::NoReplay(_) => Some("no-replay"),
        _ => None,
    };
    let work_in = |column: usize| column.checked_sub(Gradebook::FIRST_STEP).and_then(|step| Some((step, class(step)?)));
    let cell = |(column, cell): (usize, &String)| match work_in(column) {
        Some((step, class)) => {
            html! { <td {class}><button data-action="open-work" onclick={open.reform(move |_| step)}>{ cell }</button></td> }
        }
        None => html! { <td>{ cell }</td> },
    };
    html! { <tr data-file={graded.file.clone()}>{ for cells.iter().enumerate().map(cell) }</tr> }
}
