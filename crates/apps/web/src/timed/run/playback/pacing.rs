//! Decides where Play rests so that the reader can keep up, and where it stops.

use quorum_kernel::Text;
use quorum_scene::{Caption, Command, Fate, FixStatus, FlightView, PuzzleOutcome, PuzzleView, Scene, TaskView};
use quorum_text::say;

use super::clock::Tempo;
use crate::{
    platform::word_count,
    timed::run::{MESSAGE_VERBS, can_move, holds_letter_next, is_routine, lost_request, puzzle_of, task_of},
};

// All times are real milliseconds at the default speed.

/// The longest rest for a caption.
const READING_MS_MAX: f64 = 3_000.0;
/// The same in a lesson, whose text says what matters.
const LESSON_CAPTION_MS_MAX: f64 = 900.0;
/// The rest for an event that continues a beat or repeats a caption. The reader already knows its sentence.
const GLANCE_MS: f64 = 550.0;
/// How much of its rest a caption gets if only its names or numbers are new.
const SIMILAR_SHARE: f64 = 0.6;
/// How many captions the reader is assumed to remember.
const REMEMBERED: usize = 16;

/// A note stays in view after its rest, so this can be a quick reader's time.
const NOTE_MS_PER_WORD: f64 = 200.0;
/// The rest in which a change lights up on a card.
const CHANGE_MS: f64 = 350.0;

/// What Play does after a scene has arrived.
#[derive(Debug, PartialEq)]
pub enum Pace {
    Rest { ms: f64 },
    Stop(Stop),
}

/// Why Play stops. If there are several reasons, the first one counts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Stop {
    StepComplete,
    PropertyBroke,
    /// The part that Play had to show has ended.
    LastEvent,
    /// The run has come to a moment at which its puzzle waits.
    PuzzleWaits,
    /// A new note can be the moment for a move. Without a move, Play only rests while it's read.
    NoteToActOn,
    /// The reader asked for one beat, and the next one starts.
    NextBeat,
    /// A caption is of a new kind, and the learner has a move left to answer it with.
    NewsToActOn,
    /// A client's request was lost. In the sandbox, nobody else points that out.
    FirstLoss,
}

/// Why time doesn't continue by itself after the learner's answer or move.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Wait {
    NoOpenPuzzle,
    /// The puzzle leaves time for another move.
    MoveLeft,
    NoteToRead,
    /// A letter is often held back to make room for a button, and the learner mustn't have to race for that.
    ButtonLeft,
}

/// What Play remembers of a scene, to see what the next one changes.
#[derive(Clone, Copy, Default)]
struct Moment {
    event: u32,
    now_us: u64,
    /// The open step of the lesson, and whether its task is complete.
    step: Option<(u32, bool)>,
    /// Whether the sandbox shows that a client's request was lost.
    has_loss: bool,
}

impl Moment {
    fn of(scene: &Scene) -> Self {
        let plays_on = puzzle_of(scene).is_some_and(|puzzle| puzzle.plays_on);
        Self {
            event: scene.clock.event,
            now_us: scene.clock.now_us,
            step: scene.lesson.as_ref().map(|lesson| (lesson.step, is_complete(&lesson.task) && !plays_on)),
            has_loss: scene.lesson.is_none() && lost_request(scene).is_some(),
        }
    }

    fn completes_step(self, before: Self) -> bool {
        self.step != before.step && self.step.is_some_and(|(_, is_complete)| is_complete)
    }
}

/// What the reader has already seen.
#[derive(Default)]
pub struct Pacing {
    /// The last scene.
    seen: Moment,
    /// The last captions that Play rested for, oldest first.
    read: Vec<Vec<Text>>,
    /// The IDs of the notes that were told in this attempt. A note can appear again, but the narrator only tells it once.
    notes: Vec<String>,
    /// The event at which Play has to stop, such as the end of a run that a search found.
    pub last_event: Option<u32>,
    /// Whether Play stops as soon as there's a new caption to read.
    pub one_beat: bool,
    /// The event at which it then stops anyway.
    pub beat_limit: Option<u32>,
    /// The open step's notes, each with its number of words.
    pub note_lengths: Vec<(String, usize)>,
    /// Whether time should continue by itself after the learner's last answer or move.
    pub continues: bool,
    /// Whether the learner's last move was on a letter.
    has_moved_letter: bool,
    /// The event at which the open step was completed.
    completed_at: Option<u32>,
}

