//! Finds the tools that a command needs, and installs those that are missing. It prints what it does.

use crate::install::{have, installing};
use crate::pins::{self, Pin};
use crate::project::{Project, installed_version};
use crate::version::Version;
use crate::{browser, clang, shell};
use anyhow::{Context, Result, bail};
use std::path::{Path, PathBuf};

const WASM: &str = "wasm32-unknown-unknown";
const GET_RUST: &str = "get rustup at https://rustup.rs, then run `rustup update stable`";

/// Installs what compiling the page needs: Rust's wasm target, and the page's dependencies.
pub fn for_compiling(project: &Project) -> Result<()> {
    rust()?;
    wasm_target(project)?;
    fetch(project)
}

/// Installs what a release build needs: the same, and wasm-opt if that's possible.
pub fn for_builds(project: &Project) -> Result<()> {
    for_compiling(project)?;
    if let Err(why) = wasm_opt(project) {
        eprintln!("\nwarning: without wasm-opt, the site is a little larger: {why:#}");
    }
    Ok(())
}

/// Installs what all checks need.
pub fn for_tests(project: &Project) -> Result<()> {
    for_lints(project)?;
    wasm_opt(project)?;
    for_site_tests(project)
}

/// Installs rustfmt, clippy, and what compiling needs.
pub fn for_lints(project: &Project) -> Result<()> {
    for_compiling(project)?;
    components(project)
}

/// Installs what else it takes to build and test the site: axe-core, clang, and Chromium with its driver.
pub fn for_site_tests(project: &Project) -> Result<()> {
    axe(project)?;
    clang::install(project)?;
    browser::find_or_install(project)?.print_versions();
    Ok(())
}

fn rust() -> Result<()> {
    let found = shell::version(&mut std::process::Command::new("rustc"));
    let found = found.with_context(|| format!("rustc is missing: {GET_RUST}"))?;
    let needed = Version { patch: 0, ..pins::RUST };
    if found < needed {
        bail!("this is Rust {found} and the project needs {needed} or later: {GET_RUST}");
    }
    have("Rust", &found);
    Ok(())
}

fn components(project: &Project) -> Result<()> {
    for (component, cargo_command) in [("rustfmt", "fmt"), ("clippy", "clippy")] {
        if let Some(found) = shell::version(&mut project.cargo(&[cargo_command])) {
            have(component, &found);
            continue;
        }
        let why = "the checks use it";
        installing(component, "of this toolchain", why, "a few seconds", || {
            rustup(project, &["component", "add", component])
        })?;
    }
    Ok(())
}

fn wasm_target(project: &Project) -> Result<()> {
    // Ask rustc, because a toolchain from a Linux distribution has no rustup.
    let mut ask = project.command("rustc");
    ask.args(["--print", "target-libdir", "--target", WASM]);
    if shell::stdout(&mut ask).is_some_and(|folder| Path::new(folder.trim()).is_dir()) {
        have("target", &WASM);
        return Ok(());
    }
    let why = "it is what the browser runs";
    installing(&format!("target {WASM}"), "of this toolchain", why, "half a minute", || {
        rustup(project, &["target", "add", WASM])
    })
}

fn rustup(project: &Project, args: &[&str]) -> Result<()> {
    let hint = || format!("rustup could not do it; if there is no rustup, {GET_RUST}");
    shell::run(project.command("rustup").args(args)).with_context(hint)
}

