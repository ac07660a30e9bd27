//! A game on one page, to revise from. It only has what the learner has earned so far.

use std::rc::Rc;

use quorum_game::{Game, Opening, Request, format::SheetRule, screen::Saved, trace::Trace};
use quorum_kernel::Text;
use quorum_lesson::{HandIn, Revision, SavedProgress, prose::REVISION_SECTION};
use yew::{Callback, Html, Properties, component, html};

use super::{
    costs::{self, Runs},
    picture::SavePicture,
};
use crate::{
    files::{LessonFiles, Work, load_progress, use_names, use_storage_changes},
    game::{
        BoardProgram,
        board::figure,
        ending::argument_step,
        rules::left_out,
        words::{line, sentence},
    },
    lesson::prose_blocks,
    platform::{use_refreshed, use_translation},
    widgets::{Header, Styled, when_loaded},
};

/// It fits a phone, and a column on paper. A browser doesn't measure again before it prints.
const FIGURE_WIDTH: i32 = 326;

#[derive(Properties, PartialEq)]
pub struct RevisionSheetProps {
    pub files: LessonFiles,
    pub work: Work,
}

/// The learner's wins, each with its level's index, and the runs whose costs are counted.
type Played = (Rc<Vec<(usize, Vec<Trace>)>>, Runs);

#[component]
pub fn RevisionSheet(RevisionSheetProps { files, work }: &RevisionSheetProps) -> Html {
    use_translation();
    use_names(files, None);
    let changes = use_storage_changes();
    let played = use_refreshed(changes, play(files.clone(), work.get()));
    let progress = load_progress(&files.stored_name(), &files.steps());
    let content = when_loaded(&played, t!("lesson-loading"), |played| {
        let (game, revision) = (files.lesson.game(), files.lesson.revision.as_ref());
        let progress = &progress.clone().unwrap_or_default();
        game.zip(revision)
            .map(|(game, revision)| Sheet { files, game, revision, progress, played }.draw())
            .unwrap_or_default()
    });
    let onclick = |_| drop(gloo::utils::window().print());
    html! {
        <Styled file="lanes.css"><div class="paper-page">
            <Header />
            <main class="revision revision-sheet">
                <p class="line">
                    <button class="btn primary" data-action="print" disabled={played.ready().is_none()} {onclick}>{ t!("print") }</button>
                    <a class="btn" href={files.route().href() + &files.query(None).suffix()}>{ t!("print-back") }</a>
                    if played.ready().is_some() { <SavePicture name={format!("{}-sheet", files.file_stem())} /> }
                </p>
                if let Err(why) = &progress { <p class="notice-words" role="alert">{ t!("progress-damaged", why = why.clone()) }</p> }
                <div class="keepsake"><h1>{ t!("revision-sheet-title", title = files.prose.title.as_str()) }</h1>{ content }</div>
            </main>
        </div></Styled>
    }
}

async fn play(files: LessonFiles, work: HandIn) -> Result<Played, Text> {
    let (lesson, program) = (&files.lesson, BoardProgram::start(&files.lesson.scenario.protocol).await?);
    let (game, revision) = lesson.game().zip(lesson.revision.as_ref()).ok_or_else(|| Text::new("problem-engine"))?;
    program.screen(Request::Open(Box::new(Opening::new(game.clone(), Saved::default())))).await?;
    let mut wins = Vec::new();
    for index in game.rules().iter().flat_map(|rule| revision.attacks_on(&game, &rule.id)) {
        if let Some(moves) = work.steps.get(game.steps[index].id()).and_then(|work| work.moves()) {
            let traces = program.traces(index, moves).await?;
            wins.extend(traces.first().is_some_and(|trace| trace.is_won).then_some((index, traces)));
        }
    }
    Ok((wins.into(), costs::play_runs(&program, lesson).await?))
}

struct Sheet<'a> {
    files: &'a LessonFiles,
    game: Game,
    revision: &'a Revision,
    progress: &'a SavedProgress,
    played: &'a Played,
}

