//! Turns a recording into a step that an author can copy into a lesson.

use quorum_kernel::Text;
use quorum_lesson::{BudgetItem, CapturedStep, Lesson, MOVES_MAX};
use quorum_sim::{BadRecording, Network, Origin, Recording, Scenario};
use serde_json::{Value, json};

use crate::{any_protocol::AnyProtocol, move_writer::MoveWriter, script::verdict};

const SECTION: &str =
    "## my-step\n### The step's title\nWhat the learner reads first.\n\n#### Goal\nWhat has to happen.\n";

/// Makes a step of the run up to the recording's cursor: a `break` step if the run has made a safety property false,
/// and a `do` step otherwise.
///
/// # Errors
/// If the run can't be written as moves.
pub fn capture(protocol: &AnyProtocol, recording: &Recording) -> Result<CapturedStep, Text> {
    let mut history = protocol.start(&recording.scenario).map_err(|bad| BadRecording::Scenario(bad).text())?;
    recording.replay_in(&mut history).map_err(|bad| bad.text())?;
    let end = history.index();
    let manual: Vec<_> =
        (1..=end).zip(history.events_of(0)).filter(|(_, event)| event.origin == Origin::Manual).collect();
    if !recording.automatic {
        return Err(Text::new("capture-from-search"));
    }
    if manual.len() > MOVES_MAX {
        return Err(Text::new("capture-too-long"));
    }
    // In a lesson, the new step starts where the open one did. Otherwise, it starts right before the first action.
    let start = recording.step_from.or(manual.first().map(|(index, _)| index - 1)).unwrap_or(0).min(end);
    let (mut before, mut after, mut budget) = (Vec::new(), Vec::new(), json!({}));
    let mut writer = MoveWriter::new(&history, (0, 0));
    for (index, _) in manual.iter().filter(|(index, _)| *index <= start) {
        writer.act(*index, &mut before);
    }
    writer.wait(start, history.run_at(start).now(), &mut before);
    for (index, event) in manual.iter().filter(|(index, _)| *index > start) {
        writer.act(*index, &mut after);
        if let Some(fault) = BudgetItem::of(&history.label(event)).filter(|item| item.is_fault()) {
            budget[fault.word()] = (budget[fault.word()].as_u64().unwrap_or(0) + 1).into();
        }
    }
    writer.wait(end, history.run().now(), &mut after);
    if after.is_empty() {
        return Err(Text::new("capture-nothing"));
    }
    let mut safety = protocol.info.safety_properties().into_iter();
    let broken = safety.find(|id| verdict(id, &history.run_at(start)).0 && !verdict(id, history.run()).0);
    write(&recording.scenario, &before, &after, broken.map(|property| (property, budget)))
}

/// Writes the JSON as an author would, with one move per line. `broken` is a property and the faults that broke it.
fn write(
    scenario: &Scenario,
    start: &[Value],
    moves: &[Value],
    broken: Option<(&str, Value)>,
) -> Result<CapturedStep, Text> {
    let list = |items: &[Value]| {
        let lines: Vec<String> = items.iter().map(|item| format!("\n    {item}")).collect();
        format!("[{}\n  ]", lines.join(","))
    };
    let Scenario { servers, clients, seed, mutant, options, network, .. } = scenario;
    let mut cluster = json!({ "servers": servers, "clients": clients, "seed": seed.to_string(), "mutant": mutant });
    if !options.is_empty() {
        cluster["options"] = json!(options);
    }
    if *network != Network::default() {
        cluster["network"] = json!(network);
    }
    let mut fields =
        vec![("id", json!("my-step").to_string()), ("cluster", cluster.to_string()), ("start", list(start))];
    let kind = if let Some((property, budget)) = broken {
        fields.extend([
            ("property", json!(property).to_string()),
            ("budget", budget.to_string()),
            ("solution", list(moves)),
        ]);
        "break"
    } else {
        fields.push(("moves", list(moves)));
        "do"
    };
    let object = |fields: &[(&str, String)]| {
        let lines: Vec<String> = fields.iter().map(|(name, value)| format!("\n  \"{name}\": {value}")).collect();
        format!("{{{}\n}}", lines.join(","))
    };
    let step = format!("{{ \"{kind}\": {} }}", object(&fields));
    let text: Vec<Value> = ["# My lesson", ""].into_iter().chain(SECTION.lines()).map(Value::from).collect();
    let lesson = object(&[
        ("format", quorum_lesson::FORMAT.to_string()),
        ("id", json!("my-lesson").to_string()),
        ("minutes", "5".to_owned()),
        ("scenario", json!(scenario).to_string()),
        ("steps", format!("[{}]", step.replace('\n', "\n  "))),
        ("text", format!("{{ \"en\": {} }}", list(&text))),
    ]);
    Lesson::parse(&lesson).map_err(|_| Text::new("capture-too-long"))?;
    Ok(CapturedStep { json: step, markdown: SECTION.to_owned(), lesson })
}