impl Pacing {
    /// Keeps the clock's commands from skipping [`Self::last_event`], and forgets that event if the run changes.
    pub fn limit(&mut self, command: Command, from_clock: bool) -> Command {
        if let Command::Act { label } = &command {
            self.has_moved_letter = MESSAGE_VERBS.iter().any(|verb| label.starts_with(verb));
        }
        match command {
            Command::Advance { .. } if from_clock && (self.one_beat || self.last_event.is_some()) => {
                return Command::Forward;
            }
            Command::Advance { .. }
            | Command::Forward
            | Command::Back
            | Command::Attempt
            | Command::Save
            | Command::Seek { .. }
            | Command::SeekTime { .. }
            | Command::Inspect { .. }
            | Command::Rules { .. }
            | Command::View { .. }
            | Command::Diagram(_) => {}
            _ => self.last_event = None,
        }
        command
    }

    pub fn is_before_result(&self) -> bool {
        self.completed_at.is_some_and(|completed| self.seen.event < completed)
    }

    /// Takes in the next scene. `story` says whether Play runs in story mode.
    pub fn after(&mut self, scene: &Scene, story: bool) -> Pace {
        let now = Moment::of(scene);
        let notes = scene.lesson.as_ref().map_or(&[][..], |lesson| &lesson.notes);
        let new_notes = Vec::from_iter(notes.iter().map(|note| note.id.clone()).filter(|id| !self.notes.contains(id)));
        let has_new_note = !new_notes.is_empty();
        if now.step != self.seen.step || now.event < self.seen.event {
            self.read.clear();
            self.notes.retain(|id| notes.iter().any(|note| note.id == *id));
        }
        let stop = self.reason_to_stop(scene, now, has_new_note, story);
        let ms = self.rest_ms(scene, &new_notes);

        self.continues = self.reason_to_wait(scene, has_new_note).is_none();
        self.last_event.take_if(|last| now.event >= *last);
        if now.step != self.seen.step {
            self.completed_at = now.completes_step(self.seen).then_some(now.event);
        }
        self.notes.extend(new_notes);
        self.seen = now;
        stop.map_or(Pace::Rest { ms }, Pace::Stop)
    }

    fn reason_to_stop(&self, scene: &Scene, now: Moment, has_new_note: bool, story: bool) -> Option<Stop> {
        let is_new_event = now.event != self.seen.event;
        let has_moved = is_new_event || now.now_us != self.seen.now_us;
        Some(match () {
            () if now.completes_step(self.seen) => Stop::StepComplete,
            () if is_new_event && scene.broke.is_some() => Stop::PropertyBroke,
            () if self.last_event.is_some_and(|last| now.event >= last) => Stop::LastEvent,
            () if has_moved && puzzle_of(scene).is_some_and(|puzzle| puzzle.waits) => Stop::PuzzleWaits,
            // If a letter is about to be held, that stop is enough.
            () if has_new_note && can_move(scene) && !holds_letter_next(scene) => Stop::NoteToActOn,
            () if self.one_beat && (has_new_note || self.starts_beat(scene)) => Stop::NextBeat,
            () if story && self.has_news_to_act_on(scene) => Stop::NewsToActOn,
            () if story && self.shows_first_loss(now) => Stop::FirstLoss,
            () => return None,
        })
    }

