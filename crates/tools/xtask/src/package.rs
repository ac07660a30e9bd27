//! `cargo xtask package`: an archive with the command line and the built site, for people without the source.

use crate::project::Project;
use crate::site::{self, Files};
use crate::{archive_check, clang, shell, tools};
use anyhow::{Context, Result, ensure};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};

/// Writes the archive for this system into `target/package`, and tries it. `built` is a site that doesn't have to be built again.
pub fn package(project: &Project, built: Option<PathBuf>) -> Result<()> {
    let (out, name) = (project.target.join("package"), format!("quorum-lab-{OS}-{ARCH}"));
    let folder = out.join(&name);
    // It's missing the first time.
    let _removed = fs::remove_dir_all(&folder);
    if let Some(built) = built {
        ensure!(built.join("index.html").is_file(), "{} isn’t a built site", built.display());
        let mut files = Files::default();
        files.copy_into("site", &built)?;
        files.write(&folder)?;
    } else {
        tools::for_builds(project)?;
        clang::install(project)?;
        site::build(project, "./", &folder.join("site"), site::Solutions::Included)?;
    }
    let program = compile(project)?;
    let documents = ["LICENSE-MIT", "LICENSE-APACHE", "docs/install.md"].map(|file| project.root.join(file));
    for file in documents.iter().chain([&program]) {
        fs::copy(file, folder.join(site::name(file))).with_context(|| format!("cannot copy {}", file.display()))?;
    }
    // Every system has `tar`. The one in Windows can write a zip.
    let archive = format!("{name}.{}", if cfg!(windows) { "zip" } else { "tar.gz" });
    let system = std::env::var_os("SystemRoot").map(|windows| Path::new(&windows).join("System32/tar.exe"));
    let tar = || project.command(system.as_deref().unwrap_or(Path::new("tar")));
    shell::run(tar().current_dir(&out).args(["-a", "-c", "-f", &archive, &name]))?;
    archive_check::check(project, tar(), &out.join(&archive), &name)?;
    println!("\nWrote {}", out.join(archive).display());
    Ok(())
}

/// Compiles the command line, and returns its path. It includes its C library, except on macOS, which doesn't allow that.
fn compile(project: &Project) -> Result<PathBuf> {
    let host = shell::stdout(project.command("rustc").args(["--print", "host-tuple"])).context("rustc is missing")?;
    // With `--target`, the flags don't apply to macros, which can't be linked statically.
    let mut build = project.cargo(&["build", "--release", "--locked", "--package=quorum-cli", "--target", host.trim()]);
    build.env("CARGO_PROFILE_RELEASE_STRIP", "true");
    if !cfg!(target_os = "macos") {
        build.env("RUSTFLAGS", "-Ctarget-feature=+crt-static");
    }
    shell::run(&mut build)?;
    Ok(project.target.join(host.trim()).join(format!("release/quorum{EXE_SUFFIX}")))
}
