//! The three parts of a step: the stage, the narrator and the moves.

use std::{cell::RefCell, sync::Arc};

use quorum_kernel::NodeId;
use quorum_lesson::prose::{Aside, Block, plain};
use quorum_scene::{FixStatus, PuzzleOutcome, Scenario, Scene, TaskView};
use web_sys::HtmlElement;
use yew::{
    Callback, Html, NodeRef, classes, component, hook, html, use_effect_with, use_memo, use_mut_ref, use_node_ref,
    use_state_eq,
};

use super::{
    super::panels::tab_bar,
    lecture::Stop,
    moves::Place,
    player::{Player, StepProps, Surroundings},
    reading::Reading,
    script::Situation,
    stage::{Stage, use_subjects},
};
use crate::{
    platform::{columns, use_query, word_count},
    timed::{
        board::FloorProps,
        run::{Pane, Selection, Session, answer_nodes, is_free_play, puzzle_of, task_of},
        widgets::{StoryCaption, draw_dials},
    },
};

/// A result with more columns gets more room on a phone.
const LONG_TEXT: usize = 240;
/// About how many columns a line has on a phone.
const PHONE_COLUMNS: usize = 50;

/// The cursor and the task in a step. The narrator starts again whenever they change.
type Moment = (u32, u64, TaskView);

/// What the learner has done at a moment of a step. Without a moment, it applies until they do something else.
type Bookmark = (u32, Option<Moment>, Reading);

/// A step's run, and its notes so far, each with the event at which it appeared.
type Telling = (Option<Arc<Scenario>>, Vec<(String, u32)>);

/// The IDs of the notes that have appeared up to the cursor, and whether the last one is about its event.
#[hook]
fn use_told_notes(scene: &Scene) -> (Vec<String>, bool) {
    // A lecturer can go back to an earlier step.
    let all = use_mut_ref(Vec::<Telling>::new);
    let (mut all, event) = (all.borrow_mut(), scene.clock.event);
    let step = scene.lesson.as_ref().map_or(0, |lesson| lesson.step as usize);
    if all.len() <= step {
        all.resize_with(step + 1, Telling::default);
    }
    let (scenario, told) = &mut all[step];
    // Another answer has another run.
    if scenario.replace(scene.scenario.clone()).as_ref() != Some(&scene.scenario) {
        told.clear();
    }
    told.retain(|(_, first)| *first <= event);
    for note in scene.lesson.iter().flat_map(|lesson| &lesson.notes) {
        if told.iter().all(|(id, _)| *id != note.id) {
            told.push((note.id.clone(), event));
        }
    }
    (told.iter().map(|(id, _)| id.clone()).collect(), told.last().is_some_and(|(_, first)| *first == event))
}

/// The IDs of the open step's answers that the learner has tried, and that were wrong.
#[hook]
fn use_wrong_answers(scene: &Scene) -> Vec<String> {
    let tried = use_memo(scene.lesson.as_ref().map(|lesson| lesson.step), |_| RefCell::new(Vec::new()));
    let wrong = match task_of(scene) {
        Some(TaskView::Quiz { chosen, right: Some(false), .. }) => chosen.as_ref(),
        Some(TaskView::Fix { chosen: Some((id, FixStatus::FellToAttack | FixStatus::FellToSearch)), .. }) => Some(id),
        Some(TaskView::Turn { turn, chosen: Some(id), running: false, is_secret: false, .. }) => {
            turn.answer(id).filter(|answer| !answer.is_right).map(|_| id)
        }
        _ => None,
    };
    let mut tried = tried.borrow_mut();
    if let Some(id) = wrong.filter(|id| !tried.contains(*id)) {
        tried.push(id.clone());
    }
    tried.clone()
}

/// Scrolls the story to its newest part whenever that changes.
#[hook]
fn use_news_in_view(news: &NodeRef, content: impl PartialEq + 'static) {
    let news = news.clone();
    use_effect_with(content, move |_| {
        if let Some(news) = news.cast::<HtmlElement>() {
            news.parent_element().inspect(|story| story.set_scroll_top(news.offset_top()));
        }
    });
}

