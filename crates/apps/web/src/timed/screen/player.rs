//! What follows from the run and the learner's reading, for the narrator and the buttons.

use std::{cell::RefCell, rc::Rc};

use quorum_kernel::NodeId;
use quorum_lesson::{
    Lesson, Part,
    prose::{Block, Prose},
};
use quorum_scene::{Command, Scene};
use quorum_text::say;
use yew::{Callback, Html, NodeRef, Properties};

use super::{
    lecture::Stop,
    moves::{self, Move},
    reading::Reading,
    script::{Heading, Next, Script, Situation, paragraph},
    stage::Subjects,
};
use crate::{
    lesson::ProseRenderer,
    platform::{Layout, focus_on},
    timed::run::{SearchState, Selection, Session, in_hand},
};

#[derive(Properties, PartialEq)]
pub struct StepProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    pub source: Rc<Lesson>,
    pub prose: Rc<Prose>,
    /// The language of the lesson's text, if it isn't the page's.
    pub lang: Option<&'static str>,
    /// Called with each part of the story.
    pub on_said: Callback<Vec<Block>>,
    pub on_hint: Callback<()>,
    /// Leaves the finished step.
    pub on_leave: Callback<()>,
    /// The editor of a `write` step.
    pub workshop: Option<Html>,
    /// Whether the engine's open view is the drawer's.
    pub lends_view: bool,
    /// Whether the lesson's last page is open instead. The step then only keeps its state, so that a lecturer can go back.
    pub has_ended: bool,
}

/// Where a step is shown.
pub struct Surroundings {
    pub subjects: Subjects,
    pub layout: Layout,
    pub main_button: NodeRef,
    /// The newest part of the story.
    pub news: NodeRef,
    /// The moments that a lecture has left, oldest first.
    pub trail: Rc<RefCell<Vec<Stop>>>,
    /// Lets the narrator continue where it was at one of them.
    pub on_return: Callback<Stop>,
}

/// Everything that one render of a step needs.
pub struct Player<'a> {
    pub props: &'a StepProps,
    pub situation: Situation<'a>,
    pub reading: Reading,
    pub set_reading: Callback<Reading>,
    pub surroundings: Surroundings,
    pub heading: Heading,
    /// What follows the introduction and the notes.
    pub text: Vec<Block>,
    pub next: Next,
    pub moves: Vec<Move>,
    pub renderer: ProseRenderer,
}

impl<'a> Player<'a> {
    pub fn new(
        props: &'a StepProps,
        situation: Situation<'a>,
        reading: Reading,
        set_reading: Callback<Reading>,
        surroundings: Surroundings,
    ) -> Self {
        let Script { heading, mut text, mut next } =
            if reading.asks_again { situation.question() } else { situation.script() };
        match (&*props.session.search.state, &next) {
            (SearchState::Failed(why), Next::Wait(_)) if situation.answer_count() > 0 => {
                (text, next) = (vec![paragraph(say(why))], Next::AnswerAgain);
            }
            (SearchState::Running { .. }, Next::Search) => next = Next::Wait(t!("screen-searching")),
            _ => {}
        }
        let part = Part::around(&props.source, situation.lesson.step);
        let has_break =
            next == Next::Leave && part.breaks_after(situation.lesson.step) && !surroundings.layout.is_for_show();
        text.extend(has_break.then(|| paragraph(t!("screen-part-done", number = part.number, of = part.of))));
        let in_hand = in_hand(&props.scene, props.session.state.selected.as_ref());
        let moves =
            moves::list(&props.scene, situation.step, in_hand, surroundings.subjects.is_about_servers(&props.scene));
        let renderer = ProseRenderer { legend: props.scene.legend.clone() };
        Self { props, situation, reading, set_reading, surroundings, heading, text, next, moves, renderer }
    }

    pub fn is_asking(&self) -> bool {
        matches!(self.next, Next::Answer | Next::AnswerAgain)
    }

    pub fn read(&self, reading: Reading) -> Callback<()> {
        self.set_reading.reform(move |()| reading.clone())
    }

    /// A callback that changes the run.
    pub fn with_session(&self, change: fn(&Session)) -> Callback<()> {
        let session = self.props.session.clone();
        self.after_change().reform(move |()| change(&session))
    }

    /// Follows each change to the run. The main button gets the focus, because it's always the way on.
    fn after_change(&self) -> Callback<()> {
        let (set_reading, main_button) = (self.set_reading.clone(), self.surroundings.main_button.clone());
        Callback::from(move |()| {
            set_reading.emit(Reading::default());
            focus_on(&main_button);
        })
    }

    pub fn command(&self, command: Command) -> Callback<()> {
        let session = self.props.session.clone();
        self.after_change().reform(move |()| session.lesson_command(command.clone()))
    }

    /// A callback that performs the actions of one move.
    pub fn act_on(&self) -> Callback<Vec<String>> {
        let session = self.props.session.clone();
        self.after_change().reform(move |labels| {
            session.select(None);
            session.act_together(labels);
        })
    }

    pub fn act(&self, labels: Vec<String>) -> Callback<()> {
        self.act_on().reform(move |()| labels.clone())
    }

    pub fn selected_node(&self) -> Option<NodeId> {
        if let Some(Selection::Node(node)) = self.props.session.state.selected { Some(node) } else { None }
    }
}
