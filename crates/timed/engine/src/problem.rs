//! Why a command failed, as text for people.

use quorum_lesson_runner::ScriptError;
use quorum_scene::Problem;
use quorum_sim::{ActionError, BadScenario};

pub(crate) fn refused(why: ActionError) -> Problem {
    Problem::because("problem-refused", why.text())
}

pub(crate) fn script(why: ScriptError) -> Problem {
    Problem::because("problem-script", why.text())
}

pub(crate) fn bad_scenario(why: BadScenario) -> Problem {
    Problem::because("problem-scenario", why.text())
}
