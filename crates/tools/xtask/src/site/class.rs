//! Which solutions a site has: by default only those that are public anyway, and with `--class` none.

use super::files::Files;
use crate::{project::Project, shell};
use anyhow::{Context, Result};
use base64::{Engine, prelude::BASE64_STANDARD};
use serde_json::Value;

/// The IDs of the project's lessons. Any other lesson is an instructor's own.
const PUBLIC: &str = include_str!("public-lessons.txt");

/// Whether the site has the solutions to its lessons.
#[derive(Clone, Copy, PartialEq)]
pub enum Solutions {
    Included,
    /// Only those of the project's lessons.
    Public,
    Removed,
}

impl Solutions {
    pub fn has(self, lesson: &str) -> bool {
        self == Self::Included || self == Self::Public && PUBLIC.lines().any(|id| id == lesson)
    }
}

/// The IDs of the lessons that an instructor has added.
fn own_lessons(project: &Project) -> Result<Vec<String>> {
    let index: Value = std::fs::read_to_string(project.root.join("lessons/index.json"))?.parse()?;
    let listed =
        index["units"].as_array().into_iter().flatten().filter_map(|unit| unit["lessons"].as_array()).flatten();
    Ok(listed.filter_map(Value::as_str).filter(|id| !Solutions::Public.has(id)).map(str::to_owned).collect())
}

/// Fails if one of an instructor's own lessons does. The tests check the project's.
pub fn check_own_lessons(project: &Project, solutions: Solutions) -> Result<()> {
    for id in own_lessons(project)? {
        let mut check = project.cargo(&["run", "--quiet", "--package", "quorum-cli", "--", "lesson", "check"]);
        shell::run(check.arg(format!("lessons/{id}"))).with_context(|| format!("lessons/{id} fails its check"))?;
        if solutions == Solutions::Public {
            println!("“{id}” is published as the copy for students. To publish its solutions, add --with-solutions.");
        }
    }
    Ok(())
}

/// Everything in `lessons/` that's published as it is.
const SHARED: [&str; 6] = ["glossary", "starter", "index.json", "runs.json", "lesson.schema.json", "LICENSE"];

/// Replaces the lessons without `solutions` with their copies for students. Leaves out those that `index.json` doesn't list,
/// and any other files in `lessons/`, because drafts and backups have solutions too.
pub fn remove_solutions(site: &mut Files, contents: &[Value], solutions: Solutions) {
    let translations = site.translations();
    let texts: Vec<String> =
        translations.iter().map(String::as_str).chain(["en"]).map(|language| format!("{language}.md")).collect();
    site.0.retain(|path, content| {
        let Some(rest) = path.strip_prefix("lessons/") else { return true };
        let (folder, file) = rest.rsplit_once('/').unwrap_or((rest, ""));
        if solutions.has(if rest.starts_with("editions/") { file.trim_end_matches(".json") } else { folder }) {
            return true;
        }
        if let Some(copy) = contents.iter().find_map(|page| page["student_files"][path].as_str()) {
            *content = copy.into();
            if rest.starts_with("editions/") {
                return true;
            }
        }
        let copy = contents.iter().find(|page| page["lesson"] == folder).and_then(|page| page["student_copy"].as_str());
        match copy {
            Some(copy) if file == "lesson.json" => {
                *content = copy.into();
                true
            }
            // The copy only names the starter files.
            Some(copy) => {
                texts.iter().any(|text| text == file) || file.ends_with(".js") && copy.contains(&format!("\"{file}\""))
            }
            None => rest.split('/').next().is_some_and(|first| SHARED.contains(&first)),
        }
    });
}

/// Adds each game's compiled files, made from the lesson that the site has: the whole one, or the copy for students.
pub fn add_compiled_games(site: &mut Files, contents: &[Value], solutions: Solutions) -> Result<()> {
    for page in contents {
        let is_whole = solutions.has(page["lesson"].as_str().unwrap_or_default());
        let files = page[if is_whole { "compiled" } else { "student_compiled" }].as_object();
        for (path, content) in files.into_iter().flatten() {
            site.add(path, BASE64_STANDARD.decode(content.as_str().unwrap_or_default())?);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compiled_game_only_has_solutions_if_its_lesson_does() {
        let page = |id: &str| {
            let file = |content| serde_json::json!({ format!("lessons/{id}/en.bin"): BASE64_STANDARD.encode(content) });
            serde_json::json!({ "lesson": id, "compiled": file("whole"), "student_compiled": file("copy") })
        };
        for (solutions, expected) in [
            (Solutions::Included, ["whole", "whole"]),
            (Solutions::Public, ["whole", "copy"]),
            (Solutions::Removed, ["copy", "copy"]),
        ] {
            let mut site = Files::default();
            add_compiled_games(&mut site, &[page("invent-raft"), page("mine")], solutions).expect("it's Base64");
            assert_eq!(Vec::from_iter(site.0.values()), expected.map(str::as_bytes));
        }
    }

    #[test]
    fn only_the_copies_for_students_are_published() {
        let public = [
            "icon.svg",
            "lessons/a/en.md",
            "lessons/a/lesson.json",
            "lessons/a/starter.js",
            "lessons/editions/1/a.json",
            "lessons/glossary/en.json",
            "lessons/index.json",
        ];
        let mut site = Files::default();
        for path in public.into_iter().chain([
            "lessons/a/lesson.json~",
            "lessons/a/key.md",
            "lessons/a/solution.js",
            "lessons/editions/1/b.json",
            "lessons/packed.json",
            "lessons/draft/lesson.json",
        ]) {
            site.add(path, "original");
        }
        let files = serde_json::json!({ "lessons/editions/1/a.json": "copy", "lessons/a/key.md": "" });
        let page = serde_json::json!({ "lesson": "a", "student_copy": "\"starter.js\"", "student_files": files });
        remove_solutions(&mut site, &[page], Solutions::Removed);
        assert_eq!(site.0["lessons/editions/1/a.json"], b"copy");
        assert_eq!(site.0.keys().collect::<Vec<_>>(), public);
        assert_eq!(site.0["lessons/a/lesson.json"], b"\"starter.js\"");
    }

    #[test]
    fn by_default_only_the_projects_lessons_have_solutions() {
        let page = |id: &str| serde_json::json!({ "lesson": id, "student_copy": "copy" });
        let mut site = Files::default();
        for path in ["lab-raft/lesson.json", "lab-raft/solution.js", "mine/lesson.json", "mine/solution.js"] {
            site.add(format!("lessons/{path}"), "original");
        }
        remove_solutions(&mut site, &[page("lab-raft"), page("mine")], Solutions::Public);
        assert_eq!(site.0.values().collect::<Vec<_>>(), [&b"original"[..], b"original", b"copy"]);
        let project = Project::read().expect("the workspace can be read");
        assert_eq!(own_lessons(&project).expect("an index"), [""; 0], "add them to public-lessons.txt");
    }
}
