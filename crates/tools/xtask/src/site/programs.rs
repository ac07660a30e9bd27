//! The site's WebAssembly programs: compiled by cargo, connected to JavaScript by wasm-bindgen, shrunk by wasm-opt, and
//! stored with gzip.

use super::files::gzip;
use crate::project::{Project, cargo_home};
use crate::{clang, shell, steps::step};
use anyhow::{Context, Result};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const TARGET: &str = "wasm32-unknown-unknown";
/// The profile of a release.
const RELEASE: &str = "wasm-release";
/// The profile of `cargo xtask serve` and of the quick tests.
const DEVELOP: &str = "wasm-dev";
/// The packages that have the programs.
const PACKAGES: [&str; 5] =
    ["quorum-web", "quorum-workers-games", "quorum-workers-timed", "quorum-workers-labs", "quorum-workers-files"];
/// The page's programs, as `www/built/start.js` names them. The first one has every page.
const PAGES: [&str; 3] = ["full", "play", "guided"];
/// These passes of wasm-opt gain little and are slow, so only the page and the games get them. `-Oz` is much slower, and
/// its result is larger after gzip.
const SLOW_PASSES: [&str; 21] = [
    // These levels run no passes. They make the listed ones prefer small code.
    "--shrink-level=2",
    "--optimize-level=2",
    "--optimize-instructions",
    "--precompute",
    "--dae",
    "--rse",
    "--simplify-locals-nostructure",
    "--remove-unused-brs",
    "--remove-unused-names",
    "--merge-blocks",
    "--dce",
    "--coalesce-locals",
    "--code-folding",
    "--remove-unused-names",
    "--merge-blocks",
    "--remove-unused-brs",
    "--vacuum",
    "--reorder-locals",
    "--duplicate-function-elimination",
    "--remove-unused-module-elements",
    "--reorder-types",
];

/// A program that the browser runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Binary {
    /// The name of its binary and of its files.
    pub name: String,
    job: Job,
}

