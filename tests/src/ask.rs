//! An engine for tests, and a shortcut for commands that return a scene.

use quorum_scene::{Command, Problem, Reply, Scene};
use quorum_timed_engine::Engine;

/// An engine with all protocols. The page loads a separate engine for each family instead.
pub fn engine() -> Engine {
    Engine::of::<quorum_protocols::families::All>()
}

/// Runs commands that return a scene.
pub trait Ask {
    /// Runs the command, and returns the new scene.
    ///
    /// # Errors
    /// If the command fails.
    fn ask(&mut self, command: Command) -> Result<Scene, Problem>;

    /// The open run as a recording.
    fn save(&mut self) -> String;
}

impl Ask for Engine {
    fn ask(&mut self, command: Command) -> Result<Scene, Problem> {
        Ok(self.handle(command)?.into_scene().expect("the command returns a scene"))
    }

    fn save(&mut self) -> String {
        match self.handle(Command::Save) {
            Ok(Reply::Recording(json)) => json,
            other => panic!("can't save the open run: {other:?}"),
        }
    }
}
