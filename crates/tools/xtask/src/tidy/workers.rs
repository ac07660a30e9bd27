//! Cargo needs a file and a target for each of the page's workers. They follow from the families' `family!`, by way of their
//! `protocols.json`.

use std::collections::BTreeMap;
use std::fs;

use super::{assert_none, name, root};

/// The end of the part of a manifest that people write.
const MARK: &str = "are generated: UPDATE_GOLDENFILES=1 cargo xtask test --only house\n";

struct Worker {
    name: String,
    family: &'static str,
    code: String,
}

fn package_of(family: &str) -> String {
    format!("quorum_{}", family.replace('-', "_"))
}

fn games() -> Vec<Worker> {
    let boards = quorum_families::boards(root()).expect("each family has a protocols.json");
    let worker = |(index, board): (usize, &quorum_families::Board)| {
        let (id, package) = (&board.id, package_of(board.family));
        // As a constant, it brings no other board's code.
        let code = format!(
            "//! Plays the games of `{id}`.\n\nfn main() {{\n    \
             quorum_game_worker::board::serve(const {{ {package}::Family::BOARDS[{index}] }});\n}}\n"
        );
        Worker { name: format!("engine-board-{id}"), family: board.family, code }
    };
    boards.chunk_by(|one, next| one.family == next.family).flat_map(|own| own.iter().enumerate().map(worker)).collect()
}

fn timed() -> Vec<Worker> {
    let worker = |family: &'static str| {
        let code = format!(
            "//! Runs and searches the protocols of `{family}`.\n\nuse {}::Family;\n\nfn main() {{\n    \
             let jobs = quorum_jobs::Jobs::from(Family::searcher()).with_boards(Family::BOARDS);\n    \
             quorum_timed_worker::serve::<Family>(jobs);\n}}\n",
            package_of(family)
        );
        Worker { name: format!("engine-{family}"), family, code }
    };
    quorum_families::ids().map(worker).collect()
}

/// Each family is a feature, so that a worker only waits for its own family to compile.
fn manifest(written: &str, workers: &[Worker]) -> String {
    let mut families = Vec::from_iter(workers.iter().map(|worker| worker.family));
    families.dedup();
    let mut text = format!("{written}{MARK}");
    for id in families {
        text += &format!(
            "quorum-{id} = {{ path = \"../../../protocols/{id}\", default-features = false, optional = true }}\n"
        );
    }
    for Worker { name, family, .. } in workers {
        text += &format!(
            "\n[[bin]]\nname = \"{name}\"\nrequired-features = [\"quorum-{family}\"]\ntest = false\ndoc = false\n"
        );
    }
    text
}

#[test]
fn each_board_and_each_family_has_its_worker() {
    let mut wrong = Vec::new();
    for (package, workers) in [("games", games()), ("timed", timed())] {
        let folder = root().join("crates/apps/workers").join(package);
        let (bins, manifest_file) = (folder.join("src/bin"), folder.join("Cargo.toml"));
        let old = fs::read_to_string(&manifest_file).expect("the package is there");
        let (written, _) = old.split_once(MARK).expect("the manifest says where the generated part begins");
        // A file that's no longer wanted has no content.
        let mut wanted =
            BTreeMap::from_iter(fs::read_dir(&bins).expect("it's there").flatten().map(|it| (it.path(), None)));
        wanted.insert(manifest_file, Some(manifest(written, &workers)));
        wanted.extend(workers.into_iter().map(|it| (bins.join(it.name).with_extension("rs"), Some(it.code))));
        for (file, content) in wanted.iter().filter(|(file, content)| fs::read_to_string(file).ok() != **content) {
            match content {
                _ if std::env::var_os("UPDATE_GOLDENFILES").is_none() => wrong.push(name(file)),
                Some(content) => fs::write(file, content).expect("the file can be written"),
                None => fs::remove_file(file).expect("the file can be removed"),
            }
        }
    }
    assert_none(wrong, "these are out of date. Run: UPDATE_GOLDENFILES=1 cargo xtask test --only house");
}