/// What a program does. All but the page run in workers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Job {
    Page,
    /// It plays the games of one of this family's protocols.
    Games(&'static str),
    /// It runs and searches this family's protocols.
    Timed(&'static str),
    Other,
}

impl Binary {
    /// The site's programs, starting with the full page and the first lesson's program. Without clang, there's none for
    /// learners' code.
    pub fn all(project: &Project) -> Result<Vec<Self>> {
        let [full, small @ ..] = PAGES.map(|name| Self { name: format!("page-{name}"), job: Job::Page });
        let game = |board: quorum_families::Board| Self {
            name: format!("engine-board-{}", board.id),
            job: Job::Games(board.family),
        };
        let other = |id: &str| Self { name: format!("engine-{id}"), job: Job::Other };
        let mut all = vec![full];
        all.extend(quorum_families::boards(&project.root).context("a protocols.json is broken")?.into_iter().map(game));
        all.extend(quorum_families::ids().map(Self::engine));
        all.extend(clang::is_installed_or_warn(project).then(|| other("node")));
        all.push(other("files"));
        all.extend(small);
        Ok(all)
    }

    /// The programs of a development server. It has no use for the small ones, which only speed up a first visit.
    pub fn for_developers(project: &Project) -> Result<Vec<Self>> {
        let mut all = Self::all(project)?;
        all.truncate(all.len() - (PAGES.len() - 1));
        Ok(all)
    }

    pub fn engine(family: &'static str) -> Self {
        Self { name: format!("engine-{family}"), job: Job::Timed(family) }
    }

    pub fn is_page(&self) -> bool {
        self.job == Job::Page
    }

    /// The names of its script and of its compressed WebAssembly. Some hosts would unpack a file that ends with `.gz`.
    pub fn files(&self) -> [String; 2] {
        [format!("{}.js", self.name), format!("{}_bg.wasmz", self.name)]
    }

    /// The feature of its package that adds its family.
    fn feature(&self) -> Option<String> {
        match self.job {
            Job::Games(family) => Some(format!("--features=quorum-workers-games/quorum-{family}")),
            Job::Timed(family) => Some(format!("--features=quorum-workers-timed/quorum-{family}")),
            Job::Page | Job::Other => None,
        }
    }
}

/// The folder that [`develop`] writes to.
pub fn developed(project: &Project) -> PathBuf {
    project.target.join("serve")
}

/// Compiles programs with little optimization. Returns their folder.
pub fn develop(project: &Project, programs: &[Binary]) -> Result<PathBuf> {
    compile_with_bindgen(project, cargo_build(project, programs, DEVELOP))?;
    let out = developed(project);
    shell::side_by_side(programs, |program| finish(project, program, DEVELOP, &out))?;
    Ok(out)
}

/// Compiles programs for a release. Returns their folder.
pub fn release(project: &Project, programs: &[Binary]) -> Result<PathBuf> {
    let mut compile = cargo_build(project, programs, RELEASE);
    compile.env("CARGO_ENCODED_RUSTFLAGS", compiler_flags(std::env::var("RUSTFLAGS").ok(), cargo_home()));
    step("Compiling the programs", || compile_with_bindgen(project, compile))?;
    let out = project.target.join("programs");
    step("Binding and shrinking the programs", || {
        shell::side_by_side(programs, |program| finish(project, program, RELEASE, &out))
    })?;
    Ok(out)
}

/// Builds `quorum-bindgen` at the same time, because compiling the page often uses only one core.
fn compile_with_bindgen(project: &Project, mut compile: Command) -> Result<()> {
    std::thread::scope(|scope| {
        let bindgen = scope.spawn(|| project.build_bindgen());
        shell::run(&mut compile).and(bindgen.join().expect("it only runs a program"))
    })
}

fn cargo_build(project: &Project, programs: &[Binary], profile: &str) -> Command {
    let mut command = project.cargo(&["build", "--target", TARGET, "--profile", profile]);
    // Cargo chooses features for all named packages together. Naming all of them compiles shared crates only once,
    // whichever program is built.
    command.args(PACKAGES.map(|package| format!("--package={package}")));
    command.args(programs.iter().map(|program| format!("--bin={}", program.name)));
    command.args(BTreeSet::from_iter(programs.iter().filter_map(Binary::feature)));
    command
}

/// Writes a linked program's files into `out`, unless they're newer than it is.
fn finish(project: &Project, program: &Binary, profile: &str, out: &Path) -> Result<()> {
    let linked = project.target.join(TARGET).join(profile).join(&program.name).with_extension("wasm");
    let [_, packed] = program.files().map(|file| out.join(file));
    let changed_at = |file: &Path| fs::metadata(file).and_then(|file| file.modified()).ok();
    if changed_at(&packed) > changed_at(&linked) {
        return Ok(());
    }
    let kind = if program.is_page() { "page" } else { "worker" };
    shell::run(project.helper("quorum-bindgen").arg(kind).arg(linked).arg(out))?;
    let (bound, is_release) = (packed.with_extension("wasm"), profile == RELEASE);
    if is_release {
        shrink(project, program, &bound)?;
    }
    fs::write(&packed, gzip(&fs::read(&bound)?, if is_release { 9 } else { 0 }))?;
    Ok(fs::remove_file(bound)?)
}

fn shrink(project: &Project, program: &Binary, wasm: &Path) -> Result<()> {
    let mut shrink = wasm_opt(project);
    if matches!(program.job, Job::Page | Job::Games(_)) {
        shrink.args(SLOW_PASSES);
    }
    // gzip only finds repetitions within 32 KB, and the copies of a generic function have similar names.
    shrink.args(["--duplicate-function-elimination", "--reorder-functions-by-name", "--strip-producers"]);
    shell::run(shrink.arg(wasm).arg("--output").arg(wasm))
}

/// npm's wasm-opt is WebAssembly itself. It's faster if Node.js doesn't optimize it while it runs.
fn wasm_opt(project: &Project) -> Command {
    let script = project.tools().join("node_modules/binaryen/bin/wasm-opt");
    if !script.is_file() {
        return project.command("wasm-opt");
    }
    let mut node = project.command("node");
    node.arg("--liftoff-only").arg(script);
    node
}

/// Returns the caller's compiler flags and ours, encoded for `CARGO_ENCODED_RUSTFLAGS` so that they can contain spaces.
fn compiler_flags(given: Option<String>, cargo_home: Option<PathBuf>) -> String {
    let mut flags: Vec<String> = given.iter().flat_map(|flags| flags.split_whitespace()).map(str::to_string).collect();
    // Panics name their source files, and the site shouldn't contain the names of the builder's folders.
    flags.extend(cargo_home.map(|home| format!("--remap-path-prefix={}=cargo", home.display())));
    flags.join("\x1f")
}

/// Returns the script that loads the page's program, and shows the progress.
pub fn loader(out: &Path) -> String {
    // A development server has no small programs.
    let size = |name| fs::metadata(out.join(format!("page-{name}_bg.wasmz"))).map_or(0, |file| file.len());
    let sizes = PAGES.map(|name| format!("{name}: {}", size(name))).join(", ");
    format!(
        "<script type=\"module\">{}</script>",
        include_str!("loader.js").replace("SIZES", &format!("{{ {sizes} }}"))
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn build_paths_are_remapped_and_existing_flags_are_kept() {
        let flags = compiler_flags(Some(" -C  debuginfo=0".to_string()), Some("/home/a b/.cargo".into()));
        assert_eq!(flags, "-C\x1fdebuginfo=0\x1f--remap-path-prefix=/home/a b/.cargo=cargo");
        assert_eq!(compiler_flags(None, None), "");
    }

    #[test]
    fn the_first_lesson_compiles_without_the_other_families() {
        let project = Project::read().expect("the workspace can be read");
        let first = &Binary::for_developers(&project).expect("the boards can be read")[..2];
        let command = cargo_build(&project, first, DEVELOP);
        let chosen = command.get_args().filter_map(|it| it.to_str()?.split_once('=')).filter(|it| it.0 != "--package");
        let chosen = Vec::from_iter(chosen.map(|(_, value)| value));
        assert_eq!(chosen, ["page-full", "engine-board-rpc", "quorum-workers-games/quorum-raft"]);
    }
}
