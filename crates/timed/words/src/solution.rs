//! Says the solution of a step with a clock in words, for the answer key.

use quorum_kernel::Text;
use quorum_lesson::{Lesson, Move, Step, prose::Prose};
use quorum_scene::{Answer, Command, Fate, FlightView, Recording, Reply, Scene};
use quorum_text::{name, say, with_names, with_node_names};

use crate::stage_words::of_letter;

/// How a step's solution plays out. Its conditions have no words, so the sentences name the events that they wait for.
#[derive(Debug, Default)]
pub struct PlayedSolution {
    /// The step's index.
    step: usize,
    /// The number of events and the time at the start of the step.
    start: (u32, u64),
    /// The time of each action, and the scene at the event before it.
    actions: Vec<(u64, Scene)>,
}

/// Empty if the step has no solution.
fn moves(step: &Step) -> &[Move] {
    step.script().filter(|(field, _)| *field == "solution").map_or(&[], |(_, moves)| moves)
}

fn label(one: &Move) -> Option<&str> {
    if let Move::Act(label) = one { Some(label) } else { None }
}

fn scene_of(answer: Answer) -> Result<Scene, Text> {
    answer.map_err(|problem| problem.text)?.into_scene().ok_or_else(|| Text::new("problem-engine"))
}

impl PlayedSolution {
    /// Plays the solution of the step with this index in a new run. `ask` leads to an engine in which the lesson is open.
    ///
    /// # Errors
    /// If the engine fails, or the solution can't be played.
    pub async fn play(lesson: &Lesson, step: usize, mut ask: impl AsyncFnMut(Command) -> Answer) -> Result<Self, Text> {
        let moves = moves(&lesson.steps[step]);
        if moves.is_empty() {
            return Ok(Self { step, ..Self::default() });
        }
        let clock = scene_of(ask(Command::StartAt { index: step as u32 }).await)?.clock;
        scene_of(ask(Command::ShowCards).await)?;
        scene_of(ask(Command::Solve).await)?;
        let saved = ask(Command::Save).await.map_err(|problem| problem.text)?;
        let recording = if let Reply::Recording(json) = saved { Recording::parse(&json).ok() } else { None };
        let recorded = recording.ok_or_else(|| Text::new("problem-engine"))?.actions;
        let mut actions = Vec::new();
        for action in &recorded[recorded.len().saturating_sub(moves.iter().filter_map(label).count())..] {
            actions.push((action.at_us, scene_of(ask(Command::Seek { event: action.event - 1 }).await)?));
        }
        Ok(Self { step, start: (clock.event, clock.now_us), actions })
    }

    /// What the learner has to do, in order, with the lesson's names.
    pub fn sentences(&self, lesson: &Lesson, prose: &Prose) -> Vec<String> {
        let step = &lesson.steps[self.step];
        let all_names = prose.names_in(step.id());
        let buttons = Vec::from_iter(step.frame.puzzle.iter().flat_map(|puzzle| &puzzle.buttons));
        let button_at = |moves: &[Move]| {
            let next = Vec::from_iter(moves.iter().map_while(label).map(str::to_owned));
            let fitting = buttons.iter().filter(|button| !button.acts.is_empty() && next.starts_with(&button.acts));
            let button = fitting.max_by_key(|button| button.acts.len())?;
            Some((Text::new("print-press").with("button", all_names.get(&button.id)?), button.acts.len()))
        };
        // A stake or a button can have the ID of a value, but its name fits in no sentence about that value.
        let stakes = Vec::from_iter(step.frame.stakes.iter().flatten().chain(&lesson.stakes));
        let mut names = prose.names_in(step.id());
        names.0.retain(|(id, _)| stakes.iter().all(|it| it.id != *id) && buttons.iter().all(|it| it.id != *id));
        with_names(names, || {
            let (mut texts, mut since) = (Vec::new(), self.start);
            let (mut rest, mut actions) = (moves(step), &self.actions[..]);
            while let Some((at, next)) = rest.iter().enumerate().find_map(|(at, one)| Some((at, label(one)?)))
                && let Some((at_us, scene)) = actions.first()
            {
                texts.extend(waiting(&rest[..at], since, *at_us, scene));
                let (text, count) = button_at(&rest[at..]).unwrap_or_else(|| (action(next, scene), 1));
                texts.push(text);
                since = (scene.clock.event + count as u32, *at_us);
                (rest, actions) = (&rest[at + count..], actions.get(count..).unwrap_or_default());
            }
            texts.extend((!rest.is_empty()).then(|| Text::new("print-to-goal")));
            texts.iter().map(|text| with_node_names(&say(text))).collect()
        })
    }
}