impl Sheet<'_> {
    fn draw(&self) -> Html {
        let Self { files, game, revision, progress, played: (_, runs) } = self;
        let section = files.prose.section(REVISION_SECTION);
        let (mut rules, mut missing) = (Vec::new(), 0_usize);
        for rule in game.rules().iter().filter(|it| !it.inherited) {
            if self.is_earned(rule) { rules.push(self.rule(rule)) } else { missing += 1 }
        }
        let operations = Vec::from_iter(revision.costs.iter().filter(|operation| progress.has(&operation.level)));
        let step = |step: &quorum_lesson::ArgumentStep| match progress.has(&step.level) {
            true => argument_step(files, step, Some(&Callback::noop())),
            false => html! { <li class="missing">{ t!("revision-step-missing") }</li> },
        };
        html! {
            <div class="cards">
                { rules }
                if missing > 0 {
                    <section class="missing"><p>{ t!("revision-rules-missing", count = missing) }</p></section>
                } else {
                    { for left_out(&files.lesson, &files.prose) }
                }
                if let Some(section) = section {
                    <section>
                        <h2>{ &section.title }</h2>
                        <p>{ line(&section.body) }</p>
                        <ol class="argued">{ for revision.argument.iter().map(step) }</ol>
                    </section>
                    if !operations.is_empty() { <section><h2>{ t!("revision-costs") }</h2>{ costs::table(files, &operations, runs, None) }</section> }
                    if !section.then.is_empty() { <section><h2>{ t!("revision-when-not") }</h2>{ prose_blocks(&section.then) }</section> }
                }
            </div>
        }
    }

    /// A rule is final after its last repair. One that needs none is earned with the step that first shows it.
    fn is_earned(&self, rule: &SheetRule) -> bool {
        let step = Revision::repairs_of(&self.game, &rule.id).pop().map(|index| self.game.steps[index].id());
        self.progress.has(step.or(rule.since.as_deref()).unwrap_or(self.game.steps[0].id()))
    }

    fn attack(&self, rule: &SheetRule) -> Option<&(usize, Vec<Trace>)> {
        let mut levels = self.revision.attacks_on(&self.game, &rule.id).into_iter().rev();
        levels.find_map(|level| self.played.0.iter().find(|(own, _)| *own == level))
    }

    fn rule(&self, rule: &SheetRule) -> Html {
        let Self { files, game, .. } = self;
        let sheet = files.lesson.sheet_id().and_then(|id| files.prose.section(id));
        let among = |chosen: &[String]| rule.options.iter().map(|it| &it.id).find(|id| chosen.contains(id));
        let option = among(&game.earned_options(game.steps.len()));
        let name = sheet.and_then(|sheet| sheet.note(&rule.id)?.text.get(1..)).filter(|name| !name.is_empty());
        let attack = self.attack(rule).and_then(|(level, traces)| {
            let flaw = among(&game.options_at(*level)).filter(|id| Some(*id) != option);
            let flaw = flaw.and_then(|id| sheet?.question.as_ref()?.choice(id));
            Some((files.prose.section(game.steps[*level].id())?, flaw, traces))
        });
        html! {
            <section data-rule={rule.id.clone()}>
                if let Some(name) = name { <h2>{ line(name) }</h2> }
                <p class="rule">{ sentence(sheet, &rule.id, option.map(String::as_str)) }</p>
                if let Some((level, flaw, traces)) = attack {
                    <h3>{ t!("revision-attack-on", title = level.title.as_str()) }
                        if let Some(flaw) = flaw { { t!("revision-flaw") }<span class="flaw">{ line(&flaw.text) }</span> }
                    </h3>
                    <p>{ line(&level.goal) }</p>
                    { figure(&quorum_lanes::attack(traces, &rule.id, FIGURE_WIDTH)) }
                    <p>{ line(&level.then) }</p>
                }
            </section>
        }
    }
}
