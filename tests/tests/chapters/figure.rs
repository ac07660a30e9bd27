//! Plays each chapter's `run.json` and `runs/*.json`, and keeps what happens in `figure.json`, from which the site draws the figures.
//! `UPDATE_GOLDENFILES=1` writes that file, and `--nocapture` shows it in words.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use quorum_kernel::{NodeId, Text};
use quorum_lesson::Lesson;
use quorum_lesson_runner::{BoundLesson, play};
use quorum_scene::{Command, EventIcon, Fate, Scene};
use quorum_sim::{ProtocolInfo, Recording, link};
use quorum_tests::Ask;
use quorum_text::say;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{check_each, ensure, path, read};

pub const MAIN_RUN: &str = "run";

/// More wouldn't fit on a phone.
const LANES_MAX: usize = 7;
const ROWS_MAX: usize = 12;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Script {
    scenario: Value,
    /// The moves before the first frame.
    #[serde(default)]
    start: Vec<Value>,
    /// The kinds of messages that aren't drawn.
    #[serde(default)]
    hide: Vec<String>,
    pub frames: Vec<Frame>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Frame {
    moves: Vec<Value>,
    /// A condition that these moves make true. It checks the frame's caption.
    shows: Option<Value>,
    /// More kinds of messages that this frame doesn't draw.
    #[serde(default)]
    hide: Vec<String>,
}

impl Script {
    /// A chapter's runs by their names.
    pub fn read_all(protocol: &str) -> Result<BTreeMap<String, Self>, String> {
        let mut files = vec![(MAIN_RUN.to_owned(), "run.json".to_owned())];
        for entry in fs::read_dir(path(protocol, "runs")).into_iter().flatten().flatten() {
            let file = entry.file_name().to_string_lossy().into_owned();
            files.push((file.trim_end_matches(".json").to_owned(), format!("runs/{file}")));
        }
        let parse = |file: &str| serde_json::from_str(&read(protocol, file)?).map_err(|why| format!("{file}: {why}"));
        files.into_iter().map(|(name, file)| Ok((name, parse(&file)?))).collect()
    }

    pub fn is_of_variant(&self) -> bool {
        self.scenario.get("mutant").is_some()
    }

    /// The condition that checks how it ends.
    fn last_condition(&self) -> Option<&Value> {
        self.frames.last()?.shows.as_ref()
    }

    /// Whether it's checked to end with a broken guarantee.
    pub fn ends_broken(&self) -> bool {
        self.last_condition().is_some_and(|condition| condition.get("broken").is_some())
    }

    /// The same moves and conditions as a lesson: one step for the start, and one for each frame.
    fn bind(&self, protocol: &str) -> Result<BoundLesson, String> {
        let step = |(number, frame): (usize, &Frame)| {
            let until = frame.shows.clone().unwrap_or(json!({"not": {"broken": {}}}));
            json!({"reach": {"id": format!("frame-{number}"), "solution": frame.moves, "until": until}})
        };
        let start = json!({"watch": {"id": "start", "start": self.start, "until": {"broken": {}}}});
        let steps: Vec<Value> = [start].into_iter().chain((1..).zip(&self.frames).map(step)).collect();
        let json = json!({"format": 1, "id": "figure", "minutes": 1, "scenario": self.scenario, "steps": steps});
        let lesson = Lesson::parse(&json.to_string()).map_err(|fault| say(&fault.text()))?;
        ensure(lesson.scenario.protocol == protocol, "run the chapter's own protocol")?;
        let protocol = quorum_protocols::jobs().protocol(protocol).cloned().expect("it's listed");
        BoundLesson::new(protocol, lesson).map_err(|fault| say(&fault.text()))
    }

    /// Returns the run with the cursor at the first frame, and the last event of the start and of each frame.
    fn play(&self, bound: &BoundLesson) -> Result<(Recording, Vec<u32>), String> {
        let mut history = bound.protocol.start(&bound.lesson.scenario).map_err(|why| say(&why.text()))?;
        play(bound.steps[0].start.as_deref().unwrap_or_default(), &mut history).map_err(|why| say(&why.text()))?;
        let mut ends = vec![history.index()];
        for (number, (frame, step)) in (1..).zip(self.frames.iter().zip(&bound.steps[1..])) {
            let was_true = frame.shows.is_some() && step.task.is_solved_in(history.run());
            ensure(!was_true, format!("frame {number}: `shows` is true before its moves"))?;
            play(&step.task.script(), &mut history).map_err(|why| format!("frame {number}: {}", say(&why.text())))?;
            ensure(step.task.is_solved_in(history.run()), format!("frame {number}: `shows` is false after its moves"))?;
            ends.push(history.index());
        }
        history.seek(ends[0]);
        Ok((Recording::brief(&history), ends))
    }
}

/// What the last event adds to the figure, and the nodes that it involves. Quiet timers and hidden messages add nothing.
fn row(scene: &Scene, is_hidden: impl Fn(&String) -> bool) -> Option<(Value, Vec<NodeId>)> {
    let event = scene.events.iter().find(|event| event.at_cursor)?;
    let has_notes = event.headline.first().is_some_and(|text| !text.id.starts_with("happened-"));
    let says = if has_notes || event.is_manual { &event.headline[..] } else { &[] };
    let rules = scene.rules.iter().flat_map(|sheet| &sheet.rules).filter(|rule| rule.fired.is_some());
    let rules: Vec<&str> = rules.map(|rule| rule.id.as_str()).collect();
    let name = event.label.split_once(' ').map(|(_, name)| name);
    let (row, nodes) = match scene.flights.iter().find(|flight| Some(flight.id.as_str()) == name) {
        Some(flight) if is_hidden(&flight.kind) => return None,
        Some(flight) => {
            let label = [Some(&flight.kind), flight.tag.as_ref()].into_iter().flatten().cloned().collect::<Vec<_>>();
            let is_lost = flight.fate != Fate::Delivered;
            let message =
                json!({"from": flight.from, "label": label.join(" "), "tone": flight.look.tone, "lost": is_lost});
            (json!({"node": flight.to, "message": message, "says": says, "rules": rules}), vec![flight.from, flight.to])
        }
        None if says.is_empty() || event.icon == EventIcon::Deliver => return None,
        None => {
            let node = scene.caption.node.or_else(|| name?.split([' ', '|', '>']).next()?.parse().ok())?;
            (json!({"node": node, "icon": event.icon, "says": says, "rules": rules}), vec![node])
        }
    };
    let words = says.iter().map(say).collect::<Vec<_>>().join(". ");
    println!("  {:>8.1} ms  {}: {words} {rules:?}", event.time_us as f64 / 1e3, event.label);
    Some((row, nodes))
}

fn faces(scene: &Scene, lanes: &BTreeSet<NodeId>) -> Vec<Value> {
    let nodes = scene.nodes.iter().filter(|node| lanes.contains(&node.id));
    let face = |node: &quorum_scene::NodeView| {
        let slots: Vec<_> = node.slots.iter().map(|slot| (&slot.text, slot.settled)).collect();
        let words: Vec<&Text> = [&node.caption].into_iter().filter(|_| !node.is_idle()).chain(&node.badge).collect();
        json!({"node": node.id, "icon": node.icon, "tone": node.tone, "words": words, "slots": slots})
    };
    nodes.map(face).collect()
}

/// One run's part of `figure.json`.
fn figure(protocol: &str, name: &str, script: &Script) -> Result<String, String> {
    let bound = script.bind(protocol)?;
    let (recording, ends) = script.play(&bound)?;
    let json = serde_json::to_string(&recording).expect("it's data");
    let mut engine = quorum_tests::engine();
    let mut ask = |command| engine.ask(command).map_err(|problem| say(&problem.text));
    ask(Command::OpenRecording { json: json.clone(), lesson: None })?;
    ask(Command::Rules { shown: true })?;

    let (mut frames, mut lanes) = (Vec::new(), BTreeSet::new());
    for (number, (frame, span)) in (1..).zip(script.frames.iter().zip(ends.windows(2))) {
        println!("{protocol}, {name}, frame {number}");
        let (mut rows, mut scene) = (Vec::new(), ask(Command::Seek { event: span[0] })?);
        for _ in span[0]..span[1] {
            scene = ask(Command::Forward)?;
            let is_hidden = |kind: &String| script.hide.contains(kind) || frame.hide.contains(kind);
            if let Some((row, nodes)) = row(&scene, is_hidden) {
                rows.push(row);
                lanes.extend(nodes);
            }
        }
        println!(
            "  {:?}",
            Vec::from_iter(scene.nodes.iter().map(|node| format!("{} {}", node.id, say(&node.caption))))
        );
        ensure((1..=ROWS_MAX).contains(&rows.len()), format!("frame {number} needs 1 to {ROWS_MAX} rows"))?;
        frames.push((rows, scene));
    }
    ensure(lanes.len() <= LANES_MAX, format!("the figure has more than {LANES_MAX} nodes"))?;
    let checked = script.frames.iter().filter(|frame| frame.shows.is_some()).count();
    ensure(2 * checked >= script.frames.len(), "at least half of the frames need `shows`")?;

    let list = |items: &[Value]| format!("[\n{}\n]", Vec::from_iter(items.iter().map(Value::to_string)).join(",\n"));
    let frame = |(rows, scene): &(Vec<Value>, Scene)| {
        format!("{{\"rows\":{},\"nodes\":{}}}", list(rows), list(&faces(scene, &lanes)))
    };
    ensure(script.last_condition().is_some() || name == MAIN_RUN, "the last frame needs `shows`")?;
    Ok(format!(
        "{name:?}:{{\"link\":{:?},\n\"ends\":{ends:?},\n\"frames\":[\n{}\n]}}",
        link::route(None, &link::pack(&json)),
        Vec::from_iter(frames.iter().map(frame)).join(",\n")
    ))
}

fn figures(protocol: &str) -> Result<String, String> {
    let scripts = Script::read_all(protocol)?;
    ensure(!scripts[MAIN_RUN].is_of_variant(), "run.json has to run the correct protocol")?;
    let ProtocolInfo { texts, rules, .. } = quorum_protocols::jobs().protocol(protocol).expect("it's listed").info;
    let results =
        scripts.iter().map(|(name, script)| figure(protocol, name, script).map_err(|why| format!("{name}: {why}")));
    let (figures, problems): (Vec<_>, Vec<_>) = results.partition(Result::is_ok);
    ensure(problems.is_empty(), Vec::from_iter(problems.into_iter().filter_map(Result::err)).join("\n"))?;
    Ok(format!(
        "{{\"texts\":{texts:?},\"rules\":{},\"figures\":{{\n{}\n}}}}\n",
        json!(Vec::from_iter(rules.iter().map(|rule| rule.id))),
        Vec::from_iter(figures.into_iter().flatten()).join(",\n")
    ))
}

#[test]
fn each_figure_shows_a_real_run() {
    check_each(|protocol| {
        let figure = figures(protocol)?;
        if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
            fs::write(path(protocol, "figure.json"), &figure).expect("it can be written");
        }
        ensure(read(protocol, "figure.json")? == figure, "read the captions again, and run with UPDATE_GOLDENFILES=1")
    });
}

#[test]
fn a_frame_that_does_not_show_what_it_claims_is_found() {
    let play = |shows: Value| {
        let frames = json!([{"moves": [{"act": "crash n1"}], "shows": shows}]);
        let script = json!({"scenario": {"protocol": "raft", "servers": 3, "seed": "1"}, "frames": frames});
        let script: Script = serde_json::from_value(script).expect("it's a script");
        script.play(&script.bind("raft")?).map(|(_, ends)| ends)
    };
    assert_eq!(play(json!({"down": {"node": "n1"}})), Ok(vec![0, 1]));
    assert_eq!(play(json!({"down": {"node": "n2"}})), Err("frame 1: `shows` is false after its moves".to_owned()));
    assert_eq!(play(json!({"no-leader": {}})), Err("frame 1: `shows` is true before its moves".to_owned()));
}