/// Says how long to wait between an earlier event with its time, and an action at `until_us`.
fn waiting(waits: &[Move], (event, mut since_us): (u32, u64), until_us: u64, scene: &Scene) -> Vec<Text> {
    let mut texts = Vec::new();
    if waits.iter().any(|wait| matches!(wait, Move::RunUntil(_) | Move::RunEvents(_))) && scene.clock.event > event {
        let us = scene.clock.event_us.saturating_sub(since_us);
        texts.push(Text::new("print-until").with("us", us).with("event", headline(scene, scene.clock.event)));
        since_us = scene.clock.event_us;
    }
    if let Some(Move::RunTo(pattern)) = waits.last() {
        texts.push(Text::new("print-run-to").with("letter", halfway_letter(pattern, until_us, scene)));
    } else if until_us > since_us {
        texts.push(Text::new("print-wait").with("us", until_us - since_us));
    }
    texts
}

fn headline(scene: &Scene, event: u32) -> String {
    let sentences = scene.events.iter().filter(|it| it.index == event).flat_map(|it| it.headline.iter());
    Vec::from_iter(sentences.map(|text| say(text).trim_end_matches(['.', '。']).to_owned())).join(" · ")
}

fn letter(flight: &FlightView, scene: &Scene) -> String {
    let words = scene.cards.as_ref().and_then(|cards| of_letter(cards, flight)).unwrap_or_else(|| name(&flight.kind));
    say(&Text::new("board-letter").with("words", words).with("from", flight.from).with("to", flight.to))
}

/// The message that fits a pattern such as `n1>* Vote`, and is halfway at this time.
fn halfway_letter(pattern: &str, at_us: u64, scene: &Scene) -> String {
    let (ends, kind) = pattern.split_once(' ').unwrap_or(("*>*", pattern));
    let kind = kind.split('#').next().unwrap_or(kind);
    let has_ends = |flight: &FlightView| {
        ends.split('>').zip([flight.from, flight.to]).all(|(end, node)| end == "*" || end == node.to_string())
    };
    let flying = scene.flights.iter().filter(|flight| flight.fate == Fate::Flying && has_ends(flight));
    let nearest = flying.min_by_key(|it| (it.kind != kind, it.sent_us.midpoint(it.due_us).abs_diff(at_us)));
    nearest.map_or_else(|| name(kind), |flight| letter(flight, scene))
}

/// Says the action with this label, which is the next event after the scene.
fn action(label: &str, scene: &Scene) -> Text {
    let words = Vec::from_iter(label.split(' '));
    let flight = words.get(1..3).and_then(|id| scene.flights.iter().find(|flight| flight.id == id.join(" ")));
    let next = scene.clock.event + 1;
    match (&words[..], flight) {
        ([verb @ ("deliver" | "drop" | "duplicate"), _, _], Some(flight)) => {
            Text::new("print-on-letter").with("verb", *verb).with("letter", letter(flight, scene))
        }
        (["delay", _, _, time], Some(flight)) if let Some(ms) = time.strip_suffix("ms") => {
            Text::new("print-delay").with("letter", letter(flight, scene)).with("ms", ms)
        }
        ([verb @ ("crash" | "restart" | "wipe" | "pause" | "resume" | "isolate" | "rejoin"), node], _) => {
            Text::new("print-on-node").with("verb", *verb).with("node", *node)
        }
        ([verb @ ("cut" | "heal"), link], _) if let Some((a, b)) = link.split_once(['|', '>']) => {
            let link = Text::new(if link.contains('|') { "link-between" } else { "link-from" });
            Text::new("print-on-link").with("verb", *verb).with("link", link.with("a", a).with("b", b))
        }
        (["invoke", client, request @ ..], _) => {
            let request = Vec::from_iter(request.iter().map(name)).join(" ");
            Text::new("print-request").with("node", *client).with("request", request)
        }
        _ => Text::new("print-cause").with("event", headline(scene, next)),
    }
}
