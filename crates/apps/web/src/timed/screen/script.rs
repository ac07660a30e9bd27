//! What the narrator says at the cursor, and what the main button does next.

use std::sync::Arc;

use quorum_kernel::{NodeId, Text, joined_ids};
use quorum_lesson::{
    Step, StepTask,
    prose::{Block, Choice, Inline, Prose, Section},
};
use quorum_scene::{Caption, Fate, FlightView, LessonView, PuzzleOutcome, PuzzleView, Scene, TaskView};
use quorum_text::{say, with_node_names};
use quorum_timed_words::stage_words::of_letter;

use crate::{
    files::pressed_button,
    platform::without_chinese_gaps,
    timed::run::{
        can_move, can_move_letters, chooses_events, holds_letter_next, is_free_play, is_plain_arrival, is_routine,
    },
};

/// The line above the board.
#[derive(Clone, Debug, PartialEq)]
pub enum Heading {
    /// The step's goal, its question or its title.
    Task,
    Success(String),
    Failure(String),
}

/// What the main button does.
#[derive(Clone, Debug, PartialEq)]
pub enum Next {
    /// Starts the step's own moves.
    Start,
    /// Starts the step's search.
    Search,
    /// Lets time run. The words say how far.
    Run(String),
    /// Tries the chosen answer.
    Answer,
    AnswerAgain,
    WatchAttack,
    Retry,
    Leave,
    /// Nothing. The words say what it waits for.
    Wait(String),
}

pub struct Script {
    pub heading: Heading,
    pub text: Vec<Block>,
    pub next: Next,
}

/// The open step.
#[derive(Clone, Copy)]
pub struct Situation<'a> {
    pub scene: &'a Scene,
    pub lesson: &'a LessonView,
    pub step: &'a Step,
    pub prose: &'a Prose,
    pub section: &'a Section,
    /// The IDs of the notes that have appeared up to the cursor.
    pub told_notes: &'a [String],
    /// Whether the last of them is about the event at the cursor.
    pub has_new_note: bool,
    /// The IDs of the answers that have turned out to be wrong.
    pub wrong_answers: &'a [String],
    pub is_playing: bool,
    /// Whether the cursor is before the event that finished the step.
    pub is_before_result: bool,
    /// The score of the challenge that led here.
    pub beat: Option<u8>,
}

impl<'a> Situation<'a> {
    pub fn answer_count(self) -> usize {
        match &self.lesson.task {
            TaskView::Turn { turn, .. } => turn.answers.len(),
            _ => self.section.question.as_ref().map_or(0, |question| question.answers.len()),
        }
    }

    pub fn has_search(self) -> bool {
        matches!(self.lesson.task, TaskView::Search { .. } | TaskView::Break { searchable: true, .. })
    }

