//! Repeats the open run with other code: a learner's, or a buggy variant's.

use quorum_kernel::{Program, Text};
use quorum_sim::{LabeledAction, Scenario};

use crate::{Problem, open_run::OpenRun, problem::bad_scenario};

impl OpenRun {
    /// Repeats the run with these variants, and keeps the cursor's time.
    pub(crate) fn set_variant(&mut self, mutant: Option<String>) -> Result<(), Problem> {
        let (old, at) = (&self.history, self.history.at());
        let new = old.rerun(Scenario { mutant, ..Scenario::clone(old.run().scenario()) });
        self.replace_history(new.map_err(bad_scenario)?);
        self.history.seek_time(at);
        self.seek(self.history.index());
        Ok(())
    }

    /// Repeats the run with this code, and puts the cursor at the first difference.
    pub(crate) fn set_code(&mut self, code: &str) -> Result<(), Problem> {
        let old = &self.history;
        let Some(program) = old.run().scenario().program.as_ref().filter(|program| *program.code != *code) else {
            return Ok(());
        };
        let program = Some(Program { contract: program.contract, code: code.into() });
        let new = old.rerun(Scenario { program, ..Scenario::clone(old.run().scenario()) });
        let new = new.map_err(bad_scenario)?;
        // Until a message is delivered, there's nothing that the learner could compare.
        let has_begun = old.events_of(old.branch()).any(|event| matches!(event.action, LabeledAction::Deliver(_)));
        let (cursor, message) = match new.first_difference_to(old) {
            _ if !has_begun => (old.index(), None),
            None => (old.index(), Some(Text::new("node-rerun-same"))),
            Some(event) => (event, Some(Text::new("node-rerun-differs").with("event", event))),
        };
        self.replace_history(new);
        self.departure = message;
        self.seek(cursor);
        if let Some(player) = &mut self.player {
            player.interrupt(&self.history);
        }
        Ok(())
    }
}
