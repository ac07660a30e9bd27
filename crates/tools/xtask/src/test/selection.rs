//! Which checks a list of changed files needs.

use crate::project::{Package, Project};
use std::collections::{BTreeMap, BTreeSet};

/// Files that affect every build.
const EVERYTHING: [&str; 4] = ["Cargo.toml", ".cargo/config.toml", "clippy.toml", "rustfmt.toml"];
/// The folder with a file for each module of the browser tests.
const BROWSER_TESTS: &str = "tests/e2e/browser/";
/// The lesson that's walked after any change to the page or the engine.
const FIRST_LESSON: &str = "what-can-go-wrong";

/// The tests that read some files, other than those of the package that the files are in.
struct Rule {
    /// How the paths start or, after a `*`, how they end.
    paths: &'static [&'static str],
    /// Cargo's option for a test program, and a part of its tests' names.
    native: &'static [(&'static str, &'static str)],
    /// Parts of the browser tests' names.
    browser: &'static [&'static str],
}

const ENGINE: &str = "--test=engine";
const RELEASES: &str = "--test=releases";
const CLI: &str = "--test=cli";
const PAGES: (&str, &str) = ("--test=pages", "");
const TIDY: (&str, &str) = ("--bin=xtask", "tidy::");

const RULES: [Rule; 14] = [
    Rule {
        paths: &["lessons/", "docs/teaching/", "tests/claims/"],
        native: &[
            (ENGINE, "lessons::"),
            (ENGINE, "glossary::"),
            TIDY,
            (RELEASES, "editions"),
            (CLI, "named_lessons"),
            ("--test=endings", ""),
            PAGES,
        ],
        browser: &[],
    },
    Rule {
        paths: &["lessons/chapters/", "www/chapters/"],
        native: &[(ENGINE, "chapters::")],
        browser: &["chapters::"],
    },
    Rule { paths: &["www/search/"], native: &[(ENGINE, "catalog::")], browser: &["finding::", "chapters::"] },
    Rule { paths: &["lessons/index.json"], native: &[], browser: &["map::"] },
    Rule { paths: &["lessons/glossary/"], native: &[], browser: &["glossary::"] },
    Rule {
        paths: &["*solution.js", "*starter.js", "tests/labs/"],
        native: &[("--test=labs", "labs::"), ("--test=labs", "solutions::")],
        browser: &[],
    },
    Rule {
        paths: &["*.ftl", "www/index.html", "www/workshop/"],
        native: &[(ENGINE, "catalog::"), (ENGINE, "translations::"), TIDY, PAGES],
        browser: &["languages::"],
    },
    Rule { paths: &["*.rs", "*Cargo.toml", "*.html", "*.css", "*.md"], native: &[TIDY], browser: &[] },
    Rule { paths: &["crates/apps/web/"], native: &[(ENGINE, "catalog::")], browser: &[] },
    Rule {
        paths: &["www/workshop/", "crates/labs/javascript/src/", "crates/apps/workers/labs/"],
        native: &[],
        browser: &["labs::"],
    },
    Rule {
        paths: &[
            "www/built/",
            "www/import.js",
            "www/retry.js",
            "www/trunk.html",
            "Trunk.toml",
            "crates/tools/xtask/src/serve/",
            "crates/tools/xtask/src/site/",
            "crates/tools/offline/",
            "crates/apps/static-html/",
        ],
        native: &[],
        browser: &["first_screen::", "offline::", "switching::", "pages::", "retries::", "servers::"],
    },
    Rule {
        paths: &["tests/class/", "tests/histories/"],
        native: &[
            (CLI, "class::"),
            (CLI, "jepsen::"),
            (CLI, "linearizable::"),
            (CLI, "consistency::"),
            ("--test=history-import", ""),
            ("--test=rosters", ""),
        ],
        browser: &[],
    },
    Rule {
        paths: &["docs/add-a-protocol.md", "docs/add-a-board.md", "docs/crates.md"],
        native: &[("--test=raft", "")],
        browser: &[],
    },
    Rule { paths: &["docs/two-phase-commit-crashes.md"], native: &[("--test=commitment", "crashes::")], browser: &[] },
];

/// A part of the page is tested by the browser module with its name, such as `editor`. These parts have other modules.
const OTHER_MODULES: [(&str, &[&str]); 9] = [
    ("explanations", &["why"]),
    ("grades", &["class"]),
    ("landing", &["map"]),
    ("lesson", &["learner"]),
    ("playback", &["transport"]),
    ("share", &["sharing"]),
    ("board", &["cards", "partition"]),
    ("teach", &["class"]),
    ("timeline", &["transport"]),
];

/// The checks to run.
#[derive(Debug, Default)]
pub struct Selection {
    pub is_everything: bool,
    /// The packages with changed Rust or manifests.
    pub edited: BTreeSet<String>,
    /// The packages whose tests all run.
    packages: BTreeSet<String>,
    /// More tests: parts of their names, by cargo's option for their program.
    pub native: BTreeMap<&'static str, BTreeSet<&'static str>>,
    /// Parts of the browser tests' names.
    pub browser: BTreeSet<String>,
    /// The IDs of the lessons to check and to walk.
    pub lessons: BTreeSet<String>,
    pub has_javascript: bool,
    pub has_lab_libraries: bool,
}

