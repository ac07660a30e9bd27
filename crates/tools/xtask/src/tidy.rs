//! Lints for the rules that no compiler checks. They need no engine, so they run before it's compiled. They're written as
//! tests, which keeps them and their dependencies out of the program that `cargo xtask serve` waits for.

mod import_circles;
mod lessons;
mod page;
mod protocols;
mod wording;
mod workers;

use crate::project::Project;
use std::path::{Path, PathBuf};

/// The maximum number of lines in a file. A longer one usually contains more than one idea.
const MAX_LINES: usize = 600;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(3).expect("this package is in crates/tools")
}

/// Returns the project's files whose names end with one of `ends`, with their text.
fn sources(ends: &[&str]) -> Vec<(PathBuf, String)> {
    let root = root();
    let mut found = Vec::new();
    let mut folders: Vec<_> = ["crates", "tests", "www", "lessons"].iter().map(|folder| root.join(folder)).collect();
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display())) {
            let path = entry.expect("a folder can be listed").path();
            if path.is_dir() {
                folders.push(path);
            } else if ends.iter().any(|end| path.to_string_lossy().ends_with(end)) {
                let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
                found.push((path.strip_prefix(root).unwrap_or(&path).to_path_buf(), text));
            }
        }
    }
    assert!(!found.is_empty(), "no file ends with {ends:?}: these rules look in the wrong place");
    found
}

#[track_caller]
fn assert_none(broken: Vec<String>, rule: &str) {
    assert!(broken.is_empty(), "{rule}:\n{}", broken.join("\n"));
}

fn name(path: &Path) -> String {
    path.display().to_string()
}

#[test]
fn files_are_short() {
    let long = sources(&[".rs"]).into_iter().map(|(path, text)| (path, text.lines().count()));
    let long = long.filter(|(_, lines)| *lines > MAX_LINES);
    assert_none(
        long.map(|(path, lines)| format!("{}: {lines} lines", name(&path))).collect(),
        "split by idea what is longer than 600 lines",
    );
}

#[test]
fn modules_say_what_they_are() {
    let silent = sources(&[".rs"]).into_iter().filter(|(_, text)| !text.starts_with("//!"));
    assert_none(silent.map(|(path, _)| name(&path)).collect(), "begin a module with a //! line that says what it is");
}

/// Otherwise, an edit to one of these would compile every protocol again.
#[test]
fn no_family_depends_on_the_lessons_the_scene_or_the_texts() {
    let project = Project::read().expect("the workspace can be read");
    let uses = |package: &str, edges: &str| {
        let mut tree = project.cargo(&["tree", "--no-default-features", "--prefix=none", "--edges", edges]);
        crate::shell::stdout(tree.arg(format!("--package={package}"))).expect("cargo knows the package")
    };
    let page = uses("quorum-web", "normal");
    assert!(page.contains("quorum-lesson") && page.contains("quorum-text"), "this test looks for the wrong names");
    let mut wrong = Vec::new();
    for id in quorum_families::ids() {
        let family = uses(&format!("quorum-{id}"), "normal,dev");
        wrong.extend(
            ["quorum-lesson", "quorum-scene", "quorum-text"]
                .iter()
                .filter(|it| family.contains(*it))
                .map(|it| format!("{id}: {it}")),
        );
    }
    for (workers, other) in [("games", "quorum-lesson"), ("games", "quorum-text"), ("timed", "quorum-text")] {
        let is_used = uses(&format!("quorum-workers-{workers}"), "normal").contains(other);
        wrong.extend(is_used.then(|| format!("the workers for {workers}: {other}")));
    }
    assert_none(wrong, "remove these dependencies");
}

#[test]
fn the_core_and_the_page_depend_on_no_protocol() {
    let manifests = sources(&["Cargo.toml"]);
    let package = |text: &str| text.split('"').nth(1).expect("a package starts with its name").to_owned();
    let above_core =
        manifests.iter().filter(|(path, _)| path.starts_with("crates/protocols") || path.starts_with("crates/labs"));
    let above_core: Vec<String> = above_core.map(|(_, text)| package(text)).collect();
    let mut wrong = Vec::new();
    for (path, text) in &manifests {
        let is_core = ["simulation", "game", "lessons", "timed", "text"]
            .iter()
            .any(|it| path.starts_with(format!("crates/{it}")));
        if !is_core
            && !["web", "static-html", "protocol-list"].iter().any(|app| path.starts_with(format!("crates/apps/{app}")))
        {
            continue;
        }
        // The page's unit tests run Raft.
        let lines = text.lines().take_while(|line| is_core || *line != "[dev-dependencies]");
        let named = lines
            .filter_map(|line| line.split(['.', ' ']).next())
            .filter(|name| above_core.iter().any(|above| above == name));
        wrong.extend(named.map(|named| format!("{}: {named}", name(path))));
    }
    assert_none(wrong, "only the command line and the tests link protocols");
}

