//! Questions about the open run that move its cursor: why a property is false, and whether a fault mattered.

use quorum_kernel::Text;

use crate::{Problem, explanations::property_title, open_run::OpenRun};

impl OpenRun {
    /// Goes to the event before the cursor that made a property false, and finds its causal past.
    pub fn ask_why_false(&mut self, property: &str) -> Result<(), Problem> {
        let known = self.history.run().properties().iter().find(|known| known.id == property);
        let unknown = || Problem::detail("problem-no-property", property.chars().take(60).collect::<String>());
        let title = property_title(self.history.protocol(), known.ok_or_else(unknown)?.id);
        match self.history.broke_at(property, self.history.index()) {
            None => Err(Problem { text: Text::new("problem-never-false").with("property", title) }),
            Some(0) => Err(Problem { text: Text::new("problem-false-from-start").with("property", title) }),
            Some(event) => {
                self.seek(event);
                self.remember_broken(property);
                self.observe()?;
                self.explanations.ask_why(&self.history, event, Some(title))
            }
        }
    }

    /// Replays the run without a manual action, and compares the two.
    pub fn ask_without(&mut self, event: u32) -> Result<(), Problem> {
        let result = self.history.without(event);
        // The replay has moved the cursor, so the scene's description of the last event has to be restored.
        self.replay_last_event();
        let without = result.map_err(|error| Problem::because("problem-without", error.text()))?;
        self.explanations.show_without(self.history.protocol(), without);
        Ok(())
    }
}