impl Selection {
    /// `files` has paths that start at the root.
    pub fn of(project: &Project, files: &[String]) -> Self {
        let mut selection = Self::default();
        for file in files {
            selection.add_rules(file);
            selection.add_package(project, file);
            selection.add_page_part(project, file);
            selection.add_lesson(project, file);
        }
        selection.is_everything = files.iter().any(|file| EVERYTHING.contains(&file.as_str()))
            // Without a manifest, that's an update of the dependencies.
            || files.iter().any(|file| file == "Cargo.lock") && !files.iter().any(|file| file.ends_with("Cargo.toml"));
        selection.has_javascript = files.iter().any(|file| file.ends_with(".js") || file.ends_with(".ts"));
        selection.has_lab_libraries = files.iter().any(|file| file.starts_with("crates/labs/processes/languages/"));
        let whole = selection.whole_targets(project);
        // The command line's tests only check the changed lessons if they run on their own, with the lessons' names.
        selection.native.retain(|target, _| *target == CLI || !whole.contains(*target));
        selection
    }

    pub fn needs_site(&self) -> bool {
        !self.browser.is_empty() || !self.lessons.is_empty()
    }

    /// Cargo's options for the test programs of the selected packages.
    pub fn whole_targets(&self, project: &Project) -> BTreeSet<String> {
        let selected = project.packages.iter().filter(|package| self.packages.contains(&package.name));
        selected.flat_map(|package| package.test_targets.iter().cloned()).collect()
    }

    fn add_rules(&mut self, file: &str) {
        let matches =
            |path: &&str| path.strip_prefix('*').map_or_else(|| file.starts_with(path), |end| file.ends_with(end));
        for rule in RULES.iter().filter(|rule| rule.paths.iter().any(matches)) {
            for (target, name) in rule.native {
                self.native.entry(target).or_default().insert(name);
            }
            self.browser.extend(rule.browser.iter().map(|name| (*name).to_owned()));
        }
    }

    /// Adds the file's package. If the file is part of its code, adds the packages that depend on it too.
    fn add_package(&mut self, project: &Project, file: &str) {
        let owners = project.packages.iter().filter(|package| file.starts_with(&package.folder));
        let Some(owner) = owners.max_by_key(|package| package.folder.len()) else { return };
        let path = &file[owner.folder.len()..];
        if path.ends_with(".rs") || path == "Cargo.toml" {
            self.edited.insert(owner.name.clone());
        }
        // The lessons' tests read the claims, and the rules select those.
        if path.starts_with("claims/") {
            return;
        }
        self.packages.insert(owner.name.clone());
        // The rules select the tests that read a text.
        let is_code = path.starts_with("src/") && !path.contains("locales/") && !path.contains("testscripts/")
            || ["Cargo.toml", "build.rs", "protocols.json"].contains(&path)
            || path.starts_with("languages/");
        if !is_code {
            return;
        }
        let users = users_of(project, owner);
        let tests_with_it = |package: &&Package| package.test_dependencies.iter().any(|name| users.contains(name));
        self.packages.extend(project.packages.iter().filter(tests_with_it).map(|package| package.name.clone()));
        if ["quorum-web", "quorum-timed-worker", "quorum-e2e"].iter().any(|name| users.contains(*name)) {
            self.lessons.insert(FIRST_LESSON.to_owned());
        }
        let family = owner.name.trim_start_matches("quorum-");
        self.lessons.extend(first_lesson_of(project, family));
        self.packages.extend(users);
    }

    /// Adds the browser modules that are named like the file or one of its folders.
    fn add_page_part(&mut self, project: &Project, file: &str) {
        let Some(path) =
            ["crates/apps/web/src/", "www/", BROWSER_TESTS].iter().find_map(|start| file.strip_prefix(start))
        else {
            return;
        };
        self.lessons.insert(FIRST_LESSON.to_owned());
        for part in path.split(['/', '.']) {
            let others = OTHER_MODULES.iter().filter(|(name, _)| *name == part).flat_map(|(_, modules)| *modules);
            let exists = |module: &&str| project.root.join(format!("{BROWSER_TESTS}{module}.rs")).is_file();
            self.browser.extend(others.copied().chain([part]).filter(exists).map(|module| format!("{module}::")));
        }
    }

    fn add_lesson(&mut self, project: &Project, file: &str) {
        let id = match file.split('/').collect::<Vec<_>>()[..] {
            ["lessons", "editions", _, file] => file.trim_end_matches(".json"),
            ["lessons", id, _, ..] => id,
            _ => return,
        };
        if project.root.join(format!("lessons/{id}/lesson.json")).is_file() {
            self.lessons.insert(id.to_owned());
        }
    }
}