#[component]
pub fn StepView(props: &StepProps) -> Html {
    crate::platform::use_translation();
    let StepProps { session, scene, source, prose, .. } = props;
    let (bookmarks, main_button) = (use_state_eq(Vec::<Bookmark>::new), use_node_ref());
    let (news, trail, query) = (use_node_ref(), use_mut_ref(Vec::new), use_query());
    // Once the stage is there, it stays while a newly opened run waits for its cards.
    let had_cards = use_mut_ref(|| false);
    let has_cards = *had_cards.borrow() || scene.cards.is_some();
    had_cards.replace(has_cards);
    let (told_notes, has_new_note) = use_told_notes(scene);
    let subjects = use_subjects(scene, &session.step_id().unwrap_or_default());
    let step = scene.lesson.as_ref().map_or(0, |lesson| lesson.step);
    let moment = scene.lesson.as_ref().map(|lesson| (scene.clock.event, scene.clock.now_us, lesson.task.clone()));
    let bookmark = bookmarks.iter().find(|(marked, ..)| *marked == step);
    let reading = bookmark.filter(|(_, at, _)| at.is_none() || *at == moment).map(|(.., reading)| reading.clone());
    let (reading, wrong_answers) = (reading.unwrap_or_default(), use_wrong_answers(scene));
    let (returning, setter, bookmark) = (session.clone(), bookmarks.setter(), bookmark.cloned());
    let on_return = Callback::from(move |stop: Stop| {
        stop.restore(&returning);
        // The open step keeps its text until the earlier one has arrived.
        setter.set([(stop.step, None, stop.reading)].into_iter().chain(bookmark.clone()).collect());
    });
    let set_reading = Callback::from(move |reading| bookmarks.set(vec![(step, moment.clone(), reading)]));
    let situation = scene.lesson.as_ref().and_then(|lesson| {
        let step = source.steps.get(lesson.step as usize)?;
        Some(Situation {
            scene,
            lesson,
            step,
            prose,
            section: prose.section(step.id())?,
            told_notes: &told_notes,
            has_new_note,
            wrong_answers: &wrong_answers,
            is_playing: session.state.playing,
            is_before_result: session.is_before_result(),
            beat: query.beat.filter(|_| query.step.as_deref() == Some(step.id())),
        })
    });
    let words = |note: &Aside| (note.id.clone(), word_count(&plain(&note.text)));
    session.set_notes(situation.iter().flat_map(|it| &it.section.notes).map(words).collect());
    let player = situation.filter(|_| has_cards && !props.has_ended).map(|situation| {
        let surroundings =
            Surroundings { subjects, layout: query.layout, main_button, news: news.clone(), trail, on_return };
        Player::new(props, situation, reading.clone(), set_reading, surroundings)
    });
    let story = player.as_ref().map(Player::story).unwrap_or_default();
    let is_still = !session.state.playing;
    use_news_in_view(&news, (story.clone(), reading, session.state.selected.clone(), is_still));
    let on_said = props.on_said.clone();
    use_effect_with(is_still.then_some(story), move |story| {
        story.iter().flatten().for_each(|it| on_said.emit(it.clone()))
    });
    if props.has_ended {
        return Html::default();
    }
    html! {
        <div class="frame" data-loading={(!has_cards).then_some("")}>
            if situation.is_none() { <p class="missing">{ t!("task-no-words") }</p> } else { { player.map(|player| player.draw()) } }
        </div>
    }
}