/// `ARCHITECTURE.md` shows this order.
#[test]
fn each_layer_only_builds_on_those_before_it() {
    const LAYERS: [&str; 4] = ["crates/simulation/", "crates/game/", "crates/lessons/", "crates/timed/"];
    let packages = Project::read().expect("the workspace can be read").packages;
    let layer = |name: &str| {
        let package = packages.iter().find(|package| package.name == name)?;
        LAYERS.iter().position(|folder| package.folder.starts_with(folder))
    };
    assert_eq!([layer("quorum-kernel"), layer("quorum-scene")], [Some(0), Some(3)], "this test finds no layers");
    let mut wrong = Vec::new();
    for package in packages.iter().filter(|package| layer(&package.name).is_some()) {
        let later = package.dependencies.iter().filter(|other| layer(other) > layer(&package.name));
        wrong.extend(later.map(|other| format!("{}: {other}", package.name)));
    }
    assert_none(wrong, "move what these packages share to the earlier layer");
}

#[test]
fn the_architecture_lists_every_family_with_its_protocols() {
    let root = root();
    let map = std::fs::read_to_string(root.join("docs/architecture/engine.md")).expect("the map can be read");
    let is_listed = |family: &str| {
        let table = std::fs::read_to_string(root.join(format!("crates/protocols/{family}/determinism.txt")));
        let table = table.expect("every family has digests");
        let mut protocols = table.lines().filter_map(|line| Some(line.split_once("-calm ")?.0));
        let row = map.lines().find_map(|line| line.strip_prefix(&format!("| `{family}` |"))?.split('|').next());
        row.is_some_and(|row| protocols.all(|protocol| row.contains(&format!("`{protocol}`"))))
    };
    let missing = quorum_families::ids().filter(|family| !is_listed(family)).map(str::to_owned);
    assert_none(
        missing.collect(),
        "add these families and their protocols to the table in docs/architecture/engine.md",
    );
}

#[test]
fn families_have_no_unit_tests() {
    let is_in_family =
        |path: &Path| quorum_families::ids().any(|id| path.starts_with(format!("crates/protocols/{id}/src")));
    let skipped = sources(&[".rs"]).into_iter().filter(|(path, text)| is_in_family(path) && text.contains("#[test]"));
    assert_none(
        skipped.map(|(path, _)| name(&path)).collect(),
        "these would never run. Move them to the family's tests/",
    );
}

/// Stored runs depend on the numbers of message kinds, timers and requests. Without explicit numbers, inserting a variant
/// would change those of the variants after it.
#[test]
fn enums_in_stored_runs_number_their_variants() {
    let mut wrong = Vec::new();
    for (path, text) in sources(&[".rs"])
        .iter()
        .filter(|(path, _)| path.starts_with("crates/protocols") && path.iter().any(|part| part == "src"))
    {
        for item in text.split("\n#[derive(").skip(1).filter_map(|rest| rest.split("\n}").next()) {
            let Some((attributes, body)) = item.split_once(" enum ").filter(|(before, _)| !before.contains(" struct "))
            else {
                continue;
            };
            let derived = attributes.split(')').next().unwrap_or_default();
            let variants = body
                .lines()
                .filter_map(|line| line.strip_prefix("    "))
                .filter(|line| line.starts_with(char::is_uppercase));
            let numbers =
                body.lines().filter_map(|line| line.rsplit_once(" = ")?.1.strip_suffix(',')?.parse::<u32>().ok());
            let is_numbered = attributes.contains("#[repr(isize)]") && variants.count() == numbers.count();
            if (derived.contains("Kinds") || derived.contains("LabelText")) && !is_numbered {
                wrong.push(format!("{}: {}", name(path), body.split(' ').next().unwrap_or_default()));
            }
        }
    }
    assert_none(wrong, "add #[repr(isize)] to these enums, and a number to each variant: `Vote(Vote) = 1,`");
}

#[test]
fn the_page_loads_nothing_from_elsewhere() {
    let loads = ["src=\"http", "src=\"//", "@import url(http", "url(http", "rel=\"stylesheet\" href=\"http"];
    let foreign = sources(&[".html", ".css"]).into_iter().filter(|(_, text)| loads.iter().any(|l| text.contains(l)));
    assert_none(foreign.map(|(path, _)| name(&path)).collect(), "the site works without any other host");
}