    /// The hints that fit what the learner has done, and then the step's own, paragraph by paragraph.
    pub fn hints(self) -> Vec<&'a [Block]> {
        let earned = self.lesson.hints.iter().rev().filter_map(|id| Some(&self.section.hint(id)?.text[..]));
        earned.chain(self.section.hint.chunk_by(|_, next| !matches!(next, Block::Paragraph(_)))).collect()
    }

    pub fn script(self) -> Script {
        let mut script = self.written_script();
        if script.text.is_empty() && script.next == Next::Leave && !self.has_new_note {
            script.text.push(paragraph(sentences(self.result())));
        }
        script
    }

    /// How the goal stands, or else what has happened last.
    fn result(self) -> &'a [Text] {
        match &self.lesson.task {
            TaskView::Break { detail, .. } | TaskView::Reach { detail: Some(detail), .. } => {
                std::slice::from_ref(detail)
            }
            _ => &self.scene.caption.lead,
        }
    }

    fn written_script(self) -> Script {
        if let Some(puzzle) = &self.lesson.puzzle {
            return self.puzzle(puzzle);
        }
        match &self.lesson.task {
            TaskView::Write if self.lesson.settled => self.success(t!("screen-tests-pass"), Vec::new()),
            TaskView::Write => task(after(t!("task-goal"), &self.section.goal), self.run()),
            TaskView::Do { started: false, .. } => task(Vec::new(), Next::Start),
            TaskView::Search { search_result: None, .. } => task(Vec::new(), Next::Search),
            TaskView::Do { .. } | TaskView::Watch { .. } | TaskView::Predict { verdict: Some(_), .. }
                if self.is_before_result =>
            {
                task(self.news(), self.run())
            }
            TaskView::Break { violated: Some(n), within: true, par, .. } => {
                let par = par.filter(|par| par < n).map(|par| paragraph(t!("break-par", n = par)));
                self.success(t!("outcome-broke", n = *n), Vec::from_iter(par))
            }
            TaskView::Break { violated, within: false, .. } => {
                let why = if violated.is_some() { t!("break-over-budget") } else { t!("break-overspent") };
                Script { heading: Heading::Failure(t!("screen-missed")), text: vec![paragraph(why)], next: Next::Retry }
            }
            TaskView::Break { violated: None, .. } => task(self.news(), self.run()),
            TaskView::Reach { reached: true, .. } => self.success(t!("screen-goal-reached"), Vec::new()),
            TaskView::Predict { verdict: None, running: false, .. }
            | TaskView::Quiz { right: None, .. }
            | TaskView::Fix { chosen: None, .. }
            | TaskView::Turn { chosen: None, .. } => self.question(),
            TaskView::Predict { verdict: Some(verdict), .. } if verdict.right => {
                self.success(t!("task-predicted"), self.why(&verdict.correct_answer))
            }
            TaskView::Predict { verdict: Some(verdict), chosen, .. } => {
                // A lecture can show the result without an answer.
                let why = self.why(chosen.as_ref().unwrap_or(&verdict.correct_answer));
                let heading =
                    if chosen.is_some() { Heading::Failure(t!("task-wrong-prediction")) } else { Heading::Task };
                let text = [self.quote(t!("task-outcome"), &verdict.correct_answer), why, self.closing()].concat();
                Script { heading, text, next: Next::Leave }
            }
            TaskView::Quiz { chosen: Some(chosen), right: Some(true), .. } => {
                self.success(t!("task-right"), self.why(chosen))
            }
            TaskView::Quiz { chosen: Some(chosen), .. } => self.wrong(t!("task-wrong"), chosen),
            TaskView::Turn { is_secret: true, .. } => task(vec![paragraph(t!("turn-noted"))], Next::Leave),
            TaskView::Turn { turn, chosen: Some(chosen), running: false, harm, .. } => {
                let answer = turn.answer(chosen);
                if answer.is_some_and(|answer| answer.is_right) {
                    let mut script = self.success(t!("turn-right"), self.why(chosen));
                    if self.section.question.is_none() && harm.is_none() {
                        script.text.push(paragraph(t!("turn-safe")));
                    }
                    return script;
                }
                let mut script = self.wrong(t!("turn-wrong"), chosen);
                if self.section.question.is_none() {
                    script.text.extend(harm.as_ref().map(|harm| paragraph(sentences(std::slice::from_ref(harm)))));
                    let bug =
                        answer.and_then(|it| it.variant.as_ref()).map(|id| t!("turn-bug", bug = self.variant(id)));
                    script.text.push(paragraph(bug.unwrap_or_else(|| t!("turn-see-rules"))));
                }
                script
            }
            TaskView::Fix { chosen: Some((chosen, status)), .. } => self.trial(chosen, *status),
            _ if self.lesson.settled => task(self.closing(), Next::Leave),
            _ => task(self.news(), self.run()),
        }
    }

    pub fn question(self) -> Script {
        task(Vec::new(), Next::Answer)
    }

    fn variant(self, id: &str) -> Text {
        Text::new(format!("{}-mutant-{id}", self.scene.protocol))
    }

    /// The step's text, and what it can't know: the student's own variation, and the score to beat.
    pub fn introduction(self) -> Vec<Block> {
        // A quiz asks for the bug.
        let names_bug = !self.step.frame.variations.is_empty()
            && !matches!(self.lesson.task, TaskView::Quiz { .. } | TaskView::Turn { .. });
        let mut sentences = Vec::new();
        if let Some(id) = self.scene.mutant.as_ref().filter(|_| names_bug) {
            sentences.extend(joined_ids(Some(id)).map(|id| t!("task-bug", bug = self.variant(id))));
            if let TaskView::Break { property, .. } = &self.lesson.task {
                sentences.push(t!("task-guarantee", property = property.clone()));
            }
        }
        let score = self.beat.map(|beat| t!("challenge-score", n = beat));
        sentences.extend(score.map(|words| t!("screen-sentence", words = words)));
        self.section.body.iter().cloned().chain(sentences.into_iter().map(paragraph)).collect()
    }

    /// The ID of the message that a puzzle holds, or that the learner has to react to in a turn.
    pub fn waiting_message(self) -> Option<String> {
        if !matches!(self.lesson.task, TaskView::Turn { chosen: None, .. }) {
            return self.lesson.puzzle.as_ref()?.held.clone();
        }
        let StepTask::Turn { on, .. } = &self.step.ask else { return None };
        let pattern = on.strip_prefix("deliver ")?;
        Some(self.scene.flights.iter().find(|flight| flight.id.starts_with(pattern))?.id.clone())
    }

    fn puzzle(self, puzzle: &PuzzleView) -> Script {
        match &puzzle.outcome {
            PuzzleOutcome::Open => task(self.news(), self.run()),
            PuzzleOutcome::Won => {
                let (n, is_break) = (puzzle.moves, matches!(self.lesson.task, TaskView::Break { .. }));
                let heading = if is_break { t!("outcome-broke", n = n) } else { t!("outcome-reached", n = n) };
                let mut script = self.success(heading, Vec::new());
                script.text.extend(self.score(n).map(paragraph));
                script
            }
            PuzzleOutcome::Missed(id) => {
                let named = self.section.misses.iter().find(|miss| Some(&miss.id) == id.as_ref());
                let text = named.map_or_else(|| self.shortfall(), |miss| miss.text.clone());
                Script { heading: Heading::Failure(t!("screen-missed")), text, next: Next::Retry }
            }
        }
    }

    /// How a win compares with the challenge or with the best known one, if that's worth saying.
    fn score(self, moves: u32) -> Option<String> {
        let par = self.lesson.steps.get(self.lesson.step as usize)?.par;
        match (self.beat.map(u32::from), par) {
            (Some(beat), _) if moves < beat => Some(t!("challenge-won", n = beat)),
            (Some(beat), _) if moves == beat => Some(t!("challenge-tied")),
            (Some(beat), _) => Some(t!("challenge-lost", n = beat)),
            (None, Some(par)) if moves > par => Some(t!("outcome-par", n = par)),
            (None, Some(par)) if moves < par => Some(t!("outcome-record", n = par)),
            (None, _) => self.step.frame.puzzle.as_ref()?.par_unproved.then(|| t!("outcome-gold-unproved")),
        }
    }

    /// Why an attempt has failed, if the lesson has no words for it.
    fn shortfall(self) -> Vec<Block> {
        vec![paragraph(format!("{} {}", t!("screen-out-of-moves"), sentences(self.result())))]
    }

    pub fn run(self) -> Next {
        match &self.lesson.puzzle {
            Some(PuzzleView { held: Some(_), .. }) => Next::Run(t!("screen-let-pass")),
            _ if self.scene.clock.next_us.is_none() => Next::Wait(t!("screen-make-move")),
            _ if self.lesson.task == TaskView::Write || self.lesson.real_time => Next::Run(t!("moves-go")),
            _ if holds_letter_next(self.scene) => Next::Run(t!("screen-hold-next")),
            _ if can_move(self.scene) => Next::Run(t!("screen-run-to-news")),
            _ => Next::Run(t!("screen-run-to-end")),
        }
    }

    /// The notes that have appeared up to the cursor, oldest first.
    pub fn notes(self) -> Vec<&'a [Block]> {
        self.told_notes.iter().filter_map(|id| Some(&self.section.note(id)?.text[..])).collect()
    }

    /// What has happened since time last stood still, unless a note has just said that.
    fn news(self) -> Vec<Block> {
        let Scene { caption, clock, events, flights, .. } = self.scene;
        let held = self.lesson.puzzle.as_ref().and_then(|puzzle| puzzle.held.as_ref());
        let held = flights.iter().find(|it| Some(&it.id) == held);
        let is_now = clock.event_us == clock.now_us;
        if self.is_playing {
            return self.chosen_answer();
        }
        if self.has_new_note || self.lesson.at_start && !self.lesson.tried {
            return Vec::from_iter(self.advice_on_letters().map(paragraph));
        }
        // Time goes straight on to the next held letter, so that stop also tells about the move.
        let moved_us = if held.is_some() { clock.event_us } else { clock.now_us };
        let is_dropped = |flight: &&Arc<FlightView>| matches!(&flight.fate, Fate::Lost { at_us, why } if *at_us == moved_us && why.id == "lost-dropped");
        let is_own_move = events.iter().any(|event| event.at_cursor && event.is_manual);
        let event = match flights.iter().rfind(is_dropped) {
            // The learner didn't see the events that set up the step.
            _ if self.lesson.at_start => Some(t!("screen-sentence", words = t!("caption-step-start"))),
            Some(flight) if caption.node.is_none_or(|node| node == flight.to) => {
                Some(t!("screen-dropped", from = flight.from, to = flight.to))
            }
            // The learner has already read about their own move.
            _ if !is_now && is_own_move => None,
            _ if is_plain_arrival(caption) => self.arrival(),
            _ => caption.rests.then(|| event(caption)),
        };
        let prompt = match held {
            Some(flight) => Some(t!("screen-held", from = flight.from, to = flight.to)),
            None if is_now && is_own_move && can_move(self.scene) && clock.next_us.is_some() => {
                Some(t!("screen-after-move"))
            }
            None if is_free_play(self.lesson) && clock.next_us.is_none() => Some(t!("screen-stuck")),
            None if can_move(self.scene) => {
                self.advice_on_letters().or_else(|| (!is_now || event.is_none()).then(|| t!("screen-quiet")))
            }
            None => event.is_none().then(|| t!("screen-stopped")),
        };
        let progress = match &self.lesson.task {
            TaskView::Reach { detail, .. } if is_free_play(self.lesson) => detail.as_slice(),
            _ => &[],
        };
        let progress = (!progress.is_empty()).then(|| sentences(progress));
        vec![paragraph(event.into_iter().chain(progress).chain(prompt).collect::<Vec<_>>().join(" "))]
    }

    /// Quotes the letter that has just arrived. The learner hasn't seen the words of a routine message.
    fn arrival(self) -> Option<String> {
        let is_read = |flight: &&Arc<FlightView>| flight.fate == Fate::Delivered && !is_routine(self.scene, flight);
        let flight = self.scene.flights.iter().find(is_read)?;
        let words = of_letter(self.scene.cards.as_ref()?, flight)?;
        Some(t!("screen-arrived", from = flight.from, to = flight.to, words = words))
    }

    /// A letter's moves only appear once it's in hand. If the step holds none, the learner has to know that.
    fn advice_on_letters(self) -> Option<String> {
        let holds_letters = self.step.frame.puzzle.as_ref().is_some_and(|puzzle| !puzzle.hold.is_empty());
        (can_move_letters(self.scene) && !holds_letters && !chooses_events(self.scene)).then(|| t!("screen-tap-letter"))
    }

    /// The answer that the run tries.
    fn chosen_answer(self) -> Vec<Block> {
        let chosen = match &self.lesson.task {
            TaskView::Predict { chosen, .. } | TaskView::Turn { chosen, .. } => chosen.as_ref(),
            TaskView::Fix { chosen, .. } => chosen.as_ref().map(|(id, _)| id),
            _ => None,
        };
        let words = if self.step.takes_apart() { t!("take-apart-off") } else { t!("screen-your-answer") };
        chosen.map(|id| self.quote(words, id)).unwrap_or_default()
    }

    /// A sentence about the run, after that answer.
    pub fn with_answer(self, sentence: String) -> Vec<Block> {
        [self.chosen_answer(), vec![paragraph(sentence)]].concat()
    }

    /// An answer's text, after a few words.
    fn quote(self, words: String, answer: &str) -> Vec<Block> {
        self.choice(answer).map(|choice| after(words, &choice.text)).unwrap_or_default()
    }

    pub fn why(self, answer: &str) -> Vec<Block> {
        self.choice(answer).map(|choice| choice.why.clone()).unwrap_or_default()
    }

    pub fn choice(self, answer: &str) -> Option<&'a Choice> {
        self.section.question.as_ref()?.choice(answer)
    }

    /// The step's closing text, and its incident.
    pub fn closing(self) -> Vec<Block> {
        let mut blocks = self.section.then.clone();
        blocks.extend(self.section.rule.get(..1).map(|rule| Block::Quote(after(t!("protocol-new-rule"), rule))));
        if let (Some(incident), [Block::Paragraph(name), damage @ ..]) =
            (&self.step.frame.incident, &self.section.incident[..])
        {
            let link = Inline::Link { href: incident.source.clone(), text: name.clone() };
            let year = incident.date.split('-').next().unwrap_or_default();
            let about = t!("screen-incident", replay = u32::from(incident.replay), year = year);
            let mut line = vec![link, Inline::Text(format!(" {about} "))];
            let rest = match damage {
                [Block::Paragraph(first), rest @ ..] => {
                    line.extend_from_slice(first);
                    rest
                }
                _ => damage,
            };
            blocks.push(Block::Paragraph(line));
            blocks.extend_from_slice(rest);
        }
        blocks
    }

    pub fn success(self, heading: String, reason: Vec<Block>) -> Script {
        Script { heading: Heading::Success(heading), text: [reason, self.closing()].concat(), next: Next::Leave }
    }

    pub fn wrong(self, heading: String, answer: &str) -> Script {
        Script { heading: Heading::Failure(heading), text: self.why(answer), next: Next::AnswerAgain }
    }
}