impl Player<'_> {
    /// The parts of the step's story up to the cursor.
    fn story(&self) -> Vec<Vec<Block>> {
        let notes = self.situation.notes().into_iter().map(<[Block]>::to_vec);
        let parts = [self.situation.introduction()].into_iter().chain(notes).chain([self.text.clone()]);
        parts.filter(|part| !part.is_empty()).collect()
    }

    fn draw(&self) -> Html {
        let (Situation { lesson, scene, is_playing, .. }, session) = (self.situation, &self.props.session);
        let dials = scene.load.as_ref().filter(|load| !load.dials.is_empty());
        let below = self.moves.iter().filter(|own| own.place == Place::Nowhere).count();
        let class = classes!(
            "step-view",
            self.props.workshop.is_some().then_some("has-code"),
            (columns(&plain(&self.text)) > LONG_TEXT && !self.is_asking()).then_some("has-long-text"),
            (below == 0 && dials.is_none() && !is_free_play(lesson)).then_some("has-no-moves"),
        );
        let outcome = lesson.puzzle.as_ref().and_then(|puzzle| match puzzle.outcome {
            PuzzleOutcome::Open => None,
            PuzzleOutcome::Won => Some("won"),
            PuzzleOutcome::Missed(_) => Some("missed"),
        });
        let pane = match session.state.pane {
            Pane::Lesson => "lesson",
            Pane::Code => "code",
            Pane::Stage => "stage",
        };
        let lines = |block: &Block| columns(&plain(std::slice::from_ref(block))).div_ceil(PHONE_COLUMNS) + 1;
        let style = format!("--story-lines:{}", self.situation.introduction().iter().map(lines).sum::<usize>());
        html! {
            <div {class} {style} data-outcome={outcome} data-pane={pane}>
                { self.narrator() }
                <>{ self.stage() }</>
                <div class="ask" lang={self.props.lang}>{ self.answers() }{ self.panel() }</div>
                <>{ for self.props.workshop.clone() }</>
                if self.props.workshop.is_some() {
                    if let Some(broke) = scene.broke.as_ref().filter(|_| !is_playing) {
                        <div class="story" role="status"><p class="lost-ink">{ t!("broke-here", property = broke.property.clone(), detail = broke.detail.clone()) }</p></div>
                    } else {
                        <StoryCaption scene={self.props.scene.clone()} playing={is_playing} />
                    }
                    { tab_bar(session, &[(Pane::Lesson, "book", t!("lesson")), (Pane::Code, "client", t!("code")), (Pane::Stage, "cluster", t!("stage"))]) }
                }
                <div class="move-bar" role="group" aria-label={t!("moves")}>
                    { dials.map(|load| draw_dials(load, session.callback(Session::act))) }
                    <>{ self.time_buttons() }</>
                    <>{ self.move_buttons() }</>
                </div>
                <div class="way-on">{ self.back_button() }{ self.main_button() }{ self.side_button() }</div>
            </div>
        }
    }

    /// The cards that can be chosen, each with what that does.
    fn choices(&self) -> Vec<(NodeId, Callback<()>)> {
        let StepProps { session, scene, .. } = self.props;
        if self.aim().is_some() {
            return self.targets();
        }
        if self.is_asking() {
            return answer_nodes(scene).into_iter().map(|node| (node, self.try_answer(node.to_string()))).collect();
        }
        let select = |node: NodeId| {
            let (session, wanted) = (session.clone(), (self.selected_node() != Some(node)).then_some(node));
            (node, Callback::from(move |()| session.select(wanted.map(Selection::Node))))
        };
        let nodes = scene.nodes.iter().map(|node| node.id);
        let can_start_at = |node: &NodeId| self.moves.iter().any(|own| own.place == Place::Nowhere && own.is_on(*node));
        nodes.filter(can_start_at).map(select).collect()
    }

    fn stage(&self) -> Html {
        let StepProps { session, scene, source, lends_view, .. } = self.props;
        let (choices, selected) = (self.choices(), session.state.selected.clone());
        let first_end = self.reading.aiming.as_ref().and_then(|(_, chosen)| chosen.last().copied());
        let in_hand = match &selected {
            _ if self.situation.is_playing => None,
            Some(Selection::Message(id)) => Some(id.clone()),
            _ => self.situation.waiting_message(),
        };
        let (nodes, selecting) = (choices.iter().map(|(node, _)| *node).collect(), session.clone());
        let on_select = Callback::from(move |selection: Selection| match selection {
            Selection::Node(id) => choices.iter().filter(|(node, _)| *node == id).for_each(|(_, it)| it.emit(())),
            _ => selecting.select(Some(selection).filter(|new| Some(new) != selected.as_ref())),
        });
        let is_held = in_hand.is_some() && puzzle_of(scene).is_some_and(|puzzle| puzzle.held == in_hand);
        let floor = FloorProps {
            stakes: self.situation.step.frame.stakes.clone().unwrap_or_else(|| source.stakes.clone()),
            is_playing: self.situation.is_playing,
            choices: nodes,
            is_aiming: self.aim().is_some(),
            chosen: first_end.or(self.selected_node()),
            in_hand,
            on_pass: is_held.then(|| self.with_session(Session::release)),
            moves: self.placed_moves(),
            repairs: self.repairs(),
            on_select,
            ..FloorProps::still(scene.clone())
        };
        html! { <Stage key={self.situation.lesson.step} session={session.clone()} {floor} subjects={self.surroundings.subjects.clone()} {lends_view} /> }
    }
}