    fn reason_to_wait(&self, scene: &Scene, has_new_note: bool) -> Option<Wait> {
        let has_button = |puzzle: &PuzzleView| puzzle.buttons.iter().any(|button| !button.actions.is_empty());
        match puzzle_of(scene).filter(|puzzle| puzzle.outcome == PuzzleOutcome::Open) {
            _ if tries_answer(scene) => None,
            None => Some(Wait::NoOpenPuzzle),
            Some(_) if !can_move(scene) => None,
            Some(puzzle) if !puzzle.continues => Some(Wait::MoveLeft),
            // It's going to stop at that letter.
            Some(_) if holds_letter_next(scene) => None,
            Some(_) if has_new_note => Some(Wait::NoteToRead),
            Some(puzzle) if self.has_moved_letter && has_button(puzzle) => Some(Wait::ButtonLeft),
            Some(_) => None,
        }
    }

    /// How long Play rests if it doesn't stop. The caption then counts as read.
    fn rest_ms(&mut self, scene: &Scene, new_notes: &[String]) -> f64 {
        let ms = if self.has_caption(scene) { self.remember(&scene.caption) } else { 0.0 };
        match &scene.lesson {
            Some(_) if !new_notes.is_empty() && !can_move(scene) => self.reading_ms_of(new_notes),
            Some(_) if self.note_lengths.is_empty() => ms.min(LESSON_CAPTION_MS_MAX),
            Some(_) => ms.min(CHANGE_MS),
            None => ms,
        }
    }

    fn reading_ms_of(&self, notes: &[String]) -> f64 {
        let words: usize = self.note_lengths.iter().filter(|(id, _)| notes.contains(id)).map(|(_, words)| words).sum();
        GLANCE_MS + NOTE_MS_PER_WORD * words as f64
    }

    /// Whether the scene has a new event with something to read.
    fn has_caption(&self, scene: &Scene) -> bool {
        scene.clock.event != self.seen.event && scene.caption.rests
    }

    fn starts_beat(&self, scene: &Scene) -> bool {
        let is_new = |flight: &FlightView| flight.sent_us == scene.clock.now_us && !is_routine(scene, flight);
        // Outside lessons, no puzzle holds a letter, so the reader needs a chance to drop it.
        let sends_letter =
            scene.lesson.is_none() && scene.clock.event != self.seen.event && scene.flights.iter().any(|it| is_new(it));
        sends_letter
            || self.has_caption(scene) && !scene.caption.continues_beat
            || self.beat_limit.is_some_and(|limit| scene.clock.event >= limit)
    }

    fn has_news_to_act_on(&self, scene: &Scene) -> bool {
        let caption = &scene.caption;
        // A puzzle's notes say what's worth reading.
        let is_narrated = puzzle_of(scene).is_some() && !self.note_lengths.is_empty();
        if is_narrated || !can_move(scene) || !self.has_caption(scene) {
            return false;
        }
        // If the puzzle waits before the next event anyway, the news can be told there.
        if scene.next.first().is_some_and(|next| Some(next.time_us) > scene.clock.next_us) {
            return false;
        }
        !caption.continues_beat && !is_plain_arrival(caption) && self.similar(caption).next().is_none()
    }

    /// A run that's only shown plays to its end.
    fn shows_first_loss(&self, now: Moment) -> bool {
        now.has_loss && !self.seen.has_loss && self.last_event.is_none()
    }

    /// The captions that the reader has seen, and that have the same sentences as this one, apart from names and numbers.
    fn similar<'a>(&'a self, Caption { lead, .. }: &'a Caption) -> impl Iterator<Item = &'a Vec<Text>> {
        self.read.iter().filter(|read| read.iter().map(|text| &text.id).eq(lead.iter().map(|text| &text.id)))
    }

    /// Remembers a caption, and returns how long it takes to read. That's less if the reader has just read the same one,
    /// as in a retry, or the same sentence about other nodes.
    fn remember(&mut self, caption: &Caption) -> f64 {
        let ms = reading_ms(caption);
        let words = |lead: &[Text]| lead.iter().map(say).collect::<String>();
        let is_same = self.similar(caption).map(|read| words(read) == words(&caption.lead)).max();
        let ms = match is_same {
            Some(true) => GLANCE_MS,
            Some(false) => (ms * SIMILAR_SHARE).max(GLANCE_MS),
            None => ms,
        };
        self.read.drain(..self.read.len().saturating_sub(REMEMBERED - 1));
        self.read.push(caption.lead.clone());
        ms
    }
}