/// A paragraph of plain text.
pub fn paragraph(text: String) -> Block {
    Block::Paragraph(vec![Inline::Text(without_chinese_gaps(&text))])
}

/// A text with a few words at its start.
pub fn after(words: String, text: &[Block]) -> Vec<Block> {
    let mut blocks = text.to_vec();
    if let Some(Block::Paragraph(line)) = blocks.first_mut() {
        line.insert(0, Inline::Text(words + " "));
    }
    blocks
}

pub fn task(text: Vec<Block>, next: Next) -> Script {
    Script { heading: Heading::Task, text, next }
}

/// What has happened at the cursor. If that was a press of a lesson's button, the caption only has the button's words.
fn event(Caption { lead, .. }: &Caption) -> String {
    match lead.first().and_then(pressed_button) {
        Some(words) => t!("screen-moved", words = words),
        None => sentences(lead),
    }
}

/// The engine's captions as whole sentences.
pub fn sentences(captions: &[Text]) -> String {
    let sentence = |caption: &Text| {
        let mut words = with_node_names(say(caption).trim_end_matches(['.', '。']));
        let starts_with_node = words.split([' ', '’']).next().is_some_and(|word| word.parse::<NodeId>().is_ok());
        if let Some(first) = words.get_mut(..1).filter(|_| !starts_with_node) {
            first.make_ascii_uppercase();
        }
        t!("screen-sentence", words = words)
    };
    captions.iter().map(sentence).collect::<Vec<_>>().join(" ")
}