/// A package, and all whose code uses it, directly or through others.
fn users_of(project: &Project, package: &Package) -> BTreeSet<String> {
    let mut users = BTreeSet::from([package.name.clone()]);
    loop {
        let is_new = |other: &&Package| {
            !users.contains(&other.name) && other.dependencies.iter().any(|name| users.contains(name))
        };
        let Some(user) = project.packages.iter().find(is_new) else { return users };
        users.insert(user.name.clone());
    }
}

/// The first lesson that runs one of a family's protocols. `None` if it isn't a family.
fn first_lesson_of(project: &Project, family: &str) -> Option<String> {
    let read = |file: std::path::PathBuf| std::fs::read_to_string(file).ok()?.parse::<serde_json::Value>().ok();
    let listing = read(quorum_families::folder(&project.root, family).join("protocols.json"))?;
    let protocols: Vec<_> = listing["protocols"].as_array()?.iter().map(|protocol| &protocol["view"]["id"]).collect();
    let index = read(project.root.join("lessons/index.json"))?;
    let mut ids = index["units"]
        .as_array()?
        .iter()
        .filter_map(|unit| unit["lessons"].as_array())
        .flatten()
        .filter_map(|id| id.as_str());
    let runs_it = |id: &&str| {
        read(project.root.join(format!("lessons/{id}/lesson.json")))
            .is_some_and(|lesson| protocols.contains(&&lesson["scenario"]["protocol"]))
    };
    ids.find(runs_it).map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn select(file: &str) -> Selection {
        Selection::of(&Project::read().expect("the workspace can be read"), &[file.to_owned()])
    }

    fn names(set: &BTreeSet<String>) -> Vec<&str> {
        set.iter().map(String::as_str).collect()
    }

    #[test]
    fn a_lesson_is_checked_and_walked_alone() {
        for file in ["lessons/redis-lock/zh.md", "lessons/editions/1/redis-lock.json"] {
            let selection = select(file);
            assert_eq!(names(&selection.lessons), ["redis-lock"]);
            assert!(selection.packages.is_empty() && selection.native[ENGINE].contains("lessons::"), "{selection:?}");
        }
        assert!(!select("README.md").needs_site() && select("lessons/chapters/raft/en.md").lessons.is_empty());
    }

    #[test]
    fn a_text_selects_the_tests_of_texts_and_no_dependents() {
        let selection = select("crates/text/catalog/locales/en.ftl");
        assert_eq!(names(&selection.packages), ["quorum-text"]);
        assert!(selection.native[ENGINE].contains("catalog::"), "{selection:?}");
    }

    #[test]
    fn a_part_of_the_page_selects_its_browser_tests() {
        let selection = select("crates/apps/web/src/teach/editor/draft.rs");
        assert_eq!(
            (names(&selection.packages), names(&selection.browser)),
            (vec!["quorum-web"], vec!["class::", "editor::"])
        );
        assert_eq!(
            names(&select("crates/apps/web/src/timed/board/rows.rs").browser),
            ["board::", "cards::", "partition::"]
        );
        assert_eq!(names(&select("crates/apps/web/src/lib.rs").lessons), [FIRST_LESSON]);
    }

    #[test]
    fn code_selects_its_dependents_and_a_test_only_its_package() {
        let paxos = select("crates/protocols/paxos/src/lib.rs");
        assert!(["quorum-chubby", "quorum-cli", "quorum-tests"].iter().all(|name| paxos.packages.contains(*name)));
        assert!(!paxos.packages.contains("quorum-zab") && paxos.lessons.contains("invent-paxos"));
        assert_eq!(names(&select("crates/protocols/paxos/tests/main.rs").packages), ["quorum-paxos"]);
        assert!(!select("crates/lessons/format/src/lib.rs").packages.contains("quorum-paxos"));
        assert!(select("crates/simulation/kernel/src/lib.rs").packages.contains("quorum-paxos"));
        assert!(select("Cargo.toml").is_everything && select("Cargo.lock").is_everything);
    }

    /// A name that matches nothing would check nothing, and pass.
    #[test]
    fn the_rules_name_files_and_tests_that_exist() {
        let project = Project::read().expect("the workspace can be read");
        let targets: BTreeSet<&str> =
            project.packages.iter().flat_map(|it| &it.test_targets).map(String::as_str).collect();
        let has_module =
            |name: &str| project.root.join(format!("{BROWSER_TESTS}{}.rs", name.trim_end_matches(':'))).is_file();
        for rule in RULES {
            for path in rule.paths.iter().filter(|path| !path.starts_with('*')) {
                assert!(project.root.join(path).exists(), "{path}");
            }
            assert!(rule.native.iter().all(|(target, _)| targets.contains(target)), "{:?}", rule.native);
            assert!(rule.browser.iter().all(|name| has_module(name)), "{:?}", rule.browser);
        }
        assert!(OTHER_MODULES.iter().flat_map(|(_, modules)| *modules).all(|name| has_module(name)));
    }
}
