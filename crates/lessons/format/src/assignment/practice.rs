//! A public game's answer key solves its own levels. So its assignment ends with the generated levels of its problem set.

use quorum_kernel::Text;
use serde_json::Value;

use super::{Making, steps_of};
use crate::{Bundle, Lesson, LessonFault, prose::excerpt};

impl Making<'_> {
    /// Adds the levels of a problem set for the same cluster, with their text. They follow the game's own sheet.
    pub(super) fn borrow_levels(&mut self, set: &Bundle) -> Result<(), Text> {
        let fits = Lesson::parse(&set.json).is_ok_and(|set| set.scenario == self.lesson.scenario);
        let Some(game) = self.lesson.game().filter(|_| fits) else { return Ok(()) };
        let mut json: Value = quorum_sim::saved::strict_json(&set.json).parse().expect("it's a lesson");
        for level in steps_of(&mut json, "level") {
            let id = level["id"].as_str().unwrap_or_default().to_owned();
            let Some(bugs) = level.pointer_mut("/generator/bugs").and_then(Value::as_array_mut) else { continue };
            bugs.retain(|bug| bug.as_str().is_some_and(|bug| game.option(bug).is_some()));
            if let Some(steps) = self.json["steps"].as_array_mut()
                && !bugs.is_empty()
                && game.steps.iter().all(|step| step.id() != id)
            {
                steps.push(serde_json::json!({ "level": level }));
                self.borrowed.push(id);
            }
        }
        for (language, text) in &mut self.texts {
            let Some(theirs) = set.texts.get(language).or(set.texts.get("en")) else { continue };
            let lines = excerpt(theirs, |section, _| self.borrowed.iter().any(|id| id == section));
            text.extend(lines.iter().skip_while(|line| !line.starts_with("## ")).map(|line| format!("\n{line}")));
        }
        self.lesson = Lesson::parse(&self.json.to_string()).map_err(LessonFault::into_problem)?;
        Ok(())
    }
}
