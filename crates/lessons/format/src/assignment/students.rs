//! The file for students: the key without its answers, packed like a link so that a text editor can't change its terms.

use quorum_game::{Game, format::Level};
use serde_json::{Value, json};

use super::{remove, steps_of};
use crate::{
    Lesson, Step,
    bundle::edit,
    prose::{EXPLANATION, excerpt},
    student_copy,
};

/// The name of an assignment's file for students.
pub fn students_file(id: &str) -> String {
    format!("{id}-for-students.json")
}

/// The lesson that students get. It's empty if the key is damaged.
pub fn for_students(key: &str) -> String {
    let Ok(lesson) = Lesson::parse(key) else { return String::new() };
    edit(&student_copy(key), |json| {
        remove(&mut json["assignment"], &["seed", "published"]);
        if let Some(game) = lesson.game() {
            steps_of(json, "level").enumerate().for_each(|(index, level)| hide_repairs(&game, index, level));
        }
        for (language, lines) in &lesson.text {
            json["text"][language] = excerpt(&lines.join("\n"), |id, part| is_for_students(&lesson, id, part)).into();
        }
    })
}

/// A level's rules follow from the earlier repairs, so it has to list them once those are hidden.
fn hide_repairs(game: &Game, index: usize, json: &mut Value) {
    let Some(level) = game.steps[index].level() else { return };
    if game.steps.iter().any(|step| step.level().is_some_and(|level| level.repair.is_some())) {
        let in_force =
            |own: &[String]| own.iter().fold(game.earned_options(index), |all, id| game.with_option(all, id));
        json["rules"] = in_force(&level.rules).into();
        for (nth, variation) in level.variations.iter().enumerate() {
            json["variations"][nth]["rules"] = in_force(&variation.rules).into();
        }
    }
    if let Some(repair) = hidden_repair(game, level) {
        json["repair"] = repair;
    }
}

/// A repair whose `right` only says which rule it's about.
fn hidden_repair(game: &Game, level: &Level) -> Option<Value> {
    let repair = level.repair.as_ref()?;
    let Some(table) = &repair.table else {
        let options = repair.options();
        return Some(json!({ "right": options[0], "wrong": options[1..] }));
    };
    let mut table = json!(table);
    remove(&mut table, &["servers"]);
    (table["holds"], table["tempting"]) = (json!({}), json!(""));
    Some(json!({ "right": game.option(&repair.right)?.0.options[0].id, "table": table }))
}

/// Whether students get this part of a section.
fn is_for_students(lesson: &Lesson, section: &str, part: &str) -> bool {
    let step = lesson.steps.iter().find(|step| step.id() == section);
    match (part.split(' ').next().unwrap_or_default(), lesson.is_game()) {
        ("Hint", _) | ("Miss", true) => lesson.allow_hints,
        // They name the winning moves.
        ("Moments", _) => false,
        // It comes after a win, and leads to the repair.
        ("Then", true) => step.and_then(Step::level).is_some_and(|level| level.repair.is_some()),
        ("Note", true) => step.is_none(),
        (EXPLANATION, true) => false,
        // The sections of bugs say how to use or fix those.
        ("Then", false) => step.is_some(),
        _ => true,
    }
}

/// The content of the file for students. `payload` is [their lesson](for_students), as in a link.
pub fn sealed(id: &str, payload: &str) -> String {
    let about = "This is an assignment for Quorum Lab. To open it, drop this file on the site.";
    format!("{:#}\n", json!({ "about": about, "assignment": id, "sealed": payload }))
}

/// The payload, if this is the content of a file for students.
pub fn sealed_payload(file: &str) -> Option<String> {
    let file: Value = file.contains("\"sealed\"").then(|| quorum_sim::saved::strict_json(file).parse().ok())??;
    file["sealed"].as_str().map(str::to_owned)
}
