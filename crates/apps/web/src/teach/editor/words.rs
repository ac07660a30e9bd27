//! Puts goals, actions and fixes into words, for the editor's lists and for the text that a new step starts with.

use quorum_kernel::Text;
use quorum_lesson::{
    StepTask,
    author::{Goal, Predicate},
    prose::Names,
};
use quorum_protocol_list::listing;
use quorum_scene::Scenario;
use quorum_text::{known, name, say, with_names, with_node_names};
use serde_json::{Value, json};

use super::{draft::Draft, markdown::Spot};

pub fn kind_name(kind: &str) -> String {
    say(&Text::new(format!("editor-kind-{}", if kind == "break" { "reach" } else { kind })))
}

pub fn verb_name(verb: &str) -> String {
    say(&Text::new(format!("editor-verb-{verb}")))
}

/// An action's label without its syntax: “Drop: Reply n1 → c1”.
pub fn action_words(label: &str) -> String {
    let (verb, rest) = label.split_once(' ').unwrap_or((label, ""));
    let (nodes, rest) = rest.split_once(' ').unwrap_or((rest, ""));
    let (what, nodes) = (rest.split('#').next().unwrap_or_default(), nodes.replace('>', " → ").replace('|', " – "));
    match verb {
        "invoke" => t!("editor-action-request", client = nodes, request = what),
        "crash" if nodes == "after" => {
            t!("editor-action-during", what = action_words(rest.split_once(" of ").unwrap_or_default().1))
        }
        _ => t!(
            "editor-action",
            verb = verb_name(verb),
            what = with_node_names(format!("{} {nodes}", name(what)).trim())
        ),
    }
}

/// The same, but no longer than a button's name can be.
fn button_words(label: &str) -> String {
    action_words(label).chars().take(60).collect::<String>().trim().to_owned()
}

pub fn goal_words(goal: &Goal, protocol: &str, predicates: &[Predicate]) -> String {
    match goal {
        Goal::Break(id) => {
            let property = known(&Text::new(format!("{protocol}-{id}"))).unwrap_or_else(|| id.clone());
            t!("editor-goal-break", property = property)
        }
        Goal::Turn(label) => action_words(label),
        Goal::Reach(condition) => condition_words(condition, predicates).unwrap_or_else(|| t!("editor-as-written")),
    }
}

/// The first sentence about a condition's predicate, and its arguments.
fn condition_words(condition: &Value, predicates: &[Predicate]) -> Option<String> {
    let (name, content) = condition.as_object()?.iter().next()?;
    let predicate = predicates.iter().find(|it| it.name == *name && !["all", "any", "not"].contains(&name.as_str()))?;
    let plain = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let arguments = match content.as_object() {
        Some(fields) => {
            Vec::from_iter(fields.iter().map(|(name, value)| format!("{name}: {}", plain(value)))).join(", ")
        }
        None => plain(content),
    };
    let about = predicate.about.split(". ").next()?.trim_end_matches('.').replace('`', "");
    Some(if arguments.is_empty() { format!("{about}.") } else { format!("{about} ({}).", with_node_names(&arguments)) })
}

/// What a fix changes in the cluster. `None` if it changes several things.
pub fn fix_words(cluster: &Value, protocol: &str) -> Option<String> {
    let (view, fields) = (listing(protocol)?.view, cluster.as_object().filter(|fields| fields.len() <= 1)?);
    Some(match fields.iter().next().map(|(name, value)| (name.as_str(), value)) {
        None => t!("editor-fix-nothing"),
        Some(("mutant", Value::Null)) => t!("editor-fix-correct"),
        Some(("mutant", id)) => t!("editor-fix-variant", bug = view.mutants.into_iter().find(|(it, _)| id == it)?.1),
        Some(("options", Value::Object(options))) if options.len() == 1 => {
            let own = view.settings.into_iter().find(|it| options.contains_key(it.setting.id))?;
            let value = u32::try_from(options[own.setting.id].as_u64()?).ok()?;
            let value = match own.values.get(value.checked_sub(own.setting.min)? as usize) {
                Some(name) => say(name),
                None if own.setting.is_switch() => say(&Text::new(if value == 1 { "editor-on" } else { "editor-off" })),
                None => value.to_string(),
            };
            t!("editor-fix-setting", setting = own.title, value = value)
        }
        _ => return None,
    })
}

/// What learners read for the fix that removes the bug. Like the other variants, it's a version with some behavior.
fn repair_words(cluster: &Value, attacked: &Scenario) -> Option<String> {
    let bug = attacked.mutant.as_ref().filter(|_| *cluster == json!({ "mutant": null }))?;
    let (_, about) = listing(&attacked.protocol)?.view.mutants.into_iter().find(|(id, _)| id == bug)?;
    Some(t!("editor-fix-without", bug = about))
}

/// The texts that the editor suggests for a lesson's steps.
pub fn suggestions(draft: &Draft, predicates: &[Predicate]) -> Vec<(Spot, String)> {
    with_names(Names(draft.names()), || suggest(draft, predicates))
}

fn suggest(draft: &Draft, predicates: &[Predicate]) -> Vec<(Spot, String)> {
    let (Some(lesson), mut all) = (draft.lesson(), Vec::new()) else { return Vec::new() };
    for (index, step) in lesson.steps.iter().enumerate() {
        let (id, fields) = (|| step.id().to_owned(), draft.get(&draft.path(index)));
        let goal = Goal::of(fields).map(|goal| goal_words(&goal, draft.protocol(), predicates)).unwrap_or_default();
        all.push((Spot::Title(id()), kind_name(step.kind())));
        match &step.ask {
            StepTask::Reach { .. }
            | StepTask::Break { .. }
            | StepTask::Watch { .. }
            | StepTask::Do { until: Some(_), .. } => {
                all.push((Spot::Part(id(), "Goal".to_owned()), goal));
            }
            StepTask::Predict { answers, .. } => {
                all.push((Spot::Question(id()), t!("editor-ask-predict", goal = goal)));
                let words = answers.iter().zip([t!("editor-yes"), t!("editor-no")]);
                all.extend(words.map(|(answer, words)| (Spot::Answer(id(), answer.id.clone()), words)));
            }
            StepTask::Fix { fixes, .. } => {
                all.push((Spot::Question(id()), t!("editor-ask-fix")));
                let attacked = lesson.scenario_of(index);
                for (at, fix) in fixes.iter().enumerate() {
                    let cluster = &fields["fixes"][at]["cluster"];
                    let words = repair_words(cluster, &attacked).or_else(|| fix_words(cluster, draft.protocol()));
                    all.push((Spot::Answer(id(), fix.id.clone()), words.unwrap_or_default()));
                }
            }
            _ => {}
        }
        for button in step.frame.puzzle.iter().flat_map(|puzzle| &puzzle.buttons) {
            let words = button.acts.first().map(|label| button_words(label)).unwrap_or_default();
            all.push((Spot::Name(id(), button.id.clone()), words));
        }
    }
    for stake in &lesson.stakes {
        let named = |id: &str, words| (Spot::Name(String::new(), id.to_owned()), words);
        all.push(named(&stake.id, stake.shows.as_deref().map_or_else(|| t!("editor-stake"), with_node_names)));
        let cases = stake.cases.iter().zip([t!("editor-stake-lost"), t!("editor-stake-safe")]);
        all.extend(cases.map(|(it, words)| named(&it.id, words)));
    }
    all
}
