//! Installs Python and Go, and lints the labs' libraries and servers in other languages.

use crate::install::{apt_install, can_apt, installing};
use crate::project::Project;
use crate::{pins, shell};
use anyhow::{Result, ensure};
use std::fs;
use std::path::PathBuf;

const LABS: [&str; 6] = ["at-most-once", "checkout", "lock", "map-reduce", "paxos", "raft"];

fn folder(project: &Project) -> PathBuf {
    project.root.join("crates/labs/processes/languages")
}

/// Gets Debian's Go and Python, unless the machine has both.
pub fn install(project: &Project) -> Result<()> {
    let has = |program, args: &[&str]| shell::stdout(project.command(program).args(args)).is_some();
    if has("go", &["version"]) && has("python3", &["-m", "pip", "--version"]) {
        return Ok(());
    }
    ensure!(can_apt(), "the labs’ checks need Go 1.18 and Python 3.9 with pip, or later versions. Install them");
    installing("Go and Python", "of this system", "the labs have servers in them", "a minute", || {
        apt_install(project, &["golang-go", "python3", "python3-pip"])
    })
}

/// Runs the usual linters and type checkers.
pub fn lint(project: &Project) -> Result<()> {
    install(project)?;
    let go = folder(project).join("go");
    shell::run(project.command("go").current_dir(&go).args(["vet", "./..."]))?;
    let unformatted = shell::stdout(project.command("gofmt").arg("-l").arg(&go));
    ensure!(unformatted.as_deref().map(str::trim) == Some(""), "run gofmt on {}", unformatted.unwrap_or_default());
    python(project)?;
    rust(project)
}

fn python(project: &Project) -> Result<()> {
    let tools = project.tools().join(pins::PYTHON_LINTS.join("-").replace("==", "-"));
    if !tools.join("mypy").is_dir() {
        let pip = ["-m", "pip", "install", "--quiet", "--target"];
        shell::run(project.command("python3").args(pip).arg(&tools).args(pins::PYTHON_LINTS))?;
    }
    let run = |args: &[&str]| {
        let mut command = project.command("python3");
        command.env("PYTHONPATH", &tools).env("MYPY_CACHE_DIR", tools.join("cache"));
        shell::run(command.current_dir(folder(project).join("python")).arg("-m").args(args))
    };
    run(&["ruff", "check", "--no-cache", "."])?;
    // The labs' files have the same names, so mypy can't take them together.
    LABS.iter().try_for_each(|lab| run(&["mypy", "--strict", "quorum.py", "probe.py", lab]))
}

/// The library is only a package inside of a learner's project, so this makes one.
fn rust(project: &Project) -> Result<()> {
    let (sources, package) = (folder(project).join("rust"), project.target.join("rust-lab"));
    fs::create_dir_all(package.join("src"))?;
    let copy = |from: &str, to: &str| fs::write(package.join(to), fs::read(sources.join(from))?);
    copy("Cargo.toml.in", "Cargo.toml")?;
    copy("quorum.rs", "src/quorum.rs")?;
    fs::copy(project.root.join("rustfmt.toml"), package.join("rustfmt.toml"))?;
    let manifest = format!("--manifest-path={}", package.join("Cargo.toml").display());
    let mains = [
        "probe.rs",
        "at-most-once/starter.rs",
        "at-most-once/solution.rs",
        "checkout/starter.rs",
        "checkout/solution.rs",
    ];
    mains.iter().try_for_each(|main| {
        copy(main, "src/main.rs")?;
        crate::lints::format(project, &manifest)?;
        crate::lints::clippy(project, &[&manifest])
    })
}
