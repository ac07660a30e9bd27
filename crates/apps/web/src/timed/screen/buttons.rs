//! Draws a step's buttons: the moves, and the main button between the way back and the hint.

use quorum_kernel::NodeId;
use quorum_lesson::Part;
use quorum_scene::{Command, FixStatus, PuzzleOutcome, TaskView};
use quorum_text::name;
use yew::{Callback, Html, html};

use super::{
    lecture::Stop,
    moves::{Move, Place, Question, Way},
    player::Player,
    reading::Reading,
    script::{Heading, Next, Situation},
};
use crate::{
    platform::Layout,
    timed::{
        board::{PlacedMove, Repair},
        run::{SPEED_HURRIED, SPEED_START, Session, is_free_play, is_real_time},
        widgets::action_button,
    },
    widgets::{draw_icon, on_single_click},
};

/// The main button's name for tests, its words, and what it does.
type MainButton = (&'static str, String, Option<Callback<()>>);

impl Player<'_> {
    /// The moves that are on the stage. A verb is only there while it's possible, and a lesson's button until the attempt ends.
    pub fn placed_moves(&self) -> Vec<PlacedMove> {
        let Situation { scene, lesson, .. } = self.situation;
        let has_ended = lesson.puzzle.as_ref().is_some_and(|puzzle| puzzle.outcome != PuzzleOutcome::Open);
        let mut placed = Vec::new();
        for own in self.moves.iter().filter(|_| !has_ended) {
            let mut place = |node, start| placed.push(PlacedMove { node, button: self.move_button(own, start) });
            match own.place {
                Place::Letter if !own.ways.is_empty() => place(None, None),
                Place::Node(node) => place(Some(node), None),
                Place::EachNode => {
                    scene.nodes.iter().filter(|node| own.is_on(node.id)).for_each(|it| place(Some(it.id), Some(it.id)));
                }
                Place::Letter | Place::Nowhere => {}
            }
        }
        placed
    }

    /// The moves that a tap on a wall or on scissors makes.
    pub fn repairs(&self) -> Vec<Repair> {
        let repair = |own: &Move, way: &Way| {
            Some(Repair { links: way.healed_links()?, words: own.words.clone(), press: self.act(way.labels.clone()) })
        };
        self.moves.iter().flat_map(|own| own.ways.iter().filter_map(move |way| repair(own, way))).collect()
    }

    /// The moves below the board.
    pub fn move_buttons(&self) -> Html {
        let button = |own: &Move| self.move_button(own, self.selected_node().filter(|node| own.is_on(*node)));
        self.moves.iter().filter(|own| own.place == Place::Nowhere).map(button).collect()
    }

    /// `start` is the card at which the move starts, if that's known.
    fn move_button(&self, own: &Move, start: Option<NodeId>) -> Html {
        let chosen = Vec::from_iter(start);
        let is_aimed = |(id, cards): &(String, Vec<NodeId>)| *id == own.id && cards.starts_with(&chosen);
        let is_aiming = self.aim().is_some() && self.reading.aiming.as_ref().is_some_and(is_aimed);
        let (words, asks) = match own.question(&chosen) {
            Question::Settled(way) if way.nodes.len() == 1 && own.place == Place::Nowhere => {
                (t!("screen-move-on", verb = own.words.as_str(), node = name(&way.nodes[0])), false)
            }
            // A request on a server is about that server, as in “Remove Oslo”.
            Question::Settled(way) if own.id == "invoke" && start.is_some_and(|node| !node.is_client()) => {
                (way.words.clone(), false)
            }
            Question::Settled(_) | Question::Impossible => (own.words.clone(), false),
            _ => (t!("screen-move-aim", verb = own.words.as_str()), true),
        };
        let stop_aiming = || self.read(Reading { aiming: None, ..self.reading.clone() });
        let press = if is_aiming { Some(stop_aiming()) } else { self.go_on_with(own, chosen) };
        html! {
            <button key={own.id.clone()} class="move" data-move={own.id.clone()} data-verb={own.verb().replace("deliver", "hurry")} disabled={press.is_none()} onclick={press.map(on_single_click)} aria-pressed={asks.then(|| is_aiming.to_string())}>
                { own.icon.map(draw_icon) }<b>{ words }</b>
                if let Some(left) = own.left { <small data-left={left.to_string()}><span class="sr">{ " " }{ t!("screen-left", n = left) }</span></small> }
            </button>
        }
    }

    /// Outside of puzzles, time doesn't wait at decisions, so the learner finds the right moment event by event.
    pub fn time_buttons(&self) -> Html {
        let Situation { lesson, scene, .. } = self.situation;
        let button = |action: &'static str, icon: &'static str, words: String, press: Option<Callback<()>>| {
            html! { <button class="time" data-action={action} disabled={press.is_none()} onclick={press.map(|it| it.reform(|_| ()))}>{ draw_icon(icon) }<b>{ words }</b></button> }
        };
        let forward = scene.clock.next_us.map(|_| self.props.session.callback(|session, ()| session.forward()));
        html! {
            if is_free_play(lesson) {
                { button("retry", "first", t!("task-restart-run"), lesson.tried.then(|| self.command(Command::Retry))) }
                if scene.actions.is_none() { { button("forward", "forward", t!("screen-one-event"), forward) } }
            }
        }
    }

    pub fn main_button(&self) -> Html {
        let (action, words, press) = match () {
            () if self.situation.is_playing => ("pause", t!("pause"), Some(self.with_session(|it| it.play(false)))),
            () if self.surroundings.layout == Layout::Lecture => self.way_on_in_lecture(),
            () => self.way_on(),
        };
        // It's never disabled, because it would lose the focus.
        html! { <button ref={&self.surroundings.main_button} data-main={action} aria-disabled={press.is_none().then_some("true")} onclick={press.map(on_single_click)}>{ words }</button> }
    }

    fn way_on(&self) -> MainButton {
        let Situation { section, lesson, step, .. } = self.situation;
        let own = |words: String| section.button.clone().unwrap_or(words);
        match (&self.next, self.reading.answer.clone()) {
            (Next::Start, _) => ("start", own(t!("task-do")), Some(self.command(Command::Go))),
            (Next::Search, _) => ("search", own(t!("task-search")), Some(self.command(Command::StepSearch))),
            (Next::Run(_), _) if self.props.session.is_manual() => {
                ("run", t!("screen-next-event"), Some(self.with_session(Session::forward)))
            }
            (Next::Run(words), _) => ("run", words.clone(), Some(self.with_session(Session::release))),
            (Next::Answer, None) if step.takes_apart() => ("wait", t!("take-apart-choose"), None),
            (Next::Answer, Some(off)) => ("answer", own(t!("screen-try-answer")), Some(self.try_answer(off))),
            (Next::Answer | Next::AnswerAgain, _) => ("choose", t!("screen-choose"), None),
            (Next::WatchAttack, _) => {
                ("watch", t!("screen-watch-attack"), Some(self.with_session(|it| it.watch_found(None))))
            }
            (Next::Retry, _) => ("retry", t!("outcome-again"), Some(self.command(Command::Retry))),
            (Next::Leave, _) if self.surroundings.layout == Layout::EmbedStep => {
                ("retry", t!("screen-replay"), Some(self.command(Command::Retry)))
            }
            (Next::Leave, _) => {
                let is_last = lesson.step as usize + 1 == lesson.steps.len();
                let part = Part::around(&self.props.source, lesson.step);
                let words = match () {
                    () if is_last => t!("task-finish"),
                    () if part.breaks_after(lesson.step) => t!("screen-part-next", number = part.number + 1),
                    () => t!("task-next"),
                };
                ("leave", words, Some(self.props.on_leave.clone()))
            }
            (Next::Wait(words), _) => ("wait", words.clone(), None),
        }
    }

    fn ask_again(&self) -> Callback<()> {
        // The switches stay as they were.
        let answer = match &self.situation.lesson.task {
            TaskView::Fix { chosen: Some((off, _)), .. } => Some(off.clone()),
            _ => None,
        };
        self.read(Reading { asks_again: true, answer, ..Reading::default() })
    }

    /// If the lecturer hasn't answered or moved, the main button does that. Each press can be taken back.
    fn way_on_in_lecture(&self) -> MainButton {
        let (Situation { lesson, .. }, (action, words, press)) = (self.situation, self.way_on());
        let is_challenge = matches!(lesson.task, TaskView::Reach { .. } | TaskView::Break { .. });
        let next_beat = Some(self.with_session(Session::next_beat));
        let (action, words, press) = match &self.next {
            Next::Answer | Next::AnswerAgain if press.is_none() => ("show", t!("lecture-show-answer"), next_beat),
            Next::Run(_) | Next::Wait(_) if is_challenge && !lesson.tried => {
                ("show", t!("lecture-show-solution"), next_beat)
            }
            Next::Run(_) => (action, t!("screen-run-to-news"), next_beat),
            Next::Start => (action, words, next_beat),
            _ => (action, words, press),
        };
        // The last page has its own way back.
        let is_finish = action == "leave" && lesson.step as usize + 1 == lesson.steps.len();
        (action, words, press.map(|press| if is_finish { press } else { self.in_lecture(press) }))
    }

    /// Lets a lecturer take a press back.
    fn in_lecture(&self, press: Callback<()>) -> Callback<()> {
        let lesson = self.situation.lesson;
        let reading = Reading { asks_again: self.next == Next::Answer, ..self.reading.clone() };
        let stop = Stop { step: lesson.step, tried: lesson.tried, event: self.props.scene.clock.event, reading };
        let trail = self.surroundings.trail.clone();
        press.reform(move |()| trail.borrow_mut().push(stop.clone()))
    }

    /// Gives an answer. A prediction also starts its run.
    pub fn try_answer(&self, answer: String) -> Callback<()> {
        let predicts = matches!(self.situation.lesson.task, TaskView::Predict { .. });
        let (session, choose) = (self.props.session.clone(), Command::Choose { answer });
        let press = if predicts {
            self.command(Command::Go).reform(move |()| session.lesson_command(choose.clone()))
        } else {
            self.command(choose)
        };
        let is_main = self.situation.step.takes_apart();
        if self.surroundings.layout == Layout::Lecture && !is_main { self.in_lecture(press) } else { press }
    }

    /// Goes back by one move or event, or else to the start of the step.
    pub fn back_button(&self) -> Html {
        let (Situation { lesson, .. }, trail) = (self.situation, self.surroundings.trail.clone());
        let back = |press| Some(("back", "chevron-left", t!("screen-read-back"), press));
        let has_asked = matches!(lesson.task, TaskView::Predict { verdict: Some(_), .. });
        let button = match &lesson.puzzle {
            _ if !trail.borrow().is_empty() => {
                let on_return = self.surroundings.on_return.clone();
                back(Callback::from(move |()| {
                    let stop = trail.borrow_mut().pop();
                    stop.into_iter().for_each(|stop| on_return.emit(stop));
                }))
            }
            _ if is_free_play(lesson) && !lesson.at_start => back(self.with_session(|it| it.jump(Command::Back))),
            _ if let Some(replay) = self.replay_of_failure() => {
                Some(("replay-failure", "undo", t!("screen-replay"), replay))
            }
            _ if !lesson.tried || is_free_play(lesson) || self.situation.answer_count() > 0 && !has_asked => None,
            Some(puzzle) if puzzle.outcome != PuzzleOutcome::Won => {
                Some(("undo-move", "undo", t!("undo"), self.command(Command::Undo)))
            }
            _ => Some(("try-again", "undo", t!("screen-replay"), self.command(Command::Retry))),
        };
        html! { <span>{ button.map(|(action, icon, words, press)| action_button("", action, Some(icon), words, press)) }</span> }
    }

    /// Plays once more how the chosen fix has failed, while the narrator explains that.
    fn replay_of_failure(&self) -> Option<Callback<()>> {
        let TaskView::Fix { chosen: Some((answer, status)), .. } = &self.situation.lesson.task else { return None };
        match status {
            _ if !matches!(self.heading, Heading::Failure(_)) => None,
            FixStatus::FellToSearch => Some(self.with_session(|it| it.watch_found(None))),
            _ => Some(self.command(Command::Choose { answer: answer.clone() })),
        }
    }

    /// The hint, or the speed while time runs.
    pub fn side_button(&self) -> Html {
        let (Situation { scene, lesson, is_playing, .. }, session) = (self.situation, self.props.session.clone());
        let button = match () {
            () if is_playing && is_real_time(scene) => None,
            () if is_playing => {
                let is_hurried = session.state.speed > SPEED_START;
                let toggle = move |_| session.set_speed(if is_hurried { SPEED_START } else { SPEED_HURRIED });
                Some(
                    html! { <button data-action="faster" aria-pressed={is_hurried.to_string()} onclick={toggle}>{ draw_icon("last") }{ t!("screen-faster") }</button> },
                )
            }
            // In a lab, the main button leaves the step once the tests pass, but the run is still worth watching.
            () if lesson.task == TaskView::Write && lesson.settled => {
                let play = session.callback(|session, ()| session.release());
                Some(action_button("", "play", Some("play"), t!("play"), play))
            }
            () if self.situation.step.takes_apart() && self.next == Next::Leave => {
                Some(action_button("", "other-rules", Some("undo"), t!("take-apart-again"), self.ask_again()))
            }
            () => self.hint_button(),
        };
        html! { <span>{ button }</span> }
    }

    /// Each press gives away more. After the last hint, the story comes back.
    fn hint_button(&self) -> Option<Html> {
        let (all, shown) = (self.situation.hints().len(), self.reading.hints);
        let on_hint = self.props.on_hint.clone();
        let next = self.read(Reading { hints: (shown + 1) % (all + 1), aiming: None, ..self.reading.clone() });
        let words = match shown {
            0 if !self.situation.lesson.hints.is_empty() => t!("screen-hint-new"),
            0 => t!("task-hint-button"),
            _ if shown < all => t!("screen-hint-more"),
            _ => t!("screen-hint-close"),
        };
        let is_offered = all > 0 && !matches!(self.heading, Heading::Success(_));
        is_offered.then(|| html! { <button data-hint="" onclick={next.reform(move |_| on_hint.emit(()))}>{ draw_icon("help") }{ words }</button> })
    }
}