/// Whether the caption only says that a message has arrived. The stage has just shown that.
pub fn is_plain_arrival(caption: &Caption) -> bool {
    caption.lead.iter().all(|text| text.id == "happened-delivered")
}

/// How fast time runs from this scene to the next.
pub fn tempo(scene: &Scene) -> Tempo {
    if scene.cards.is_none() {
        return Tempo::Normal;
    }
    let has_letters = scene.flights.iter().any(|flight| flight.fate == Fate::Flying && !is_routine(scene, flight));
    if has_letters { Tempo::Slow } else { Tempo::Quick }
}

/// How long Play rests for a caption.
fn reading_ms(caption: &Caption) -> f64 {
    if caption.continues_beat {
        return GLANCE_MS;
    }
    let words: usize = caption.lead.iter().chain(&caption.detail).map(|text| word_count(&say(text))).sum();
    (600.0 + 120.0 * words as f64).min(READING_MS_MAX)
}

/// Whether the scene shows an answer that's being tried.
fn tries_answer(scene: &Scene) -> bool {
    matches!(
        task_of(scene),
        Some(TaskView::Fix { chosen: Some((_, FixStatus::Replaying)), .. } | TaskView::Turn { running: true, .. })
    )
}

fn is_complete(task: &TaskView) -> bool {
    match task {
        TaskView::Watch { reached } | TaskView::Do { reached, .. } | TaskView::Reach { reached, .. } => *reached,
        TaskView::Predict { verdict, .. } => verdict.is_some(),
        TaskView::Break { violated, .. } => violated.is_some(),
        TaskView::Fix { chosen, .. } => chosen.as_ref().is_some_and(|(_, status)| *status != FixStatus::Replaying),
        TaskView::Turn { running, .. } => !running,
        TaskView::Quiz { .. } | TaskView::Search { .. } | TaskView::Write => false,
    }
}

#[cfg(test)]
mod tests {
    use quorum_scene::{ButtonView, LessonSource, ViolationView};

    use super::*;
    use crate::timed::run::engine::RaftEngine;

    const ELECTION: &str = include_str!("../../../../../../../lessons/editions/3/raft-election.json");

    fn open(json: &str) -> RaftEngine {
        let mut lab = RaftEngine::new();
        lab.ask(Command::OpenLesson(LessonSource::new("raft-election", json))).expect("it opens");
        lab
    }

    /// Plays the first election to its goal. Returns the scenes at which Play stopped, and those at which it rested.
    fn play(mut pacing: Pacing) -> (Vec<Scene>, Vec<(Scene, f64)>) {
        let json = include_str!("../../../../../../../lessons/editions/1/raft-election.json");
        let (mut lab, mut stops, mut rests) = (open(json), Vec::new(), Vec::new());
        for _ in 0..100 {
            let scene = lab.ask(Command::Forward).expect("a scene");
            let is_settled = scene.lesson.as_ref().is_some_and(|lesson| lesson.settled);
            match pacing.after(&scene, true) {
                Pace::Stop(_) => stops.push(scene),
                Pace::Rest { ms } => rests.extend((ms > 0.0).then_some((scene, ms))),
            }
            if is_settled {
                return (stops, rests);
            }
        }
        panic!("the run never reaches its goal");
    }

    fn narrated() -> Pacing {
        Pacing { note_lengths: vec![("asks".to_owned(), 20), ("wins".to_owned(), 40)], ..Pacing::default() }
    }