/// Installs a program into `target/tools/bin`, unless the machine has the pinned version. The user's own copy stays.
pub fn cargo_tool(project: &Project, pin: &Pin) -> Result<()> {
    let found = installed_version(project, pin.program);
    if found.is_some_and(|found| found.to_string() == pin.version) {
        have(pin.program, &pin.version);
        return Ok(());
    }
    let time = format!("about {} minutes on two cores", pin.minutes);
    let package = format!("{}@{}", pin.package, pin.version);
    installing(pin.program, pin.version, pin.why, &time, || {
        // `--locked` is needed because the newest dependencies may not compile.
        let mut install = project.cargo(&["install", "--locked", &package]);
        install.arg("--root").arg(project.tools()).args(pin.options);
        // These tools only run for seconds a day, so fully optimizing them would take longer than it saves.
        install.env("CARGO_PROFILE_RELEASE_LTO", "off").env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
        install.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
        for name in pin.optimized {
            install.arg("--config").arg(format!("profile.release.package.{name}.opt-level=1"));
        }
        shell::run(&mut install)
    })?;
    let found = installed_version(project, pin.program);
    if found.is_none_or(|found| found.to_string() != pin.version) {
        let found = found.map_or_else(|| "missing".to_string(), |found| found.to_string());
        bail!("installed {package}, yet `{} --version` is {found}", pin.program);
    }
    Ok(())
}

/// Installs wasm-opt, which only a release build needs.
pub fn wasm_opt(project: &Project) -> Result<()> {
    let wanted = Version::find_in(pins::BINARYEN);
    if wanted.is_some() && installed_version(project, "wasm-opt") == wanted {
        have("wasm-opt", &pins::BINARYEN);
        return Ok(());
    }
    let why = "it makes the compiled page smaller";
    npm_package(project, "binaryen", pins::BINARYEN, why, &project.tools())?;
    if installed_version(project, "wasm-opt") != wanted {
        bail!("npm installed binaryen {}, yet `wasm-opt --version` says otherwise", pins::BINARYEN);
    }
    Ok(())
}

/// Installs axe-core. Returns the path of its script, which the browser tests run in the page.
pub fn axe(project: &Project) -> Result<PathBuf> {
    Ok(npm_tool(project, "axe", "axe-core", pins::AXE, "it checks the page’s accessibility")?.join("axe.min.js"))
}

/// Installs TypeScript and oxlint, and returns their scripts for Node.js.
pub fn for_javascript(project: &Project) -> Result<[PathBuf; 2]> {
    let tsc = npm_tool(project, "typescript", "typescript", pins::TYPESCRIPT, "it checks JavaScript’s types")?;
    let oxlint = npm_tool(project, "oxlint", "oxlint", pins::OXLINT, "it lints JavaScript")?;
    Ok([tsc.join("bin/tsc"), oxlint.join("bin/oxlint")])
}

/// Installs Lighthouse, and returns the folder of its package.
pub fn lighthouse(project: &Project) -> Result<PathBuf> {
    npm_tool(project, "lighthouse", "lighthouse", pins::LIGHTHOUSE, "it measures how fast the page loads")
}

/// Each tool has its own folder, because npm removes other packages from the folder that it installs into.
fn npm_tool(project: &Project, folder: &str, name: &str, version: &str, why: &str) -> Result<PathBuf> {
    let folder = project.tools().join(folder);
    let package = folder.join("node_modules").join(name);
    let manifest = std::fs::read_to_string(package.join("package.json")).unwrap_or_default();
    if manifest.contains(&format!("\"version\": \"{version}\"")) {
        have(name, &version);
    } else {
        npm_package(project, name, version, why, &folder)?;
    }
    Ok(package)
}

/// Installs an npm package into a folder.
fn npm_package(project: &Project, name: &str, version: &str, why: &str, folder: &Path) -> Result<()> {
    node(project)?;
    installing(name, version, why, "a few seconds", || {
        std::fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
        let mut command = project.command("npm");
        command.args(["install", "--no-save", "--no-audit", "--no-fund", "--prefix"]).arg(folder);
        shell::run(command.arg(format!("{name}@{version}")))
    })
}

fn node(project: &Project) -> Result<()> {
    let Some(found) = installed_version(project, "node").filter(|found| found.major >= pins::NODE) else {
        bail!("the tools from npm need Node.js {} or later: install it from https://nodejs.org", pins::NODE);
    };
    have("Node.js", &found);
    Ok(())
}

/// Downloads the crates in `Cargo.lock`, so that later builds work offline.
fn fetch(project: &Project) -> Result<()> {
    shell::run(&mut project.cargo(&["fetch", "--quiet"]))
        .context("the crates that this project uses could not be downloaded")
}
