//! The quick tier's part of the site: a few browser tests, and the programs that they need.

use super::stages;
use crate::project::Project;
use crate::shell;
use crate::site::Binary;
use anyhow::Result;

/// The programs besides the page. A test that requests another one fails.
const PROGRAMS: [&str; 3] = ["engine-board-rpc", "engine-board-raft", "engine-raft"];

fn test_names() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../../../../../tests/e2e/quick.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}

pub fn build(project: &Project) -> Result<()> {
    let mut programs = Binary::all(project)?;
    programs.retain(|program| program.is_page() || PROGRAMS.contains(&program.name.as_str()));
    stages::quick_build(project, programs)
}

pub fn browser_tests(project: &Project) -> Result<()> {
    shell::run(stages::browser_command(project, &stages::quick_site(project))?.arg("--exact").args(test_names()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A name that matches nothing, or an ignored test, would check nothing, and pass.
    #[test]
    fn the_list_names_tests_that_run() {
        let folder = Project::read().expect("the workspace can be read").root.join("tests/e2e/browser");
        for name in test_names() {
            let (module, test) = name.split_once("::").expect(name);
            let source = std::fs::read_to_string(folder.join(module).with_extension("rs")).expect(name);
            let before = source.split_once(&format!("\nfn {test}(")).expect(name).0;
            assert!(!before.rsplit("\n\n").next().expect(name).contains("#[ignore"), "{name} is ignored");
        }
        assert!((1..=30).contains(&test_names().count()), "leave more browser tests to --full");
    }
}