    #[test]
    fn without_a_move_to_make_play_rests_for_each_note_and_only_stops_at_the_goal() {
        let (stops, rests) = play(narrated());
        let [goal] = &stops[..] else { panic!("{} stops", stops.len()) };
        assert!(goal.lesson.as_ref().is_some_and(|lesson| lesson.settled));
        let (long, short): (Vec<_>, Vec<_>) = rests.iter().partition(|(_, ms)| *ms > CHANGE_MS);
        let note = |(scene, ms): &(Scene, f64)| (scene.lesson.as_ref().expect("a lesson").notes[0].id.clone(), *ms);
        assert_eq!(Vec::from_iter(long.into_iter().map(note)), [("asks".into(), 4_550.0), ("wins".into(), 8_550.0)]);
        assert!(short.len() >= 4, "{}", short.len());
    }

    #[test]
    fn a_repeated_caption_gets_a_glance_unless_the_reader_went_back() {
        let mut scene = play(Pacing::default()).1.remove(0).0;
        let (mut pacing, ms) = (Pacing::default(), reading_ms(&scene.caption));
        assert!(ms > GLANCE_MS);
        scene.lesson = None;
        for (event, ms) in [(1, ms), (2, GLANCE_MS), (1, ms)] {
            scene.clock.event = event;
            assert_eq!(pacing.after(&scene, true), Pace::Rest { ms });
        }
        scene.clock.event = 2;
        scene.caption.lead[0] = Text::new(scene.caption.lead[0].id.as_str()).with("node", "n1").with("term", 2_u32);
        assert_eq!(pacing.after(&scene, true), Pace::Rest { ms: ms * SIMILAR_SHARE });
    }

    #[test]
    fn a_puzzle_with_notes_does_not_stop_for_captions() {
        let stops = |mut pacing: Pacing| {
            let mut lab = open(ELECTION);
            lab.ask(Command::StartAt { index: 3 }).expect("it's a puzzle");
            lab.ask(Command::Act { label: "isolate n3".to_owned() }).expect("that's allowed");
            let scenes = (0..100).map_while(|_| lab.ask(Command::Forward));
            let open = scenes.take_while(|scene| scene.lesson.as_ref().is_some_and(|lesson| !lesson.settled));
            open.filter(|scene| matches!(pacing.after(scene, true), Pace::Stop(_))).count()
        };
        let (with_notes, without) = (stops(narrated()), stops(Pacing::default()));
        assert!(with_notes < without, "{with_notes} and {without}");
    }

    #[test]
    fn a_note_waits_for_the_letter_that_is_about_to_be_held() {
        let mut lesson: serde_json::Value = serde_json::from_str(ELECTION).expect("it's JSON");
        let step = lesson["steps"][3].as_object_mut().and_then(|kinds| kinds.values_mut().next()).expect("a step");
        step["puzzle"]["hold"] = serde_json::json!(["RequestVote"]);
        step["controls"] = serde_json::json!(["crash", "drop"]);
        step["budget"] = serde_json::json!({ "crashes": 1, "drops": 1 });
        step["notes"] = serde_json::json!([{ "id": "asks", "on": "fire * election" }]);
        let (mut lab, mut pacing) = (open(&lesson.to_string()), narrated());
        lab.ask(Command::StartAt { index: 3 }).expect("it's a puzzle");
        let mut scene = lab.ask(Command::Act { label: "crash n3".to_owned() });
        pacing.after(scene.as_ref().expect("that's allowed"), true);
        while let Some(to_us) = scene.and_then(|scene| scene.clock.next_us) {
            scene = lab.ask(Command::Advance { to_us });
            if let Some(stop) = scene.as_ref().filter(|scene| matches!(pacing.after(scene, true), Pace::Stop(_))) {
                assert_eq!(stop.lesson.as_ref().expect("a lesson").notes[0].id, "asks");
                return assert!(puzzle_of(stop).is_some_and(|puzzle| puzzle.held.is_some()));
            }
        }
        panic!("Play never stops");
    }

    #[test]
    fn play_can_stop_earlier() {
        let stops = |pacing| Vec::from_iter(play(pacing).0.iter().map(|scene| scene.clock.event));
        let usual = stops(Pacing::default());
        assert!(!usual.contains(&3));
        assert!(stops(Pacing { last_event: Some(3), ..Pacing::default() }).contains(&3));
        assert!(stops(Pacing { one_beat: true, ..Pacing::default() }).len() > usual.len());
    }

