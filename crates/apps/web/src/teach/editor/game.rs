//! Changes to a game's steps. A repair decides the rules of all later steps, so moving one would change those too.

use quorum_game::{
    Game,
    format::{BoardStep, Level},
};
use serde_json::{Value, json};

use super::draft::Draft;

impl Draft {
    pub fn game(&self) -> Option<Game> {
        self.lesson()?.game()
    }

    /// The pointer to the game's sheet.
    fn sheet_path(&self) -> String {
        let finale = (0..self.step_count()).find(|step| self.kind(*step) == "sheet");
        finale.map_or_else(|| "/sheet".to_owned(), |step| self.path(step))
    }

    /// Makes a change after which each level has the same rules as before, and the same options are right.
    pub fn keeping_rules(&mut self, change: impl FnOnce(&mut Self)) {
        let before = self.game();
        change(self);
        self.restore_rules(before);
    }

    fn restore_rules(&mut self, before: Option<Game>) {
        let Some((before, after)) = before.zip(self.game()) else { return };
        let (right, still_right) = (before.options_at(before.steps.len()), after.options_at(after.steps.len()));
        let is_step = |id: &String| after.steps.iter().any(|step| step.id() == id);
        for (index, rule) in after.rules().iter().enumerate() {
            let path = format!("{}/rules/{index}", self.sheet_path());
            if let Some(at) = rule.options.iter().position(|it| right.contains(&it.id) && !still_right.contains(&it.id))
            {
                let repairs_it = |step: &BoardStep| {
                    let repair = step.level().and_then(|level| level.repair.as_ref());
                    repair.is_some_and(|repair| rule.options.iter().any(|option| option.id == repair.right))
                };
                // The right option is that of the rule's last repair, or else its first one.
                match after.steps.iter().rposition(repairs_it) {
                    Some(step) => {
                        let (repair, id) = (format!("{}/repair", self.path(step)), json!(rule.options[at].id));
                        self.change_list(&format!("{repair}/wrong"), |wrong| wrong.retain(|other| *other != id));
                        self.set(&format!("{repair}/right"), id);
                    }
                    None => self.change_list(&format!("{path}/options"), |options| options[..=at].rotate_right(1)),
                }
            }
            if let Some(since) = rule.since.as_ref().filter(|id| !is_step(id)) {
                let mut later = before.steps.iter().map(|step| step.id().to_owned()).skip_while(|id| id != since);
                self.set(&format!("{path}/since"), json!(later.find(is_step)));
            }
        }
        // The finale still has to refute the options of a repair that's gone.
        let is_gone = |level: &&Level| {
            let kept = after.steps.iter().filter_map(BoardStep::level).find(|other| other.id == level.id);
            level.repair.is_some() && kept.is_none_or(|kept| kept.repair.is_none())
        };
        let lost = before.steps.iter().filter_map(BoardStep::level).filter(is_gone).flat_map(Level::challenges);
        let attacks =
            Vec::from_iter(after.whole_sheet().into_iter().flat_map(|sheet| sheet.attacks.clone()).chain(lost));
        if after.sheet.is_none() && !attacks.is_empty() {
            self.set(&format!("{}/attacks", self.sheet_path()), json!(attacks));
        }
        let Some(after) = self.game() else { return };
        for (index, step) in after.steps.iter().enumerate().filter(|(_, step)| step.level().is_some()) {
            let Some(was) = before.steps.iter().position(|other| other.id() == step.id()) else { continue };
            let (wanted, now) = (before.options_at(was), after.options_at(index));
            if wanted.iter().any(|id| !now.contains(id)) {
                self.set(&format!("{}/rules", self.path(index)), json!(wanted));
            }
        }
    }

    /// Removes a step. A game keeps the rules that were in its finale.
    pub fn remove(&mut self, step: usize) {
        self.keeping_rules(|draft| {
            if draft.kind(step) == "sheet" {
                draft.set("/sheet", draft.get(&draft.path(step)).clone());
            }
            draft.set(&format!("/steps/{step}"), Value::Null);
        });
    }

    pub fn swap(&mut self, step: usize, with: usize) {
        self.keeping_rules(|draft| draft.change_list("/steps", |steps| steps.swap(step, with)));
    }
}
