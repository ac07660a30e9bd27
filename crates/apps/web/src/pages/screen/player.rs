//! How far the learner has read, and what follows from that for the narrator and the buttons.

use std::rc::Rc;

use quorum_kernel::NodeId;
use quorum_lesson_core::{Lesson, prose::Prose};
use quorum_scene_core::{Command, Scene, i18n::say};
use web_sys::HtmlElement;
use yew::{Callback, NodeRef, Properties};

use super::{
    moves::{self, Effect, Move},
    script::{Heading, Next, Script, Situation},
    thoughts::{Thought, divide, paragraph},
};
use crate::{
    browser::matches_media,
    controls::in_hand,
    hooks::{SearchState, Session},
    lesson::ProseRenderer,
    stage_props::Selection,
};

// How long a thought can be, in columns.
const ROOM_ON_PHONE: usize = 165;
const ROOM_BELOW_STAGE: usize = 200;
const ROOM_IN_COLUMN: usize = 420;

#[derive(Properties, PartialEq)]
pub struct StepProps {
    pub session: Session,
    pub scene: Rc<Scene>,
    pub source: Rc<Lesson>,
    pub prose: Rc<Prose>,
    /// The language of the lesson's text, if it isn't the page's.
    pub lang: Option<&'static str>,
    /// Called with each thought of the story.
    pub on_said: Callback<Thought>,
    pub on_hint: Callback<()>,
    /// Leaves the finished step.
    pub on_leave: Callback<()>,
}

/// What the learner has done since the run last changed.
#[derive(Clone, Default, PartialEq)]
pub struct Reading {
    /// The index of the thought.
    pub page: usize,
    /// How often they've asked for a hint.
    pub hints: usize,
    /// The ID of the answer that they've chosen, but not tried yet.
    pub answer: Option<String>,
    /// Whether they want the question again, after a wrong answer.
    pub asks_again: bool,
    /// The ID of the move that waits for its node.
    pub aiming: Option<String>,
}

/// Everything that one render of a step needs.
pub struct Player<'a> {
    pub props: &'a StepProps,
    pub situation: Situation<'a>,
    pub reading: Reading,
    pub set_reading: Callback<Reading>,
    pub main_button: NodeRef,
    pub heading: Heading,
    pub thoughts: Vec<Thought>,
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
        main_button: NodeRef,
    ) -> Self {
        let Script { heading, mut text, mut next } =
            if reading.asks_again { situation.question() } else { situation.script() };
        if let (SearchState::Failed(why), Next::Wait(_)) = (&*props.session.search.state, &next) {
            (text, next) = (vec![paragraph(say(why))], Next::AnswerAgain);
        }
        let is_phone = matches_media("(max-width: 759px)");
        let has_column = situation.section.question.is_some() || matches_media("(max-height: 759px)");
        let room = match (is_phone, has_column) {
            (true, _) => ROOM_ON_PHONE,
            (false, true) => ROOM_IN_COLUMN,
            (false, false) => ROOM_BELOW_STAGE,
        };
        // While time runs, there's no button to read on.
        let mut thoughts = if situation.is_playing { vec![text] } else { divide(&text, room) };
        // On a phone, the answers take the narrator's place, so that the stage keeps its room.
        thoughts.extend((is_phone && next == Next::Answer).then(Vec::new));
        let selected = props.session.state.selected.as_ref();
        let node = if let Some(Selection::Node(node)) = selected { Some(*node) } else { None };
        let rules = situation.step.frame.puzzle.as_ref();
        let moves = rules
            .map(|rules| moves::list(&props.scene, rules, in_hand(&props.scene, selected), node))
            .unwrap_or_default();
        let renderer = ProseRenderer { legend: props.scene.legend.clone(), on_node: None };
        Self { props, situation, reading, set_reading, main_button, heading, thoughts, next, moves, renderer }
    }

    pub fn thought(&self) -> Option<&Thought> {
        self.thoughts.get(self.reading.page).or(self.thoughts.last())
    }

    pub fn has_more_to_read(&self) -> bool {
        self.reading.page + 1 < self.thoughts.len() && !self.situation.is_playing
    }

    pub fn is_asking(&self) -> bool {
        self.next == Next::Answer && !self.has_more_to_read()
    }

    pub fn read(&self, reading: Reading) -> Callback<()> {
        self.set_reading.reform(move |()| reading.clone())
    }

    /// A callback that changes the run. The main button gets the focus, because it's always the way on.
    pub fn with_session(&self, change: impl Fn(&Session) + 'static) -> Callback<()> {
        let (session, set_reading, main_button) =
            (self.props.session.clone(), self.set_reading.clone(), self.main_button.clone());
        Callback::from(move |()| {
            change(&session);
            set_reading.emit(Reading::default());
            if let Some(button) = main_button.cast::<HtmlElement>() {
                let _unfocused = button.focus();
            }
        })
    }

    pub fn command(&self, command: Command) -> Callback<()> {
        self.with_session(move |session| session.lesson_command(command.clone()))
    }

    pub fn act(&self, labels: Vec<String>) -> Callback<()> {
        self.with_session(move |session| {
            session.select(None);
            session.act_together(labels.clone());
        })
    }

    /// The nodes that the move which waits for one can be made on, each with its action.
    pub fn targets(&self) -> Option<(&Move, &[(NodeId, String)])> {
        let aimed = self.moves.iter().find(|own| self.reading.aiming.as_ref() == Some(&own.id))?;
        if let Effect::Aim(targets) = &aimed.effect { Some((aimed, targets)) } else { None }
    }
}