    /// An open puzzle in which the learner has moves left, at an event with a caption. It has no notes, and doesn't wait.
    fn puzzle() -> Scene {
        let mut scene = open(ELECTION).ask(Command::StartAt { index: 3 }).expect("it's a puzzle");
        scene.caption = play(Pacing::default()).1.remove(0).0.caption;
        (scene.clock.event, scene.next) = (1, Vec::new());
        scene.lesson.as_mut().expect("a lesson").notes.clear();
        puzzle_in(&mut scene).waits = false;
        assert!(can_move(&scene));
        scene
    }

    fn puzzle_in(scene: &mut Scene) -> &mut PuzzleView {
        scene.lesson.as_mut().and_then(|lesson| lesson.puzzle.as_mut()).expect("it's a puzzle")
    }

    #[test]
    fn each_stop_has_its_reason() {
        let (scene, usual) = (puzzle(), Pacing::default());
        let reason = |pacing: &Pacing, scene: &Scene, has_new_note, story| {
            pacing.reason_to_stop(scene, Moment::of(scene), has_new_note, story)
        };
        assert_eq!(reason(&usual, &scene, false, false), None);
        assert_eq!(reason(&usual, &scene, false, true), Some(Stop::NewsToActOn));
        assert_eq!(reason(&narrated(), &scene, false, true), None);
        assert_eq!(reason(&usual, &scene, true, false), Some(Stop::NoteToActOn));
        assert_eq!(reason(&Pacing { one_beat: true, ..narrated() }, &scene, false, true), Some(Stop::NextBeat));
        assert_eq!(reason(&Pacing { last_event: Some(1), ..narrated() }, &scene, true, true), Some(Stop::LastEvent));

        let loss = Moment { has_loss: true, ..Moment::of(&scene) };
        assert_eq!(narrated().reason_to_stop(&scene, loss, false, true), Some(Stop::FirstLoss));
        assert_eq!(Pacing { last_event: Some(9), ..narrated() }.reason_to_stop(&scene, loss, false, true), None);

        let mut waiting = scene.clone();
        puzzle_in(&mut waiting).waits = true;
        assert_eq!(reason(&usual, &waiting, true, true), Some(Stop::PuzzleWaits));
        assert_eq!(reason(&Pacing { seen: Moment::of(&waiting), ..narrated() }, &waiting, false, true), None);

        let text = Text::new("now");
        waiting.broke = Some(ViolationView { property: text.clone(), detail: text });
        assert_eq!(reason(&usual, &waiting, true, true), Some(Stop::PropertyBroke));

        let goal = play(narrated()).0.remove(0);
        assert_eq!(reason(&usual, &goal, false, false), Some(Stop::StepComplete));
    }

    #[test]
    fn after_a_move_time_only_waits_for_a_reason() {
        let (mut scene, pacing) = (puzzle(), Pacing { has_moved_letter: true, ..Pacing::default() });
        puzzle_in(&mut scene).continues = false;
        assert_eq!(pacing.reason_to_wait(&scene, false), Some(Wait::MoveLeft));
        puzzle_in(&mut scene).continues = true;
        puzzle_in(&mut scene).buttons.clear();
        assert_eq!(pacing.reason_to_wait(&scene, false), None);
        assert_eq!(pacing.reason_to_wait(&scene, true), Some(Wait::NoteToRead));
        let button = ButtonView { id: "put".to_owned(), actions: vec!["invoke c1 put".to_owned()] };
        puzzle_in(&mut scene).buttons.push(button);
        assert_eq!(pacing.reason_to_wait(&scene, false), Some(Wait::ButtonLeft));
        assert_eq!(Pacing::default().reason_to_wait(&scene, false), None);
        puzzle_in(&mut scene).outcome = PuzzleOutcome::Won;
        assert_eq!(pacing.reason_to_wait(&scene, false), Some(Wait::NoOpenPuzzle));
    }
}
