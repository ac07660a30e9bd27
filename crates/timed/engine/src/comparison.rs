//! Runs that are shown side by side with another one and repeat its manual actions.

use quorum_sim::Micros;

use crate::{ManualAction, Problem, open_run::OpenRun, problem::refused};

impl OpenRun {
    /// Repeats the manual actions of the run that this one follows, and puts the cursor at `to`. If the other run has
    /// gone back and taken another path, this one goes back too. Actions that aren't possible here are skipped, because
    /// the protocols differ.
    pub(crate) fn follow(&mut self, manual_actions: Vec<ManualAction>, to: Micros) -> Result<(), Problem> {
        let mut followed = self.followed.take().unwrap_or_default();
        let same = followed.iter().zip(&manual_actions).take_while(|((done, _), action)| done == *action).count();
        if let Some((_, before)) = followed.get(same) {
            self.history.seek(*before);
        }
        followed.truncate(same);
        let result = manual_actions.into_iter().skip(same).try_for_each(|action| {
            self.go_to_time(action.at_us)?;
            let before = self.history.index();
            if let Ok(action) = self.history.protocol().parse(&action.label) {
                // A refused action changes nothing, so it can be ignored.
                let _ = self.history.act(action);
            }
            followed.push((action, before));
            Ok(())
        });
        self.followed = Some(followed);
        result.and_then(|()| self.go_to_time(to))?;
        self.replay_last_event();
        Ok(())
    }

    /// Goes forward or back to a time. Ignores manual actions that are recorded here after the cursor, because they
    /// belong to a path that the other run has left.
    fn go_to_time(&mut self, at: Micros) -> Result<(), Problem> {
        if at < self.history.at() {
            self.history.seek_time(at);
            return Ok(());
        }
        while self.history.due_at().is_some_and(|due| due <= at) && self.history.forward_due().map_err(refused)? {}
        self.history.avoid_manual_action().map_err(refused)?;
        self.history.set_time(at);
        Ok(())
    }
}
